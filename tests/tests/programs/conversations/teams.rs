//! An organisation's people in groups: teams, owners who are gone, and listed groups.

use anyhow::{Context as _, Result, ensure};
use posthouse_tests::{CliUser, FileSearch, Network, Room};
use serde_json::{Value, json};
use sqlx::ConnectOptions as _;
use sqlx::sqlite::SqliteConnectOptions;

use super::fixture::{change_room, register_with_words};

const A: &str = "a.localhost";
const B: &str = "b.localhost";

/// A relay with a directory and the team Sales.
struct Office(Network);

impl Office {
    async fn start() -> Result<Self> {
        let mut office = Self(Network::new()?);
        office.open(A, B).await?;
        Ok(office)
    }

    async fn open(&mut self, domain: &str, partner: &str) -> Result<()> {
        let relay = self.0.add(domain).await?;
        relay.set_variable("POSTHOUSE_DIRECTORY_ENABLED", "true");
        relay.set_variable("POSTHOUSE_DIRECTORY_PARTNERS", partner);
        relay.start().await?;
        relay.admin(&["teams", "create", "Sales"]).await.map(drop)
    }

    async fn admin(&self, command: &str) -> Result<String> {
        self.0.relay(A).admin(&command.split(' ').collect::<Vec<_>>()).await
    }

    async fn person(&self, name: &str) -> Result<CliUser> {
        CliUser::register(&self.0, &format!("{name}@{A}")).await
    }

    /// Creates a group that follows Sales, and puts people into that team.
    async fn group(&self, owner: &CliUser, team: &[&CliUser]) -> Result<Room> {
        let names: Vec<&str> = team.iter().filter_map(|person| person.alias().split('@').next()).collect();
        self.admin(&format!("teams add Sales {}", names.join(" "))).await?;
        let group = Room::create(owner, "Deals", &["--suite", "classic"], &[]).await?;
        owner.ok(&["room", "teams", "Deals", "sales"]).await?;
        for person in team {
            group.await_member(owner, person.alias()).await?;
        }
        for person in team {
            group
                .until(person, "the team", |shown| shown["organisation"]["teams"][0]["size"].is_number())
                .await?;
        }
        Ok(group)
    }
}

/// Returns the names of a group's members, after a sync.
async fn members(group: &Room, person: &CliUser) -> Result<String> {
    person.ok(&["--timeout", "60", "inbox"]).await?;
    let shown = group.show(person).await?;
    let people = shown["people"].as_array().context("no members")?.iter();
    let mut names: Vec<&str> = people
        .map(|one| one["alias"].as_str().and_then(|alias| alias.split('@').next()).unwrap_or("?"))
        .collect();
    names.sort_unstable();
    Ok(names.join(" "))
}

#[tokio::test]
async fn a_team_undoes_no_decision_of_a_person() -> Result<()> {
    let office = Office::start().await?;
    let (olga, anna, ben, hand) = (
        office.person("olga").await?,
        office.person("anna").await?,
        office.person("ben").await?,
        office.person("hand").await?,
    );
    office.admin("people add later --team Sales").await?;
    let group = office.group(&olga, &[&anna, &ben]).await?;
    ensure!(anna.run(&["room", "teams", "Deals", "--none"]).await?.code != Some(0));
    change_room(&olga, &["remove", "Deals", ben.alias()]).await?;
    change_room(&olga, &["add", "Deals", hand.alias()]).await?;
    change_room(&olga, &["promote", "Deals", hand.alias()]).await?;
    office.admin("teams add Sales hand").await?;
    group.await_role(&hand, hand.alias(), "admin").await?;
    // The new admin has not seen the removal.
    for admin in [&hand, &olga] {
        assert_eq!(members(&group, admin).await?, "anna hand olga");
    }

    office.admin("teams remove Sales anna ben hand").await?;
    group
        .until(&anna, "the warning", |shown| shown["organisation"]["leavers"][0]["alias"] == anna.alias())
        .await?;
    group.await_gone(&olga, anna.alias()).await?;
    assert_eq!(members(&group, &olga).await?, "hand olga");
    office.admin("teams add Sales anna").await?;
    group.await_member(&olga, anna.alias()).await?;
    group.say(&olga, "welcome back").await?;
    group.expect_all(&anna, &["welcome back"]).await?;

    office.admin("teams delete Sales").await?;
    group
        .until(&olga, "the problem", |shown| shown["organisation"]["teams"][0]["problem"].is_string())
        .await?;
    assert_eq!(members(&group, &olga).await?, "anna hand olga");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn five_admins_add_a_newcomer_once() -> Result<()> {
    let office = Office::start().await?;
    let mut admins = Vec::new();
    for name in ["a", "b", "c", "d", "e"] {
        admins.push(office.person(name).await?);
    }
    let group = office.group(&admins[0], &admins.iter().collect::<Vec<_>>()).await?;
    for admin in &admins[1..] {
        change_room(&admins[0], &["promote", "Deals", admin.alias()]).await?;
    }
    let new = office.person("new").await?;
    office.admin("teams add Sales new").await?;
    futures::future::try_join_all(admins.iter().map(|admin| group.await_member(admin, new.alias()))).await?;
    group.await_member(&new, new.alias()).await?;
    for admin in &admins {
        assert_eq!(members(&group, admin).await?, "a b c d e new");
        ensure!(group.show(admin).await?["changes"][0].is_null());
        let lines = group.lines(admin).await?;
        let about: Vec<&str> = lines
            .iter()
            .filter_map(|line| line["text"].as_str())
            .filter(|text| text.contains("new@"))
            .collect();
        ensure!(
            about.len() == 2 && about.contains(&"new@a.localhost joined through the team Sales"),
            "{about:?}"
        );
    }
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn a_move_keeps_nobody_in_and_a_dead_partner_removes_nobody() -> Result<()> {
    let mut office = Office::start().await?;
    office.open(B, A).await?;
    let (olga, (anna, words)) =
        (office.person("olga").await?, register_with_words(&office.0, "anna@a.localhost").await?);
    let (ben, bob, partner) = (
        office.person("ben").await?,
        CliUser::register(&office.0, "bob@b.localhost").await?,
        office.0.relay(B),
    );
    partner.admin(&["teams", "add", "Sales", "bob"]).await?;
    let group = office.group(&olga, &[&anna, &ben]).await?;
    olga.ok(&["room", "teams", "Deals", "Sales", "Sales@b.localhost"]).await?;
    group.await_member(&olga, bob.alias()).await?;

    let moved = anna
        .run_with_input(
            &[
                "account",
                "move",
                "anna@b.localhost",
                "--relay",
                &partner.http_url(),
                "--others",
                "keep",
                "--yes",
            ],
            &words,
        )
        .await?;
    ensure!(moved.code == Some(0), "{moved:?}");
    group.until(&ben, "her wait", |shown| shown["moves"]["movers"][0].is_object()).await?;
    group.until(&olga, "her removal", |shown| shown["members"] == 3).await?;

    partner.terminate().await?;
    // Empties its cache.
    office.0.relay(A).restart().await?;
    office.admin("teams remove Sales ben").await?;
    group.await_gone(&olga, ben.alias()).await?;
    assert_eq!(members(&group, &olga).await?, "bob olga");
    Ok(())
}

#[tokio::test]
async fn an_admin_takes_over_the_group_of_an_owner_who_has_left_the_team() -> Result<()> {
    let office = Office::start().await?;
    let (olga, otto, anna, ben) = (
        office.person("olga").await?,
        office.person("otto").await?,
        office.person("anna").await?,
        office.person("ben").await?,
    );
    let group = office.group(&olga, &[&olga, &otto, &anna, &ben]).await?;
    change_room(&olga, &["promote", "Deals", otto.alias(), "--owner"]).await?;
    change_room(&olga, &["promote", "Deals", ben.alias()]).await?;
    office.admin("accounts delete otto --yes").await?;
    group.await_gone(&olga, otto.alias()).await?;

    office.admin("teams remove Sales olga").await?;
    group
        .until(&anna, "the warning", |shown| shown["organisation"]["leavers"][0]["alias"] == olga.alias())
        .await?;
    assert_eq!(members(&group, &anna).await?, "anna ben olga");
    olga.ok(&["inbox"]).await?;
    ensure!(olga.run(&["room", "teams", "Deals", "--none"]).await?.code != Some(0));
    let _online = ben.go_online().await?;
    group
        .until(&ben, "the warning", |shown| shown["organisation"]["leavers"][0]["alias"] == olga.alias())
        .await?;
    group.await_role(&ben, olga.alias(), "owner").await?;
    ben.ok(&["room", "move", "Deals"]).await?;
    group.await_role(&anna, ben.alias(), "owner").await?;
    group.await_gone(&anna, olga.alias()).await?;
    group.say(&anna, "without Olga").await?;
    group.expect_all(&ben, &["without Olga"]).await?;
    assert_eq!(members(&group, &anna).await?, "anna ben");
    let lines = group.lines(&anna).await?;
    ensure!(lines.iter().all(|line| line["notice"]["notice"] != "move-offered"), "{lines:?}");
    olga.ok(&["inbox"]).await?;
    ensure!(group.texts(&olga).await?.is_empty());
    Ok(())
}

#[tokio::test]
async fn a_released_name_gets_its_groups_back() -> Result<()> {
    let office = Office::start().await?;
    let (olga, anna) = (office.person("olga").await?, office.person("anna").await?);
    let group = office.group(&olga, &[&anna]).await?;
    let released: Value = serde_json::from_str(&office.admin("accounts release anna --yes --json").await?)?;
    let again = CliUser::with_home(&office.0, anna.alias(), "new-laptop")?;
    ensure!(again.sign_up().await.is_err(), "anybody can take the name");
    again.ok(&["register", anna.alias(), "--invite", released["link"].as_str().context("no link")?]).await?;
    group.await_account(&olga, &again).await?;
    group.await_gone(&olga, anna.alias()).await?;
    group.say(&olga, "a new laptop?").await?;
    group.expect_all(&again, &["a new laptop?"]).await?;
    ensure!(olga.ok(&["verify", anna.alias()]).await?.iter().any(|line| line["changed"] == true));
    olga.ok(&["accept", anna.alias()]).await?;
    group.await_member(&olga, anna.alias()).await
}

#[tokio::test]
async fn only_listed_colleagues_need_no_request_and_only_if_the_user_likes() -> Result<()> {
    let office = Office::start().await?;
    let (anna, ben, bot, carl) = (
        office.person("anna").await?,
        office.person("ben").await?,
        office.person("bot").await?,
        office.person("carl").await?,
    );
    office.admin("people set bot --listed false").await?;
    ben.send(&anna, "lunch?").await?;
    anna.expect_from(&ben, &["lunch?"]).await?;
    anna.ok(&["accept", ben.alias()]).await?;
    bot.send(&anna, "beep").await?;
    anna.ok(&["inbox"]).await?;
    anna.ok(&["privacy", "--colleagues", "off"]).await?;
    carl.send(&anna, "coffee?").await?;
    ensure!(
        anna.ok(&["requests"])
            .await?
            .iter()
            .filter(|line| line["type"] == "request" && line["verified"] == true)
            .count()
            == 2
    );

    office.admin("accounts suspend anna").await?;
    Room::of(anna.alias(), anna.alias())
        .until_line(&ben, "the notice", |line| line["notice"]["notice"] == "not-in-use")
        .await
}

#[tokio::test]
async fn the_relay_knows_the_name_of_a_group_only_when_it_is_listed() -> Result<()> {
    let office = Office::start().await?;
    let (olga, anna, ben) =
        (office.person("olga").await?, office.person("anna").await?, office.person("ben").await?);
    let group = office.group(&olga, &[&anna]).await?;
    let secrets = ["Thursday singers", "bring your scores"];
    olga.ok(&["room", "rename", "Deals", secrets[0]]).await?;
    group.say(&olga, secrets[1]).await?;
    let found = || FileSearch::folder(office.0.relay(A).folder(), &secrets).map(|search| search.found);
    ensure!(found()?.is_empty());
    ensure!(anna.run(&["room", "publish", group.id()]).await?.code != Some(0));
    olga.ok(&["room", "publish", group.id()]).await?;
    ensure!(!found()?.is_empty() && found()?.iter().all(|(text, _)| text == secrets[0]));

    olga.ok(&["room", "rename", group.id(), "Friday singers"]).await?;
    let listed =
        async || anyhow::Ok(ben.ok(&["directory", "sing", "--groups"]).await?[0]["groups"][0].clone());
    let entry = listed().await?;
    ensure!(entry["name"] == "Friday singers", "{entry}");
    let mut online = olga.go_online().await?;
    ben.ok(&["room", "join", entry["link"].as_str().context("no link")?]).await?;
    group.await_member(&ben, ben.alias()).await?;
    let outsider = office.person("outsider").await?;
    office.admin("people set outsider --listed false").await?;
    outsider.run(&["--timeout", "5", "room", "join", entry["link"].as_str().context("no link")?]).await?;
    online.next_of("applicant").await?;
    assert_eq!(members(&group, &olga).await?, "anna ben olga");
    olga.ok(&["room", "publish", group.id(), "--off"]).await?;
    ensure!(listed().await?.is_null() && olga.ok(&["room", "links", group.id()]).await?.is_empty());

    office.admin(&format!("rooms close {}", group.id())).await?;
    let refused = ben.run(&["send", group.id(), "hello"]).await?;
    ensure!(format!("{refused:?}").contains("has closed this chat"), "{refused:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "slow: `.ci/run --long slow` runs it"]
async fn leavers_are_removed_whichever_way_they_came() -> Result<()> {
    let office = Office::start().await?;
    let (olga, anna, ben) =
        (office.person("olga").await?, office.person("anna").await?, office.person("ben").await?);
    let group = office.group(&olga, &[&anna, &ben]).await?;
    office.admin("teams create Oak").await?;
    olga.ok(&["room", "teams", "Deals", "everybody", "Sales"]).await?;
    olga.ok(&["room", "teams", "Deals", "Oak", "Sales"]).await?;
    change_room(&olga, &["policy", "Deals", "--add", "member"]).await?;
    office.admin("teams delete Oak").await?;
    // The owner sees no list with the intern.
    let intern = office.person("intern").await?;
    office.admin("teams add Sales intern").await?;
    group.await_member(&ben, intern.alias()).await?;
    group.say(&ben, "welcome").await?;
    office.admin("teams remove Sales anna intern").await?;
    let _online = olga.go_online().await?;
    group.await_gone(&ben, anna.alias()).await?;
    group.await_gone(&ben, intern.alias()).await
}

#[tokio::test]
async fn a_relay_that_lies_about_a_team_brings_in_only_its_own_users() -> Result<()> {
    let mut office = Office::start().await?;
    office.open(B, A).await?;
    let (olga, anna) = (office.person("olga").await?, office.person("anna").await?);
    let (bob, liar) = (CliUser::register(&office.0, "bob@b.localhost").await?, office.0.relay(B));
    olga.send(&anna, "hello").await?;
    liar.admin(&["teams", "add", "Sales", "bob"]).await?;
    let mut store = SqliteConnectOptions::new().filename(liar.data().join("relay.db")).connect().await?;
    // The team gets Anna of the other relay, and 4,000 accounts that do not exist.
    sqlx::query("WITH RECURSIVE n (i) AS (SELECT 0 UNION SELECT i + 1 FROM n WHERE i < 4000)
         INSERT INTO people (person, name, account) SELECT 'x' || i, 'x' || i, iif(i = 0, unhex(?), randomblob(32)) FROM n;
         INSERT INTO team_members SELECT team, person FROM teams, people WHERE person LIKE 'x%'")
.bind(anna.ok(&["whoami"]).await?[0]["account"].as_str()).execute(&mut store).await?;
    let group = Room::create(&olga, "Deals", &[], &[]).await?;
    let follow = ["room", "teams", "Deals", "Sales@b.localhost"];
    let refused = format!("{:?}", olga.run(&follow).await?);
    ensure!(refused.contains("Sales has 4002 people, and the group has space for 3071"), "{refused}");

    sqlx::query("DELETE FROM team_members WHERE person > 'x1'").execute(&mut store).await?;
    // Empties their caches.
    liar.restart().await?;
    office.0.relay(A).restart().await?;
    olga.run(&follow).await?;
    group.await_member(&olga, bob.alias()).await?;
    group.say(&olga, "just us").await?;
    group.expect_all(&bob, &["just us"]).await?;
    assert_eq!(members(&group, &olga).await?, "bob olga");
    Ok(())
}

#[tokio::test]
async fn the_people_of_a_partner_have_its_names_beside_their_addresses() -> Result<()> {
    let mut office = Office::start().await?;
    office.open(B, A).await?;
    let (olga, bob) = (office.person("olga").await?, CliUser::register(&office.0, "bob@b.localhost").await?);
    office.0.relay(B).admin(&["people", "set", "bob", "--full-name", "Bob Roth"]).await?;
    let group = Room::create(&olga, "Deals", &[], &[&bob]).await?;
    group.await_state(&bob, "active").await?;
    group.say(&bob, "hello").await?;
    let shown = json!({ "name": "Bob Roth", "address": bob.alias() });
    group
        .until_line(&olga, "Bob's name", |line| line["text"] == "hello" && line["sender_shown"] == shown)
        .await
}

#[tokio::test]
async fn two_accounts_behind_one_address_are_marked_as_new_and_former() -> Result<()> {
    let office = Office::start().await?;
    let (olga, cara) = (office.person("olga").await?, office.person("cara").await?);
    office.admin("people set cara --full-name Cara").await?;
    let group = office.group(&olga, &[&cara]).await?;
    group.say(&cara, "before").await?;
    group.expect(&olga, &["before"]).await?;

    let released = office.admin("accounts release cara --yes").await?;
    let link = released.split_whitespace().find(|word| word.starts_with("http")).context("no link")?;
    let anew = CliUser::with_home(&office.0, cara.alias(), "anew")?;
    anew.ok(&["register", "--invite", link]).await?;
    let mut olgas = olga.go_online().await?;
    group.await_state(&anew, "active").await?;
    group.say(&anew, "after").await?;
    let has_author = async |text: &str, name: &str, has_address: bool| {
        let is_theirs = |line: &Value| {
            let shown = &line["sender_shown"];
            // The alias leads to the other account, so the address is the account id.
            let address = if has_address { &line["account"] } else { &Value::Null };
            line["text"] == text && shown["name"] == name && shown["address"] == *address
        };
        group.until_line(&olga, name, is_theirs).await
    };
    has_author("after", "Cara (cara@a.localhost, new account)", true).await?;
    let lines = group.lines(&olga).await?;
    ensure!(
        !lines.iter().any(|line| line["text"].as_str().is_some_and(|text| text.contains("somebody"))),
        "{lines:?}"
    );
    anew.ok(&["typing", "Deals"]).await?;
    let typing = olgas.next_of("typing").await?;
    ensure!(typing["shown"]["name"] == "Cara (cara@a.localhost, new account)", "{typing}");

    olga.ok(&["accept", cara.alias()]).await?;
    has_author("after", "Cara", false).await?;
    has_author("before", "cara@a.localhost (former account)", true).await
}
