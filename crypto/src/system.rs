//! What differs in a browser: SHA-256 of files and their chunks.

// On a processor without instructions for it, `sha2` takes twice as long as this. A browser has no choice.
#[cfg(not(target_family = "wasm"))]
mod backend {
    pub(super) use aws_lc_rs::digest::Context as State;

    pub(super) fn begin() -> State {
        State::new(&aws_lc_rs::digest::SHA256)
    }

    pub(super) fn update(state: &mut State, bytes: &[u8]) {
        state.update(bytes);
    }

    pub(super) fn finish(state: State) -> [u8; 32] {
        state.finish().as_ref().try_into().expect("SHA-256 has 32 bytes")
    }
}

#[cfg(target_family = "wasm")]
mod backend {
    use sha2::Digest as _;
    pub(super) use sha2::Sha256 as State;

    pub(super) fn begin() -> State {
        State::new()
    }

    pub(super) fn update(state: &mut State, bytes: &[u8]) {
        state.update(bytes);
    }

    pub(super) fn finish(state: State) -> [u8; 32] {
        state.finalize().into()
    }
}

/// SHA-256 for long data.
pub struct FileHash(backend::State);

impl Default for FileHash {
    fn default() -> Self {
        Self(backend::begin())
    }
}

impl FileHash {
    /// Adds bytes.
    pub fn update(&mut self, bytes: &[u8]) {
        backend::update(&mut self.0, bytes);
    }

    /// Returns the hash.
    #[must_use]
    pub fn finish(self) -> [u8; 32] {
        backend::finish(self.0)
    }
}
