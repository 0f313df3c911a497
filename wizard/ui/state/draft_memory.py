"""What each undo step of the open project has shown, so that it keeps that hardware."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from wizard.flow.drafts.continuation import USE_NEW, ContinuedDraft, HardwareQuestion
from wizard.flow.drafts.record import has_recorded_hardware, record_design, with_recorded_concessions
from wizard.flow.project.stored_hardware import with_hardware_of
from wizard.flow.project.text_edits import is_text_edit
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.inputs.shown_design import ProjectFile, ShownDesign

if TYPE_CHECKING:
    from wizard.model.results.assessment import Assessment
    from wizard.ui.state.open_project import OpenProject


@dataclass(frozen=True, slots=True)
class _Note:
    shown: ShownDesign | None
    unedited: Project | None = None
    """The project as the user left it, if the window has since added the trade-offs or parts that keep its design."""


class DraftMemory:
    """The record of the project's current state, and the question if its hardware has changed all the same."""

    def __init__(self, session: OpenProject) -> None:
        self._session = session
        self._question: HardwareQuestion | None = None
        self._assessment: Assessment | None = None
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
            project = with_hardware_of(note.unedited, project).with_concessions(note.unedited.budget.concessions)
        return ProjectFile(project, note.shown)

    @property
    def question(self) -> HardwareQuestion | None:
        """Why the project has other hardware than it showed. An edit answers it, and undoing that asks it again."""
        question = self._question
        return question if question is not None and question.earlier is self._note.shown else None

    def file_to_save_task(self, project_to_edit: Callable[[], Project]) -> Callable[[], ProjectFile]:
        """Return a function for a worker that gives the content of the file. It sizes an edit that has no result."""
        services = self._session.services
        stored = self.stored
        is_plain = self._session.plain

        def file_to_save() -> ProjectFile:
            project, shown = stored
            if shown is None and project.can_be_sized and not is_unchanged_since_sent(project):
                with suppress(*services.faults):
                    sized = project if is_plain else project_to_edit()
                    shown = record_design(sized, services.size(sized, services.today(), offered_only=True))
            # Scripts read only the project, so it gets the trade-offs too. A self-assessment stores none unasked.
            return ProjectFile(project if is_plain else with_recorded_concessions(project, shown), shown)

        return file_to_save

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

    def record_to_inherit(self, edited: Project) -> ShownDesign | None:
        """Return the record that an edit must keep, because it came before the comparison and asks for no hardware."""
        before = self._session.project
        if self._note.shown is None or self._compared is before:
            return None
        is_commercial = edited.model_copy(update={"offer": before.offer}) == before
        return self._note.shown if is_commercial or is_text_edit(before, edited) else None

    def inherit(self, shown: ShownDesign) -> None:
        """Give the edited project the record of :meth:`record_to_inherit`."""
        self._session.history.note = _Note(shown)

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
        self._assessment = draft.assessment
        self._compared = session.project
        if is_substituted:
            session.project_changed.emit()
        if has_new_prices:
            self._use_accepted_design()

    def _use_accepted_design(self) -> None:
        accepted = self._accepted
        self._accepted = None
        if accepted is not None and has_recorded_hardware(self._assessment, accepted):
            self.use_new_design()

    def keep_earlier_hardware(self) -> None:
        """Answer the question with the earlier hardware, as one undo step."""
        if self.question is not None and self._compared is self._session.project:
            keeping = self.question.keeping
            self._session.end_edit()
            self._session.apply_change(keeping.project, keeping.title)

    def use_new_design(self) -> None:
        """Answer the question with the design on screen, as one undo step."""
        session = self._session
        if self.question is None or self._assessment is None or self._compared is not session.project:
            return
        session.history.record_decision(session.project.model_copy(), USE_NEW)
        session.history.note = _Note(record_design(session.project, self._assessment))
        session.announce_change(affects_figures=False)
