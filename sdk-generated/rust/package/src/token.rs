use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use futures_core::future::BoxFuture;
use hyper::header::HeaderValue;

use crate::BoxError;
use crate::worker::catching_panic;

const FORM: &str = "a token must be characters of A-Z a-z 0-9 . _ ~ + / - with = at its end";

/// Where the bearer token of a request comes from.
#[derive(Clone)]
pub(crate) enum Token {
    Fixed(String),
    /// With the last token that it held.
    File(PathBuf, Arc<Mutex<Option<HeaderValue>>>),
    Source(Arc<dyn Fn() -> BoxFuture<'static, Result<String, BoxError>> + Send + Sync>),
}

/// Why there is no token. What a source says may hold one, so it is kept apart from the text.
pub(crate) struct NoToken(pub(crate) String, pub(crate) Option<BoxError>);

impl Token {
    /// The value of `Authorization` for a request that is sent now.
    pub(crate) async fn header(&self) -> Result<HeaderValue, NoToken> {
        match self {
            Self::Fixed(token) => bearer(token).map_err(|form| NoToken(form.into(), None)),
            Self::File(path, last) => {
                let now = in_file(path).await;
                let mut last = last.lock().unwrap_or_else(PoisonError::into_inner);
                match now {
                    Ok(header) => Ok(last.insert(header).clone()),
                    Err(why) => last.clone().ok_or(NoToken(why, None)),
                }
            }
            Self::Source(source) => {
                // A panic would end the task that asks, which may be the one that keeps claims.
                let token = catching_panic(async { source().await }).await.unwrap_or_else(|_| Err("it panicked".into()));
                let token = token.map_err(|why| NoToken("the source of the token failed".into(), Some(why)))?;
                // That of a file ends with its line.
                bearer(token.trim()).map_err(|form| NoToken(format!("the source of the token gave none: {form}"), None))
            }
        }
    }
}

async fn in_file(path: &Path) -> Result<HeaderValue, String> {
    let file = path.display();
    let text = tokio::fs::read_to_string(path).await.map_err(|why| format!("the token file {file} cannot be read: {why}"))?;
    bearer(text.trim_start_matches('\u{feff}').trim()).map_err(|form| format!("the token file {file} holds none: {form}"))
}

/// RFC 6750, 2.1.
pub(crate) fn bearer(token: &str) -> Result<HeaderValue, &'static str> {
    let characters = token.trim_end_matches('=');
    if characters.is_empty() || !characters.chars().all(|each| each.is_ascii_alphanumeric() || "._~+/-".contains(each)) {
        return Err(FORM);
    }
    let mut header = HeaderValue::try_from(format!("Bearer {token}")).map_err(|_| FORM)?;
    header.set_sensitive(true);
    Ok(header)
}

impl fmt::Debug for Token {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("(hidden)")
    }
}
