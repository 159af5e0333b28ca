"""Networks that are slow, or dead in part."""

from __future__ import annotations

import socket
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import patch
from urllib.parse import urlsplit

import agwp
from support import SERVER


class NetworksTest(unittest.TestCase):
    @unittest.skipUnless(sys.platform == "linux", "only there a full backlog keeps silent")
    def test_an_address_that_keeps_silent_leaves_time_for_the_next(self) -> None:
        with socket.create_server(("127.0.0.1", 0), backlog=0) as silent, socket.create_connection(silent.getsockname()):
            addresses = [silent.getsockname(), ("127.0.0.1", urlsplit(SERVER).port)]
            named = [(socket.AF_INET, socket.SOCK_STREAM, 0, "", address) for address in addresses]

            with patch("socket.getaddrinfo", return_value=named), agwp.Client(SERVER, tries_max=1, request_timeout=8) as client:
                self.assertIsNotNone(client.list_queues().queues)

    def test_a_body_may_take_longer_than_connecting_may(self) -> None:
        # More than the buffers of a connection hold.
        jobs = 60 * [agwp.EnqueueJobRequest(queue="q", payload={"text": 250_000 * "x"})]

        def take_slowly(listener: socket.socket) -> None:
            with listener.accept()[0] as caller, caller.makefile("rb") as request:
                head = b"".join(iter(request.readline, b"\r\n")).lower()
                time.sleep(2)
                request.read(int(head.split(b"content-length:")[1].split()[0]))
                caller.sendall(b'HTTP/1.1 200 OK\r\nContent-Length: 11\r\n\r\n{"jobs":[]}')

        with socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor() as threads:
            threads.submit(take_slowly, listener)
            with agwp.Client(f"http://127.0.0.1:{listener.getsockname()[1]}", connect_timeout=1, tries_max=1) as client:
                self.assertEqual([], client.enqueue_jobs(jobs=jobs).jobs)
