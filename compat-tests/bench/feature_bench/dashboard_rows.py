"""The pages of the dashboard in headless Chromium, from a change of the address until the page is painted and its requests have ended."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Callable
from functools import cache

from . import data
from .data import HISTORY, LOG_KIB
from .site import TIMEOUT_SECONDS, Http, Row, Site, Skipped, require

# Counts the requests in progress, except the event stream and long polls.
COUNT_REQUESTS = """
  window.pending = 0;
  const original = fetch;
  window.fetch = async (url, options) => {
    if (/wait_seconds=[1-9]/.test(url) || JSON.stringify(options?.headers ?? {}).includes('event-stream')) return original(url, options);
    pending++;
    try {
      const response = await original(url, options);
      await response.clone().arrayBuffer();
      return response;
    } finally {
      setTimeout(() => pending--);
    }
  };
"""
SHOW = """
  const [hash, done] = arguments;
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  addEventListener('agwp-shown', async () => {
    for (let idle = 0; idle < 2; idle = pending ? 0 : idle + 1) await painted();
    done(document.title);
  }, { once: true });
  location.hash = hash;
"""


@cache
def browser(site: Site) -> tuple[str, str]:
    """Returns the URL of the WebDriver server, and the path of a session."""
    chromium = shutil.which("chromium")
    if chromium is None or shutil.which("chromedriver") is None:
        raise Skipped("Chromium or its driver is not installed")
    _, line = site.resources.enter_context(site.started("started successfully", "chromedriver", "--port=0"))
    url = f"http://127.0.0.1:{re.findall(r'port ([0-9]+)', line)[0]}"
    arguments = [
        "--headless=new",
        "--disable-dev-shm-usage",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--window-size=1440,900",
        *(["--no-sandbox"] if os.getuid() == 0 else []),
    ]
    options = {"goog:chromeOptions": {"binary": chromium, "args": arguments}, "timeouts": {"script": (TIMEOUT_SECONDS - 10) * 1000}}
    session = f"/session/{Http(url).post('/session', capabilities={'alwaysMatch': options})['value']['sessionId']}"
    site.resources.callback(lambda: Http(url).call("DELETE", session))
    Http(url).post(f"{session}/goog/cdp/execute", cmd="Page.addScriptToEvaluateOnNewDocument", params={"source": COUNT_REQUESTS})
    return url, session


def page(address: str, argument: Callable[[Site, int], object]) -> Callable[[Site, int], int | None]:
    """In the address, {} stands for the argument. An integer argument is the input's actual size."""

    def measure(site: Site, size: int) -> int | None:
        url, session = browser(site)
        value, driver = argument(site, size), Http(url)
        # The page of an invalid address loads the scripts and no data.
        driver.post(f"{session}/url", url=f"{site.url}/ui#/jobs/%")
        try:
            with site.timed():
                title = driver.post(f"{session}/execute/async", script=SHOW, args=["#/" + address.format(value)])["value"]
        finally:
            driver.post(f"{session}/url", url="about:blank")
        require("could not be loaded" not in title, title)
        return value if isinstance(value, int) else None

    return measure


ROWS = [
    Row(feature, "Dashboard", measure, unit, sizes)
    for feature, unit, sizes, measure in [
        ("Overview", "queue", (5, 200), page("queues", data.queues)),
        ("Queue", "job", HISTORY, page("queues/{}", data.history)),
        ("Gates", "gate", (5, 100), page("gates", data.gates)),
        ("Gate", "check", (10, 1000), page("gates/{}", data.wide_gate)),
        ("Insights", "gate", (5, 100), page("insights", data.gates)),
        ("Jobs", "job", HISTORY, page("jobs?queue={}", data.history)),
        ("Jobs, searched by text", "job", HISTORY, page("jobs?queue={}&words=timed+out", data.history)),
        ("Job with a log", "KiB", LOG_KIB, page("jobs/{}", data.job_with_log)),
        ("Job with artifacts", "file", (10, 500), page("jobs/{}", lambda s, n: data.job_with_artifacts(s, n, 2000))),
        ("Job with steps and children", "step", (10, 500), page("jobs/{}", data.job_with_steps)),
        ("Workers", "worker", (5, 200), page("workers", data.workers)),
        ("Schedules", "schedule", (5, 200), page("schedules", data.schedules)),
        ("Webhooks", "webhook", (2, 100), page("webhooks", data.webhooks)),
        ("Leases", "lease", (10, 500), page("leases?repo={}", data.shared_leases)),
        ("Audit log", "event", HISTORY, page("audit", data.events)),
    ]
]
