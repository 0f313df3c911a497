"""Review and send writes the offer; Export writes any document, and changes nothing there."""

import shutil
from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton
from wizard.ui.files.export_dialog import ExportDialog

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.at_offer import open_documents
from tests.support.ui.person import Person
from wizard.documents.offer.editions import DEFAULT_CHAPTERS
from wizard.flow.document_defaults import resolve_column_layout, resolve_edition
from wizard.flow.export_options import DEFAULT_ORDER, Order
from wizard.flow.guided.steps import StepId
from wizard.flow.offer.position_edits import change_terms
from wizard.persistence.settings import settings_path


@dataclass
class Orders:
    """The orders that reached the writers."""

    previewed: list[Order] = field(default_factory=list)
    exported: list[Order] = field(default_factory=list)

    def services(self):
        def write_pdf(offer, language, order):
            self.previewed.append(order)
            return fakes.write_pdf(offer, language, order)

        def write_order(offer, directory, language, order, progress):
            self.exported.append(order)
            return (directory / "file.pdf",)

        return replace(fakes.services(), write_pdf=write_pdf, write_order=write_order)


def open_at_review(person: Person, **terms):
    person.session.open(change_terms(sample.project(), **terms), None)
    person.go(StepId.OFFER)
    person.wait()
    return open_documents(person)


def export(person: Person, document: str | None, *clicks: str) -> None:
    """Export a document, after clicking the checkboxes of these formats and chapters."""

    def click(dialog: ExportDialog) -> None:
        for name in clicks:
            {**dialog.options.kind_checkboxes, **dialog.options.chapter_checkboxes}[name].click()

    person.answers.document = document
    person.answers.in_export = click
    person.press("Ctrl+E")
    person.wait()


@pytest.mark.slow
def test_export_and_review_keep_their_own_choices(open_window, tmp_path: Path) -> None:
    orders = Orders()
    person = open_window(orders.services(), fakes.Answers(directory=tmp_path))
    review = open_at_review(person)
    review.files.options.kind_checkboxes["json"].click()
    review.files.options.chapter_checkboxes["drill"].click()
    offer_order = Order(("pdf", "xlsx", "json"), chapters=DEFAULT_CHAPTERS["offer"] | {"drill"})

    export(person, "annex", "xlsx", "cabling")
    export(person, "request")
    export(person, "offer")

    assert orders.exported == [
        Order(("pdf",), "annex", chapters=DEFAULT_CHAPTERS["annex"] - {"cabling"}, columns=""),
        Order(("pdf",), "request", columns=""),
        replace(offer_order, kinds=("pdf",)),
    ]
    assert person.answers.selected_documents == ["offer", "annex", "request"]
    assert person.session.offer_order == offer_order
    assert person.window.exports.send_folder is None, "the supplier's folder must not get the offer"
    person.qtbot.waitUntil(lambda: offer_order in orders.previewed)
    assert {order.edition for order in orders.previewed} == {None}


@pytest.mark.parametrize(("document", "kinds"), [("annex", ("pdf", "xlsx")), ("self-assessment", ("pdf",))])
def test_a_document_without_exact_prices_has_no_priced_file(qtbot, document: str, kinds: tuple[str, ...]) -> None:
    priced = Order(("pdf", "xlsx", "csv", "json"), "bill", template=Path("own.xlsx"), columns="own.toml")
    dialog = ExportDialog(None, priced, "indication", lambda parent, option: {})
    qtbot.addWidget(dialog)
    dialog.buttons[document].click()
    assert dialog.order == Order(kinds, document, columns="")
    assert not dialog.options.kind_checkboxes["csv"].isEnabled()
    dialog.buttons["bill"].click()
    assert dialog.order == priced


@pytest.mark.slow
def test_finalising_after_an_export_of_the_annex_records_the_offer(person: Person) -> None:
    export(person, "annex", "xlsx")
    (annex,) = person.window.exports.written_files
    assert annex.name.endswith("Anhang.pdf")
    open_documents(person)
    person.click(person.found(QPushButton, "send"))
    person.wait()
    names = [path.name for path in person.window.exports.written_files]
    assert [name.rpartition("_")[2] for name in names] == ["Angebot.pdf", "Angebot.xlsx"]
    assert len(person.session.project.revisions[0].files) == 2


@pytest.mark.slow
def test_finalising_needs_a_format_that_contains_the_offer(person: Person) -> None:
    review = open_documents(person)
    for kind, can_send in (("pdf", True), ("xlsx", False), ("png", False), ("docx", True)):
        review.files.options.kind_checkboxes[kind].click()
        person.wait()
        assert review.sending.send_button.isEnabled() == can_send
        assert ("Choose a format that contains the offer" in person.words()) != can_send


@pytest.mark.slow
def test_the_choices_outlast_a_restart_and_a_bid_has_its_own_chapters(open_window, tmp_path: Path) -> None:
    services = Orders().services()
    person = open_window(services, fakes.Answers(directory=tmp_path))
    options = open_at_review(person).files.options
    options.chapter_checkboxes["cabling"].click()
    person.click(person.found(QPushButton, "files-more"))
    options.csv_layout_combo.setFocus()
    person.press("Down")
    export(person, "annex", "drill")

    options = open_at_review(person, mode="tender").files.options
    assert not options.chapter_checkboxes["cabling"].isChecked()
    options.chapter_checkboxes["growth"].click()
    export(person, "annex", "design")

    restarted = open_window(services, fakes.Answers(directory=tmp_path))
    options = open_at_review(restarted).files.options
    export(restarted, None)
    assert restarted.answers.selected_documents == ["annex"]
    assert resolve_edition(DEFAULT_ORDER, "binding") == ("offer", DEFAULT_CHAPTERS["offer"] | {"cabling"})
    assert resolve_edition(Order(edition="annex"), "binding") == ("annex", DEFAULT_CHAPTERS["annex"] - {"drill"})
    assert resolve_column_layout(DEFAULT_ORDER) == "dolibarr"
    options.reset_chapters_button.click()
    assert resolve_edition(DEFAULT_ORDER, "binding") == ("offer", DEFAULT_CHAPTERS["offer"])


def ticked(checkboxes) -> set[str]:
    return {name for name, checkbox in checkboxes.items() if checkbox.isChecked()}


def test_the_annex_keeps_the_chapters_that_an_earlier_release_saved(qtbot) -> None:
    settings_path().parent.mkdir(parents=True, exist_ok=True)
    shutil.copy("tests/data/releases/babf0f50/settings.json", settings_path())
    dialog = ExportDialog(None, Order(edition="annex"), "indication", lambda parent, option: {})
    qtbot.addWidget(dialog)
    assert ticked(dialog.options.chapter_checkboxes) == {"design", "cabling"}
    assert resolve_edition(DEFAULT_ORDER, "indication") == ("offer", DEFAULT_CHAPTERS["purchasing"])


def test_the_request_to_a_supplier_has_only_its_formats_and_no_file_of_prices(qtbot) -> None:
    order = Order(("json",), "bill", template=Path("own.xlsx"), columns="odoo")
    dialog = ExportDialog(None, order, "indication", lambda parent, option: {})
    qtbot.addWidget(dialog)
    dialog.buttons["request"].click()
    assert dialog.order == Order((), "request", columns="")
    assert not dialog.options.kind_checkboxes["json"].isEnabled()
    assert not dialog.export_button.isEnabled()
    dialog.buttons["bill"].click()
    assert dialog.order == order
