"""The steps of one attempt: unique names, and the encoding of their values."""

from __future__ import annotations

import contextlib
import inspect
import threading
from collections.abc import Awaitable, Generator, Iterable
from typing import Any, Callable, Protocol, TypeVar, cast

from agwp._codec import Codec
from agwp._generated.messages import EnqueueJobRequest, Job, Step
from agwp._message import json_of, literals_of

T = TypeVar("T")


class WaitingForChildren(BaseException):
    """Unwinds a handler whose claim :meth:`ClaimedJob.children` has released. Let it propagate; the worker reports nothing in any case.

    It is not a failure, so like ``asyncio.CancelledError`` it is not an ``Exception``. A router's middleware receives ``Outcome.postpone(0)``.
    """

    def __str__(self) -> str:
        return "the job waits for its children"


class StepStore(Protocol):
    """Stores the steps of one job."""

    def find(self, name: str) -> Step | None: ...

    def save(self, name: str, value: dict[str, object]) -> Step: ...

    def children(self, name: str, jobs: list[EnqueueJobRequest]) -> list[Job]: ...


class Steps:
    """Implements the step methods of :class:`ClaimedJob`. Thread-safe."""

    def __init__(self, store: StepStore, queue: str) -> None:
        self.store = store
        self._queue = queue
        self._lock = threading.Lock()
        self._names: set[str] = set()

    def step(self, name: str, function: Callable[[], T], value_type: type[T] | None) -> T:
        codec = self._codec(value_type)
        with self._using(name):
            step = self.store.find(name)
            if step is None:
                value = function()
                if inspect.iscoroutine(value):
                    value.close()
                    raise ValueError(f"the function of step {name!r} is async: use async_step")
                step = self.store.save(name, _encode(name, value, codec))
            return _decode(step, codec)

    async def async_step(self, name: str, function: Callable[[], Awaitable[T] | T], value_type: type[T] | None) -> T:
        codec = self._codec(value_type)
        with self._using(name):
            step = await _on_a_thread(lambda: self.store.find(name))
            if step is None:
                value = function()
                encoded = _encode(name, cast(T, await value if inspect.isawaitable(value) else value), codec)
                step = await _on_a_thread(lambda: self.store.save(name, encoded))
            return _decode(step, codec)

    def children(self, name: str, jobs: Iterable[EnqueueJobRequest]) -> list[Job]:
        with self._using(name):
            return self.store.children(name, list(jobs))

    async def async_children(self, name: str, jobs: Iterable[EnqueueJobRequest]) -> list[Job]:
        requests = list(jobs)
        return await _on_a_thread(lambda: self.children(name, requests))

    def _codec(self, value_type: type[T] | None) -> Codec[T]:
        return Codec(cast("type[T]", Any) if value_type is None else value_type, "value", self._queue, strict=True)

    @contextlib.contextmanager
    def _using(self, name: str) -> Generator[None, None, None]:
        """Reserves the name for the rest of the attempt, unless the block raises."""
        with self._lock:
            if name in self._names:
                raise ValueError(f"the step name {name!r} was already used in this attempt; in a loop, add the index to the name")
            self._names.add(name)
        try:
            yield
        except BaseException:
            with self._lock:
                self._names.remove(name)
            raise


def _encode(name: str, value: T, codec: Codec[T]) -> dict[str, object]:
    try:
        encoded = {"value": codec.encode(value)}
        json_of(encoded)  # Rejects NaN and infinity.
    except ValueError as error:
        raise ValueError(f"step {name!r} cannot be saved: {error}") from error
    return encoded


def _decode(step: Step, codec: Codec[T]) -> T:
    if step.wait:
        raise ValueError(f"an earlier attempt used the step name {step.name!r} for children")
    return codec.decode((step.value or {}).get("value"), literals_of(step))


def _on_a_thread(work: Callable[[], T]) -> Awaitable[T]:
    # Imported here, so that a threaded worker does not load asyncio.
    from agwp._worker.asynchronous import on_a_thread

    return on_a_thread(work)
