//! One domain on three nodes, with real PostgreSQL servers.
#![expect(clippy::print_stdout, reason = "the tests print their seeds and figures")]

mod failures;
mod fixture;
mod link;
mod load;
mod operation;
mod signatures;

#[tokio::test]
#[ignore = "repeats many tests: `.ci/run --long` runs it"]
async fn conversations_pass_on_postgresql() -> anyhow::Result<()> {
    let names = [
        "administration::",
        "api::",
        "conversations::groups",
        "conversations::whole_day",
        "conversations::receipts",
        "files::storage",
        "push::",
    ];
    posthouse_tests::postgres::run_again(&names, &["a_new_relay_and_a_restored_one", "a_trial_restore"]).await
}
