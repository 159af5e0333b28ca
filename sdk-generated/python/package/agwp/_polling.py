"""The schedule of the long polls that wait for a job."""

from __future__ import annotations

import time

from agwp._errors import AgwpError, is_page_of_proxy, may_pass
from agwp._throttle import UNREACHABLE, ThrottledWarning

# Proxies commonly close a request after 30 or 60 seconds.
_WAIT_SECONDS_MAX = 20
# A server can respond early, for example when it shuts down.
_INTERVAL_SECONDS_MIN = 1.0


class PollSchedule:
    def __init__(self, timeout: float) -> None:
        if not timeout >= 0:
            raise ValueError(f"timeout must be 0 or more, got {timeout}")
        self._started = time.monotonic()
        self._deadline = self._started + timeout
        self._unreachable = ThrottledWarning(UNREACHABLE)

    def start_poll(self) -> int:
        """Returns the ``wait_seconds`` of a poll that starts now."""
        self._started = time.monotonic()
        return round(max(0.0, min(_WAIT_SECONDS_MAX, self._deadline - self._started)))

    def pause(self) -> float | None:
        """Returns the seconds until the next poll, or None if the timeout has expired."""
        now = time.monotonic()
        return None if now >= self._deadline else max(0.0, min(self._started + _INTERVAL_SECONDS_MIN, self._deadline) - now)

    def pause_after(self, error: AgwpError) -> float | None:
        """As :meth:`pause` after a failed poll. Also returns None if the error is permanent."""
        # A proxy has no route while its servers are replaced.
        pause = self.pause() if may_pass(error) or is_page_of_proxy(error) else None
        if pause is not None:
            self._unreachable.log(error)
        return pause
