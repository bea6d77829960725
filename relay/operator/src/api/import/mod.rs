//! `POST /imports`: people and their teams from a spreadsheet.
//!
//! `sheet` reads the rows, and `plan` compares them with the people of the relay. Its `report` is the preview. `route` stores the
//! plan, and `links` writes the invitations as a spreadsheet. An import removes nobody, so it can be repeated.

pub(crate) mod links;
mod plan;
mod report;
mod route;
mod sheet;

pub use self::report::{ImportReport, ImportedRow, RowOutcome};
pub use self::route::ImportRequest;
pub(super) use self::route::routes;
pub(crate) use self::sheet::MAX_FILE;
