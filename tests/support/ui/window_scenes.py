"""Window states beyond the steps: the offer's tabs, popups and dialogs."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import patch

from PySide6.QtCore import QLockFile
from PySide6.QtWidgets import QApplication, QMessageBox, QWidget
from shiboken6 import isValid

from tests.support.documents import sample
from tests.support.ui.person import has_pending_steps
from tests.support.ui.waiting import wait_while
from wizard.choices.configurator.pin_scope import with_pins
from wizard.flow.steps import StepId
from wizard.inventory.pasting import PastedTable
from wizard.model.values.text import Text
from wizard.persistence.faults import FileFault
from wizard.persistence.projects import read_project
from wizard.persistence.recovery import RecoveryCopy
from wizard.project.site_layout import with_site_layout
from wizard.ui.files.autosave import OrphanedAutosave
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.files.list_dialog import ImportReviewDialog
from wizard.ui.help.bug_report import BugReportDialog
from wizard.ui.inventory.vm_choice_dialog import VmChoiceDialog
from wizard.ui.offer.documents.row_form import RowForm
from wizard.ui.offer.items.side_cards import SidePanel
from wizard.ui.pages.design import RecommendationPage
from wizard.ui.pages.offer import OfferPage
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.services import error_lines
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.fields.project_fields import FoldedSection
from wizard.ui.widgets.glossary import GlossaryButton, GlossaryPopup

_PINS = {"nodes_per_site": 5, "memory_per_node": "768 GiB"}
_SAVED_AT = datetime(2026, 11, 22, 9, 41, 7, tzinfo=UTC)
_TRACEBACK = 'Traceback (most recent call last):\n  File "wizard/flow/steps.py", line 41, in problems\nKeyError: 4'
_INVALID_PROJECT = (
    b'{"format": "rackwright-project/1", "sites": [{"name": ""}], "workload": {"groups": [{"count": -4}]}}'
)


def show_step_views(window: MainWindow) -> Iterator[str]:
    """Show each view of the current step: of the configurator, or each offer tab with its sections expanded."""
    page = window.view.stack.currentWidget()
    if isinstance(page, RecommendationPage):
        yield from _configurator_views(window, page)
        return
    if isinstance(page, OfferPage):
        yield from _offer_views(window, page)
        return
    yield ""
    sections = [section for section in page.findChildren(FoldedSection) if section.isVisible()]
    for section in sections:
        section.button.setChecked(True)
    if sections:
        yield "unfolded"
    for section in sections:
        section.button.setChecked(False)


def _offer_views(window: MainWindow, page: OfferPage) -> Iterator[str]:
    """Show Prices with each of its panels, the bill, the offer and the business case."""
    session = window.session

    def show_tab(key: str) -> None:
        page.show_tab(key)
        page.scheduler.run_remaining()

    for shows_costs in (False, True):
        session.set_shows_costs(shows_costs)
        show_tab("prices")
        yield "prices internal" if shows_costs else "prices customer"
    for panel in page.findChildren(SidePanel):
        if panel.button.isVisible():
            panel.button.setChecked(True)
            yield panel.button.objectName()
            panel.button.setChecked(False)
    for document in ("bill", "offer"):
        session.documents.choose(document)
        show_tab("documents")
        yield f"documents {document}"
        yield from _unfolded(page, f"documents {document} unfolded")
    show_tab("running")
    yield from _unfolded(page, "running")
    show_tab("prices")


def _unfolded(page: OfferPage, name: str) -> Iterator[str]:
    forms = [form for form in page.findChildren(RowForm) if form.button.isVisible()]
    for form in forms:
        form.button.setChecked(True)
        yield from _with_open_sections(page, form, f"{name} {form.button.objectName()}")
        form.close_form()
    if not forms:
        yield from _with_open_sections(page, page, name)


def _with_open_sections(page: OfferPage, inside: QWidget, name: str) -> Iterator[str]:
    opened = []
    for section in inside.findChildren(CollapsibleSection):
        if section.button.isVisible() and not section.is_open:
            section.button.setChecked(True)
            opened.append(section)
    page.scheduler.run_remaining()
    yield name
    for section in filter(isValid, opened):
        section.button.setChecked(False)


def _configurator_views(window: MainWindow, page: RecommendationPage) -> Iterator[str]:
    """Show the configurator as it is, each of its detail views, and the configurator with two pins."""
    session = window.session

    def settle() -> None:
        wait_while(lambda: session.busy or has_pending_steps(window))

    yield ""
    if page.hardware.more_button.isVisible():
        page.hardware.more_button.setChecked(True)
        yield "all-rows"
        page.hardware.more_button.setChecked(False)
    for key in ("sizing", "alternatives"):
        page.views.open_view(key)
        if key in page.views.cards and key == "alternatives":
            settle()
            wait_while(lambda: page.views.cards["alternatives"].pricer.busy)
        settle()
        if not page.views.isVisible():
            continue
        yield key
    page.views.open_view("overview")
    if (pinned := with_pins(session.project, _PINS)) != session.project:
        session.apply_change(pinned, Text("Configuration"))
        settle()
        yield "pinned"
        session.undo()
    settle()


def show_overlays(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    """Open, yield and close each popup and dialog."""
    yield from _explanation_popups(window)
    yield from _glossary_popups(window)
    yield from _guide_pages(window)
    yield from _recovery_start_page(window)
    yield from _message_boxes(window)
    yield from show_import_review(window)
    yield from show_standby_dialog(window)


def show_standby_dialog(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    """Yield the choice of VMs for a standby site, which the project has only for that time."""
    session = window.session
    before = session.project
    session.apply_change(with_site_layout(before, "standby", i18n.current_language()), Text("Sites"))
    dialog = VmChoiceDialog(session, window)
    dialog.open()
    wait_while(lambda: session.busy or dialog.pricer.busy)
    QApplication.processEvents()
    yield "standby-vms", dialog
    dialog.reject()
    if session.project is not before:
        session.undo()
    wait_while(lambda: session.busy)


SERVER_LISTS = {
    "en": "Server\tCPU now\tCPU planned\tRAM (GB)\tDisk (GB)\tRemark\n"
    "DC01\t2\t2\t8\t80\tsign-in\nFILE01\t2\t4\t16\t2,400\tall departments\nERP-DB\t4\t8\t96\t900\tgrows\n"
    "Total\t8\t14\t120\t3,380\t\n",
    "de": "Server\tCPU heute\tCPU geplant\tRAM (GB)\tPlatte (GB)\tAnmerkung\n"
    "DC01\t2\t2\t8\t80\tAnmeldung\nFILE01\t2\t4\t16\t2.400\talle Abteilungen\nERP-DB\t4\t8\t96\t900\twächst\n"
    "Summe\t8\t14\t120\t3.380\t\n",
}
"""A machine list that raises one import question, per language."""


def show_import_review(window: MainWindow) -> Iterator[tuple[str, ImportReviewDialog]]:
    """Yield the import review dialog before and after its question is answered."""
    lines = [line.split("\t") for line in SERVER_LISTS[i18n.current_language().code[:2]].splitlines()]
    machine_list = PastedTable(lines, {"vcpus": ()}).as_machine_list(i18n.current_language())
    assert machine_list is not None
    dialog = window.files.inventories.open_review_dialog(machine_list, 3)
    QApplication.processEvents()
    yield "list-open", dialog
    dialog.show_machines(
        machine_list.reread(
            machine_list.choose_answer(machine_list.open_questions[0], machine_list.open_questions[0].choices[1])
        )
    )
    QApplication.processEvents()
    yield "list-answered", dialog
    dialog.reject()


def _explanation_popups(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    window.show_project(StepId.WORKLOAD)
    QApplication.processEvents()
    for key in ("cores", "storage"):
        figure = window.view.panel.figures[key]
        if figure.isVisible():
            figure.click()
            QApplication.processEvents()
            yield f"why-{key}", window
            figure.click()


def _glossary_popups(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    window.show_project(StepId.EXISTING)
    QApplication.processEvents()
    buttons = [button for button in window.findChildren(GlossaryButton) if button.isVisible()]
    if buttons:
        fullest = max(buttons, key=lambda button: len(button.terms))
        card = GlossaryPopup(fullest.terms, fullest)
        card.open_below(fullest)
        yield "term", card
        card.close()


def _guide_pages(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    for page in ("keys", "glossary", "offer"):
        window._show_guide(page)
        QApplication.processEvents()
        assert window.guide is not None
        yield f"guide-{page}", window.guide
        window.guide.close()


def _recovery_start_page(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    recovery = RecoveryCopy(saved_at=_SAVED_AT, project=sample.project())
    window.show_start()
    window.session.services.recent.remember(Path("Musterwerk GmbH, VMware replacement 2027.rackwright.json"))
    window.start_page.refresh([OrphanedAutosave(Path(), recovery, QLockFile(""))], can_go_back=True)
    QApplication.processEvents()
    yield "start-recovery", window
    window.show_project()


def _fault_lines() -> tuple[str, ...]:
    """Return the error lines for an invalid project file, in the UI language."""
    try:
        read_project(Path("project.json"), _INVALID_PROJECT)
    except FileFault as fault:
        return error_lines(fault, i18n.current_language(), "project.json")
    raise AssertionError


def _message_boxes(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    """Show the message boxes without waiting for an answer."""
    dialogs = Dialogs()
    opened = []
    lines = _fault_lines()

    def show_without_blocking(box: QMessageBox) -> int:
        opened.append(box)
        box.show()
        return 0

    with patch.object(QMessageBox, "exec", show_without_blocking):
        dialogs.ask_unsaved_changes(window, [f"{tr('Budget, net')}: ???"])
        dialogs.show_errors(window, "project.json", lines)
    for name, box in zip(("unsaved", "faults"), opened, strict=True):
        yield f"box-{name}", box
        box.close()
    report = BugReportDialog(_TRACEBACK, window)
    report.show()
    yield "box-report", report
    report.close()
