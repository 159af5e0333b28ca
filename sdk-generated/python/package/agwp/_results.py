"""What came of the calls of one request for many jobs."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Dict, List, Optional

from agwp._errors import AgwpError, LostClaim, field_errors_in, is_loss
from agwp._generated.messages import Job

_OK = 200


@dataclass(frozen=True)
class JobResult:
    """What came of one call of many.

    Attributes:
        job: the job as it stands after the call. None if the call was rejected, or the request set ``omit_jobs``.
        error: why the call was refused and changed nothing, a :class:`LostClaim` when the caller does not hold the job (any more). None
            when it was applied.
        additional_properties: what a later release says besides.
    """

    job: Optional[Job]
    error: Optional[AgwpError]
    additional_properties: Dict[str, Any]

    @classmethod
    def from_dict(cls, answer: Dict[str, Any]) -> "JobResult":
        besides = dict(answer)
        job = besides.pop("job", None)
        error = besides.pop("error", None)
        return cls(None if job is None else Job.from_dict(job), None if error is None else _typed(error), besides)


@dataclass(frozen=True)
class JobResults:
    """What came of each call.

    Attributes:
        results: one for each call, in their order.
        additional_properties: what a later release says besides.
    """

    results: List[JobResult]
    additional_properties: Dict[str, Any]

    @classmethod
    def from_dict(cls, answer: Dict[str, Any]) -> "JobResults":
        besides = dict(answer)
        return cls([JobResult.from_dict(each) for each in besides.pop("results")], besides)


def _typed(error: Dict[str, Any]) -> AgwpError:
    code, reason = error["code"], error.get("reason")
    # As for a call of its own, which would be answered with 404 or 409.
    lost = code in ("not_found", "failed_precondition") and is_loss(reason)
    return (LostClaim if lost else AgwpError)(error["detail"], code=code, reason=reason, status=_OK, field_errors=field_errors_in(error))
