//! One domain on three nodes, with real PostgreSQL servers.

mod failures;
mod fixture;
mod group_chat;
mod link;
mod load;
mod operation;
mod parts;
mod resharding;
mod shard_failures;
mod shard_reports;
mod shards;
mod signatures;

use posthouse_tests::postgres::{run_again, run_again_with_shards};

const CONVERSATIONS: [&str; 7] = [
    "administration::",
    "api::",
    "conversations::groups",
    "conversations::whole_day",
    "conversations::receipts",
    "files::storage",
    "push::",
];
const NEED_SQLITE: [&str; 2] = ["a_new_relay_and_a_restored_one", "a_trial_restore"];

#[tokio::test]
#[ignore = "repeats many tests: `.ci/run --long` runs it"]
async fn conversations_pass_on_postgresql() -> anyhow::Result<()> {
    run_again(&CONVERSATIONS, &NEED_SQLITE).await
}

#[tokio::test]
#[ignore = "repeats many tests: `.ci/run --long` runs it"]
async fn conversations_pass_with_shards() -> anyhow::Result<()> {
    run_again_with_shards(4, &CONVERSATIONS, &NEED_SQLITE).await
}

/// Between them: other relays, receipts, typing, wake-ups, a move and a suspension. `shard_failures` invites several accounts at once.
#[tokio::test]
#[ignore = "slow: `.ci/run --long cluster` runs it"]
async fn a_few_conversations_pass_with_shards() -> anyhow::Result<()> {
    let names = [
        "--include-ignored",
        "a_message_is_sent_delivered_and_read_and_its_writer_knows",
        "a_device_is_woken_once_and_the_push_service_learns_nothing_else",
        "a_running_device_follows_by_itself_there_and_back",
        "the_operator_and_the_people_hear_from_each_other",
    ];
    run_again_with_shards(2, &names, &[]).await
}
