"""Stores the steps of a claimed job on the server."""

from __future__ import annotations

import random
import threading
from typing import TYPE_CHECKING, Callable, TypeVar

from agwp._client import strict
from agwp._errors import AgwpError, IgnoredFieldsError, InvalidStepError, LostClaim, is_page_of_proxy, may_pass, retry_after
from agwp._generated.messages import (
    EnqueueJobRequest,
    FindStepRequest,
    FindStepResponse,
    Job,
    SaveStepRequest,
    SaveStepResponse,
    Step,
    WaitInStepRequest,
)
from agwp._worker.steps import JobWaiting, stored_as_value

if TYPE_CHECKING:
    from agwp._worker.claim import Claim

T = TypeVar("T")

_FIRST_PAUSE_SECONDS = 0.1
_PAUSE_SECONDS_MAX = 2.0


class ServerSteps:
    """Retries transient failures for as long as the claim lasts. Thread-safe."""

    def __init__(self, claim: Claim) -> None:
        self._claim = claim
        # Held during a request that may release the claim.
        self._releasing = threading.Lock()

    def find(self, name: str) -> Step | None:
        return self._find(name, None).step

    def save(self, name: str, value: dict[str, object]) -> Step:
        request = SaveStepRequest(worker=self._claim.label, fencing_token=self._claim.fencing_token, name=name, value=value)
        return self._fenced(lambda: self._save(request)).step

    def children(self, name: str, jobs: list[EnqueueJobRequest]) -> list[Job]:
        request = SaveStepRequest(worker=self._claim.label, fencing_token=self._claim.fencing_token, name=name, jobs=jobs, wait=True)
        try:
            self._release_unless_done(lambda: self._save(request))
        except AgwpError as error:
            # The form of the name is already validated, so the name is that of a sleep or a signal.
            if any(each.field == "name" for each in error.field_errors):
                raise InvalidStepError(f"step {name!r} cannot be saved: {error}") from error
            raise
        page = self._find(name, None)
        if page.step is not None and not page.step.wait:
            raise stored_as_value(name)
        children = list(page.children)
        while page.next_page_token:
            page = self._find(name, page.next_page_token)
            children += page.children
        return children

    def wait(self, request: WaitInStepRequest) -> Step:
        client, job_id = strict(self._claim.client), self._claim.job.job_id
        return self._release_unless_done(lambda: self._retrying(lambda: client.wait_in_step(job_id, request, tries_max=1)))

    def _find(self, name: str, page_token: str | None) -> FindStepResponse:
        claim = self._claim
        request = FindStepRequest(worker=claim.label, fencing_token=claim.fencing_token, name=name, page_token=page_token)
        return self._fenced(lambda: self._retrying(lambda: claim.client.find_step(claim.job.job_id, request, tries_max=1)))

    def _save(self, request: SaveStepRequest) -> SaveStepResponse:
        return self._retrying(lambda: strict(self._claim.client).save_step(self._claim.job.job_id, request, tries_max=1))

    def _release_unless_done(self, send: Callable[[], SaveStepResponse]) -> Step:
        # The server rejects output after the release.
        self._claim.log.flush()
        return self._fenced(lambda: self._track_release(send))

    def _track_release(self, send: Callable[[], SaveStepResponse]) -> Step:
        with self._releasing:
            released = False
            self._claim.begin_wait()
            try:
                response = send()
                released = response.waiting
                return response.step
            except IgnoredFieldsError as applied:
                released = applied.result.waiting
                raise
            finally:
                self._claim.end_wait(released)

    def _fenced(self, call: Callable[[], T]) -> T:
        """Returns the result of the call only if the claim is still held afterwards."""
        try:
            result = call()
        except LostClaim as rejection:
            # A concurrent wait may be the cause, so its response decides.
            with self._releasing:
                self._claim.rejected(rejection)
            if self._claim.is_released:
                raise JobWaiting from None
            raise
        self._require_held()
        return result

    def _retrying(self, send: Callable[[], T]) -> T:
        pause = _FIRST_PAUSE_SECONDS
        while True:
            self._require_held()
            try:
                return send()
            except AgwpError as error:
                if not may_pass(error) and not is_page_of_proxy(error):
                    raise
                if self._claim.stopped.wait(retry_after(error) + random.uniform(pause / 2, pause)) and self._claim.is_held:
                    # The worker is shutting down.
                    raise
            self._claim.check_lease()
            pause = min(2 * pause, _PAUSE_SECONDS_MAX)

    def _require_held(self) -> None:
        if not self._claim.is_held:
            if self._claim.is_released:
                raise JobWaiting
            raise LostClaim(f"the claim is lost: {self._claim.why_lost or 'its handler has returned'}", code="not_found")
