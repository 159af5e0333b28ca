"""What the package offers, a line each: ``python surface.py >released.txt`` freezes it, once for each release.

A parameter has a line with its place if it can be given by place, and one with its name if it can be given by name.
"""

from __future__ import annotations

import dataclasses
import enum
import inspect
from typing import Any, Iterator, Set

import pydantic

import agwp
import agwp.testing

_FOREIGN = {name for base in (pydantic.BaseModel, BaseException, str, enum.Enum) for name in dir(base)}


def surface() -> Set[str]:
    modules = {"": agwp, "testing.": agwp.testing}
    return {line for prefix, module in modules.items() for name in module.__all__ for line in _of_class(prefix + name, getattr(module, name))}


def _of_class(name: str, kind: Any) -> Iterator[str]:
    yield name
    yield from (f"{name} is a {base.__name__}" for base in kind.__mro__[1:-1] if base.__module__ in ("builtins", "agwp._errors"))
    fields = set(getattr(kind, "model_fields", ()))
    if dataclasses.is_dataclass(kind):
        fields.update(field.name for field in dataclasses.fields(kind))
    yield from (f"{name}.{field}" for field in fields)
    if not issubclass(kind, (enum.Enum, pydantic.BaseModel)):
        yield from _of_function(name, inspect.signature(kind))
    for member in set(dir(kind)) - _FOREIGN - fields:
        if member.startswith("_") or member.endswith("_validate_regular_expression"):
            continue
        yield f"{name}.{member}"
        if callable(getattr(kind, member)):
            yield from _of_function(f"{name}.{member}", inspect.signature(getattr(kind, member)))


def _of_function(name: str, signature: inspect.Signature) -> Iterator[str]:
    for place, parameter in enumerate(signature.parameters.values()):
        if parameter.name == "self":
            continue
        if parameter.kind in (parameter.POSITIONAL_ONLY, parameter.POSITIONAL_OR_KEYWORD):
            yield f"{name}({place}: {parameter.name})"
        if parameter.kind in (parameter.KEYWORD_ONLY, parameter.POSITIONAL_OR_KEYWORD):
            yield f"{name}({parameter.name}=)"


if __name__ == "__main__":
    print("\n".join(sorted(surface())))
