"""Detects a server without batch operations."""

from __future__ import annotations

import time

from agwp._errors import AgwpError, is_of_no_operation

_LEASES_WITHOUT = 2


class CallsForMany:
    """Whether a call for many is worth a try. A 1.0.0 server has none; after two leases it may have been upgraded."""

    def __init__(self, lease_seconds: int) -> None:
        self._without = _LEASES_WITHOUT * lease_seconds
        self._again = time.monotonic()

    def are_tried(self) -> bool:
        return time.monotonic() >= self._again

    def refused(self, refusal: AgwpError) -> None:
        if is_of_no_operation(refusal):
            self._again = time.monotonic() + self._without
