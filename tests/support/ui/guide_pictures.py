"""Cropped screenshots of the real application with example projects, for the guide and README."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterator
from contextlib import chdir
from dataclasses import dataclass, replace
from datetime import timedelta
from pathlib import Path
from typing import Final, cast
from unittest import mock

from PySide6.QtCore import QEvent, QPoint, QRect
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QWidget

from tests.support import tutorial
from tests.support.documents import sample
from tests.support.project_folders import sent_project, write_offer
from tests.support.tender.schedules import write_example_form
from tests.support.ui import fakes
from tests.support.ui.person import displayed_text, wait_for_pending_steps
from tests.support.ui.screenshots import dispose_window, wait_for_assessment
from tests.support.ui.tool_scenes import wait_for_tool
from tests.support.ui.waiting import wait_while
from wizard import app
from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.scene import Label
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.held_subscriptions import anniversary
from wizard.persistence.languages import language
from wizard.project.examples import PROJECT_TEMPLATES, sample_files
from wizard.ui.drill.tool import DrillTool
from wizard.ui.prices.tool import PricesTool
from wizard.ui.shell.window import MainWindow
from wizard.ui.tender.tool import TenderTool
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise
from wizard.ui.theme import Theme, ThemeMode
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.results.device_board import DeviceBoard

GUIDE_PICTURES_FOLDER: Final = asset_folder(AssetKind.MANUAL) / "pictures"
_TOOL_WIDTH: Final = 1000
_WINDOW_SIZE: Final = (940, 900)
"""Narrow enough that a page is as wide as a picture."""
_WIDE_WINDOW_SIZE: Final = (1366, 768)
_LOW_WINDOW_SIZE: Final = (1366, 680)
_HIGH_WINDOW_SIZE: Final = (1366, 900)
_PRICING_TIMEOUT_MS: Final = 120_000


@dataclass(frozen=True, slots=True)
class GuidePicture:
    """An on-screen widget, cropped from its top to a given height."""

    name: str
    widget: QWidget
    height: int | None = None
    """None keeps the whole height."""

    @property
    def area(self) -> QRect:
        """The cropped area of the widget."""
        return QRect(0, 0, self.widget.width(), self.height or self.widget.height()).intersected(self.widget.rect())

    @property
    def words(self) -> str:
        """The visible label, button and diagram text without numbers, used to detect outdated pictures."""
        return visible_text_of(self.widget, self.area)


def visible_text_of(widget: QWidget, area: QRect | None = None) -> str:
    """Return the visible text of a widget or an area of it, omitting texts that contain digits."""

    def is_visible(child: QWidget) -> bool:
        rect = QRect(child.mapTo(widget, QPoint()), child.size())
        return child.isVisible() and (area is None or area.contains(rect.center()))

    parts = [
        displayed_text(child)
        for kind in (QLabel, QAbstractButton)
        for child in widget.findChildren(kind)
        if is_visible(child)
    ]
    views = (*widget.findChildren(SceneWidget), *widget.findChildren(DeviceBoard))
    scenes = [view.scene for view in views if is_visible(view)]
    parts += [shape.text for scene in scenes if scene for shape in scene.shapes if isinstance(shape, Label)]
    return "\n".join(part for part in parts if part and not any(char.isdigit() for char in part))


def _open_window(theme: Theme, code: str, size: tuple[int, int]) -> MainWindow:
    i18n.set_language(language(code))
    theme.set_mode(ThemeMode.LIGHT)
    services = replace(app.build_services(), today=lambda: sample.DAY)
    window = MainWindow(services, theme, fakes.Answers())
    window.resize(*size)
    window.show()
    window.session.set_plain(plain=False)
    wait_for_pending_steps(window)
    return window


def _desk_picture(window: MainWindow, folder: Path) -> Iterator[GuidePicture]:
    services = window.session.services
    today = services.today()
    customers = (
        "Fantasia Metal Works",
        "Imaginary Instruments",
        "Example Logistics",
        "Sample Clinic",
        "Fictional Foods",
    )
    for number, (customer, days, total) in enumerate(
        zip(customers, (1, 5, 12, 20, 29), (94, 215, 37, 180, 64), strict=True)
    ):
        terms = {"valid_until": str(today + timedelta(days=days)), "total_net": f"{total * 1003}.00"}
        terms["title"] = localise(PROJECT_TEMPLATES[number + 2].title)
        write_offer(
            folder / "Offers" / f"{number}.rackwright", customer, number=f"AN-{today.year}-{number + 31:04}", **terms
        )
    sold = anniversary(today + timedelta(days=40), -sent_project().revisions[0].years)
    write_offer(folder / "Offers" / "won.rackwright", "Example Hotels", date=str(sold), outcome="accepted")
    window.resize(1280, 520)
    with chdir(folder):  # The picture must not name a folder of this computer.
        services.preferences.set("project_folder", "Offers")
        window.show_start()
        wait_while(lambda: window.session.offer_files.busy)
        wait_for_pending_steps(window)
    yield GuidePicture("desk", window.start_page, 680)
    services.preferences.set("project_folder", "")
    window.resize(*_WINDOW_SIZE)


def guide_pictures(qapp: QApplication, theme: Theme, code: str) -> Iterator[GuidePicture]:
    """Yield each guide picture while its widget is on screen."""
    # A closed window may still be writing its cache into the folder.
    temporary = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
    with temporary as folder, mock.patch.dict(os.environ, RACKWRIGHT_CONFIG=folder):
        window = _open_window(theme, code, _WINDOW_SIZE)
        window.resize(1280, 700)
        window.show_start()
        wait_for_assessment(qapp, window)
        window.start_page.show_prices()
        yield GuidePicture("start", window.start_page, 680)
        yield from _desk_picture(window, Path(folder))
        yield from _tutorial_pictures(qapp, window, code)
        yield from _variation_pictures(qapp, window, code)
        yield from _price_list_pictures(window)
        window.session.set_plain(plain=True)
        wait_for_pending_steps(window)
        window.session.open(tutorial.self_assessment(language(code)), None)
        yield GuidePicture("plain", _show_step(qapp, window, StepId.DESIGN), 660)
        dispose_window(window)
        yield from _own_price_pictures(qapp, theme, code, Path(folder))
        # A window that outlived this folder could store its settings in that of the next language.
        qapp.sendPostedEvents(None, QEvent.Type.DeferredDelete)


def _show_step(qapp: QApplication, window: MainWindow, step: StepId) -> QWidget:
    window.show_project(step)
    wait_for_assessment(qapp, window, _PRICING_TIMEOUT_MS)
    return window.view.stack.currentWidget()


def _click(qapp: QApplication, window: MainWindow, name: str) -> None:
    window.findChild(QAbstractButton, name).click()
    wait_for_assessment(qapp, window, _PRICING_TIMEOUT_MS)


def _tutorial_pictures(qapp: QApplication, window: MainWindow, code: str) -> Iterator[GuidePicture]:
    """Yield the steps with the tutorial's deal."""
    window.resize(*_LOW_WINDOW_SIZE)
    window.session.open(tutorial.typed_rows(language(code)), None)
    _show_step(qapp, window, StepId.WORKLOAD)
    yield GuidePicture("first-step", window)
    window.session.open(tutorial.typed_deal(language(code)), None)
    yield GuidePicture("design", _show_step(qapp, window, StepId.DESIGN))
    if code == "en":  # Only the README shows it.
        yield GuidePicture("wizard", window)
    window.resize(*_WIDE_WINDOW_SIZE)
    page = window.view.stack.currentWidget()
    for name in ("sizing", "alternatives"):
        page.views.buttons[name].click()
        wait_for_assessment(qapp, window, _PRICING_TIMEOUT_MS)
        yield GuidePicture(name, page)
    page.views.buttons["overview"].click()
    yield from _drill_pictures(window)
    yield GuidePicture("sites", _show_step(qapp, window, StepId.SITES), 540)
    yield GuidePicture("availability", _show_step(qapp, window, StepId.AVAILABILITY))


def _variation_pictures(qapp: QApplication, window: MainWindow, code: str) -> Iterator[GuidePicture]:
    """Yield the tutorial's deal with the one change that each page of the manual makes to it."""
    deal = tutorial.typed_deal(language(code))
    window.session.open(with_answers(deal, {"workload.growth_percent_per_year": 5}), None)
    _show_step(qapp, window, StepId.WORKLOAD)
    yield GuidePicture("workload", window, 620)
    window.session.open(tutorial.with_node_cost(deal), None)
    offer_page = _show_step(qapp, window, StepId.OFFER)
    yield GuidePicture("items", offer_page)
    _click(qapp, window, "tab-documents")
    _click(qapp, window, "document-offer")
    yield GuidePicture("documents", offer_page)
    window.resize(*_HIGH_WINDOW_SIZE)
    window.session.open(with_answers(deal, {"budget.net": 260_000}), None)
    yield GuidePicture("budget", _show_step(qapp, window, StepId.BUDGET), 690)
    window.session.open(tutorial.with_equipment(deal), None)
    yield GuidePicture("equipment", _show_step(qapp, window, StepId.EXISTING), 700)
    window.resize(*_WIDE_WINDOW_SIZE)


def _own_price_pictures(qapp: QApplication, theme: Theme, code: str, folder: Path) -> Iterator[GuidePicture]:
    """Yield the tender at the prices of the sample list."""
    tutorial.load_prices(folder, "--use")
    window = _open_window(theme, code, _WIDE_WINDOW_SIZE)
    window.session.open(tutorial.typed_deal(language(code)), None)
    _show_step(qapp, window, StepId.WORKLOAD)
    yield from _tender_pictures(window)
    dispose_window(window)


def _drill_pictures(window: MainWindow) -> Iterator[GuidePicture]:
    window.tools.open_drill()
    tool = cast("DrillTool", window.tools.current)
    wait_for_tool(tool)
    tool.failure_view.failure_table.selectRow(0)
    wait_for_tool(tool)
    yield GuidePicture("drill", tool)
    tool.reject()


def _price_list_pictures(window: MainWindow) -> Iterator[GuidePicture]:
    window.tools.open_prices()
    tool = cast("PricesTool", window.tools.current)
    wait_for_tool(tool)
    tool.resize(_TOOL_WIDTH, 660)
    tool.handle_files([sample_files()["sample-prices.csv"]])
    wait_for_tool(tool)
    yield GuidePicture("price-list", tool)
    tool.done(0)


def _tender_pictures(window: MainWindow) -> Iterator[GuidePicture]:
    window.tools.open_tender()
    tool = cast("TenderTool", window.tools.current)
    wait_for_tool(tool)
    tool.handle_files([sample_files()["sample-requirements.csv"]])
    wait_while(lambda: tool.busy or tool.waiting, _PRICING_TIMEOUT_MS)
    wait_for_tool(tool)
    yield GuidePicture("tender", tool)
    with tempfile.TemporaryDirectory() as folder:
        tool.handle_files([write_example_form(Path(folder), i18n.current_language().code)])
        wait_while(lambda: tool.busy or tool.waiting, _PRICING_TIMEOUT_MS)
        wait_for_tool(tool)
        yield GuidePicture("price-schedule", tool)
    window.session.tender.schedule_path = None
    tool.reject()
    wait_for_tool(tool)
