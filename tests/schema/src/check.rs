//! Checks JSON values against their types. A field that the type does not declare is an error.

use anyhow::{Context as _, Result, bail, ensure};
use serde_json::{Map, Value};

use crate::api::Api;
use crate::model::{Field, Type};

impl Api {
    /// Checks the result of a method.
    ///
    /// # Errors
    /// There is no such method, or the result does not have its type.
    pub fn check_result(&self, method: &str, result: &Value) -> Result<()> {
        let declared = self.methods.iter().find(|known| known.name == method);
        let declared = declared.with_context(|| format!("there is no method `{method}`"))?;
        self.check(&declared.result, result).with_context(|| format!("result of `{method}`: {result}"))
    }

    /// Checks the parameters of an event.
    ///
    /// # Errors
    /// There is no such event, or the parameters do not have its type.
    pub fn check_event(&self, event: &Value) -> Result<()> {
        let declared = self.events.iter().find(|known| event["type"] == *known.name);
        let declared = declared.with_context(|| format!("there is no event {}", event["type"]))?;
        self.check(&declared.content, event).with_context(|| format!("event {event}"))
    }

    fn check(&self, expected: &Type, value: &Value) -> Result<()> {
        match (expected, value) {
            (Type::Any, _)
            | (Type::Null, Value::Null)
            | (Type::Boolean, Value::Bool(_))
            | (Type::Number, Value::Number(_))
            | (Type::String, Value::String(_)) => Ok(()),
            (Type::Literal(literal), Value::String(text)) if literal == text => Ok(()),
            (Type::Enum(variants), Value::String(text)) if variants.iter().any(|it| it.name == *text) => {
                Ok(())
            }
            (Type::Named(name), _) => self.check(&self.source.definitions[name].value, value),
            (Type::List(item), Value::Array(items)) => items.iter().try_for_each(|it| self.check(item, it)),
            (Type::Map(_, item), Value::Object(items)) => {
                items.values().try_for_each(|it| self.check(item, it))
            }
            (Type::OneOf(types), _) => any(types.iter().map(|one| self.check(one, value))),
            (
                Type::Object(_) | Type::AllOf(_) | Type::Tagged { .. } | Type::Line(_),
                Value::Object(object),
            ) => any(self.shapes(expected)?.iter().map(|fields| self.check_fields(fields, object))),
            _ => bail!("{value} is not {expected:?}"),
        }
    }

    fn check_fields(&self, fields: &[Field], object: &Map<String, Value>) -> Result<()> {
        for field in fields {
            match object.get(&field.name) {
                Some(value) => {
                    self.check(&field.value, value).with_context(|| format!("`{}`", field.name))?
                }
                None => ensure!(field.optional, "`{}` is missing", field.name),
            }
        }
        match object.keys().find(|name| !fields.iter().any(|field| field.name == **name)) {
            Some(name) => bail!("`{name}` is not declared"),
            None => Ok(()),
        }
    }

    /// Returns each set of fields that an object of this type may have.
    fn shapes(&self, object: &Type) -> Result<Vec<Vec<Field>>> {
        let all = |types: &[Type]| types.iter().map(|one| self.shapes(one)).collect::<Result<Vec<_>>>();
        Ok(match object {
            Type::Object(fields) => vec![fields.clone()],
            Type::Named(name) => self.shapes(&self.source.definitions[name].value)?,
            Type::Line(name) => self.shapes(&self.line(name)?.tagged("type"))?,
            Type::OneOf(types) => all(types)?.concat(),
            Type::Tagged { tag, variants } => {
                all(&variants.iter().map(|variant| variant.tagged(tag)).collect::<Vec<_>>())?.concat()
            }
            Type::AllOf(parts) => all(parts)?.iter().fold(vec![Vec::new()], |before, part| {
                let joined =
                    |first: &Vec<Field>| part.iter().map(|last| [&first[..], last].concat()).collect();
                before.iter().flat_map(|first| -> Vec<_> { joined(first) }).collect()
            }),
            _ => bail!("{object:?} is not an object"),
        })
    }
}

/// Succeeds if one of the checks does.
fn any(checks: impl Iterator<Item = Result<()>>) -> Result<()> {
    let mut errors = Vec::new();
    for check in checks {
        match check {
            Ok(()) => return Ok(()),
            Err(error) => errors.push(format!("{error:#}")),
        }
    }
    bail!("{}", errors.join(", or "))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_result_with_a_wrong_missing_or_unknown_field_is_refused() {
        let result = json!({ "kind": "list", "field": "changes", "type": "change" });
        let api = Api::new(&json!({ "methods": [{ "name": "add", "does": "", "result": result }] })).unwrap();
        let check = |edit: fn(&mut Value)| {
            let mut change = json!({
                "type": "change", "id": 1, "room": "ab", "state": "done", "reason": null, "want": "add", "alias": "b@b.example"
            });
            edit(&mut change);
            let result = json!({ "changes": [change], "more": false, "warnings": [] });
            api.check_result("add", &result).err().map(|error| format!("{error:#}")).unwrap_or_default()
        };
        assert_eq!(check(|_| ()), "");
        assert!(check(|change| change["state"] = json!("dome")).contains("`state`: \"dome\" is not"));
        assert!(check(|change| change["id"] = Value::Null).contains("`id`: null is not"));
        assert!(check(|change| change["want"] = json!("ban")).contains("`member` is missing"));
        assert!(check(|change| change["extra"] = json!(1)).contains("`extra` is not declared"));
    }
}
