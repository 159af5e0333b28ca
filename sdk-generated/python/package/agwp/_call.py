"""A call of an operation, as the generated methods describe it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, Dict, Generic, List, Optional, Type, TypeVar, Union, cast

if TYPE_CHECKING:
    from agwp._message import Message

_TRIES_MAX_MAX = 100
_A_YEAR_SECONDS = 365 * 86_400.0

A = TypeVar("A")
M = TypeVar("M", bound="Message")


@dataclass(frozen=True)
class Call(Generic[A]):
    """One call.

    Attributes:
        operation: the ``operationId`` in the contract.
        answer: the message to read the answer as, or ``bytes`` for the answer as it came.
        path: with the names of parameters in braces; the other parameters are the query.
        repeat: whether it may be repeated when the server may have done it, or the field that must be given for that. None: a read may.
        waits: the field that says how many seconds the server may wait before it answers.
        of_holder: whether a refusal can mean that the caller's claim is lost.
        timeout: seconds to wait for each answer, beside what the server may wait. None: the client's.
        tries_max: how often it is tried in all. None: the client's.
    """

    operation: str
    answer: Type[A]
    method: str
    path: str
    parameters: Optional[Message] = None
    body: Optional[Message] = None
    repeat: Union[bool, str, None] = None
    waits: Optional[str] = None
    of_holder: bool = False
    timeout: Optional[float] = None
    tries_max: Optional[int] = None

    def __post_init__(self) -> None:
        if self.timeout is not None:
            positive("timeout", self.timeout)
        if self.tries_max is not None:
            checked_tries(self.tries_max)

    def may_repeat(self, sent: Any) -> bool:
        """Whether a repeat of what is sent does no harm when the server has done it already."""
        if isinstance(self.repeat, str):
            return _is_given(sent, self.repeat.split("."))
        return self.method == "GET" if self.repeat is None else self.repeat

    def asking_for(self, following: Dict[str, Any]) -> "Call[A]":
        """The call for the next page."""
        assert self.parameters is not None
        return replace(self, parameters=self.parameters.model_copy(update=following))


def positive(name: str, seconds: float) -> float:
    if not seconds > 0:
        raise ValueError(f"{name} must be more than 0, got {seconds}")
    # Sockets and locks take no time without end.
    return min(float(seconds), _A_YEAR_SECONDS)


def checked_tries(tries_max: int) -> int:
    if not 1 <= tries_max <= _TRIES_MAX_MAX:
        raise ValueError(f"tries_max must be 1..{_TRIES_MAX_MAX}, got {tries_max}")
    return tries_max


def message_of(kind: Type[M], request: Optional[M], fields: Dict[str, Any]) -> M:
    """The request, given as one message or field by field."""
    if request is None:
        return kind(**fields)
    if fields:
        raise TypeError(f"give a {kind.__name__} or its fields, not both: {', '.join(fields)}")
    return kind.model_validate(request)


def _is_given(sent: object, path: List[str]) -> bool:
    """Whether a request has a field, in each item where it has a list of them. A fencing token of 0 is none."""
    if isinstance(sent, list):
        return all(_is_given(item, path) for item in cast("List[object]", sent))
    if path and isinstance(sent, dict):
        return _is_given(cast("Dict[str, object]", sent).get(path[0]), path[1:])
    return bool(sent)
