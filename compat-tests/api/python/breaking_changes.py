"""Prints the breaking changes that griffe finds between two versions of the package, one per line.

Usage: breaking_changes.py OLD NEW, where each directory contains the package ``agwp``.
"""

from __future__ import annotations

import subprocess
import sys

import griffe

PUBLIC_MODULES = ("agwp", "agwp.testing")


def exported_names(directory: str, module: str) -> list[str]:
    """The package computes ``__all__`` when it is imported, which static analysis cannot see."""
    script = f"import {module}; print(*{module}.__all__)"
    return subprocess.run([sys.executable, "-B", "-c", script], cwd=directory, stdout=subprocess.PIPE, text=True, check=True).stdout.split()


def load(directory: str) -> griffe.Module:
    loader = griffe.GriffeLoader(search_paths=[directory], allow_inspection=False, extensions=griffe.load_extensions())
    package = loader.load("agwp")
    for path in PUBLIC_MODULES:
        if path == "agwp" or path.removeprefix("agwp.") in package.modules:
            module = loader.modules_collection[path]
            module.exports = exported_names(directory, path)
            module.public = True
    loader.resolve_aliases(implicit=True, external=False)
    return package


def main(old: str, new: str) -> None:
    for breakage in griffe.find_breaking_changes(load(old), load(new)):
        print(breakage.obj.path, breakage.kind.name, breakage.old_value, breakage.new_value)


if __name__ == "__main__":
    main(*sys.argv[1:])
