//! `[admin]`: administration over the network.

use std::net::SocketAddr;

use serde::{Deserialize, Serialize};

use super::form::Form;

/// Administration over the network, before validation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AdminConfig {
    /// Where the port for administration listens, `ip:port`. Without it there is none.
    pub listen: Option<String>,
}

impl AdminConfig {
    /// Validates all values. `has_tls` says whether the relay has a certificate.
    pub(super) fn settings(&self, has_tls: bool, form: &mut Form) -> Option<SocketAddr> {
        let listen = form.address("admin.listen", self.listen.as_ref()?)?;
        if !has_tls && !listen.ip().is_loopback() {
            let what = format!("plain HTTP at {listen} would expose tokens to the network");
            let fix = "listen on 127.0.0.1, or give the relay a certificate";
            form.wrong("admin.listen", what, fix);
        }
        Some(listen)
    }
}
