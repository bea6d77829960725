//! The bot of `cargo demo -- --desktop`. Like any bot, it is an ordinary account that is controlled through `posthouse rpc`.

use anyhow::Result;
use posthouse_tests::RpcProcess;
use serde_json::{Value, json};

pub(crate) const HELP: &str = "I'm an example bot. Send me `roll` to roll a die, or any other text and I'll repeat it. \
                               In a group, I reply when you mention me.";

/// Replies to messages until an error occurs.
pub(crate) async fn run(rpc: &mut RpcProcess) -> Result<()> {
    loop {
        let inbox = rpc.call("inbox", json!({ "offline": true })).await?;
        for message in inbox["messages"].as_array().into_iter().flatten() {
            if let Some(text) = reply(message) {
                let to = if message["peer"].is_null() { &message["room"] } else { &message["peer"] };
                // The bot may not be allowed to post, which must not end the demo.
                let _ = rpc
                    .call("send", json!({ "to": to, "texts": [text], "reply_to": message["local"] }))
                    .await;
            }
            rpc.call("mark_read", json!({ "locals": [message["local"]] })).await?;
        }
        rpc.next_event().await?;
    }
}

fn reply(message: &Value) -> Option<String> {
    let is_addressed = !message["peer"].is_null() || message["mentioned"] == true;
    let text = message["text"].as_str().filter(|_| is_addressed && message["kind"] == "text")?;
    let words: Vec<_> = text.split_whitespace().filter(|word| !word.starts_with('@')).collect();
    let text = words.join(" ");
    Some(match text.to_lowercase().as_str() {
        "" | "help" => HELP.to_owned(),
        "roll" => format!("\u{1f3b2} You rolled a {}.", rand::random_range(1..=6)),
        _ => format!("You said: {text}"),
    })
}
