"""An RVTools export of 10,000 measured VMs: the import against the baseline, and the step Current setup."""

from time import perf_counter

import pytest

from tests.benchmarks.checkouts import ROOT, command_seconds, print_ratios
from tests.benchmarks.commands import measure_command, needs_peak_memory
from tests.benchmarks.exports import write_export
from tests.benchmarks.scale import scaled
from tests.support.inventory.imported_projects import draft_project
from tests.support.ui import fakes
from tests.support.ui.person import has_pending_steps
from tests.support.ui.screenshots import dispose_window
from tests.support.ui.waiting import wait_while
from wizard import app
from wizard.flow.steps import StepId
from wizard.inventory.importing import read_inventory
from wizard.ui.shell.window import MainWindow
from wizard.ui.theme import Theme, ThemeMode

ROUNDS = scaled(5, 1)


@pytest.fixture(scope="module")
def export(tmp_path_factory):
    return write_export(tmp_path_factory.mktemp("estate") / "export.xlsx", scaled(10_000, 30), scaled(100, 3))


def test_import_against_the_baseline(export, baseline, tmp_path):
    rounds = [
        [
            command_seconds(one, tmp_path, "import", export, "--out", tmp_path / f"{one.name}{n}.json")
            for one in (ROOT, baseline)
        ]
        for n in range(ROUNDS)
    ]
    current, earlier = ({"import --out": min(seconds)} for seconds in zip(*rounds, strict=True))
    print_ratios(f"Import now and in {baseline.name}", current, earlier)
    assert len(list(tmp_path.glob("*[0-9].json"))) == 2 * ROUNDS


@needs_peak_memory
def test_import(export, tmp_path, monkeypatch):
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "settings"))
    measure_command("import --out, 10,000 VMs", "import", export, out=tmp_path / "deal.json")
    assert list(tmp_path.glob("deal-*.json"))


def test_the_estate_appears_before_the_prices(qapp, export):
    project = draft_project(read_inventory([export]))
    window = MainWindow(app.build_services(), Theme(qapp, ThemeMode.LIGHT), fakes.Answers())
    window.show()
    wait_while(lambda: has_pending_steps(window))
    started = perf_counter()
    window.session.open(project, None)
    window.show_project(StepId.EXISTING)
    wait_while(lambda: not (StepId.EXISTING in window.view.pages and window.view.pages[StepId.EXISTING].isVisible()))
    page = window.view.pages[StepId.EXISTING]
    shown = perf_counter() - started
    assert page.estate.isVisible()
    assert not page.pricer.prices.bases
    assert wait_while(lambda: len(page.pricer.prices.bases) < 2, 600_000)
    print(f"\nEstate after {shown:.1f} s, all prices after {perf_counter() - started:.1f} s")
    dispose_window(window)
