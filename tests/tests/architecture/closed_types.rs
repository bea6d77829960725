//! Finds the public types whose members a program can list completely. Such a type can never grow.

/// Returns the names of the closed types in a formatted source. `unreachable_pub` ensures that each `pub` type is exported.
pub(crate) fn declared(code: &str) -> Vec<&str> {
    let lines: Vec<&str> = code.lines().map(str::trim).collect();
    let closed = lines.iter().enumerate().filter_map(|(at, line)| {
        let rest = line.strip_prefix("pub struct ").or_else(|| line.strip_prefix("pub enum "))?;
        let mut attributes = lines[..at].iter().rev().take_while(|line| !line.ends_with(['}', ';']));
        let is_open = attributes.any(|line| *line == "#[non_exhaustive]")
            || line.starts_with("pub struct ") && has_private_field(&lines[at..]);
        rest.split(|c: char| !c.is_alphanumeric()).next().filter(|_| !is_open)
    });
    closed.collect()
}

/// Checks the struct that begins with the first line.
fn has_private_field(lines: &[&str]) -> bool {
    if let Some((_, fields)) = lines[0].split_once('(') {
        return !fields.starts_with("pub ");
    }
    let is_private = |line: &&str| {
        let name = line.split_once(": ").map(|(name, _)| name);
        line.starts_with("pub(")
            || name.is_some_and(|name| name.chars().all(|c| c.is_alphanumeric() || c == '_'))
    };
    lines[0].ends_with('{') && lines[1..].iter().take_while(|line| **line != "}").any(is_private)
}

#[test]
fn closed_types_are_told_from_open_ones() {
    let code = "#[non_exhaustive]\npub enum A {\n}\npub enum B {\n}\npub struct C {\n    pub a: u8,\n}\n\
                pub struct D {\n    pub a: u8,\n    b: u8,\n}\npub struct E(u8);\npub struct F(pub u8);\npub struct G;\n";
    assert_eq!(declared(code), ["B", "C", "F", "G"]);
}
