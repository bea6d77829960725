//! TLS between nodes. All derive the same key from their shared secret, and both sides accept only that key.

use std::sync::Arc;

use hmac::{Hmac, KeyInit as _, Mac as _};
use rustls::pki_types::{PrivatePkcs8KeyDer, ServerName};
use rustls::server::WebPkiClientVerifier;
use rustls::version::TLS13;
use rustls::{ClientConfig, RootCertStore, ServerConfig};
use sha2::Sha256;
use tokio::net::TcpStream;
use tokio_rustls::{TlsAcceptor, TlsConnector, client, server};
use zeroize::Zeroizing;

/// The name in the certificate.
const NAME: &str = "node.invalid";
/// The protocol of a link to a shard, on which the client first sends the shard's number. A link to the owner has none.
pub(super) const SHARD_PROTOCOL: &[u8] = b"posthouse-shard";
/// What precedes the seed of an Ed25519 key in PKCS #8 (RFC 8410).
const PKCS8_PREFIX: &[u8] = b"\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20";

/// Both sides of the handshake.
#[derive(Clone)]
pub struct NodeTls {
    acceptor: TlsAcceptor,
    connector: TlsConnector,
}

impl NodeTls {
    /// Derives the TLS configuration from the secret that all nodes share.
    pub fn new(secret: &[u8; 32], domain: &str) -> anyhow::Result<Self> {
        let seed =
            Hmac::<Sha256>::new_from_slice(secret)?.chain_update("posthouse node link ").chain_update(domain);
        let seed = Zeroizing::new(<[u8; 32]>::from(seed.finalize().into_bytes()));
        let key = Zeroizing::new([PKCS8_PREFIX, &seed[..]].concat());
        let key = PrivatePkcs8KeyDer::from(&key[..]);
        let pair = rcgen::KeyPair::from_pkcs8_der_and_sign_algo(&key, &rcgen::PKCS_ED25519)?;
        let certificate = rcgen::CertificateParams::new([NAME.to_owned()])?.self_signed(&pair)?.der().clone();
        let mut roots = RootCertStore::empty();
        roots.add(certificate.clone())?;
        let (roots, provider) = (Arc::new(roots), Arc::new(rustls::crypto::aws_lc_rs::default_provider()));
        let clients =
            WebPkiClientVerifier::builder_with_provider(Arc::clone(&roots), Arc::clone(&provider)).build()?;
        let mut server = ServerConfig::builder_with_provider(Arc::clone(&provider))
            .with_protocol_versions(&[&TLS13])?
            .with_client_cert_verifier(clients)
            .with_single_cert(vec![certificate.clone()], key.clone_key().into())?;
        server.alpn_protocols = vec![SHARD_PROTOCOL.to_vec()];
        let client = ClientConfig::builder_with_provider(provider)
            .with_protocol_versions(&[&TLS13])?
            .with_root_certificates(roots)
            .with_client_auth_cert(vec![certificate], key.clone_key().into())?;
        Ok(Self { acceptor: Arc::new(server).into(), connector: Arc::new(client).into() })
    }

    /// Connects to another node.
    pub async fn connect(&self, address: &str) -> anyhow::Result<client::TlsStream<TcpStream>> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        Ok(self.connector.connect(ServerName::try_from(NAME)?, stream).await?)
    }

    /// Returns the configuration for links to shards.
    pub(super) fn for_shards(&self) -> Self {
        let mut client = ClientConfig::clone(self.connector.config());
        client.alpn_protocols = vec![SHARD_PROTOCOL.to_vec()];
        Self { connector: Arc::new(client).into(), ..self.clone() }
    }

    pub(super) async fn accept(&self, stream: TcpStream) -> std::io::Result<server::TlsStream<TcpStream>> {
        stream.set_nodelay(true)?;
        self.acceptor.accept(stream).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns whether the server and the client accept the other side.
    async fn handshake(server: &NodeTls, client: &NodeTls) -> (bool, bool) {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let accept = async { server.accept(listener.accept().await.unwrap().0).await };
        let (accepted, connected) = tokio::join!(accept, client.connect(&address));
        (accepted.is_ok(), connected.is_ok())
    }

    #[tokio::test]
    async fn only_nodes_with_the_same_secret_and_domain_connect() {
        let node = |secret, domain| NodeTls::new(&[secret; 32], domain).unwrap();
        let server = node(1, "a");
        assert_eq!(handshake(&server, &node(1, "a")).await, (true, true));
        assert_eq!(handshake(&server, &node(2, "a")).await, (false, false));
        assert_eq!(handshake(&server, &node(1, "b")).await, (false, false));
        // It accepts the server, but has another key itself.
        let mut stranger = ClientConfig::clone(server.connector.config());
        stranger.client_auth_cert_resolver =
            Arc::clone(&node(2, "a").connector.config().client_auth_cert_resolver);
        assert!(
            !handshake(&server, &NodeTls { connector: Arc::new(stranger).into(), ..server.clone() }).await.0
        );
    }
}
