"""The Alternatives view: looking at designs, selecting, renaming and removing them, and printing what it shows."""

from dataclasses import replace
from decimal import Decimal

import openpyxl
import pypdfium2
import pytest
from PySide6.QtWidgets import QCheckBox

from tests.support.days import DAY
from tests.support.offers.options import with_three_options
from tests.support.ui.at_configurator import open_detail
from tests.support.ui.fakes import Answers
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import Text

pytestmark = pytest.mark.slow


def open_view(open_window, project, folder=None):
    person = open_window(replace(build_services(), today=lambda: DAY), Answers(directory=folder))
    person.window.resize(1366, 768)
    person.session.open(with_answer(project, "customer.language", "en"), None)
    person.go(StepId.DESIGN)
    person.wait()
    return person, settle(person)


def settle(person):
    return open_detail(person, "alternatives")


def headers(view):
    return [str(column.name) for column in view.table.columns]


def activate(person, name):
    for _ in range(60):
        if person.focus().objectName() == name:
            person.press("Space")
            return settle(person)
        person.press("Tab")
    pytest.fail(f"{name} cannot be reached")


def marked_text(label):
    return f"● {label.text()}" if label.property("role") == "differs" else label.text()


def test_screen_pdf_and_workbook_show_the_same_cells(open_window, tmp_path):
    person, view = open_view(open_window, with_three_options(), tmp_path)
    activate(person, "all-details")
    for_seller = ("Checks", "What changes")
    rows = [list(map(marked_text, row)) for row in view.table.details if row[0].text() not in for_seller]
    titles = ["Standard (offered)", *headers(view)[1:]]
    assert ["Memory per node", "● 768\u00a0GiB"] in [[row[0], row[3]] for row in rows]
    shown_words = person.words(view.table)
    person.save_document()

    sheet = openpyxl.load_workbook(next(tmp_path.glob("*.xlsx")))["Designs compared"]
    header, *written = sheet.iter_rows(min_row=3, max_row=4 + len(rows), values_only=True)
    drawbacks = next(row for row in written if row[0] == "Drawback")
    written.remove(drawbacks)
    assert all(cell.removeprefix("● ") in shown_words for cell in drawbacks)
    assert list(header[1:]) == titles
    assert [list(row) for row in written[:-2]] == rows[:-2]
    for shown, stored in zip(rows[-2][1:] + rows[-1][2:], written[-2][1:] + written[-1][2:], strict=True):
        assert f"{abs(Decimal(str(stored))):,.0f}\u00a0EUR" in shown

    pages = (page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(next(tmp_path.glob("*.pdf"))))
    printed = "".join(next(page for page in pages if "Price difference" in page).split()).replace("\ufffe", "-")
    for row in rows[:-2]:
        assert "".join("".join(row).split()) in printed
    assert "".join(f"{total:,.2f}EUR" for total in written[-2][1:]) in printed


def test_looking_changes_nothing_and_a_column_is_offered_at_its_price(open_window):
    person, view = open_view(open_window, with_three_options())
    project = person.session.project
    activate(person, "compare-two-node-shared")
    assert headers(view) == ["Standard", "Ceph", "More RAM", "2 nodes with a storage system"]
    assert person.session.project is project
    assert person.focus().accessibleName() == "Select: 2 nodes with a storage system"
    columns = headers(view)
    person.go(StepId.OFFER)
    person.session.apply_change(with_answer(project, "customer.name", "Example Ltd"), Text("Customer"))
    person.go(StepId.DESIGN)
    person.wait()
    assert headers(settle(person)) == columns
    shown = person.words(view.table)
    activate(person, "take-two-node-shared")
    assert person.session.assessment.chosen.topology == "two-node-shared"
    assert f"{person.session.offer_total():,.0f}" in shown
    assert headers(view)[:2] == ["Your choice", "Standard"]


def test_columns_are_ticked_renamed_and_removed_with_the_keyboard(open_window):
    person, view = open_view(open_window, with_three_options())

    def rename(text, key="Return"):
        activate(person, "rename-option-Ceph")
        person.write(text)
        person.press(key)
        settle(person)

    activate(person, "compare-two-node-shared")
    activate(person, "print-two-node-shared")
    assert "room for 3 other designs" in person.words(view)
    assert not person.found(QCheckBox, "print-two-node-shared").isChecked()
    activate(person, "print-option-Ceph")
    activate(person, "print-two-node-shared")
    shared = "2 nodes with a storage system"
    assert person.focus().accessibleName() == f"Show in the offer: {shared}"
    assert [design.option for design in person.session.project.comparison] == ["More RAM", "Fast", shared]
    rename("Fast")
    assert "already an option named “Fast”" in person.words(view)
    rename("Discarded", "Escape")
    rename("Five nodes")
    assert headers(view) == ["Standard", "Five nodes", "More RAM", shared]
    activate(person, "remove-option-Five nodes")
    assert [option.name for option in person.session.project.options] == ["More RAM", "Fast", shared]
    person.press("Ctrl+Z")
    assert headers(settle(person))[1] == "Five nodes"
