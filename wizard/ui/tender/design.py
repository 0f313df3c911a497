"""The part of the tender tool that proposes hardware from the buyer's list and fixes for missed requirements."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from itertools import chain

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout

from wizard.model.inputs.tender import Requirement, RequirementList, SectionMachine, StatedScope
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.catalogue import Part
from wizard.model.values.text import Text
from wizard.tender.advice_text import describe_fix, describe_miss, describe_question
from wizard.tender.answers import change_bidder_answer
from wizard.tender.fit_design import DesignAdvice, DesignFitter, DesignFix, MissedRequirement, apply_fix
from wizard.tender.sections import MACHINE_LABELS, UnclearSection, choose_machine, describe_section
from wizard.tender.service import usual_particulars
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.tools.tool import BackgroundJob
from wizard.ui.widgets.base import create_button, create_label


class ActionRow(QFrame):
    """A sentence with the buttons that act on it; hidden while there is no sentence."""

    applied = Signal()

    def __init__(self, *buttons: tuple[str, str, Callable[[], None]]) -> None:
        """Create the row with the text, name and action of each button."""
        super().__init__()
        self.setProperty("role", "notice")
        self.setProperty("level", "warning")
        self.label = create_label("", wrap=True)
        row = QHBoxLayout(self)
        row.setContentsMargins(12, 8, 12, 8)
        row.addWidget(self.label, 1)
        self.buttons = [create_button(text, name=name) for text, name, _ in buttons]
        for button, (_, _, action) in zip(self.buttons, buttons, strict=True):
            button.clicked.connect(self.applied)
            button.clicked.connect(action)
            row.addWidget(button, 0, Qt.AlignmentFlag.AlignVCenter)
        self.hide()

    def show_text(self, text: str, *, with_buttons: bool = True) -> None:
        """Show a sentence, or hide the row if it is empty."""
        self.label.setText(text)
        for button in self.buttons:
            button.setAccessibleDescription(text)
            button.setVisible(with_buttons)
        self.setVisible(bool(text))


class DesignAdvisor:
    """Keeps the proposal and the selected requirement's fix up to date with the list and the project."""

    def __init__(self, session: Session, job: BackgroundJob) -> None:
        self._session = session
        self._job = job
        self.proposal = ActionRow((tr("Apply to design"), "apply-requirements", self._apply_proposal))
        self.selected = ActionRow((tr("Apply fix"), "apply-fix", self._apply_selected))
        self.scope = ActionRow(
            (tr("Per server"), "scope-each", lambda: self._choose_scope("each")),
            (tr("In total"), "scope-total", lambda: self._choose_scope("total")),
        )
        self.section = ActionRow(
            *(
                (localise(label), f"machine-{machine}", partial(self._choose_machine, machine))
                for machine, label in MACHINE_LABELS.items()
            )
        )
        self._advice = DesignAdvice()
        self._parts: Mapping[str, Part] = {}
        self._list: RequirementList | None = None
        self._inputs: tuple[object, ...] | None = None
        self._requirement: Requirement | None = None

    def update(self, requirement_list: RequirementList | None) -> None:
        """Look for fixes in the background; outdated ones disappear at once."""
        project = self._session.project
        services = self._session.services
        decisions = ((answer.sheet, answer.row, answer.status, answer.link, answer.scope) for answer in project.tender)
        answered = {(sheet, row, *decision) for sheet, row, *decision in decisions if any(decision)}
        inputs = requirement_list, project.model_copy(update={"tender": ()}), answered
        if self._inputs == inputs:
            return
        # The sections stay, so that the next one can be decided without waiting for the fixes.
        sections = self._advice.sections if requirement_list is self._list else ()
        self._inputs = inputs
        self._list = requirement_list
        self._job.cancel()
        self._show((DesignAdvice(sections=tuple(section.with_choice_of(project) for section in sections)), {}))
        if requirement_list is None:
            return

        def advise() -> tuple[DesignAdvice, Mapping[str, Part]]:
            sizer = services.sizer()
            fitter = DesignFitter(project, sizer, services.today(), usual_particulars(project.customer.language))
            return fitter.advise(requirement_list), sizer.catalogue.parts

        self._job.run(
            tr("Checking the hardware against the list …"), tr("The bid cannot be created."), advise, self._show
        )

    def select(self, requirement: Requirement | None) -> None:
        """Show the fix for a requirement, and the questions about its scope and section."""
        self._requirement = requirement
        missed = self._selected_miss()
        text = "" if missed is None else localise(describe_miss(missed, self._parts, with_figures=False))
        self.selected.show_text(text, with_buttons=missed is not None and missed.fix is not None)
        self.scope.show_text("" if requirement is None else self._scope_text(requirement))
        section = self._shown_section()
        self.section.show_text("" if section is None else localise(describe_section(section)))

    def _shown_section(self) -> UnclearSection | None:
        """Return the selected requirement's unclear section, or else the first that waits for a choice."""
        sections = [section for section in self._advice.sections if section.is_understood]
        position = None if self._requirement is None else self._requirement.position
        selected = (section for section in sections if any(row.position == position for row in section.requirements))
        return next(chain(selected, (section for section in sections if section.is_open)), None)

    def _choose_machine(self, machine: SectionMachine) -> None:
        if (section := self._shown_section()) is not None:
            self._session.apply_change(
                choose_machine(self._session.project, section, machine), Text("Machine of a section")
            )

    def _selected_miss(self) -> MissedRequirement | None:
        return None if self._requirement is None else self._advice.missed.get(self._requirement.position)

    def _scope_text(self, requirement: Requirement) -> str:
        stored = requirement.own_answer(self._session.project.tender)
        if stored is not None and stored.scope is not None:
            return tr("You chose: per server.") if stored.scope == "each" else tr("You chose: in total.")
        asked = self._advice.questions.get(requirement.position)
        return "" if asked is None else localise(describe_question(asked, with_figures=False))

    def _choose_scope(self, scope: StatedScope) -> None:
        if self._requirement is not None:
            project = change_bidder_answer(self._session.project, self._requirement, scope=scope)
            self._session.apply_change(project, Text("Per server or in total"))

    def _apply_proposal(self) -> None:
        self._apply(self._advice.proposal)

    def _apply_selected(self) -> None:
        if (missed := self._selected_miss()) is not None:
            self._apply(missed.fix)

    def _apply(self, fix: DesignFix | None) -> None:
        if fix is not None and self._list is not None:
            self._session.apply_change(apply_fix(self._session.project, fix, self._list), fix.scenario.title)

    def _show(self, result: tuple[DesignAdvice, Mapping[str, Part]]) -> None:
        self._advice, self._parts = result
        fix = self._advice.proposal
        text = ""
        is_waiting = bool(self._advice.questions) or any(section.is_open for section in self._advice.sections)
        if fix is not None:
            text = tr("Proposed from the list: {fix}", fix=describe_fix(fix, self._parts))
        elif self._parts and not is_waiting and not self._session.project.can_be_sized:
            text = tr("No hardware was recognised in this list. Enter VMs or choose hardware first.")
        if names := [answer.requirement.name for answer in self._advice.questions.values()]:
            question = tr(
                "Per server or in total? Select requirement {names} to decide.", names=abbreviate_names(names)
            )
            text = f"{text} {question}".strip()
        self.proposal.show_text(text, with_buttons=fix is not None)
        self.select(self._requirement)
