"""What a listener is to hear though the program may end next."""

from __future__ import annotations

import atexit
import threading
import time
from contextvars import copy_context
from typing import Callable

TELL_WITHIN_SECONDS = 1.0
_AT_EXIT_SECONDS = 10.0


def tell_apart(tell: Callable[[], None]) -> None:
    """On a thread, since the caller may hold a lock that the listener takes. The end of the program waits for it too, but not for ever."""
    teller = threading.Thread(target=tell, name="agwp-unknown", daemon=True)
    try:
        teller.start()
    except RuntimeError:  # The system gives no thread.
        copy_context().run(tell)
        return
    # From now, so that the waits of several workers do not add up.
    until = time.monotonic() + _AT_EXIT_SECONDS
    at_exit = atexit.register(lambda: teller.join(until - time.monotonic()))
    teller.join(TELL_WITHIN_SECONDS)
    if not teller.is_alive():
        atexit.unregister(at_exit)
