"""What a call gives or raises, once it is copied, sent to another process or printed."""

from __future__ import annotations

import asyncio
import copy
import os
import pickle
import threading
import unittest
import warnings
from http.server import BaseHTTPRequestHandler

import agwp
from support import JOB, Stub, answer, send


class CopiesTest(unittest.TestCase):
    def test_an_error_reaches_another_process_as_it_is(self) -> None:
        lost = agwp.LostClaim("too late", code="failed_precondition", reason="job_ended", status=409, field_errors=[agwp.FieldError("a", "b")])
        for error in (lost, agwp.NoAnswer("silence"), agwp.UnfencedServer()):
            with self.subTest(type(error).__name__):
                arrived = pickle.loads(pickle.dumps(error))
                self.assertEqual((type(error), str(error), vars(error)), (type(arrived), str(arrived), vars(arrived)))

    def test_the_copy_of_a_page_goes_on_to_the_next(self) -> None:
        last = answer(200, {"jobs": [JOB]})
        with Stub(answer(200, {"jobs": [JOB], "next_page_token": "more"}), last, last) as server, agwp.Client(server.url) as client:
            page = client.list_jobs()
            self.assertEqual([2, 2], [len(list(copy.copy(page))), len(list(copy.deepcopy(page)))])

    @unittest.skipUnless(hasattr(os, "fork"), "this system has no fork")
    def test_a_client_that_was_used_before_a_fork_has_connections_and_alarms_of_its_own_after_it(self) -> None:
        ports: list[int] = []

        def note_the_port(handler: BaseHTTPRequestHandler) -> None:
            ports.append(handler.client_address[1])
            send(handler, answer(200, JOB))

        with Stub(note_the_port) as server, agwp.Client(server.url) as client, warnings.catch_warnings():
            warnings.simplefilter("ignore", DeprecationWarning)
            client.get_job("j1")
            child = os.fork()
            if child == 0:
                try:
                    client.get_job("j1")
                finally:
                    # It is what sends heartbeats.
                    os._exit(0 if any(thread.name == "agwp-alarms" for thread in threading.enumerate()) else 1)
            status = os.waitpid(child, 0)[1]
            client.get_job("j1")

        self.assertEqual((0, [True, False, True]), (status, [port == ports[0] for port in ports]))

    @unittest.skipUnless(hasattr(os, "fork"), "this system has no fork")
    def test_a_client_for_asyncio_has_threads_of_its_own_after_a_fork(self) -> None:
        with Stub(answer(200, JOB)) as server, warnings.catch_warnings():
            warnings.simplefilter("ignore", DeprecationWarning)
            client = agwp.AsyncClient(server.url, concurrency=1)
            asyncio.run(client.get_job("j1"))
            child = os.fork()
            if child == 0:
                try:
                    asyncio.run(asyncio.wait_for(client.get_job("j1"), 20))
                finally:
                    os._exit(0)
            os.waitpid(child, 0)
            asyncio.run(client.close())

        self.assertEqual(2, len(server.requests))

    def test_a_password_in_the_url_is_in_no_error(self) -> None:
        with self.assertRaises(agwp.NoAnswer) as silent, agwp.Client("http://me:secret@127.0.0.1:1", tries_max=1) as client:
            client.get_job("j1")
        with self.assertRaises(ValueError) as refused:
            agwp.Client("ftp://me:secret@127.0.0.1")
        self.assertNotIn("secret", f"{silent.exception} {refused.exception}")


if __name__ == "__main__":
    unittest.main()
