"""Cropped screenshots of the real application with example projects, for the guide and README."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Final, cast
from unittest import mock

import pypdfium2
from PIL import Image, ImageOps
from PIL.PngImagePlugin import PngInfo
from PySide6.QtCore import QPoint, QRect
from PySide6.QtGui import QImage, QPixmap
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QWidget

from tests.support import tutorial
from tests.support.deals import Deal
from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import displayed_text, wait_for_pending_steps
from tests.support.ui.screenshots import dispose_window, wait_for_assessment
from tests.support.ui.tool_scenes import wait_for_tool
from tests.support.ui.waiting import wait_while
from wizard import app
from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.scene import Label
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.guided.steps import StepId, new_project
from wizard.flow.inventory.pasting import PastedTable
from wizard.flow.offer.position_edits import change_terms
from wizard.flow.project.answers import validated_copy
from wizard.flow.project.examples import PROJECT_TEMPLATES, project_from_template, sample_files
from wizard.flow.quoting import Paper, file_content
from wizard.flow.self_assessment.result import with_self_assessment
from wizard.flow.self_assessment.workload import with_staff_size
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.persistence.languages import language
from wizard.ui.prices.tool import PricesTool
from wizard.ui.shell.window import MainWindow
from wizard.ui.tender.tool import TenderTool
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.results.device_board import DeviceBoard

GUIDE_PICTURES_FOLDER: Final = asset_folder(AssetKind.MANUAL) / "pictures"
SAMPLES_FOLDER: Final = asset_folder(AssetKind.MANUAL) / "samples"
_WIDTH: Final = 700
"""Maximum width that the guide displays without scaling."""
_TOOL_WIDTH: Final = 1000
_WINDOW_SIZE: Final = (940, 900)
"""Narrow enough that a page is as wide as a picture."""
_WIDE_WINDOW_SIZE: Final = (1366, 768)
_LOW_WINDOW_SIZE: Final = (1366, 680)
_COLOURS = 48
_FOOTER_HEIGHT = 52
_TOP_BAND_HEIGHT = 12
_README_COLOURS = 256
_PRICING_TIMEOUT_MS: Final = 120_000
_SERVERS: Final = {
    "en": "DC01\t2\t8 GB\t80 GB\nFILE01\t4\t16 GB\t2.4 TB\nERP-DB\t8\t96 GB\t900 GB\n",
    "de": "DC01\t2\t8 GB\t80 GB\nFILE01\t4\t16 GB\t2,4 TB\nERP-DB\t8\t96 GB\t900 GB\n",
}


@dataclass(frozen=True, slots=True)
class GuidePicture:
    """An on-screen widget, cropped from its top to a given height."""

    name: str
    widget: QWidget
    height: int
    width: int = _WIDTH

    @property
    def area(self) -> QRect:
        """The cropped area of the widget."""
        return QRect(0, 0, min(self.widget.width(), self.width), min(self.widget.height(), self.height))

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


def _example_project(id: str, code: str) -> Project:
    """Return an example project in the given language, with fictitious companies."""
    customer, vendor = tutorial.COMPANIES[code]
    project = project_from_template(
        next(template for template in PROJECT_TEMPLATES if template.id == id), language(code)
    )
    return change_terms(
        validated_copy(project, customer=validated_copy(project.customer, name=customer)), vendor=vendor
    )


def _self_assessment(code: str) -> Project:
    project = with_staff_size(new_project(code), "small", language(code))
    return with_answers(project, {"budget.net": 40_000, "customer.name": tutorial.COMPANIES[code][0]})


def guide_pictures(qapp: QApplication, theme: Theme, code: str) -> Iterator[GuidePicture]:
    """Yield each guide picture while its widget is on screen."""
    window = _open_window(theme, code, _WINDOW_SIZE)

    show_step = partial(_show_step, qapp, window)
    window.show_start()
    wait_for_assessment(qapp, window)
    yield GuidePicture("start", window.start_page, 610, _WINDOW_SIZE[0])
    window.session.open(_example_project("vmware-replacement", code), None)
    yield GuidePicture("workload", show_step(StepId.WORKLOAD), 530)
    yield from _review_dialog_pictures(window, code)
    window.resize(*_WIDE_WINDOW_SIZE)
    window.session.open(tutorial.typed_deal(language(code)), None)
    yield GuidePicture("sites", show_step(StepId.SITES), 560, _WIDE_WINDOW_SIZE[0])
    window.session.set_plain(plain=True)
    wait_for_pending_steps(window)
    window.session.open(_self_assessment(code), None)
    yield GuidePicture("plain", show_step(StepId.DESIGN), 660, _WIDE_WINDOW_SIZE[0])
    dispose_window(window)
    # A closed window may still be writing its cache into the folder.
    temporary = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
    with temporary as folder, mock.patch.dict(os.environ, RACKWRIGHT_CONFIG=folder):
        yield from _tutorial_pictures(qapp, theme, code, Path(folder))


def _show_step(qapp: QApplication, window: MainWindow, step: StepId) -> QWidget:
    window.show_project(step)
    wait_for_assessment(qapp, window, _PRICING_TIMEOUT_MS)
    return window.view.stack.currentWidget()


def _tutorial_pictures(qapp: QApplication, theme: Theme, code: str, folder: Path) -> Iterator[GuidePicture]:
    """Yield the pictures of the tutorial, and of the VMware replacement before and after its prices are loaded."""
    window = _open_window(theme, code, _WIDE_WINDOW_SIZE)
    window.resize(*_LOW_WINDOW_SIZE)
    window.session.open(tutorial.typed_rows(language(code)), None)
    _show_step(qapp, window, StepId.WORKLOAD)
    yield GuidePicture("first-step", window, window.height(), window.width())
    window.session.open(tutorial.typed_deal(language(code)), None)
    if code == "en":  # Only the README shows it.
        _show_step(qapp, window, StepId.WORKLOAD)
        yield GuidePicture("wizard", window, window.height(), window.width())
    yield GuidePicture("design", _show_step(qapp, window, StepId.DESIGN), 660, _WIDE_WINDOW_SIZE[0])
    window.resize(*_WIDE_WINDOW_SIZE)
    page = window.view.stack.currentWidget()
    for name in ("sizing", "alternatives"):
        page.views.buttons[name].click()
        wait_for_assessment(qapp, window, _PRICING_TIMEOUT_MS)
        yield GuidePicture(name, page, 660, _WIDE_WINDOW_SIZE[0])
    project = tutorial.after_today(language(code))
    window.session.open(project, None)
    yield GuidePicture("today", _show_step(qapp, window, StepId.EXISTING), 640, _WIDE_WINDOW_SIZE[0])
    yield from _price_list_pictures(window)
    dispose_window(window)
    sizer = bundled_sizer(tutorial.load_prices(folder, "--use"))
    window = _open_window(theme, code, _WIDE_WINDOW_SIZE)
    project = tutorial.with_further_answers(project, sizer)
    window.session.open(project, None)
    yield GuidePicture("recommendation", _show_step(qapp, window, StepId.DESIGN), 720, _WIDE_WINDOW_SIZE[0])
    window.session.open(tutorial.completed(project, sizer, language(code)), None)
    yield GuidePicture("offer", _show_step(qapp, window, StepId.OFFER), 640, _WIDE_WINDOW_SIZE[0])
    window.findChild(QAbstractButton, "tab-documents").click()
    wait_for_assessment(qapp, window, _PRICING_TIMEOUT_MS)
    yield GuidePicture("documents", window.view.stack.currentWidget(), 640, _WIDE_WINDOW_SIZE[0])
    yield from _tender_pictures(window)
    dispose_window(window)


def _review_dialog_pictures(window: MainWindow, code: str) -> Iterator[GuidePicture]:
    """Yield the import review dialog for a list without a header row."""
    lines = [line.split("\t") for line in _SERVERS[code].splitlines()]
    machine_list = PastedTable(lines, {"vcpus": ()}).as_machine_list(language(code))
    assert machine_list is not None
    dialog = window.files.inventories.open_review_dialog(machine_list)
    dialog.resize(_WIDTH, dialog.height())
    wait_for_pending_steps(window)
    yield GuidePicture("columns", dialog, dialog.height())
    dialog.reject()


def _price_list_pictures(window: MainWindow) -> Iterator[GuidePicture]:
    window.tools.open_prices()
    tool = cast("PricesTool", window.tools.current)
    wait_for_tool(tool)
    tool.resize(_TOOL_WIDTH, 660)
    tool.handle_files([sample_files()["sample-prices.csv"]])
    wait_for_tool(tool)
    yield GuidePicture("price-list", tool.price_list.report, 420, tool.width())
    tool.done(0)


def _tender_pictures(window: MainWindow) -> Iterator[GuidePicture]:
    window.tools.open_tender()
    tool = cast("TenderTool", window.tools.current)
    wait_for_tool(tool)
    tool.handle_files([sample_files()["sample-requirements.csv"]])
    wait_while(lambda: tool.busy or tool.waiting, _PRICING_TIMEOUT_MS)
    wait_for_tool(tool)
    yield GuidePicture("tender", tool, tool.height(), tool.width())
    tool.reject()
    wait_for_tool(tool)


def render_pictures(qapp: QApplication, theme: Theme) -> None:
    """Write all pictures, with their visible text as PNG metadata."""
    for code in ("en", "de"):
        for picture in guide_pictures(qapp, theme, code):
            path = GUIDE_PICTURES_FOLDER / f"{picture.name}-{code}.png"
            colours = _README_COLOURS if picture.name in ("wizard", "first-step", "design") else _COLOURS
            _save_png(picture.widget.grab(picture.area), path, picture.words, colours)
    for code in ("en", "de"):
        _save_documents(code)


def _save_documents(code: str) -> None:
    """Write page 1 of the manual's offer and bill and, in English, the README's sample documents."""
    locale = language(code)
    with tempfile.TemporaryDirectory() as folder:
        sizer = bundled_sizer(tutorial.load_prices(Path(folder)))
    project = tutorial.completed(tutorial.with_further_answers(tutorial.after_today(locale), sizer), sizer, locale)
    assessment = sizer.size(project, sample.DAY)
    draft = build_full_offer(project, assessment, sizer.size, on=sample.DAY, view="internal")
    sent = freeze_revision(project, draft, locale)
    offer = build_full_offer(sent, sizer.size(sent, sample.DAY), sizer.size, on=sample.DAY)
    content = file_content(offer, "pdf", locale, paper=Paper(edition="offer"))
    deal = Deal(tutorial.typed_deal(locale))
    typed = build_full_offer(deal.project, deal.complete, deal.sizer.size, on=sample.DAY)
    bill = file_content(typed, "pdf", locale, paper=Paper(edition="bill"))
    _save_first_page(content, f"page-1-{code}.png")
    _save_first_page(bill, f"bill-{code}.png")
    if code == "en":
        for edition, kind in (("bill", "pdf"), ("bill", "xlsx"), ("offer", "pdf"), ("annex", "pdf")):
            sample_file = file_content(typed, kind, locale, paper=Paper(edition=edition))
            (SAMPLES_FOLDER / f"{edition}.{kind}").write_bytes(sample_file)
        _save_report()


def _save_report() -> None:
    deal = Deal(_self_assessment("en"))
    offer = build_full_offer(deal.project, deal.complete, deal.sizer.size, on=sample.DAY)
    offer = with_self_assessment(offer, deal.project, deal.complete, deal.sizer.size)
    content = file_content(offer, "pdf", language("en"), paper=Paper(edition="self-assessment"))
    (SAMPLES_FOLDER / "self-assessment.pdf").write_bytes(content)


def _save_first_page(content: bytes, name: str) -> None:
    """Save page 1 without its footer and its empty space."""
    document = pypdfium2.PdfDocument(content)
    page = document[0].render(scale=1.3, crop=(0, _FOOTER_HEIGHT, 0, _TOP_BAND_HEIGHT)).to_pil().convert("RGB")
    document.close()
    cropped = ImageOps.expand(page.crop(ImageOps.invert(page).getbbox()), border=20, fill="white")
    cropped.quantize(_README_COLOURS).save(GUIDE_PICTURES_FOLDER / name, optimize=True)


def _save_png(pixmap: QPixmap, path: Path, text: str, colours: int) -> None:
    image = pixmap.toImage().convertToFormat(QImage.Format.Format_RGB888)
    size = image.width(), image.height()
    picture = Image.frombuffer("RGB", size, bytes(image.constBits()), "raw", "RGB", image.bytesPerLine(), 1)
    metadata = PngInfo()
    metadata.add_itxt("words", text)
    picture.quantize(colours).save(path, optimize=True, pnginfo=metadata)
