//! Previews of links.

mod system;

pub(crate) use self::system::make;
