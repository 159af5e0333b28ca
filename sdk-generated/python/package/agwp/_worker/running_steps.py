"""Keeps the steps of one attempt from overlapping with the release of its claim or the report of its outcome."""

from __future__ import annotations

import threading
from collections.abc import Generator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import TYPE_CHECKING, Callable

from agwp._worker.lazy import Lazy

if TYPE_CHECKING:
    from agwp._worker.claim import Claim

# A lost claim does not notify the condition.
_CLAIM_CHECK_SECONDS = 0.1

_enclosing: ContextVar[tuple[object, ...]] = ContextVar("agwp_enclosing_steps", default=())


def is_inside_step() -> bool:
    return bool(_enclosing.get())


class RunningSteps:
    """Every wait ends when the claim is no longer held. Thread-safe."""

    _changed = Lazy(threading.Condition)

    def __init__(self, claim: Claim) -> None:
        self._claim = claim
        # The thread of each running step.
        self._steps: dict[object, int] = {}
        # The steps that cannot end before a wait does.
        self._blocked: list[object] = []
        self._releases = 0

    @property
    def is_idle(self) -> bool:
        return not self._steps and not self._releases

    @contextmanager
    def step(self) -> Generator[None, None, None]:
        """Marks a step as running. Does not wait, so an event loop can call it."""
        step = object()
        with self._changed:
            self._steps[step] = threading.get_ident()
        outer = _enclosing.get()
        _enclosing.set((*outer, step))
        try:
            yield
        finally:
            _enclosing.set(outer)
            with self._changed:
                del self._steps[step]
                self._changed.notify_all()

    @contextmanager
    def release(self) -> Generator[None, None, None]:
        """Waits for the other steps, and then marks a release as in flight."""
        with self._changed:
            blocked = [*_enclosing.get(), *(step for step, thread in self._steps.items() if thread == threading.get_ident())]
            self._blocked += blocked
            self._wait(lambda: self._steps.keys() <= set(self._blocked))
            self._releases += 1
        try:
            yield
        finally:
            with self._changed:
                for step in blocked:
                    self._blocked.remove(step)
                self._releases -= 1
                self._changed.notify_all()

    def await_releases(self) -> None:
        with self._changed:
            self._wait(lambda: not self._releases)

    def await_idle(self) -> None:
        if self.is_idle:
            return
        with self._changed:
            self._wait(lambda: self.is_idle)

    def _wait(self, condition: Callable[[], bool]) -> None:
        while not condition() and self._claim.is_held:
            self._changed.wait(_CLAIM_CHECK_SECONDS)
