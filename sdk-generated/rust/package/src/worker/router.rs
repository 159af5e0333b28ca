//! Routes jobs by queue, through middleware, to typed handlers.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use futures_core::future::BoxFuture;
use futures_util::future::{FutureExt, ready};
use serde::de::DeserializeOwned;

use super::outcome::cut;
use super::{ClaimedJob, Failed, IntoOutcome, Outcome};
use crate::{BoxError, JobType};

type Handling = BoxFuture<'static, Result<Outcome, BoxError>>;

/// The typed handlers of a worker, one for each queue, and the middleware around them.
///
/// Pass [`queues`](Self::queues) to [`Worker::builder`](crate::Worker::builder), and run the worker with [`handler`](Self::handler).
#[derive(Clone, Default)]
#[must_use = "a router does nothing until a worker runs its handler"]
pub struct Router {
    routes: BTreeMap<String, Arc<dyn Fn(ClaimedJob) -> Handling + Send + Sync>>,
    middleware: Vec<Arc<dyn Fn(ClaimedJob, Next) -> Handling + Send + Sync>>,
}

/// The remaining middleware and the handler.
#[derive(Clone, Debug)]
pub struct Next {
    router: Arc<Router>,
    position: usize,
}

impl Router {
    /// Creates a router without handlers.
    pub fn new() -> Self {
        Self::default()
    }

    /// Registers the handler of a job type. The handler receives the claimed job and the decoded payload.
    ///
    /// [`IntoOutcome`] describes the return values. After an error other than [`Failed`], or a panic, the job is retried. If the payload does not
    /// decode, the handler is not called and the job becomes dead with the reason `invalid_payload`.
    ///
    /// # Panics
    ///
    /// If the queue already has a handler.
    #[track_caller]
    pub fn route<P, F, R, E>(mut self, job_type: &JobType<P>, handler: impl Fn(ClaimedJob, P) -> F + Send + Sync + 'static) -> Self
    where
        P: DeserializeOwned,
        F: Future<Output = Result<R, E>> + Send + 'static,
        R: IntoOutcome,
        E: Into<BoxError>,
    {
        let route = move |job: ClaimedJob| match job.payload() {
            Ok(payload) => {
                let handling = handler(job, payload);
                async move { handling.await.map_err(Into::into)?.into_outcome() }.boxed()
            }
            Err(why) => ready(Ok(Outcome::dead("invalid_payload", cut(&why.to_string().replace('\0', "\u{fffd}"))))).boxed(),
        };
        let strict = job_type.strict.is_some();
        let route = move |job: ClaimedJob| {
            job.set_type_strict(strict);
            route(job)
        };
        let earlier = self.routes.insert(job_type.queue().to_owned(), Arc::new(route));
        assert!(earlier.is_none(), "the queue {} already has a handler", job_type.queue());
        self
    }

    /// Adds middleware around every handler, including those registered later. The first middleware is the outermost.
    pub fn middleware<F>(mut self, middleware: impl Fn(ClaimedJob, Next) -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<Outcome, BoxError>> + Send + 'static,
    {
        self.middleware.push(Arc::new(move |job, next| middleware(job, next).boxed()));
        self
    }

    /// The queues that have a handler, in alphabetical order.
    pub fn queues(&self) -> impl Iterator<Item = &str> {
        self.routes.keys().map(String::as_str)
    }

    /// Returns the router as one handler, for a [`Worker`](crate::Worker) or a [test](crate::testing). A job of an unregistered queue is an error.
    pub fn handler(&self) -> impl Fn(ClaimedJob) -> BoxFuture<'static, Result<Outcome, BoxError>> + Clone + Send + Sync + use<> {
        let first = Next { router: Arc::new(self.clone()), position: 0 };
        move |job| first.clone().run(job).boxed()
    }
}

impl Next {
    /// Runs the remaining middleware, decodes the payload and runs the handler. A [`Failed`] error is returned as a failed outcome,
    /// and [`Error::WaitingForChildren`](crate::Error::WaitingForChildren) as a postponement.
    ///
    /// # Errors
    ///
    /// Any other error of the handler or the remaining middleware.
    pub async fn run(self, job: ClaimedJob) -> Result<Outcome, BoxError> {
        let claimed = job.clone();
        let queue = &job.job().queue;
        let handling = match self.router.middleware.get(self.position) {
            Some(middleware) => middleware(job, Self { router: Arc::clone(&self.router), position: self.position + 1 }),
            None => self.router.routes.get(queue).ok_or_else(|| format!("the queue {queue} has no handler"))?(job),
        };
        // Middleware that records errors must not record the signal to wait.
        handling.await.or_else(|error| if claimed.claim().is_waiting() { Ok(Outcome::postpone(Duration::ZERO)) } else { Failed::recover(error) })
    }
}

impl fmt::Debug for Router {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("Router").field("queues", &self.routes.keys()).finish_non_exhaustive()
    }
}
