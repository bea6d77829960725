//! Login: a device signs a fresh challenge with its key and gets a session.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use posthouse_crypto::{sha256, verify};
use posthouse_relay_rules::mailbox::MailboxKey;
use posthouse_relay_store::SessionOutcome;
use posthouse_spec::account::Login;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{Base64, LoginRequest};
use posthouse_spec::limits::{BRIEF_SESSION_LIFETIME_MS, SESSION_LIFETIME_MS};
use posthouse_spec::{AccountId, DeviceId, Domain, Millis, Signed};
use rand::Rng as _;
use zeroize::Zeroizing;

use super::service::{Accounts, limit_by_address, store_failed};
use crate::client_address::AddressBlock;
use crate::error::{ApiError, ApiResult};

/// Error text for a revoked device.
const DEVICE_REVOKED: &str =
    "this device was revoked: its stored messages remain readable, but it receives nothing new";

/// A new session. It implements no `Debug`, because its token is a secret.
pub struct NewSession {
    /// The bearer token. The relay stores only its hash.
    pub token: Zeroizing<String>,
    /// Time at which the session expires.
    pub expires: Millis,
    /// Whether the operator has something to say to the device.
    pub notices: bool,
    /// The new home of the account, if it has left this relay.
    pub moved: Option<Domain>,
}

/// Returns the hash under which a session token is stored.
fn token_hash(token: &str) -> Option<[u8; 32]> {
    let bytes = Zeroizing::new(URL_SAFE_NO_PAD.decode(token).ok()?);
    (bytes.len() == 32).then(|| sha256(&bytes))
}

impl Accounts {
    /// Issues a challenge for a device. The answer does not reveal whether the device is known.
    ///
    /// # Errors
    /// Too many requests come from one address.
    pub fn challenge(&self, account: AccountId, device: DeviceId, from: AddressBlock) -> ApiResult<Base64> {
        let now = self.now();
        limit_by_address(&self.0.limits.logins, "logins", from, now)?;
        let who = MailboxKey { account, device };
        Ok(Base64(self.0.challenges.issue(who, now, &mut rand::rng()).to_vec()))
    }

    /// Returns the relay's current time, which clients compare with their own.
    #[must_use]
    pub fn clock(&self) -> Millis {
        self.now()
    }

    /// Checks the answer to a challenge and opens a session. Only the challenge is rate-limited: it
    /// is valid for one answer, so the answer needs no limit of its own.
    ///
    /// # Errors
    /// The challenge, the signature or the device is invalid.
    pub async fn login(&self, request: &LoginRequest) -> ApiResult<NewSession> {
        let now = self.now();
        let signed: Signed<Login> =
            request.login.read().map_err(|fault| ApiError::malformed("the login", fault))?;
        let login = signed.peek().map_err(|fault| ApiError::malformed("the login", fault))?;
        if login.domain != *self.domain() {
            return Err(ApiError::new(
                Refusal::InvalidSignature,
                format!("the login is for the relay {}, and this is {}", login.domain, self.domain()),
            ));
        }
        let who = MailboxKey { account: login.account, device: login.device };
        // The expensive checks happen once for each challenge, and only for challenges of this
        // relay.
        let open = self.0.challenges.check(who, &login.challenge, now)?;
        if let Err(error) = self.check_login(&signed, who).await {
            self.0.challenges.invalidate(open, now);
            return Err(error);
        }
        self.0.challenges.redeem(open, now)?;
        let lifetime = if request.brief { BRIEF_SESSION_LIFETIME_MS } else { SESSION_LIFETIME_MS };
        self.open_session(who, now, now.after(lifetime)).await
    }

    /// Checks that the device signed the login and is an active device of its account.
    async fn check_login(&self, signed: &Signed<Login>, who: MailboxKey) -> ApiResult<()> {
        verify(signed, &who.device.into()).map_err(|fault| {
            ApiError::new(
                Refusal::InvalidSignature,
                format!("the login is not signed by its device: {fault}"),
            )
        })?;
        // Opening the session checks the rest, so only a refusal needs more reads.
        let account =
            self.0.store.account(&who.account).await.map_err(store_failed("looking up an account"))?;
        if account.is_some_and(|account| account.is_active(&who.device)) {
            Ok(())
        } else {
            self.ensure_active(who).await
        }
    }

    async fn ensure_active(&self, who: MailboxKey) -> ApiResult<()> {
        self.ensure_not_deleted(&who.account, &"this account").await?;
        let account =
            self.0.store.account(&who.account).await.map_err(store_failed("looking up an account"))?;
        match account {
            None => Err(ApiError::new(
                Refusal::UnknownAccount,
                format!("no such account at {}; register it first", self.domain()),
            )),
            Some(account) if account.is_active(&who.device) => self.ensure_not_suspended(&who.account).await,
            Some(account) if account.had(&who.device) => {
                Err(ApiError::new(Refusal::DeviceRevoked, DEVICE_REVOKED))
            }
            Some(_) => Err(ApiError::new(
                Refusal::Unauthenticated,
                "this device does not belong to the account; link it from another device, or recover the \
                 account on it",
            )),
        }
    }

    async fn ensure_not_suspended(&self, account: &AccountId) -> ApiResult<()> {
        let found = self.0.store.suspension(account).await.map_err(store_failed("looking up an account"))?;
        let Some(suspension) = found else { return Ok(()) };
        let domain = self.domain();
        let why = match suspension.reason {
            Some(reason) => format!("the administrator of {domain} has suspended this account: {reason}"),
            None => format!("the administrator of {domain} has suspended this account; ask them why"),
        };
        Err(ApiError::new(Refusal::Policy, why))
    }

    /// Checks whether a device cannot log in until the operator lets it in.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn is_shut_out(&self, who: MailboxKey) -> ApiResult<bool> {
        self.0.store.is_shut(who).await.map_err(store_failed("looking up a device"))
    }

    /// Clients recognise these refusals by the words that spec/client-protocol.md lists.
    async fn ensure_not_shut_out(&self, who: MailboxKey) -> ApiResult<()> {
        let (store, domain, doing) = (&self.0.store, self.domain(), "opening a session");
        let device = who.device.to_string();
        let why = if store.waits_to_be_let_in(who).await.map_err(store_failed(doing))? {
            format!(
                "this device waits to be let in, because a lost device of the account is shut out; ask the \
                 administrator of {domain} to let in the device {device:.8}, or revoke the lost device with the \
                 recovery phrase on a device that still works"
            )
        } else if store.is_shut(who).await.map_err(store_failed(doing))? {
            format!(
                "the administrator of {domain} has shut out this device; if it is no longer lost, ask them to \
                 let in the device {device:.8}"
            )
        } else {
            return Ok(());
        };
        Err(ApiError::new(Refusal::Policy, why))
    }

    async fn open_session(&self, who: MailboxKey, now: Millis, expires: Millis) -> ApiResult<NewSession> {
        let mut secret = Zeroizing::new([0; 32]);
        rand::rng().fill_bytes(secret.as_mut());
        let kept = self.0.store.put_session(now, sha256(secret.as_ref()), who, expires).await;
        if kept.map_err(store_failed("opening a session"))? == SessionOutcome::NotActive {
            self.ensure_active(who).await?;
            self.ensure_at_home(&who.account).await?;
            self.ensure_not_shut_out(who).await?;
            return Err(ApiError::new(Refusal::DeviceRevoked, DEVICE_REVOKED));
        }
        let notices = self.has_notices(&who).await?;
        let moved = self.moved_to(&who.account).await?;
        Ok(NewSession {
            notices,
            moved,
            token: Zeroizing::new(URL_SAFE_NO_PAD.encode(secret.as_ref())),
            expires,
        })
    }

    /// Returns the session of a token.
    ///
    /// # Errors
    /// The token is wrong or expired.
    pub async fn session(&self, token: &str) -> ApiResult<posthouse_relay_store::Session> {
        let wrong =
            || ApiError::new(Refusal::Unauthenticated, "the session token is wrong or expired; log in again");
        let hash = token_hash(token).ok_or_else(wrong)?;
        let session =
            self.0.store.session(hash, self.now()).await.map_err(store_failed("looking up a session"))?;
        session.ok_or_else(wrong)
    }
}
