"""The proxy variables of the environment."""

from __future__ import annotations

import os
import select
import socket
import ssl
import threading
import unittest
from unittest.mock import patch
from urllib.parse import urlsplit

import agwp
from agwp._client import transport_of
from support import JOB, Stub, answer

TLS_SERVER = os.environ.get("AGWP_TLS_SERVER", "")


def who_answers(host: str, **variables: str) -> str:
    """``server`` or ``proxy``. In a variable ``{proxy}`` stands for the URL of that, and ``{port}`` for the server's port."""
    with Stub(answer(200, {**JOB, "queue": "server"})) as server, Stub(answer(200, {**JOB, "queue": "proxy"})) as proxy:
        port = server.url.rpartition(":")[2]
        with patch.dict(os.environ, {name: value.format(proxy=proxy.url, port=port) for name, value in variables.items()}, clear=True):
            with agwp.Client(f"http://{host}:{port}", tries_max=1) as client:
                return client.get_job("j1").queue


def tunnel(listener: socket.socket, forgets: threading.Event) -> None:
    """An https proxy for one connection to the server with TLS, which passes on no more requests once it forgets."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(os.environ["AGWP_TEST_CERT"], os.environ["AGWP_TEST_KEY"])
    with tls.wrap_socket(listener.accept()[0], server_side=True) as near, socket.create_connection(("127.0.0.1", urlsplit(TLS_SERVER).port)) as far:
        while not near.recv(65536).endswith(b"\r\n\r\n"):
            pass
        near.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
        while part := (source := select.select([near, far], [], [])[0][0]).recv(65536):
            if not forgets.is_set():
                (far if source is near else near).sendall(part)


class ProxiesTest(unittest.TestCase):
    def test_the_proxy_for_the_scheme_of_the_server_or_for_all_is_used(self) -> None:
        self.assertEqual("proxy", who_answers("127.0.0.1", HTTP_PROXY="{proxy}", ALL_PROXY="http://127.0.0.1:1"))
        self.assertEqual("proxy", who_answers("127.0.0.1", all_proxy="{proxy}"))
        self.assertEqual("server", who_answers("127.0.0.1", HTTPS_PROXY="{proxy}"))

    def test_no_proxy_names_hosts_ports_and_networks(self) -> None:
        for host, rules, who in (
            ("localhost", "*", "server"),
            ("localhost", "example.org, .LOCALHOST", "server"),
            ("localhost", "localhost:{port}", "server"),
            ("127.0.0.1", "127.0.0.1:{port}", "server"),
            ("127.0.0.1", "127.0.0.0/8", "server"),
            ("127.0.0.1", "10.0.0.0/8,::1", "proxy"),
            ("localhost", "localhost:1", "proxy"),
            ("localhost", "host,", "proxy"),
        ):
            with self.subTest(rules):
                self.assertEqual(who, who_answers(host, HTTP_PROXY="{proxy}", NO_PROXY=rules))

    def test_a_token_for_plain_http_on_this_machine_is_not_shown_to_a_proxy(self) -> None:
        with Stub(answer(200, JOB)) as server, patch.dict(os.environ, {"HTTP_PROXY": "http://127.0.0.1:1"}, clear=True):
            with agwp.Client(server.url, token="secret", tries_max=1) as client:
                self.assertEqual(JOB["queue"], client.get_job("j1").queue)

    def test_a_proxy_is_told_its_login_and_needs_no_scheme(self) -> None:
        with Stub(answer(200, JOB)) as proxy, patch.dict(os.environ, {"HTTP_PROXY": proxy.url.replace("http://", "me:p%40ss@")}, clear=True):
            with agwp.Client("http://example.invalid", tries_max=1) as client:
                client.get_job("j1")
        self.assertEqual("Basic bWU6cEBzcw==", {name.lower(): value for name, value in proxy.requests[0]["headers"].items()}["proxy-authorization"])

    @unittest.skipUnless(TLS_SERVER, "AGWP_TLS_SERVER names no server")
    def test_a_late_call_by_an_https_proxy_does_not_end_the_thread_that_times_heartbeats(self) -> None:
        forgets, goes_on = threading.Event(), threading.Event()
        with socket.create_server(("127.0.0.1", 0)) as listener:
            threading.Thread(target=tunnel, args=(listener, forgets), daemon=True).start()
            with patch.dict(os.environ, {"https_proxy": f"https://127.0.0.1:{listener.getsockname()[1]}", "no_proxy": ""}):
                client = agwp.Client(TLS_SERVER, ca_file=os.environ["AGWP_TLS_CA"], tries_max=1)
            with client:
                client.list_queues()
                forgets.set()
                with self.assertRaisesRegex(agwp.NoAnswer, "timed out"):
                    client.list_queues(timeout=0.5)

                transport_of(client).alarms.at(0, goes_on.set)
                self.assertTrue(goes_on.wait(20))

    def test_a_proxy_of_another_kind_is_refused_with_what_to_do(self) -> None:
        with self.assertRaisesRegex(ValueError, "socks5; name an http or https one"):
            who_answers("127.0.0.1", ALL_PROXY="socks5://127.0.0.1:1")


if __name__ == "__main__":
    unittest.main()
