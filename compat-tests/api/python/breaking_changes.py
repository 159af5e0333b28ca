"""Prints the breaking changes that griffe finds between two versions of the package, one per line.

Usage: breaking_changes.py OLD NEW, where each directory contains the package ``agwp``.
"""

from __future__ import annotations

import subprocess
import sys

import griffe

PUBLIC_MODULES = ("agwp", "agwp.testing")
# The generator's pydantic validators have public names, but only pydantic calls them.
VALIDATOR_SUFFIX = "_validate_regular_expression"
PRINT_EXPORTS = """
import importlib, sys
module = importlib.import_module(sys.argv[1])
for name in module.__all__:
    value = getattr(module, name)
    print(name, value.__module__ + "." + value.__qualname__)
"""


def exports(directory: str, module: str) -> dict[str, str]:
    """Where each exported name is defined. For a module that computes ``__all__``, which static analysis cannot follow."""
    printed = subprocess.run([sys.executable, "-B", "-c", PRINT_EXPORTS, module], cwd=directory, stdout=subprocess.PIPE, text=True, check=True)
    return dict(line.split() for line in printed.stdout.splitlines())


def load(directory: str) -> griffe.Module:
    loader = griffe.GriffeLoader(search_paths=[directory], allow_inspection=False)
    package = loader.load("agwp")
    for path in PUBLIC_MODULES:
        if path != "agwp" and path.removeprefix("agwp.") not in package.modules:
            continue
        module = loader.modules_collection[path]
        module.public = True
        if module.exports:
            continue
        definitions = exports(directory, path)
        module.exports = list(definitions)
        for name, definition in definitions.items():
            if definition != f"{path}.{name}":
                module.members[name] = griffe.Alias(name, definition, parent=module)
    loader.resolve_aliases(implicit=True, external=False)
    return package


def describe(breakage: griffe.Breakage) -> str:
    parameter = next((value for value in (breakage.old_value, breakage.new_value) if isinstance(value, griffe.Parameter)), None)
    return f"{breakage.obj.path}{f'({parameter.name})' if parameter else ''} {breakage.kind.name}"


def main(old: str, new: str) -> None:
    for breakage in griffe.find_breaking_changes(load(old), load(new)):
        if not breakage.obj.name.endswith(VALIDATOR_SUFFIX):
            print(describe(breakage))


if __name__ == "__main__":
    main(*sys.argv[1:])
