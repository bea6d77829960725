//! The invitations of an import as a CSV file, for a mail merge.

use std::collections::HashSet;

use super::report::ImportedRow;

/// The first line. Without the byte order mark, Excel does not read UTF-8.
pub(crate) const HEADER: &str = "\u{feff}alias,full name,sign-in,link\r\n";

/// Returns the file with the rows that have a link. Each is one line.
pub(super) fn to_csv(rows: &[ImportedRow]) -> String {
    let line = |row: &ImportedRow| {
        let cells = [
            row.alias.as_str(),
            &row.full_name,
            row.sign_in.as_deref().unwrap_or_default(),
            row.link.as_ref()?,
        ];
        Some(cells.map(text_cell).join(",") + "\r\n")
    };
    std::iter::once(HEADER.to_owned()).chain(rows.iter().filter_map(line)).collect()
}

/// Returns a new file, followed by the lines of an earlier one that it does not replace.
pub(crate) fn merged(new: &str, earlier: &str) -> String {
    let replaced: HashSet<_> = new.lines().map(|line| line.split(',').next()).collect();
    let kept = earlier.split_inclusive('\n').filter(|line| !replaced.contains(&line.split(',').next()));
    std::iter::once(new).chain(kept).collect()
}

/// Returns a cell that no spreadsheet takes for a formula, not even one that splits lines at semicolons.
fn text_cell(text: &str) -> String {
    let guarded = |part: &str| {
        let is_formula = part.trim_start_matches([' ', '"']).starts_with(['=', '+', '-', '@']);
        format!("{}{part}", if is_formula { "'" } else { "" })
    };
    let text = text.replace(char::is_control, " ").split(';').map(guarded).collect::<Vec<_>>().join(";");
    if text.contains([',', ';', '"']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_link_replaces_only_that_of_the_same_person() {
        let file = |lines: &str| format!("{HEADER}{lines}");
        assert_eq!(merged(&file("a,,,3\r\n"), &file("a,,,1\r\nb,,,2\r\n")), file("a,,,3\r\nb,,,2\r\n"));
    }
}
