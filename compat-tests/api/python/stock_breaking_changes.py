"""Prints the breaking changes that griffe finds between two clients of OpenAPI Generator, one per line.

Usage: stock_breaking_changes.py OLD NEW, where each directory contains the package ``openapi_client``.
"""

from __future__ import annotations

import sys

import griffe
from breaking_changes import describe

PACKAGE = "openapi_client"


def affects_callers(breakage: griffe.Breakage) -> bool:
    # A field's value is its pydantic declaration, with the description. Only pydantic calls validators.
    if breakage.kind is griffe.BreakageKind.ATTRIBUTE_CHANGED_VALUE or "_validate_" in breakage.obj.name:
        return False
    # Each method ends with options such as _request_timeout, which callers pass by name.
    return not (isinstance(breakage.old_value, griffe.Parameter) and breakage.old_value.name.startswith("_"))


def main(old: str, new: str) -> None:
    before, after = (griffe.load(PACKAGE, search_paths=[directory], allow_inspection=False) for directory in (old, new))
    for breakage in filter(affects_callers, griffe.find_breaking_changes(before, after)):
        print(describe(breakage))


if __name__ == "__main__":
    main(*sys.argv[1:])
