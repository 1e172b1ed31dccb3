"""The fixtures, their marker and options, and the hooks that judge a test."""

import os
from collections.abc import Generator, Iterator, Sequence

import pytest

from . import missing_commands
from .command import FaultlineError
from .deployment import Faultline
from .recall import Call
from .server import Server
from .trial import PROPERTY, Trial
from .verdicts import is_stop

_SESSION = pytest.StashKey[Faultline]()
# That of the current test.
_TRIAL = pytest.StashKey[Trial]()
_SERVERS = pytest.StashKey[dict[tuple[str, ...], Server]]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("faultline", "target and flags of `faultline up` for unmarked tests", "args", ["standalone"])
    parser.addini("faultline_env", "set the REDIS_* variables before anything is imported", "bool", False)
    parser.addini("faultline_failures", "directory for the runs of failing tests", default="faultline-failures")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "faultline(target, *flags): the deployment of the fixture `faultline`")
    config.addinivalue_line("markers", f"{missing_commands.MARKER}(*names): the commands that the servers may lack")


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
        deployment = _deployment(config, words, reset=reset)
    except FaultlineError as error:
        problem = str(error)
    else:
        deployment._loops = lambda: config.stash[_TRIAL].loops
        return deployment
    pytest.fail(problem, pytrace=False)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> Generator[None]:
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
    deployment = request.config.stash[_TRIAL].deployment = _for_test(request.config, words, reset=True)
    missing_commands.take([deployment])  # Those of an earlier test's teardown.
    yield deployment
    for load in deployment.loads:
        load.stop()


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> Generator[None]:
    if _TRIAL not in item.config.stash or not item.config.stash[_TRIAL].is_judging:
        item.config.stash[_TRIAL] = Trial(item)
    if _SESSION in item.config.stash:
        missing_commands.take([item.config.stash[_SESSION]])  # Those of an earlier test's teardown.
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None]:
    """Fails a test that has sent a missing command, has not had its faults, or has failed in `keep_calling`."""
    __tracebackhide__ = True
    trial, usual = item.config.stash[_TRIAL], item.config.get_verbosity
    deployments = [one for one in (trial.deployment, item.config.stash.get(_SESSION, None)) if one]

    def verbosity(verbosity_type: str | None = None) -> int:
        """pytest shortens the values in an assertion's message below -vv, which must not decide what is accepted."""
        is_fixed = verbosity_type == pytest.Config.VERBOSITY_ASSERTIONS and trial.loops.is_running
        return 2 if is_fixed else usual(verbosity_type)

    trial.begin_call(bool(deployments))
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(item.config, "get_verbosity", verbosity)
            yield
    except BaseException as error:
        missing = None if is_stop(error) else missing_commands.failure_of(item, deployments)
        trial.end_call(missing or error)
        if missing is not None:
            raise missing from error
        raise
    else:
        if (missing := missing_commands.failure_of(item, deployments)) is not None:
            trial.end_call(missing)
            raise missing
        if trial.end_call(None):
            for deployment in deployments:
                deployment._check_fired()
            trial.loops.check()
            trial.check_loads()
    finally:
        for deployment in deployments:
            deployment._has_armed = False


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item, call: Call) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    trial = item.config.stash.get(_TRIAL, None)
    if trial is None or trial.item is not item or report.when != "call":
        return report
    if trial.is_calling:
        # Only a subtest is reported during the call. The marker `xfail` turns its failure into a skip.
        trial.has_recorded_failure |= report.failed or hasattr(report, "wasxfail")
    elif not trial.is_judging:
        trial.is_judging = True
        try:
            return trial.judge(call, report)
        finally:
            trial.is_judging = False
    return report


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Prints the summary of each loop of `every_fault` in a test that has passed."""
    lines = [
        f"{report.nodeid} passed: {text}"
        for report in terminalreporter.getreports("passed")
        for name, text in getattr(report, "user_properties", ())
        if name == PROPERTY
    ]
    if lines:
        terminalreporter.section("Faultline")
    for line in sorted(lines):
        terminalreporter.line(line.replace("\n", "\n  "))
