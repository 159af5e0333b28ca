"""Detects the open Django transactions of the calling thread, without importing Django."""

from __future__ import annotations

import sys
from typing import Any


def require_no_transaction(step_name: str) -> None:
    """Raises ``RuntimeError`` inside a transaction, because its rollback would undo the step's work but not the saved step."""
    for connection in connections_in_transaction():
        if not is_test_transaction(connection):
            raise RuntimeError(
                f"step {step_name!r} cannot run inside a transaction of the database {connection.alias!r}, because the step would stay saved "
                "after a rollback; keep autocommit on, and put transaction.atomic() inside the step's function"
            )


def connections_in_transaction() -> list[Any]:
    """Returns this thread's Django connections that are in ``atomic`` or have autocommit off. Opens no connection."""
    connections = getattr(sys.modules.get("django.db"), "connections", None)
    if connections is None or not sys.modules["django.conf"].settings.configured:
        return []
    return [each for each in connections.all(initialized_only=True) if each.connection is not None and (each.in_atomic_block or not each.autocommit)]


def is_test_transaction(connection: Any) -> bool:
    """Returns whether the connection is only in the ``atomic`` blocks with which Django's ``TestCase`` wraps a test."""
    return bool(connection.atomic_blocks) and getattr(connection.atomic_blocks[-1], "_from_testcase", False)
