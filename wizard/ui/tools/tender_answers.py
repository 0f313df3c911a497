"""Table model of the buyer's requirements and their answers; the buyer's text is read-only."""

from __future__ import annotations

from typing import Any, Final

from PySide6.QtCore import QObject

from wizard.flow.tender.answers import CLASSES, STATUS_WORDS, change_answer, status_words
from wizard.model.project import Project
from wizard.model.tender import Answer
from wizard.model.text import Text
from wizard.ui.models.columns import Column, Option
from wizard.ui.models.edited import EditedModel
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import TextEntry

_BREAK: Final = "\u200b"
"""Lets a file name wrap onto the next line."""
EDITED: Final = ("status", "value", "comment", "evidence")


def _statuses(project: Project) -> list[Option]:
    known: list[Option] = [(None, tr("as suggested"))]
    return known + [(status, shown(words)) for status, words in STATUS_WORDS.items()]


def columns() -> tuple[Column, ...]:
    """Return the columns; the first three are the buyer's."""
    typed = TextEntry(optional=True)
    return (
        Column("id", Text("No."), TextEntry(), 56),
        Column("klass", Text("Class"), TextEntry(), 164),
        Column("text", Text("Requirement"), TextEntry(), 176),
        Column("status", Text("Answer"), TextEntry(), 130, options=_statuses),
        Column("value", Text("Figure"), typed, 88, numeric=True),
        Column("comment", Text("Explanation"), typed, 150),
        Column("evidence", Text("Evidence"), typed, 170),
    )


class AnswersModel(EditedModel[Answer]):
    """One row per requirement. Manual answers override the proposed ones."""

    def __init__(self, session: Session, parent: QObject | None = None) -> None:
        super().__init__(session, "tender.answer", columns(), parent)

    def key(self, record: Answer) -> str:
        """Return the row of the buyer's list."""
        return str(record.requirement.row)

    def name(self, record: Answer, column: Column) -> Text:
        """Return the column and the requirement."""
        name = record.requirement.id or str(record.requirement.row)
        return Text("{column}, requirement {n}", column=column.title, n=name[:40])

    def changed(self, record: Answer, column: Column, value: Any) -> Project:
        """Return the project with a manual answer; an empty value restores the proposal."""
        return change_answer(self.session.project, record.requirement, **{column.key: value})

    def editable(self, record: Answer, column: Column) -> bool:
        """Return whether a column belongs to the answer rather than the buyer's text."""
        return column.key in EDITED

    def raw(self, record: Answer, column: Column) -> Any:
        """Return the manually chosen status, if any."""
        own = record.requirement.own_answer(self.session.project.tender)
        return own.status if own is not None else None

    def typed(self, record: Answer, column: Column) -> str:
        """Return the editor's initial text."""
        value = getattr(record, column.key, "")
        return shown(value) if isinstance(value, Text) else str(value or "")

    def hint(self, record: Answer, column: Column) -> str:
        """Return a cell's full text or, for an open answer, a hint about the design."""
        if column.key == "status" and record.status is None and record.hint is not None:
            return shown(record.hint)
        return record.requirement.full_text if column.key == "text" else self.write(record, column)

    def ink(self, record: Answer, column: Column) -> str | None:
        """Return the colour role; red marks blockers, which text and a symbol also indicate."""
        if record.blocks and column.key in ("klass", "status"):
            return "red"
        if record.requirement.klass == "unknown" and column.key == "klass":
            return "red"
        return "quiet" if column.key in EDITED and not record.own else None

    def write(self, record: Answer, column: Column) -> str:
        """Return a cell's display text."""
        requirement = record.requirement
        match column.key:
            case "id":
                return requirement.id or str(requirement.row)
            case "klass":
                words = CLASSES[requirement.klass].render(i18n.current())
                if requirement.klass != "exclusion":
                    return words
                said = tr("✕ {kind}: open", kind=words) if record.blocks else f"✓ {words}"
                return said.replace(" ", "\u00a0", 1)
            case "text":
                return requirement.full_text
            case "status":
                return shown(status_words(record))
            case "evidence":
                return self.typed(record, column).replace("_", f"_{_BREAK}")
        return self.typed(record, column)
