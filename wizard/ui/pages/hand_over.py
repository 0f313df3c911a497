"""Last page of a self-assessment: two ways to get an offer, the customer's report and the open questions."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from wizard.flow.offer.customer_view import requirements_only
from wizard.flow.results.outcome import offered_solution
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.ui.guided.open_questions import OpenQuestionsCard
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import TextCodec
from wizard.ui.widgets.base import CARD_GAP, Card, create_button, create_label
from wizard.ui.widgets.fields.form import FieldGrid, LineField
from wizard.ui.widgets.responsive_columns import ResponsiveColumns
from wizard.ui.widgets.saved_files import SavedFilesNotice

_MIN_CARD_WIDTH: Final = 300
"""Width below which the cards are stacked vertically."""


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
            Text("An IT partner prepares it from your answers, or you create it yourself now."),
        )
        self._is_writing = False
        self._saved_answers: tuple[tuple[Project, Path], ...] = ()
        """The last answers-only file, with the project it was created from."""
        self.limit_to_readable_width()
        session.state_changed.connect(self._on_state_changed)

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the customer's details, the report and the two ways to an offer, and the open questions."""
        yield self._build_contact_card()
        columns = ResponsiveColumns(3, _MIN_CARD_WIDTH, gaps=(CARD_GAP, CARD_GAP), fill=True)
        columns.add(self._build_report_card())
        columns.add(self._build_partner_card())
        columns.add(self._build_offer_card())
        yield from (columns, self.report_notice, self.answers_notice)
        self.questions = OpenQuestionsCard(self.session)
        self.questions.step_chosen.connect(self.step_requested)
        self.register_refreshable(self.questions)
        yield self.questions

    def _build_contact_card(self) -> Card:
        card = Card(tr("About you"), tr("Optional. It appears on the files that you save here."))
        grid = FieldGrid()
        for path, name in (
            ("customer.name", Text("What is your company’s name?")),
            ("customer.contact", Text("Who should we contact?")),
        ):
            self.add_field(grid, LineField(self.session, path, name, TextCodec()))
        card.add(grid)
        return card

    def _build_partner_card(self) -> Card:
        card = Card(tr("A partner prepares the offer"))
        description = tr(
            "Save your answers and send the file to your partner. It contains no prices, passwords or data from your "
            "servers."
        )
        card.add(create_label(description, wrap=True))
        save_button = create_button(tr("Save answers …"), "primary", name="hand-over")
        save_button.clicked.connect(self.save_requested)
        card.body.addWidget(save_button, 0, Qt.AlignmentFlag.AlignLeft)
        self.answers_notice = SavedFilesNotice("answers")
        self.answers_notice.open_requested.connect(self.folder_requested)
        card.body.addStretch(1)
        return card

    def _build_offer_card(self) -> Card:
        card = Card(tr("You create the offer yourself"))
        description = tr(
            "For those who sell or plan servers: lists every part, its price and your terms, ready to print. Your "
            "answers are kept, and “Self-assessment” at the top brings you back here."
        )
        card.add(create_label(description, wrap=True))
        offer_button = create_button(tr("Create the offer now"), name="make-offer")
        offer_button.clicked.connect(self.offer_requested)
        card.body.addWidget(offer_button, 0, Qt.AlignmentFlag.AlignLeft)
        card.body.addStretch(1)
        return card

    def _build_report_card(self) -> Card:
        card = Card(tr("A report for you"))
        description = tr("Your choices and what they cost, as a PDF. It is not an offer.")
        card.add(create_label(description, wrap=True))
        self.report_button = create_button(tr("Create report …"), "primary", name="report")
        self.report_button.clicked.connect(self.report_requested)
        card.body.addWidget(self.report_button, 0, Qt.AlignmentFlag.AlignLeft)
        self.no_report_label = create_label(tr("No report yet: a recommendation is needed first."), "quiet", wrap=True)
        card.add(self.no_report_label)
        self.report_notice = SavedFilesNotice("report")
        self.report_notice.open_requested.connect(self.folder_requested)
        card.body.addStretch(1)
        return card

    # --- display ------------------------------------------------------------------------------------------------------

    def refresh_in_steps(self) -> WorkSteps:
        """Refresh the saved-answers notice and the report button."""
        yield from super().refresh_in_steps()
        self._update_answers_notice()
        self._update_report_button()

    def show_saved_files(self, paths: tuple[Path, ...] | None) -> None:
        """Show where the report was saved; None clears the notice when another project is opened."""
        next_step = tr("It has not been reviewed yet: your partner will do that before anything is ordered.")
        self.report_notice.show_files(tr("The report is ready."), *(paths or ()), next_step=next_step)

    def show_answers_file(self, path: Path) -> None:
        """Show the location of the answers-only file, which is separate from the project with its offer."""
        self._saved_answers = ((self.session.project, path),)
        self._update_answers_notice()

    def show_busy(self, status: str) -> None:
        """Disable the report button while a file is being written."""
        self._is_writing = bool(status)
        self._update_report_button()

    def _update_report_button(self) -> None:
        has_suggestion = offered_solution(self.session.assessment) is not None
        self.report_button.setEnabled(has_suggestion and not self._is_writing)
        self.no_report_label.setVisible(not has_suggestion and not self.session.busy)

    def _update_answers_notice(self) -> None:
        project = self.session.project
        path = self.session.path
        needs_separate_file = requirements_only(project) != project
        if needs_separate_file:
            path = next((path for source, path in self._saved_answers if source is project), None)
        if path is None:
            self.answers_notice.show_files("")
        elif self.session.dirty and not needs_separate_file:
            next_step = tr("Your changes are not in the file yet: save it again before sending.")
            self.answers_notice.show_files(
                tr("Your answers have changed since then."), path, next_step=next_step, level="warning"
            )
        else:
            next_step = tr("Now send this file to your partner, for example by email.")
            self.answers_notice.show_files(tr("Your answers have been saved."), path, next_step=next_step)

    def _on_state_changed(self) -> None:
        if self.is_live:
            self._update_answers_notice()
