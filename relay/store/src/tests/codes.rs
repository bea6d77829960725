//! The daily budgets of one-time codes.

use posthouse_spec::{AccountId, Millis};

use super::support::*;
use crate::{CodeOutcome, EntryOutcome, NewCode};

const ACCOUNT: AccountId = AccountId::new([1; 32]);

fn code(number: u8, prefix: Option<&str>) -> NewCode {
    let prefix = prefix.map(str::to_owned);
    NewCode {
        account: ACCOUNT,
        address: [number; 32],
        prefix,
        code: [number; 32],
        phone_per_day: 1,
        remembered: None,
    }
}

fn created(outcome: CodeOutcome) -> Millis {
    let CodeOutcome::Added { created, .. } = outcome else { panic!("{outcome:?}") };
    created
}

#[tokio::test]
async fn only_the_code_that_failed_is_given_back() {
    let world = World::new().await;
    let store = &world.store;
    let failing = created(store.add_email_code(NOW, code(1, None), 1).await.unwrap());
    let sent = created(store.add_code(NOW, code(2, Some("+4915"))).await.unwrap());
    store.drop_code(ACCOUNT, failing).await.unwrap();
    assert_eq!(store.add_code(NOW, code(3, Some("+4915"))).await.unwrap(), CodeOutcome::PhoneClosed);
    store.drop_code(ACCOUNT, sent).await.unwrap();
    created(store.add_code(NOW, code(3, Some("+4915"))).await.unwrap());
    created(store.add_email_code(NOW, code(4, None), 1).await.unwrap());
}

#[tokio::test]
async fn a_code_that_was_guessed_at_is_not_given_back() {
    let world = World::new().await;
    let store = &world.store;
    let failing = created(store.add_email_code(NOW, code(1, None), 1).await.unwrap());
    assert_eq!(store.enter_code(NOW, ACCOUNT, [9; 32]).await.unwrap(), EntryOutcome::Wrong(4));
    store.drop_code(ACCOUNT, failing).await.unwrap();
    assert_eq!(store.add_email_code(NOW, code(2, None), 1).await.unwrap(), CodeOutcome::EmailClosed);
}
