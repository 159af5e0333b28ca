"""The proxy variables of the environment."""

from __future__ import annotations

import os
import unittest
from unittest.mock import patch

import agwp
from support import JOB, Stub, answer


def who_answers(host: str, **variables: str) -> str:
    """``server`` or ``proxy``. In a variable ``{proxy}`` stands for the URL of that, and ``{port}`` for the server's port."""
    with Stub(answer(200, {**JOB, "queue": "server"})) as server, Stub(answer(200, {**JOB, "queue": "proxy"})) as proxy:
        port = server.url.rpartition(":")[2]
        with patch.dict(os.environ, {name: value.format(proxy=proxy.url, port=port) for name, value in variables.items()}, clear=True):
            with agwp.Client(f"http://{host}:{port}", tries_max=1) as client:
                return client.get_job("j1").queue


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

    def test_a_proxy_of_another_kind_is_refused_with_what_to_do(self) -> None:
        with self.assertRaisesRegex(ValueError, "socks5; name an http or https one"):
            who_answers("127.0.0.1", ALL_PROXY="socks5://127.0.0.1:1")


if __name__ == "__main__":
    unittest.main()
