"""What the package offers."""

from __future__ import annotations

import importlib.metadata
import importlib.util
import subprocess
import sys
import typing
import unittest
from pathlib import Path

import agwp

HERE = Path(__file__).resolve().parent


class SurfaceTest(unittest.TestCase):
    def test_version_matches_the_installed_distribution(self) -> None:
        self.assertEqual(importlib.metadata.version("agwp"), agwp.__version__)

    def test_a_name_that_is_none_is_an_error(self) -> None:
        with self.assertRaises(AttributeError):
            agwp.Clinet  # type: ignore[attr-defined]
        with self.assertRaises(ImportError):
            from agwp import ListOfNothing  # type: ignore[attr-defined]  # noqa: F401

    def test_the_types_of_every_method_can_be_asked_for_at_run_time(self) -> None:
        for client in (agwp.Client, agwp.AsyncClient):
            hints = {name: typing.get_type_hints(getattr(client, name)) for name in dir(client) if not name.startswith("_")}
            self.assertEqual(typing.Optional[agwp.EnqueueJobRequest], hints["enqueue_job"]["request"])

    @unittest.skipUnless(importlib.util.find_spec("mypy"), "mypy is not installed")
    def test_a_program_is_checked_strictly_with_the_types_of_the_package(self) -> None:
        # DjangoTest.java checks agwp/django, where Django is installed.
        sources = ["--exclude=agwp/django/", "tests/typed.py", "examples", "agwp", "conformance/typed_jobs.py"]
        checked = subprocess.run(
            [sys.executable, "-I", "-m", "mypy", "--strict", "--no-incremental", "--warn-unused-ignores", *sources],
            cwd=HERE.parent,
            stdout=subprocess.PIPE,
            text=True,
        )
        self.assertEqual(0, checked.returncode, checked.stdout)


if __name__ == "__main__":
    unittest.main()
