"""What a call ends with when it has no result."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any, ClassVar, Dict, List, Optional, Sequence, Tuple, Type, cast

SERVER_TOO_OLD = "server_too_old"


@dataclass(frozen=True)
class FieldError:
    """A field at fault: ``field`` as the request names it, for example ``jobs[3].queue``, and in ``message`` what it must be."""

    field: str
    message: str

    # In a response model, pydantic would otherwise reject a field that a later release adds.
    __pydantic_config__: ClassVar[Dict[str, str]] = {"extra": "ignore"}


class AgwpError(Exception):
    """A call that was refused, or whose fate is not known; ``str()`` of it says what was wrong and what to send instead.

    Decide by ``code``, and for a refused call on a job, a lease or an integration by ``reason``. A word this release does not know is
    given as the server sent it.

    Attributes:
        code: the kind of problem, for example ``invalid_argument``; the contract lists them, and later releases may add some.
        reason: why a call on a job was refused: ``unknown_job``, ``not_holder``, ``stale_fencing_token``, ``fencing_token_required``,
            ``job_ended``, ``job_cancelled``, or ``attestation_required``, ``attestation_unsigned``, ``attestation_invalid`` or
            ``attestation_mismatch``. Of leases and integrations: ``unknown_lease``, ``lease_held``, ``not_holder``,
            ``stale_fencing_token``, ``lease_released``, ``lease_expired``, ``unknown_integration`` or ``stale_base``. Of all of them:
            ``removed``. Of queue contracts: ``contract_violation`` or ``stale_revision``. Of any call: ``slow_body``, or ``server_too_old``
            if the call needs a newer server. Later releases may add some. None where none of them is why.
        status: the HTTP status, 400 to 599; 0 when no answer came, and 200 for one call of many, which is refused within an answer.
        field_errors: the fields at fault; empty where no field is.
        request_id: what the server's log calls this request; None when no answer came, and for one call of many.
    """

    def __init__(
        self,
        detail: str,
        *,
        code: str,
        reason: Optional[str] = None,
        status: int = 0,
        field_errors: Sequence[FieldError] = (),
        request_id: Optional[str] = None,
    ) -> None:
        super().__init__(detail)
        self.code = code
        self.reason = reason
        self.status = status
        self.field_errors: Tuple[FieldError, ...] = tuple(field_errors)
        self.request_id = request_id
        self._retry_after = 0.0

    def __reduce__(self) -> Tuple[Any, ...]:
        # Else a copy would be made of the detail alone, which fails, and takes a pool of processes down with it.
        return _blank, (type(self), *self.args), self.__dict__


def _blank(kind: Type[Exception], *args: object) -> Exception:
    return kind.__new__(kind, *args)


class AccessRefused(AgwpError):
    """The server does not know the caller (``code`` is ``unauthenticated``), or does not let it do this (``permission_denied``).

    This try did nothing, though an earlier one whose answer was lost may have. A repeat with the same token would be refused too.
    """


class LostClaim(AgwpError):
    """The caller does not hold the job (any more): stop working on it."""


class IgnoredFieldsError(AgwpError):
    """The server applied the request without fields that it does not know. Do not retry the call; upgrade the server.

    ``code`` is ``unimplemented``, ``reason`` is ``ignored_fields``, and ``status`` is that of the successful response.

    Attributes:
        fields: the ignored fields and query parameters, such as ``jobs[0].timezone``. A last item ``...`` stands for more.
        result: the response that the operation would have returned.
    """

    def __init__(self, operation: str, fields: Sequence[str], result: Any, *, status: int, request_id: Optional[str] = None) -> None:
        detail = f"{operation} was applied, but the server ignored fields that it does not know: {', '.join(fields)}. Upgrade the server."
        super().__init__(detail, code="unimplemented", reason="ignored_fields", status=status, request_id=request_id)
        self.fields: Tuple[str, ...] = tuple(fields)
        self.result: Any = result


def field_errors_in(problem: Dict[str, Any]) -> List[FieldError]:
    # A proxy on the way may answer with a page of its own, so nothing is taken for granted.
    errors = problem.get("errors")
    listed = cast(List[object], errors) if isinstance(errors, list) else []
    said = [cast(Dict[str, object], each) for each in listed if isinstance(each, dict)]
    return [FieldError(str(each.get("field", "")), str(each.get("message", ""))) for each in said]


def retry_after(error: AgwpError) -> float:
    """The seconds that the server asked for with a refusal, 10 at most."""
    return error._retry_after  # pyright: ignore[reportPrivateUsage]  # Hidden from users, not from its own module.


def with_retry_after(error: AgwpError, seconds: float) -> AgwpError:
    error._retry_after = seconds  # pyright: ignore[reportPrivateUsage]  # Hidden from users, not from its own module.
    return error


def is_loss(reason: Optional[str]) -> bool:
    """Whether a reason means that the claim is gone. A missing token, or an attestation the queue does not take, is no loss: it is held."""
    return reason != "fencing_token_required" and not (reason or "").startswith("attestation_")


def may_pass(error: AgwpError) -> bool:
    """Whether the same call may be answered later: no answer came, the call came too slowly, or the server was in trouble or had too much to do."""
    if error.reason == SERVER_TOO_OLD:
        return False
    return error.status in (0, 408, 429) or error.status >= 500 or error.reason == "slow_body"


def is_page_of_proxy(error: AgwpError) -> bool:
    """Whether it is a 404 or 409 without a code, or with one that is not spelled as those of the contract: the page of a proxy."""
    return error.status in (404, 409) and (error.code == "internal" or not re.fullmatch("[a-z_]+", error.code))


def is_of_no_operation(error: AgwpError) -> bool:
    """Whether the server has no such operation: there is none of this path, or none but those of a job with that name as its id."""
    return error.status in (404, 405) and error.reason is None


class NoAnswer(AgwpError):
    """Whether the server did it is not known (``code`` is ``unavailable``, ``status`` is 0): read the job."""

    def __init__(self, detail: str) -> None:
        super().__init__(detail, code="unavailable")


class UnfencedServer(RuntimeError):
    """A worker that requires fencing met a server that does not say it checks fencing tokens.

    What it gave was handed back. Upgrade the servers, all of them, before the workers require it.
    """

    def __init__(self) -> None:
        super().__init__(
            "the server does not say that it checks fencing tokens (fencing_enforced); "
            "what it gave was handed back. Upgrade the server, or work without require_fencing"
        )

    def __reduce__(self) -> Tuple[Any, ...]:
        return type(self), ()


class AbandonedHandlerError(RuntimeError):
    """The worker has left a handler running, as ``max_abandoned_handlers`` allows. The worker's log names each such job."""


class InvalidStepError(ValueError):
    """A step cannot be stored or replayed. The job becomes dead without a retry, even if the handler catches this error.

    Attributes:
        reason: the job's ``last_error.reason``: ``children_mismatch`` if the children differ from the stored ones, and otherwise ``invalid_step``.
    """

    def __init__(self, message: str, reason: str = "invalid_step") -> None:
        super().__init__(message)
        self.reason = reason
