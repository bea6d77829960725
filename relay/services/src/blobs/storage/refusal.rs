//! What S3-compatible storage says when it refuses a request, in words for the operator.
//!
//! `object_store` has no types for this: what the service said is in the text of its errors.

use std::error::Error as _;

use object_store::Error;
use object_store::client::HttpError;

use super::error::{Failure, StorageError};

/// Longest text of a service that is passed on, characters.
const MAX_MESSAGE: usize = 300;

/// Returns the error for what the service, or the way to it, said.
pub(super) fn explain(doing: String, error: &Error) -> StorageError {
    if let Some(cause) = broken_connection(error) {
        let fix = "check the network, the server and media.endpoint".into();
        return StorageError::Unreachable(Failure { doing, what: cause, fix });
    }
    let answer = Answer::of(error);
    let (kind, fix): (fn(Failure) -> StorageError, _) = match (answer.code.as_str(), answer.status) {
        ("InvalidAccessKeyId", _) => (StorageError::Denied, "correct the access key id"),
        ("SignatureDoesNotMatch", _) => (StorageError::Denied, "correct the secret of the access key"),
        ("RequestTimeTooSkewed", _) => (StorageError::Denied, "set this machine's clock, preferably by NTP"),
        ("NoSuchBucket", _) => (StorageError::Other, "create the bucket, or correct its name in media.store"),
        ("AuthorizationHeaderMalformed" | "InvalidRegionName", _) | (_, 300..=399) => {
            (StorageError::Other, "set media.region to the region of the bucket")
        }
        ("QuotaExceeded" | "XMinioStorageFull" | "XMinioAdminBucketQuotaExceeded", _) | (_, 507) => {
            (StorageError::Full, "free some space there, or raise the quota")
        }
        (_, 401 | 403) => (
            StorageError::Denied,
            "allow the access key to list the bucket, and to read, write and delete objects in it",
        ),
        (_, 408 | 429 | 500..) => (StorageError::Unreachable, "wait, or check the storage service's log"),
        _ => (StorageError::Other, "check [media] and the storage service's log"),
    };
    kind(Failure { doing, what: answer.what, fix: fix.into() })
}

/// Whether there is no such object, in a bucket that is there.
pub(super) fn is_missing(error: &Error) -> bool {
    matches!(error, Error::NotFound { .. }) && Answer::of(error).code != "NoSuchBucket"
}

/// Whether a range was asked for that begins behind the end of the object.
pub(super) fn is_behind_the_end(error: &Error) -> bool {
    Answer::of(error).status == 416
}

/// Returns the innermost reason if there was no answer, or none that could be read to its end.
fn broken_connection(error: &Error) -> Option<String> {
    let mut cause = error.source()?;
    let mut broken = false;
    loop {
        broken |= cause.is::<HttpError>();
        match cause.source() {
            Some(source) => cause = source,
            None => return broken.then(|| cause.to_string()),
        }
    }
}

/// The answer of a service.
struct Answer {
    /// HTTP status. A redirect without a place to go has none, and counts as 301; an error before any answer is 0.
    status: u16,
    /// The code of the error, such as `AccessDenied`, or nothing.
    code: String,
    /// Everything that was said, for people. The request, which some services repeat, is left out.
    what: String,
}

impl Answer {
    fn of(error: &Error) -> Self {
        let text = error.to_string();
        let status = between(&text, "status code: ", ":").unwrap_or_default();
        let code = between(&text, "<Code>", "</Code>").unwrap_or_default();
        let message = between(&text, "<Message>", "</Message>").unwrap_or_default();
        let said: Vec<&str> = [status, code, message].into_iter().filter(|part| !part.is_empty()).collect();
        let what = if said.is_empty() { text.clone() } else { said.join(", ") };
        let number = status.split(' ').next().and_then(|number| number.parse().ok());
        Self {
            status: number.unwrap_or(if text.contains("redirect without LOCATION") { 301 } else { 0 }),
            code: code.to_owned(),
            what: what.chars().filter(|c| !c.is_control()).take(MAX_MESSAGE).collect(),
        }
    }
}

fn between<'t>(text: &'t str, before: &str, after: &str) -> Option<&'t str> {
    let (_, rest) = text.split_once(before)?;
    rest.split_once(after).map(|(found, _)| found.trim())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An error as `object_store` words it.
    fn refused(answer: &str) -> Error {
        let source = format!("Error performing PUT https://s3.example.com/chat/x in 8ms - {answer}").into();
        Error::Generic { store: "S3", source }
    }

    #[test]
    fn every_refusal_names_its_remedy() {
        for (answer, temporary, what, fix) in [
            (
                "Server returned non-2xx status code: 403 Forbidden: <?xml?><Error><Code>SignatureDoesNotMatch</Code>\
                 <Message>The signature\x1b[2J is wrong</Message><StringToSign>AWS4</StringToSign></Error>",
                false,
                "403 Forbidden, SignatureDoesNotMatch, The signature[2J is wrong",
                "secret of the access key",
            ),
            (
                "Server returned non-2xx status code: 403 Forbidden: ",
                false,
                "403 Forbidden",
                "allow the access key",
            ),
            (
                "Server returned non-2xx status code: 404 Not Found: <Error><Code>NoSuchBucket</Code></Error>",
                false,
                "404 Not Found, NoSuchBucket",
                "create the bucket",
            ),
            ("Server returned non-2xx status code: 503 Service Unavailable: ", true, "503", "wait"),
            (
                "Server returned non-2xx status code: 507 Insufficient Storage: ",
                false,
                "507",
                "free some space",
            ),
            ("Server returned non-2xx status code: 307 Temporary Redirect: ", false, "307", "media.region"),
            (
                "Received redirect without LOCATION, this normally indicates",
                false,
                "redirect",
                "media.region",
            ),
            ("Received non-partial response when range requested", false, "non-partial", "check [media]"),
        ] {
            let error = explain("writing a chunk".into(), &refused(answer));
            assert_eq!(error.is_temporary(), temporary, "{error}");
            let text = error.to_string();
            assert!(text.contains(what) && text.contains(fix) && !text.contains("AWS4"), "{text}");
        }
        assert!(is_behind_the_end(&refused("status code: 416 Range Not Satisfiable: ")));
    }
}
