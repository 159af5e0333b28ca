"""What the messages of the contract have in common."""

from __future__ import annotations

import base64
import json
import uuid
from dataclasses import asdict, is_dataclass
from datetime import date, datetime, time
from decimal import Decimal
from enum import Enum
from functools import cache
from typing import Any, Callable, ClassVar, Dict, FrozenSet, Iterator, List, Optional, Tuple, Type, TypeVar, Union, cast

from pydantic import BaseModel, ConfigDict, ValidationInfo, model_validator
from pydantic_core import to_jsonable_python
from typing_extensions import Self

from agwp._errors import FieldError
from agwp._exact_json import Literals, loads

_OF_SERVER = object()
_T = TypeVar("_T")


class Message(BaseModel):
    """A message that is sent: an argument that is mistyped, unknown or out of range is a ``ValueError``."""

    # Not defer_build: pydantic would make the checks at their first use, and two threads at once fail at that. An import has its lock.
    model_config: ClassVar[ConfigDict] = ConfigDict(extra="forbid", validate_assignment=True, protected_namespaces=())

    # The field that names a call, so that its repeat is known as one: made where the caller gives none.
    _made_by_client: ClassVar[Optional[str]] = None

    def __repr_args__(self) -> Iterator[Tuple[Optional[str], Any]]:
        return ((name, "***" if name == "secret" and value else value) for name, value in super().__repr_args__())

    @classmethod
    def from_dict(cls, obj: Dict[str, Any]) -> Self:
        """Reads the fields as the contract names them. Raises ``ValueError`` when they are not this message."""
        return cls.model_validate(obj, context=_OF_SERVER)

    @classmethod
    def from_json(cls, json_str: str) -> Self:
        """Reads JSON, as :meth:`from_dict`."""
        return read_json(json_str, cls.from_dict)

    def to_dict(self) -> Dict[str, Any]:
        """The fields that are given, as the contract names them. A null within a payload stays."""
        return {name: _each(value, Message.to_dict) for name, value in _given(self)}

    def to_json(self) -> str:
        """The message in JSON. Raises ``ValueError`` when a payload holds what JSON cannot say."""
        return json_of(in_json(self))


class Answer(Message):
    """A message that the server sends. What a later release says besides is kept in ``additional_properties``."""

    # Beside the fields, so that it affects neither equality nor pickling.
    __slots__ = ("_literals",)

    additional_properties: Dict[str, Any] = {}

    @model_validator(mode="before")
    @classmethod
    def _keep_the_unknown(cls, given: Any, info: ValidationInfo) -> Any:
        if info.context is not _OF_SERVER or not isinstance(given, dict):
            return given
        known = _known_fields(cls)
        said = cast("Dict[str, Any]", given)
        if known.issuperset(said):
            return {**said, "additional_properties": {}}
        fields = {name: value for name, value in said.items() if name in known}
        return {**fields, "additional_properties": {name: value for name, value in said.items() if name not in known}}


class Page(Answer):
    """An answer that is one page of several."""

    # Beside the fields: what a page says is the same whoever asked for it, and it can be pickled.
    __slots__ = ("_ask",)

    # Where the items are, where it says what comes next (in a list: its last item), and the parameter that asks for that.
    _page: ClassVar[Tuple[str, str, str]]

    def keys(self) -> List[str]:
        """The names of the fields. ``dict(page)`` uses them, and so gives the fields although iterating gives the items."""
        return [name for name, _ in super().__iter__()]

    def __getitem__(self, name: str) -> Any:
        """The value of the field with that name; raises ``KeyError`` if there is none."""
        return dict(super().__iter__())[name]

    def __copy__(self) -> Self:
        return self._going_on(super().__copy__())

    def __deepcopy__(self, memo: Optional[Dict[int, Any]] = None) -> Self:
        return self._going_on(super().__deepcopy__(memo))

    def _going_on(self, copy: Self) -> Self:
        object.__setattr__(copy, "_ask", getattr(self, "_ask", None))
        return copy


def read_json(text: Union[str, bytes], from_dict: Callable[[Any], _T]) -> _T:
    """Reads a response, and keeps the text of its decimals for :func:`literals_of`."""
    fields, literals = loads(text)
    message = from_dict(fields)
    if literals:
        _attach(literals, message)
    return message


def literals_of(answer: Answer) -> Literals:
    """The text of the decimals in the response that the message came from."""
    return getattr(answer, "_literals", {})


def _attach(literals: Literals, value: object) -> None:
    if isinstance(value, Answer):
        object.__setattr__(value, "_literals", literals)
    if isinstance(value, Answer) or is_dataclass(value):
        _attach(literals, list(vars(value).values()))
    elif isinstance(value, list):
        for item in cast(List[object], value):
            _attach(literals, item)


def follow_by(page: Page, ask: Callable[[Dict[str, Any]], Page]) -> None:
    object.__setattr__(page, "_ask", ask)


def every_item(page: Page) -> Iterator[Any]:
    while True:
        yield from items_of(page)
        ask = next_of(page)
        if ask is None:
            return
        page = ask()


def items_of(page: Page) -> List[Any]:
    return cast(List[Any], getattr(page, _paging(page)[0]))


def next_of(page: Page) -> Optional[Callable[[], Page]]:
    """What asks for the next page. None: this is the last, or one that no call answered."""
    following, ask = following_of(page), getattr(page, "_ask", None)
    return None if following is None or ask is None else lambda: ask(following)


def following_of(page: Page) -> Optional[Dict[str, Any]]:
    """The parameter that asks for the next page. None: this is the last."""
    _, following, parameter = _paging(page)
    value: object = page
    for name in following.split("."):
        value = getattr(value, name)
        if isinstance(value, list):
            value = cast(List[object], value)[-1] if value else None
        if value in (None, ""):
            return None
    return {parameter: value}


def _paging(page: Page) -> Tuple[str, str, str]:
    return page._page  # pyright: ignore[reportPrivateUsage]  # Hidden from users, not from its own module.


def in_json(message: Message) -> Dict[str, Any]:
    return {name: _each(value, in_json) for name, value in _given(message)}


def to_send(message: Message) -> Dict[str, Any]:
    """As JSON has it, with a new name wherever a call is to be named and the caller did not."""
    sent = {name: _each(value, to_send) for name, value in _given(message)}
    named_by = message._made_by_client  # pyright: ignore[reportPrivateUsage]  # Hidden from users, not from its own module.
    if named_by is not None:
        sent.setdefault(named_by, str(uuid.uuid4()))
    return sent


def json_of(fields: Dict[str, Any]) -> str:
    try:
        return json.dumps(fields, allow_nan=False, default=encode_scalar)
    except (TypeError, ValueError, RecursionError) as wrong:
        raise ValueError(f"a payload or result must be what JSON can say: {wrong}") from wrong


def encode_scalar(value: object) -> object:
    """The ``default`` of ``json.dumps``. It writes the same strings as a typed payload has."""
    if isinstance(value, (uuid.UUID, date, time, Decimal)):
        return to_jsonable_python(value)
    raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")


@cache
def _field_names(kind: Type[Message]) -> Tuple[str, ...]:
    """Cached, because ``model_fields`` is a slow descriptor."""
    return tuple(kind.model_fields)


@cache
def _known_fields(kind: Type[Message]) -> FrozenSet[str]:
    return frozenset(_field_names(kind)) - {"additional_properties"}


def _given(message: Message) -> Iterator[Tuple[str, Any]]:
    for name in _field_names(type(message)):
        value = getattr(message, name)
        if name == "additional_properties":
            yield from value.items()
        elif value is not None:
            yield name, value


def _each(value: Any, of_message: Callable[[Any], Any]) -> Any:
    """A field's value with the messages in it turned into something else, and into JSON's form what JSON has no type for."""
    # Most values are plain, and isinstance is slow for pydantic's classes.
    if type(value) in (str, int):
        return value
    if isinstance(value, Message):
        return of_message(value)
    if isinstance(value, list):
        return [_each(item, of_message) for item in cast(List[object], value)]
    if isinstance(value, FieldError):
        return asdict(value)
    if of_message is Message.to_dict:
        return value
    if isinstance(value, datetime):
        return value.isoformat().replace("+00:00", "Z")
    if isinstance(value, bytes):
        return base64.b64encode(value).decode("ascii")
    return value.value if isinstance(value, Enum) else value
