"""Pages of plain mode: plain-language questions that edit the same project as the expert pages."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QWidget

from wizard.flow.guided.programs import with_usual_programs
from wizard.flow.guided.questions import survey
from wizard.flow.guided.steps import StepId
from wizard.flow.inventory.from_totals import keep_totals
from wizard.model.text import Text
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import TextEntry
from wizard.ui.widgets.base import Card, button, label
from wizard.ui.widgets.fields.form import Grid, LineField
from wizard.ui.widgets.inventory.servers import ServersCard
from wizard.ui.widgets.inventory.totals import TotalsEntry
from wizard.ui.widgets.survey.question import ProgramRow, QuestionCard

_HEADS: Final = {
    StepId.CUSTOMER: (
        Text("Tell us about yourself"),
        Text("Your IT partner uses these answers for the offer. Nothing is sent from this computer automatically."),
    ),
    StepId.WORKLOAD: (Text("What do you run today?"), Text("Select what you use and roughly how large it is.")),
    StepId.SITES: (
        Text("Where are the servers?"),
        Text("Most companies operate from one location. A second one covers the worst case."),
    ),
    StepId.AVAILABILITY: (
        Text("What happens if something fails?"),
        Text("The shorter the downtime, the more hardware is needed."),
    ),
    StepId.STORAGE: (Text("What do you already have?"), Text("Anything you can keep does not need to be bought.")),
    StepId.BACKUP: (Text("How do you recover lost data?"), Text("Backups help when something has been deleted.")),
    StepId.BUDGET: (Text("What is your budget and deadline?"), Text("Your answers are not binding.")),
}


class PlainPage(Page):
    """The plain-language questions of one step."""

    import_requested = Signal()

    def __init__(self, step: StepId, session: Session) -> None:
        super().__init__(session, *_HEADS[step])
        self.step = step
        self.keep_readable()

    def cards(self) -> Iterator[QWidget]:
        """Yield the step's input cards and one card per question."""
        if self.step is StepId.CUSTOMER:
            yield self._names_card()
        if self.step is StepId.WORKLOAD:
            yield self._programs_card()
            yield self._totals_card()
        if self.step is StepId.STORAGE:
            servers = ServersCard(self.session)
            self.follow(servers)
            yield servers
        for question in survey().of(self.step):
            card = QuestionCard(self.session, question)
            self.follow(card)
            yield card

    def _names_card(self) -> Card:
        card, grid = Card(tr("You")), Grid()
        for path, name in (
            ("customer.name", Text("What is your company’s name?")),
            ("customer.contact", Text("Who should we contact?")),
        ):
            self.field(grid, LineField(self.session, path, name, TextEntry()))
        card.add(grid)
        return card

    def _programs_card(self) -> Card:
        card = Card(tr("Which of these do you use?"))
        grid = QGridLayout()
        grid.setHorizontalSpacing(20)
        grid.setVerticalSpacing(12)
        for number, program in enumerate(survey().programs):
            row = ProgramRow(self.session, program)
            grid.addWidget(row, number // 2, number % 2)
            self.follow(row)
        card.body.addLayout(grid)
        buttons = QHBoxLayout()
        self.unknown_button = button(tr("I don’t know: assume a typical setup"), name="usual-programs")
        self.unknown_button.clicked.connect(self._on_usual)
        self.import_button = button(tr("I have a list …"), name="import")
        self.import_button.setToolTip(tr("From RVTools, another tool or Excel"))
        self.import_button.clicked.connect(self.import_requested)
        buttons.addWidget(self.unknown_button)
        buttons.addWidget(self.import_button)
        buttons.addStretch(1)
        self.others = label("", "quiet", wrap=True)
        card.body.addLayout(buttons)
        card.add(self.others)
        return card

    def _totals_card(self) -> Card:
        hint = tr(
            "Count every running Windows or Linux server, not the machines they run on: one machine with 14 virtual "
            "servers counts as 14."
        )
        card = Card(tr("Or just the totals"), hint)
        names = {
            "guests": Text("How many servers, including virtual ones?"),
            "disk": Text("How much data do they store?"),
        }
        totals = TotalsEntry(self.session, names)
        card.add(totals)
        self.follow(totals)
        return card

    def showing(self) -> Steps:
        """Refresh the answers and, on the workload step, the current number of guests."""
        yield from super().showing()
        if self.step is StepId.WORKLOAD:
            guests = sum(group.count for group in self.session.project.workload.groups)
            # This counts existing servers; the line below the page counts the new ones.
            today = tr("That makes {n:server|servers} today.", n=guests)
            self.others.setText(today)
            self.others.setVisible(bool(guests))

    def _on_usual(self) -> None:
        project, language = self.session.project, i18n.current()
        self.session.change(
            keep_totals(project, with_usual_programs(project, language), language), Text("Common applications")
        )


PLAIN_PAGES: Final[dict[StepId, Callable[[Session], Page]]] = {step: partial(PlainPage, step) for step in _HEADS}
