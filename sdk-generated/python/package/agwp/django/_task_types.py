"""Maps tasks to job types and back."""

from __future__ import annotations

import re
import sys
from collections.abc import Iterable
from importlib import import_module
from typing import Any

from django.tasks import Task
from django.utils.module_loading import autodiscover_modules

_FORBIDDEN = re.compile(r"[^A-Za-z0-9._-]")
_ESCAPED = re.compile(r":([0-9a-f]{1,5}):")


def type_of(task: Task[..., Any]) -> str:
    """Returns the task's module path, with ``:HEX:`` for the code point of each character that a type cannot contain."""
    return _FORBIDDEN.sub(lambda match: f":{ord(match[0]):x}:", task.module_path)


def import_tasks(modules: Iterable[str]) -> None:
    """Imports the ``tasks`` module of every installed application, and these modules."""
    autodiscover_modules("tasks")
    for module in modules:
        import_module(module)


def find_task(job_type: str) -> Task[..., Any] | None:
    """Searches only modules that are already imported, so a job can neither import code nor name anything but a task."""
    path = _ESCAPED.sub(lambda match: chr(int(match[1], 16)), job_type)
    module = sys.modules.get(path.rpartition(".")[0])
    for value in list(getattr(module, "__dict__", {}).values()):
        # isinstance would evaluate Django's lazy objects.
        if issubclass(type(value), Task) and value.module_path == path:
            task: Task[..., Any] = value
            return task
    return None
