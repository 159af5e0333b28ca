"""Combines the reports that are ready together into one request (ADR-0030)."""

from __future__ import annotations

import logging
import threading
from collections import Counter
from functools import partial
from typing import Callable

from agwp._errors import AgwpError
from agwp._worker.claim import Claim
from agwp._worker.latch import Latch
from agwp._worker.reports import Report, Reports, Result, Submission
from agwp._worker.threads import Threads

_log = logging.getLogger("agwp")
_ENTRIES_MAX = 1_000
_CLAIM_NEXT_MAX = 100
# An estimate, which leaves a margin below the 1 MiB body limit that proxies commonly have.
_BATCH_BYTES_MAX = 640 * 1024
# A larger report is sent alone, so that it delays no others.
_ENTRY_BYTES_MAX = 24 * 1024
# Doubled for each further request in flight, so that a busy server gets fewer and fuller requests.
_WAIT_SECONDS = 0.01
_DOUBLINGS_MAX = 3
# The report of a last attempt waits only behind this many requests with last attempts, which lets quick single-attempt jobs share requests.
_URGENT_REQUESTS_MAX = 2


class _Entry:
    """``sent`` is None unless a thread waits for the entry. ``result`` is as from :meth:`Reports.try_batch`."""

    def __init__(self, submission: Submission, sent: Latch | None) -> None:
        self.submission = submission
        self.sent = sent
        self.result: Report | AgwpError | None = None


class _Batch:
    def __init__(self, kind: type) -> None:
        self.kind = kind
        self.entries: list[_Entry] = []
        self.size = 0
        self.next_jobs = 0
        self.is_due = False
        self.has_last_attempt = False


class ReportQueue:
    """Sends a batch immediately if no request of its kind is in flight, and otherwise after a response or at most 80 ms.

    ``done`` receives the reports from :meth:`add`, each exactly once.
    """

    def __init__(self, reports: Reports, done: Callable[[list[tuple[Claim, Report]]], None], threads: Threads) -> None:
        self._reports = reports
        self._done = done
        self._threads = threads
        self._lock = threading.Lock()
        self._may_send = threading.Condition(self._lock)
        self._open: dict[type, _Batch] = {}
        self._in_flight: Counter[type] = Counter()
        self._urgent_in_flight: Counter[type] = Counter()

    def add(self, submission: Submission) -> None:
        """Reports in the background."""
        if batch := self._join(_Entry(submission, None)):
            self._threads.start_or_call("agwp-reports", partial(self._send, batch))

    def report(self, submission: Submission) -> Report:
        """Reports, and waits for the acknowledgement."""
        sent = Latch()
        entry = _Entry(submission, sent)
        if batch := self._join(entry):
            self._send(batch)
        sent.wait()
        return self._resolve(entry)

    def _join(self, entry: _Entry) -> _Batch | None:
        """Returns the entry's batch if it is new. The caller must then send it."""
        submission = entry.submission
        kind, size = type(submission.request), submission.size
        is_large = size > _ENTRY_BYTES_MAX
        with self._lock:
            new = None
            if is_large or (batch := self._open.get(kind)) is None:
                new = batch = _Batch(kind)
            batch.entries.append(entry)
            batch.size += size
            batch.next_jobs += submission.claim_next is not None
            batch.has_last_attempt |= submission.claim.is_last_attempt
            is_full = is_large or len(batch.entries) == _ENTRIES_MAX or batch.next_jobs == _CLAIM_NEXT_MAX or batch.size > _BATCH_BYTES_MAX
            if is_full:
                self._seal(batch)
            elif new:
                self._open[kind] = new
            if is_full or (submission.claim.is_last_attempt and self._urgent_in_flight[kind] < _URGENT_REQUESTS_MAX):
                batch.is_due = True
                self._may_send.notify_all()
            return new

    def _seal(self, batch: _Batch) -> None:
        if self._open.get(batch.kind) is batch:
            del self._open[batch.kind]

    def _send(self, batch: _Batch) -> None:
        kind, entries = batch.kind, batch.entries
        with self._lock:
            seconds = _WAIT_SECONDS * 2.0 ** min(self._in_flight[kind] - 1, _DOUBLINGS_MAX)
            self._may_send.wait_for(lambda: batch.is_due or not self._in_flight[kind], seconds)
            self._seal(batch)
            self._in_flight[kind] += 1
            self._urgent_in_flight[kind] += batch.has_last_attempt
        try:
            for entry, result in zip(entries, self._reports.try_batch([entry.submission for entry in entries])):
                entry.result = result
        except BaseException:  # noqa: BLE001 - For example, a result was modified and is no longer JSON. The other reports are still valid.
            _log.exception("a batch of %d reports failed, so each is sent again", len(entries))
        with self._lock:
            self._in_flight[kind] -= 1
            self._urgent_in_flight[kind] -= batch.has_last_attempt
            self._may_send.notify_all()
        accepted: list[tuple[Claim, Report]] = []
        unresolved: list[_Entry] = []
        for entry in entries:
            if entry.sent is not None:
                entry.sent.set()
            elif isinstance(entry.result, Report):
                accepted.append((entry.submission.claim, entry.result))
            else:
                unresolved.append(entry)
        if unresolved:
            self._threads.start_or_call("agwp-reports", lambda: self._threads.for_each("agwp-reports", self._finish_alone, unresolved))
        if accepted:
            self._done(accepted)

    def _resolve(self, entry: _Entry) -> Report:
        return entry.result if isinstance(entry.result, Report) else self._reports.report(entry.submission, entry.result)

    def _finish_alone(self, entry: _Entry) -> None:
        claim = entry.submission.claim
        try:
            report = self._resolve(entry)
        except Exception:  # noqa: BLE001 - The other reports of the batch need this thread.
            _log.exception("job %s: the report failed, so the lease will expire", claim.job.job_id)
            report = Report(Result.UNKNOWN, entry.submission.outcome, None)
        self._done([(claim, report)])
