"""A server whose name has several addresses."""

from __future__ import annotations

import socket
import sys
import unittest
from unittest.mock import patch
from urllib.parse import urlsplit

import agwp
from support import SERVER


class AddressesTest(unittest.TestCase):
    @unittest.skipUnless(sys.platform == "linux", "only there a full backlog keeps silent")
    def test_an_address_that_keeps_silent_leaves_time_for_the_next(self) -> None:
        with socket.create_server(("127.0.0.1", 0), backlog=0) as silent, socket.create_connection(silent.getsockname()):
            addresses = [silent.getsockname(), ("127.0.0.1", urlsplit(SERVER).port)]
            named = [(socket.AF_INET, socket.SOCK_STREAM, 0, "", address) for address in addresses]

            with patch("socket.getaddrinfo", return_value=named), agwp.Client(SERVER, tries_max=1, request_timeout=8) as client:
                self.assertIsNotNone(client.list_queues().queues)
