//! Answers to the certificate authority, which checks that names lead to this relay.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use rcgen::{CertificateParams, CustomExtension, KeyPair};
use rustls::ServerConfig;
use rustls::pki_types::PrivateKeyDer;
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;

use super::error::AcmeError;

/// The protocol that the authority names in its TLS handshake.
const ACME_TLS: &[u8] = b"acme-tls/1";

/// The answers that the authority may ask for now. Clones share them.
#[derive(Debug, Clone, Default)]
pub struct Challenges(Arc<Mutex<Answers>>);

#[derive(Debug, Default)]
struct Answers {
    /// Certificates for TLS handshakes, by name.
    certificates: HashMap<String, Arc<CertifiedKey>>,
    /// Texts for plain HTTP, by the last part of the path.
    texts: HashMap<String, String>,
}

impl Challenges {
    /// Answers handshakes for a name with a certificate that contains this hash.
    pub(super) fn answer_handshake(&self, name: &str, hash: &[u8]) -> Result<(), AcmeError> {
        let wrong = |error: &dyn std::fmt::Display| AcmeError::Certificate(format!("made: {error}"));
        let mut params = CertificateParams::new([name.to_owned()]).map_err(|error| wrong(&error))?;
        params.custom_extensions = vec![CustomExtension::new_acme_identifier(hash)];
        let key = KeyPair::generate().map_err(|error| wrong(&error))?;
        let certificate = params.self_signed(&key).map_err(|error| wrong(&error))?;
        let key = PrivateKeyDer::Pkcs8(key.serialize_der().into());
        let provider = rustls::crypto::aws_lc_rs::default_provider();
        let key = provider.key_provider.load_private_key(key).map_err(|error| wrong(&error))?;
        // A check of the pair would refuse the extension, which only the authority knows.
        let certified = Arc::new(CertifiedKey::new(vec![certificate.der().clone()], key));
        self.0.lock().certificates.insert(name.to_owned(), certified);
        Ok(())
    }

    /// Answers requests for this token with a text.
    pub(super) fn answer_request(&self, token: &str, text: &str) {
        self.0.lock().texts.insert(token.to_owned(), text.to_owned());
    }

    /// Returns the answer to a request.
    pub(super) fn text(&self, token: &str) -> Option<String> {
        self.0.lock().texts.get(token).cloned()
    }

    /// Forgets all answers.
    pub(super) fn clear(&self) {
        *self.0.lock() = Answers::default();
    }

    /// Returns a TLS configuration that also answers the authority.
    pub fn answering(&self, usual: &ServerConfig) -> Arc<ServerConfig> {
        let mut config = usual.clone();
        config.alpn_protocols.push(ACME_TLS.to_vec());
        config.cert_resolver =
            Arc::new(Resolver { usual: Arc::clone(&usual.cert_resolver), challenges: self.clone() });
        Arc::new(config)
    }
}

/// Chooses the certificate of a handshake.
#[derive(Debug)]
struct Resolver {
    usual: Arc<dyn ResolvesServerCert>,
    challenges: Challenges,
}

impl ResolvesServerCert for Resolver {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let is_authority = hello.alpn().is_some_and(|mut protocols| protocols.any(|name| name == ACME_TLS));
        if !is_authority {
            return self.usual.resolve(hello);
        }
        self.challenges.0.lock().certificates.get(hello.server_name()?).cloned()
    }
}
