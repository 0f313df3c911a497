"""What a window shows beside its steps: the tabs of the offer, and the cards and dialogs that open over it."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import patch

from PySide6.QtCore import QLockFile
from PySide6.QtWidgets import QApplication, QMessageBox, QWidget

from tests.documents import sample
from wizard.flow.guided.steps import StepId
from wizard.flow.inventory.pasting import PastedTable
from wizard.persistence.faults import FileFault
from wizard.persistence.projects import read_project
from wizard.persistence.recovery import RecoveryCopy
from wizard.ui.files.autosave import OrphanedAutosave
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.files.list_dialog import ImportReviewDialog
from wizard.ui.help.bug_report import BugReportDialog
from wizard.ui.offering.send_dialog import SendDialog, SendSummary
from wizard.ui.pages.offer import OfferPage
from wizard.ui.pages.recommendation import RecommendationPage
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.services import error_lines
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.glossary import GlossaryButton, GlossaryPopup

_LATE = datetime(2026, 11, 22, 9, 41, 7, tzinfo=UTC)
_DETAILS = 'Traceback (most recent call last):\n  File "wizard/flow/guided/steps.py", line 41, in problems\nKeyError: 4'
_UNREADABLE = b'{"format": "rackwright-project/1", "sites": [{"name": ""}], "workload": {"groups": [{"count": -4}]}}'


def views(window: MainWindow) -> Iterator[str]:
    """Show everything that a step has, one after the other: each tab with its folds open, in both views of an offer."""
    page = window.view.stack.currentWidget()
    if isinstance(page, RecommendationPage) and page.diagrams.isVisible():
        for key in ("rack", "topology"):
            page.diagrams.select_diagram(key)
            yield key
        return
    if not isinstance(page, OfferPage):
        yield ""
        return
    for view in ("customer", "internal"):
        window.session.view = view
        page.refresh()
        for key in [key for key, made in page.tab_buttons.items() if not made.isHidden()]:
            page.show_tab(key)
            for fold in page.findChildren(CollapsibleSection):
                if fold.isVisible():
                    fold.button.setChecked(True)
            yield f"{key} {view}"
    window.session.view = "customer"
    page.show_tab("bill")


def cards(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    """Open what is opened over the window, and close it again."""
    yield from _why(window)
    yield from _terms(window)
    yield from _guide(window)
    yield from _left(window)
    yield from _boxes(window)
    yield from lists(window)


SERVERS = {
    "en": "Server\tCPU now\tCPU planned\tRAM (GB)\tDisk (GB)\tRemark\n"
    "DC01\t2\t2\t8\t80\tsign-in\nFILE01\t2\t4\t16\t2,400\tall departments\nERP-DB\t4\t8\t96\t900\tgrows\n"
    "Total\t8\t14\t120\t3,380\t\n",
    "de": "Server\tCPU heute\tCPU geplant\tRAM (GB)\tPlatte (GB)\tAnmerkung\n"
    "DC01\t2\t2\t8\t80\tAnmeldung\nFILE01\t2\t4\t16\t2.400\talle Abteilungen\nERP-DB\t4\t8\t96\t900\twächst\n"
    "Summe\t8\t14\t120\t3.380\t\n",
}
"""A list that leaves one question open."""


def lists(window: MainWindow) -> Iterator[tuple[str, ImportReviewDialog]]:
    """Ask how a list reads, and show it once that is answered."""
    lines = [line.split("\t") for line in SERVERS[i18n.current_language().code[:2]].splitlines()]
    found = PastedTable(lines, {"vcpus": ()}).as_machine_list(i18n.current_language())
    assert found is not None
    dialog = window.files.open_review_dialog(found, 3)
    QApplication.processEvents()
    yield "list-open", dialog
    dialog.show_machines(found.reread(found.choose_answer(found.open_questions[0], found.open_questions[0].choices[1])))
    QApplication.processEvents()
    yield "list-answered", dialog
    dialog.reject()


def _why(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    window.show_project(StepId.WORKLOAD)
    QApplication.processEvents()
    for key in ("nodes", "storage", "price"):
        figure = window.view.panel.figures[key]
        if figure.isVisible():
            figure.click()
            QApplication.processEvents()
            yield f"why-{key}", window
            figure.click()


def _terms(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    window.show_project(StepId.STORAGE)
    QApplication.processEvents()
    shown = [one for one in window.findChildren(GlossaryButton) if one.isVisible()]
    if shown:
        most = max(shown, key=lambda one: len(one.terms))
        card = GlossaryPopup(most.terms, most)
        card.open_below(most)
        yield "term", card
        card.close()


def _guide(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    for page in ("keys", "glossary", "offer"):
        window._show_guide(page)
        QApplication.processEvents()
        assert window.guide is not None
        yield f"guide-{page}", window.guide
        window.guide.close()


def _left(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    recovery = RecoveryCopy(saved_at=_LATE, project=sample.project())
    window.show_start()
    window.session.services.recent.remember(Path("Musterwerk GmbH, VMware replacement 2027.rackwright.json"))
    window.start_page.refresh([OrphanedAutosave(Path(), recovery, QLockFile(""))], can_go_back=True)
    QApplication.processEvents()
    yield "start-recovery", window
    window.show_project()


def _fault_lines() -> tuple[str, ...]:
    """Return what is said about a file that cannot be read, in the language of the window."""
    try:
        read_project(Path("project.json"), _UNREADABLE)
    except FileFault as fault:
        return error_lines(fault, i18n.current_language(), "project.json")
    raise AssertionError


def _freezing(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    """Show the question before an offer is frozen."""
    title = tr("Freeze revision {label} of offer {number}?", label="A", number="AN-1")
    frozen = tr("The offer’s content, number and date are then final. This cannot be undone.")
    for name, folder in (("freeze", Path("/offers/2026")), ("freeze-where", None)):
        box = SendDialog(SendSummary(title, [], folder, lambda _: [frozen]), lambda _: None, window)
        box.show()
        yield f"box-{name}", box
        box.close()


def _boxes(window: MainWindow) -> Iterator[tuple[str, QWidget]]:
    """Show the message boxes without waiting for an answer."""
    dialogs, opened, lines = Dialogs(), [], _fault_lines()

    def open_(box: QMessageBox) -> int:
        opened.append(box)
        box.show()
        return 0

    with patch.object(QMessageBox, "exec", open_):
        dialogs.ask_unsaved_changes(window, [f"{tr('Budget, net')}: ???"])
        dialogs.show_errors(window, "project.json", lines)
    for name, box in zip(("unsaved", "faults"), opened, strict=True):
        yield f"box-{name}", box
        box.close()
    yield from _freezing(window)
    report = BugReportDialog(_DETAILS, window)
    report.show()
    yield "box-report", report
    report.close()
