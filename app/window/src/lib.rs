//! What the page needs from the program behind it, be that `posthouse-desktop` or the worker of the web app.
//!
//! One [`Window`] keeps several [`Accounts`] connected. A page belongs to one of them, its [`App`], and reloads to show another.
//! It speaks the JSON-RPC of [`posthouse_service`] ([`serve_page`]), with further methods that begin with `desktop.`: settings,
//! drafts, emoji, backups. Files go to and from it as HTTP ([`routes`]), because pictures and players need addresses.
//!
//! The program carries lines and requests to this crate, and is its [`Host`] for what only the system can do.

mod account_list;
mod account_requests;
mod accounts;
mod app;
mod backup;
mod drafts;
mod emoji;
mod emoji_choices;
mod files;
pub mod folder;
mod imports;
mod notifications;
mod page;
mod qr;
#[cfg(test)]
mod reference;
mod requests;
mod routes;
mod settings;
mod summary;
mod upload_requests;
mod uploads;
mod window;

pub use accounts::Accounts;
pub use app::App;
pub use notifications::pushed::PushedNews;
pub use page::serve_page;
pub use routes::routes;
pub use settings::{SettingValues, Settings, Texts};
pub use window::{Host, Notice, NoticeKind, Window, random_token};
