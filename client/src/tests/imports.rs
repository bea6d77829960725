//! Imports from other programs: what they leave in the vault, and what they cost others.

use super::message_actions::letters;
use super::world::Person;
use crate::vault::db::sql::{self, Sql as _, first};
use crate::vault::files::blobs;
use crate::{Conversation, ExportTimes, FileStream, Page, clock};

/// Imports a file and so many texts, and returns the id of the import.
async fn import(person: &Person, into: &Conversation, count: usize) -> String {
    let chat = "15/03/2024, 10:00 - Bob: a.bin (file attached)\n".to_owned()
        + &"15/03/2024, 10:05 - Bob: ~~~\n".repeat(count);
    let folder = format!("posthouse-folder\n[[\"a.bin\",1],[\"chat.txt\",{}]]\na{chat}", chat.len());
    let (content, times) = (Some(FileStream::new(folder.into_bytes())), ExportTimes::default());
    let (export, _) = person.client.read_export("export".as_ref(), content, &times).await.unwrap();
    person.client.import_chats(&export, None, [(1, Some(into.clone()))].into()).await.unwrap().import.unwrap()
}

async fn holds(person: &Person, query: &'static str) -> bool {
    person.context().vault.read().await.unwrap().db().unwrap().one(query, &[], first).unwrap()
}

#[tokio::test]
async fn a_removed_import_leaves_no_trace_in_the_search_index() {
    const TRACE: &str = "SELECT count(*) FROM message_text_data WHERE instr(block, CAST('~~~' AS BLOB))";
    let (_world, alice, bob) = letters(&["stays"]).await;
    let id = import(&alice, &Conversation::With(bob.alias().clone()), 1200).await;
    assert!(holds(&alice, TRACE).await);
    alice.client.remove_import(&id).await.unwrap();
    assert!(!holds(&alice, TRACE).await);
    assert!(holds(&alice, "SELECT count(*) FROM message_text('stays')").await);
    assert!(holds(&alice, "SELECT v FROM message_text_config WHERE k = 'secure-delete'").await);
}

#[tokio::test]
async fn a_report_has_no_imported_messages() {
    let (_world, alice, bob) = letters(&["stays"]).await;
    import(&bob, &Conversation::With(alice.alias().clone()), 3).await;
    let report = bob.client.create_abuse_report(alice.alias(), None, &[]).await.unwrap();
    assert!(report.messages.iter().all(|message| message.account == Some(report.about.account)));
    assert_eq!(report.messages.last().unwrap().text.as_deref(), Some("stays"));
}

#[tokio::test]
async fn imported_files_are_not_deleted_to_make_space() {
    let (_world, alice, bob) = letters(&["stays"]).await;
    import(&alice, &Conversation::With(bob.alias().clone()), 1).await;
    let mut tx = alice.context().vault.begin().await.unwrap();
    blobs::take_unused(tx.db().unwrap(), 0, clock::now()).unwrap();
    assert_eq!(blobs::of_messages(tx.db().unwrap()).unwrap().len(), 1);
}

#[tokio::test]
async fn everyday_use_of_a_chat_costs_the_same_after_a_large_import() {
    let (_world, alice, bob) = letters(&["stays"]).await;
    let (chat, page, mut costs) =
        (Conversation::With(bob.alias().clone()), Page { limit: Some(10), ..Page::default() }, Vec::new());
    for count in [20, 3000] {
        import(&alice, &chat, count).await;
        let before = sql::STEPS.get();
        alice.client.send(bob.alias(), "today").await.unwrap();
        alice.seals(1).await;
        alice.client.chat_rooms(None).await.unwrap();
        alice.client.first_since(&chat, clock::now()).await.unwrap();
        for page in [page, Page { starred: true, ..page }, Page { pinned: true, ..page }] {
            alice.client.history(&chat, page).await.unwrap();
        }
        costs.push(sql::STEPS.get() - before);
    }
    assert!(costs[1] < costs[0] + 3000, "{costs:?}");
}
