//! Counts in texts for people.

/// Returns the number, followed by `one` if it is 1 and by `more` otherwise.
pub(crate) fn counted(number: u64, one: &str, more: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { more })
}

/// Returns a number, or says that it is unknown.
pub(crate) fn or_unknown(number: Option<u64>) -> String {
    number.map_or_else(|| "unknown".to_owned(), |number| number.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_is_singular() {
        assert_eq!([0, 1, 2].map(|number| counted(number, "day", "days")), ["0 days", "1 day", "2 days"]);
    }
}
