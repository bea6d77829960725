//! The certificate of the API for clients. It is reloaded without a restart when its files change.
//!
//! Programs that renew certificates often replace the two files one after the other, and not all of
//! them notify the relay. Therefore the relay checks the files at regular intervals, and also at
//! SIGHUP. Existing connections are not affected; new ones use the new certificate. Invalid files
//! are only logged.

use std::sync::Arc;
use std::time::Duration;

use axum_server::tls_rustls::RustlsConfig;
use parking_lot::Mutex;
use posthouse_federation::Clock;
use posthouse_relay_config::{PemPair, Tls, TlsFault, TlsFiles, Validity};
use posthouse_relay_services::acme::challenges::Challenges;
use posthouse_relay_services::metrics::{CERTIFICATE_EXPIRY, CERTIFICATE_START};
use posthouse_relay_store::blocking;
use posthouse_spec::Millis;
use rustls::ServerConfig;

/// Interval between two checks of the files.
pub(super) const CHECK_INTERVAL: Duration = Duration::from_secs(5);
/// Interval between two reminders of an expiring or expired certificate, milliseconds.
const REMIND_MS: u64 = 24 * 60 * 60 * 1000;

/// The current certificate and its files. Clones share it.
#[derive(Clone)]
pub(super) struct Certificates(Arc<Inner>);

struct Inner {
    files: TlsFiles,
    clock: Clock,
    served: RustlsConfig,
    /// Answers to the certificate authority, if the relay gets its certificate itself.
    challenges: Option<Challenges>,
    state: Mutex<State>,
}

struct State {
    /// The files of the current certificate.
    fingerprint: Fingerprint,
    validity: Validity,
    /// Invalid files, and whether they were logged. The log waits for the second check, because the
    /// second file of a new pair may follow shortly.
    refused: Option<(Fingerprint, bool)>,
    reminded: Option<Millis>,
}

/// The hash of both files, or the error if they cannot be read.
type Fingerprint = Result<[u8; 32], String>;

/// What caused a check of the files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CheckTrigger {
    /// The interval.
    Interval,
    /// The operator, who expects a log entry.
    Operator,
}

/// Result of a check of the files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum CertificateCheck {
    /// The files have not changed.
    Unchanged,
    /// The new certificate is active.
    Replaced,
    /// The new files cannot be used, for this reason.
    Refused(String),
}

impl Certificates {
    /// Loads the files. An expired certificate is accepted, because other relays do not need it.
    ///
    /// # Errors
    /// The files are missing or invalid.
    pub(super) fn open(
        files: &TlsFiles,
        challenges: Option<Challenges>,
        clock: &Clock,
    ) -> Result<Self, TlsFault> {
        let pair = PemPair::read(files)?;
        let Tls { config, validity } = pair.load()?;
        count(&validity);
        let state = State { fingerprint: Ok(pair.mark()), validity, refused: None, reminded: None };
        Ok(Self(Arc::new(Inner {
            files: files.clone(),
            clock: Arc::clone(clock),
            served: RustlsConfig::from_config(with_answers(config, challenges.as_ref())),
            challenges,
            state: Mutex::new(state),
        })))
    }

    /// Returns the configuration of the listener, which changes with each reload.
    pub(super) fn served(&self) -> RustlsConfig {
        self.0.served.clone()
    }

    /// Checks the files and loads them if they have changed.
    pub(super) async fn check(&self, why: CheckTrigger) -> CertificateCheck {
        let inner = Arc::clone(&self.0);
        // Reading may be slow if the files are on a network file system.
        blocking::run(move || inner.check(why)).await.unwrap_or_else(|error| {
            tracing::error!(%error, "the certificate files could not be checked");
            CertificateCheck::Refused(error.to_string())
        })
    }
}

impl Inner {
    fn check(&self, why: CheckTrigger) -> CertificateCheck {
        let now = (self.clock)();
        let mut state = self.state.lock();
        let pair = PemPair::read(&self.files);
        let fingerprint = pair.as_ref().map(PemPair::mark).map_err(ToString::to_string);
        let found = if fingerprint == state.fingerprint {
            state.refused = None;
            if why == CheckTrigger::Operator {
                tracing::info!("the certificate files have not changed");
            }
            CertificateCheck::Unchanged
        } else {
            match pair.and_then(|pair| state.load_replacement(&pair, now)) {
                Ok(tls) => {
                    self.take(&mut state, fingerprint, tls);
                    CertificateCheck::Replaced
                }
                Err(fault) => {
                    state.refuse(fingerprint, &fault, why);
                    CertificateCheck::Refused(fault.to_string())
                }
            }
        };
        state.remind(now);
        found
    }

    fn take(&self, state: &mut State, fingerprint: Fingerprint, tls: Tls) {
        self.served.reload_from_config(with_answers(tls.config, self.challenges.as_ref()));
        count(&tls.validity);
        *state = State { fingerprint, validity: tls.validity, refused: None, reminded: None };
        let certificate = self.files.certificate.display();
        tracing::info!(%certificate, until = %state.validity, "a new certificate is active");
    }
}

impl State {
    /// Loads new files. An expired certificate does not replace a valid one.
    fn load_replacement(&self, pair: &PemPair<'_>, now: Millis) -> Result<Tls, TlsFault> {
        let tls = pair.load()?;
        match tls.validity.holds(now) {
            Err(fault) if self.validity.holds(now).is_ok() => Err(fault),
            _ => Ok(tls),
        }
    }

    fn refuse(&mut self, fingerprint: Fingerprint, fault: &TlsFault, why: CheckTrigger) {
        let (known, told) = match &self.refused {
            Some((refused, told)) if *refused == fingerprint => (true, *told),
            _ => (false, false),
        };
        let tells = why == CheckTrigger::Operator || (known && !told);
        if tells {
            tracing::error!(%fault,
                "the new certificate files cannot be used; the previous certificate remains active");
        }
        self.refused = Some((fingerprint, told || tells));
    }

    fn remind(&mut self, now: Millis) {
        if self.reminded.is_some_and(|at| now < at.after(REMIND_MS)) {
            return;
        }
        if let Err(fault) = self.validity.holds(now) {
            tracing::error!(%fault, "CLIENTS REFUSE THIS RELAY; other relays are not affected");
        } else if let Some(notice) = self.validity.notice(now) {
            tracing::warn!("{notice}");
        } else {
            return;
        }
        self.reminded = Some(now);
    }
}

fn with_answers(config: Arc<ServerConfig>, challenges: Option<&Challenges>) -> Arc<ServerConfig> {
    match challenges {
        Some(challenges) => challenges.answering(&config),
        None => config,
    }
}

#[expect(clippy::cast_precision_loss, reason = "exact for the next hundred million years")]
fn count(validity: &Validity) {
    metrics::gauge!(CERTIFICATE_START).set(validity.begin() as f64);
    metrics::gauge!(CERTIFICATE_EXPIRY).set(validity.end() as f64);
}
