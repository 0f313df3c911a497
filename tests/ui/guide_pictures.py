"""The pictures of guide and README: the program as it is, with an example project, cut to what is explained."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final, cast

from PIL import Image
from PIL.PngImagePlugin import PngInfo
from PySide6.QtCore import QPoint, QRect
from PySide6.QtGui import QImage, QPixmap
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QWidget

from tests.documents import sample
from tests.ui import fakes
from tests.ui.person import come_to_rest, read
from tests.ui.screenshots import end, settle
from tests.ui.tool_scenes import rest
from wizard import app
from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.scene import Label
from wizard.flow.guided.steps import StepId
from wizard.flow.inventory.pasting import PastedTable
from wizard.flow.offer.positions import change_terms
from wizard.flow.project.answers import validated_copy
from wizard.flow.project.examples import PROJECT_TEMPLATES, project_from_template
from wizard.model.project import Project
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project
from wizard.ui.shell.window import MainWindow
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode
from wizard.ui.tools.prices import PricesTool
from wizard.ui.tools.tender import TenderTool
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.graphics.zoom import ZoomView

GUIDE: Final = asset_folder(AssetKind.RESOURCES) / "guide" / "pictures"
README: Final = asset_folder(AssetKind.RESOURCES) / "screenshots" / "recommendation.png"
_WIDTH: Final = 700
"""What the guide shows without making it smaller."""
_WINDOW: Final = (940, 900)
"""So narrow that a page is as wide as a picture."""
_COLOURS, _README_COLOURS = 48, 256
_EXPLORED_MS: Final = 120_000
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
class Picture:
    """A widget from its top down to a height, as it stands on the screen."""

    name: str
    widget: QWidget
    height: int
    width: int = _WIDTH

    @property
    def area(self) -> QRect:
        """What is seen of the widget."""
        return QRect(0, 0, min(self.widget.width(), self.width), min(self.widget.height(), self.height))

    @property
    def words(self) -> str:
        """What it says in labels, buttons and drawings, without figures: what the page must still say."""
        return words_of(self.widget, self.area)


def words_of(widget: QWidget, area: QRect | None = None) -> str:
    """Return the words that are seen of a widget, or of a part of it."""

    def seen(one: QWidget) -> bool:
        place = QRect(one.mapTo(widget, QPoint()), one.size())
        return one.isVisible() and (area is None or area.contains(place.center()))

    parts = [read(one) for kind in (QLabel, QAbstractButton) for one in widget.findChildren(kind) if seen(one)]
    scenes = [one.scene for kind in (SceneWidget, ZoomView) for one in widget.findChildren(kind) if seen(one)]
    parts += [shape.text for scene in scenes if scene for shape in scene.shapes if isinstance(shape, Label)]
    return "\n".join(part for part in parts if part and not any(sign.isdigit() for sign in part))


def _open(theme: Theme, code: str, size: tuple[int, int]) -> MainWindow:
    i18n.set_language(language(code))
    theme.set_mode(ThemeMode.LIGHT)
    real = replace(app.build_services(), today=lambda: sample.DAY)
    real.preferences.set("seen", "all")
    window = MainWindow(real, theme, fakes.Answers())
    window.resize(*size)
    window.show()
    window.session.set_plain(plain=False)
    come_to_rest(window)
    return window


def _project(id: str, code: str) -> Project:
    """Return an example project in a language, with companies that do not exist."""
    customer, vendor = _COMPANIES[code]
    made = project_from_template(next(one for one in PROJECT_TEMPLATES if one.id == id), language(code))
    return change_terms(validated_copy(made, customer=validated_copy(made.customer, name=customer)), vendor=vendor)


def guide_pictures(qapp: QApplication, theme: Theme, code: str) -> Iterator[Picture]:
    """Yield what the guide has pictures of, each while it is shown."""
    window = _open(theme, code, _WINDOW)

    def page(step: StepId) -> QWidget:
        window.show_project(step)
        settle(qapp, window, _EXPLORED_MS)
        return window.view.stack.currentWidget()

    window.show_start()
    settle(qapp, window)
    yield Picture("start", window.start_page, 650, 662)
    window.session.open(_project("vmware-replacement", code), None)
    yield Picture("workload", page(StepId.WORKLOAD), 530)
    yield from _columns(window, code)
    yield Picture("recommendation", page(StepId.RECOMMENDATION), 780)
    yield Picture("offer", page(StepId.OFFER), 520)
    yield from _tools(window, code)
    window.session.open(_project("two-sites", code), None)
    yield Picture("sites", page(StepId.SITES), 590)
    window.session.set_plain(plain=True)
    come_to_rest(window)
    yield Picture("plain", page(StepId.AVAILABILITY), 430)
    end(window)


def _columns(window: MainWindow, code: str) -> Iterator[Picture]:
    """Ask how a list without headings reads."""
    lines = [line.split("\t") for line in _SERVERS[code].splitlines()]
    found = PastedTable(lines, {"vcpus": ()}).as_machine_list(language(code))
    assert found is not None
    dialog = window.files.open_review_dialog(found)
    dialog.resize(_WIDTH, dialog.height())
    come_to_rest(window)
    yield Picture("columns", dialog, dialog.height())
    dialog.reject()


def _tools(window: MainWindow, code: str) -> Iterator[Picture]:
    with tempfile.TemporaryDirectory() as home:
        prices, requirements = Path(home) / "prices.csv", Path(home) / "requirements.csv"
        prices.write_text(_PRICES[code], encoding="utf-8")
        requirements.write_text(_REQUIREMENTS[code], encoding="utf-8")
        window.tools.open_prices()
        list_tool = cast("PricesTool", window.tools.current)
        rest(list_tool)
        list_tool.resize(_WIDTH + 58, 800)
        list_tool.handle_files([prices])
        rest(list_tool)
        table = list_tool.price_list.report.table
        for column, width in ((1, 110), (2, 150)):
            table.setColumnWidth(column, width)
        table.selectRow(2)
        rest(list_tool)
        yield Picture("price-list", list_tool.price_list.report, 420)
        list_tool.done(0)
        window.tools.open_tender()
        tender = cast("TenderTool", window.tools.current)
        tender.resize(_WIDTH, 460)
        rest(tender)
        tender.handle_files([requirements])
        rest(tender)
        yield Picture("tender", tender, 460)
        tender.reject()
        rest(tender)


def readme_page(qapp: QApplication, theme: Theme) -> tuple[MainWindow, QWidget]:
    """Return the recommendation for an example project, once everything was tried."""
    window = _open(theme, "en", (1440, 900))
    window.session.open(read_project(asset_folder(AssetKind.TEMPLATES) / "examples" / "vmware-replacement.json"), None)
    window.show_project(StepId.RECOMMENDATION)
    settle(qapp, window, _EXPLORED_MS)
    return window, window.view.stack.currentWidget()


def render(qapp: QApplication, theme: Theme) -> None:
    """Write all pictures, with the words that they show."""
    for code in ("en", "de"):
        for picture in guide_pictures(qapp, theme, code):
            path = GUIDE / f"{picture.name}-{code}.png"
            _save(picture.widget.grab(picture.area), path, picture.words, _COLOURS)
    window, page = readme_page(qapp, theme)
    _save(window.grab(), README, words_of(page), _README_COLOURS)
    end(window)


def _save(grabbed: QPixmap, path: Path, words: str, colours: int) -> None:
    image = grabbed.toImage().convertToFormat(QImage.Format.Format_RGB888)
    size = image.width(), image.height()
    picture = Image.frombuffer("RGB", size, bytes(image.constBits()), "raw", "RGB", image.bytesPerLine(), 1)
    said = PngInfo()
    said.add_itxt("words", words)
    picture.quantize(colours).save(path, optimize=True, pnginfo=said)
