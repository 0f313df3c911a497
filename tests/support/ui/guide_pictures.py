"""Cropped screenshots of the real application with example projects, for the guide and README."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final, cast

import pypdfium2
from PIL import Image
from PIL.PngImagePlugin import PngInfo
from PySide6.QtCore import QPoint, QRect
from PySide6.QtGui import QImage, QPixmap
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QWidget

from tests.support.documents import sample
from tests.support.estates import example_estate
from tests.support.importers.imported_projects import draft_project
from tests.support.ui import fakes
from tests.support.ui.person import displayed_text, wait_for_pending_steps
from tests.support.ui.screenshots import dispose_window, wait_for_assessment
from tests.support.ui.tool_scenes import wait_for_tool
from wizard import app
from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.scene import Label
from wizard.documents.pdf.document import pdf
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.guided.steps import StepId, new_project
from wizard.flow.inventory.from_totals import WorkloadTotals, with_totals
from wizard.flow.inventory.pasting import PastedTable
from wizard.flow.offer.positions import change_terms
from wizard.flow.project.answers import validated_copy
from wizard.flow.project.examples import PROJECT_TEMPLATES, project_from_template
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project
from wizard.ui.prices.tool import PricesTool
from wizard.ui.shell.window import MainWindow
from wizard.ui.tender.tool import TenderTool
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.graphics.zoom import ZoomView

GUIDE_PICTURES_FOLDER: Final = asset_folder(AssetKind.RESOURCES) / "guide" / "pictures"
README_PICTURE: Final = asset_folder(AssetKind.RESOURCES) / "screenshots" / "recommendation.png"
OFFER_PICTURE: Final = README_PICTURE.with_name("offer.png")
_WIDTH: Final = 700
"""Maximum width that the guide displays without scaling."""
_TOOL_WIDTH: Final = 1000
_WINDOW_SIZE: Final = (940, 900)
"""Narrow enough that a page is as wide as a picture."""
_COLOURS = 48
_README_COLOURS = 256
_PRICING_TIMEOUT_MS: Final = 120_000
_COMPANIES: Final = {
    "en": ("Fantasia Metal Works Ltd", "Example Systems Ltd"),
    "de": ("Musterwerk GmbH", "Systemhaus Beispiel GmbH"),
}
_SERVERS: Final = {
    "en": "DC01\t2\t8 GB\t80 GB\nFILE01\t4\t16 GB\t2.4 TB\nERP-DB\t8\t96 GB\t900 GB\n",
    "de": "DC01\t2\t8 GB\t80 GB\nFILE01\t4\t16 GB\t2,4 TB\nERP-DB\t8\t96 GB\t900 GB\n",
}
_PRICES: Final = {
    "en": """Part number;Description;List price;Currency;Valid until
epyc-4245p;AMD EPYC 4245P;239.00;EUR;2026-12-31
ram-udimm-48;DDR5 UDIMM 48 GB;929.00;EUR;2026-12-31
AB-4711;Rail kit;59.00;EUR;2026-12-31
boot-m2-480gb;M.2 480 GB;;EUR;2026-12-31
""",
    "de": """Artikelnummer;Bezeichnung;Listenpreis;Währung;Gültig bis
epyc-4245p;AMD EPYC 4245P;239,00;EUR;31.12.2026
ram-udimm-48;DDR5 UDIMM 48 GB;929,00;EUR;31.12.2026
AB-4711;Einbauschienen;59,00;EUR;31.12.2026
boot-m2-480gb;M.2 480 GB;;EUR;31.12.2026
""",
}
_REQUIREMENTS: Final = {
    "en": """No;Class;Requirement;Answer;Comment
1.1;A;At least 3 servers for virtualisation;;
1.2;A;The bidder is certified to ISO 27001;;
1.3;B;At least 512 GB of memory per server;;
1.4;B;Training for two administrators;;
""",
    "de": """Nr;Art;Anforderung;Antwort;Bemerkung
1.1;A;Mindestens 3 Server für die Virtualisierung;;
1.2;A;Der Bieter ist nach ISO 27001 zertifiziert;;
1.3;B;Mindestens 512 GB Arbeitsspeicher pro Server;;
1.4;B;Schulung für zwei Administratoren;;
""",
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
    scenes = [view.scene for kind in (SceneWidget, ZoomView) for view in widget.findChildren(kind) if is_visible(view)]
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
    customer, vendor = _COMPANIES[code]
    project = project_from_template(
        next(template for template in PROJECT_TEMPLATES if template.id == id), language(code)
    )
    return change_terms(
        validated_copy(project, customer=validated_copy(project.customer, name=customer)), vendor=vendor
    )


def guide_pictures(qapp: QApplication, theme: Theme, code: str) -> Iterator[GuidePicture]:
    """Yield each guide picture while its widget is on screen."""
    window = _open_window(theme, code, _WINDOW_SIZE)

    def show_step(step: StepId) -> QWidget:
        window.show_project(step)
        wait_for_assessment(qapp, window, _PRICING_TIMEOUT_MS)
        return window.view.stack.currentWidget()

    window.show_start()
    wait_for_assessment(qapp, window)
    yield GuidePicture("start", window.start_page, 650, 662)
    window.session.open(_example_project("vmware-replacement", code), None)
    yield GuidePicture("workload", show_step(StepId.WORKLOAD), 530)
    yield from _review_dialog_pictures(window, code)
    yield GuidePicture("recommendation", show_step(StepId.DESIGN), 780)
    window.resize(_WINDOW_SIZE[0] + _TOOL_WIDTH - _WIDTH, _WINDOW_SIZE[1])
    yield GuidePicture("offer", show_step(StepId.OFFER), 330, _TOOL_WIDTH)
    window.resize(*_WINDOW_SIZE)
    yield from _tool_pictures(window, code)
    window.session.open(draft_project(example_estate(), language=language(code)), None)
    yield GuidePicture("today", show_step(StepId.EXISTING), 700)
    window.session.open(_example_project("two-sites", code), None)
    yield GuidePicture("sites", show_step(StepId.SITES), 590)
    window.session.set_plain(plain=True)
    wait_for_pending_steps(window)
    answers = with_totals(new_project(code), WorkloadTotals(12), language(code))
    window.session.open(with_answer(answers, "budget.net", 40_000), None)
    yield GuidePicture("plain", show_step(StepId.DESIGN), 590)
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


def _tool_pictures(window: MainWindow, code: str) -> Iterator[GuidePicture]:
    with tempfile.TemporaryDirectory() as folder:
        prices = Path(folder) / "prices.csv"
        requirements = Path(folder) / "requirements.csv"
        prices.write_text(_PRICES[code], encoding="utf-8")
        requirements.write_text(_REQUIREMENTS[code], encoding="utf-8")
        window.tools.open_prices()
        prices_tool = cast("PricesTool", window.tools.current)
        wait_for_tool(prices_tool)
        prices_tool.resize(_TOOL_WIDTH, 660)
        prices_tool.handle_files([prices])
        wait_for_tool(prices_tool)
        table = prices_tool.price_list.report.table
        table.selectRow(1)
        wait_for_tool(prices_tool)
        yield GuidePicture("price-list", prices_tool.price_list.report, 420, prices_tool.width())
        prices_tool.done(0)
        window.tools.open_tender()
        tender = cast("TenderTool", window.tools.current)
        tender.resize(_TOOL_WIDTH, 520)
        wait_for_tool(tender)
        tender.handle_files([requirements])
        wait_for_tool(tender)
        yield GuidePicture("tender", tender, 520, _TOOL_WIDTH)
        tender.reject()
        wait_for_tool(tender)


def open_readme_page(qapp: QApplication, theme: Theme) -> tuple[MainWindow, QWidget]:
    """Return the window and recommendation page of an example project, once all its prices are known."""
    window = _open_window(theme, "en", (1440, 900))
    window.session.open(read_project(asset_folder(AssetKind.TEMPLATES) / "examples" / "vmware-replacement.json"), None)
    window.show_project(StepId.DESIGN)
    wait_for_assessment(qapp, window, _PRICING_TIMEOUT_MS)
    return window, window.view.stack.currentWidget()


def render_pictures(qapp: QApplication, theme: Theme) -> None:
    """Write all pictures, with their visible text as PNG metadata."""
    for code in ("en", "de"):
        for picture in guide_pictures(qapp, theme, code):
            path = GUIDE_PICTURES_FOLDER / f"{picture.name}-{code}.png"
            _save_png(picture.widget.grab(picture.area), path, picture.words, _COLOURS)
    window, page = open_readme_page(qapp, theme)
    _save_png(window.grab(), README_PICTURE, visible_text_of(page), _README_COLOURS)
    dispose_window(window)
    _save_offer_page()


def _save_offer_page() -> None:
    """Write page 1 of the offer for the example estate."""
    customer, vendor = _COMPANIES["en"]
    project = with_answer(draft_project(example_estate()), "customer.name", customer)
    project = with_answer(with_answer(project, "customer.country", "DE"), "offer.costs.renewal_net", 60_000)
    project = change_terms(project, vendor=vendor)
    size = bundled_sizer().size
    offer = build_full_offer(project, size(project, sample.DAY), size, on=sample.DAY)
    document = pypdfium2.PdfDocument(pdf(offer, language("en"), None, "short"))
    document[0].render(scale=1.4).to_pil().convert("RGB").quantize(_README_COLOURS).save(OFFER_PICTURE, optimize=True)
    document.close()


def _save_png(pixmap: QPixmap, path: Path, text: str, colours: int) -> None:
    image = pixmap.toImage().convertToFormat(QImage.Format.Format_RGB888)
    size = image.width(), image.height()
    picture = Image.frombuffer("RGB", size, bytes(image.constBits()), "raw", "RGB", image.bytesPerLine(), 1)
    metadata = PngInfo()
    metadata.add_itxt("words", text)
    picture.quantize(colours).save(path, optimize=True, pnginfo=metadata)
