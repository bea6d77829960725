//! Names of attributes, which count in any case, and filters (RFC 7644, 3.4.2.2).

use serde_json::{Deserializer, Map, Value};

use super::reply::{Failure, Outcome};

pub(super) const USER: &str = "urn:ietf:params:scim:schemas:core:2.0:User";
pub(super) const GROUP: &str = "urn:ietf:params:scim:schemas:core:2.0:Group";
/// Maximum number of conditions in a filter.
const MAX_CONDITIONS: usize = 8;

/// An object whose keys are [plain](plain_name).
pub(super) type Fields = Map<String, Value>;

/// A part of a filter: the attribute with this plain name has this value.
pub(super) struct Condition {
    pub(super) attribute: String,
    pub(super) value: String,
}

/// Returns the name of an attribute in lower case, and without a core schema before it.
pub(super) fn plain_name(name: &str) -> String {
    let is_core = |schema: &str| [USER, GROUP].iter().any(|core| core.eq_ignore_ascii_case(schema));
    match name.trim().rsplit_once(':') {
        Some((schema, name)) if is_core(schema) => name.to_ascii_lowercase(),
        _ => name.trim().to_ascii_lowercase(),
    }
}

/// Returns the fields of an object.
pub(super) fn fields(value: Value) -> Option<Fields> {
    let Value::Object(object) = value else { return None };
    Some(object.into_iter().map(|(name, value)| (plain_name(&name), value)).collect())
}

/// Returns the fields of a request's body.
pub(super) fn body(bytes: &[u8]) -> Outcome<Fields> {
    let value =
        serde_json::from_slice(bytes).map_err(|error| Failure::Syntax(format!("send JSON: {error}")))?;
    fields(value).ok_or_else(|| Failure::Syntax("send a JSON object".into()))
}

/// Parses comparisons with `eq` that are joined by `and`. Returns `None` for anything else.
pub(super) fn filter(mut text: &str) -> Option<Vec<Condition>> {
    let mut conditions = Vec::new();
    while conditions.len() < MAX_CONDITIONS {
        let (attribute, rest) = text.trim_start().split_once(' ')?;
        let rest = after_word(rest, "eq")?;
        let mut values = Deserializer::from_str(rest).into_iter::<String>();
        // PostgreSQL cannot compare a text with a zero byte.
        let value = values.next()?.ok().filter(|value| !value.contains('\0'))?;
        let mut rest = rest.get(values.byte_offset()..)?.trim();
        if attribute.contains('[') {
            rest = rest.strip_prefix(']')?;
        }
        conditions.push(Condition { attribute: plain_name(&attribute.replace('[', ".")), value });
        if rest.is_empty() {
            return Some(conditions);
        }
        text = after_word(rest, "and")?;
    }
    None
}

fn after_word<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    let (first, rest) = text.trim_start().split_once(' ')?;
    first.eq_ignore_ascii_case(word).then_some(rest)
}
