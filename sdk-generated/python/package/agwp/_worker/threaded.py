"""The worker runtime over threads."""

from __future__ import annotations

import inspect
import logging
import os
import random
import re
import threading
import time
import uuid
from contextvars import Context, ContextVar, copy_context
from importlib import import_module
from types import TracebackType
from typing import Any, Callable, Dict, List, NoReturn, Optional, Sequence, Set, Tuple, Type

from agwp._client import BreakableCalls, Client, lenient, transport_of
from agwp._connection import Breaker
from agwp._errors import AbandonedHandlerError, AgwpError, UnfencedServer, is_page_of_proxy, may_pass, retry_after
from agwp._generated.messages import ClaimJobRequest, ClaimNext, Job, ReleaseJobRequest
from agwp._masking import log_failure, traceback_of
from agwp._outcome import Outcome, UnstorableResult, cut, invalid_result, is_retry, masked, request_of, snapshot
from agwp._server_limits import storable
from agwp._signals import SignalError
from agwp._throttle import UNREACHABLE, ThrottledWarning
from agwp._worker.claim import Claim, ClaimedJob, claim_of, steps_of
from agwp._worker.heartbeats import Heartbeats
from agwp._worker.last_words import tell_apart
from agwp._worker.report_queue import ReportQueue
from agwp._worker.reports import Report, Reports, Result, Submission
from agwp._worker.runner import HandlerRunner, Run
from agwp._worker.signals import on_shutdown_signal
from agwp._worker.slots import Slots
from agwp._worker.threads import Threads

_log = logging.getLogger("agwp")
# Whose thread this is. The task of an AsyncWorker's handler has it from the thread that begins it.
_working_for: ContextVar[Optional[Worker]] = ContextVar("agwp_worker", default=None)
_LABEL = re.compile(r"[A-Za-z0-9._:/@-]{1,128}")
_QUEUE = re.compile(r"[A-Za-z0-9._:-]{1,128}")
_QUEUES_MAX = 32
_LEASE_SECONDS_MAX = 86_400
_WAIT_SECONDS_MAX = 60
# A worker that does not let the server wait must not keep it busy.
_EMPTY_CLAIMS_APART_SECONDS_MIN = 0.1
_CONCURRENCY_MAX = 1_000
_PREFETCH_MAX = 1_000
_PENDING_REPORTS_MAX = 1_000
_UNAVAILABLE_PAUSE_SECONDS_MAX = 5.0
_RELEASE_WITHIN_SECONDS = 30.0
_NO_THREAD_PAUSE_SECONDS = 1.0
_SLOT_WAIT_SECONDS_MAX = 1.0
_QUIET_WAIT_SECONDS = 1.0
# Waits without an end cannot be interrupted by a signal on every platform.
_SIGNAL_SECONDS = 0.5
_DISCARDED = "job %s: the outcome was discarded, because the handler may have stopped early for the shutdown; the job will run again"


class HandBack(Exception):
    """The handler could not go on, for no fault of its job."""


class WorkerListener:
    """Hears what a worker does, for logs and progress lines. Called on the worker's threads; be quick and do not raise."""

    def claimed(self, job: Job) -> None:
        """A job was claimed and its handler begins."""

    def reported(self, job: Job, outcome: Outcome) -> None:
        """The server has taken the outcome: the handler's, or ``invalid_result`` or ``outcome_refused`` if the server rejected that."""

    def released(self, job: Job) -> None:
        """The claim went back unused, since the worker drains, the handler postponed the job, or the job waits in a step."""

    def lost(self, job: Job, why: str) -> None:
        """The claim was lost or the job timed out, so the handler was stopped and nothing is reported; ``why`` in words."""

    def unknown(self, job: Job, outcome: Outcome) -> None:
        """No answer to the outcome, so whether the server has it is not known; the lease will tell.

        Where a close has told this and the answer comes after all, :meth:`reported` or :meth:`lost` follows.
        """

    def unavailable(self, problem: AgwpError) -> None:
        """The server cannot be reached for a claim; the worker tries again."""


class Worker:
    """Claims jobs and runs a handler for each on a thread of its own, heartbeats meanwhile and reports how it ended.

    When the server says that a claim is lost, or its lease has run out while the server could not be reached, the handler is told to stop
    (:attr:`ClaimedJob.stopped`) and nothing is reported. Whatever a handler raises becomes ``fail`` with the exception as its message. A
    worker that is closed claims no more, gives its handlers a grace time, then tells them to stop and hands their claims back. It still
    reports the result of a handler that never saw that request. Use it in a ``with`` statement, which closes it. Threads may share it; it runs once.

    Args:
        client: the client of the server; several workers may share one.
        label: names this worker beside others of the same principal, 1 to 128 characters of ``A-Z a-z 0-9 . _ : / @ -``; two that run at
            once need different ones.
        queues: 1 to 32 queue names.
        handler: takes a :class:`ClaimedJob` and returns an :class:`Outcome`. A :class:`Router` is such a handler.
        lease_seconds: how long a claim is held without a heartbeat; one is sent at each third of it. 1..86400. Defaults to 60.
        wait_seconds: how long the server holds a claim open while there is no job. 0..60. Defaults to 20.
        concurrency: how many jobs run concurrently. 1..1000. Defaults to 1.
        prefetch: how many claimed jobs may wait for a free slot. Their leases are renewed, and :meth:`stop` and :meth:`close` release them
            immediately. 0..1000. Defaults to None, which is adaptive: about 0.1 seconds of work, and no job if the handlers are slower.
        max_pending_reports: how many outcomes may await the server's acknowledgement without occupying a slot. They are sent in batches,
            and :meth:`close` flushes them. 0..1000. Defaults to None, which is adaptive: only the outcomes of quick handlers free their slots.
        grace: seconds :meth:`close` lets handlers run before it tells them to stop. 0 or more. Defaults to 10.
        require_fencing: works only on servers that say they check fencing tokens: on another the
            worker hands back what it was given and :meth:`run` raises :class:`UnfencedServer`. Defaults to False: the token is sent anyhow.
        listener: who hears what the worker does. Defaults to nobody.
        log_stack_traces: whether a handler's exception is written to the job's log, with its traceback and causes. Defaults to True.
        max_abandoned_handlers: how many handlers may keep running without a slot. A handler is abandoned if it is still running 5 seconds
            after its job timed out or its claim was lost. It keeps its thread, :meth:`close` does not wait for it, and :meth:`run` finally
            raises :class:`AbandonedHandlerError`. 0..1000. Defaults to 0.

    Raises ``ValueError`` when an argument is out of its range.
    """

    def __init__(
        self,
        client: Client,
        label: str,
        queues: Sequence[str],
        handler: Callable[[ClaimedJob], Outcome],
        *,
        lease_seconds: int = 60,
        wait_seconds: int = 20,
        concurrency: int = 1,
        prefetch: Optional[int] = None,
        max_pending_reports: Optional[int] = None,
        grace: float = 10.0,
        require_fencing: bool = False,
        listener: Optional[WorkerListener] = None,
        log_stack_traces: bool = True,
        max_abandoned_handlers: int = 0,
    ) -> None:
        if isinstance(queues, str):
            raise ValueError("queues must be a list of names, got one string")
        _require(_LABEL.fullmatch(label), f"label must be 1..128 characters of A-Z a-z 0-9 . _ : / @ -, got {label!r}")
        _require(1 <= len(queues) <= _QUEUES_MAX, f"there must be 1..{_QUEUES_MAX} queues, got {len(queues)}")
        for queue in queues:
            _require(_QUEUE.fullmatch(queue), f"a queue must be 1..128 characters of A-Z a-z 0-9 . _ : -, got {queue!r}")
        _in_range("lease_seconds", lease_seconds, 1, _LEASE_SECONDS_MAX)
        _in_range("wait_seconds", wait_seconds, 0, _WAIT_SECONDS_MAX)
        _in_range("concurrency", concurrency, 1, _CONCURRENCY_MAX)
        _in_range("prefetch", 0 if prefetch is None else prefetch, 0, _PREFETCH_MAX)
        _in_range("max_pending_reports", 0 if max_pending_reports is None else max_pending_reports, 0, _PENDING_REPORTS_MAX)
        _in_range("max_abandoned_handlers", max_abandoned_handlers, 0, _CONCURRENCY_MAX)
        _require(not is_async(handler), "the handler is async: use an AsyncWorker")
        _require(not inspect.iscoroutinefunction(client.close), "the client is an AsyncClient: use a Client, or an AsyncWorker")
        _require(grace >= 0, f"grace must not be negative, got {grace}")
        self._client = client = lenient(client)
        self._label = label
        self._queues = list(queues)
        self._handler = handler
        self._lease = lease_seconds
        self._wait = wait_seconds
        self._is_prefetch_adaptive = prefetch is None
        self._grace = min(grace, threading.TIMEOUT_MAX)
        self._require_fencing = require_fencing
        self._listener = listener or WorkerListener()
        self._log_stack_traces = log_stack_traces
        self._unreachable = ThrottledWarning(UNREACHABLE)
        self._heartbeats = Heartbeats(client, lease_seconds, self._unreachable)
        self._reports = Reports(client, lease_seconds)
        self._threads = Threads(lambda: _working_for.set(self))
        self._runner = HandlerRunner(self._outcome, max_abandoned_handlers, self._threads)
        self._slots = Slots(concurrency, prefetch, max_pending_reports, self._work, self._threads)
        self._report_queue = ReportQueue(self._reports, self._acknowledged, self._threads)
        self._claim_call = Breaker()
        self._claiming = BreakableCalls(client, self._claim_call)
        self._changed = threading.Condition()
        self._claimer: Optional[threading.Thread] = None
        self._runs_in: Optional[int] = None
        # The claims whose handlers have neither returned nor been abandoned. This set and the dict are changed without a lock: iterate over copies.
        self._handling: Set[Claim] = set()
        self._unanswered: Dict[Claim, Outcome] = {}
        self._closing = False
        self._was_answered = False
        self._draining = False
        self._stops_when_empty = False
        self._error: Optional[BaseException] = None

    def run(self) -> None:
        """Claims and works until :meth:`stop` or :meth:`close`; handlers that run then go on until :meth:`close`.

        Raises :class:`AgwpError` when the server refuses the claims themselves, as :class:`AccessRefused` when it refuses the token, and
        :class:`UnfencedServer` when fencing is required and the server does not check it. It logs these errors too. After :meth:`stop`, raises
        :class:`AbandonedHandlerError` if the worker has ever abandoned a handler.
        """
        _import_what_jobs_need()
        with self._changed:
            if self._claimer is not None:
                raise RuntimeError("a worker runs once; make another")
            self._runs_in = os.getpid()
            # A thread of its own: so a signal handler that calls stop() finds no lock held by the thread it interrupted.
            self._claimer = threading.Thread(target=self._claim_until_closed, name="agwp-claims", daemon=True)
            self._claimer.start()
        while self._claimer.is_alive():
            self._claimer.join(_SIGNAL_SECONDS)
        if self._error is not None:
            raise self._error
        require_none_abandoned(self)

    def run_until_signal(self) -> None:
        """Runs until SIGTERM, SIGINT or :meth:`stop`, then drains as :meth:`close` does and restores the previous signal handlers.

        Further signals do not shorten the drain. Raises the errors of :meth:`run` after the drain, and ``ValueError`` outside the main thread.
        """
        with on_shutdown_signal(self.stop), self:
            self.run()
        require_none_abandoned(self)

    def stop(self) -> None:
        """Claims no more, so that :meth:`run` returns. Does not wait: a signal handler may call it."""
        # At once: the report of a handler that has called this is to ask for no next job.
        self._closing = True
        try:
            threading.Thread(target=self._stop, name="agwp-stop", daemon=True).start()
        except RuntimeError:  # The system gives no thread.
            self._stop()

    def close(self) -> None:
        """Claims no more; waits for running handlers for the grace time, then tells them to stop and hands their claims back.

        It waits without a limit for handlers that keep running, and renews their leases. An outcome that is not acknowledged within
        30 seconds after the last handler has returned is told to the listener as ``unknown``; this waits a second
        for the listener, and a hook of ``atexit`` until 10 have passed, which a close from such a hook or in a fork may not get.
        Called by a handler or a listener of this worker it does not wait, which would be for itself.
        In a process that was forked while it ran it does nothing, and neither does :meth:`stop`.
        """
        if self._is_inherited():
            return
        self._stop()
        if _working_for.get() is self:
            threading.Thread(target=Context().run, args=(self.close,), name="agwp-close", daemon=False).start()
            return
        in_time = False
        try:
            with self._changed:
                claimer = self._claimer
            in_time = self._slots.await_drained(self._grace)
        finally:
            if not in_time:
                end_grace(self)
        self._await_handlers()
        give_up = time.monotonic() + _RELEASE_WITHIN_SECONDS
        self._slots.await_drained(_RELEASE_WITHIN_SECONDS)
        if claimer is not None:
            claimer.join(max(0.0, give_up - time.monotonic()))
        self._tell_unanswered()
        self._reports.given_up.set()

    def __enter__(self) -> "Worker":
        return self

    def __exit__(self, kind: Optional[Type[BaseException]], error: Optional[BaseException], trace: Optional[TracebackType]) -> None:
        self.close()

    def _await_handlers(self) -> None:
        with self._changed:
            if self._changed.wait_for(lambda: not self._handling, _QUIET_WAIT_SECONDS):
                return
        _log.warning("worker %s is waiting for handlers that are still running after the grace period: %s", self._label, self._jobs_in_handlers())
        try:
            with self._changed:
                self._changed.wait_for(lambda: not self._handling)
        finally:
            log_left_running(self)

    def _jobs_in_handlers(self) -> str:
        return ", ".join(f"job {claim.job.job_id}" for claim in self._handling.copy())

    def _tell_unanswered(self) -> None:
        """Of the reports that have no answer yet, since the program may end before they have."""
        unanswered = {claim: outcome for claim in self._unanswered.copy() if (outcome := self._unanswered.pop(claim, None)) is not None}
        if not unanswered:
            return

        def tell() -> None:
            _working_for.set(self)
            for claim, outcome in unanswered.items():
                self._tell("unknown", claim.job, outcome)

        tell_apart(tell)

    def _is_inherited(self) -> bool:
        """Its threads are the parent's alone, and the socket of its claim is the parent's too."""
        return self._runs_in not in (None, os.getpid())

    def _stop(self) -> None:
        if self._is_inherited():
            return
        self._closing = True
        self._claim_call.break_off()
        self._release_in_background(self._slots.close())

    def _release_in_background(self, claims: List[Claim]) -> None:
        if claims:
            self._threads.start_or_call("agwp-release", lambda: self._release_unstarted(claims))

    def _release_unstarted(self, claims: List[Claim]) -> None:
        """Releases claims that the slots have returned."""

        def release(claim: Claim) -> None:
            try:
                self._release(claim)
            finally:
                self._slots.released()

        self._threads.for_each("agwp-release", release, claims)

    def _claim_until_closed(self) -> None:
        _working_for.set(self)
        try:
            backlog = False
            while not self._closing and (demand := self._slots.await_demand(backlog)):
                next_at = time.monotonic() + _EMPTY_CLAIMS_APART_SECONDS_MIN
                claims = self._claims(self._request(str(uuid.uuid4()), self._wait, demand.jobs, demand.jobs_ahead))
                backlog = len(claims) > demand.jobs
                if claims:
                    self._start(claims, backlog)
                # A job that was held during the claim may have enqueued or unblocked another.
                elif self._stops_when_empty and demand.is_idle:
                    return
                elif demand.jobs:
                    self._claim_call.broken.wait(next_at - time.monotonic())
        except BaseException as error:  # run() raises it on the caller's thread.
            self._error = error
            details = f" ({error.code}, HTTP {error.status})" if isinstance(error, AgwpError) else ""
            _log.error("worker %s stopped: %s%s", self._label, error, details)
            self._release_in_background(self._slots.close())

    def _start(self, claims: List[Claim], some_may_wait: bool) -> None:
        rejected = self._slots.add(claims)
        if some_may_wait and self._is_prefetch_adaptive:
            received = claims[-1].received_at
            alarms = transport_of(self._client).alarms
            alarms.at(received + _SLOT_WAIT_SECONDS_MAX, lambda: self._release_in_background(self._slots.expire(received)))
        if rejected:
            self._release_unstarted(rejected)
            self._claim_call.broken.wait(_NO_THREAD_PAUSE_SECONDS)

    def _request(self, request_id: Optional[str], wait_seconds: int, jobs: int = 1, jobs_ahead: int = 0) -> ClaimJobRequest:
        return ClaimJobRequest(
            queues=self._queues,
            worker=self._label,
            lease_seconds=self._lease,
            wait_seconds=wait_seconds,
            max_jobs=jobs or None,
            max_jobs_ahead=jobs_ahead or None,
            request_id=request_id,
        )

    def _claims(self, request: ClaimJobRequest, first_sent: Optional[float] = None) -> List[Claim]:
        """Repeats one claim request until it is answered: an answer that was lost must not strand the jobs in it.

        ``first_sent`` is when they may have been given first; None: by this call.
        """
        while not self._closing:
            first_sent = first_sent or time.monotonic()
            try:
                # Only the call that waits for jobs is broken off.
                answer = (self._claiming if request.wait_seconds else self._client).claim_job(request)
            except AgwpError as problem:
                if self._closing:
                    break
                # A proxy has no route while its servers are replaced; before the first answer the URL is more likely wrong.
                if not may_pass(problem) and not (self._was_answered and is_page_of_proxy(problem)):
                    raise
                self._unreachable.log(problem)
                self._tell("unavailable", problem)
                self._claim_call.broken.wait(retry_after(problem) + random.uniform(0.0, _UNAVAILABLE_PAUSE_SECONDS_MAX))
                continue
            self._was_answered = True
            late = self._is_late(first_sent, request.wait_seconds or 0)
            claims = [self._hold(job, late) for job in answer.jobs]
            if self._require_fencing and answer.fencing_enforced is not True:
                self._release_all(claims)
                raise UnfencedServer()
            return claims
        if first_sent is not None:
            self._take_back(request)
        return []

    def _is_late(self, sent: float, wait_seconds: int) -> bool:
        # A job may be given at the start of a wait as well as at its end, so no wait excuses more than half of the lease.
        return time.monotonic() - sent > min(wait_seconds + self._lease / 3, self._lease / 2)

    def _take_back(self, request: ClaimJobRequest) -> None:
        # The claim that was broken off may have been given jobs. Asked again under its id the server names them.
        try:
            answer = self._client.claim_job(self._request(request.request_id, 0))
        except AgwpError as unreachable:
            _log.debug("could not ask for the jobs of the last claim, their leases will run out: %s", unreachable)
            return
        self._release_all([self._hold(job, False) for job in answer.jobs])

    def _release_all(self, claims: List[Claim]) -> None:
        self._threads.for_each("agwp-release", self._release, claims)

    def _hold(self, job: Job, late: bool) -> Claim:
        claim = Claim(self._client, job, self._label, self._lease, self._heartbeats)
        claim.start(late)
        return claim

    def _work(self, claim: Claim) -> Optional[Claim]:
        """The claim that the report of this one was given; None for none."""
        if not claim.may_start() or self._closing:
            # For a lost claim, this only notifies the listener.
            self._release(claim)
            return None
        self._tell("claimed", claim.job)
        run = self._run_handler(claim)
        if run is not None and run.abandoned:
            # The handler is still running, so the job's concurrency key is not freed.
            self._tell("lost", claim.job, claim.why_lost)
        elif run is None or (outcome := run.outcome) is None or (self._draining and is_retry(outcome)):
            self._release(claim)
        elif self._draining and claim.stopped.observed:
            if not claim.is_lost and not claim.is_released:
                _log.warning(_DISCARDED, claim.job.job_id)
            self._release(claim)
        elif isinstance(request := request_of(outcome), ReleaseJobRequest):
            self._release(claim, request.delay_seconds)
        elif not claim.begin_end():
            self._end_unreported(claim)
        else:
            return self._report(claim, outcome)
        return None

    def _run_handler(self, claim: Claim) -> Optional[Run]:
        self._handling.add(claim)
        try:
            # One that a report was given may not have been among those that end_grace has told.
            if self._draining:
                return None
            started = time.monotonic()
            run = self._runner.run(claim)
            self._slots.record_run(time.monotonic() - started)
            return run
        finally:
            self._handling.remove(claim)
            if self._closing:
                with self._changed:
                    self._changed.notify_all()

    def _report(self, claim: Claim, outcome: Outcome) -> Optional[Claim]:
        self._unanswered[claim] = outcome
        claim.log.close()
        if not claim.is_last_attempt and self._slots.reserve_report():
            try:
                # The next handler may reuse parts of the result before this report is sent.
                submission = Submission(claim, snapshot(outcome), None)
            except BaseException:
                self._slots.acknowledged(1)
                raise
            self._report_queue.add(submission)
            return None
        claim_next = None
        if not self._closing and self._slots.needs_next_job():
            claim_next = ClaimNext(queues=self._queues, lease_seconds=self._lease, request_id=str(uuid.uuid4()))
        sent = time.monotonic()
        report = self._report_queue.report(Submission(claim, outcome, claim_next))
        self._tell_result(claim, report)
        return None if claim_next is None else self._given(claim_next, report.answer, sent)

    def _acknowledged(self, reports: List[Tuple[Claim, Report]]) -> None:
        for claim, report in reports:
            try:
                self._tell_result(claim, report)
            except BaseException:  # noqa: BLE001 - The other reports of the batch must finish too.
                _log.exception("job %s: the listener failed", claim.job.job_id)
        self._slots.acknowledged(len(reports))

    def _tell_result(self, claim: Claim, report: Report) -> None:
        was_told = self._unanswered.pop(claim, None) is None
        if report.result is Result.TAKEN:
            self._tell("reported", claim.job, report.outcome)
        elif report.result is Result.LOST:
            self._tell("lost", claim.job, "the server refused its outcome: the claim was lost before")
        elif not was_told:
            self._tell("unknown", claim.job, report.outcome)

    def _given(self, claim_next: ClaimNext, answer: Optional[Job], sent: float) -> Optional[Claim]:
        """When nobody heard the answer to a report the job is asked for under the same id, which claims one if the report did not."""
        try:
            if answer is None:
                given = self._claims(self._request(claim_next.request_id, 0), sent)
            else:
                # Every server that returns a next job checks fencing tokens, so require_fencing needs no check here.
                given = [self._hold(answer.next_job, self._is_late(sent, 0))] if answer.next_job else []
        except (AgwpError, UnfencedServer) as refused:
            _log.debug("the claims are refused, as the next one of run() will hear too: %s", refused)
            return None
        if given and self._closing:
            self._release(given[0])
            return None
        return given[0] if given else None

    def _outcome(self, claim: Claim) -> Optional[Outcome]:
        """None when the claim is to be handed back."""
        process = os.getpid()
        job = ClaimedJob(claim)
        try:
            # The next job may have this thread, and is not to find the variables of this one.
            returned = copy_context().run(self._handler, job)
            if os.getpid() != process:
                _end_child(SystemExit())
            outcome = as_outcome(returned)
        except HandBack:
            return None
        except BaseException as raised:  # The worker's boundary: it ends the attempt, never this thread, and never in silence.
            if os.getpid() != process:
                _end_child(raised)
            if claim.stopped.requested:
                _log.debug("job %s: the handler stopped with %s", claim.job.job_id, type(raised).__name__)
            else:
                log_failure(f"job {claim.job.job_id}: the handler failed", raised, claim.mask)
                if self._log_stack_traces:
                    job.log.write(f"\nThe handler failed:\n{claim.mask(traceback_of(raised))}")
            outcome = outcome_of_error(raised, claim)
        return storable(final_outcome(job, outcome))

    def _end_unreported(self, claim: Claim) -> None:
        if claim.is_released:
            self._tell("released", claim.job)
            return
        self._tell("lost", claim.job, claim.why_lost)
        if claim.was_cancelled and claim.job.concurrency_key is not None:
            self._reports.free_key(claim)

    def _release(self, claim: Claim, delay_seconds: Optional[int] = None) -> None:
        if not claim.begin_end():
            self._end_unreported(claim)
            return
        claim.log.close()
        result = self._reports.release(claim, delay_seconds)
        if result is Result.TAKEN:
            self._tell("released", claim.job)
        elif result is Result.LOST:
            self._tell("lost", claim.job, "the server refused the release: the claim was lost before")
        else:
            _log.warning("job %s: no answer to its release, its lease will run out", claim.job.job_id)

    def _tell(self, what: str, *about: Any) -> None:
        try:
            getattr(self._listener, what)(*about)
        except Exception:  # A listener is no reason to leave a job unreported.
            _log.exception("the listener raised on %s", what)


def _import_what_jobs_need() -> None:
    """Not at its first use: by then a handler may have taken all file descriptors, or a deployment have removed the files."""
    models = ("agwp._generated.models.heartbeat_jobs_request", "agwp._generated.models.append_job_log_response")
    for module in ("agwp._generated.parameters", *models):
        import_module(module)


def end_grace(worker: Worker) -> None:
    """Tells its handlers to stop; their claims are handed back, unless they finish undisturbed."""
    worker._draining = True  # pyright: ignore[reportPrivateUsage]  # Hidden from users, not from its own module.
    for claim in worker._slots.busy():  # pyright: ignore[reportPrivateUsage]
        claim.stop_handler()


def require_none_abandoned(worker: Worker) -> None:
    if worker._runner.has_abandoned:  # pyright: ignore[reportPrivateUsage]
        raise AbandonedHandlerError("the worker abandoned a handler that kept running after its cancellation")


def log_left_running(worker: Worker) -> None:
    """Names the jobs whose handlers an interrupted close leaves running, if any."""
    if jobs := worker._jobs_in_handlers():  # pyright: ignore[reportPrivateUsage]
        _log.error("the shutdown was interrupted, so handlers that are still running were abandoned: %s", jobs)


def stop_when_empty(worker: Worker) -> None:
    """Makes :meth:`Worker.run` return when the worker is idle and no job becomes claimable within a second."""
    worker._stops_when_empty = True  # pyright: ignore[reportPrivateUsage]
    worker._wait = 1  # pyright: ignore[reportPrivateUsage]


def tell_unanswered(worker: Worker) -> None:
    """For who cannot wait for the end of its close."""
    worker._tell_unanswered()  # pyright: ignore[reportPrivateUsage]


def _end_child(raised: BaseException) -> NoReturn:
    """One that a handler has forked has the token of the claim too, and must not report with it."""
    status = raised.code or 0 if isinstance(raised, SystemExit) else raised
    if not isinstance(status, int):
        _log.warning("a process that a handler has forked failed", exc_info=raised)
    os._exit(status if isinstance(status, int) else 1)


def _words_of(raised: BaseException) -> str:
    try:
        return str(raised)
    except Exception:  # Its __str__ is the handler's code too.
        return "it has no words"


def is_async(function: object) -> bool:
    """Also detects an object with an ``async def __call__``, such as an :class:`AsyncRouter`."""
    return inspect.iscoroutinefunction(function) or inspect.iscoroutinefunction(getattr(type(function), "__call__", None))


def outcome_of_error(raised: BaseException, claim: Claim) -> Outcome:
    message = claim.mask(_words_of(raised))
    if isinstance(raised, UnstorableResult):
        return invalid_result(message)
    if isinstance(raised, SignalError):
        return Outcome.dead(raised.reason, cut(message))
    return Outcome.retry("handler_failed", cut(f"{type(raised).__name__}: {message}"))


def final_outcome(job: ClaimedJob, outcome: Outcome) -> Outcome:
    """Waits for the job's running steps, applies a fatal step error, and masks secrets."""
    return masked(steps_of(job).finish(outcome), claim_of(job).mask)


def as_outcome(returned: object) -> Outcome:
    if isinstance(returned, Outcome):
        return returned
    return Outcome.retry("no_outcome", f"the handler returned {type(returned).__name__}, not an Outcome")


def _in_range(name: str, value: object, least: int, most: int) -> None:
    _require(isinstance(value, int) and least <= value <= most, f"{name} must be {least}..{most}, got {value!r}")


def _require(holds: object, otherwise: str) -> None:
    if not holds:
        raise ValueError(otherwise)
