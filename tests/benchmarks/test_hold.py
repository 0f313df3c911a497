"""How long each user action blocks the GUI thread, in the real window with 10,000 rows.

``pytest tests/benchmarks/test_hold.py -s`` prints one line per action: its longest stall in the best round, in
wall-clock time and in CPU time of the GUI thread. No timing is asserted.
"""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from tests.benchmarks.action_timer import ActionTimer
from tests.benchmarks.scale import scaled
from tests.benchmarks.typist import inventory_project
from tests.support.inventory import books
from tests.support.ui.person import has_pending_steps
from tests.support.ui.waiting import wait_while
from wizard.flow.steps import WIZARD_STEPS, StepId
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.persistence.projects import write_project
from wizard.project.examples import PROJECT_TEMPLATES, sample_files
from wizard.ui.pages.design import RecommendationPage
from wizard.ui.pages.offer import OFFER_TABS, OfferPage
from wizard.ui.prices.tool import PricesTool
from wizard.ui.theme import ThemeMode
from wizard.ui.tools.tool import ToolDialog
from wizard.ui.widgets.tables.table import RowsTable

ROWS = int(os.environ.get("RACKWRIGHT_ROWS", scaled("10000", "20")))
ROUNDS = int(os.environ.get("RACKWRIGHT_TURNS", "1"))


def large_project(rows: int) -> Project:
    """Return a project with the given number of rows and 300 custom bill lines."""
    data = inventory_project(rows, rows).model_dump(mode="json")
    for row, group in enumerate(data["workload"]["groups"]):  # small enough for one cluster, so that there is an offer
        group.update(vcpus=1 + row % 2, memory=f"{2 + row % 3} GiB", disk=f"{10 + row % 40} GiB")
    data["offer"] = {
        "positions": [
            {"id": f"p{number}", "text": f"Service {number}", "unit_net": f"{number}.50"}
            for number in range(scaled(300, 3))
        ]
    }
    return Project.model_validate(data)


def clipboard_rows(project_: Project, count: int) -> str:
    groups = project_.workload.groups[:count]
    return "\n".join(f"pasted {row}\t1\t{group.vcpus}\t8 GiB\t{row % 90 + 9} GiB" for row, group in enumerate(groups))


def measure_file_actions(timer: ActionTimer, folder: Path) -> None:
    file = folder / "large.json"
    csv = folder / "inventory"
    write_project(large_project(ROWS), file)
    csv.mkdir(exist_ok=True)
    books.write_rvtools_csv(
        csv, "vInfo", [books.VINFO_HEADER, *(books.guest_row(f"vm{row:05}", 1 + row % 8) for row in range(ROWS))]
    )
    window = timer.window
    timer.do("tools: read ahead", window.tools.preload_modules)
    timer.do("open a project", lambda: window.files.load_project(file))
    timer.do("go to the workload", lambda: window.view.go_to_step(StepId.WORKLOAD))
    timer.do("import an inventory", lambda: window.files.handle_files([csv], as_new_project=False))
    timer.do("undo the import", window.session.undo)
    timer.do("save the project", window.files.save)


def measure_table_actions(timer: ActionTimer) -> None:
    window = timer.window
    table = timer.table
    half = clipboard_rows(window.session.project, ROWS // 2)
    bar = table.view.verticalScrollBar()
    timer.do("scroll by a page", lambda: bar.triggerAction(bar.SliderAction.SliderPageStepAdd))
    timer.do("scroll to the end", lambda: bar.triggerAction(bar.SliderAction.SliderToMaximum))
    timer.do("filter: the first key", lambda: QTest.keyClick(table.filter_edit, Qt.Key.Key_9))
    timer.do("filter: the second key", lambda: QTest.keyClick(table.filter_edit, Qt.Key.Key_8))
    timer.do("filter: cleared", table.filter_edit.clear)
    timer.do("sort by a column", lambda: table.controller.sort_by_column(4))
    timer.do("undo the sort", window.session.undo)
    timer.do("select all", lambda: QTest.keyClick(table.view, Qt.Key.Key_A, Qt.KeyboardModifier.ControlModifier))
    timer.do("copy all", table.controller.copy_selection)
    timer.do("fill down all", table.controller.fill_down)
    timer.do("undo the filling", window.session.undo)
    table.view.clearSelection()
    table.view.setCurrentIndex(table.model.index(0, 0))
    timer.do("paste over half of the rows", lambda: table.controller.paste(half))
    timer.do("undo the paste", window.session.undo)
    timer.do("redo the paste", window.session.redo)
    window.session.undo()
    timer.rest()
    select_half(table)
    timer.do("delete half of the rows", table.delete_rows)
    timer.do("undo the deletion", window.session.undo)
    cell = table.model.index(7, 3)
    timer.do("type into a cell", lambda: table.model.setData(cell, "6 GiB"))


def select_half(table: RowsTable) -> None:
    from PySide6.QtCore import QItemSelection, QItemSelectionModel

    rows = QItemSelection(table.model.index(0, 0), table.model.index(ROWS // 2 - 1, 11))
    table.view.selectionModel().select(rows, QItemSelectionModel.SelectionFlag.ClearAndSelect)


def measure_navigation(timer: ActionTimer) -> None:
    window = timer.window
    for step in WIZARD_STEPS:
        timer.do(f"{step.id}: first time", lambda step=step: window.view.go_to_step(step.id))
    for step in WIZARD_STEPS:
        timer.do(f"{step.id}: again", lambda step=step: window.view.go_to_step(step.id))
    timer.do("why: the cores", window.view.panel.figures["cores"].click)
    timer.do("why: the storage", window.view.panel.figures["storage"].click)
    timer.page_at(StepId.DESIGN, RecommendationPage)
    timer.do("user guide", lambda: window._show_guide("start-page"))
    for name in ("workload", "glossary", "keys"):
        timer.do(f"user guide: {name}", lambda name=name: window._show_guide(name))
    window.guide.close()
    timer.do("start page", window.show_start)
    timer.do("back to the project", window.show_project)


def measure_offer_page(timer: ActionTimer) -> None:
    page = timer.page_at(StepId.OFFER, OfferPage)
    timer.do("offer: hide the costs", page.tabs["prices"].costs_switch.click)
    for visit in ("first time", "again"):
        for key in OFFER_TABS:
            timer.do(f"offer, {key}: {visit}", lambda key=key: page.show_tab(key))
    timer.do("offer, prices: back again", lambda: page.show_tab("prices"))
    timer.do("offer, prices: one more", page.tabs["prices"].add_menu.actions()[3].trigger)
    timer.do("offer, prices: undo", timer.window.session.undo)
    timer.do("offer: show the costs", page.tabs["prices"].costs_switch.click)


def measure_recommendation_page(timer: ActionTimer) -> None:
    page = timer.page_at(StepId.DESIGN, RecommendationPage)
    for key in ("sizing", "alternatives"):
        timer.do(f"configurator: {key}", lambda key=key: page.views.open_view(key))
    timer.do("configurator: back", page.views.buttons["overview"].click)
    fields = page.hardware.fields
    timer.do("configurator: a pin", lambda: fields["topology"].apply_value(Topology.CLUSTER_REPLICATED))
    timer.do("configurator: undo", timer.window.session.undo)
    timer.do("configurator: one node more", fields["nodes_per_site"].plus_button.click)
    timer.do("configurator: reset", page.hardware.release_buttons["nodes"].click)


def measure_plain_mode(timer: ActionTimer) -> None:
    window = timer.window
    window.session.set_plain(plain=True)
    timer.rest()
    for visit in ("first time", "again"):
        for step in WIZARD_STEPS:
            timer.do(f"plain, {step.id}: {visit}", lambda step=step: window.view.go_to_step(step.id))
    window.session.set_plain(plain=False)
    timer.rest()


def measure_templates(timer: ActionTimer) -> None:
    for template in scaled(PROJECT_TEMPLATES, PROJECT_TEMPLATES[:1]):
        timer.window.session.mark_saved(Path("benchmark.json"), "")
        timer.do(f"new: {template.id}", lambda template=template: timer.window._on_template(template))


def measure_tools(timer: ActionTimer) -> None:
    tools = timer.window.tools
    for visit in ("first time", "again"):
        for name, open_tool in (
            ("prices", tools.open_prices),
            ("branding", tools.open_branding),
            ("tender", tools.open_tender),
        ):
            timer.do(f"tools, {name}: {visit}", open_tool)
            assert tools.current is not None
            if name == "prices":
                measure_prices_tool(timer, tools.current, visit)
            timer.do(f"tools, {name}: closed", tools.current.reject)


def measure_prices_tool(timer: ActionTimer, tool: ToolDialog, visit: str) -> None:
    assert isinstance(tool, PricesTool)
    wait_while(lambda: has_pending_steps(tool) or not hasattr(tool, "parts"))
    model = tool.parts.model
    timer.do(f"tools, prices: a cell, {visit}", lambda: model.setData(model.index(3, 5), "1"))
    timer.do(f"tools, prices: undo, {visit}", tool.editor.undo)
    timer.do(f"tools, prices: a list, {visit}", lambda: tool.load_file(sample_files()["sample-prices.csv"]))
    timer.do(f"tools, prices: back to the parts, {visit}", tool.reject)


def measure_language_theme_and_mode(timer: ActionTimer) -> None:
    window = timer.window
    for step in scaled((StepId.WORKLOAD, StepId.DESIGN, StepId.OFFER), (StepId.WORKLOAD,)):
        window.view.go_to_step(step)
        timer.do(f"language, at {step}", lambda: window.session.set_language("de"))
        timer.do(f"theme, at {step}", lambda: window._theme.set_mode(ThemeMode.DARK))
        timer.do(f"plain, at {step}", lambda: window.session.set_plain(plain=True))
        timer.do(f"expert, at {step}", lambda: window.session.set_plain(plain=False))
        window.session.set_language("en")
        window._theme.set_mode(ThemeMode.LIGHT)


@pytest.mark.benchmark(group=f"holding the GUI thread, {ROWS} rows")
def test_gui_thread_stalls(benchmark, hand, tmp_path):  # type: ignore[no-untyped-def]
    def run_round() -> None:
        measure_file_actions(hand, tmp_path)
        measure_table_actions(hand)
        measure_navigation(hand)
        measure_offer_page(hand)
        measure_recommendation_page(hand)
        measure_tools(hand)
        measure_language_theme_and_mode(hand)
        measure_plain_mode(hand)
        measure_templates(hand)

    benchmark.pedantic(run_round, rounds=ROUNDS)
    hand.print()
    assert hand.window.view.panel.price.text() != "–"
