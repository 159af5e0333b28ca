"""An event that is cheap enough to create for every job."""

from __future__ import annotations

import threading


class Latch:
    """Like ``threading.Event``, but it is set exactly once."""

    def __init__(self) -> None:
        self._unset = threading.Lock()
        self._unset.acquire()

    def set(self) -> None:
        self._unset.release()

    def wait(self, seconds: float = -1) -> bool:
        """Returns False after the timeout. By default there is none."""
        is_set = self._unset.acquire(timeout=seconds)
        if is_set:
            self._unset.release()
        return is_set
