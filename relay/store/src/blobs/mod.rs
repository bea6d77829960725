//! What the store knows about files. Their bytes are in the chunk storage of the services.

pub(crate) mod files;
pub(crate) mod moderation;
