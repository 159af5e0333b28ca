//! A file lease that renews itself.

mod renewal;

use std::time::Duration;

use tokio::sync::{oneshot, watch};
use tokio::time::{Instant, sleep, timeout};

use self::renewal::{RESPONSE_MAX, RETRY_PAUSE, Renewal, is_unavailable};
use crate::error::in_range;
use crate::message::request_id;
use crate::models::{AcquireLeaseRequest, Lease};
use crate::worker::on_its_own_thread;
use crate::{Client, Error, Reason};

const LONG_POLL_MAX: Duration = Duration::from_secs(60);

/// An exclusive lease on files and directories of a repository. A dedicated thread renews it after each third of its TTL.
///
/// The lease is lost when the server says so, or when it expires on this machine's monotonic clock because no renewal succeeded. A paused process
/// can detect the loss late, so only operations that check the fencing token, such as [`Client::integrate`], are safe.
///
/// Dropping the lease releases it in the background. Await [`release`](Self::release) before the process exits.
#[derive(Debug)]
#[must_use = "dropping the lease releases it"]
pub struct FileLease {
    lease: Lease,
    /// Dropping it makes the thread release the lease.
    held: oneshot::Sender<()>,
    /// Why the lease was lost. The channel closes when the thread has finished.
    loss: watch::Receiver<Option<String>>,
}

/// The options of a [`FileLease`].
#[derive(Clone, Debug)]
#[must_use = "acquire requests the lease"]
pub struct FileLeaseBuilder {
    client: Client,
    request: AcquireLeaseRequest,
    ttl_seconds: u32,
    max_wait: Duration,
    grace: Duration,
}

impl FileLease {
    /// Describes a lease on 1 to 1,000 paths; a directory ends with a slash. `holder` identifies this program among those of its principal, in 1 to
    /// 128 characters of `A-Z a-z 0-9 . _ : / @ -`.
    pub fn builder(
        client: &Client,
        repo: impl Into<String>,
        holder: impl Into<String>,
        paths: impl IntoIterator<Item = impl Into<String>>,
    ) -> FileLeaseBuilder {
        let request = AcquireLeaseRequest::new(repo, paths, holder);
        FileLeaseBuilder { client: client.lenient(), request, ttl_seconds: 60, max_wait: Duration::ZERO, grace: Duration::ZERO }
    }

    /// The lease as it was granted.
    #[must_use]
    pub fn lease(&self) -> &Lease {
        &self.lease
    }

    /// The lease's fencing token. Every later lease in the repository has a higher one.
    #[must_use]
    pub fn fencing_token(&self) -> u64 {
        self.lease.fencing_token
    }

    /// Whether the lease is known to be lost, so that another holder may have the paths.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        self.loss.borrow().is_some()
    }

    /// Waits until the lease is lost, and returns [`Error::LostLease`]. Use it in `tokio::select!` to stop your work.
    pub async fn lost(&self) -> Error {
        let why = self.loss.clone().wait_for(Option::is_some).await.ok().and_then(|why| why.clone());
        Error::LostLease(why.unwrap_or_else(|| "its renewal thread panicked".into()))
    }

    /// Stops renewing and releases the lease. If the server is unreachable for 5 seconds, this logs a warning and leaves the lease to expire.
    ///
    /// # Errors
    ///
    /// [`Error::LostLease`] if the lease was lost before this call, even if only this call detects the loss.
    pub async fn release(self) -> Result<(), Error> {
        let Self { held, mut loss, .. } = self;
        drop(held);
        loss.wait_for(Option::is_some).await.ok().and_then(|why| why.clone()).map_or(Ok(()), |why| Err(Error::LostLease(why)))
    }
}

impl FileLeaseBuilder {
    /// Sets the seconds until the lease expires without a renewal, 1 to 86,400. The default is 60.
    pub fn ttl_seconds(mut self, seconds: u32) -> Self {
        self.ttl_seconds = seconds;
        self
    }

    /// Sets how long to wait for conflicting leases, rounded up to seconds. The default is not to wait.
    pub fn max_wait(mut self, wait: Duration) -> Self {
        self.max_wait = wait;
        self
    }

    /// Sets how long your work needs to stop. A lease that cannot be renewed counts as lost that long before it expires, but at most a quarter of its
    /// TTL. The default is zero.
    pub fn grace(mut self, grace: Duration) -> Self {
        self.grace = grace;
        self
    }

    /// Acquires the lease. Once the server has reported a conflict, the wait continues through a server restart.
    ///
    /// If this future is dropped or no response arrives, the server may still have granted a lease, which expires after its TTL.
    ///
    /// # Errors
    ///
    /// - [`Error::Refused`] with [`Reason::LeaseHeld`] if the conflict outlasts the wait, or with [`Reason::StaleFencingToken`] if the lease went to
    ///   another holder before the response arrived.
    /// - [`Error::NoAnswer`] if a response is 10 seconds overdue, or responses are too slow for the TTL.
    /// - [`Error::Invalid`] if the TTL is out of range.
    pub async fn acquire(self) -> Result<FileLease, Error> {
        in_range("ttl_seconds", self.ttl_seconds, 1..=86_400)?;
        // With one ID for all requests, a retry recovers a lease whose response was lost.
        let request = self.request.clone().ttl_seconds(self.ttl_seconds as i32).request_id(request_id());
        let start = Instant::now();
        let remaining = || self.max_wait.saturating_sub(start.elapsed());
        // The first request does not wait, so that a wrong URL fails quickly.
        let mut wait = Duration::ZERO;
        let renewal = loop {
            let error = match timeout(wait + RESPONSE_MAX, self.request_once(request.clone(), wait, start)).await {
                Ok(Ok(renewal)) => break renewal,
                Ok(Err(error)) => error,
                Err(_) => Error::no_answer("the request for the lease timed out".into(), None),
            };
            let conflict = matches!(error.reason(), Some(Reason::LeaseHeld | Reason::StaleFencingToken));
            let restarting = !wait.is_zero() && is_unavailable(&error);
            if restarting {
                sleep(remaining().min(RETRY_PAUSE + error.pause())).await;
            }
            wait = remaining().min(LONG_POLL_MAX);
            if wait.is_zero() || !(conflict || restarting) {
                return Err(error);
            }
        };
        let lease = renewal.lease.clone();
        let ((held, dropped), (report, loss)) = (oneshot::channel(), watch::channel(None));
        on_its_own_thread("agwp-file-lease", move || async move { report.send_replace(renewal.keep(dropped).await) });
        Ok(FileLease { lease, held, loss })
    }

    async fn request_once(&self, request: AcquireLeaseRequest, wait: Duration, start: Instant) -> Result<Renewal, Error> {
        let lease = self.client.acquire_lease(request.wait_seconds(wait.as_secs_f64().ceil() as i32)).await?;
        let ttl = Duration::from_secs(self.ttl_seconds.into());
        let renewal =
            Renewal { client: self.client.clone(), lease, holder: self.request.holder.clone(), ttl, grace: self.grace.min(ttl / 4), since: start };
        renewal.confirm().await
    }
}
