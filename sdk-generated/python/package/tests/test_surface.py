"""What the package offers, and what it costs to import."""

from __future__ import annotations

import importlib.util
import subprocess
import sys
import unittest
from pathlib import Path

import agwp
from surface import surface

HERE = Path(__file__).resolve().parent


class SurfaceTest(unittest.TestCase):
    def test_what_the_released_package_offers_is_offered(self) -> None:
        released = set((HERE / "released.txt").read_text().splitlines())
        self.assertGreater(len(released), 800)
        self.assertEqual([], sorted(released - surface()))

    def test_a_name_that_is_none_is_an_error(self) -> None:
        with self.assertRaises(AttributeError):
            agwp.Clinet  # type: ignore[attr-defined]
        with self.assertRaises(ImportError):
            from agwp import ListOfNothing  # type: ignore[attr-defined]  # noqa: F401

    def test_importing_the_package_loads_what_is_used_alone(self) -> None:
        loaded = "import sys, agwp; agwp.AgwpError; print(sorted({'pydantic', 'urllib3', 'asyncio'} & sys.modules.keys()))"
        self.assertEqual("[]\n", subprocess.run([sys.executable, "-I", "-c", loaded], check=True, stdout=subprocess.PIPE, text=True).stdout)

    @unittest.skipUnless(importlib.util.find_spec("mypy"), "mypy is not installed")
    def test_a_program_is_checked_strictly_with_the_types_of_the_package(self) -> None:
        checked = subprocess.run(
            [sys.executable, "-I", "-m", "mypy", "--strict", "--no-incremental", "--warn-unused-ignores", "tests/typed.py", "examples", "agwp"],
            cwd=HERE.parent,
            stdout=subprocess.PIPE,
            text=True,
        )
        self.assertEqual(0, checked.returncode, checked.stdout)


if __name__ == "__main__":
    unittest.main()
