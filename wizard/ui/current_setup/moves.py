"""The import's proposals, each with its reason and its answers."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any, Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.current_setup.choices import (
    owns_sql_licences,
    project_proposals,
    with_sql_answer,
    with_sql_edition,
)
from wizard.choices.current_setup.plan import with_open_proposals_accepted
from wizard.choices.current_setup.prices import describe_rule_price
from wizard.inventory.regrouping import with_choices
from wizard.model.imported.vm_proposals import (
    EDITION_NAMES,
    PLAN_LABELS,
    PROPOSED_ANSWERS,
    Subject,
    VmProposal,
    describe_planned_vms,
    describe_unmet_rules,
    open_proposal_count,
)
from wizard.model.inputs.licence_moves import licence_move
from wizard.model.results.change_pricing import PricedChange
from wizard.model.values.text import Text
from wizard.ui.current_setup.controls import CHOOSE, AnswerList, DecisionCard
from wizard.ui.inventory.regroup import apply_regrouping
from wizard.ui.inventory.vm_exceptions import VmExceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    ComboBox,
    create_button,
    create_label,
    create_separator,
    set_checked_silently,
    set_style_property,
)

_LICENCE_LABELS: Final = {"owned": Text("Licences owned"), "buy": Text("Buy licences"), "none": Text("None needed")}
_RULE_LABELS: Final = {"keep": Text("Keep the rules"), "drop": Text("Drop the rules")}


class ProposalRow(QWidget):
    """One proposal. No answer is selected until the user gives one."""

    def __init__(self, session: Session, subject: Subject, labels: Mapping[str, Text], prompt: Text = CHOOSE) -> None:
        super().__init__()
        self._session = session
        self.subject = subject
        self.proposal = VmProposal(subject, (), None)
        self.count = create_button("", "link", name=f"vms-of-{subject}", hint=tr("Show these VMs, to make exceptions"))
        self.count.setCheckable(True)
        self._reason = create_label("", "caption", wrap=True)
        self._reason.setIndent(5)
        self.answers = AnswerList(f"answer-{subject}", labels, prompt)
        self.answers.activated.connect(self._on_activated)
        self._texts = QVBoxLayout()
        self._texts.setSpacing(0)
        self._texts.addWidget(self.count, 0, Qt.AlignmentFlag.AlignLeft)
        self._texts.addWidget(self._reason)
        self._row = QHBoxLayout()
        self._row.addLayout(self._texts, 1)
        self._row.addWidget(self.answers)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 2)
        column.setSpacing(6)
        column.addWidget(create_separator())
        column.addLayout(self._row)

    def show_proposal(self, proposal: VmProposal) -> None:
        """Show a proposal with its answer."""
        self.proposal = proposal
        title = localise(proposal.title)
        self.count.setText(title)
        self.count.setAccessibleName(title)
        self._reason.setText(localise(proposal.reason))
        self.answers.setAccessibleName(title)
        self.answers.setAccessibleDescription(f"{title}. {self._reason.text()}")
        self.answers.show_answer(self.selected_answer())

    def selected_answer(self) -> str | None:
        return self.proposal.answer

    def apply_answer(self, answer: str) -> None:
        choice: dict[str, Any] = {self.subject: answer}
        apply_regrouping(self._session, partial(with_choices, **choice), self.proposal.title)

    def _on_activated(self) -> None:
        answer = self.answers.currentData()
        if answer != self.selected_answer():
            self.apply_answer(answer)


class SqlServerRow(ProposalRow):
    """Asks for the edition and whether the licences are owned."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, "sql_server", _LICENCE_LABELS, Text("Licences …"))
        self.edition = ComboBox()
        self.edition.setAccessibleName(tr("SQL Server edition"))
        self.edition.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        for value, label in {"stated": tr("As stated, else Standard"), **EDITION_NAMES}.items():
            self.edition.addItem(label, value)
        self.edition.activated.connect(self._on_edition)
        self._row.insertWidget(1, self.edition)

    def show_proposal(self, proposal: VmProposal) -> None:
        """Show the edition as well."""
        super().show_proposal(proposal)
        self.edition.setCurrentIndex(max(0, self.edition.findData(proposal.answer)))

    def selected_answer(self) -> str | None:
        if self.proposal.answer in (None, "none"):
            return self.proposal.answer
        project = self._session.project
        if owns_sql_licences(project):
            return "owned"
        return {"assumed": None, "yes": "owned", "no": "buy"}[licence_move(project, "sql")]

    def apply_answer(self, answer: str) -> None:
        edition = "none" if answer == "none" else self.edition.currentData()
        change = partial(with_sql_answer, edition=edition, is_owned=answer == "owned")
        apply_regrouping(self._session, change, self.proposal.title)

    def _on_edition(self) -> None:
        if (answer := self.selected_answer()) in ("owned", "buy"):
            self.apply_answer(answer)
        else:
            change = partial(with_sql_edition, edition=self.edition.currentData())
            apply_regrouping(self._session, change, self.proposal.title)


class AntiAffinityRow(ProposalRow):
    """Shows what the other answer would cost, and the rules that the labels do not meet."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, "anti_affinity", _RULE_LABELS)
        self.price = create_label("", "caption", wrap=True)
        self.unmet = create_label("", "caption", wrap=True)
        set_style_property(self.unmet, "level", "warning")
        for label in (self.price, self.unmet):
            label.setIndent(5)
            self._texts.addWidget(label)

    def show_proposal(self, proposal: VmProposal) -> None:
        """Show the unmet rules as well."""
        super().show_proposal(proposal)
        self.unmet.setText(localise(describe_unmet_rules(self._session.project)))
        self.unmet.setVisible(bool(self.unmet.text()))

    def show_price(self, change: PricedChange | None) -> None:
        """Show the price of the other answer. Until it is known, the line stays empty, so that nothing jumps."""
        self.price.setText("" if change is None else localise(describe_rule_price(change)))


class MovesCard(DecisionCard):
    """Shown if the import has something to propose. The page places ``vms``, which the counts unfold."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Migration scope"))
        self._session = session
        self.setObjectName("moves")
        self.accept_button = create_button("", "link", name="accept-proposals")
        self.accept_button.clicked.connect(self._on_accept)
        self.header.addWidget(self.accept_button)
        plans = {str(plan): label for plan, label in PLAN_LABELS.items()}
        self.rules = AntiAffinityRow(session)
        special: dict[Subject, ProposalRow] = {"sql_server": SqlServerRow(session), "anti_affinity": self.rules}
        self.rows = {
            subject: special.get(subject) or ProposalRow(session, subject, plans) for subject in PROPOSED_ANSWERS
        }
        for row in self.rows.values():
            row.count.toggled.connect(self._on_count_toggled)
            self.add(row)
        self.vms = VmExceptions(session)
        self.body.addStretch(1)
        self.hide()

    def refresh(self) -> None:
        """Show the project's proposals."""
        project = self._session.project
        proposals = {proposal.subject: proposal for proposal in project_proposals(project)}
        self.setVisible(bool(proposals))
        self.sentence.setText(localise(describe_planned_vms(project)))
        count = open_proposal_count(project)
        self.accept_button.setText(tr("Accept {n:proposal|proposals}", n=count))
        self.accept_button.setAccessibleName(self.accept_button.text())
        self.accept_button.setVisible(bool(count))
        for subject, row in self.rows.items():
            row.setVisible(subject in proposals)
            row.show_proposal(proposals.get(subject) or VmProposal(subject, (), None))
        self._show_vms()

    def _on_accept(self) -> None:
        self.focusNextChild()  # the button disappears
        apply_regrouping(self._session, with_open_proposals_accepted, Text("Accept proposals"))

    def _show_vms(self) -> None:
        self.vms.show_vms({vm.name for row in self.rows.values() if row.count.isChecked() for vm in row.proposal.vms})

    def _on_count_toggled(self) -> None:
        for row in self.rows.values():
            set_checked_silently(row.count, row.count is self.sender() and row.count.isChecked())
        self._show_vms()
