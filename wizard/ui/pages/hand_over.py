"""Last page of a self-assessment: two ways to get an offer, the customer's report and the open questions."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from wizard.flow.offer.customer_view import answers_alone
from wizard.flow.results.outcome import offered
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import GAP, Card, button, label
from wizard.ui.widgets.columns import Columns
from wizard.ui.widgets.saved_files import Written
from wizard.ui.widgets.survey.open_questions import OpenQuestions

_LEAST: Final = 300
"""Width below which the two offer cards are stacked vertically."""


class HandOverPage(Page):
    """Lets the user hand the answers to a partner or create the offer, and save a report."""

    shows_assessment = True
    save_requested = Signal()
    report_requested = Signal()
    folder_requested = Signal(object)
    offer_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(
            session,
            Text("How do you get an offer?"),
            Text("There are two ways: an IT partner prepares it from your answers, or you create it yourself now."),
        )
        self._writing = False
        self._answers: tuple[tuple[Project, Path], ...] = ()
        """The last answers-only file, with the project it was created from."""
        self.keep_readable()
        session.state_changed.connect(self._on_state)

    def cards(self) -> Iterator[QWidget]:
        """Yield the two offer cards side by side, the report card and the open questions."""
        ways = Columns(2, _LEAST, gaps=(GAP, GAP), fill=True)
        ways.add(self._file_card())
        ways.add(self._offer_card())
        yield ways
        yield self._report_card()
        self.questions = OpenQuestions(self.session)
        self.questions.step_chosen.connect(self.step_requested)
        self.follow(self.questions)
        yield self.questions

    def _file_card(self) -> Card:
        card = Card(tr("A partner prepares the offer"))
        words = tr(
            "Save your answers to a file and send it to your partner, who takes it from there. It contains your "
            "answers, the assumptions made where you did not know, your company name and your contact person, but no "
            "prices, passwords or data from your servers."
        )
        card.add(label(words, wrap=True))
        save = button(tr("Save answers …"), "primary", name="hand-over")
        save.clicked.connect(self.save_requested)
        card.body.addWidget(save, 0, Qt.AlignmentFlag.AlignLeft)
        self.saved = Written("answers")
        self.saved.folder_requested.connect(self.folder_requested)
        card.add(self.saved)
        card.body.addStretch(1)
        return card

    def _offer_card(self) -> Card:
        card = Card(tr("You create the offer yourself"))
        words = tr(
            "For those who sell or plan servers: lists every part, its price and your terms, ready to print. Your "
            "answers are kept, and “Guided mode” at the top brings you back here."
        )
        card.add(label(words, wrap=True))
        make = button(tr("Create the offer now"), "primary", name="make-offer")
        make.clicked.connect(self.offer_requested)
        card.body.addWidget(make, 0, Qt.AlignmentFlag.AlignLeft)
        card.body.addStretch(1)
        return card

    def _report_card(self) -> Card:
        card = Card(tr("A report for you"))
        words = tr(
            "Our recommendation, what it means for your work and roughly what it costs: a PDF to keep, print or show "
            "to your manager. It is not an offer and is not binding."
        )
        card.add(label(words, wrap=True))
        self.report_button = button(tr("Create report …"), name="report")
        self.report_button.clicked.connect(self.report_requested)
        card.body.addWidget(self.report_button, 0, Qt.AlignmentFlag.AlignLeft)
        self.why_none = label(tr("No report yet: a recommendation is needed first."), "quiet", wrap=True)
        card.add(self.why_none)
        self.reported = Written("report")
        self.reported.folder_requested.connect(self.folder_requested)
        card.add(self.reported)
        return card

    # --- display ------------------------------------------------------------------------------------------------------

    def showing(self) -> Steps:
        """Refresh the saved-answers notice and the report button."""
        yield from super().showing()
        self._show_saved()
        self._show_report()

    def show_written(self, paths: tuple[Path, ...] | None) -> None:
        """Show where the report was saved; None clears the notice when another project is opened."""
        then = tr("It has not been reviewed yet: your partner will do that before anything is ordered.")
        self.reported.tell(tr("The report is ready."), *(paths or ()), then=then)

    def show_answers(self, path: Path) -> None:
        """Show the location of the answers-only file, which is separate from the project with its offer."""
        self._answers = ((self.session.project, path),)
        self._show_saved()

    def show_busy(self, words: str) -> None:
        """Disable the report button while a file is being written."""
        self._writing = bool(words)
        self._show_report()

    def _show_report(self) -> None:
        suggested = offered(self.session.assessment) is not None
        self.report_button.setEnabled(suggested and not self._writing)
        self.why_none.setVisible(not suggested and not self.session.busy)

    def _show_saved(self) -> None:
        project, path = self.session.project, self.session.path
        apart = answers_alone(project) != project
        if apart:
            path = next((path for made_of, path in self._answers if made_of is project), None)
        if path is None:
            self.saved.tell("")
        elif self.session.dirty and not apart:
            then = tr("Your changes are not in the file yet: save it again before sending.")
            self.saved.tell(tr("Your answers have changed since then."), path, then=then, level="warning")
        else:
            then = tr("Now send this file to your partner, for example by email.")
            self.saved.tell(tr("Your answers have been saved."), path, then=then)

    def _on_state(self) -> None:
        if self.live:
            self._show_saved()
