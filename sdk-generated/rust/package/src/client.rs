use std::net::IpAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use hyper::Uri;
use rustls::RootCertStore;

use crate::error::in_range;
use crate::throttle::Throttle;
use crate::token::{Token, bearer};
use crate::transport::Transport;
use crate::{BoxError, Error, trust};

/// A client of one server, with a method for each operation of the contract. A clone is cheap and shares its connections.
///
/// Make one for each runtime of tokio: a connection is served by the runtime that opened it, and stands still while that does.
///
/// A method makes a [call](crate::calls), which is sent when it is awaited, within a runtime of tokio. It is repeated by itself, with growing random
/// pauses, only where that can do no harm: when the connection was refused, when the server answered 429, and, for operations that are safe to
/// repeat, when it answered 502 to 504 or the answer was lost. Each method says which it is.
#[derive(Clone, Debug)]
pub struct Client {
    pub(crate) transport: Arc<Transport>,
    pub(crate) patience: Patience,
    pub(crate) idempotent_enqueue: bool,
    /// If set, ignored fields cause a warning instead of an error.
    pub(crate) ignored_fields_warning: Option<Arc<Throttle>>,
}

/// How long and how often a call is tried.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Patience {
    pub(crate) timeout: Duration,
    pub(crate) tries_max: u32,
}

/// Says how a [`Client`] calls.
#[derive(Clone, Debug)]
#[must_use = "build makes the client"]
pub struct ClientBuilder {
    server: String,
    patience: Patience,
    connect_timeout: Duration,
    token: Option<Token>,
    insecure_token: bool,
    ca_file: Option<PathBuf>,
    idempotent_enqueue: bool,
}

impl Client {
    /// Makes a client of the server at an http or https URL such as `http://127.0.0.1:8080`, with every option at its default.
    ///
    /// # Errors
    ///
    /// [`Error::Invalid`] when the URL is not one.
    pub fn new(server: impl Into<String>) -> Result<Self, Error> {
        Self::builder(server).build()
    }

    /// As [`new`](Self::new), with options.
    pub fn builder(server: impl Into<String>) -> ClientBuilder {
        ClientBuilder {
            server: server.into(),
            patience: Patience { timeout: Duration::from_secs(30), tries_max: 5 },
            connect_timeout: Duration::from_secs(10),
            token: None,
            insecure_token: false,
            ca_file: None,
            idempotent_enqueue: true,
        }
    }

    /// For another runtime: a connection is served by the runtime that opened it.
    pub(crate) fn with_own_connections(&self) -> Self {
        Self { transport: Arc::new(self.transport.with_own_connections()), ..self.clone() }
    }
}

impl ClientBuilder {
    /// How long each try of a call waits for its answer, beside what the call asks the server to wait. More than 0. Defaults to 30 seconds.
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.patience.timeout = timeout;
        self
    }

    /// How long to wait for a connection. More than 0. Defaults to 10 seconds.
    pub fn connect_timeout(mut self, timeout: Duration) -> Self {
        self.connect_timeout = timeout;
        self
    }

    /// How often a call is tried in all, where it may be repeated. 1..100; 1 never repeats. Defaults to 5.
    pub fn tries_max(mut self, tries: u32) -> Self {
        self.patience.tries_max = tries;
        self
    }

    /// Says who calls, by a bearer token. Defaults to none.
    pub fn token(mut self, token: impl Into<String>) -> Self {
        self.token = Some(Token::Fixed(token.into()));
        self
    }

    /// Says who calls, by the bearer token in a file. It is read before each request, so that a changed one is used from then on. While it
    /// cannot be read or holds none, as in the middle of being replaced, the last one goes on; if there was none, the request ends as
    /// [`Error::NoAnswer`].
    pub fn token_file(mut self, path: impl Into<PathBuf>) -> Self {
        self.token = Some(Token::File(path.into(), Arc::default()));
        self
    }

    /// Says who calls, by a bearer token that is asked for before each request. An error of the source ends that request as [`Error::NoAnswer`],
    /// which has it as [`token_source_error`](crate::NoAnswer::token_source_error). The source must not block: a worker asks it on the thread of its
    /// heartbeats.
    pub fn token_source<F>(mut self, source: impl Fn() -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<String, BoxError>> + Send + 'static,
    {
        self.token = Some(Token::Source(Arc::new(move || Box::pin(source()))));
        self
    }

    /// Sends the token over plain http to another machine too, where whoever stands between can read it. Otherwise [`build`](Self::build) fails for
    /// such a server. Defaults to `false`.
    pub fn insecure_token(mut self, allowed: bool) -> Self {
        self.insecure_token = allowed;
        self
    }

    /// Trusts the authorities in a PEM file for https, and no others. Defaults to those of the system.
    pub fn ca_file(mut self, path: impl Into<PathBuf>) -> Self {
        self.ca_file = Some(path.into());
        self
    }

    /// Gives each enqueued job a random `request_id`, unless the job has one, and therefore retries an enqueue after a lost response.
    /// Defaults to `true`.
    pub fn idempotent_enqueue(mut self, enabled: bool) -> Self {
        self.idempotent_enqueue = enabled;
        self
    }

    /// Makes the client. It connects with its first call.
    ///
    /// # Errors
    ///
    /// [`Error::Invalid`] when the URL is not one, an option is out of its range, the CA file holds no certificate, or the token would be sent
    /// readable.
    pub fn build(self) -> Result<Client, Error> {
        let address = address(&self.server)?;
        let is_tls = address.scheme_str() == Some("https");
        self.patience.check()?;
        if self.connect_timeout.is_zero() {
            return Err(Error::Invalid("the connect timeout must be more than 0".into()));
        }
        if let Some(Token::Fixed(token)) = &self.token {
            bearer(token).map_err(|form| Error::Invalid(form.into()))?;
        }
        if self.token.is_some() && !self.insecure_token && !is_tls && !is_of_this_machine(&address) {
            return Err(Error::Invalid(format!("a token would be sent readable to {:?}; use https, or insecure_token", self.server)));
        }
        let authorities = match &self.ca_file {
            Some(path) => trust::in_file(path)?,
            None if is_tls => trust::of_the_system(),
            None => RootCertStore::empty(),
        };
        let transport = Transport::new(self.server.trim_end_matches('/'), self.token, self.connect_timeout, trust::tls(authorities)?);
        Ok(Client {
            transport: Arc::new(transport),
            patience: self.patience,
            idempotent_enqueue: self.idempotent_enqueue,
            ignored_fields_warning: None,
        })
    }
}

impl Patience {
    pub(crate) fn check(self) -> Result<(), Error> {
        if self.timeout.is_zero() {
            return Err(Error::Invalid("the timeout must be more than 0".into()));
        }
        in_range("tries_max", self.tries_max, 1..=100)
    }
}

fn address(server: &str) -> Result<Uri, Error> {
    if server.contains('@') {
        // Not quoted: it may hold a password, which every later error would show.
        return Err(Error::Invalid("the URL of the server must hold no user or password; say who calls by a token".into()));
    }
    let address = server.parse::<Uri>().ok();
    address
        .filter(|address| address.authority().is_some_and(|authority| authority.port().is_some() || authority.as_str() == authority.host()))
        .filter(|address| matches!(address.scheme_str(), Some("http" | "https")) && address.host().is_some_and(|host| !host.is_empty()))
        .filter(|_| !server.contains(['?', '#']))
        .ok_or_else(|| Error::Invalid(format!("the server must be an http or https URL such as http://127.0.0.1:8080, got {server:?}")))
}

fn is_of_this_machine(address: &Uri) -> bool {
    let host = address.host().unwrap_or_default();
    host == "localhost" || host.trim_matches(['[', ']']).parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}
