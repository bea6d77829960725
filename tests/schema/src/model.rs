//! Types of JSON values.

/// The type of a JSON value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Type {
    /// `null`.
    Null,
    /// `true` or `false`.
    Boolean,
    /// A number.
    Number,
    /// A string.
    String,
    /// Any value.
    Any,
    /// Exactly this string.
    Literal(String),
    /// An array.
    List(Box<Type>),
    /// An object whose keys have the first type, and whose values the second.
    Map(Box<Type>, Box<Type>),
    /// An object with these fields and no others.
    Object(Vec<Field>),
    /// An object with the fields of all parts.
    AllOf(Vec<Type>),
    /// A value of one of these types.
    OneOf(Vec<Type>),
    /// A string that is the name of a variant.
    Enum(Vec<Variant>),
    /// An object whose field `tag` names a variant, with the fields of that variant.
    Tagged {
        /// Name of the field.
        tag: String,
        /// The variants.
        variants: Vec<Variant>,
    },
    /// The type of this name.
    Named(String),
    /// The output line whose `type` is this.
    Line(String),
}

/// A field of an object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Field {
    /// Its name in JSON.
    pub name: String,
    /// Its description, on one line.
    pub doc: String,
    /// Type of its value.
    pub value: Type,
    /// Whether it may be absent.
    pub optional: bool,
}

/// A variant of an enum.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Variant {
    /// Its name in JSON.
    pub name: String,
    /// Its description, on one line.
    pub doc: String,
    /// Its fields, without the tag.
    pub content: Type,
}

/// A type that has a name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Definition {
    pub(crate) doc: String,
    pub(crate) value: Type,
}

impl Type {
    /// An object without fields.
    pub const EMPTY: Self = Self::Object(Vec::new());

    /// Returns an array of this type.
    #[must_use]
    pub fn list(self) -> Self {
        Self::List(Box::new(self))
    }

    /// Returns this type or `null`.
    #[must_use]
    pub fn nullable(self) -> Self {
        match &self {
            Self::OneOf(types) if types.contains(&Self::Null) => self,
            _ => Self::OneOf(vec![self, Self::Null]),
        }
    }

    /// Returns an object with the fields of this type and of another one.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        match (self, other) {
            (only, Self::Object(none)) | (Self::Object(none), only) if none.is_empty() => only,
            (Self::Object(first), Self::Object(second)) => Self::Object([first, second].concat()),
            (Self::AllOf(parts), last) => Self::AllOf([parts, vec![last]].concat()),
            (first, second) => Self::AllOf(vec![first, second]),
        }
    }

    /// Returns a value of one of these types.
    pub(crate) fn one_of(mut types: Vec<Self>) -> Self {
        if types.len() == 1 { types.remove(0) } else { Self::OneOf(types) }
    }
}

impl Field {
    /// Returns a field that is always present.
    #[must_use]
    pub fn new(name: &str, value: Type, doc: &str) -> Self {
        Self { name: name.to_owned(), doc: doc.to_owned(), value, optional: false }
    }

    /// Returns this field as one that may be absent.
    #[must_use]
    pub fn optional(self) -> Self {
        Self { optional: true, ..self }
    }
}

impl Variant {
    /// Returns the object of this variant, with its name in the field `tag`.
    pub(crate) fn tagged(&self, tag: &str) -> Type {
        Type::Object(vec![Field::new(tag, Type::Literal(self.name.clone()), "")]).and(self.content.clone())
    }
}
