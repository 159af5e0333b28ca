"""The token that a client sends. Nothing that is raised, logged or printed here holds it."""

from __future__ import annotations

import ipaddress
import re
import traceback
from typing import Callable, Dict, Optional, Union, cast
from urllib.parse import SplitResult

Token = Union[str, Callable[[], str]]

# RFC 6750, 2.1.
_TOKEN = re.compile(r"[A-Za-z0-9._~+/-]+=*")
_RULE = "a token must be characters of A-Z a-z 0-9 . _ ~ + / - with = at its end"


class NoToken(Exception):
    """There is none to send now."""


class Bearer:
    def __init__(self, token: Optional[Token]) -> None:
        if isinstance(token, str) and not _is_token(token):
            raise ValueError(_RULE)
        self._token = token
        # The token of the latest request, which a worker masks in errors.
        self.current: Optional[str] = token if isinstance(token, str) else None

    def headers(self) -> Dict[str, str]:
        if self._token is None:
            return {}
        if isinstance(self._token, str):
            return {"Authorization": f"Bearer {self._token}"}
        try:
            token = cast(object, self._token())  # Whatever its type says: os.environ.get gives None.
        except Exception as failed:  # Somebody else's code, and a heartbeat must go on with the next try. Its words may hold the token.
            raise NoToken(f"the source of the token failed: {type(failed).__name__}") from failed
        if isinstance(token, str):
            token = token.strip()  # That of a file ends with its line.
        if not _is_token(token):
            raise NoToken(f"the source of the token gave none: {_RULE}")
        self.current = str(token)
        return {"Authorization": f"Bearer {token}"}


def forget_variables(error: Optional[BaseException], of_caller: Optional[BaseException]) -> None:
    """Reporters of errors, as Sentry, send the variables of each frame of a traceback, and of those before it. Several hold the token.

    ``of_caller`` is what was being handled as the call began: it is left as it is. So is what the source of the token raised, whose
    frames may be those of a coroutine that goes on.
    """
    while error is not None and error is not of_caller and not isinstance(error, NoToken):
        traceback.clear_frames(error.__traceback__)
        error = error.__context__


def _is_token(given: object) -> bool:
    return isinstance(given, str) and _TOKEN.fullmatch(given) is not None


def is_safe_at(server: SplitResult) -> bool:
    """Whether what is sent there cannot be read on the way."""
    if server.scheme == "https" or server.hostname == "localhost":
        return True
    try:
        return ipaddress.ip_address(server.hostname or "").is_loopback
    except ValueError:
        return False
