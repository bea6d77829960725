//! Requests and responses between JavaScript and the routes of the window. Bodies are read part by part.

use std::io;

use axum::body::{Body, BodyDataStream, Bytes};
use axum::http::Request;
use futures::{StreamExt as _, stream};
use js_sys::{Function, Promise, Uint8Array};
use posthouse_window::{App, routes};
use send_wrapper::SendWrapper;
use tower_service::Service as _;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};
use wasm_bindgen_futures::JsFuture;

/// A response.
#[wasm_bindgen]
pub struct Answer {
    /// Its status.
    pub status: u16,
    /// The names and values of its headers, in turn.
    #[wasm_bindgen(getter_with_clone)]
    pub headers: Vec<String>,
    body: BodyDataStream,
}

#[wasm_bindgen]
impl Answer {
    /// Returns the next part of the body, or nothing at its end.
    ///
    /// # Errors
    /// The rest cannot be read.
    pub async fn next(&mut self) -> Result<Option<Uint8Array>, JsError> {
        Ok(self.body.next().await.transpose()?.map(|part| part.as_ref().into()))
    }
}

pub(crate) async fn answer(
    app: App,
    method: &str,
    path: &str,
    headers: &[String],
    read: Function,
) -> Result<Answer, JsError> {
    let request = Request::builder().method(method).uri(path).extension(app);
    let request =
        headers.as_chunks().0.iter().fold(request, |request, [name, value]| request.header(name, value));
    let Ok(response) = routes().call(request.body(body(read))?).await;
    let texts = response
        .headers()
        .iter()
        .flat_map(|(name, value)| [name.as_str(), value.to_str().unwrap_or_default()]);
    let headers = texts.map(str::to_owned).collect();
    Ok(Answer { status: response.status().as_u16(), headers, body: response.into_body().into_data_stream() })
}

fn body(read: Function) -> Body {
    let parts = stream::try_unfold(read, async |read| {
        let unreadable = |_| io::Error::other("the browser cannot read it, or it was cancelled");
        let promise = Promise::resolve(&read.call0(&JsValue::NULL).map_err(unreadable)?);
        let part = Uint8Array::from(JsFuture::from(promise).await.map_err(unreadable)?).to_vec();
        io::Result::Ok((!part.is_empty()).then(|| (Bytes::from(part), read)))
    });
    Body::from_stream(SendWrapper::new(parts))
}
