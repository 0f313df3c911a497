"""What each undo step of the open project has shown, so that it keeps that hardware."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from wizard.flow.drafts.continuation import KEEP_EARLIER, USE_NEW, ContinuedDraft, HardwareQuestion
from wizard.flow.drafts.record import has_recorded_hardware, keeps_record, with_recorded_trade_offs
from wizard.model.inputs.project import Project
from wizard.model.inputs.shown_design import ProjectFile, ShownDesign
from wizard.project.stored_hardware import with_hardware_of
from wizard.ui.text.i18n import tr

if TYPE_CHECKING:
    from wizard.ui.state.open_project import OpenProject


@dataclass(frozen=True, slots=True)
class _Note:
    shown: ShownDesign | None
    unedited: Project | None = None
    """The project as the user left it, if the window has since added the trade-offs or parts that keep its design."""


class DraftMemory:
    """The record of the project's current state, and the question if there is a reason for other hardware."""

    def __init__(self, session: OpenProject) -> None:
        self._session = session
        self._question: HardwareQuestion | None = None
        self._compared: Project | None = None
        """The project that was last compared with its record at the current prices."""
        self._accepted: ShownDesign | None = None
        """The hardware to which the user has agreed for the next change of prices."""

    @property
    def _note(self) -> _Note:
        note = self._session.history.note
        return note if isinstance(note, _Note) else _Note(None)

    @property
    def stored(self) -> ProjectFile:
        """The project as the user left it, with its record. Every sizing and every saved file starts from this."""
        project = self._session.project
        note = self._note
        if note.unedited is not None:
            project = with_hardware_of(note.unedited, project).with_trade_offs(note.unedited.budget.concessions)
        return ProjectFile(project, note.shown)

    @property
    def question(self) -> HardwareQuestion | None:
        """Why there is a new design. A change of the requirements answers it, and undoing that asks it again."""
        question = self._question
        return question if question is not None and question.earlier is self._note.shown else None

    def with_open_question(self, message: str) -> str:
        """Return a message on written files that also names the question, if that is open."""
        if self.question is None:
            return message
        question = self.question.describe(in_everyday_words=self._session.plain)
        return f"{message} {tr('The choice of hardware is still open. {question}', question=question)}".lstrip()

    @property
    def file_to_save(self) -> ProjectFile:
        """The content of the project's file, once the window has caught up."""
        project, shown = self.stored
        # Scripts read only the project, so it gets the trade-offs too. A self-assessment stores none unasked.
        return ProjectFile(project if self._session.plain else with_recorded_trade_offs(project, shown), shown)

    def start_project(self, shown: ShownDesign | None) -> None:
        """Begin with the record of a file that was just opened."""
        self._session.history.note = _Note(shown)
        self._question = None
        self._accepted = None

    def forget_question(self) -> None:
        """Take note that the project has no result, and so no design to ask about."""
        self._question = None

    def forget_comparison(self) -> None:
        """Take note that the prices have changed."""
        self._compared = None

    def accept_in_advance(self, design: ShownDesign | None) -> None:
        """Answer the question that the next change of prices raises, provided that it leads to this hardware."""
        self._accepted = design

    def note_to_inherit(self, edited: Project) -> _Note | None:
        """Return what an edit must keep that asks for no hardware, while there may be a question about that."""
        before = self._session.project
        is_settled = self._compared is before and self.question is None
        if self._note.shown is None or is_settled or not keeps_record(before, edited):
            return None
        return self._note

    def inherit(self, note: _Note) -> None:
        """Give the edited project the result of :meth:`note_to_inherit`."""
        self._session.history.note = note

    def follow_sizing(self, draft: ContinuedDraft, record: ShownDesign | None) -> None:
        """Remember what is on screen. It is no edit if the sizing has kept the earlier hardware."""
        session = self._session
        note = self._note
        has_new_prices = self._compared is None
        is_substituted = draft.project is not session.project
        if is_substituted:
            note = replace(note, unedited=self.stored.project)
            session.history.substitute(draft.project)
        session.history.note = replace(note, shown=record)
        self._question = draft.question
        self._compared = session.project
        if is_substituted:
            session.project_changed.emit()
        if has_new_prices:
            self._use_accepted_design()

    def _use_accepted_design(self) -> None:
        accepted = self._accepted
        self._accepted = None
        question = self.question
        if accepted is not None and question is not None and has_recorded_hardware(question.new.assessment, accepted):
            self.answer(keeps_hardware=False)

    def answer(self, *, keeps_hardware: bool) -> None:
        """Answer the question with the earlier hardware or with the new design, as one undo step."""
        session = self._session
        question = self.question
        if question is None or self._compared is not session.project:
            return
        draft = question.answered(keeps_hardware=keeps_hardware)
        session.history.record_decision(draft.project.model_copy(), KEEP_EARLIER if keeps_hardware else USE_NEW)
        session.history.note = _Note(draft.record)
        session.announce_change(affects_figures=keeps_hardware != question.shows_earlier)
