"""Sizes the adaptive window: how many jobs a worker claims ahead."""

from __future__ import annotations

import math
import time
from typing import Callable

WINDOW_MAX = 1_000
_RUNS_MIN = 8
_LATEST_WEIGHT = 1 / 16
_WORK_AHEAD_SECONDS = 0.1
_DECAY_SECONDS = 0.5


class Window:
    """About 0.1 s of work, but no more jobs than the worker has recently run. Not thread-safe."""

    def __init__(self, concurrency: int, clock: Callable[[], float] = time.monotonic) -> None:
        self._work_ahead = concurrency * _WORK_AHEAD_SECONDS
        self._clock = clock
        self._mean: float | None = None
        self._runs = 0
        self._recent = 0.0
        self._recorded_at = clock()

    def record(self, seconds: float) -> None:
        """Counts a handler run of that duration."""
        now = self._clock()
        self._recent = self._recent_at(now) + 1
        self._recorded_at = now
        self._runs += 1
        self._mean = seconds if self._mean is None else self._mean + (seconds - self._mean) * _LATEST_WEIGHT

    def close(self) -> None:
        """Sets the size to 0 until enough handlers have run again."""
        self._runs = 0
        self._recent = 0.0

    def size(self) -> int:
        if self._runs < _RUNS_MIN or self._mean is None or self._mean >= _WORK_AHEAD_SECONDS:
            return 0
        return int(min(WINDOW_MAX, self._recent_at(self._clock()), self._work_ahead / self._mean if self._mean else WINDOW_MAX))

    def _recent_at(self, now: float) -> float:
        return self._recent * math.exp((self._recorded_at - now) / _DECAY_SECONDS)
