"""A process of `faultline up`. It ends with this one, even if that is killed."""

import json
import subprocess
import tempfile
import threading
from collections import deque
from collections.abc import Sequence
from pathlib import Path

from .command import FaultlineError, command


class Server:
    def __init__(self, arguments: Sequence[str], directory: Path) -> None:
        """Returns when the deployment is ready. Raises `FaultlineError` with the command's message if it fails."""
        with tempfile.TemporaryFile("w+", encoding="utf-8") as errors:
            self._process = subprocess.Popen(
                [*command(), "up", *arguments, "--json", "--stop-on-eof"],
                cwd=directory,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=errors,
                encoding="utf-8",
            )
            assert self._process.stdout is not None
            ready = json.loads(self._process.stdout.readline() or "{}").get("ready")
            if ready is None:
                self.close()
                errors.seek(0)
                raise FaultlineError(errors.read().strip() or "faultline up ended without a message")
        self.url: str = ready["url"]
        # Events that nobody reads would fill the pipe.
        self._reader = threading.Thread(target=deque, args=(self._process.stdout, 0), name="faultline", daemon=True)
        self._reader.start()

    def close(self) -> None:
        """Ends it without the final report, which no test needs."""
        with self._process as process:
            process.kill()
            if hasattr(self, "_reader"):
                self._reader.join()
