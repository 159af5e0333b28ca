"""Tells the server how a claim ended, and finds out when no answer comes."""

from __future__ import annotations

import base64
import contextlib
import enum
import hashlib
import logging
import random
import threading
import time
from typing import Callable, List, NamedTuple, Optional, Tuple, Union, cast

from agwp._client import Client
from agwp._errors import AccessRefused, AgwpError, LostClaim, is_page_of_proxy, may_pass, retry_after
from agwp._generated.messages import (
    ClaimNext,
    CompleteJobRequest,
    CompleteJobsRequest,
    FailJobRequest,
    FailJobsRequest,
    Job,
    JobCompletion,
    JobFailure,
    ReleaseJobRequest,
)
from agwp._outcome import Outcome, in_place_of, request_of
from agwp._results import JobResult
from agwp._states import JobState
from agwp._worker.claim import Claim
from agwp._worker.shared import CallsForMany

_log = logging.getLogger("agwp")
_TRY_FOR_SECONDS_MIN = 60.0
_PAUSE_SECONDS_MAX = 2.0
_FREE_KEY_SECONDS = 5.0
# The JSON of a report without its variable parts.
_ENTRY_BYTES = 256


class Result(enum.Enum):
    TAKEN = 1
    LOST = 2
    UNKNOWN = 3


class Report(NamedTuple):
    """What came of a report.

    Attributes:
        result: whether the server has it.
        outcome: the one that was reported: not the handler's when the server refused that.
        answer: the job in the response. None if the response omitted the job, or the result was found by reading the job.
    """

    result: Result
    outcome: Outcome
    answer: Optional[Job]


class Submission:
    """An outcome, the request that reports it, and the approximate ``size`` of that request in bytes."""

    def __init__(self, claim: Claim, outcome: Outcome, claim_next: Optional[ClaimNext]) -> None:
        self.claim = claim
        self.outcome = outcome
        self.claim_next = claim_next
        self.request = _request_for(claim, outcome, claim_next)
        self.size = _size_of(self.request)


class Reports:
    """When no answer comes it looks the job up: the report may have been taken, and reporting it again would then be refused; or it was
    not, and is sent again.
    """

    def __init__(self, client: Client, lease_seconds: int) -> None:
        self._client = client
        self._lease = lease_seconds
        self.given_up = threading.Event()
        self._calls_for_many = CallsForMany(lease_seconds)

    def report(self, submission: Submission, failed: Optional[AgwpError]) -> Report:
        """Reports one outcome. ``failed`` is the error that :meth:`try_batch` returned for it, which counts as the first try."""
        try:
            return self._report(submission.claim, submission.outcome, submission.claim_next, failed)
        finally:
            submission.claim.end()

    def try_batch(self, batch: List[Submission]) -> List[Union[Report, AgwpError, None]]:
        """Sends completions, or failures, in one request. Each that gets no :class:`Report` must be passed to :meth:`report`."""
        if len(batch) > 1 and not self._calls_for_many.are_tried():
            return [None] * len(batch)
        try:
            results = self._send_batch(batch)
        except AgwpError as failed:
            if may_pass(failed) or len(batch) == 1:
                return [failed] * len(batch)
            # One entry is malformed, or the server has no batch operations.
            _log.debug("%d reports are sent one by one: %s", len(batch), failed)
            self._calls_for_many.refused(failed)
            return [None] * len(batch)
        reports: List[Union[Report, AgwpError, None]] = []
        for submission, result in zip(batch, results):
            if result.error is None:
                submission.claim.end()
                reports.append(Report(Result.TAKEN, submission.outcome, result.job))
            else:
                # An unreachable database is no rejection of the report.
                reports.append(None if result.error.code == "unavailable" else result.error)
        return reports

    def _send_batch(self, batch: List[Submission]) -> List[JobResult]:
        first = batch[0].request
        if len(batch) == 1:
            job_id = batch[0].claim.job.job_id
            job = self._client.complete_job(job_id, first) if isinstance(first, CompleteJobRequest) else self._client.fail_job(job_id, first)
            return [JobResult(job, None, {})]
        if isinstance(first, CompleteJobRequest):
            completions = [JobCompletion(job_id=each.claim.job.job_id, completion=cast(CompleteJobRequest, each.request)) for each in batch]
            return self._client.complete_jobs(CompleteJobsRequest(completions=completions, omit_jobs=True)).results
        failures = [JobFailure(job_id=each.claim.job.job_id, failure=cast(FailJobRequest, each.request)) for each in batch]
        return self._client.fail_jobs(FailJobsRequest(failures=failures)).results

    def _report(self, claim: Claim, outcome: Outcome, claim_next: Optional[ClaimNext], failed: Optional[AgwpError]) -> Report:
        try:
            return self._send(claim, outcome, claim_next, failed)
        except AccessRefused as stranger:
            # It says nothing of the outcome: to report another one in its place would make a failure of a success.
            _log.warning("job %s: the server refuses this worker, its lease will run out: %s", claim.job.job_id, stranger)
            return Report(Result.UNKNOWN, outcome, None)
        except AgwpError as refused:
            # For example a result that is too large. Silence would leave the job to its lease.
            outcome = in_place_of(outcome, refused)
        try:
            return self._send(claim, outcome, claim_next, None)
        except AgwpError as refused_too:
            _log.warning("job %s: %s; its lease will run out: %s", claim.job.job_id, outcome.text, refused_too)
            return Report(Result.UNKNOWN, outcome, None)

    def _send(self, claim: Claim, outcome: Outcome, claim_next: Optional[ClaimNext], failed: Optional[AgwpError]) -> Report:
        request = _request_for(claim, outcome, claim_next)
        result, answer = self._complete(claim, request, failed) if isinstance(request, CompleteJobRequest) else self._fail(claim, request, failed)
        return Report(result, outcome, answer)

    def _complete(self, claim: Claim, request: CompleteJobRequest, failed: Optional[AgwpError]) -> Tuple[Result, Optional[Job]]:
        digest = None
        if request.attestation is not None:
            body = request.attestation.body
            digest = "sha256:" + hashlib.sha256(body if isinstance(body, bytes) else base64.b64decode(body)).hexdigest()

        def taken(now: Job) -> bool:
            return (
                now.state == JobState.SUCCEEDED
                and _is_of_holder(claim, now)
                and now.outcome == request.outcome.value
                and now.attestation_digest == digest
            )

        return self._until_known(claim, lambda: self._client.complete_job(claim.job.job_id, request), taken, failed)

    def _fail(self, claim: Claim, request: FailJobRequest, failed: Optional[AgwpError]) -> Tuple[Result, Optional[Job]]:
        def taken(now: Job) -> bool:
            return (
                now.state != JobState.CLAIMED
                and now.attempts == claim.job.attempts
                and now.last_error is not None
                and now.last_error.reason == request.reason
            )

        return self._until_known(claim, lambda: self._client.fail_job(claim.job.job_id, request), taken, failed)

    def free_key(self, claim: Claim) -> None:
        """Reports that the handler of a cancelled job has stopped. The server rejects the call, but frees a key that the queue has kept."""
        with contextlib.suppress(AgwpError):
            self._client.release_job(claim.job.job_id, worker=claim.label, fencing_token=claim.fencing_token, timeout=_FREE_KEY_SECONDS, tries_max=1)

    def release(self, claim: Claim, delay_seconds: Optional[int]) -> Result:
        request = ReleaseJobRequest(worker=claim.label, fencing_token=claim.fencing_token, delay_seconds=delay_seconds)

        def taken(now: Job) -> bool:
            return now.state == JobState.QUEUED and now.attempts == claim.job.attempts

        try:
            return self._until_known(claim, lambda: self._client.release_job(claim.job.job_id, request), taken)[0]
        except AgwpError as refused:
            _log.warning("job %s: its release was refused: %s", claim.job.job_id, refused)
            return Result.UNKNOWN
        finally:
            claim.end()

    def _until_known(
        self, claim: Claim, report: Callable[[], Job], was_taken: Callable[[Job], bool], first_error: Optional[AgwpError] = None
    ) -> Tuple[Result, Optional[Job]]:
        give_up = time.monotonic() + max(_TRY_FOR_SECONDS_MIN, self._lease)
        while True:
            try:
                if first_error is not None:
                    raise first_error
                return Result.TAKEN, report()
            except LostClaim:
                # An earlier try may have been taken, and a server of 1.0.0 refuses the repeat.
                return Result.TAKEN if self._look_up(claim, was_taken) else Result.LOST, None
            except AgwpError as failed:
                if not may_pass(failed) and not is_page_of_proxy(failed):
                    raise
                asked = retry_after(failed)
            first_error = None
            taken = self._look_up(claim, was_taken)
            if taken is not None:
                return Result.TAKEN if taken else Result.LOST, None
            if time.monotonic() > give_up or self.given_up.wait(asked + random.uniform(0.0, _PAUSE_SECONDS_MAX)):
                return Result.UNKNOWN, None

    def _look_up(self, claim: Claim, was_taken: Callable[[Job], bool]) -> Optional[bool]:
        """True or False when the job tells; None when it is held as before or cannot be read."""
        try:
            now = self._client.get_job(claim.job.job_id)
        except AgwpError:
            return None
        if now.state == JobState.CLAIMED and _is_of_holder(claim, now):
            return None
        return was_taken(now)


def _request_for(claim: Claim, outcome: Outcome, claim_next: Optional[ClaimNext]) -> Union[CompleteJobRequest, FailJobRequest]:
    request = request_of(outcome).model_copy(update={"worker": claim.label, "fencing_token": claim.fencing_token, "claim_next": claim_next})
    assert not isinstance(request, ReleaseJobRequest)
    return request


def _size_of(request: Union[CompleteJobRequest, FailJobRequest]) -> int:
    parts: List[object] = [request.claim_next and request.claim_next.queues]
    size = _ENTRY_BYTES + len(request.worker)
    if isinstance(request, CompleteJobRequest):
        parts += request.summary, request.result, request.log_url
        size += 0 if request.attestation is None else len(request.attestation.body) * 4 // 3
    else:
        parts += request.reason, request.message
    return size + len(ascii(parts))


def _is_of_holder(claim: Claim, now: Job) -> bool:
    # A label holds no bar, so what follows the last one is the label.
    return now.attempts == claim.job.attempts and now.claimed_by is not None and now.claimed_by.endswith("|" + claim.label)
