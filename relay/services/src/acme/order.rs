//! Gets a certificate.

use std::time::Duration;

use instant_acme::{
    Account, AuthorizationStatus, CertificateIdentifier, ChallengeType, Identifier, NewOrder, Order,
    OrderStatus, RetryPolicy,
};
use posthouse_relay_config::AcmeSettings;

use super::certificate;
use super::challenges::Challenges;
use super::error::AcmeError;

/// Maximum time for the authority to check the names, and then to issue the certificate.
const PATIENCE: Duration = Duration::from_secs(120);

/// Gets a certificate for the names of the settings, and writes it to its file. `replaces` names the one before.
pub(super) async fn renew(
    account: &Account,
    settings: &AcmeSettings,
    challenges: &Challenges,
    replaces: Option<CertificateIdentifier<'static>>,
) -> Result<(), AcmeError> {
    let names: Vec<_> = settings.names.iter().map(|name| Identifier::Dns(name.clone())).collect();
    let mut order = match replaces {
        // An authority may not know the certificate, or have replaced it already.
        Some(replaces) => match account.new_order(&NewOrder::new(&names).replaces(replaces)).await {
            Ok(order) => order,
            Err(_) => account.new_order(&NewOrder::new(&names)).await?,
        },
        None => account.new_order(&NewOrder::new(&names)).await?,
    };
    confirm(&mut order, settings, challenges).await?;
    let retries = RetryPolicy::new().timeout(PATIENCE);
    let key = zeroize::Zeroizing::new(order.finalize().await?);
    let chain = order.poll_certificate(&retries).await?;
    certificate::write(&settings.files().certificate, &chain, &key)
}

/// Lets the authority check all names.
async fn confirm(
    order: &mut Order,
    settings: &AcmeSettings,
    challenges: &Challenges,
) -> Result<(), AcmeError> {
    let (kind, name) = match settings.http_listen {
        Some(_) => (ChallengeType::Http01, "http-01"),
        None => (ChallengeType::TlsAlpn01, "tls-alpn-01"),
    };
    let mut authorizations = order.authorizations();
    while let Some(authorization) = authorizations.next().await {
        let mut authorization = authorization?;
        if authorization.status == AuthorizationStatus::Valid {
            continue;
        }
        let mut challenge = authorization.challenge(kind.clone()).ok_or(AcmeError::NoChallenge(name))?;
        let answer = challenge.key_authorization();
        if settings.http_listen.is_some() {
            challenges.answer_request(&challenge.token, answer.as_str());
        } else {
            challenges.answer_handshake(&challenge.identifier().to_string(), answer.digest().as_ref())?;
        }
        challenge.set_ready().await?;
    }
    let ready = order.poll_ready(&RetryPolicy::new().timeout(PATIENCE)).await;
    if matches!(ready, Ok(OrderStatus::Ready)) {
        return Ok(());
    }
    // The order does not say which name was the trouble.
    let mut authorizations = order.authorizations();
    while let Some(Ok(mut authorization)) = authorizations.next().await {
        let state = authorization.refresh().await?;
        let problem = state.challenges.iter().find_map(|challenge| challenge.error.as_ref());
        if let Some(problem) = problem {
            return Err(AcmeError::Unconfirmed {
                name: state.identifier().to_string(),
                why: problem.to_string(),
                port: settings.challenge_port(),
            });
        }
    }
    ready?;
    Err(instant_acme::Error::Str("the order was refused without a reason").into())
}
