"""Tool dialog states for screenshots, clipped-text checks and screen reader checks."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import cast

from PySide6.QtWidgets import QApplication, QScrollArea

from tests.support.prices.partner_files import write_whole_quote
from tests.support.tender.schedules import write_town_form
from tests.support.ui.waiting import wait_while
from wizard.ui.branding.tool import BrandingTool
from wizard.ui.prices.tool import PricesTool
from wizard.ui.shell.window import MainWindow
from wizard.ui.tender.tool import TenderTool
from wizard.ui.tools.tool import ToolDialog

PRICE_LIST_CSV = """Sample Distribution (invented);;;;;;
Artikelnummer;Bezeichnung;Listenpreis;Rabatt %;EK netto;Währung;gültig bis
epyc-4245p;CPU;"1.234,50";20;;EUR;31.12.2026
ram-udimm-48;Modul;"1.000,00";10;"850,00";EUR;31.12.2026
nothing-of-ours;Unbekannt;"10,00";;;EUR;31.12.2026
am5-1u;Server;;;;EUR;31.12.2026
epyc-4245p;CPU;"1.234,50";20;;EUR;31.12.2026
boot-m2-480gb;M.2;"99,90 XYZ";;;;31.12.2026
ssd-sata-ri-0.96tb;SSD;abc;;;EUR;31.12.2026
raid-9560-8i;RAID;"620,00";;;EUR;01.01.2026
EX-1;Barebone X1 1U, single SP5, 12x DDR5, 10x 2.5in NVMe;"2.900,00";;;EUR;31.12.2026
"""


REQUIREMENTS_CSV = """Nr;Art;Anforderung;Antwort;Bemerkung;Nachweis
1.1;A;Mindestens 3 Server für die Virtualisierung;;;
1.2;A;Der Bieter ist nach ISO 27001 zertifiziert;;;
1.3;B;Mindestens 512 GB Arbeitsspeicher pro Server, und zwar in jedem einzelnen, auch im Fall einer Wartung;;;
1.4;B;Leistungsaufnahme höchstens 100 kW;;;
1.5;I;Bitte beachten Sie die Anlagen;;;
"""


def wait_for_tool(tool: ToolDialog) -> None:
    """Wait until the tool's background work has finished."""
    wait_while(lambda: tool.busy or getattr(tool, "waiting", False))
    for _ in range(10):
        QApplication.processEvents()


def show_tool_states(window: MainWindow) -> Iterator[tuple[str, ToolDialog]]:
    """Yield each tool in each state, then close it without a prompt."""
    yield from _prices_states(window)
    yield from _quote_states(window)
    yield from _branding_states(window)
    yield from _tender_states(window)


def _prices_states(window: MainWindow) -> Iterator[tuple[str, ToolDialog]]:
    window.tools.open_prices()
    tool = cast("PricesTool", window.tools.current)
    wait_for_tool(tool)
    tool.parts.kinds.setCurrentRow(2)
    model = tool.parts.model
    model.setData(model.index(0, 5), "950")
    model.setData(model.index(1, 5), "abc")
    wait_for_tool(tool)
    yield "prices", tool
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "list.csv"
        path.write_text(PRICE_LIST_CSV, encoding="utf-8")
        tool.handle_files([path])
        wait_for_tool(tool)
        yield "price-list", tool
        tool.price_list.rows_button.click()
        tool.price_list.report.table.selectRow(2)
        tool.price_list.verticalScrollBar().setValue(tool.price_list.verticalScrollBar().maximum())
        wait_for_tool(tool)
        yield "price-list-report", tool
        tool.price_list.form.columns.chooser.assign_column(tool.price_list.form.mapping.columns["part"], "")
        wait_for_tool(tool)
        yield "price-list-unnamed", tool
    tool.done(0)
    QApplication.processEvents()


def _quote_states(window: MainWindow) -> Iterator[tuple[str, ToolDialog]]:
    with tempfile.TemporaryDirectory() as folder:
        window.tools.open_quote(write_whole_quote(Path(folder) / "quote.csv"))
        tool = window.tools.current
        wait_for_tool(tool)
    yield "quote", tool
    tool.rows[0].details.setChecked(True)
    wait_for_tool(tool)
    yield "quote-details", tool
    tool.done(0)
    QApplication.processEvents()


def _branding_states(window: MainWindow) -> Iterator[tuple[str, ToolDialog]]:
    window.tools.open_branding()
    tool = cast("BrandingTool", window.tools.current)
    wait_for_tool(tool)
    tool.example_button.click()
    wait_for_tool(tool)
    yield "branding", tool
    tool.appearance.colours[0].apply_text("#FFDD00")
    tool.texts.editor.setPlainText("Dear {{ contact }},\n\n{{ nobody }}\n")
    wait_for_tool(tool)
    area = tool.findChildren(QScrollArea)[0]
    area.verticalScrollBar().setValue(area.verticalScrollBar().maximum())
    wait_for_tool(tool)
    yield "branding-faults", tool
    tool.done(0)
    QApplication.processEvents()


def _tender_states(window: MainWindow) -> Iterator[tuple[str, ToolDialog]]:
    window.session.tender.requirements_path = None
    window.tools.open_tender()
    tool = cast("TenderTool", window.tools.current)
    wait_for_tool(tool)
    yield "tender-empty", tool
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "criteria.csv"
        path.write_text(REQUIREMENTS_CSV, encoding="utf-8")
        tool.handle_files([path])
        wait_for_tool(tool)
        yield "tender", tool
        tool.columns_button.click()
        wait_for_tool(tool)
        yield "tender-columns", tool.columns
        tool.columns.accept()
        tool.show_page(1)
        wait_for_tool(tool)
        yield "tender-checklist", tool
        tool.handle_files([write_town_form(Path(folder) / "prices.xlsx")])
        wait_for_tool(tool)
        yield "tender-schedule", tool
    window.session.tender.requirements_path = window.session.tender.schedule_path = None
    tool.reject()
    wait_for_tool(tool)
