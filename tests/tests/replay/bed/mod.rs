//! The test bed. A [`World`] has relays (`relay`), the links between them (`links`), and people's devices (`device`). It runs on
//! a deterministic `machine`.

mod device;
mod links;
pub(crate) mod machine;
mod relay;
mod world;

pub(crate) use self::device::Device;
pub(crate) use self::machine::story;
pub(crate) use self::world::World;
