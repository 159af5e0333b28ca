"""The command ``python -m agwp worker MODULE:ROUTER``."""

from __future__ import annotations

import argparse
import importlib
import inspect
import logging
import operator
import os
import sys
from pathlib import Path
from typing import Callable

from agwp._client import Client
from agwp._errors import AgwpError
from agwp._router import AsyncRouter, Router
from agwp._token import Token
from agwp._worker_logging import configure_logging
from agwp._worker_options import EXIT_REJECTED, add_worker_options, run_worker

_EXIT_USAGE = 2


class _UsageError(ValueError):
    """Unlike an error that the application's code raises, it is reported without a traceback."""


def _main() -> int:
    parser = argparse.ArgumentParser(prog="python -m agwp")
    worker = parser.add_subparsers(dest="command", required=True).add_parser(
        "worker",
        usage="%(prog)s MODULE:ROUTER [options]",
        help="Run the handlers of a router.",
        description="Runs the handlers of a router until SIGTERM or SIGINT, then drains.",
        epilog="Exit status: 0 after draining, 2 for a usage error or a module that does not load, 4 if the server rejects the token or the claims.",
    )
    worker.add_argument("router", metavar="MODULE:ROUTER", help="A Router or AsyncRouter, or a function without arguments that returns one.")
    _add_client_options(worker)
    add_worker_options(worker)
    options = parser.parse_args()
    try:
        router = _load_router(options.router)
    except _UsageError as error:
        worker.error(str(error))
    except Exception:  # The traceback must be in the selected log format.
        configure_logging(options.log_level, options.log_format)
        logging.getLogger("agwp").exception("cannot load %s", options.router)
        return _EXIT_USAGE
    try:
        # After the import, which may load a .env file.
        with _client(options) as client:
            run_worker(options, client, router.queues, router)
    except ValueError as error:
        worker.error(str(error))
    except AgwpError:  # The worker has logged the error.
        return EXIT_REJECTED
    return 0


def _add_client_options(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument_group("connection options").add_argument
    add("--server", metavar="URL", help="Server URL (default: AGWP_SERVER, or else http://127.0.0.1:8080).")
    add("--token-file", type=Path, metavar="FILE", help="File with the bearer token, read for every request (default: the token in AGWP_TOKEN).")
    add("--allow-insecure-token", action="store_true", help="Allow sending the token over plain http to another machine (default: off).")
    add("--ca-file", metavar="FILE", help="PEM certificates of the CAs to trust for https (default: AGWP_CA_FILE, or else the system's).")


def _client(options: argparse.Namespace) -> Client:
    return Client(
        options.server or os.environ.get("AGWP_SERVER") or "http://127.0.0.1:8080",
        token=_token(options.token_file),
        allow_insecure_token=options.allow_insecure_token,
        ca_file=options.ca_file or os.environ.get("AGWP_CA_FILE") or None,
    )


def _token(file: Path | None) -> Token | None:
    if file is None:
        return os.environ.get("AGWP_TOKEN", "").strip() or None
    try:
        file.read_text()
    except OSError as error:
        raise _UsageError(f"cannot read the token file {file}: {error.strerror}") from error
    # A handler may change the working directory.
    return file.absolute().read_text


def _load_router(target: str) -> Router | AsyncRouter:
    module_name, _, attribute = target.partition(":")
    if not all(module_name.split(".")) or not attribute:
        raise _UsageError(f"expected MODULE:ROUTER, such as app.jobs:router, got {target!r}")
    # With -I or -P, Python omits the current directory.
    if os.getcwd() not in sys.path:
        sys.path.insert(0, os.getcwd())
    try:
        module = importlib.import_module(module_name)
    except ModuleNotFoundError as error:
        if not f"{module_name}.".startswith(f"{error.name}."):
            raise
        raise _UsageError(f"there is no module {module_name!r} in {os.getcwd()} or on the Python path") from error
    try:
        router: object = operator.attrgetter(attribute)(module)
    except AttributeError as error:
        raise _UsageError(f"the module {module_name!r} has no attribute {attribute!r}") from error
    if not isinstance(router, (Router, AsyncRouter)) and callable(router) and _is_factory(router):
        router = router()
    if not isinstance(router, (Router, AsyncRouter)):
        raise _UsageError(f"{target} must be a Router, an AsyncRouter or a synchronous function without arguments that returns one")
    if not router.queues:
        raise _UsageError(f"{target} has no handlers; import the modules that register them")
    return router


def _is_factory(function: Callable[..., object]) -> bool:
    try:
        inspect.signature(function).bind()
    except (TypeError, ValueError):
        return False
    return not inspect.iscoroutinefunction(function)


if __name__ == "__main__":
    sys.exit(_main())
