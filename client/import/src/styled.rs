//! Text with styles, code blocks and quotes, as the readers find it. [`markup`](crate::markup) writes it with Posthouse's marks.

/// How a piece of text looks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Style {
    pub(crate) bold: bool,
    pub(crate) italic: bool,
    pub(crate) struck: bool,
    pub(crate) spoiler: bool,
    pub(crate) code: bool,
    /// Whether the author has typed marks that mean the same in Posthouse, as in WhatsApp and Slack. Elsewhere, `*` is only a character.
    pub(crate) has_marks: bool,
}

impl Style {
    /// The style of a text that has its own marks.
    pub(crate) fn marked() -> Self {
        Self { has_marks: true, ..Self::default() }
    }
}

/// A part of a text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Piece {
    Span(String, Style),
    CodeBlock { language: String, code: String },
    Quote(Quote),
}

/// Words that the author of a message has quoted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Quote {
    /// The name of the person who wrote them, if the export has it.
    pub(crate) author: Option<String>,
    pub(crate) text: StyledText,
}

/// The text of a message.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StyledText(Vec<Piece>);

impl StyledText {
    /// Returns a text without styles, in which marks are only characters.
    pub(crate) fn plain(text: &str) -> Self {
        Self::default().with(text, Style::default())
    }

    /// Returns a text that has its own marks.
    pub(crate) fn marked(text: &str) -> Self {
        Self::default().with(text, Style::marked())
    }

    /// Checks whether it has no content.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the length of its content, in bytes.
    #[must_use]
    pub fn len(&self) -> usize {
        let len = |piece: &Piece| match piece {
            Piece::Span(text, _) | Piece::CodeBlock { code: text, .. } => text.len(),
            Piece::Quote(quote) => quote.text.len(),
        };
        self.0.iter().map(len).sum()
    }

    pub(crate) fn pieces(&self) -> &[Piece] {
        &self.0
    }

    pub(crate) fn push(&mut self, text: &str, style: Style) {
        match self.0.last_mut() {
            _ if text.is_empty() => {}
            Some(Piece::Span(last, last_style)) if *last_style == style => last.push_str(text),
            _ => self.0.push(Piece::Span(text.to_owned(), style)),
        }
    }

    pub(crate) fn push_code_block(&mut self, language: &str, code: &str) {
        let code = code.trim_matches(['\r', '\n']);
        if !code.trim().is_empty() {
            self.0.push(Piece::CodeBlock { language: language.to_owned(), code: code.to_owned() });
        }
    }

    pub(crate) fn push_quote(&mut self, quote: Quote) {
        if !quote.text.is_empty() {
            self.0.push(Piece::Quote(quote));
        }
    }

    /// Makes the next piece begin on a line of its own.
    pub(crate) fn end_line(&mut self) {
        if matches!(self.0.last(), Some(Piece::Span(text, _)) if !text.ends_with('\n')) {
            self.push("\n", Style::default());
        }
    }

    /// Adds another text, beginning on a new line.
    pub(crate) fn push_lines(&mut self, other: Self) {
        if !other.is_empty() {
            self.end_line();
            self.0.extend(other.0);
        }
    }

    /// Returns it with plain words in front.
    pub(crate) fn after(self, words: &str) -> Self {
        Self([Self::plain(words).0, self.0].concat())
    }

    fn with(mut self, text: &str, style: Style) -> Self {
        self.push(text, style);
        self
    }
}
