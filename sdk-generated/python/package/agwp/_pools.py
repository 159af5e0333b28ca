"""The connections to a server, by way of the proxy that the environment names for it."""

from __future__ import annotations

import ipaddress
from typing import Any, Dict, Optional
from urllib.parse import SplitResult, unquote, urlsplit
from urllib.request import getproxies

import urllib3

from agwp._connection import make_endable

_CONNECTIONS_KEPT_MAX = 1000


def pools_for(server: str, authorities: Optional[str], direct: bool) -> urllib3.PoolManager:
    # No repeats and no redirects by urllib3, which does not know what is safe to repeat here.
    options: Dict[str, Any] = {"retries": urllib3.Retry(total=False), "maxsize": _CONNECTIONS_KEPT_MAX, "ca_certs": authorities}
    proxy = None if direct else _proxy_for(urlsplit(server))
    pools = _by_way_of(proxy, options) if proxy else urllib3.PoolManager(**options)
    make_endable(pools)
    return pools


def _by_way_of(proxy: str, options: Dict[str, Any]) -> urllib3.ProxyManager:
    url = urlsplit(proxy if "://" in proxy else f"http://{proxy}")
    if url.scheme not in ("http", "https"):
        raise ValueError(f"the environment names a proxy of the kind {url.scheme}; name an http or https one, or put the server into NO_PROXY")
    login, _, address = url.netloc.rpartition("@")
    headers = urllib3.make_headers(proxy_basic_auth=unquote(login)) if login else None
    return urllib3.ProxyManager(f"{url.scheme}://{address}", proxy_headers=headers, **options)


def _proxy_for(server: SplitResult) -> Optional[str]:
    proxies = getproxies()
    if any(_covers(rule.strip(), server) for rule in proxies.get("no", "").lower().split(",")):
        return None
    return proxies.get(server.scheme) or proxies.get("all")


def _covers(rule: str, server: SplitResult) -> bool:
    """A rule of ``NO_PROXY`` is ``*``, a network, or a domain with all below it, with or without a port. urllib knows no networks."""
    host = server.hostname or ""
    try:
        return ipaddress.ip_address(host) in ipaddress.ip_network(rule, strict=False)
    except ValueError:
        return rule == "*" or bool(rule) and any(f".{name}".endswith(f".{rule.lstrip('.')}") for name in (host, server.netloc.lower()))
