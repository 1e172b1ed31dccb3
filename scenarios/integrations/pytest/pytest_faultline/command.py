"""The `faultline` command that the wheel contains."""

import functools
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

LAUNCHER = Path(__file__).parent / "simulator" / "bin" / "faultline"
NODE_MIN = (26, 1)


class FaultlineError(Exception):
    """The simulator cannot start, or has rejected a request."""


@functools.cache
def command() -> tuple[str, ...]:
    """Returns the words that start the simulator. Raises `FaultlineError` without a suitable Node.js."""
    node = shutil.which("node")
    needed = "Faultline needs Node.js {}.{} or newer on the PATH".format(*NODE_MIN)
    if node is None:
        raise FaultlineError(f"{needed}, and found none")
    version = subprocess.run([node, "--version"], capture_output=True, text=True, check=False).stdout.strip()
    if tuple(int(part) for part in re.findall(r"\d+", version)[:2]) < NODE_MIN:
        raise FaultlineError(f"{needed}, and found {version or node}")
    return node, str(LAUNCHER)


def main() -> None:
    """Runs the command with this program's arguments."""
    try:
        words = [*command(), *sys.argv[1:]]
    except FaultlineError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
    if os.name == "posix":
        os.execv(words[0], words)
    sys.exit(subprocess.call(words))
