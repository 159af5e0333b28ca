"""How an attempt ended."""

from __future__ import annotations

import contextlib
import json
from typing import Any, Callable, Dict, Optional, Union, cast

from agwp._errors import AgwpError
from agwp._generated.messages import Attestation, CompleteJobRequest, FailJobRequest, JobOutcome, ReleaseJobRequest
from agwp._masking import mask_secrets
from agwp._message import encode_scalar
from agwp._typed_json import encode_typed

TEXT_CHARS_MAX = 4096

# The worker puts its own label in when it reports.
_ANY_LABEL = "-"


class UnstorableResult(TypeError, ValueError):
    """A result has no JSON form, or would not arrive as its declared type."""


def cut(text: str) -> str:
    """The beginning of a text that nobody measured, as much of it as the contract takes."""
    return text[:TEXT_CHARS_MAX].replace("\0", "\ufffd").encode("utf-8", "replace").decode()


class Outcome:
    """How an attempt ended: with a verdict (:meth:`passed`, :meth:`failed`), which completes the job, or without one (:meth:`retry`,
    :meth:`dead`), which fails the attempt. :meth:`postpone` releases the job instead. Each raises ``ValueError`` when an argument is out of its
    range. Two that report the same are equal.
    """

    _release: Optional[ReleaseJobRequest] = None
    # The result as the handler supplied it, which a router compares with the declared result type.
    _typed_result: object = None

    def __init__(self, completion: Optional[CompleteJobRequest], failure: Optional[FailJobRequest]) -> None:
        self._completion = completion
        self._failure = failure

    @classmethod
    def passed(
        cls,
        summary: Optional[str] = None,
        *,
        result: object = None,
        attestation: Optional[Attestation] = None,
        log_url: Optional[str] = None,
    ) -> "Outcome":
        """The validation ran to its end and found nothing wrong.

        Args:
            summary: for people, at most 4096 characters.
            result: what was found, for programs: at most 256 KiB as JSON, nested at most 64 deep. A model, a dataclass or another value
                is encoded as if a typed handler had returned it.
            attestation: the evidence, ``Attestation(media_type="application/vnd.in-toto+json", body=b"...")``; 1 byte to 1 MiB, stored
                byte for byte.
            log_url: where the log is, an http or https URL of at most 2048 characters.
        """
        return cls._verdict(JobOutcome.PASSED, summary, result, attestation, log_url)

    @classmethod
    def failed(
        cls,
        summary: Optional[str] = None,
        *,
        result: object = None,
        attestation: Optional[Attestation] = None,
        log_url: Optional[str] = None,
    ) -> "Outcome":
        """The validation ran to its end and found something wrong. The arguments as for :meth:`passed`."""
        return cls._verdict(JobOutcome.FAILED, summary, result, attestation, log_url)

    @classmethod
    def retry(cls, reason: str, message: Optional[str] = None, *, delay_seconds: Optional[int] = None) -> "Outcome":
        """There is no verdict; try again.

        Args:
            reason: a word for programs, 1 to 256 characters.
            message: a sentence for people, at most 4096 characters.
            delay_seconds: before the next attempt, 0 to 31536000 (a year). None leaves it to the server's backoff.
        """
        return cls(None, FailJobRequest(worker=_ANY_LABEL, reason=reason, message=message, retry_delay_seconds=delay_seconds))

    @classmethod
    def dead(cls, reason: str, message: Optional[str] = None) -> "Outcome":
        """There is no verdict and there never will be one: the job ends dead. The arguments as for :meth:`retry`."""
        return cls(None, FailJobRequest(worker=_ANY_LABEL, reason=reason, message=message, terminal=True))

    @classmethod
    def postpone(cls, delay_seconds: int) -> "Outcome":
        """Releases the job without using up an attempt. The listener receives ``released``.

        Args:
            delay_seconds: until the job can be claimed again, 0 to 2592000 (30 days).
        """
        outcome = cls(None, None)
        outcome._release = ReleaseJobRequest(worker=_ANY_LABEL, delay_seconds=delay_seconds)
        return outcome

    @classmethod
    def _verdict(
        cls,
        outcome: JobOutcome,
        summary: Optional[str],
        result: object,
        attestation: Optional[Attestation],
        log_url: Optional[str],
    ) -> "Outcome":
        stored = _stored_form(result)
        completed = cls(
            CompleteJobRequest(worker=_ANY_LABEL, outcome=outcome, summary=summary, result=stored, attestation=attestation, log_url=log_url),
            None,
        )
        completed._typed_result = result
        return completed

    @property
    def verdict(self) -> str:
        """``passed``, ``failed``, or ``none`` without a verdict."""
        return "none" if self._completion is None else self._completion.outcome.value

    @property
    def text(self) -> Optional[str]:
        """What is said of it, for people; None when nothing is."""
        if self._completion is not None:
            return self._completion.summary
        return None if self._failure is None else self._failure.message

    @property
    def reason(self) -> Optional[str]:
        """The word for programs of :meth:`retry` and :meth:`dead`; None with a verdict."""
        return None if self._failure is None else self._failure.reason

    @property
    def result(self) -> Optional[Dict[str, Any]]:
        """The result of :meth:`passed` or :meth:`failed`, or None."""
        return None if self._completion is None else self._completion.result

    @property
    def attestation(self) -> Optional[Attestation]:
        """The attestation of :meth:`passed` or :meth:`failed`, or None."""
        return None if self._completion is None else self._completion.attestation

    def __eq__(self, other: object) -> bool:
        return request_of(self) == request_of(other) if isinstance(other, Outcome) else NotImplemented

    def __hash__(self) -> int:
        return hash((self.verdict, self.reason, self.text))

    def __repr__(self) -> str:
        if self._release is not None:
            return f"Outcome(postpone, {self._release.delay_seconds})"
        if self._failure is None:
            return f"Outcome({self.verdict}, {self.text!r})"
        return f"Outcome({'dead' if self._failure.terminal else 'retry'}, {self.reason!r}, {self.text!r})"


def encode_result(value: object) -> Optional[dict[str, Any]]:
    """Returns the stored form of a typed result: an object as it is, None for null, and another value as ``{"value": ...}``."""
    encoded = encode_typed(value)
    if encoded is None:
        return None
    return cast("dict[str, Any]", encoded) if isinstance(encoded, dict) else {"value": encoded}


def passed_with(returned: object) -> Outcome:
    """Returns the outcome of a typed handler. The result is a copy, which later changes to the value do not affect."""
    return Outcome.passed(result=_stored_form(returned, copy=True))


def _stored_form(result: object, *, copy: bool = False) -> Optional[dict[str, Any]]:
    """Without ``copy``, keeps a dict that is already JSON. Raises :class:`UnstorableResult` for a value that has no JSON form."""
    if result is None:
        return None
    try:
        if not copy and _has_string_keys(result):
            with contextlib.suppress(TypeError):
                json.dumps(result, allow_nan=False, default=encode_scalar)
                return cast("dict[str, Any]", result)
        stored = encode_result(result)
        json.dumps(stored, allow_nan=False)
    except (TypeError, ValueError, RecursionError) as error:
        raise UnstorableResult(f"the result is not JSON serializable: {mask_secrets(str(error))}") from None
    return stored


def _has_string_keys(value: object) -> bool:
    return isinstance(value, dict) and all(isinstance(key, str) for key in cast("dict[object, object]", value))


def typed_result_of(outcome: Outcome) -> object:
    return outcome._typed_result  # pyright: ignore[reportPrivateUsage]  # Private only to users.


def request_of(outcome: Outcome) -> Union[CompleteJobRequest, FailJobRequest, ReleaseJobRequest]:
    """What reports it, but for the fields of the claim."""
    request = outcome._completion or outcome._failure or outcome._release  # pyright: ignore[reportPrivateUsage]  # Private only to users.
    assert request is not None
    return request


def snapshot(outcome: Outcome) -> Outcome:
    """Returns the outcome with a deep copy of its result."""
    request = request_of(outcome)
    if not isinstance(request, CompleteJobRequest) or request.result is None:
        return outcome
    return Outcome(request.model_copy(update={"result": _copy_json(request.result)}), None)


def _copy_json(value: object) -> object:
    if isinstance(value, dict):
        return {key: _copy_json(item) for key, item in cast("dict[object, object]", value).items()}
    if isinstance(value, (list, tuple)):
        return [_copy_json(item) for item in cast("list[object]", value)]
    return value


def invalid_result(message: str) -> Outcome:
    return Outcome.dead("invalid_result", cut(message))


def masked(outcome: Outcome, mask: Callable[[str], str]) -> Outcome:
    """Returns the outcome without secrets in the message of a failed attempt."""
    request = request_of(outcome)
    if not isinstance(request, FailJobRequest) or request.message is None:
        return outcome
    return Outcome(None, request.model_copy(update={"message": mask(request.message)[:TEXT_CHARS_MAX]}))


def in_place_of(outcome: Outcome, refusal: AgwpError) -> Outcome:
    """What is reported when the server has refused an outcome. Only a retry stays one: after a completion, the work is done."""
    if refusal.reason == "contract_violation":
        return invalid_result(f"the server rejected the result: {refusal}")
    make = Outcome.retry if is_retry(outcome) else Outcome.dead
    return make("outcome_refused", cut(f"the outcome was refused: {refusal}"))


def is_retry(outcome: Outcome) -> bool:
    request = request_of(outcome)
    return isinstance(request, FailJobRequest) and not request.terminal
