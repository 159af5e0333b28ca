"""Detects that an older server ignored fields of a request."""

from __future__ import annotations

from agwp import __version__
from agwp._errors import IgnoredFieldsError
from agwp._server_version import Response

# The package has the contract's version, in PEP 440 form.
CONTRACT_VERSION = __version__.replace(".dev", "-dev.")


def ignored_fields_error(operation: str, response: Response, result: object, generates_request_ids: bool) -> IgnoredFieldsError | None:
    """Returns the error for a successful response, or None if the server ignored none of the caller's fields."""
    names = (name.strip() for name in response.headers.get("Agwp-Ignored-Fields", "").split(","))
    fields = [name for name in names if name and not (generates_request_ids and name.rpartition(".")[2] == "request_id")]
    if not fields:
        return None
    return IgnoredFieldsError(operation, fields, result, status=response.status, request_id=response.headers.get("X-Request-Id"))
