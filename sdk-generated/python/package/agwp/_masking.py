"""Removes secrets from the errors that a worker reports and logs."""

from __future__ import annotations

import logging
import re
import traceback
from typing import Callable

_log = logging.getLogger("agwp")
# In each pattern, the secret follows group 1. All run in linear time.
_SECRETS = (
    re.compile(r'(://[^\s:/"]*:)[^\s/"]+(?=@)'),
    re.compile(r"""([?&;](?:password|pwd)=)[^\s&;"']+""", re.IGNORECASE),
)
# pydantic shortens the value to about 50 characters.
_INPUT_VALUE = re.compile(r"input_value=.{0,200}?, (?=input_type=)", re.DOTALL)


def mask_secrets(text: str, token: str | None = None) -> str:
    """Masks the token and passwords in URLs, and removes the values that pydantic's errors quote."""
    for secret in _SECRETS:
        text = secret.sub(r"\1***", text)
    return _INPUT_VALUE.sub("", text.replace(token, "***") if token else text)


def traceback_of(raised: BaseException) -> str:
    return "".join(traceback.format_exception(type(raised), raised, raised.__traceback__))


def log_failure(message: str, raised: BaseException, mask: Callable[[str], str]) -> None:
    """Logs a warning with the traceback. Log handlers receive the exception itself only if it contains no secret."""
    text = traceback_of(raised)
    if (masked := mask(text)) == text:
        _log.warning("%s", message, exc_info=raised)
    else:
        _log.warning("%s\n%s", message, masked.rstrip())
