//! Collects the output of a command into the result of a method.

use serde_json::{Map, Value, json};
use tokio::sync::mpsc::Receiver;

use super::frame::{Fault, no_json};
use super::method::ResultShape;
use crate::failure::Failure;
use crate::output::channel::OutputItem;
use crate::output::line::Line;

/// Maximum size of a result, bytes of JSON. A single line may be longer.
const MAX_RESULT: usize = 8 * 1024 * 1024;

/// Output of a command.
#[derive(Debug, Default)]
pub(crate) struct CollectedOutput {
    lines: Vec<Value>,
    warnings: Vec<Value>,
    bytes: usize,
    more: bool,
    /// Where the next page begins, if the command reports it.
    next: Option<u64>,
}

impl CollectedOutput {
    /// Collects at most `limit` lines.
    ///
    /// # Errors
    /// A line cannot be written as JSON.
    pub(crate) async fn collect(mut items: Receiver<OutputItem>, limit: usize) -> Result<Self, Failure> {
        let mut collected = Self::default();
        while let Some(item) = items.recv().await {
            match item {
                OutputItem::Line(Line::Warning { code, message }) => {
                    collected.warnings.push(json!({ "code": code, "message": message }));
                }
                OutputItem::Line(Line::More { before, after }) => collected.next = before.or(after),
                // Progress is an event.
                OutputItem::Line(Line::Transfer(_) | Line::ImportProgress(_)) => {}
                OutputItem::Line(line) => {
                    collected.take(&serde_json::to_string(&line).map_err(no_json)?, limit)?
                }
                OutputItem::Export(text) => collected.take(&text, limit)?,
                // The command may have ended.
                OutputItem::Confirm(shown) => drop(shown.send(())),
                // Requests of programs ask nothing.
                OutputItem::Question(..) => {}
            }
            if collected.more {
                break;
            }
        }
        Ok(collected)
    }

    fn take(&mut self, line: &str, limit: usize) -> Result<(), Failure> {
        self.more = self.lines.len() >= limit
            || (!self.lines.is_empty() && self.bytes.saturating_add(line.len()) > MAX_RESULT);
        if !self.more {
            self.bytes = self.bytes.saturating_add(line.len());
            self.lines.push(serde_json::from_str(line).map_err(no_json)?);
        }
        Ok(())
    }

    /// Returns whether the output is longer than the limit.
    pub(crate) fn is_cut(&self) -> bool {
        self.more
    }

    /// Returns the result of the method.
    ///
    /// # Errors
    /// The command failed. The error contains the output before the failure.
    pub(crate) fn into_result(self, shape: &ResultShape, done: Result<(), Failure>) -> Result<Value, Fault> {
        if let Err(failure) = done {
            return Err(Fault::from(failure).after(self.lines, self.warnings));
        }
        let mut result = Map::new();
        match shape {
            ResultShape::List { field, .. } => {
                result.insert(field.clone(), self.lines.into());
                result.insert("more".to_owned(), (self.more || self.next.is_some()).into());
                if let Some(next) = self.next {
                    result.insert("next".to_owned(), next.into());
                }
            }
            // Other lines report steps on the way, such as a message that was sent.
            ResultShape::One { line, .. } => {
                let found = self.lines.into_iter().find(|found| found["type"] == **line);
                if let Some(Value::Object(found)) = found {
                    result = found;
                }
            }
            ResultShape::Nothing | ResultShape::Own { .. } => {}
        }
        result.insert("warnings".to_owned(), self.warnings.into());
        Ok(result.into())
    }
}

#[cfg(test)]
mod tests {
    use posthouse_client::{Transfer, TransferStep};

    use super::*;
    use crate::output::channel::OutputSender;

    fn list() -> ResultShape {
        ResultShape::List { field: "messages".to_owned(), line: "message".to_owned(), or: Vec::new() }
    }

    async fn told(items: Vec<OutputItem>, limit: usize) -> CollectedOutput {
        let (lines, received) = OutputSender::channel();
        for item in items {
            lines.item(item).await.unwrap();
        }
        drop(lines);
        CollectedOutput::collect(received, limit).await.unwrap()
    }

    fn exported(local: u64) -> OutputItem {
        OutputItem::Export(json!({ "local": local }).to_string())
    }

    #[tokio::test]
    async fn a_list_says_whether_there_is_more() {
        let whole = told(vec![exported(1), exported(2)], 2).await.into_result(&list(), Ok(())).unwrap();
        assert_eq!(
            whole,
            json!({ "messages": [{ "local": 1 }, { "local": 2 }], "more": false, "warnings": [] })
        );
        let cut = told(vec![exported(1), exported(2)], 1).await;
        assert!(cut.is_cut());
        assert_eq!(cut.into_result(&list(), Ok(())).unwrap()["more"], true);
    }

    #[tokio::test]
    async fn progress_is_no_result() {
        let transfer = Transfer {
            local: 0,
            name: "roses.jpg".into(),
            step: TransferStep::Encrypting,
            done: 1,
            total: 2,
        };
        let told = told(vec![OutputItem::Line(Line::Transfer(transfer)), exported(3)], 1).await;
        assert_eq!(told.into_result(&list(), Ok(())).unwrap()["messages"], json!([{ "local": 3 }]));
    }

    #[tokio::test]
    async fn a_search_says_where_to_go_on() {
        let more = Line::More { before: Some(7), after: None };
        let found =
            told(vec![exported(9), OutputItem::Line(more)], 1).await.into_result(&list(), Ok(())).unwrap();
        assert_eq!(found, json!({ "messages": [{ "local": 9 }], "more": true, "next": 7, "warnings": [] }));
    }

    #[tokio::test]
    async fn the_object_of_a_result_is_found_behind_the_lines_about_the_way_there() {
        let warning = Line::Warning { code: "late".to_owned(), message: "too late".to_owned() };
        let sent = OutputItem::Export(json!({ "type": "sent", "local": 3 }).to_string());
        let timer = OutputItem::Export(json!({ "type": "disappear", "seconds": 60 }).to_string());
        let shape = ResultShape::One { line: "disappear".to_owned(), or: Vec::new() };
        let told = told(vec![sent, OutputItem::Line(warning), timer], usize::MAX).await;
        let result = told.into_result(&shape, Ok(())).unwrap();
        assert_eq!((&result["type"], &result["seconds"]), (&json!("disappear"), &json!(60)));
    }

    #[tokio::test]
    async fn an_answer_is_bounded_but_never_empty() {
        let long = || OutputItem::Export(format!("\"{}\"", "a".repeat(MAX_RESULT)));
        let cut = told(vec![long(), long()], 9).await;
        assert_eq!((cut.lines.len(), cut.more), (1, true));
    }

    #[tokio::test]
    async fn a_failure_includes_the_output_before_it() {
        let warning = Line::Warning { code: "late".to_owned(), message: "too late".to_owned() };
        let told = told(vec![exported(1), OutputItem::Line(warning)], 9).await;
        let fault =
            told.into_result(&list(), Err(Failure::usage("blocked", "they are blocked"))).unwrap_err();
        let error = serde_json::to_value(fault).unwrap();
        assert_eq!(
            error,
            json!({ "code": -32002, "message": "they are blocked", "data": { "category": "usage", "code": "blocked",
                "lines": [{ "local": 1 }], "warnings": [{ "code": "late", "message": "too late" }] } })
        );
    }
}
