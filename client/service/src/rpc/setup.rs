//! The methods `setup.*`: the steps of an [`Account`] from the first run to an open vault.

use std::path::PathBuf;
use std::sync::LazyLock;

use posthouse_client::{OldDevices, new_address};
use posthouse_spec::Alias;
use posthouse_spec::client::http::{Base64, CodeResponse, RegistrationRules, SignInResponse, SignInStatus};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa::openapi::{RefOr, Schema};
use zeroize::Zeroizing;

use super::typed::{Empty, TypedMethod};
use crate::account::{Account, AccountStatus};
use crate::command::Request;
use crate::command::account::AccountCommand;
use crate::command::person::PersonCommand;
use crate::command::values::RecoveryWords;
use crate::enrolment::{AccountCopy, LinkOffer, invited_as};
use crate::failure::Failure;
use crate::open_vault::interrupted;
use crate::output::line::{Line, MoveProof, Moved};

/// A method `setup.*`, with the schemas from which `rpc.methods` describes it.
pub struct SetupMethod {
    /// The function and its signature.
    pub method: TypedMethod<Account>,
    pub(super) params: RefOr<Schema>,
    pub(super) result: RefOr<Schema>,
}

/// Returns all methods `setup.*`.
pub fn methods() -> &'static [SetupMethod] {
    &METHODS
}

/// Returns the method with this name.
pub fn find(name: &str) -> Option<&'static TypedMethod<Account>> {
    METHODS.iter().map(|step| &step.method).find(|method| method.signature.name == name)
}

fn step<P, R, F>(name: &'static str, function: fn(Account, P) -> F, description: &'static str) -> SetupMethod
where
    P: DeserializeOwned + ToSchema + Send + 'static,
    R: Serialize + ToSchema + 'static,
    F: Future<Output = Result<R, Failure>> + Send + 'static,
{
    SetupMethod {
        method: TypedMethod::new(name, function, description),
        params: P::schema(),
        result: R::schema(),
    }
}

static METHODS: LazyLock<Vec<SetupMethod>> = LazyLock::new(|| {
    vec![
        step("setup.status", status, "Returns how far the profile is on its way to an open vault."),
        step("setup.invited", invited, "Returns the alias for which an invitation was made."),
        step("setup.register", register, "Creates an account and its vault. The phase is then `words`."),
        step("setup.rules", rules, "Returns what the relay wants before it registers the account."),
        step("setup.send_code", send_code, "Lets the relay send a one-time code."),
        step("setup.enter_code", enter_code, "Enters the one-time code that has arrived."),
        step("setup.sign_in", sign_in, "Begins a sign-in at the relay's organisation."),
        step("setup.signed_in", signed_in, "Returns whether the person has signed in."),
        step("setup.words", words, "Returns the 24 words of the new account."),
        step("setup.words_noted", words_noted, "Erases the 24 words from the vault, and opens it."),
        step(
            "setup.show_words_again",
            show_words_again,
            "Closes the vault and returns to the phase `words`, if the words were never noted.",
        ),
        step(
            "setup.link",
            link,
            "Begins to link this device to an account. Returns the code for a device of that account.",
        ),
        step(
            "setup.link_number",
            link_number,
            "Waits for the other device. Returns the number that both show.",
        ),
        step(
            "setup.link_finish",
            link_finish,
            "Ends the linking. If the numbers are the same, this device joins the account and opens its vault.",
        ),
        step("setup.link_cancel", link_cancel, "Gives up a linking in progress."),
        step("setup.recover", recover, "Recovers an account with its 24 words, and opens its vault."),
        step(
            "setup.move",
            move_account,
            "Calls `account_move`, also on a vault that is closed because it was restored, revoked or deleted, and opens it.",
        ),
        step("setup.follow", follow, "Calls `account_follow`, also on a closed vault, and opens it."),
        step("setup.unlock", unlock, "Opens the vault."),
        step(
            "setup.lock",
            lock,
            "Interrupts the running requests, and closes the vault, also in the phase `words`.",
        ),
    ]
});

/// Returns a text without the spaces around it. An empty field of a form counts as absent.
fn filled(text: Option<&String>) -> Option<&str> {
    text.map(|text| text.trim()).filter(|text| !text.is_empty())
}

fn alias(typed: &str, invite: Option<&str>) -> Result<Alias, Failure> {
    Ok(new_address(typed.trim(), invite)?)
}

async fn status(account: Account, _: Empty) -> Result<AccountStatus, Failure> {
    Ok(account.status().await)
}

#[derive(Deserialize, ToSchema)]
struct InvitedParams {
    /// The link of an invitation.
    invite: String,
}

#[derive(Serialize, ToSchema)]
struct InvitedPerson {
    /// The only alias that it registers; `null` if its holder chooses one.
    alias: Option<Alias>,
}

async fn invited(_: Account, params: InvitedParams) -> Result<InvitedPerson, Failure> {
    Ok(InvitedPerson { alias: invited_as(params.invite.trim(), None).await? })
}

#[derive(Deserialize, ToSchema)]
struct RegisterParams {
    /// The alias, such as alice@a.example. With the link of an invitation, the name is enough.
    alias: String,
    /// The relay's URL, if it is not https:// and the domain of the alias.
    relay: Option<String>,
    /// An invite token or the link of an invitation, where the relay asks for one.
    invite: Option<String>,
    /// The passphrase of the vault. Without it, the key file or the keyring is used.
    #[schema(value_type = Option<String>)]
    passphrase: Option<Zeroizing<String>>,
}

async fn register(account: Account, params: RegisterParams) -> Result<Empty, Failure> {
    let (relay, invite) = (filled(params.relay.as_ref()), filled(params.invite.as_ref()));
    account.register(&alias(&params.alias, invite)?, relay, invite, params.passphrase).await?;
    Ok(Empty {})
}

#[derive(Deserialize, ToSchema)]
struct UnlockParams {
    /// The passphrase of the vault. Without it, the key file or the keyring is used.
    #[schema(value_type = Option<String>)]
    passphrase: Option<Zeroizing<String>>,
}

async fn rules(account: Account, params: UnlockParams) -> Result<RegistrationRules, Failure> {
    Ok(account.new_person(params.passphrase).await?.rules().await?)
}

#[derive(Deserialize, ToSchema)]
struct SendCodeParams {
    /// An e-mail address, or a phone number with + and the country code.
    address: String,
    /// An invite token or the link of an invitation, where the relay asks for one.
    invite: Option<String>,
    /// The passphrase of the vault. Without it, the key file or the keyring is used.
    #[schema(value_type = Option<String>)]
    passphrase: Option<Zeroizing<String>>,
}

async fn send_code(account: Account, params: SendCodeParams) -> Result<CodeResponse, Failure> {
    let person = account.new_person(params.passphrase).await?;
    Ok(person.send_code(params.address.trim(), filled(params.invite.as_ref())).await?)
}

#[derive(Deserialize, ToSchema)]
struct EnterCodeParams {
    /// The code.
    code: String,
    /// The passphrase of the vault. Without it, the key file or the keyring is used.
    #[schema(value_type = Option<String>)]
    passphrase: Option<Zeroizing<String>>,
}

async fn enter_code(account: Account, params: EnterCodeParams) -> Result<Empty, Failure> {
    account.new_person(params.passphrase).await?.enter_code(params.code.trim()).await?;
    Ok(Empty {})
}

async fn sign_in(account: Account, params: UnlockParams) -> Result<SignInResponse, Failure> {
    Ok(account.new_person(params.passphrase).await?.sign_in().await?)
}

async fn signed_in(account: Account, params: UnlockParams) -> Result<SignInStatus, Failure> {
    Ok(SignInStatus { signed_in: account.new_person(params.passphrase).await?.has_signed_in().await? })
}

#[derive(Serialize, ToSchema)]
struct Words {
    /// The 24 words, in their order.
    #[schema(value_type = Vec<String>)]
    words: Zeroizing<Vec<String>>,
}

async fn words(account: Account, _: Empty) -> Result<Words, Failure> {
    let words = account.words().await?;
    Ok(Words { words: Zeroizing::new(words.split_whitespace().map(str::to_owned).collect()) })
}

async fn words_noted(account: Account, _: Empty) -> Result<Empty, Failure> {
    account.words_noted().await.map(|()| Empty {})
}

async fn show_words_again(account: Account, _: Empty) -> Result<Empty, Failure> {
    let Some(Line::Identity(who)) =
        account.vault()?.run(Request::Person(PersonCommand::Whoami { link: false })).await?
    else {
        return Err(interrupted());
    };
    account.show_words_again(&who.alias).await.map(|()| Empty {})
}

#[derive(Deserialize, ToSchema)]
struct LinkParams {
    /// The alias of the account.
    alias: String,
    /// The relay's URL, if it is not https:// and the domain of the alias.
    relay: Option<String>,
    /// The passphrase of the vault. Without it, the key file or the keyring is used.
    #[schema(value_type = Option<String>)]
    passphrase: Option<Zeroizing<String>>,
}

async fn link(account: Account, params: LinkParams) -> Result<LinkOffer, Failure> {
    account.link(&alias(&params.alias, None)?, filled(params.relay.as_ref()), params.passphrase).await
}

#[derive(Serialize, ToSchema)]
struct NumberToCompare {
    /// Six digits, which the other device shows too.
    number: String,
}

async fn link_number(account: Account, _: Empty) -> Result<NumberToCompare, Failure> {
    Ok(NumberToCompare { number: account.link_number().await? })
}

#[derive(Deserialize, ToSchema)]
struct LinkFinishParams {
    /// Whether both devices show the same number.
    yes: bool,
}

async fn link_finish(account: Account, params: LinkFinishParams) -> Result<Empty, Failure> {
    account.link_finish(params.yes).await.map(|()| Empty {})
}

async fn link_cancel(account: Account, _: Empty) -> Result<Empty, Failure> {
    account.link_cancel().await.map(|()| Empty {})
}

/// The parameters of `setup.recover`.
#[derive(Deserialize, ToSchema)]
pub struct RecoverParams {
    /// The alias of the account.
    alias: String,
    /// The 24 words of its recovery code.
    #[schema(value_type = String)]
    words: Zeroizing<String>,
    /// A backup, from which the history is restored first.
    #[schema(value_type = Option<String>)]
    pub backup: Option<PathBuf>,
    /// Asks no relay, and only makes the vault from `backup` or `record`. Then call `setup.move`.
    #[serde(default)]
    to_move: bool,
    /// With `to_move`: the result of a contact's `contact_export`, in place of a backup.
    record: Option<Base64>,
    /// Revokes all other devices, because they are lost or stolen.
    #[serde(default)]
    revoke: bool,
    /// The relay's URL, if it is not https:// and the domain of the alias.
    relay: Option<String>,
    /// The passphrase of the vault. Without it, the key file or the keyring is used.
    #[schema(value_type = Option<String>)]
    passphrase: Option<Zeroizing<String>>,
}

/// What a backup has not restored.
#[derive(Debug, Serialize, ToSchema)]
pub struct RecoveryLosses {
    /// Number of files that the backup lacks; 0 without a backup.
    missing_files: u64,
    /// Whether the backup is damaged among its files.
    damaged: bool,
}

/// Runs `setup.recover`.
///
/// # Errors
/// The alias or the words are wrong, or the backup, the vault or the relay fails.
pub async fn recover(account: Account, params: RecoverParams) -> Result<RecoveryLosses, Failure> {
    let (alias, relay) = (alias(&params.alias, None)?, filled(params.relay.as_ref()));
    let old = if params.revoke { OldDevices::Revoke } else { OldDevices::Keep };
    let backup = params.backup.as_deref();
    let restored = if params.to_move {
        let record = params.record.as_ref().map(|record| AccountCopy::Record(&record.0));
        let copy = backup.map(AccountCopy::Backup).or(record);
        let copy = copy.ok_or_else(|| Failure::usage("usage", "`to_move` needs `backup` or `record`"))?;
        account.restore(&alias, &params.words, copy, params.passphrase).await?
    } else {
        account.recover(&alias, relay, &params.words, backup, old, params.passphrase).await?
    };
    Ok(RecoveryLosses {
        missing_files: restored.as_ref().map_or(0, |report| report.files.missing),
        damaged: restored.is_some_and(|report| report.damage.is_some()),
    })
}

#[derive(Deserialize, ToSchema)]
struct MoveParams {
    /// The new alias. With the link of an invitation, the name is enough.
    alias: String,
    /// The 24 words of the recovery code.
    words: RecoveryWords,
    /// The new relay's URL, if it is not https:// and the domain of the alias.
    relay: Option<String>,
    /// An invite token or the link of an invitation, where the relay asks for one.
    invite: Option<String>,
    /// Revokes all other devices, because they are lost or stolen. By default, only a vault from a backup does.
    revoke: Option<bool>,
    /// An e-mail address or phone number, where the relay sends a code first.
    send_code_to: Option<String>,
    /// The code that has arrived there.
    code: Option<String>,
    /// Continues a sign-in that has begun.
    #[serde(default)]
    signing_in: bool,
    /// The passphrase of the vault. Without it, the key file or the keyring is used.
    #[schema(value_type = Option<String>)]
    passphrase: Option<Zeroizing<String>>,
}

/// How far a move has come.
#[derive(Serialize, ToSchema)]
struct MoveOutcome {
    /// The account at its new relay, unless that wants a proof.
    #[schema(value_type = Option<Object>)]
    moved: Option<Moved>,
    /// What the new relay wants first.
    #[schema(value_type = Option<Object>)]
    proof: Option<MoveProof>,
}

async fn move_account(account: Account, params: MoveParams) -> Result<MoveOutcome, Failure> {
    let MoveParams { alias, words, relay, invite, revoke, send_code_to, code, signing_in, passphrase } =
        params;
    let [relay, invite] = [relay, invite].map(|text| filled(text.as_ref()).map(str::to_owned));
    let name = Some(account.device_name());
    let command = AccountCommand::Move {
        alias,
        relay,
        invite,
        others: None,
        revoke,
        send_code_to,
        code,
        signing_in,
        name,
        words,
    };
    outcome(account.run_move(Request::Account(command), passphrase).await?)
}

async fn follow(account: Account, params: LinkParams) -> Result<MoveOutcome, Failure> {
    let relay = filled(params.relay.as_ref()).map(str::to_owned);
    let command = AccountCommand::Follow { alias: alias(&params.alias, None)?, relay };
    outcome(account.run_move(Request::Account(command), params.passphrase).await?)
}

fn outcome(line: Option<Line>) -> Result<MoveOutcome, Failure> {
    match line {
        Some(Line::Moved(moved)) => Ok(MoveOutcome { moved: Some(moved), proof: None }),
        Some(Line::MoveProof { proof }) => Ok(MoveOutcome { moved: None, proof: Some(proof) }),
        _ => Err(interrupted()),
    }
}

async fn unlock(account: Account, params: UnlockParams) -> Result<Empty, Failure> {
    account.unlock(params.passphrase).await.map(|()| Empty {})
}

async fn lock(account: Account, _: Empty) -> Result<Empty, Failure> {
    account.lock().await;
    Ok(Empty {})
}
