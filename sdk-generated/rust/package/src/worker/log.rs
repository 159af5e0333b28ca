//! Buffers the output of one attempt and uploads it from the worker's thread.

use std::collections::VecDeque;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll};
use std::time::Duration;
use std::{fmt, io};

use tokio::io::AsyncWrite;
use tokio::sync::Notify;
use tokio::time::{Instant, sleep, sleep_until, timeout, timeout_at};

use super::claim::Claim;
use super::lock;
use crate::models::AppendJobLogRequest;
use crate::{Client, Error};

const HEAD_BYTES: u64 = 5 << 20;
const TAIL_BYTES: usize = 5 << 20;
/// Encoded as Base64, a piece still fits the 1 MiB body limit that proxies commonly have.
const PIECE_BYTES: usize = 512 << 10;
const DELAY: Duration = Duration::from_millis(500);
const FINAL_DELAY: Duration = Duration::from_millis(50);
const FINAL_PERIOD: Duration = Duration::from_secs(1);
const RETRY_PAUSE: Duration = Duration::from_secs(1);
/// The flush and the upload of the end together fit in the 30 seconds that a closing worker waits.
const FLUSH_MAX: Duration = Duration::from_secs(20);
const STALL_MAX: Duration = Duration::from_secs(5);
const END_BYTES: usize = 32 << 10;

/// The log of a job's current attempt, for [`io::Write`] and tokio's [`AsyncWrite`]. A clone is cheap.
///
/// Writes never wait for the network and never fail. The worker uploads the output within a second. Output written after the handler has returned
/// or the claim is lost is discarded. Flushing and shutting down do nothing.
#[derive(Clone, Debug)]
pub struct LogWriter(pub(super) Arc<Claim>);

impl io::Write for LogWriter {
    fn write(&mut self, data: &[u8]) -> io::Result<usize> {
        self.0.log.write(data);
        Ok(data.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl AsyncWrite for LogWriter {
    fn poll_write(self: Pin<&mut Self>, _: &mut Context<'_>, data: &[u8]) -> Poll<io::Result<usize>> {
        Poll::Ready(io::Write::write(self.get_mut(), data))
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }
}

#[derive(Default)]
pub(super) struct Log {
    buffer: Mutex<Buffer>,
    /// Notified when the buffer is no longer empty, and when it is closed.
    changed: Notify,
    /// Notified after each uploaded piece.
    progress: Notify,
    /// Wakes every [`catch_up`] after each uploaded piece, and when the log stops.
    catching_up: Notify,
}

/// The output that awaits upload: the start of the log and the newest bytes.
#[derive(Default)]
struct Buffer {
    head: VecDeque<u8>,
    tail: VecDeque<u8>,
    /// The last bytes of the log, even if they were taken.
    end: VecDeque<u8>,
    written: u64,
    uploaded: u64,
    /// Output before this offset is uploaded without delay.
    urgent: u64,
    closed: bool,
}

impl Buffer {
    fn pending(&self) -> usize {
        self.head.len() + self.tail.len()
    }

    fn add(&mut self, data: &[u8]) {
        let (start, rest) = data.split_at(data.len().min(HEAD_BYTES.saturating_sub(self.written) as usize));
        self.head.extend(start);
        keep_newest(&mut self.tail, rest, TAIL_BYTES);
        keep_newest(&mut self.end, data, END_BYTES);
        self.written += data.len() as u64;
    }

    /// Removes the next piece and returns it with its offset.
    fn take(&mut self) -> Option<(u64, Vec<u8>)> {
        let (part, end) = if self.head.is_empty() { (&mut self.tail, self.written) } else { (&mut self.head, self.written.min(HEAD_BYTES)) };
        (!part.is_empty()).then(|| (end - part.len() as u64, part.drain(..part.len().min(PIECE_BYTES)).collect()))
    }
}

fn keep_newest(part: &mut VecDeque<u8>, data: &[u8], limit: usize) {
    let newest = &data[data.len().saturating_sub(limit)..];
    part.drain(..(part.len() + newest.len()).saturating_sub(limit));
    part.extend(newest);
}

impl Log {
    fn write(&self, data: &[u8]) {
        let mut buffer = lock(&self.buffer);
        if buffer.closed || data.is_empty() {
            return;
        }
        if buffer.pending() == 0 {
            self.changed.notify_one();
        }
        buffer.add(data);
    }

    /// Returns the output that awaits upload.
    pub(super) fn buffered(&self) -> Vec<u8> {
        let buffer = lock(&self.buffer);
        buffer.head.iter().chain(&buffer.tail).copied().collect()
    }

    /// Discards the remaining output and all later output.
    pub(super) fn stop(&self) {
        *lock(&self.buffer) = Buffer { closed: true, ..Buffer::default() };
        self.changed.notify_one();
        self.catching_up.notify_waiters();
    }

    pub(super) fn close(&self) {
        lock(&self.buffer).closed = true;
        self.changed.notify_one();
    }

    async fn until(&self, condition: impl Fn(&Buffer) -> bool) {
        while !condition(&lock(&self.buffer)) {
            self.changed.notified().await;
        }
    }
}

impl fmt::Debug for Log {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("Log").finish_non_exhaustive()
    }
}

/// Uploads the claim's log while `work` runs, and then the remaining output. If that stalls or takes too long, sends only the end, so that the log
/// shows a gap and the final error.
pub(super) async fn uploading<T>(client: &Client, label: &str, claim: &Claim, work: impl Future<Output = T>) -> T {
    let (mut work, mut upload) = (std::pin::pin!(work), Box::pin(upload(client, label, claim)));
    let result = tokio::select! {
        biased;
        result = &mut work => result,
        () = &mut upload => return work.await,
    };
    claim.log.close();
    if !claim.is_lost() && !flush(claim, upload).await {
        skip_to_end(client, label, claim).await;
    }
    claim.log.stop();
    result
}

/// Waits until the output so far is uploaded, within the time limits of the final upload. The log stays open.
pub(super) async fn catch_up(claim: &Claim) {
    let log = &claim.log;
    let size = {
        let mut buffer = lock(&log.buffer);
        buffer.urgent = buffer.written;
        buffer.written
    };
    log.changed.notify_one();
    let is_behind = |buffer: &Buffer| !buffer.closed && buffer.uploaded < size;
    let until = Instant::now() + wait_time(claim, FLUSH_MAX);
    loop {
        // Created before the check, so that it misses no notification.
        let progress = log.catching_up.notified();
        if !is_behind(&lock(&log.buffer)) {
            return;
        }
        if timeout_at(until.min(Instant::now() + STALL_MAX), progress).await.is_err() {
            return tracing::warn!(job_id = claim.job.job_id, "the log could not be uploaded in time, so its end may be missing");
        }
    }
}

/// A slow upload must leave time to report the outcome before the timeout.
fn wait_time(claim: &Claim, limit: Duration) -> Duration {
    limit.min(claim.until_timeout() / 2)
}

/// Continues the upload while it makes progress, and returns whether it finished.
async fn flush(claim: &Claim, mut upload: impl Future<Output = ()> + Unpin) -> bool {
    let until = Instant::now() + wait_time(claim, FLUSH_MAX);
    loop {
        tokio::select! {
            biased;
            () = &mut upload => return true,
            () = claim.log.progress.notified() => {}
            () = sleep_until(until.min(Instant::now() + STALL_MAX)) => return false,
        }
    }
}

async fn skip_to_end(client: &Client, label: &str, claim: &Claim) {
    let (end, size, uploaded) = {
        let buffer = lock(&claim.log.buffer);
        (Vec::from(buffer.end.clone()), buffer.written, buffer.uploaded)
    };
    // A lost claim has emptied the buffer.
    if uploaded >= size {
        return;
    }
    let offset = size - end.len() as u64;
    let sent = timeout(wait_time(claim, STALL_MAX), send(client, label, claim, offset, end)).await == Ok(true);
    let (missing, place) = if sent { (offset.saturating_sub(uploaded), "before") } else { (size - uploaded, "at") };
    if missing > 0 {
        tracing::warn!(job_id = claim.job.job_id, "the log could not be uploaded in time, so up to {missing} bytes {place} its end are missing");
    }
}

/// Ends when the log is closed and no output awaits upload.
async fn upload(client: &Client, label: &str, claim: &Claim) {
    let log = &claim.log;
    loop {
        log.until(|buffer| buffer.closed || buffer.pending() > 0).await;
        // The server rejects output after the timeout, so the last output is sent almost immediately.
        let delay = claim.until_timeout().saturating_sub(FINAL_PERIOD).clamp(FINAL_DELAY, DELAY);
        timeout(delay, log.until(|buffer| buffer.closed || buffer.uploaded < buffer.urgent || buffer.pending() >= PIECE_BYTES)).await.ok();
        let Some((offset, data)) = lock(&log.buffer).take() else { return };
        let end = offset + data.len() as u64;
        if !send(client, label, claim, offset, data).await {
            return log.stop();
        }
        lock(&log.buffer).uploaded = end;
        log.progress.notify_one();
        log.catching_up.notify_waiters();
    }
}

/// Retries transient errors, and returns whether the server accepted the data.
async fn send(client: &Client, label: &str, claim: &Claim, offset: u64, data: Vec<u8>) -> bool {
    let append = client.append_job_log(&claim.job.job_id, AppendJobLogRequest::new(label, offset, data).fencing_token(claim.fencing_token()));
    while let Err(error) = append.clone().await {
        if !error.is_transient() {
            if !matches!(error, Error::LostClaim(_)) {
                tracing::warn!(job_id = claim.job.job_id, %error, "the server rejected the log, so further output is discarded");
            }
            return false;
        }
        sleep(error.pause().max(RETRY_PAUSE)).await;
    }
    true
}
