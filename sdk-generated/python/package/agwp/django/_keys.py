"""A task that carries the keys of its job."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from django.tasks import Task
from typing_extensions import TypedDict

from agwp._generated.messages import SequenceMode

if TYPE_CHECKING:
    _Task = Task[..., Any]
else:
    _Task = Task


class Keys(TypedDict, total=False):
    """Fields of :class:`agwp.EnqueueJobRequest`."""

    concurrency_key: str | None
    halt_on_failure: bool | None
    max_delay_seconds: int | None
    sequence_key: str | None
    sequence_mode: SequenceMode | str | None
    sequence_version: int | None
    unique_key: str | None


@dataclass(frozen=True, kw_only=True)
class KeyedTask(_Task):
    """``using`` keeps the keys, because it copies every field."""

    keys: Keys = field(hash=False)


def keys_of(task: Task[..., Any]) -> Keys:
    return task.keys if isinstance(task, KeyedTask) else {}
