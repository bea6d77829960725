//! Writes the reference of the JSON output.

use std::collections::{BTreeMap, BTreeSet};

use crate::api::Api;
use crate::model::{Field, Type, Variant};

impl Api {
    /// Returns Markdown sections that describe every output line, and every type in them.
    #[must_use]
    pub fn markdown(&self) -> String {
        // Warnings go to standard error, as text.
        let lines: Vec<&Variant> = self.lines.iter().filter(|line| line.name != "warning").collect();
        let mut page =
            Page { api: self, lines_page: "", text: "## Objects\n".to_owned(), linked: BTreeSet::new() };
        page.paragraph(&lines.iter().map(|line| link("", &line.name)).collect::<Vec<_>>().join(", "));
        for line in lines {
            page.paragraph(&format!("### `{}`", line.name));
            page.paragraph(&line.doc);
            if self.events.iter().any(|event| event.name == line.name) {
                page.paragraph("It is also an [event](json-rpc.md#events) of JSON-RPC.");
            }
            match &line.content {
                Type::Named(name) if page.home(name) == Some(&line.name) => {
                    page.content(&self.source.definitions[name].value);
                }
                content => page.content(content),
            }
        }
        page.paragraph("## Types of fields");
        page.types();
        page.text
    }

    /// Returns Markdown sections that describe the methods whose names begin with `prefix`, and every type in them.
    #[must_use]
    pub fn methods_markdown(&self, prefix: &str) -> String {
        let mut page =
            Page { api: self, lines_page: "json-output.md", text: String::new(), linked: BTreeSet::new() };
        for method in self.methods.iter().filter(|method| method.name.starts_with(prefix)) {
            page.paragraph(&format!("## `{}`", method.name));
            page.paragraph(&method.doc);
            page.content(&method.params);
            if matches!(method.result, Type::Named(_) | Type::Null) {
                let result = page.words(&method.result);
                page.paragraph(&format!("Result: {result}."));
            } else {
                page.paragraph("Result:");
                page.content(&method.result);
            }
        }
        page.paragraph("## Types");
        page.types();
        page.text
    }
}

struct Page<'a> {
    api: &'a Api,
    /// The page that describes the output lines; empty if it is this one.
    lines_page: &'a str,
    text: String,
    /// Names of the types that the page refers to.
    linked: BTreeSet<String>,
}

impl<'a> Page<'a> {
    /// Returns the line whose section describes a type: the first one that consists of it.
    fn home(&self, name: &str) -> Option<&'a String> {
        let is_home = |line: &&Variant| matches!(&line.content, Type::Named(content) if content == name);
        self.api.lines.iter().find(is_home).map(|line| &line.name)
    }

    fn paragraph(&mut self, text: &str) {
        if !text.is_empty() {
            self.text.extend(["\n", text, "\n"]);
        }
    }

    /// Writes a section for each type that the page refers to, in alphabetical order.
    fn types(&mut self) {
        let (before, mut sections) = (std::mem::take(&mut self.text), BTreeMap::new());
        while let Some(name) = self.linked.iter().find(|name| !sections.contains_key(*name)).cloned() {
            let definition = &self.api.source.definitions[&name];
            self.paragraph(&format!("### Type `{name}`"));
            self.paragraph(&definition.doc);
            self.content(&definition.value);
            sections.insert(name, std::mem::take(&mut self.text));
        }
        self.text = std::iter::once(before).chain(sections.into_values()).collect();
    }

    fn content(&mut self, content: &Type) {
        match content {
            Type::Enum(variants) => {
                let rows = variants.iter().map(|it| format!("\n| `{}` | {} |", it.name, cell(&it.doc)));
                self.paragraph(&format!("| value | meaning |\n| --- | --- |{}", rows.collect::<String>()));
            }
            Type::Object(_) | Type::AllOf(_) | Type::Tagged { .. } | Type::Named(_) => self.object(content),
            _ => {
                let words = self.words(content);
                self.paragraph(&format!("Value: {words}."));
            }
        }
    }

    fn object(&mut self, object: &Type) {
        let mut parts = Parts::default();
        self.collect(object, &mut parts);
        for name in parts.shared {
            let name = self.words(&Type::Named(name));
            self.paragraph(&format!("Has the fields of {name}."));
        }
        if !parts.fields.is_empty() {
            let rows: String = parts.fields.iter().map(|field| self.row(field)).collect();
            self.paragraph(&format!("| field | type | meaning |\n| --- | --- | --- |{rows}"));
        }
        for (tag, variants) in parts.tagged {
            let mut table = format!("| `{tag}` | meaning | further fields |\n| --- | --- | --- |");
            for variant in variants {
                let mut own = Parts::default();
                self.collect(&variant.content, &mut own);
                let mut fields: Vec<String> =
                    own.shared.into_iter().map(|it| self.words(&Type::Named(it))).collect();
                for field in &own.fields {
                    fields.push(format!("`{}` ({}): {}", field.name, self.type_of(field), cell(&field.doc)));
                }
                table +=
                    &format!("\n| `{}` | {} | {} |", variant.name, cell(&variant.doc), fields.join("<br>"));
            }
            self.paragraph(&table);
        }
    }

    /// Collects the fields of an object. A type that is used once is shown in that place.
    fn collect(&self, object: &Type, parts: &mut Parts) {
        match object {
            Type::Object(fields) => parts.fields.extend_from_slice(fields),
            Type::AllOf(all) => all.iter().for_each(|part| self.collect(part, parts)),
            Type::Tagged { tag, variants } => parts.tagged.push((tag.clone(), variants.clone())),
            Type::Named(name) if self.uses(name) > 1 => parts.shared.push(name.clone()),
            Type::Named(name) => self.collect(&self.api.source.definitions[name].value, parts),
            _ => {}
        }
    }

    fn uses(&self, name: &str) -> usize {
        let lines = self.api.lines.iter().map(|line| &line.content);
        let named = self.api.source.definitions.values().map(|definition| &definition.value);
        lines.chain(named).map(|value| uses(value, name)).sum()
    }

    fn row(&mut self, field: &Field) -> String {
        format!("\n| `{}` | {} | {} |", field.name, self.type_of(field), cell(&field.doc))
    }

    fn type_of(&mut self, field: &Field) -> String {
        format!("{}{}", self.words(&field.value), if field.optional { ", optional" } else { "" })
    }

    /// Returns a type in words, with links.
    fn words(&mut self, value: &Type) -> String {
        match value {
            Type::Null => "`null`".to_owned(),
            Type::Boolean => "boolean".to_owned(),
            Type::Number => "number".to_owned(),
            Type::String | Type::Enum(_) => "string".to_owned(),
            Type::Any => "any value".to_owned(),
            Type::Object(_) | Type::AllOf(_) | Type::Tagged { .. } => "object".to_owned(),
            Type::Literal(text) => format!("`\"{text}\"`"),
            Type::List(item) => format!("list of {}", self.words(item)),
            Type::Map(key, item) => format!("{} by {}", self.words(item), self.words(key)),
            Type::OneOf(types) => types.iter().map(|one| self.words(one)).collect::<Vec<_>>().join(" or "),
            Type::Line(name) => link(self.lines_page, name),
            Type::Named(name) => match self.home(name) {
                Some(line) => link(self.lines_page, line),
                None => {
                    self.linked.insert(name.clone());
                    format!("[{name}](#type-{})", name.to_lowercase())
                }
            },
        }
    }
}

/// The parts of an object.
#[derive(Default)]
struct Parts {
    /// Names of the types whose fields it has, and which have a section of their own.
    shared: Vec<String>,
    fields: Vec<Field>,
    tagged: Vec<(String, Vec<Variant>)>,
}

/// Counts how often a type refers to a name.
fn uses(value: &Type, name: &str) -> usize {
    match value {
        Type::Named(named) => usize::from(named == name),
        Type::List(item) | Type::Map(_, item) => uses(item, name),
        Type::Object(fields) => fields.iter().map(|field| uses(&field.value, name)).sum(),
        Type::AllOf(types) | Type::OneOf(types) => types.iter().map(|one| uses(one, name)).sum(),
        Type::Tagged { variants, .. } => variants.iter().map(|variant| uses(&variant.content, name)).sum(),
        _ => 0,
    }
}

fn link(page: &str, line: &str) -> String {
    format!("[`{line}`]({page}#{line})")
}

fn cell(text: &str) -> String {
    text.replace('|', "\\|")
}
