"""One round of `Faultline.every_fault`, and the `with` block in which its fault is injected."""

import contextlib
from collections.abc import Callable
from typing import Any, NoReturn

from .accept import OUTAGES
from .background import count_readers
from .client_errors import ClientErrors
from .command import FaultlineError
from .messages import printable_headline
from .pools import Pools
from .verdicts import Failed, is_failure, is_interruption, is_stop, is_timeout
from .watchdog import Watchdog

Json = dict[str, Any]
Request = Callable[[str, Json], Json]

_HANG_ADVICE = "Faultline then closed that connection. Give the client a `socket_timeout` below the sweep's `timeout`."
_OPTIONAL = "Redis is optional, so the block must not raise an exception."
# These outages reach a client whether or not it is connected before them.
_FOR_ANY_CONNECTION = ("down", "frozen", "emptied")


class Misuse(Failed):
    """A loop that shows nothing. It is an outcome, which neither `with fault` nor `except Exception` catches."""


class Unanswerable(Failed):
    """A block has raised the cause of this exception, with nothing to answer."""


class Hung(Failed):
    """A client has waited for a reply that would never have come."""


class Unrecovered(Failed):
    """The wire shows that a client has stayed broken after the fault."""


class TooSlow(Failed):
    """The block has waited too long while Redis was down or frozen."""


def misuse(problem: str) -> NoReturn:
    __tracebackhide__ = True
    raise Misuse(f"every_fault: {problem}")


class Fault:
    """One round of `Faultline.every_fault`. Only the commands of its `with` block are hit."""

    def __init__(
        self, request: Request, begin: Json, usual_pools: Pools | None, *, is_optional: bool, patience: float
    ) -> None:
        """`usual_pools` are connected before the block. Under `emptied`, the test may wait for `patience` seconds."""
        self._is_optional = is_optional
        self._patience = patience
        self._watchdog = Watchdog()
        self._refused: BaseException | None = None
        """The exception that the block has raised although Redis is optional."""
        self._table: list[str] | None = None
        self._usual_pools = usual_pools
        self._pools: Pools | None = None
        self._error: Exception | None = None
        self._needs_reading = False
        self._client_errors: ClientErrors | None = None
        self._request = request
        self._begin = begin
        self._entries = 0
        self._planned: Json | None = None
        self._result: Json | None = None
        self._problem = ""
        self._findings: list[Failed] | None = None

    @property
    def error(self) -> Exception | None:
        """The exception that the block has raised, and that was suppressed. Reading it after the block allows it."""
        self._needs_reading = False
        return self._error

    @property
    def kind(self) -> str | None:
        """The fault, such as `replyLost`, once the block has begun. `None` in the round without a fault."""
        return None if self._planned is None else str(self._planned["kind"])

    def __repr__(self) -> str:
        if self._planned is not None:
            return f"<Fault {self._name}>"
        return f"<Fault {self._begin.get('number', 'none')}>"

    def __enter__(self) -> Fault:
        __tracebackhide__ = True
        self._entries += 1
        if self._entries > 1:
            misuse("a round entered `with fault` twice; put all that is to be hit in one block")
        if self._usual_pools is not None:
            self._usual_pools.connect()
        self._planned = self._request("/sweep/begin", self._begin)["fault"]
        self._pools = Pools()
        if self._planned is not None:
            self._client_errors = ClientErrors()
        self._watch()
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> bool:
        """Returns when held commands are delivered, the deployment is healthy, and clients had time to reconnect."""
        __tracebackhide__ = True
        self._watchdog.stop()
        if self._pools is not None:
            self._pools.stop()
        has_client_error = self._client_errors is not None and self._client_errors.stop(error)
        if self._is_optional and error is not None and self._planned is not None and not is_stop(error):
            self._refused = error
        is_excused = error is not None and self._excuses(error)
        is_failed = error is not None and (error is self._refused or is_failure(error))
        if is_failed and self._planned is not None and not is_excused:
            # The report needs the client's reaction.
            with contextlib.suppress(FaultlineError):
                self._end(error)
            return False
        if error is not None and (self._planned is None or is_interruption(error)) and not is_excused:
            return False
        self._error = error if error is None or isinstance(error, Exception) else FaultlineError(str(error))
        try:
            self._end(error)
        except FaultlineError as problem:
            self._problem = str(problem)
        if self._problem:
            misuse(self._problem)
        if self._is_void:
            # An outage that no client would feel has not begun, so the deployment is healthy.
            if self._error is None and not self._is_unfelt:
                self._error = FaultlineError(self._why_void)
        elif self._error is not None and self._result is not None:
            self._needs_reading = not has_client_error and not self._result["hasErrorReply"] and not is_excused
        self._watch()
        return True

    def _watch(self) -> None:
        if self.kind == "emptied":
            self._watchdog.start(self._patience)

    def _excuses(self, error: BaseException) -> bool:
        """Whether the exception may come from the data that `emptied` has removed, which is no failure."""
        is_own = isinstance(error, (Misuse, Hung, Unrecovered)) or is_stop(error) or is_timeout(error)
        return self.kind == "emptied" and error is not self._refused and not is_own

    def _end(self, error: BaseException | None) -> None:
        is_first = "kinds" in self._begin
        body = {"hasRaised": error is not None, "readers": count_readers() if is_first else None}
        message = None if error is None else printable_headline(error)
        self._result = self._request("/sweep/end", {**body, "error": message})

    def _wire_failures(self) -> list[Failed]:
        """What the wire shows against the round. Call it after the loop's body, whose commands count too."""
        if self._findings is None:
            self._findings = []
            verdict = self._request("/sweep/check", {})
            self._table = verdict["table"]
            self._findings += [] if verdict["slow"] is None else [TooSlow(verdict["slow"])]
            self._findings += [] if verdict["hang"] is None else [Hung(verdict["hang"])]
            self._findings += map(Unrecovered, verdict["problems"])
        return self._findings

    def _check_answer(self) -> None:
        """Fails the test if it has ignored an exception with nothing to answer, or if the wire shows a failure."""
        __tracebackhide__ = True
        if self._needs_reading:
            raise Unanswerable(
                f"every_fault: the block raised {type(self._error).__name__}, but no client raised an error and no "
                "command got an error reply. If that is an acceptable answer to the fault, read `fault.error` after "
                "the block"
            ) from self._error
        for failure in self._wire_failures():
            raise failure

    @property
    def _name(self) -> str:
        planned = self._planned or {}
        return " at ".join(planned[key] for key in ("kind", "pattern") if key in planned)

    @property
    def _why_void(self) -> str | None:
        """Why the fault has turned out not to apply, so that the round shows nothing."""
        return None if self._result is None else self._result["whyNot"]

    @property
    def _is_unfelt(self) -> bool:
        return self._result is not None and bool(self._result["isUnfelt"])

    @property
    def _is_void(self) -> bool:
        return self._why_void is not None

    @property
    def _has_new_pool(self) -> bool:
        """Whether the outage has met only a client of an earlier round."""
        if self._pools is None or self._usual_pools is None or self.kind in _FOR_ANY_CONNECTION:
            return False
        return self._pools.replaces(self._usual_pools)

    def _story(self, clients: int) -> list[str]:
        """The lines that describe this round for a failing test."""
        planned = self._planned
        if planned is None:
            return []
        if self._result is None:
            lines = [f"The round of {self._name} was not completed."]
        else:
            lines = [planned["text"], self._result["reaction"]]
        if self._error is not None:
            lines.append(f"The block raised {type(self._error).__name__}: {self._error}")
        if self._refused is not None:
            lines.append(_OPTIONAL)
        if any(isinstance(one, Hung) for one in self._findings or ()):
            lines.append(_HANG_ADVICE)
        if planned["kind"] not in OUTAGES:
            lines += self._repetition(planned, clients)
        elif self._result is not None:
            lines += [f"To repeat it without the other kinds, loop with: {line}" for line in self._result["python"]]
        return [*filter(None, lines)]

    @staticmethod
    def _repetition(planned: Json, clients: int) -> list[str]:
        options = [
            *([f"nth={planned['nth']}"] if planned["nth"] > 1 else []),
            *([f"seconds={planned['forMs'] / 1000:g}"] if planned["forMs"] else []),
            *([f"client={planned['client']!r}"] if clients > 1 else []),
        ]
        arguments = ", ".join([repr(planned["pattern"]), repr(planned["kind"]), *options])
        lines = [f"To repeat it, call this in place of `with fault`: faultline.at_command({arguments})"]
        if planned["forMs"]:
            what = "fault" if planned["kind"] == "full" else "delay"
            lines.append(f"Before the assertions, end the {what} with faultline.skip({planned['forMs'] / 1000:g}).")
        elif planned["kind"] == "primaryLost":
            lines.append("Before the assertions, let the deployment recover with faultline.wait().")
        return lines
