"""Attributes that most jobs never use, and that are therefore created on first use."""

from __future__ import annotations

from typing import Callable, Generic, TypeVar

T = TypeVar("T")


class Lazy(Generic[T]):
    """Unlike with ``functools.cached_property``, concurrent first uses get the same value on every Python version."""

    def __init__(self, create: Callable[[], T]) -> None:
        self._create = create
        self._name = ""

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name

    def __get__(self, instance: object, owner: type | None = None) -> T:
        value: T = vars(instance).setdefault(self._name, self._create())
        return value
