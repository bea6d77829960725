//! JSON-RPC 2.0 as types: requests, responses and notifications.
//!
//! An id is kept as it was written, so that the caller finds the same bytes in the response.

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use serde_json::value::{RawValue, to_raw_value};

use crate::failure::{Exit, Failure};

/// Maximum number of requests in a batch.
pub(crate) const MAX_BATCH: usize = 16;

/// Codes of the specification, section 5.1.
const PARSE_ERROR: i32 = -32700;
const INVALID_REQUEST: i32 = -32600;
const METHOD_NOT_FOUND: i32 = -32601;
const INVALID_PARAMS: i32 = -32602;
/// The code of a failed command is this, minus its exit code.
const FAILURE: i32 = -32000;
/// The code of [`Exit::Interrupted`], whose exit code is too large for the range.
const INTERRUPTED: i32 = -32010;

/// A request, or a notification where it has no id.
#[derive(Debug, Deserialize)]
pub(crate) struct Call {
    jsonrpc: String,
    #[serde(default, deserialize_with = "present")]
    pub(crate) id: Option<Box<RawValue>>,
    pub(crate) method: String,
    pub(crate) params: Option<Value>,
}

/// An invalid request, with its id if that can be read.
#[derive(Debug)]
pub(crate) struct Invalid {
    pub(crate) id: Option<Box<RawValue>>,
    pub(crate) fault: Box<Fault>,
}

/// One line of input.
#[derive(Debug)]
pub(crate) enum Input {
    One(Result<Call, Invalid>),
    Batch(Vec<Result<Call, Invalid>>),
}

/// The only member that an invalid request is searched for.
#[derive(Deserialize)]
struct RequestId {
    #[serde(default, deserialize_with = "present")]
    id: Option<Box<RawValue>>,
}

/// Tells an id that is `null` from one that is absent.
fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Box<RawValue>>, D::Error> {
    Box::<RawValue>::deserialize(deserializer).map(Some)
}

impl Input {
    /// Parses a line.
    pub(crate) fn parse(line: &[u8]) -> Self {
        let without_id = |fault| Self::One(Err(Invalid { id: None, fault: Box::new(fault) }));
        let value: &RawValue = match serde_json::from_slice(line) {
            Ok(value) => value,
            Err(error) => {
                let message =
                    format!("the line is not valid JSON: {error}; send one request or one batch per line");
                return without_id(Fault::usage(PARSE_ERROR, "parse-error", message));
            }
        };
        if !value.get().starts_with('[') {
            return Self::One(call(value.get()));
        }
        match serde_json::from_str::<Vec<&RawValue>>(value.get()) {
            Ok(calls) if calls.is_empty() => {
                without_id(Fault::invalid("empty-batch", "a batch must contain at least one request"))
            }
            Ok(calls) if calls.len() > MAX_BATCH => {
                let message = format!(
                    "a batch can contain at most {MAX_BATCH} requests: split it into smaller batches"
                );
                without_id(Fault::invalid("batch-too-large", message))
            }
            Ok(calls) => Self::Batch(calls.into_iter().map(|value| call(value.get())).collect()),
            Err(error) => without_id(Fault::usage(PARSE_ERROR, "parse-error", error.to_string())),
        }
    }
}

fn call(text: &str) -> Result<Call, Invalid> {
    // A struct would be read from an array, too: its members in their order.
    let is_object = text.starts_with('{');
    let why = match serde_json::from_str::<Call>(text) {
        _ if !is_object => "a request must be an object".to_owned(),
        Ok(call) if call.jsonrpc == "2.0" => return Ok(call),
        Ok(call) => format!("`jsonrpc` is \"{}\"", call.jsonrpc),
        Err(error) => error.to_string(),
    };
    let id =
        serde_json::from_str::<RequestId>(text).ok().filter(|_| is_object).and_then(|request| request.id);
    let message = format!(
        "invalid request: {why}; a request looks like {{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"whoami\",\"params\":{{}}}}"
    );
    Err(Invalid { id, fault: Box::new(Fault::invalid("invalid-request", message)) })
}

/// The error object of a response.
#[derive(Debug, Serialize)]
pub(crate) struct Fault {
    pub(crate) code: i32,
    message: String,
    data: FaultData,
}

#[derive(Debug, Serialize)]
struct FaultData {
    #[serde(serialize_with = "category_name")]
    category: Exit,
    /// The stable name.
    code: String,
    /// The output before the failure.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lines: Vec<Value>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<Value>,
}

fn category_name<S: Serializer>(exit: &Exit, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(exit.name())
}

impl Fault {
    fn usage(code: i32, name: &str, message: String) -> Self {
        Self::with(code, Failure::usage(name, message))
    }

    /// Returns the error for JSON that is not a request.
    pub(crate) fn invalid(name: &str, message: impl Into<String>) -> Self {
        Self::usage(INVALID_REQUEST, name, message.into())
    }

    pub(crate) fn unknown_method(name: &str) -> Self {
        let message =
            format!("there is no method `{name}`: call `rpc.methods` to list the available methods");
        Self::usage(METHOD_NOT_FOUND, "unknown-method", message)
    }

    pub(crate) fn bad_params(message: String) -> Self {
        Self::usage(INVALID_PARAMS, "bad-parameters", message)
    }

    fn with(code: i32, failure: Failure) -> Self {
        let category = failure.exit;
        let data = FaultData { category, code: failure.code, lines: Vec::new(), warnings: Vec::new() };
        Self { code, message: failure.message, data }
    }

    /// Adds the output before the failure.
    pub(crate) fn after(mut self, lines: Vec<Value>, warnings: Vec<Value>) -> Self {
        (self.data.lines, self.data.warnings) = (lines, warnings);
        self
    }
}

impl From<Failure> for Fault {
    fn from(failure: Failure) -> Self {
        let code = match failure.exit {
            Exit::Interrupted => INTERRUPTED,
            exit => FAILURE - exit as i32,
        };
        Self::with(code, failure)
    }
}

impl From<Fault> for Failure {
    fn from(fault: Fault) -> Self {
        Self { code: fault.data.code, message: fault.message, exit: fault.data.category }
    }
}

/// A response.
#[derive(Debug, Serialize)]
pub(crate) struct Answer {
    jsonrpc: &'static str,
    id: Option<Box<RawValue>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<Fault>,
}

impl Answer {
    /// Creates the response to the request `id`. It is `None` if the request could not be read.
    pub(crate) fn new(id: Option<Box<RawValue>>, outcome: Result<Value, Fault>) -> Self {
        let (result, error) = match outcome {
            Ok(result) => (Some(result), None),
            Err(fault) => (None, Some(fault)),
        };
        Self { jsonrpc: "2.0", id, result, error }
    }
}

/// A notification to the client.
#[derive(Debug, Serialize)]
pub(crate) struct Notification {
    jsonrpc: &'static str,
    method: &'static str,
    params: Box<RawValue>,
}

impl Notification {
    /// Creates the notification of an event.
    ///
    /// # Errors
    /// The event cannot be serialised.
    pub(crate) fn event(params: &(impl Serialize + ?Sized)) -> Result<Self, Failure> {
        let params = to_raw_value(params).map_err(no_json)?;
        Ok(Self { jsonrpc: "2.0", method: "event", params })
    }
}

/// Returns the failure for a value that cannot be serialised.
pub(crate) fn no_json(error: serde_json::Error) -> Failure {
    Failure::new(Exit::Other, "internal", format!("cannot write a line as JSON: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn one(line: &str) -> Result<Call, Invalid> {
        match Input::parse(line.as_bytes()) {
            Input::One(one) => one,
            Input::Batch(_) => panic!("{line} is no batch"),
        }
    }

    fn code(line: &str) -> i32 {
        one(line).unwrap_err().fault.code
    }

    #[test]
    fn an_id_of_any_kind_comes_back_as_it_was_written() {
        for id in
            ["1", "1.50", "12345678901234567890123", "\"a\\u0041\"", "null", "true", "[1, 2]", "{\"a\": 1}"]
        {
            let call = one(&format!(r#"{{"jsonrpc":"2.0","id":{id},"method":"whoami"}}"#)).unwrap();
            let answer = serde_json::to_string(&Answer::new(call.id, Ok(Value::Null))).unwrap();
            assert_eq!(answer, format!(r#"{{"jsonrpc":"2.0","id":{id},"result":null}}"#));
        }
    }

    #[test]
    fn a_notification_has_no_id() {
        assert!(one(r#"{"jsonrpc":"2.0","method":"whoami"}"#).unwrap().id.is_none());
    }

    #[test]
    fn an_invalid_request_is_refused_with_the_code_of_the_specification() {
        for line in ["", "{", "nonsense", "\u{0}", "[1"] {
            assert_eq!(code(line), PARSE_ERROR, "{line}");
        }
        for line in ["1", "\"text\"", "{}", "[]", r#"{"jsonrpc":"1.0","method":"whoami"}"#, r#"{"method":1}"#]
        {
            assert_eq!(code(line), INVALID_REQUEST, "{line}");
        }
        assert!(
            matches!(Input::parse(b"\xff"), Input::One(Err(Invalid { fault, .. })) if fault.code == PARSE_ERROR)
        );
        let deep = format!(r#"{{"jsonrpc":"2.0","method":"a","params":{}}}"#, "[".repeat(10_000));
        assert_eq!(code(&deep), PARSE_ERROR);
    }

    #[test]
    fn an_invalid_request_is_answered_under_its_id() {
        let invalid = one(r#"{"id":"mine","method":7}"#).unwrap_err();
        assert_eq!(invalid.id.unwrap().get(), "\"mine\"");
    }

    #[test]
    fn an_array_in_a_batch_is_no_request() {
        for line in [r#"[["2.0",7,"whoami",{}]]"#, "[[1]]", "[ [] ]"] {
            let Input::Batch(calls) = Input::parse(line.as_bytes()) else { panic!("{line}") };
            let invalid = calls.into_iter().next().unwrap().unwrap_err();
            assert_eq!((invalid.fault.code, invalid.id.is_none()), (INVALID_REQUEST, true), "{line}");
        }
    }

    #[test]
    fn a_batch_is_taken_one_by_one_and_is_bounded() {
        let call = r#"{"jsonrpc":"2.0","id":1,"method":"whoami"}"#;
        let Input::Batch(calls) = Input::parse(format!(" [{call},1]").as_bytes()) else { panic!() };
        assert!(calls[0].is_ok() && calls[1].is_err());
        let large = format!("[{}]", vec![call; MAX_BATCH + 1].join(","));
        assert_eq!(code(&large), INVALID_REQUEST);
    }
}
