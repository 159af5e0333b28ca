//! Carries calls: typed errors, and repeats where they are safe.

use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{fmt, io};

use http_body_util::{BodyExt, Full};
use hyper::body::Bytes;
use hyper::header::{ACCEPT, AUTHORIZATION, CONTENT_LENGTH, CONTENT_TYPE, HeaderValue, USER_AGENT};
use hyper::{Method, Request, Response, StatusCode, Uri};
use hyper_rustls::HttpsConnector;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::client::legacy::{Client as Pool, Error as PoolError};
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rustls::ClientConfig;
use serde_json::Value;

use crate::call::{Call, JSON};
use crate::error::causes;
use crate::message::random;
use crate::server_support::{ServerSupport, too_old};
use crate::token::{NoToken, Token};
use crate::worker::lock;
use crate::{BoxError, Code, Error, Reason, Refusal, VERSION, ignored_fields, mask, trust};

const FIRST_PAUSE: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(10);
const KEEP_ALIVE: Duration = Duration::from_secs(30);

const NOT_REACHED: &str = "the connection was refused, or the host is unknown; check the URL and that the server is running";
const NOT_TRUSTED: &str = "its certificate is not trusted, or is for another host; check the URL, or configure the client with the CA file";
const BROKE: &str = "the connection failed; if this persists, check whether the URL needs http or https, and check any proxy in front of the server";
const CHECK_THE_URL: &str = "; check that the URL points to an AGWP server, and check any proxy in front of it";

/// Returns the response to a call in place of a server.
type Responder = Arc<dyn Fn(&Call) -> Result<Bytes, Error> + Send + Sync>;

pub(crate) struct Transport {
    server: String,
    token: Option<Token>,
    /// The header of the latest request, whose token is masked in messages.
    authorization: Arc<Mutex<Option<HeaderValue>>>,
    connector: HttpsConnector<HttpConnector>,
    pool: Pool<HttpsConnector<HttpConnector>, Full<Bytes>>,
    responder: Option<Responder>,
    support: Arc<ServerSupport>,
}

/// A try that did not succeed.
struct Failure {
    error: Error,
    fate: Fate,
}

/// What became of a try, which decides whether there is another.
#[derive(PartialEq)]
enum Fate {
    /// The server did nothing.
    NotDone,
    /// The server may have done it.
    NotKnown,
    /// Another try would end the same.
    Final,
}

impl Transport {
    pub(crate) fn new(server: &str, token: Option<Token>, connect_timeout: Duration, tls: ClientConfig) -> Self {
        let mut tcp = HttpConnector::new();
        tcp.enforce_http(false);
        tcp.set_nodelay(true);
        tcp.set_keepalive(Some(KEEP_ALIVE));
        tcp.set_connect_timeout(Some(connect_timeout));
        Self::on(server.to_owned(), token, HttpsConnector::from((tcp, tls)))
    }

    pub(crate) fn with_own_connections(&self) -> Self {
        let fresh = Self::on(self.server.clone(), self.token.clone(), self.connector.clone());
        Self { responder: self.responder.clone(), support: Arc::clone(&self.support), authorization: Arc::clone(&self.authorization), ..fresh }
    }

    /// Masks the current token and the passwords in URLs.
    pub(crate) fn mask(&self, text: &str) -> String {
        let header = lock(&self.authorization).clone();
        mask::secrets(text, header.as_ref().and_then(|header| header.to_str().ok()?.strip_prefix("Bearer ")))
    }

    /// Returns a transport that passes each valid call to the responder, and never connects.
    pub(crate) fn in_memory(&self, responder: Responder) -> Self {
        Self { responder: Some(responder), ..self.with_own_connections() }
    }

    fn on(server: String, token: Option<Token>, connector: HttpsConnector<HttpConnector>) -> Self {
        let pool = Pool::builder(TokioExecutor::new()).pool_timer(TokioTimer::new()).build(connector.clone());
        Self { server, token, authorization: Arc::default(), connector, pool, responder: None, support: Arc::default() }
    }

    /// Answers the body of a success.
    pub(crate) async fn tries(&self, call: &Call, accept: &'static str) -> Result<Bytes, Error> {
        let patience = call.client.patience;
        patience.check()?;
        let address = Uri::try_from(self.server.clone() + &call.target()?);
        let address = address.map_err(|why| Error::Invalid(format!("the arguments of the call make no URL: {why}")))?;
        if let Some(respond) = &self.responder {
            return respond(call);
        }
        if self.support.needs_probe_before(call) {
            self.reject_if_too_old(call, None).await?;
        }
        let allowed = patience.timeout.saturating_add(call.wait());
        let mut tries = 1;
        loop {
            let result = tokio::time::timeout(allowed, self.once(call, &address, accept)).await;
            match &result {
                Ok(Ok(response)) if self.support.needs_probe_after(call, response) => self.reject_if_too_old(call, Some(response)).await?,
                _ => {}
            }
            let failure = match result {
                Ok(Ok(answer)) if answer.status().is_success() => return ignored_fields::check(call, answer),
                Ok(Ok(answer)) => self.refused(call, &answer),
                Ok(Err(failure)) => failure,
                Err(_) => self.unanswered(Fate::NotKnown, "the request timed out", None),
            };
            let may_repeat = failure.fate == Fate::NotDone || failure.fate == Fate::NotKnown && call.is_safe_to_repeat();
            if tries == patience.tries_max || !may_repeat {
                return Err(failure.error);
            }
            // At random, so that many clients do not come back at once.
            let bound = FIRST_PAUSE.saturating_mul(2_u32.saturating_pow(tries - 1));
            tokio::time::sleep(up_to(bound.min(PAUSE_MAX)) + failure.error.pause()).await;
            tries += 1;
        }
    }

    /// Probes the server's version, without retries. `response` is the response to the call, if the call was sent.
    async fn reject_if_too_old(&self, call: &Call, response: Option<&Response<Bytes>>) -> Result<(), Error> {
        let probe = Call::new(&call.client, "", Method::GET, "/", &[]);
        let address = Uri::try_from(format!("{}/", self.server)).expect("the address is checked");
        let Ok(Ok(root)) = tokio::time::timeout(call.client.patience.timeout, self.once(&probe, &address, JSON)).await else { return Ok(()) };
        match self.support.record_probe(&root) {
            Some(version) => Err(too_old(call, &version, response.map(|response| self.refusal(response)))),
            None => Ok(()),
        }
    }

    /// A redirect is not followed: it is not of the contract, and could turn a POST into a GET.
    async fn once(&self, call: &Call, address: &Uri, accept: &'static str) -> Result<Response<Bytes>, Failure> {
        let mut request = Request::builder().method(&call.method).uri(address).header("agwp-contract", VERSION);
        request = request.header(ACCEPT, accept).header(USER_AGENT, concat!("agwp-rust/", env!("CARGO_PKG_VERSION")));
        if call.body.is_some() {
            request = request.header(CONTENT_TYPE, "application/json");
        } else if call.method != Method::GET {
            // Some proxies refuse a POST that does not say how long it is.
            request = request.header(CONTENT_LENGTH, 0);
        }
        if let Some(token) = &self.token {
            let header = token.header().await.map_err(|NoToken(why, of_source)| Failure {
                error: Error::no_token(format!("no response from {}: {why}", self.server), of_source),
                fate: Fate::Final,
            })?;
            *lock(&self.authorization) = Some(header.clone());
            request = request.header(AUTHORIZATION, header);
        }
        let request = request.body(Full::new(call.body.clone().unwrap_or_default())).expect("the address and the headers are checked");
        let (head, body) = self.pool.request(request).await.map_err(|why| self.broken_off(why.into()))?.into_parts();
        let body = body.collect().await.map_err(|why| self.broken_off(why.into()))?;
        Ok(Response::from_parts(head, body.to_bytes()))
    }

    fn broken_off(&self, cause: BoxError) -> Failure {
        let innermost = causes(&*cause).last().map(ToString::to_string).unwrap_or_default();
        let timed_out = causes(&*cause).filter_map(|each| each.downcast_ref::<io::Error>()).any(|each| each.kind() == io::ErrorKind::TimedOut);
        // What fails before it comes as an error of the connector's own.
        let in_handshake = cause.source().is_some_and(|source| source.is::<io::Error>());
        let (fate, why) = if !cause.downcast_ref::<PoolError>().is_some_and(PoolError::is_connect) {
            (Fate::NotKnown, format!("{BROKE} ({innermost})"))
        } else if causes(&*cause).any(trust::is_distrust) {
            (Fate::Final, format!("{NOT_TRUSTED} ({innermost})"))
        } else if in_handshake {
            (Fate::NotDone, format!("{BROKE} ({innermost})"))
        } else if timed_out {
            (Fate::NotDone, "the connection timed out".to_owned())
        } else {
            (Fate::NotDone, format!("{NOT_REACHED} ({innermost})"))
        };
        self.unanswered(fate, &why, Some(cause))
    }

    fn unanswered(&self, fate: Fate, why: &str, cause: Option<BoxError>) -> Failure {
        Failure { error: Error::no_answer(format!("no response from {}: {why}", self.server), cause), fate }
    }

    fn refused(&self, call: &Call, answer: &Response<Bytes>) -> Failure {
        let status = answer.status().as_u16();
        let error = match (status, Box::new(self.refusal(answer))) {
            _ if status < 400 => self.not_of_the_contract(&format_args!("status {status}")),
            (401 | 403, refusal) => Error::AccessRefused(refusal),
            (404 | 409, refusal) if call.of_holder && !refusal.is_page_of_proxy() && refusal.is_loss() => Error::LostClaim(refusal),
            (_, refusal) => Error::Refused(refusal),
        };
        let fate = match answer.status() {
            StatusCode::TOO_MANY_REQUESTS => Fate::NotDone,
            // The database may have committed before its answer was lost, on the way to the server or to a proxy.
            StatusCode::BAD_GATEWAY | StatusCode::SERVICE_UNAVAILABLE | StatusCode::GATEWAY_TIMEOUT => Fate::NotKnown,
            _ => Fate::Final,
        };
        Failure { error, fate }
    }

    /// Reads each part by itself: a proxy on the way may answer with a page, or with a problem, of its own.
    fn refusal(&self, answer: &Response<Bytes>) -> Refusal {
        let status = answer.status().as_u16();
        let problem: Value = serde_json::from_slice(answer.body()).unwrap_or_default();
        let text = |name| problem[name].as_str().filter(|text| !text.is_empty());
        Refusal {
            code: text("code").map_or(Code::Internal, Code::from),
            reason: text("reason").map(Reason::from),
            status,
            detail: text("detail").map_or_else(|| format!("{} returned HTTP {status}{CHECK_THE_URL}", self.server), str::to_owned),
            field_errors: serde_json::from_value(problem["errors"].clone()).unwrap_or_default(),
            request_id: header(answer, "x-request-id").map(str::to_owned),
            retry_after: header(answer, "retry-after").and_then(|seconds| seconds.parse().ok()).map(Duration::from_secs),
        }
    }

    pub(crate) fn not_of_the_contract(&self, what: &dyn fmt::Display) -> Error {
        Error::no_answer(format!("{} returned an invalid API response: {what}{CHECK_THE_URL}", self.server), None)
    }
}

fn header<'a>(answer: &'a Response<Bytes>, name: &str) -> Option<&'a str> {
    answer.headers().get(name)?.to_str().ok()
}

/// A random time from 0 to the bound.
pub(crate) fn up_to(bound: Duration) -> Duration {
    bound.mul_f64(f64::from(u32::from_le_bytes(random())) / f64::from(u32::MAX))
}

impl fmt::Debug for Transport {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("Transport").field("server", &self.server).field("token", &self.token).finish_non_exhaustive()
    }
}
