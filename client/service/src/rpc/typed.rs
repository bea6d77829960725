//! Methods that are plain functions, not commands. Their signatures come from the types of the function, so the
//! documentation cannot differ from what it takes and returns.

use std::any::type_name;

use futures::future::BoxFuture;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::frame::no_json;
use crate::failure::Failure;

/// An object without fields.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct Empty {}

/// The name and the types of a method, from which its documentation and the types of the desktop page are generated.
#[derive(Debug, Clone, Copy)]
pub struct Signature {
    /// The name.
    pub name: &'static str,
    /// What it does.
    pub description: &'static str,
    /// The path of the Rust type of its parameters.
    pub params: &'static str,
    /// The path of the Rust type of its result.
    pub result: &'static str,
}

impl Signature {
    /// Returns the signature of a method that takes `P` and returns `R`.
    pub fn of<P, R>(name: &'static str, description: &'static str) -> Self {
        Self { name, description, params: type_name::<P>(), result: type_name::<R>() }
    }
}

type Handler<C> = dyn Fn(C, Value) -> BoxFuture<'static, Result<Value, Failure>> + Send + Sync;

/// A method that works on a context `C`.
pub struct TypedMethod<C> {
    /// Its name and types.
    pub signature: Signature,
    handler: Box<Handler<C>>,
}

impl<C: Send + 'static> TypedMethod<C> {
    /// Makes a method of an asynchronous function.
    pub fn new<P, R, F>(name: &'static str, function: fn(C, P) -> F, description: &'static str) -> Self
    where
        P: DeserializeOwned + Send + 'static,
        R: Serialize + 'static,
        F: Future<Output = Result<R, Failure>> + Send + 'static,
    {
        let handler = move |context: C, params: Value| -> BoxFuture<'static, Result<Value, Failure>> {
            Box::pin(async move {
                let result = function(context, parse(params)?).await?;
                serde_json::to_value(result).map_err(no_json)
            })
        };
        Self { signature: Signature::of::<P, R>(name, description), handler: Box::new(handler) }
    }

    /// Calls the method. `null` stands for no parameters.
    ///
    /// # Errors
    /// The parameters do not fit (`bad-parameters`), or the function fails.
    pub async fn call(&self, context: C, params: Value) -> Result<Value, Failure> {
        (self.handler)(context, params).await
    }
}

fn parse<P: DeserializeOwned>(params: Value) -> Result<P, Failure> {
    let params = if params.is_null() { Value::Object(serde_json::Map::new()) } else { params };
    serde_json::from_value(params).map_err(|error| Failure::usage("bad-parameters", error.to_string()))
}
