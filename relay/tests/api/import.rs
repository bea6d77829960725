//! The import of people from a spreadsheet.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use reqwest::Method;
use serde_json::{Value, json};

use crate::organisation::column;
use crate::test_relay::TestRelay;

async fn preview(relay: &TestRelay, file: &[u8]) -> Result<Value, String> {
    relay.local(Method::POST, "/imports", json!({ "file": STANDARD.encode(file) })).await
}

async fn import(relay: &TestRelay, file: &str, new_links: bool) -> Value {
    relay
        .make("/imports", json!({ "file": STANDARD.encode(file), "apply": true, "new_links": new_links }))
        .await
}

#[tokio::test]
async fn a_spreadsheet_is_read_as_people_save_it() {
    let relay = TestRelay::start().await;
    let utf16: Vec<u8> =
        "\u{feff}NAME\tTeams\r\nJürgen Ott\tA, B\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let long = format!("Name,Teams\nJürgen Ott,A|B\n{}", ",\n".repeat(40_000));
    for (file, line) in [
        ("\u{feff}Full name,Phone,Teams\nJürgen Ott,1,\"A, B\"".as_bytes(), 2),
        (b"sep=;\r\nPersonal, Mai;;\r\n\r\nName;Vorname;Abteilung\r\n;;\r\n\r\nOtt; J\xfcrgen ;A,B\r\n", 7),
        ("first_name,Last Name,Team 1,Team 2,E-Mail\rJürgen,Ott,A,B,n/a\r".as_bytes(), 2),
        (&utf16, 2),
        (long.as_bytes(), 2),
    ] {
        let rows = preview(&relay, file).await.unwrap()["rows"].take();
        let read = ["line", "alias", "full_name", "teams"].map(|field| column(&rows, field));
        assert_eq!(json!(read), json!([[line], ["juergen.ott@a.localhost"], ["Jürgen Ott"], [["A", "B"]]]));
    }
    for (file, advice) in [
        (&b"PK\x03\x04\x14\0"[..], "Save as"),
        (b"", "no header"),
        (b"Anna Berg,Sales\n", "no header"),
        (b"Name\n\"Anna\nBen\n", "line 2 has a quotation mark"),
        (b"Name\nJ\x81rgen\n", "line 2 has letters"),
    ] {
        assert!(preview(&relay, file).await.err().unwrap().contains(advice), "{advice}");
    }
    assert_eq!(relay.shown("/people").await, json!([]));
    relay.close().await;
}

#[tokio::test]
async fn an_import_can_be_repeated_and_keeps_the_links_that_were_sent() {
    let relay = TestRelay::start_with(|config| config.registration = "invite".into()).await;
    let file = "Name,E-mail,Team\nAnna Berg,anna@a.example,Sales\nAnna Berg,anna@b.example,sales\n\
                anna berg,ANNA@a.example,Lab\n=SUM(A1);@x,,\n";
    let first = import(&relay, file, false).await;
    assert_eq!(column(&first["rows"], "outcome"), json!(["new", "new", "duplicate", "new"]));
    assert_eq!(column(&relay.shown("/people").await, "teams"), json!([["Lab", "Sales"], ["Sales"], []]));
    assert!(first["links_csv"].as_str().unwrap().contains(",\"'=SUM(A1);'@x\","), "{first}");

    let second = import(&relay, &format!("{file}Ben Ott,,Lab\n"), false).await;
    assert_eq!(
        column(&second["rows"], "outcome"),
        json!(["unchanged", "unchanged", "duplicate", "unchanged", "new"])
    );
    assert_eq!(json!([second["invited"], second["invited_before"]]), json!([1, 3]));
    relay.join("anna", &first["rows"][0]).await;

    let third = import(&relay, file, true).await;
    assert_eq!(third["invited"], 2);
    relay.try_join("anna2", &first["rows"][1]).await.assert_error(403, "invalid-invite");
    relay.join("anna2", &third["rows"][1]).await;
    relay.join("ben.ott", &second["rows"][4]).await;
    relay.close().await;
}

#[tokio::test]
async fn a_row_whose_person_is_in_doubt_is_skipped() {
    let relay = TestRelay::start().await;
    for name in ["anna", "ben", "gone"] {
        relay.register(name).await;
    }
    relay.local(Method::DELETE, "/accounts/gone", json!(null)).await.unwrap();
    relay.change_person("anna", json!({ "full_name": "Anna Berg" })).await.unwrap();
    relay.make("/people", json!({ "full_name": "Gina", "guest_days": 1 })).await;
    let rows = [
        ("Gina,,,Board", "is a guest"),
        ("Anna Berg,anna@a.example,,Board", "may be this person"),
        ("Gone,,,Board", "was deleted"),
        ("Carl Ott,ott@a.example,,Board", "line 2 uses this sign-in"),
        ("Ben Ott,other@a.example,ben,Board", "a different sign-in"),
        ("Roth, Dora,,,Board", "more cells"),
        (",eva@a.example,,Board", "no name"),
        ("Total: 7", "comment"),
    ];
    let file = format!(
        "Name,Mail,Alias,Team\nBen Ott,ott@a.example,ben,Lab\n{}",
        rows.map(|(row, _)| row).join("\n")
    );
    let report = import(&relay, &file, false).await;
    for (index, (row, why)) in rows.into_iter().enumerate() {
        assert!(report["rows"][index + 1]["remark"].as_str().unwrap().contains(why), "{row}: {report}");
    }
    assert_eq!(column(&relay.shown("/people").await, "teams"), json!([[], ["Lab"], []]));
    assert_eq!(report["rows"][0]["remark"], "check that the account ben belongs to this person");
    relay.close().await;
}
