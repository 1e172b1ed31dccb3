"""The fixtures, their marker and options, and the report of a failing test."""

import hashlib
import os
import re
import shlex
import subprocess
from collections.abc import Generator, Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

from .command import FaultlineError, command
from .deployment import Faultline
from .server import Server
from .sweep import Sweep

if TYPE_CHECKING:
    # pytest exports this name only since 8.4.
    from pytest import TerminalReporter

_DEPLOYMENT = pytest.StashKey[Faultline]()
_SESSION = pytest.StashKey[Faultline]()
_SWEEPS = pytest.StashKey[list[Sweep]]()
_SERVERS = pytest.StashKey[dict[tuple[str, ...], Server]]()
_NAME_LENGTH_MAX = 180
# The summary of a sweep is a user property, which reaches the terminal from parallel workers too.
_PROPERTY = "faultline"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("faultline", "target and flags of `faultline up` for unmarked tests", "args", ["standalone"])
    parser.addini("faultline_env", "set the REDIS_* variables before anything is imported", "bool", False)
    parser.addini("faultline_failures", "directory for the runs of failing tests", default="faultline-failures")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "faultline(target, *flags): the deployment of the fixture `faultline`")


def _deployment(config: pytest.Config, words: Sequence[object], *, reset: bool) -> Faultline:
    """Each deployment starts once. Raises `FaultlineError`."""
    if url := os.environ.get("FAULTLINE_URL"):
        if hasattr(config, "workerinput"):
            raise FaultlineError("parallel tests cannot share the deployment at FAULTLINE_URL; unset it")
        return Faultline(url, reset=reset)
    servers = config.stash.setdefault(_SERVERS, {})
    arguments = tuple(map(str, words))
    if arguments not in servers:
        servers[arguments] = Server(arguments, config.rootpath)
        config.add_cleanup(servers[arguments].close)
    return Faultline(servers[arguments].url, reset=reset)


def _for_test(config: pytest.Config, words: Sequence[object], *, reset: bool) -> Faultline:
    try:
        return _deployment(config, words, reset=reset)
    except FaultlineError as error:
        problem = str(error)
    pytest.fail(problem, pytrace=False)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> Generator[None, None, None]:
    """Django's settings and Celery's app read their addresses once, before any fixture runs."""
    options = early_config.known_args_namespace
    if early_config.getini("faultline_env") and not options.help and not options.version:
        try:
            env = _deployment(early_config, early_config.getini("faultline"), reset=False).env
        except FaultlineError as error:
            raise pytest.UsageError(str(error)) from None
        # With FAULTLINE_URL, parallel workers would share this deployment instead of starting their own.
        os.environ.update({name: value for name, value in env.items() if name != "FAULTLINE_URL"})
    return (yield)


@pytest.fixture(scope="session")
def faultline_session(pytestconfig: pytest.Config) -> Faultline:
    """The deployment of the ini option, for fixtures of any scope. Its addresses stay the same."""
    deployment = pytestconfig.stash[_SESSION] = _for_test(pytestconfig, pytestconfig.getini("faultline"), reset=False)
    return deployment


def _arguments(marker: pytest.Mark) -> Sequence[object]:
    unknown = set(marker.kwargs) - {"target"}
    if unknown:
        pytest.fail(f"the marker faultline has no keyword {min(unknown)}; pass flags as strings", pytrace=False)
    return (*marker.kwargs.values(), *marker.args)


@pytest.fixture
def faultline(request: pytest.FixtureRequest) -> Iterator[Faultline]:
    """An empty, healthy deployment: that of the marker `faultline`, of the ini option, or at FAULTLINE_URL."""
    marker = request.node.get_closest_marker("faultline")
    words = _arguments(marker) if marker else request.config.getini("faultline")
    deployment = request.node.stash[_DEPLOYMENT] = _for_test(request.config, words, reset=True)
    yield deployment
    for load in deployment.loads:
        load.stop()


def _deployments(item: pytest.Item) -> list[Faultline]:
    return [one for one in (item.stash.get(_DEPLOYMENT, None), item.config.stash.get(_SESSION, None)) if one]


def _take_sweeps(item: pytest.Item) -> list[Sweep]:
    """Moves the sweeps to their test, because the deployment of `faultline_session` outlives it."""
    item.stash[_SWEEPS] = [sweep for deployment in _deployments(item) for sweep in deployment._sweeps]
    for deployment in _deployments(item):
        deployment._sweeps = []
    return item.stash[_SWEEPS]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, None, None]:
    """Fails a test that has not had its faults, or whose assertion has failed on the thread of `keep_calling`."""
    __tracebackhide__ = True
    try:
        yield
    except BaseException as error:
        sweeps = _take_sweeps(item)
        for deployment in _deployments(item):
            deployment._has_armed = False
        # A loop cannot be resumed after an exception. Only rounds of primaryLost remain, because they come last.
        if isinstance(error, (Exception, pytest.fail.Exception)) and sweeps and sweeps[-1].is_void:
            item.user_properties += [(_PROPERTY, sweep.summary()) for sweep in sweeps]
            pytest.skip(f"every_fault stopped in a round that does not apply. {sweeps[-1].summary()}")
        raise
    sweeps = _take_sweeps(item)
    for deployment in _deployments(item):
        deployment._check_fired()
    for sweep in sweeps:
        sweep.check()
    for load in item.stash[_DEPLOYMENT].loads if _DEPLOYMENT in item.stash else ():
        load.check()
    item.user_properties += [(_PROPERTY, sweep.summary()) for sweep in sweeps]


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if report.when == "call" and report.failed:
        stories = [sweep.story() for sweep in item.stash.get(_SWEEPS, [])[-1:]]
        if stories or _DEPLOYMENT in item.stash:
            report.sections.append(("Faultline", "\n\n".join([*stories, _saved_report(item, _deployments(item)[0])])))
    return report


def pytest_terminal_summary(terminalreporter: "TerminalReporter") -> None:
    """Prints one line for each loop of `every_fault` in a test that has not failed."""
    lines = [
        f"{report.nodeid} {outcome}: {text}"
        for outcome in ("passed", "skipped")
        for report in terminalreporter.getreports(outcome)
        for name, text in getattr(report, "user_properties", ())
        if name == _PROPERTY
    ]
    if lines:
        terminalreporter.section("Faultline")
    for line in sorted(lines):
        terminalreporter.line(line)


def _saved_report(item: pytest.Item, deployment: Faultline) -> str:
    """Saves the test's run, and returns the report of its replay."""
    name = re.sub(r"[^\w.-]+", "-", item.nodeid).strip("-")[-_NAME_LENGTH_MAX:]
    # Node IDs that differ only in punctuation have the same name.
    digest = hashlib.sha256(item.nodeid.encode()).hexdigest()[:8]
    path: Path = item.config.rootpath / item.config.getini("faultline_failures") / f"{name}-{digest}.json"
    try:
        saved = deployment.saved_run()
        path.parent.mkdir(parents=True, exist_ok=True)
        partial = path.with_suffix(".part")
        partial.write_text(saved, encoding="utf-8")
        partial.replace(path)
        shown = os.path.relpath(path, item.config.invocation_params.dir)
        replay = subprocess.run(
            [*command(), "replay", shown],
            cwd=item.config.invocation_params.dir,
            capture_output=True,
            encoding="utf-8",
            check=False,
        )
    except (FaultlineError, OSError) as error:
        return f"The run was not saved: {error}"
    text = (replay.stdout or replay.stderr).strip()
    return f"{text}\n\nThe run is saved. To see it in a browser: faultline view {shlex.quote(shown)}"
