"""The contract's limits on payloads, outcomes and step values."""

from __future__ import annotations

import json
import re
from typing import cast

from agwp._generated.messages import EnqueueJobRequest
from agwp._message import encode_scalar, in_json
from agwp._outcome import Outcome, invalid_result

_JSON_BYTES_MAX = 256 * 1024
_DEPTH_MAX = 64
_TOO_DEEP = f"is nested deeper than {_DEPTH_MAX} levels"
_NO_CHARACTER = re.compile("[\0\ud800-\udfff]")
_ENCODER = json.JSONEncoder(separators=(",", ":"), allow_nan=False, default=encode_scalar)


def violation(payload: object, outcome: Outcome) -> str | None:
    """Returns why the server would reject the payload or the outcome, if it would. An outcome checks the length of its own text."""
    return _first_violation({"payload": payload, "result": outcome.result, "summary or message": outcome.text})


def require_enqueueable(request: EnqueueJobRequest) -> None:
    """Raises ``ValueError`` if the server would reject the request. The request itself checks the length and form of its fields."""
    fields = in_json(request)
    # The list of dependencies may be larger than a payload, and its items are already validated.
    fields.pop("after", None)
    if problem := _first_violation(fields):
        raise ValueError(problem)
    if request.retry_delay_max_seconds is not None and not 0 < (request.retry_delay_seconds or 0) <= request.retry_delay_max_seconds:
        raise ValueError("retry_delay_max_seconds requires retry_delay_seconds, and must not be less than it")
    if request.delay_seconds is not None and request.run_at is not None:
        raise ValueError("delay_seconds cannot be combined with run_at")
    if request.max_delay_seconds is not None and fields.get("sequence_mode") != "replace":
        raise ValueError("max_delay_seconds requires the sequence_mode replace")
    if request.halt_on_failure and not _in_mode_wait(request.sequence_key, request.sequence_mode):
        raise ValueError("halt_on_failure requires sequence_key and the sequence_mode wait")


def default_attempts(sequence_key: str | None, sequence_mode: str | None) -> int:
    """Returns the ``max_attempts`` of a job if neither its request nor its queue sets them."""
    return 14 if _in_mode_wait(sequence_key, sequence_mode) else 5


def _in_mode_wait(sequence_key: str | None, sequence_mode: str | None) -> bool:
    return sequence_key is not None and sequence_mode in (None, "wait")


def storable(outcome: Outcome) -> Outcome:
    """Returns the outcome, or a dead one if the server would reject its result."""
    problem = None if outcome.result is None else _first_violation({"result": outcome.result})
    return outcome if problem is None else invalid_result(problem)


def json_problem(value: object, bytes_max: int = _JSON_BYTES_MAX) -> str | None:
    """Returns why the server cannot store the value, as the predicate of a sentence, or None."""
    try:
        text = _ENCODER.encode(value)
        # The text is ASCII, so it is at least as long as the stored form.
        if len(text) <= bytes_max and "\\u" not in text and text.count("[") + text.count("{") <= _DEPTH_MAX:
            return None
        # The server receives escapes, in which two surrogates can form one character.
        received = json.loads(text)
    except RecursionError:
        return _TOO_DEEP
    except (TypeError, ValueError) as error:
        return f"is not JSON: {error}"
    return _problem(received, 1) or _excess(received, bytes_max)


def _first_violation(fields: dict[str, object]) -> str | None:
    for field, value in fields.items():
        if problem := json_problem(value):
            return f"the server would reject the {field}: it {problem}"
    return None


def _problem(value: object, depth: int) -> str | None:
    if isinstance(value, str):
        return "contains U+0000 or an unpaired surrogate" if _NO_CHARACTER.search(value) else None
    if isinstance(value, dict):
        members = cast("dict[object, object]", value)
        return _problem([*members, *members.values()], depth)
    if not isinstance(value, list):
        return None
    if depth > _DEPTH_MAX:
        return _TOO_DEEP
    return next(filter(None, (_problem(item, depth + 1) for item in cast("list[object]", value))), None)


def _excess(value: object, bytes_max: int) -> str | None:
    size = len(json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode())
    return f"has {size} bytes of JSON, and the limit is {bytes_max}" if size > bytes_max else None
