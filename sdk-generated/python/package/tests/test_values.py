"""The decoding rules, the portable types, and what the encoding omits or rejects."""

from __future__ import annotations

import json
import traceback
import unittest
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from enum import IntEnum
from typing import Annotated, Any, Literal, NamedTuple, Optional, Union
from uuid import UUID

import agwp
from agwp.testing import claimed_job, run_handler
from pydantic import Base64Bytes, BaseModel, BeforeValidator, ConfigDict, Field, PlainSerializer, create_model, model_validator
from support import SERVER, Proxy, a_queue
from typing_extensions import NotRequired, TypedDict


class Level(IntEnum):
    LOW = 1


class Point(NamedTuple):
    x: int
    y: int = 0


class Flags(TypedDict):
    on: bool
    note: NotRequired[str]


class Node(BaseModel):
    model_config = ConfigDict(populate_by_name=True, defer_build=True)
    size: int = Field(alias="Size")
    next: Optional[Node] = None


class Cat(BaseModel):
    kind: Literal["cat"]
    lives: int


class Dog(BaseModel):
    kind: Literal["dog"]
    lives: str


class Migrated(BaseModel):
    at: datetime

    @model_validator(mode="before")
    @classmethod
    def rename(cls, fields: dict[str, object]) -> object:
        return {"at": fields["old"]}


class Patch(BaseModel):
    name: Optional[str] = None
    email: Optional[str] = None
    retries: int = 3


@dataclass
class Blob:
    data: agwp.Bytes
    wait: agwp.Duration


PET = Annotated[Union[Cat, Dog], Field(discriminator="kind")]


def job_type(value_type: Any, **options: Any) -> agwp.JobType[Any]:
    return agwp.JobType("q", create_model("Payload", value=(value_type, ...)), **options)


def encoded(value_type: Any, value: object) -> object:
    return agwp.JobType("q", dict[str, value_type]).request({"value": value}).payload["value"]


def outcome_of(kind: agwp.JobType[Any], payload: dict[str, object], result: object = None) -> agwp.Outcome:
    router = agwp.Router()
    router.handler(kind)(lambda *_: result)
    return run_handler(router, claimed_job(kind, payload)).outcome


class DecodingTest(unittest.TestCase):
    def test_a_value_of_another_kind_is_rejected_by_its_path(self) -> None:
        for value_type, value in (
            (bool, 1),
            (int, "4242"),
            (int, True),
            (float, "4242"),
            (Level, "1"),
            (Literal[1], True),
            (datetime, 4242),
            (datetime, "4242"),
            (date, 0),
            (timedelta, 4242),
            (timedelta, "P1M"),
            (agwp.Duration, 4242),
            (agwp.Duration, "P1Y"),
            (agwp.Bytes, "4242!"),
            (Point, ["4242"]),
            (Flags, {"on": 1}),
            (Node, {"Size": 1, "next": {"size": "4242"}}),
            (Union[Cat, Dog], {"kind": "cat", "lives": "4242"}),
            (PET, {"kind": "cat", "lives": "4242"}),
            (PET, {"kind": "4242"}),
            (dict[int, tuple[set[int], ...]], {"1": [["4242"]]}),
            (Sequence[Optional[int]], ["4242"]),
            (Annotated[int, BeforeValidator(int)], "x4242"),
        ):
            with self.subTest(f"{value_type} from {value}"):
                outcome = outcome_of(job_type(value_type), {"value": value})
                self.assertEqual("invalid_payload", outcome.reason)
                self.assertRegex(outcome.text, "^value")
                self.assertNotIn("4242", outcome.text)
        self.assertIn("such as PT5S; in Go, use agwp.Duration", outcome_of(job_type(timedelta), {"value": 5_000_000_000}).text)

    def test_json_forms_and_explicit_conversions_are_accepted(self) -> None:
        for value_type, value, expected in (
            (float, 1, 1.0),
            (Level, 1, Level.LOW),
            (Decimal, 2, Decimal(2)),
            (Point, [1], Point(1)),
            (Flags, {"on": True, "added": 1}, {"on": True}),
            (Node, {"size": 1, "next": {"Size": 2}}, Node(size=1, next=Node(size=2))),
            (PET, {"kind": "dog", "lives": "1"}, Dog(kind="dog", lives="1")),
            (dict[int, tuple[set[UUID], str]], {"1": [[str(UUID(int=1))], "a"]}, {1: ({UUID(int=1)}, "a")}),
            (timedelta, "P1Y35D", timedelta(400)),
            (agwp.Duration, "PT-1M-0.5S", timedelta(seconds=-60.5)),
            (Base64Bytes, "+/8A", b"\xfb\xff\0"),
            (Migrated, {"old": "2027-03-27T09:00:00Z"}, Migrated.model_construct(at=datetime(2027, 3, 27, 9, tzinfo=timezone.utc))),
            (Annotated[int, BeforeValidator(lambda text: text.replace(",", ""))], "1,000", 1000),
            (Annotated[int, Field(strict=False)], "7", 7),
        ):
            with self.subTest(f"{value_type} from {value}"):
                self.assertEqual(expected, job_type(value_type).decode({"value": value}).value)


class EncodingTest(unittest.TestCase):
    def test_portable_types_have_the_portable_form(self) -> None:
        blob, stored = Blob(b"\xfb\xff\0", -timedelta(400, 0, 500_000)), {"data": "+/8A", "wait": "-PT34560000.5S"}
        self.assertEqual(stored, encoded(Blob, blob))
        self.assertEqual(stored, outcome_of(job_type(int), {"value": 1}, blob).result)
        self.assertEqual({"value": [stored]}, outcome_of(job_type(int).with_result(list[Blob]), {"value": 1}, [blob]).result)

    def test_plain_bytes_are_rejected_at_definition(self) -> None:
        for define in (lambda: job_type(list[Optional[bytes]]), lambda: job_type(int).with_result(bytes)):
            with self.assertRaisesRegex(ValueError, "use agwp.Bytes"):
                define()
        with self.assertLogs("agwp", "WARNING"):
            self.assertEqual(b"abcd", job_type(bytes, strict=False).decode({"value": "abcd"}).value)
        self.assertEqual(b"abcd", claimed_job("q", {}).step("a", lambda: b"abcd", bytes))

    def test_a_field_that_was_never_set_stays_unset(self) -> None:
        patches = [Patch(name=None)]
        sent = encoded(list[Patch], patches)
        self.assertEqual([{"name": None, "retries": 3}], sent)
        self.assertNotIn("email", job_type(list[Patch]).decode({"value": sent}).value[0].model_fields_set)
        self.assertEqual({"value": sent}, agwp.Outcome.passed(result=patches).result)

    def test_an_unset_field_is_sent_if_it_selects_the_member_of_a_union(self) -> None:
        class Card(BaseModel):
            last4: Optional[str] = None

        class Bank(BaseModel):
            iban: Optional[str] = None

        self.assertEqual({"iban": None}, encoded(Union[Card, Bank], Bank()))

    def test_a_field_reads_what_its_own_serializer_writes(self) -> None:
        self.assertEqual("7", encoded(Annotated[int, PlainSerializer(str, when_used="json")], 7))

    def test_a_set_has_the_same_order_in_every_process(self) -> None:
        self.assertEqual([list("abcdefgh")], encoded(list[set[str]], [set("hgfedcba")]))

    def test_the_error_of_a_producer_has_no_value(self) -> None:
        secret = "hunter2"
        for value_type in (int, Annotated[str, Field(max_length=1)]):
            try:
                encoded(value_type, secret)
            except ValueError:
                self.assertNotIn(secret, traceback.format_exc())
            else:
                self.fail("the payload was accepted")

    def test_outbox_json_rejects_what_the_server_would(self) -> None:
        notes = agwp.JobType("q", dict[str, str])
        for note, overrides, message in (
            ("a\0", {}, r"payload: it contains U\+0000"),
            ("x" * 300_000, {}, "payload: it has 300011 bytes"),
            ("", {"unique_key": "a\0"}, r"unique_key: it contains U\+0000"),
            ("", {"retry_delay_max_seconds": 5}, "requires retry_delay_seconds"),
            ("", {"max_delay_seconds": 5}, "requires the sequence_mode replace"),
            ("", {"halt_on_failure": True}, "requires sequence_key and the sequence_mode wait"),
            ("", {"halt_on_failure": True, "sequence_key": "k", "sequence_mode": "cancel"}, "requires sequence_key and the sequence_mode wait"),
            ("", {"delay_seconds": 5, "run_at": datetime.now(timezone.utc)}, "cannot be combined"),
        ):
            with self.subTest(message), self.assertRaisesRegex(ValueError, message):
                notes.outbox_json({"note": note}, **overrides)
        self.assertEqual({"queue": "q", "payload": {"note": "é"}}, json.loads(notes.outbox_json({"note": "é"})))

    def test_a_webhook_secret_is_not_printed(self) -> None:
        self.assertNotIn("whsec_", repr(agwp.UpdateWebhookRequest(secret="whsec_abc")))

    @unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
    def test_a_lost_response_creates_one_job_by_default(self) -> None:
        queue = a_queue()
        with Proxy() as proxy, agwp.Client(proxy.url) as client:
            proxy.lose_answer("/v1/jobs")
            job = client.enqueue_job(queue=queue)
            self.assertEqual([job.job_id], [each.job_id for each in client.list_jobs(queue=queue)])
