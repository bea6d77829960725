//! Finds types in the source of the workspace, and translates them as `serde` writes or reads them.

use std::collections::{BTreeMap, HashMap};
use std::path::Path;

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use syn::ext::IdentExt as _;
use syn::parse::ParseStream;
use syn::{Attribute, Fields, GenericArgument, Ident, Item, PathArguments, UseTree};

use crate::attributes::Attributes;
use crate::generated::workspace;
use crate::model::{Definition, Field, Type, Variant};
use crate::scalars;

/// Whether the program writes or reads a type. It writes `None` as `null`, but reads an absent field as `None`, too.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Direction {
    Written,
    Read,
}

/// A struct or enum that derives `Serialize` or `Deserialize`.
#[derive(Clone)]
struct Declaration {
    name: String,
    attributes: Vec<Attribute>,
    body: Body,
}

#[derive(Clone)]
enum Body {
    Struct(Fields),
    Enum(Vec<syn::Variant>),
}

/// A source file.
struct File {
    /// Folder of its crate in the workspace.
    folder: String,
    /// The paths of the imported names.
    imports: HashMap<String, Vec<String>>,
    declarations: Vec<Declaration>,
}

/// The source of some crates, and the types that were translated so far.
#[derive(Default)]
pub(crate) struct Source {
    files: Vec<File>,
    /// The file that declares each name of `definitions`.
    origins: HashMap<String, usize>,
    pub(crate) definitions: BTreeMap<String, Definition>,
}

impl Source {
    /// Returns a type of the crate in `folder` by its name, and defines all types that it uses.
    pub(crate) fn named(&mut self, folder: &str, name: &str) -> Result<Type> {
        if let Some(scalar) = scalars::find(name) {
            self.definitions.insert(name.to_owned(), scalar);
            return Ok(Type::Named(name.to_owned()));
        }
        let (file, declaration) = self.find(folder, name, None)?;
        self.define(file, &declaration)
    }

    /// Returns a type of the crate in `folder` without its name, and defines all types that it uses.
    pub(crate) fn inline(&mut self, folder: &str, name: &str, direction: Direction) -> Result<Type> {
        let (file, declaration) = self.find(folder, name, None)?;
        Ok(self.translate(file, &declaration, direction).with_context(|| format!("in `{name}`"))?.value)
    }

    /// Finds a declaration. One in the file `near` hides those in other files.
    fn find(&mut self, folder: &str, name: &str, near: Option<usize>) -> Result<(usize, Declaration)> {
        if !self.files.iter().any(|file| file.folder == folder) {
            self.load(folder, &workspace().join(folder).join("src"))?;
        }
        let files = self.files.iter().enumerate().filter(|(_, file)| file.folder == folder);
        let mut found: Vec<_> = files
            .filter_map(|(index, file)| Some((index, file.declarations.iter().find(|it| it.name == name)?)))
            .collect();
        if found.iter().any(|(file, _)| Some(*file) == near) {
            found.retain(|(file, _)| Some(*file) == near);
        }
        match found[..] {
            [(file, declaration)] => Ok((file, declaration.clone())),
            _ => bail!("{folder} has {} types `{name}` that derive a trait of serde", found.len()),
        }
    }

    fn load(&mut self, folder: &str, path: &Path) -> Result<()> {
        let context = || format!("reading {}", path.display());
        if path.is_dir() {
            for entry in path.read_dir().with_context(context)? {
                self.load(folder, &entry?.path())?;
            }
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = std::fs::read_to_string(path).with_context(context)?;
            if text.contains("Serialize") || text.contains("Deserialize") {
                self.files.push(File::parse(folder, &text).with_context(context)?);
            }
        }
        Ok(())
    }

    fn define(&mut self, file: usize, declaration: &Declaration) -> Result<Type> {
        let name = &declaration.name;
        match self.origins.insert(name.clone(), file) {
            Some(before) => ensure!(before == file, "two types are called `{name}`: rename one"),
            None => {
                let definition = self.translate(file, declaration, Direction::Written);
                self.definitions.insert(name.clone(), definition.with_context(|| format!("in `{name}`"))?);
            }
        }
        Ok(Type::Named(name.clone()))
    }

    fn translate(
        &mut self,
        file: usize,
        declaration: &Declaration,
        direction: Direction,
    ) -> Result<Definition> {
        let attributes = Attributes::read(&declaration.attributes)?;
        let value = match (&attributes.into, &declaration.body) {
            (Some(other), _) => self.value(file, &syn::parse_str(other)?)?,
            (None, Body::Enum(variants)) => self.variants(file, variants, &attributes, direction)?,
            (None, Body::Struct(fields)) => {
                let content = self.fields(file, fields, &attributes, direction)?;
                let name = attributes.rename.clone().unwrap_or_else(|| declaration.name.clone());
                match &attributes.tag {
                    Some(tag) => Variant { name, doc: String::new(), content }.tagged(tag),
                    None => content,
                }
            }
        };
        Ok(Definition { doc: attributes.doc, value })
    }

    fn variants(
        &mut self,
        file: usize,
        declared: &[syn::Variant],
        container: &Attributes,
        direction: Direction,
    ) -> Result<Type> {
        let mut variants = Vec::new();
        for variant in declared {
            let attributes = Attributes::read(&variant.attrs)?;
            if !attributes.skip {
                let name = attributes.name(&variant.ident.to_string(), container)?;
                let content = self.fields(file, &variant.fields, &attributes, direction)?;
                variants.push(Variant { name, doc: attributes.doc, content });
            }
        }
        Ok(match &container.tag {
            Some(tag) => Type::Tagged { tag: tag.clone(), variants },
            None if container.untagged => Type::OneOf(variants.into_iter().map(|it| it.content).collect()),
            None if variants.iter().all(|variant| variant.content == Type::EMPTY) => Type::Enum(variants),
            None => bail!("an enum with fields needs `serde(tag)` or `serde(untagged)`"),
        })
    }

    fn fields(
        &mut self,
        file: usize,
        fields: &Fields,
        container: &Attributes,
        direction: Direction,
    ) -> Result<Type> {
        let (mut flattened, mut own) = (Type::EMPTY, Vec::new());
        for field in fields {
            let attributes = Attributes::read(&field.attrs)?;
            if attributes.skip {
                continue;
            }
            let Some(identifier) = &field.ident else {
                ensure!(fields.len() == 1, "tuples are not supported");
                return self.value(file, &field.ty);
            };
            if attributes.flatten {
                flattened = flattened.and(self.value(file, &field.ty)?);
                continue;
            }
            let inner = argument_of("Option", &field.ty);
            let optional = match direction {
                Direction::Written => attributes.skip_if.is_some(),
                Direction::Read => inner.is_some() || attributes.default || container.default,
            };
            let is_never_null = direction == Direction::Written && optional;
            let value = self.value(file, inner.filter(|_| is_never_null).unwrap_or(&field.ty))?;
            let name = attributes.name(&identifier.unraw().to_string(), container)?;
            let doc =
                if inner.is_some() && !optional { null_for_absent(&attributes.doc) } else { attributes.doc };
            own.push(Field { name, doc, value, optional });
        }
        Ok(flattened.and(Type::Object(own)))
    }

    /// Translates the type of a field.
    fn value(&mut self, file: usize, rust: &syn::Type) -> Result<Type> {
        if let Some(inner) = argument_of("Option", rust) {
            return Ok(self.value(file, inner)?.nullable());
        }
        if let Some(inner) = argument_of("Vec", rust) {
            return Ok(self.value(file, inner)?.list());
        }
        if let [key, item] = arguments_of("BTreeMap", rust)[..] {
            return Ok(Type::Map(Box::new(self.value(file, key)?), Box::new(self.value(file, item)?)));
        }
        if let Some(inner) = ["Box", "Arc", "Zeroizing"].iter().find_map(|wrapper| argument_of(wrapper, rust))
        {
            return self.value(file, inner);
        }
        let mut path: Vec<String> = match rust {
            syn::Type::Reference(reference) => return self.value(file, &reference.elem),
            syn::Type::Slice(slice) => return Ok(self.value(file, &slice.elem)?.list()),
            syn::Type::Path(path) => path.path.segments.iter().map(|it| it.ident.to_string()).collect(),
            _ => bail!("only paths, references and slices are supported as types"),
        };
        if let Some(imported) = self.files[file].imports.get(&path[0]) {
            path.splice(..1, imported.iter().cloned());
        }
        let name = path[path.len() - 1].as_str();
        let folder = folder_of(&path[0]).unwrap_or_else(|| self.files[file].folder.clone());
        Ok(match name {
            "bool" => Type::Boolean,
            "u8" | "u16" | "u32" | "u64" | "usize" | "i32" | "i64" | "f32" | "f64" => Type::Number,
            "String" | "str" | "PathBuf" => Type::String,
            "Value" => Type::Any,
            _ if scalars::find(name).is_some() => self.named(&folder, name)?,
            _ => {
                let (file, declaration) = self.find(&folder, name, Some(file))?;
                self.define(file, &declaration)?
            }
        })
    }
}

impl File {
    fn parse(folder: &str, text: &str) -> Result<Self> {
        let mut file = Self { folder: folder.to_owned(), imports: HashMap::new(), declarations: Vec::new() };
        for item in syn::parse_file(text).map_err(|error| anyhow!("{error}"))?.items {
            let (name, attributes, body) = match item {
                Item::Struct(item) => (item.ident, item.attrs, Body::Struct(item.fields)),
                Item::Enum(item) => (item.ident, item.attrs, Body::Enum(item.variants.into_iter().collect())),
                Item::Use(item) => {
                    file.import(&[], &item.tree);
                    continue;
                }
                Item::Macro(item) if item.mac.path.is_ident("body") => {
                    file.declarations.extend(item.mac.parse_body_with(bodies)?);
                    continue;
                }
                _ => continue,
            };
            if attributes.iter().any(derives_serde) {
                file.declarations.push(Declaration { name: name.to_string(), attributes, body });
            }
        }
        Ok(file)
    }

    fn import(&mut self, prefix: &[String], tree: &UseTree) {
        let path = |last: &Ident| [prefix, &[last.to_string()]].concat();
        match tree {
            UseTree::Path(tree) => self.import(&path(&tree.ident), &tree.tree),
            UseTree::Group(group) => group.items.iter().for_each(|tree| self.import(prefix, tree)),
            UseTree::Name(tree) => drop(self.imports.insert(tree.ident.to_string(), path(&tree.ident))),
            UseTree::Rename(tree) => drop(self.imports.insert(tree.rename.to_string(), path(&tree.ident))),
            UseTree::Glob(_) => {}
        }
    }
}

/// Parses the input of the macro `body!` in `spec`: structs without the keyword.
fn bodies(input: ParseStream<'_>) -> syn::Result<Vec<Declaration>> {
    let mut declarations = Vec::new();
    while !input.is_empty() {
        let (attributes, name) = (input.call(Attribute::parse_outer)?, input.parse::<Ident>()?.to_string());
        declarations.push(Declaration {
            name,
            attributes,
            body: Body::Struct(Fields::Named(input.parse()?)),
        });
    }
    Ok(declarations)
}

/// Returns the folder of a crate of this workspace.
pub(crate) fn folder_of(name: &str) -> Option<String> {
    Some(match name.strip_prefix("posthouse_")? {
        name @ ("import" | "media" | "service") => format!("client/{name}"),
        "window" => "app/window".to_owned(),
        name => name.replace('_', "-"),
    })
}

fn derives_serde(attribute: &Attribute) -> bool {
    let Ok(list) = attribute.meta.require_list() else { return false };
    let traits = list.tokens.to_string();
    list.path.is_ident("derive") && (traits.contains("Serialize") || traits.contains("Deserialize"))
}

/// Rust comments call `None` absent, but JSON has `null` for it.
fn null_for_absent(doc: &str) -> String {
    doc.replace("Absent ", "`null` ").replace("; absent ", "; `null` ")
}

/// Returns `T` if the type is `Generic<T>`.
fn argument_of<'a>(generic: &str, rust: &'a syn::Type) -> Option<&'a syn::Type> {
    arguments_of(generic, rust).first().copied()
}

/// Returns the types in `Generic<…>`, or none if it is another type.
fn arguments_of<'a>(generic: &str, rust: &'a syn::Type) -> Vec<&'a syn::Type> {
    let syn::Type::Path(path) = rust else { return Vec::new() };
    let last = path.path.segments.last().filter(|last| last.ident == generic);
    let Some(PathArguments::AngleBracketed(arguments)) = last.map(|last| &last.arguments) else {
        return Vec::new();
    };
    let as_type = |argument: &'a GenericArgument| match argument {
        GenericArgument::Type(inner) => Some(inner),
        _ => None,
    };
    arguments.args.iter().filter_map(as_type).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::typescript::expression;

    fn translated(text: &str, direction: Direction) -> Result<String> {
        let mut source = Source { files: vec![File::parse("test", text)?], ..Source::default() };
        let value = source.inline("test", "Subject", direction)?;
        Ok(expression(&value, 0).split_whitespace().collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn a_field_is_null_or_absent_as_serde_has_it() {
        let text = r#"#[derive(Serialize)] struct Subject {
            a: Option<u64>,
            #[serde(default, rename = "is")] b: bool,
            #[serde(default, skip_serializing_if = "Option::is_none")] c: Option<Vec<String>>,
            #[serde(skip)] d: Unknown,
        }"#;
        let (written, read) = (translated(text, Direction::Written), translated(text, Direction::Read));
        assert_eq!(written.unwrap(), "{ a: number | null; is: boolean; c?: string[]; }");
        assert_eq!(read.unwrap(), "{ a?: number | null; is?: boolean; c?: string[] | null; }");
    }

    #[test]
    fn a_tagged_enum_is_a_union_of_objects() {
        let text = r#"#[derive(Serialize)] #[serde(tag = "t", rename_all = "kebab-case")]
            enum Subject { CaughtUp, Boxed(Box<Inner>), Wide { #[serde(flatten)] inner: Inner, more: u8 } }
            #[derive(Serialize)] struct Inner { a: u8 }"#;
        assert_eq!(
            translated(text, Direction::Written).unwrap(),
            "| { t: 'caught-up'; } | { t: 'boxed'; } & Inner | { t: 'wide'; } & Inner & { more: number; }"
        );
    }

    #[test]
    fn a_sentence_that_links_to_rust_is_left_out() {
        let text = "#[derive(Serialize)] struct Subject {\n/// One. See\n/// [`Client`]. Two.\na: u8 }";
        assert_eq!(translated(text, Direction::Written).unwrap(), "{ /** One. Two. */ a: number; }");
    }

    #[test]
    fn an_unsupported_declaration_is_an_error() {
        for (declaration, word) in [
            (r#"struct Subject { #[serde(serialize_with = "hex")] a: u8 }"#, "serde(serialize_with)"),
            ("struct Subject { a: Unknown }", "0 types `Unknown`"),
            ("struct Subject(u8, u8);", "tuples"),
            ("enum Subject { A(u8) }", "serde(tag)"),
        ] {
            let error = translated(&format!("#[derive(Serialize)] {declaration}"), Direction::Written);
            let error = format!("{:#}", error.unwrap_err());
            assert!(error.contains(word), "{error}");
        }
    }
}
