"""Builds the simulator with npm, and puts the files of its package into the wheel."""

import json
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

REPOSITORY = (Path(__file__).resolve().parent / "../../..").resolve()
# The simulator prints commands that begin with this. The wheel installs the command itself.
NPX = b"npx --no -- faultline"


def npm(*arguments: str) -> str:
    program = shutil.which("npm")
    if program is None:
        raise SystemExit("pytest-faultline: building it needs Node.js 26.1 or newer, with npm, on the PATH")
    return subprocess.run([program, *arguments], cwd=REPOSITORY, check=True, stdout=subprocess.PIPE, text=True).stdout


class SimulatorHook(BuildHookInterface[Any]):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        manifest = REPOSITORY / "package.json"
        is_ours = manifest.is_file() and json.loads(manifest.read_bytes()).get("name") == "faultline"
        if self.target_name != "wheel" or not is_ours:
            raise SystemExit(
                "pytest-faultline: only a wheel can be built, and only within Faultline's repository; "
                "use `pip install`, `pip wheel` or `python -m build --wheel`"
            )
        # Installing the dependencies also builds. A build that is up to date takes no time.
        npm(*(["run", "build"] if (REPOSITORY / "node_modules").exists() else ["ci"]))
        listing = json.loads(npm("pack", "--dry-run", "--json", "--ignore-scripts", "--foreground-scripts=false"))
        (package,) = listing.values() if isinstance(listing, dict) else listing
        self._copies = tempfile.TemporaryDirectory()
        for path in (file["path"] for file in package["files"]):
            source = REPOSITORY / path
            if path.startswith("dist/lib/") and NPX in (content := source.read_bytes()):
                source = Path(self._copies.name, path)
                source.parent.mkdir(parents=True, exist_ok=True)
                source.write_bytes(content.replace(NPX, b"faultline"))
            build_data["force_include"][str(source)] = f"pytest_faultline/simulator/{path}"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self._copies.cleanup()
