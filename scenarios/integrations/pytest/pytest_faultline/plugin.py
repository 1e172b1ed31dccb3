"""The fixture `faultline`, its marker and options, and the report of a failing test."""

import os
import re
import shlex
import subprocess
from collections.abc import Generator, Iterator
from pathlib import Path

import pytest

from .command import FaultlineError, command
from .deployment import Faultline
from .server import Server

_DEPLOYMENT = pytest.StashKey[Faultline]()
_NAME_LENGTH_MAX = 180
Servers = dict[tuple[str, ...], Server]


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("faultline", "target and flags of `faultline up` for unmarked tests", "args", ["standalone"])
    parser.addini("faultline_failures", "directory for the runs of failing tests", default="faultline-failures")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "faultline(target, *flags): the deployment of the fixture `faultline`")


@pytest.fixture(scope="session")
def _faultline_servers() -> Iterator[Servers]:
    servers: Servers = {}
    yield servers
    for server in servers.values():
        server.close()


@pytest.fixture
def faultline(request: pytest.FixtureRequest, _faultline_servers: Servers) -> Faultline:
    """An empty, healthy deployment: that of the marker `faultline`, of the ini option, or at FAULTLINE_URL."""
    marker = request.node.get_closest_marker("faultline")
    arguments = tuple(map(str, marker.args if marker else request.config.getini("faultline")))
    url = os.environ.get("FAULTLINE_URL")
    if url and hasattr(request.config, "workerinput"):
        pytest.fail("parallel tests cannot share the deployment at FAULTLINE_URL; unset it", pytrace=False)
    try:
        if not url and arguments not in _faultline_servers:
            _faultline_servers[arguments] = Server(arguments, request.config.rootpath)
        deployment = Faultline(url or _faultline_servers[arguments].url)
    except FaultlineError as error:
        problem = str(error)
    else:
        request.node.stash[_DEPLOYMENT] = deployment
        return deployment
    pytest.fail(problem, pytrace=False)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if report.when == "call" and report.failed and _DEPLOYMENT in item.stash:
        report.sections.append(("Faultline", _saved_report(item, item.stash[_DEPLOYMENT])))
    return report


def _saved_report(item: pytest.Item, deployment: Faultline) -> str:
    """Saves the test's run, and returns the report of its replay."""
    name = re.sub(r"[^\w.-]+", "-", item.nodeid).strip("-")[-_NAME_LENGTH_MAX:]
    path: Path = item.config.rootpath / item.config.getini("faultline_failures") / f"{name}.json"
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
