//! What the tests of an organisation share: the operator's requests, and those of a colleague.

use posthouse_spec::cbor::Text;
use posthouse_spec::client::http::Base64;
use posthouse_spec::directory::{DirectoryAnswer, DirectoryRequest, DirectorySearch};
use posthouse_spec::registration_link::RegistrationLink;
use reqwest::Method;
use serde_json::{Value, json};

use crate::test_relay::{ApiResponse, TestAccount, TestRelay};

impl TestRelay {
    pub(crate) async fn with_directory() -> Self {
        Self::start_with(|config| config.directory.enabled = true).await
    }

    /// Sends a GET request of the operator.
    pub(crate) async fn shown(&self, path: &str) -> Value {
        self.local(Method::GET, path, json!(null)).await.unwrap()
    }

    /// Sends a POST request of the operator.
    pub(crate) async fn make(&self, path: &str, body: Value) -> Value {
        self.local(Method::POST, path, body).await.unwrap()
    }

    pub(crate) async fn change_person(&self, name: &str, change: Value) -> Result<Value, String> {
        let person = self.shown(&format!("/people/{name}")).await;
        self.local(Method::PATCH, &format!("/people/{}", person["id"].as_str().unwrap()), change).await
    }

    /// Tries to register a name with the `link` of an answer, if it has one.
    pub(crate) async fn try_join(&self, name: &str, invited: &Value) -> ApiResponse {
        let registration = TestAccount::new(name, &self.domain()).registration(token(invited).as_deref());
        self.post("/v1/accounts", None, registration).await
    }

    /// Registers with the `link` of an answer, and logs in.
    pub(crate) async fn join(&self, name: &str, invited: &Value) -> TestAccount {
        let mut user = TestAccount::new(name, &self.domain());
        self.post("/v1/accounts", None, user.registration(token(invited).as_deref())).await.ok();
        user.token = self.log_in(&user).await.ok()["token"].as_str().unwrap().to_owned();
        user
    }

    pub(crate) async fn ask_directory(
        &self,
        user: &TestAccount,
        domain: &str,
        request: &DirectoryRequest,
    ) -> ApiResponse {
        self.post(
            &format!("/v1/directory/{domain}"),
            Some(&user.token),
            json!({ "request": Base64::of(request) }),
        )
        .await
    }

    pub(crate) async fn directory(&self, user: &TestAccount, request: DirectoryRequest) -> DirectoryAnswer {
        let answer = self.ask_directory(user, "a.localhost", &request).await.ok()["answer"].take();
        serde_json::from_value::<Base64>(answer).unwrap().read().unwrap()
    }

    /// Returns the names on all pages of a search, sorted.
    pub(crate) async fn search(&self, user: &TestAccount, text: &str) -> Vec<String> {
        let (mut names, mut after) = (Vec::new(), None);
        loop {
            let request = DirectoryRequest::People(DirectorySearch { text: Text::clipped(text), after });
            let DirectoryAnswer::Page(page) = self.directory(user, request).await else {
                panic!("expected a page")
            };
            names.extend(page.people.iter().map(|person| person.alias.to_string()));
            after = page.next;
            if after.is_none() {
                names.sort();
                return names;
            }
        }
    }
}

/// Returns the token in the `link` of an answer.
pub(crate) fn token(invited: &Value) -> Option<String> {
    invited["link"].as_str().map(|link| link.parse::<RegistrationLink>().unwrap().token)
}

/// Returns one field of each entry of a list.
pub(crate) fn column(list: &Value, field: &str) -> Value {
    list.as_array().unwrap().iter().map(|entry| entry[field].clone()).collect()
}
