"""A file lease that renews itself."""

from __future__ import annotations

import contextlib
import logging
import math
import threading
import time
import uuid
from collections.abc import Sequence
from typing import Callable

from typing_extensions import Self

from agwp._client import BreakableCalls, Client, lenient, transport_of
from agwp._connection import Breaker
from agwp._errors import AgwpError, NoAnswer, is_page_of_proxy, may_pass
from agwp._generated.messages import AcquireLeaseRequest, Lease, RenewLeaseRequest

_log = logging.getLogger("agwp")
_WAIT_SECONDS_MAX = 60
_RESPONSE_SECONDS = 10.0
_RELEASE_SECONDS = 5.0
_RELEASE_TRY_SECONDS = 2.0
_RETRY_SECONDS = 0.2
_LATE_RENEWALS_MAX = 3
_STALE = "stale_fencing_token"


class FileLease:
    """An exclusive lease on files and directories. ``with`` acquires and releases it, and a thread renews it at every third of its duration.

    The lease is lost when the server says so, or when it expires on this machine's monotonic clock without a renewal. A paused process can detect
    the loss late, so pass :attr:`fencing_token` to :meth:`Client.integrate`, which checks it.

    Args:
        client: the client of the server.
        repo: the repository, 1 to 256 characters of ``A-Z a-z 0-9 . _ : / @ -``.
        holder: distinguishes this program from others with the same principal, 1 to 128 of the same characters.
        paths: 1 to 1000 files and directories. A directory ends in ``/``.
        ttl_seconds: how long the lease lasts without a renewal, 1 to 86400.
        max_wait: seconds to wait for conflicting leases to end, 0 or more.
        grace: seconds that your work needs to stop, 0 or more. A lease that cannot be renewed is lost this long before it expires, but at most
            a quarter of ``ttl_seconds`` early.
        on_lost: called once with the reason if the lease is lost, on a thread of the SDK or by :meth:`close`.

    Raises ``ValueError`` if an argument is out of range, and ``TypeError`` if ``paths`` is one string.
    """

    def __init__(
        self,
        client: Client,
        repo: str,
        holder: str,
        paths: Sequence[str],
        *,
        ttl_seconds: int = 60,
        max_wait: float = 0.0,
        grace: float = 0.0,
        on_lost: Callable[[str], object] | None = None,
    ) -> None:
        if isinstance(paths, str):
            raise TypeError("paths must be a list of paths, got one string")
        if not (max_wait >= 0 and grace >= 0):
            raise ValueError(f"max_wait and grace must be 0 or more, got {max_wait} and {grace}")
        # All tries share one request ID, because a try whose response was lost may have acquired the lease.
        self._request = AcquireLeaseRequest(repo=repo, holder=holder, paths=list(paths), ttl_seconds=ttl_seconds, request_id=str(uuid.uuid4()))
        self._client = lenient(client)
        self._transport = transport_of(client)
        self._ttl = ttl_seconds
        self._max_wait = max_wait
        self._grace = min(grace, ttl_seconds / 4)
        self._on_lost = on_lost
        self._lease: Lease | None = None
        # When the last successful request was sent. The server starts counting later, so the lease expires here first.
        self._renewed_at = 0.0
        self._is_lost = False
        self._ended = threading.Event()
        self._ending = threading.Lock()
        self._acquiring_or_closing = threading.Lock()
        self._breaker = Breaker()

    @property
    def lease(self) -> Lease:
        """The lease as it was acquired. Raises ``RuntimeError`` before :meth:`acquire`."""
        if self._lease is None:
            raise RuntimeError("the lease is not acquired: use it in a with statement, or call acquire()")
        return self._lease

    @property
    def fencing_token(self) -> int:
        """A number that is higher for every later lease in the repository."""
        return self.lease.fencing_token

    @property
    def is_lost(self) -> bool:
        """Whether others may have held the paths. Check it after :meth:`close` too, which can detect a loss."""
        return self._is_lost

    def acquire(self) -> None:
        """Acquires the lease and starts renewing it. An object can be acquired only once.

        Raises :class:`AgwpError` with the reason ``lease_held`` if a conflict remains after ``max_wait``, and :class:`NoAnswer` if the server
        does not respond in time. A lease that was granted without a response expires by itself.
        """
        with self._acquiring_or_closing:
            if self._lease is not None or self._breaker.broken.is_set():
                raise RuntimeError("a FileLease can be acquired only once; create another")
            try:
                self._lease = self._wait_for_lease()
            except BaseException as error:
                if self._breaker.broken.is_set() or isinstance(error, KeyboardInterrupt):
                    self._undo_acquire()
                raise
            if self._seconds_left() <= 0:
                self._ended.set()
                self._release(self._lease)
                raise NoAnswer(f"responses are too slow to keep a lease of {self._ttl} s; increase ttl_seconds")
            for task in (self._renew, self._watch):
                threading.Thread(target=task, name="agwp-file-lease", daemon=True).start()

    def close(self) -> None:
        """Releases the lease, or aborts an :meth:`acquire` on another thread. Idempotent.

        If the server is unreachable for 5 seconds, a warning is logged and the lease expires by itself.
        """
        self._breaker.break_off()
        with self._acquiring_or_closing:
            if self._lease is None or not self._end(lost=False):
                return
            had_expired = self._seconds_left() <= 0
            error = self._release(self._lease)
            if error is None:
                return
            # The monotonic clock stops while a machine sleeps, so the server can know of an expiry that this clock missed.
            self._is_lost = had_expired or (error.reason == _STALE and time.monotonic() < self._renewed_at + self._ttl)
        if not self._is_lost:
            _log.warning("lease %s was not released, and expires within %d s: %s", self._lease.lease_id, self._ttl, error)
        elif self._on_lost is not None:
            self._on_lost(f"the lease had ended before it was released: {error}")

    def __enter__(self) -> Self:
        self.acquire()
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _wait_for_lease(self) -> Lease:
        calls = BreakableCalls(self._client, self._breaker)
        started = time.monotonic()
        deadline = started + self._max_wait
        # The first request does not wait, so that a wrong URL fails quickly.
        waiting = False
        while True:
            self._request.wait_seconds = math.ceil(max(0, min(_WAIT_SECONDS_MAX, deadline - time.monotonic()))) if waiting else 0
            try:
                lease = calls.acquire_lease(self._request, timeout=_RESPONSE_SECONDS, tries_max=1 if waiting else None)
                self._renewed_at = started
                # After a long wait, only a renewal shows how much of the lease is left.
                for _ in range(_LATE_RENEWALS_MAX):
                    if time.monotonic() - self._renewed_at > self._ttl / 2:
                        self._renewed_at = time.monotonic()
                        calls.renew_lease(lease.lease_id, self._renewal(lease), timeout=_RESPONSE_SECONDS)
                return lease
            except AgwpError as error:
                conflict = error.reason in ("lease_held", _STALE)
                if time.monotonic() >= deadline or not (conflict or (waiting and _is_transient(error))):
                    raise
                if not self._transport.sleep(_RETRY_SECONDS if waiting else 0, self._breaker):
                    raise
                waiting = True

    def _undo_acquire(self) -> None:
        """An aborted request may have acquired the lease. Repeating the request returns that lease, or else a new one for a second."""
        with contextlib.suppress(AgwpError):
            request = self._request.model_copy(update={"wait_seconds": 0, "ttl_seconds": 1})
            self._release(self._client.acquire_lease(request, timeout=_RELEASE_TRY_SECONDS, tries_max=1))

    def _release(self, lease: Lease) -> AgwpError | None:
        deadline = time.monotonic() + _RELEASE_SECONDS
        while True:
            timeout = max(_RETRY_SECONDS, min(_RELEASE_TRY_SECONDS, deadline - time.monotonic()))
            try:
                self._client.release_lease(
                    lease.lease_id, holder=self._request.holder, fencing_token=lease.fencing_token, timeout=timeout, tries_max=1
                )
                return None
            except AgwpError as error:
                if not _is_transient(error) or time.monotonic() >= deadline or not self._transport.sleep(_RETRY_SECONDS):
                    return error

    def _renew(self) -> None:
        due = self._renewed_at + self._ttl / 3
        while not self._ended.wait(due - time.monotonic()):
            sent = time.monotonic()
            timeout = max(_RETRY_SECONDS, min(self._ttl / 3, self._seconds_left()))
            try:
                self._client.renew_lease(self.lease.lease_id, self._renewal(self.lease), timeout=timeout, tries_max=1)
                self._renewed_at, due = sent, sent + self._ttl / 3
            except AgwpError as error:
                if error.code in ("not_found", "failed_precondition"):
                    self._lose(str(error))
                elif not self._ended.is_set():
                    _log.warning("lease %s could not be renewed, retrying: %s", self.lease.lease_id, error)
                due = time.monotonic() + max(_RETRY_SECONDS, self._ttl / 10)

    def _watch(self) -> None:
        """Has its own thread, because a DNS lookup or a logger can block a renewal beyond its timeout."""
        while not self._ended.wait(self._seconds_left()):
            if self._seconds_left() <= 0:
                self._lose("the lease could not be renewed in time")

    def _lose(self, reason: str) -> None:
        if self._end(lost=True) and self._on_lost is not None:
            self._on_lost(reason)

    def _end(self, *, lost: bool) -> bool:
        """Returns False if the lease had already ended."""
        with self._ending:
            if self._ended.is_set():
                return False
            self._is_lost = lost
            self._ended.set()
            return True

    def _renewal(self, lease: Lease) -> RenewLeaseRequest:
        return RenewLeaseRequest(holder=self._request.holder, fencing_token=lease.fencing_token, ttl_seconds=self._ttl)

    def _seconds_left(self) -> float:
        return self._renewed_at + self._ttl - self._grace - time.monotonic()


def _is_transient(error: AgwpError) -> bool:
    return may_pass(error) or is_page_of_proxy(error)
