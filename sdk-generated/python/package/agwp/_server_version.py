"""Rejects the calls that need a newer server."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any, Callable, NamedTuple, Optional, cast

from agwp._call import Call
from agwp._errors import SERVER_TOO_OLD, AgwpError

_VERSION_MIN = (1, 10)
# The operations that work with a 1.0.0 server.
_CORE = ("claimJob", "heartbeatJob", "heartbeatJobs", "completeJob", "completeJobs", "failJob", "failJobs", "releaseJob", "getJob")
# A 1.0.0 server ignores these fields of core operations.
_NEWER_FIELDS = {"releaseJob": "delay_seconds", "getJob": "wait_seconds"}


class Response(NamedTuple):
    status: int
    headers: Mapping[str, str]
    body: bytes

    def json_object(self) -> dict[str, Any]:
        """Returns the body as a JSON object. It is empty for any other body, such as a proxy's error page."""
        try:
            parsed = json.loads(self.body)
        except (ValueError, RecursionError):
            return {}
        return cast("dict[str, Any]", parsed) if isinstance(parsed, dict) else {}


# Sends ``GET /`` once. Returns None if there is no response.
Probe = Callable[[], Optional[Response]]


def is_core(call: Call[Any]) -> bool:
    """Returns whether a 1.0.0 server supports the call."""
    field = _NEWER_FIELDS.get(call.operation)
    return call.operation in _CORE and not (field and getattr(call.body or call.parameters, field, None))


class ServerVersionCheck:
    """What one client knows about its server's version. Threads share it without a lock: a race costs only an extra probe."""

    def __init__(self) -> None:
        self._supported = False
        self._too_old = False

    def before(self, call: Call[Any], probe: Probe) -> None:
        """Raises if the server was too old for the call, and has not been upgraded."""
        if self._too_old and not is_core(call) and (version := self._old_version(probe)):
            raise _too_old(call, version)

    def after(self, call: Call[Any], response: Response, probe: Probe) -> None:
        """Raises if the response came from a server that is too old for the call."""
        status, headers, _ = response
        # Every AGWP server sends the first header, and a 2.x server also sends the second.
        if "X-Request-Id" not in headers or "Agwp-Version" in headers or status in (401, 403, 429) or status >= 500:
            return
        if (status != 400 and is_core(call)) or not (version := self._old_version(probe)):
            return
        note = ""
        if status < 300 and call.method != "GET":
            note = "The server applied the request, and ignored any field that it does not know."
        elif status == 400:
            note = str(response.json_object().get("detail") or "")
        raise _too_old(call, version, note, headers["X-Request-Id"])

    def _old_version(self, probe: Probe) -> str | None:
        """Returns the server's version if it is too old, and None if it is supported or unknown."""
        response = None if self._supported else probe()
        if response is None or response.status == 429 or response.status >= 500:
            return None
        version = _old_version_in(response)
        if version is None:
            self._supported = True
        else:
            self._too_old = True
        return version


def _old_version_in(response: Response) -> str | None:
    fields = response.json_object()
    # These servers have no root resource.
    if response.status == 404 and fields.get("code") == "not_found":
        return "older than 1.6.0"
    version = str(fields.get("version"))
    numbers = re.match(r"([0-9]{1,9})\.([0-9]{1,9})", version)
    return version if numbers and (int(numbers[1]), int(numbers[2])) < _VERSION_MIN else None


def _too_old(call: Call[Any], version: str, note: str = "", request_id: str | None = None) -> AgwpError:
    detail = f"{call.operation} needs AGWP server 1.10.0 or later, but the server is {version}. Upgrade the server. {note}".rstrip()
    return AgwpError(detail, code="unimplemented", reason=SERVER_TOO_OLD, status=501, request_id=request_id)
