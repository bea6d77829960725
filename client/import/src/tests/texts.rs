//! A text keeps its meaning: its styles, its code and its characters.

use serde_json::json;

use super::helpers::{element, read, signal, slack, telegram};
use crate::remark::Remark;
use crate::slack_text::with_emoji;

#[test]
fn the_styles_of_telegram() {
    let part = |kind, text| json!({"type": kind, "text": text});
    let texts = [
        json!(["We do ", part("strikethrough", "not "), "sign: ", part("spoiler", "it\nwas"), "."]),
        json!(["Run ", {"type": "pre", "text": "rm *tmp* ```", "language": "sh"}, "or ", part("code", "`ls`")]),
        json!(["un", part("bold", "believ"), "able ", part("underline", "yes")]),
        json!("rm *tmp* _old_ a_b 2 * 3"),
        json!("~5 and *.rs https://a.example/_x_"),
    ];
    let content = telegram(texts.map(|text| json!({"text": text})));
    let expected = [
        "We do ~~not~~ sign: ||it||\n||was||.",
        "Run \n````sh\nrm *tmp* ```\n````\nor `` `ls` ``",
        "un\u{2060}**believ**\u{2060}able yes",
        "rm `*tmp*` `_old_` a_b 2 * 3",
        "~5 and *.rs https://a.example/_x_",
    ];
    assert_eq!((content.texts(), content.count(Remark::LostStyle)), (expected.map(String::from).into(), 1));
}

#[test]
fn the_styles_captions_and_contacts_of_signal() {
    let range = |start, length, style| json!({"start": start, "length": length, "style": style});
    let ranges = [range(3, 9, "BOLD"), range(9, 8, "STRIKETHROUGH")];
    let contact = json!({"name": {"givenName": "Cleo"}, "number": [{"value": "+1 555"}], "email": [{"value": "cleo@a.example"}]});
    let content = signal([
        json!({"standardMessage": {"text": {"body": "🌹 We do not sign", "bodyRanges": ranges}}}),
        json!({"standardMessage": {"attachments": [{"pointer": {"fileName": "a.jpg", "caption": "Our house"}}]}}),
        json!({"contactMessage": {"contact": contact}}),
    ]);
    assert_eq!(
        content.texts(),
        ["🌹 **We do ~~not~~** ~~sign~~", "Our house", "Cleo +1 555\ncleo@a.example"]
    );
}

#[test]
fn the_html_of_element() {
    for (html, expected) in [
        (
            "We do <del>not</del> sign, <span data-mx-spoiler>Ben</span> &amp; I",
            "We do ~~not~~ sign, ||Ben|| & I",
        ),
        ("<mx-reply><blockquote>old</blockquote></mx-reply>new<br>line", "new\nline"),
        (
            "+ good<br>- <span data-mx-spoiler>www.a.example</span>-ish",
            "\u{2060}+ good\n- ||www.a.example||\u{2060}-ish",
        ),
        ("<div data-mx-spoiler><pre><code>a\nb</code></pre></div>", "||`a`||\n||`b`||"),
        ("<p>one</p>\n<p><em>two</em></p>\n", "one\n\n_two_"),
        ("<blockquote>\n<p>said</p>\n</blockquote>\n<p>no</p>", "> said\nno"),
        ("<pre><code class=\"language-c\">a &lt; *b*;\n  c\n</code></pre>\n", "```c\na < *b*;\n  c\n```"),
        (
            "<ol start=\"3\">\n<li>a<ul><li><code>b</code></li></ul></li>\n<li>c</li></ol>",
            "3. a\n  - `b`\n4. c",
        ),
        (
            "<a href=\"https://matrix.to/#/@ben:a\">Ben</a>: <a href=\"https://a.example/p\">plan</a>",
            "Ben: plan (https://a.example/p)",
        ),
        ("<table><tr><td>1</td><td>2</td></tr><tr><td>3</td></tr></table>", "1 | 2\n3"),
    ] {
        let content = json!({"body": "plain", "format": "org.matrix.custom.html", "formatted_body": html});
        assert_eq!(element([json!({"content": content})]).texts(), [expected], "{html}");
    }
}

#[test]
fn the_code_of_slack_is_not_rewritten() {
    for (typed, expected) in [
        (
            "See ```ip add fd00:a:b::1 :smile:\nrows[1:100:] &lt; 2``` now",
            "See \n```\nip add fd00:a:b::1 :smile:\nrows[1:100:] < 2\n```\n now",
        ),
        ("*`ping <http://db.example|db.example> :100:`*", "*`ping db.example :100:`*"),
        ("<http://db.example|db.example> fd00:a:b::1 a[1:100:] :100:", "db.example fd00:a:b::1 a[1:100:] 💯"),
        ("Tr`0b`4x it`s `ping <@U2>`\n&gt; ```ls```", "Tr`0b`4x it`s `ping @Ben`\n> ```\n> ls\n> ```"),
        ("&gt;one\ntwo\n&gt;&gt;&gt; three\nfour", "> one\ntwo\n> three\n> four"),
    ] {
        assert_eq!(slack([json!({"text": typed})], &[]).texts(), [expected]);
    }
}

#[test]
fn a_link_does_not_take_in_the_text_that_touches_it() {
    let address = "https://a.example/p";
    for (after, end) in
        [("を見て", "\u{2060}"), (",then", "\u{2060}"), (", then", ""), (" then", ""), ("", "")]
    {
        let html = format!("<a href=\"{address}\">{address}</a>{after}");
        let content = json!({"body": "plain", "format": "org.matrix.custom.html", "formatted_body": html});
        for read in [
            telegram([json!({"text": [{"type": "link", "text": address}, after]})]),
            slack([json!({"text": format!("<{address}>{after}")})], &[]),
            element([json!({"content": content})]),
        ] {
            assert_eq!(read.texts(), [format!("{address}{end}{after}")]);
        }
    }
}

#[test]
fn the_emoji_of_slack() {
    let names = ":thinking_face: :face_palm: :flag-de: :female-doctor: :man-running: :large_green_circle: :email: :satellite:";
    assert_eq!(with_emoji(names), "🤔 🤦 🇩🇪 👩‍⚕️ 🏃‍♂️ 🟢 ✉️ 🛰️");
    let content = slack([json!({"text": ":our_logo: at 10:30: :the: ok"})], &[]);
    assert_eq!(
        (content.texts().remove(0), content.count(Remark::UnknownEmoji)),
        (":our_logo: at 10:30: :the: ok".to_owned(), 2)
    );
}

#[test]
fn files_that_a_tool_has_added_to_a_slack_export_are_found() {
    let files = json!([{"id": "F1", "name": "plan.pdf"}, {"id": "F2", "name": "lost.pdf"}]);
    let content = slack([json!({"files": files})], &[("__uploads/F1/plan.pdf", "plan")]);
    assert_eq!(content.messages[0].files.iter().map(|file| file.size).collect::<Vec<_>>(), [Some(4), None]);
}

#[test]
fn a_caption_says_that_its_picture_was_left_out() {
    let content = read(
        r#"{"messages": [{"id": 1, "date_unixtime": 1710500000, "photo": "(File not included.)", "text": "Look"}]}"#,
    );
    assert_eq!(content.unwrap().messages[0].stored_text().unwrap(), "Look\n[not in the export]");
}

#[test]
fn the_invalid_json_that_telegram_writes_is_read() {
    let content = read(
        r#"{"messages": [
        {"id": 1, "date_unixtime": 1710500000, "text": "a\x0Cb \\x", "inline_bot_buttons": [[{"data": "7\x018"}]]},
        {"id": 2, "date_unixtime": 1710500000, "text": [{
            "type": "custom_emoji",
            "text": "🌹",
            "document_id": (File not included. Change data exporting settings to download.)
        }]},
        {"id": 3, "date_unixtime": 1710500000, "text": [{"document_id": stickers/a.webp, "text": "c"}]}]}"#,
    )
    .unwrap();
    assert_eq!(
        (content.texts(), content.problems()),
        (["a\u{c}b \\x", "🌹", "c"].map(String::from).into(), vec![])
    );
    assert_eq!([Remark::RepairedJson, Remark::Buttons].map(|remark| content.count(remark)), [3, 1]);
}
