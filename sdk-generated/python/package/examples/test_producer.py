"""Tests a producer without a server: ``python -m unittest test_producer``."""

# tag::test_producer
import unittest
from pathlib import Path

import agwp
from agwp.testing import RecordingClient
from worker import CHECK, Check


def upload(client: agwp.Client, path: Path) -> None:
    client.enqueue(CHECK, Check(path=path), priority=5)


class UploadTest(unittest.TestCase):
    def test_an_upload_is_checked(self) -> None:
        client = RecordingClient()
        upload(client, Path("a.txt"))
        self.assertEqual([Check(path=Path("a.txt"))], client.payloads(CHECK))
        self.assertEqual(5, client.requests[0].priority)


# end::test_producer
