"""End to end in the window: an inventory, seven steps, two files; all figures match ``size --json``."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import Any

import openpyxl
import pypdfium2
import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.ui import fakes
from tests.support.ui.at_configurator import configurator, open_detail
from tests.support.ui.inventory_file import inventory  # noqa: F401 - a fixture
from tests.support.ui.offer_page import item_cells
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.cli import main
from wizard.documents.wording.formatting import Formatter
from wizard.flow.steps import StepId
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.results.loads import Load
from wizard.model.values.text import ENGLISH
from wizard.ui.widgets.results.load_bar import format_load

FORMATTER = Formatter(ENGLISH, "EUR")


@pytest.fixture
def person(open_window: Callable[..., Person], inventory: Path, tmp_path: Path) -> Person:  # noqa: F811
    services = replace(build_services(), today=lambda: DAY)
    answers = fakes.Answers(importing=[inventory], directory=tmp_path / "offer", saving=tmp_path / "project.json")
    return open_window(services, answers)


def complete_wizard(person: Person) -> None:
    """Fill in the steps in order using Next, as in a first customer meeting."""
    person.fill("title", "VMware replacement")
    person.fill("customer.name", "Müller & Söhne <GmbH>")
    person.fill("customer.country", "AT")
    person.click(person.found(QPushButton, "tab-prices"))
    person.go(StepId.WORKLOAD)
    person.click(person.found(QPushButton, "import"))
    person.wait()
    person.go(StepId.WORKLOAD)
    person.fill("workload.growth_percent_per_year", "10")
    person.fill("workload.years", "3")
    person.click(person.window.view.next_button)
    person.fill("existing.switch_gbps", "25")
    person.choose("existing.quorum_host", "on an existing machine")
    person.click(person.window.view.next_button)
    person.click(person.window.view.next_button)
    person.fill("availability.node_failures", "1")
    person.fill("availability.rpo_minutes", "0")
    person.choose_backup("retention-custom")
    person.fill("backup.keep.daily", "14")
    person.fill("backup.keep.weekly", "8")
    person.click(person.window.view.next_button)
    person.fill("budget.net", "400,000")
    person.choose("preferences.subscription", "Standard")
    person.click(person.window.view.next_button)
    person.wait()


def assess_with_cli(path: Path, capsysbinary: pytest.CaptureFixture[bytes]) -> dict[str, Any]:
    """Return the output of ``size --json`` for the saved project."""
    capsysbinary.readouterr()
    assert main(["size", str(path), "--json", "--on", DAY.isoformat()]) == 0
    assessment: dict[str, Any] = json.loads(capsysbinary.readouterr().out)
    return assessment


def test_inventory_to_pdf_and_workbook_matches_the_cli(
    person: Person, tmp_path: Path, capsysbinary: pytest.CaptureFixture[bytes]
) -> None:
    complete_wizard(person)
    assert person.window.view.step is StepId.DESIGN
    assert person.step(StepId.WORKLOAD).note == "34 VMs"
    person.press("Ctrl+S")
    assessment = assess_with_cli(tmp_path / "project.json", capsysbinary)
    design = next(
        topology["design"] for topology in assessment["topologies"] if topology["id"] == assessment["recommended"]
    )
    check_configurator(person, assessment, design)
    person.go(StepId.AVAILABILITY)
    check_panel(person, assessment, design)
    person.go(StepId.DESIGN)
    person.click(person.window.view.next_button)
    person.wait()
    check_bill(person, design)
    person.save_document()
    assert not person.answers.reports, person.answers.reports
    assert not person.answers.shown_faults
    check_files(person, tmp_path / "offer", design)


def check_panel(person: Person, assessment: dict[str, Any], design: dict[str, Any]) -> None:
    compute = design["compute"]
    storage = design["storage"]
    assert person.window.view.panel.topology.text() == "3 nodes with Ceph"
    nodes = sum(node["count"] for node in design["nodes"] if node["role"] == "compute")
    assert person.session.assessment.chosen.node_count == nodes
    cores = f"{compute['cores_needed_after_failure']} of {compute['cores_after_failure']}"
    assert person.figure("cores") == cores
    needed_gib = -(-compute["memory_needed_after_failure_bytes"] // 2**30)
    assert person.figure("memory") == f"{needed_gib:,} of {compute['memory_after_failure_bytes'] // 2**30:,} GiB"
    load = Load(storage["needed_bytes"], storage["usable_bytes"])
    assert person.figure("storage") == format_load(load, "storage", ENGLISH)
    assert person.price() == f"{Decimal(design['price']['total_net']):,.0f}\xa0EUR"


def check_configurator(person: Person, assessment: dict[str, Any], design: dict[str, Any]) -> None:
    page = configurator(person)
    compute = design["compute"]
    assert (page.title.text(), assessment["recommended"][:8]) == ("3 nodes with Ceph", "hci-ceph")
    cores = f"{compute['cores_needed_after_failure']} of {compute['cores_after_failure']}"
    assert page.load.buttons["cores"].value.text() == cores
    usable = ENGLISH.capacity(design["storage"]["usable_bytes"])
    assert f"{usable} usable" in page.picture.board.accessibleDescription()
    assert person.price() == f"{Decimal(design['price']['total_net']):,.0f}\xa0EUR"
    view = open_detail(person, "alternatives")
    possible = {column.offer.sized.topology: str(column.name) for column in view.shown.designs}
    view.others.impossible_button.setChecked(True)
    person.rest()
    text = person.words()
    for topology in assessment["topologies"]:
        assert possible.get(topology["id"], str(TOPOLOGY_LABELS[topology["id"]])) in text
        assert "replicated" in topology["id"] or all(reason["text"] in text for reason in topology["reasons"])


def check_bill(person: Person, design: dict[str, Any]) -> None:
    keys = ("position", "quantity", "once_net", "per_year_net")
    columns = ([cell.data() for cell in item_cells(person, key)] for key in keys)
    displayed = list(map(list, zip(*columns, strict=True)))
    lines = []
    for line in design["bill"]:
        net = ENGLISH.money(Decimal(line["net"]))
        sums = [net, ""] if line["per"] == "once" else ["", net]
        lines.append([line["position"], FORMATTER.number(line["quantity"]), *sums])
    assert sorted(displayed) == sorted(lines)


def check_files(person: Person, folder: Path, design: dict[str, Any]) -> None:
    pdf, book = (next(folder.glob(f"*.{extension}")) for extension in ("pdf", "xlsx"))
    assert pdf.name in person.words(person.window)
    assert book.name in person.words(person.window)
    total = Decimal(design["price"]["total_net"])
    document = pypdfium2.PdfDocument(pdf)
    text = "".join(page.get_textpage().get_text_range() for page in document)
    document.close()
    assert f"{total:,.2f}" in text
    assert "Müller & Söhne <GmbH>" in text
    sheets = openpyxl.load_workbook(book, data_only=True)
    cells = [cell for sheet in sheets for row in sheet.iter_rows(values_only=True) for cell in row]
    sheets.close()
    assert float(total) in [cell for cell in cells if isinstance(cell, int | float)]


@pytest.mark.slow
def test_undo_triggers_resizing(person: Person) -> None:
    complete_wizard(person)
    before = person.price()
    person.press("Ctrl+1")
    person.fill("workload.years", "10")
    person.wait()
    assert person.price() != before
    person.press("Ctrl+Z")
    person.wait()
    assert person.price() == before


@pytest.mark.slow
def test_exceeded_budget_is_reported(person: Person) -> None:
    complete_wizard(person)
    person.go(StepId.BUDGET)
    person.fill("budget.net", "1000")
    person.wait()
    step = person.step(StepId.BUDGET)
    assert step.state == "question"
    assert step.note.endswith("EUR over budget")
    assert " % of the price." in person.words()
    person.go(StepId.SITES)
    assert "over the budget of 1,000\xa0EUR" in person.window.view.panel.price_remark.text()
