"""Builds the simulator with npm, and puts the files of its package into the wheel."""

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

REPOSITORY = Path(__file__).resolve().parents[3]


def npm(*arguments: str) -> str:
    program = shutil.which("npm")
    if program is None:
        raise SystemExit("pytest-faultline: building it needs Node.js 20.19 or newer, with npm, on the PATH")
    return subprocess.run([program, *arguments], cwd=REPOSITORY, check=True, stdout=subprocess.PIPE, text=True).stdout


class SimulatorHook(BuildHookInterface[Any]):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        # Installing the dependencies also builds. A build that is up to date takes no time.
        npm(*(["run", "build"] if (REPOSITORY / "node_modules").exists() else ["ci"]))
        listing = json.loads(npm("pack", "--dry-run", "--json", "--ignore-scripts", "--foreground-scripts=false"))
        (package,) = listing.values() if isinstance(listing, dict) else listing
        for path in (file["path"] for file in package["files"]):
            build_data["force_include"][str(REPOSITORY / path)] = f"pytest_faultline/simulator/{path}"
