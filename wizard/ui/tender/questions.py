"""The questions about a buyer's list as a whole: what a mark means, and what its empty column is for."""

from __future__ import annotations

from functools import partial
from typing import get_args

from PySide6.QtCore import Signal

from wizard.model.inputs.tender import MarkClass
from wizard.model.values.text import Text
from wizard.tender.answers import REQUIREMENT_CLASS_LABELS, describe_proposed_column
from wizard.tender.marks import choose_mark_class, mark_questions, open_mark_questions
from wizard.tender.service import OpenedRequirementList
from wizard.ui.state.session import Session
from wizard.ui.tender.design import ActionRow
from wizard.ui.text.i18n import localise, tr


class MarkQuestion(ActionRow):
    """Asks for the class of one unknown mark at a time."""

    def __init__(self, session: Session) -> None:
        buttons = []
        for klass in get_args(MarkClass):
            label = tr("{text:title}", text=REQUIREMENT_CLASS_LABELS[klass])
            buttons.append((label, f"mark-{klass}", partial(self._choose, klass)))
        super().__init__(*buttons)
        self._session = session
        self._mark = ""

    def show_list(self, opened: OpenedRequirementList | None, selected_mark: str) -> None:
        """Ask about the selected mark, so that a choice can be changed, or else about the first open one."""
        listed = None if opened is None else opened.requirement_list
        requirements = () if listed is None else listed.all_requirements
        self._mark = selected_mark or next(iter(open_mark_questions(requirements, self._session.project)), "")
        question = mark_questions(requirements).get(self._mark)
        self.show_text("" if question is None else localise(question))

    def _choose(self, klass: MarkClass) -> None:
        project = choose_mark_class(self._session.project, self._mark, klass)
        self._session.apply_change(project, Text("Marks in the buyer’s list"))


class ColumnQuestion(ActionRow):
    """Proposes a sheet's only empty column. ``mapped`` carries the sheet's index and the field's heading."""

    mapped = Signal(int, dict)

    def __init__(self) -> None:
        super().__init__(
            (tr("Fill it in"), "fill-column", lambda: self._map(self._heading)),
            (tr("Leave it empty"), "leave-column", lambda: self._map("")),
        )
        self._sheet = 0
        self._field = ""
        self._heading = ""

    def show_list(self, opened: OpenedRequirementList | None) -> None:
        """Ask about the first sheet that has such a column."""
        if opened is None or opened.is_pasted:
            self.show_text("")
            return
        for index, table in enumerate(opened.tables):
            listed = opened.list_on(table)
            if listed is not None and listed.proposed_field is not None:
                self._sheet = index
                self._field = listed.proposed_field
                self._heading = listed.empty_columns[0]
                self.show_text(localise(describe_proposed_column(listed)))
                return
        self.show_text("")

    def _map(self, heading: str) -> None:
        self.mapped.emit(self._sheet, {self._field: heading})
