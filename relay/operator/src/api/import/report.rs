//! What an import does with each row.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What an import has done, or would do.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct ImportReport {
    /// `false` for a preview.
    pub applied: bool,
    /// The rows that are not empty.
    pub rows: Vec<ImportedRow>,
    /// Teams that did not exist.
    pub new_teams: Vec<String>,
    /// Headings of the columns that are not read.
    pub ignored_columns: Vec<String>,
    /// Number of people who get a link.
    pub invited: usize,
    /// Number of people who get none, because their earlier link is still valid.
    pub invited_before: usize,
    /// The new links as a CSV file; empty in a preview.
    pub links_csv: String,
}

/// A row of the spreadsheet.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct ImportedRow {
    /// Its line in the file, from 1.
    pub line: u64,
    /// What becomes of it.
    pub outcome: RowOutcome,
    /// The alias of its person; empty if it is skipped.
    pub alias: String,
    /// Their full name.
    pub full_name: String,
    /// Their sign-in.
    pub sign_in: Option<String>,
    /// The teams that it names.
    pub teams: Vec<String>,
    /// Why it is skipped, or what the operator should check.
    pub remark: Option<String>,
    /// The new invitation.
    pub link: Option<String>,
}

/// What becomes of a row.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum RowOutcome {
    /// It adds a person.
    New,
    /// It gives a person another full name, a sign-in, or further teams.
    Changed,
    /// The relay has all that it says.
    Unchanged,
    /// An earlier row has the same person, who gets the teams of both.
    Duplicate,
    /// It cannot be used.
    #[default]
    Skipped,
}
