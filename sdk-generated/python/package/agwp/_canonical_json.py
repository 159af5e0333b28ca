"""The canonical JSON form behind payload digests, as server/docs/attestations.md specifies it."""

from __future__ import annotations

import json
import re
from decimal import Decimal
from typing import cast

from agwp._exact_json import Literals, exact_decimal

_SURROGATE = re.compile("[\ud800-\udfff]")
# ECMAScript writes a number without an exponent if 1e-6 <= |number| < 1e21.
_PLAIN_EXPONENTS = range(-6, 21)


def canonical_json(value: object, literals: Literals, *, omit_nulls: bool = False) -> str:
    """``value`` is parsed JSON, and ``literals`` has the text of its decimals. Raises ``ValueError`` for NaN or an infinity."""
    if isinstance(value, dict):
        members = cast("dict[str, object]", value)
        present = [key for key, member in members.items() if member is not None or not omit_nulls]
        keys = sorted(present, key=lambda key: key.encode("utf-16-be", "surrogatepass"))
        return (
            "{" + ",".join(f"{canonical_json(key, literals)}:{canonical_json(members[key], literals, omit_nulls=omit_nulls)}" for key in keys) + "}"
        )
    if isinstance(value, list):
        return "[" + ",".join(canonical_json(item, literals, omit_nulls=omit_nulls) for item in cast("list[object]", value)) + "]"
    if isinstance(value, (int, float)) and not isinstance(value, bool):
        return _number(exact_decimal(value, literals))
    return _SURROGATE.sub(lambda match: f"\\u{ord(match[0]):04x}", json.dumps(value, ensure_ascii=False))


def _number(number: Decimal) -> str:
    if not number.is_finite():
        raise ValueError("the payload has no digest, because it contains NaN or an infinity")
    if not number:
        return "0"
    # Not Decimal.normalize, which rounds to the precision of the context.
    digits = "".join(map(str, number.as_tuple().digits)).rstrip("0")
    exponent = number.adjusted()
    significand = ("-" if number < 0 else "") + f"{digits[0]}.{digits[1:]}".rstrip(".")
    scientific = f"{significand}e{exponent:+}"
    return format(Decimal(scientific), "f") if exponent in _PLAIN_EXPONENTS else scientific
