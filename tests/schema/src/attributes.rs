//! Doc comments and `serde` attributes of a type, a variant or a field.

use anyhow::{Result, bail};
use syn::{Attribute, Expr, ExprLit, Lit, LitStr, Meta, Token};

/// What the attributes of an item say about its JSON.
#[derive(Debug, Default)]
pub(crate) struct Attributes {
    /// The doc comment on one line.
    pub(crate) doc: String,
    pub(crate) rename: Option<String>,
    pub(crate) rename_all: Option<String>,
    pub(crate) tag: Option<String>,
    pub(crate) untagged: bool,
    pub(crate) flatten: bool,
    pub(crate) default: bool,
    pub(crate) skip: bool,
    pub(crate) skip_if: Option<String>,
    /// The type that is written in place of this one.
    pub(crate) into: Option<String>,
}

impl Attributes {
    /// Reads the attributes of an item.
    ///
    /// # Errors
    /// A `serde` attribute is not supported.
    pub(crate) fn read(attributes: &[Attribute]) -> Result<Self> {
        let mut read = Self { doc: doc(attributes), ..Self::default() };
        for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("serde")) {
            attribute.parse_nested_meta(|meta| {
                let name = meta.path.require_ident()?.to_string();
                let has_value = meta.input.peek(Token![=]);
                let value = if has_value { Some(meta.value()?.parse::<LitStr>()?.value()) } else { None };
                match name.as_str() {
                    "rename" => read.rename = value,
                    "rename_all" => read.rename_all = value,
                    "tag" => read.tag = value,
                    "untagged" => read.untagged = true,
                    "flatten" => read.flatten = true,
                    "default" => read.default = true,
                    "skip" => read.skip = true,
                    "skip_serializing_if" => read.skip_if = value,
                    "into" => read.into = value,
                    // These write a code by its name, as `scalars` describes it.
                    "with" | "serialize_with"
                        if value.as_ref().is_some_and(|path| path.contains("serde_names::")) => {}
                    "alias"
                    | "deny_unknown_fields"
                    | "deserialize_with"
                    | "from"
                    | "other"
                    | "transparent"
                    | "try_from" => {}
                    _ => return Err(meta.error(format!("`serde({name})` is not supported"))),
                }
                Ok(())
            })?;
        }
        Ok(read)
    }

    /// Returns the JSON name of a variant or field inside `container`.
    ///
    /// # Errors
    /// The container's `rename_all` is not supported.
    pub(crate) fn name(&self, identifier: &str, container: &Self) -> Result<String> {
        Ok(match (&self.rename, container.rename_all.as_deref()) {
            (Some(name), _) => name.clone(),
            (None, None) => identifier.to_owned(),
            (None, Some("lowercase")) => identifier.to_lowercase(),
            (None, Some("snake_case")) => snake_case(identifier),
            (None, Some("kebab-case")) => snake_case(identifier).replace('_', "-"),
            (None, Some(case)) => bail!("`rename_all = \"{case}\"` is not supported"),
        })
    }
}

fn snake_case(identifier: &str) -> String {
    let mut name = String::new();
    for letter in identifier.chars() {
        if letter.is_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.extend(letter.to_lowercase());
    }
    name
}

/// Returns a doc comment on one line, without the sentences that link to Rust items.
fn doc(attributes: &[Attribute]) -> String {
    let lines = attributes.iter().filter_map(|attribute| match &attribute.meta {
        Meta::NameValue(doc) if doc.path.is_ident("doc") => match &doc.value {
            Expr::Lit(ExprLit { lit: Lit::Str(line), .. }) => Some(line.value()),
            _ => None,
        },
        _ => None,
    });
    let text = lines.collect::<Vec<_>>().join(" ").split_whitespace().collect::<Vec<_>>().join(" ");
    let sentences = text.split_inclusive(". ").filter(|sentence| !sentence.contains("[`"));
    sentences.collect::<String>().trim_end().to_owned()
}
