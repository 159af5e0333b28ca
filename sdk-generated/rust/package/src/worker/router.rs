//! Routes jobs by queue and type, through middleware, to typed handlers.

use std::collections::BTreeMap;
use std::fmt;
use std::io::Write;
use std::sync::Arc;
use std::time::Duration;

use futures_core::future::BoxFuture;
use futures_util::future::{FutureExt, ready};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{ClaimedJob, Failed, IntoOutcome, Outcome, TypedOutcome};
use crate::throttle::Throttle;
use crate::{BoxError, JobType, JobTypeWithResult};

const UNKNOWN_TYPE_DELAY_SECONDS_MAX: u64 = 300;

type Handling = BoxFuture<'static, Result<Outcome, BoxError>>;
type Route = Arc<dyn Fn(ClaimedJob) -> Handling + Send + Sync>;

/// The typed handlers of a worker, one for each job type, and the middleware around them.
///
/// Pass [`queues`](Self::queues) to [`Worker::builder`](crate::Worker::builder), and run the worker with [`handler`](Self::handler).
#[derive(Clone, Default)]
#[must_use = "a router does nothing until a worker runs its handler"]
pub struct Router {
    /// By queue, then by the name of the job type.
    routes: BTreeMap<String, BTreeMap<Option<&'static str>, Route>>,
    unknown_type_warning: Arc<Throttle>,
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
    /// If the queue already has a handler for a job type with the same name, or if the job type declares a result, which requires
    /// [`route_with_result`](Self::route_with_result).
    #[track_caller]
    pub fn route<P, F, R, E>(self, job_type: &JobType<P>, handler: impl Fn(ClaimedJob, P) -> F + Send + Sync + 'static) -> Self
    where
        P: DeserializeOwned,
        F: Future<Output = Result<R, E>> + Send + 'static,
        R: IntoOutcome,
        E: Into<BoxError>,
    {
        assert!(!job_type.declares_result, "this job type of the queue {} declares a result; register it with route_with_result", job_type.queue());
        self.add(job_type, move |job, payload| {
            let handling = handler(job, payload);
            async move { handling.await.map_err(Into::into)?.into_outcome() }.boxed()
        })
    }

    /// Like [`route`](Self::route), for a job type that declares the result type `R`. The handler returns an `R`, a [`TypedOutcome<R>`], an
    /// [`Outcome`] or a [`Verdict`](crate::Verdict). Any other type is a compile error:
    ///
    /// ```compile_fail,E0277
    /// # use agwp::{BoxError, JobType, JobTypeWithResult, Router};
    /// const COUNT: JobTypeWithResult<serde_json::Value, u64> = JobType::new("counts").returns();
    /// let router = Router::new().route_with_result(&COUNT, |_, _| async { Ok::<_, BoxError>("seven") });
    /// ```
    ///
    /// The job becomes dead with `invalid_result` if the result does not decode to an equal value, or if a passed outcome does not hold an `R`.
    ///
    /// # Panics
    ///
    /// If the queue already has a handler for a job type with the same name.
    #[track_caller]
    pub fn route_with_result<P, R, F, T, E>(
        self,
        job_type: &JobTypeWithResult<P, R>,
        handler: impl Fn(ClaimedJob, P) -> F + Send + Sync + 'static,
    ) -> Self
    where
        P: DeserializeOwned,
        R: Serialize + DeserializeOwned + PartialEq,
        F: Future<Output = Result<T, E>> + Send + 'static,
        T: Into<TypedOutcome<R>>,
        E: Into<BoxError>,
    {
        self.add(job_type, move |job, payload| {
            let handling = handler(job, payload);
            async move { Ok(handling.await.map_err(Into::into)?.into().into_checked_outcome()) }.boxed()
        })
    }

    #[track_caller]
    fn add<P: DeserializeOwned>(mut self, job_type: &JobType<P>, handler: impl Fn(ClaimedJob, P) -> Handling + Send + Sync + 'static) -> Self {
        let route = move |job: ClaimedJob| match job.payload() {
            Ok(payload) => handler(job, payload),
            Err(why) => ready(Ok(Outcome::fatal("invalid_payload", &why.to_string()))).boxed(),
        };
        let lenient = job_type.lenient;
        let route = move |job: ClaimedJob| {
            job.set_type_lenient(lenient);
            route(job)
        };
        let earlier = self.routes.entry(job_type.queue().to_owned()).or_default().insert(job_type.name(), Arc::new(route));
        let for_type = job_type.name().map(|name| format!(" for the type {name}")).unwrap_or_default();
        assert!(earlier.is_none(), "the queue {} already has a handler{for_type}", job_type.queue());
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

    /// Returns the router as one handler, for a [`Worker`](crate::Worker) or a [test](crate::testing).
    ///
    /// A job whose type has no handler is postponed. A job without a type is an error unless its queue has an unnamed job type.
    pub fn handler(&self) -> impl Fn(ClaimedJob) -> BoxFuture<'static, Result<Outcome, BoxError>> + Clone + Send + Sync + use<> {
        let first = Next { router: Arc::new(self.clone()), position: 0 };
        move |job| first.clone().run(job).boxed()
    }

    fn dispatch(&self, job: ClaimedJob) -> Result<Handling, BoxError> {
        let (queue, name) = (&job.job().queue, job.job().r#type.as_deref());
        if let Some(route) = self.routes.get(queue).and_then(|routes| routes.get(&name)) {
            return Ok(route(job.clone()));
        }
        let name = name.ok_or_else(|| format!("the queue {queue} has no handler for jobs without a type"))?;
        let seconds = job.attempts().min(UNKNOWN_TYPE_DELAY_SECONDS_MAX);
        writeln!(job.log(), "This worker has no handler for the type {name}, so it postponed the job by {seconds} s.")?;
        if self.unknown_type_warning.is_due() {
            tracing::warn!("the queue {queue} has no handler for the type {name} in this worker, so its jobs are postponed");
        }
        Ok(ready(Ok(Outcome::postpone(Duration::from_secs(seconds)))).boxed())
    }
}

impl Next {
    /// Runs the remaining middleware, decodes the payload and runs the handler. A [`Failed`] error is returned as a failed outcome,
    /// and [`Error::WaitingForChildren`](crate::Error::WaitingForChildren) or [`Error::Waiting`](crate::Error::Waiting) as a postponement.
    ///
    /// # Errors
    ///
    /// Any other error of the handler or the remaining middleware.
    pub async fn run(self, job: ClaimedJob) -> Result<Outcome, BoxError> {
        let claimed = job.clone();
        let handling = match self.router.middleware.get(self.position) {
            Some(middleware) => middleware(job, Self { router: Arc::clone(&self.router), position: self.position + 1 }),
            None => self.router.dispatch(job)?,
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
