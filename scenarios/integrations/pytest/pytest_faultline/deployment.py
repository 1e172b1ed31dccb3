"""What a test can do with its deployment, through the control API."""

import json
import math
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

import pytest

from .accept import OUTAGES, Accept, entries_of
from .background import is_in_event_loop
from .command import FaultlineError
from .fault import Fault, Json
from .load import Load
from .loops import Loops
from .sweep import Sweep

Address = tuple[str, int]

# A proxy from the environment cannot reach this machine's loopback interface.
_OPENER = build_opener(ProxyHandler({}))
_AT_COMMAND = "atCommand"
_KINDS = ("requestLost", "replyLost", "delayed", "primaryLost", "full", *OUTAGES)
# The largest `repeats` that the control API accepts.
_REPEATS_MAX = 1_000_000


def _address(text: str) -> Address:
    host, _, port = text.rpartition(":")
    return host, int(port)


def _ms(seconds: float | None) -> int | None:
    return None if seconds is None else round(seconds * 1000)


def _within_ms(seconds: float | None) -> int | None:
    """JSON has no infinity, so the control API takes 0 for it."""
    if seconds is None:
        return None
    if not isinstance(seconds, (int, float)) or not seconds > 0:
        raise FaultlineError(f"every_fault: within must be a positive number of seconds or math.inf, not {seconds!r}")
    return 0 if seconds == math.inf else max(1, round(seconds * 1000))


@dataclass(frozen=True)
class Outcome:
    """The result of a run. `None` means that a quantity was not measured."""

    acknowledged_writes: int
    lost_writes: int | None
    downtime: float | None
    """In seconds, of the most affected client. It is infinite if that client never recovered."""
    summary: str = field(repr=False)
    report: Json = field(repr=False)
    """All that `faultline run --json` prints."""
    _judge: Callable[[str], Json] | None = field(default=None, repr=False, compare=False)

    def require(self, requirements: str) -> None:
        """Fails the test unless requirements like `lost<=0%,rto<=10s` are met. What was not measured meets none."""
        __tracebackhide__ = True
        if self._judge is None:
            raise FaultlineError("only an outcome that a deployment has returned can be judged")
        verdict = self._judge(requirements)
        if not verdict["ok"]:
            raise AssertionError("\n  ".join([verdict["line"], *(reason["text"] for reason in verdict["reasons"])]))

    def __str__(self) -> str:
        return self.summary


def _outcome(report: Json, judge: Callable[[str], Json]) -> Outcome:
    outcome, ledger, downtime = report["outcome"], report["ledger"], report["downtime"]
    return Outcome(
        acknowledged_writes=ledger["acknowledged"],
        lost_writes=ledger["lost"] if outcome["data"]["measured"] else None,
        downtime=downtime["value"].get("totalMs", float("inf")) / 1000 if downtime["measured"] else None,
        summary=report["text"],
        report=report,
        _judge=judge,
    )


class Faultline:
    """A running deployment. Its methods raise `FaultlineError` if the simulator rejects a request."""

    def __init__(self, control_url: str, *, reset: bool = True) -> None:
        """Resets the deployment, so that it is empty and healthy, unless `reset` is false."""
        self._control_url = control_url
        self._loads: list[Load] = []
        self._own_loops = Loops()
        # The plugin replaces this with the loops of the current test.
        self._loops: Callable[[], Loops] = lambda: self._own_loops
        self._has_armed = False
        client = (self._request("/reset", {}) if reset else self.state())["clients"][0]
        self.env: Mapping[str, str] = {**client["env"], "FAULTLINE_URL": control_url}
        """The variables that `faultline up` gives its command."""
        self.addresses: Mapping[str, Address] = {name: _address(text) for name, text in client["addresses"].items()}
        """The address of each server, by its name."""

    @property
    def url(self) -> str:
        """The `redis://` URL of a deployment without sentinels or a cluster."""
        return self._variable("REDIS_URL")

    @property
    def sentinels(self) -> list[Address]:
        return [_address(text) for text in self._variable("REDIS_SENTINELS").split(",")]

    @property
    def sentinel_name(self) -> str:
        """The name under which the sentinels monitor the primary."""
        return self._variable("REDIS_SENTINEL_NAME")

    @property
    def nodes(self) -> list[Address]:
        """The nodes of a cluster."""
        return [_address(text) for text in self._variable("REDIS_NODES").split(",")]

    def inject(self, fault: str, target: str | None = None, *, seconds: float | None = None, **parameters: Any) -> None:
        """Injects any fault or action of a scenario. It lasts `seconds`, or until `heal`."""
        self._request("/inject", {"do": fault, "target": target, "forMs": _ms(seconds), "with": parameters or None})
        self._has_armed |= fault == _AT_COMMAND

    def at_command(
        self,
        pattern: str,
        fault: str,
        *,
        nth: int | None = None,
        seconds: float | None = None,
        client: str | None = None,
    ) -> None:
        """Arms a fault for the next match of a pattern like `SET a:*`. The test fails if no such command comes.

        The fault is `requestLost`, `replyLost`, `delayed`, `primaryLost` or `full`. `nth` picks a later match,
        `seconds` is the length of `delayed` or `full`, and `client` names one outside client.
        """
        __tracebackhide__ = True
        parameters = {"command": pattern, "fault": fault, **({} if nth is None else {"nth": nth})}
        self._request("/inject", {"do": _AT_COMMAND, "target": client, "forMs": _ms(seconds), "with": parameters})
        self._has_armed = True

    def every_fault(
        self,
        *,
        kinds: Iterable[str] | None = None,
        lengths: Iterable[float] | None = None,
        repeats: int | None = 3,
        accept: Iterable[Accept] = (),
        recovery: bool = True,
        timeout: float = 10,
        within: float | None = None,
        optional: bool = False,
    ) -> Iterator[Fault]:
        """Yields a round without a fault, one for each fault at each command of its `with` block, and the outages.

        The deployment is reset before each round. `lengths` are those of delays, in seconds. Of commands that are
        alike, `repeats` are tried, or all with `None`. After a round that fails, the test is called again with fresh
        fixtures, and the loop resumes. `accept` lists the failures that do not fail the test. `recovery` checks on the
        wire that the clients recover. `timeout` is how long one may hang or stay away, in seconds.

        `within` is how long the block may take while Redis is down or frozen: by default 12 s plus twice its usual
        time, and any time with `math.inf`. `optional` says that Redis is only a cache, so the block must never raise.
        """
        __tracebackhide__ = True
        entries = entries_of(accept)
        if entries and self._loops() is self._own_loops:
            raise FaultlineError("every_fault: accept needs the fixture `faultline` or `faultline_session`")
        wanted = _KINDS if kinds is None else [kinds] if isinstance(kinds, str) else list(kinds)
        if "downAtStart" in wanted:
            raise FaultlineError("every_fault: downAtStart starts a program again, which only simulate() can do")
        options = {
            "kinds": wanted,
            "lengthsMs": None if lengths is None else [_ms(seconds) for seconds in lengths],
            "repeats": _REPEATS_MAX if repeats is None else repeats,
            "accept": [one.place for one in entries] or None,
            "recovery": recovery,
            "timeoutMs": _ms(timeout),
            "withinMs": _within_ms(within),
            "suspended": is_in_event_loop(),
        }

        def create() -> Sweep:
            __tracebackhide__ = True
            if entries:
                # The simulator rejects a malformed entry now. Otherwise, the first round's reset discards this one.
                self._request("/sweep/begin", options)
            return Sweep(
                options, entries, len(self.state()["clients"]), self.saved_run, optional, self._loops().first()
            )

        caller = sys._getframe(1)
        sweep = self._loops().open((caller.f_code.co_filename, caller.f_lineno), create)
        return sweep.rounds(self._request, self._reset)

    def kill(self, target: str = "primary", *, seconds: float | None = None) -> None:
        """Kills a server with SIGKILL. It starts again after `seconds`, or with `heal`."""
        self.inject("kill", target, seconds=seconds)

    def partition(self, *groups: Sequence[str], seconds: float | None = None) -> None:
        """Separates groups of machines, or one group from all the others. The test's own machine is `outside`."""
        self.inject("partition", seconds=seconds, groups=[[one] if isinstance(one, str) else one for one in groups])

    def heal(self, target: str | None = None) -> None:
        """Ends all faults, or those of one server, and starts the servers that are down."""
        self._request("/heal", {"target": target})

    def wait(self, event: str = "healthy", *, node: str | None = None, timeout: float = 60) -> None:
        """Waits in real time until the deployment is healthy, or for an event since the last fault, like `failover`."""
        self._request("/wait", {"event": event, "node": node, "timeoutMs": _ms(timeout)})

    def skip(self, seconds: float) -> None:
        """Runs this much of the servers' time at full speed. It does not count as a client's downtime."""
        self._request("/skip", {"ms": _ms(seconds)})

    def state(self) -> Json:
        """The servers, their roles and the active faults."""
        return self._request("/state")

    def keep_calling(
        self, function: Callable[[], object], *, interval: float = 0.1, timeout: float = 30, name: str | None = None
    ) -> Load:
        """Calls `function` on a thread every `interval` seconds until the test ends. A call that raises has failed.

        The gaps between its successes are the client's downtime. `outcome` waits up to `timeout` for it to recover.
        """
        own = str(getattr(function, "__name__", ""))
        title = name or (f"{own}()" if own.isidentifier() else "the function")
        if any(load.name == title for load in self._loads):
            title = f"{title} {len(self._loads) + 1}"

        def report(result: str) -> None:
            self._request("/progress", {"work": title, "result": result})

        self._loads.append(Load(function, title, report, interval=interval, timeout=timeout))
        return self._loads[-1]

    @property
    def loads(self) -> Sequence[Load]:
        """What `keep_calling` has started."""
        return tuple(self._loads)

    def outcome(self) -> Outcome:
        """The result if the run ended now, and the deployment recovered. The deployment itself continues."""
        __tracebackhide__ = True
        for load in self._loads:
            load.settle()
        report = self._request("/report")

        def judge(requirements: str) -> Json:
            __tracebackhide__ = True
            verdict = self._request("/judge", {"require": requirements, "report": report["number"]})
            errors = [(load.name, load.last_error) for load in self._loads if load.last_error]
            raised = [f"{name} last raised {type(error).__name__}: {error}" for name, error in errors]
            return {**verdict, "reasons": [*verdict["reasons"], *({"text": text} for text in raised)]}

        return _outcome(report, judge)

    def saved_run(self) -> str:
        """The run so far, as a file for `faultline replay`."""
        return json.dumps(self._request("/saved"))

    def _reset(self) -> None:
        __tracebackhide__ = True
        self._check_fired()
        self._request("/reset", {})

    def _check_fired(self) -> None:
        """Fails the test if a fault of `at_command` still waits for its command."""
        __tracebackhide__ = True
        has_armed, self._has_armed = self._has_armed, False
        for step in self.state()["armed"] if has_armed else ():
            given, client = step["entry"]["with"], step["entry"].get("target")
            which = "no command" if given.get("nth", 1) == 1 else f"fewer than {given['nth']} commands"
            whose = "" if client is None else f" of '{client}'"
            pytest.fail(
                f"at_command: the fault {given['fault']} never began, "
                f"because {which}{whose} matched '{given['command']}' after the call"
            )

    def _variable(self, name: str) -> str:
        if name not in self.env:
            known = ", ".join(one for one in self.env if one.startswith("REDIS_"))
            raise FaultlineError(f"this deployment has no {name}, but {known}; choose another with the marker")
        return self.env[name]

    def _request(self, path: str, body: Json | None = None) -> Json:
        __tracebackhide__ = True
        data = None if body is None else json.dumps({key: one for key, one in body.items() if one is not None}).encode()
        try:
            with _OPENER.open(Request(self._control_url + path, data, {"Content-Type": "application/json"})) as reply:
                result: Json = json.load(reply)
                return result
        except HTTPError as error:
            with error:
                problem = json.load(error)["error"] if error.headers.get_content_subtype() == "json" else str(error)
        except OSError as error:
            problem = f"the deployment does not reply: {error}"
        raise FaultlineError(problem)
