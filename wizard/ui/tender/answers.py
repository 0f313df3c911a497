"""Table model of the buyer's requirements and their answers; the buyer's text is read-only."""

from __future__ import annotations

from typing import Any, Final

from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import SHEET_SEPARATOR, Answer
from wizard.model.values.text import Text
from wizard.tender.answers import (
    ANSWER_STATUS_LABELS,
    REQUIREMENT_CLASS_LABELS,
    change_bidder_answer,
    describe_answer_status,
)
from wizard.tender.confirmation import design_digest
from wizard.tender.suggestions import AnswerSuggester
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.models.editable_records import EditableRecordsModel
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import TextCodec

_ZERO_WIDTH_SPACE: Final = "\u200b"
"""Lets a file name wrap onto the next line."""
EDITABLE_COLUMNS: Final = ("status", "value", "comment", "evidence")


def _status_options(project: Project) -> list[CellOption]:
    options: list[CellOption] = [(None, tr("as suggested"))]
    return options + [(status, localise(text)) for status, text in ANSWER_STATUS_LABELS.items()]


def answer_columns(*, has_sheets: bool = False) -> tuple[EditableColumn, ...]:
    """Return the columns; the first three are the buyer's. A number with its sheet needs more room."""
    optional_text = TextCodec(optional=True)
    return (
        EditableColumn("id", Text("No."), TextCodec(), 128 if has_sheets else 56),
        EditableColumn("klass", Text("Class"), TextCodec(), 164),
        EditableColumn("text", Text("Requirement"), TextCodec(), 176),
        EditableColumn("status", Text("Answer"), TextCodec(), 130, options=_status_options),
        EditableColumn("value", Text("Figure"), optional_text, 88, numeric=True),
        EditableColumn("comment", Text("Explanation"), optional_text, 150),
        EditableColumn("evidence", Text("Evidence"), optional_text, 170),
    )


class TenderAnswersModel(EditableRecordsModel[Answer]):
    """One row per requirement. Manual answers override the proposed ones."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, "tender.answer", answer_columns())
        self.suggester = AnswerSuggester(session.project, ())
        self.hardware = design_digest(None)
        """Digest of the hardware that the shown answers were checked against; an edit is made for it."""

    def record_key(self, record: Answer) -> str:
        """Return the sheet and row of the buyer's list."""
        sheet, row = record.requirement.position
        return f"{sheet}{SHEET_SEPARATOR}{row}" if sheet else str(row)

    def undo_label(self, record: Answer, column: EditableColumn) -> Text:
        """Return the column and the requirement."""
        return Text("{column}, requirement {n}", column=column.title, n=record.requirement.name[:40])

    def apply_edit(self, record: Answer, column: EditableColumn, value: Any) -> Project:
        """Return the project with a manual answer; an empty value restores the proposal."""
        return change_bidder_answer(
            self.session.project, record.requirement, hardware=self.hardware, **{column.key: value}
        )

    def is_editable(self, record: Answer, column: EditableColumn) -> bool:
        """Return whether a column belongs to the answer rather than the buyer's text; a link sets the figure."""
        return column.key in EDITABLE_COLUMNS and not (column.key == "value" and record.link is not None)

    def option_value(self, record: Answer, column: EditableColumn) -> Any:
        """Return the manually chosen status, if any."""
        manual = record.requirement.own_answer(self.session.project.tender)
        return manual.status if manual is not None else None

    def edit_text(self, record: Answer, column: EditableColumn) -> str:
        """Return the editor's initial text. A copied figure stays apart from it, so that it follows the design."""
        if column.key == "comment" and record.has_copy:
            return record.own_words
        value = getattr(record, column.key, "")
        return localise(value) if isinstance(value, Text) else str(value or "")

    def tooltip_text(self, record: Answer, column: EditableColumn) -> str:
        """Return a cell's full text or, for an open answer, a hint about the design."""
        if column.key == "status" and record.status is None and record.hint is not None:
            return localise(record.hint)
        return record.requirement.full_text if column.key == "text" else self.display_text(record, column)

    def text_colour_role(self, record: Answer, column: EditableColumn) -> str | None:
        """Return the colour role; red marks blockers, which text and a symbol also indicate."""
        if (record.blocks and column.key == "klass") or (
            (record.blocks or record.is_unconfirmed or record.is_contradicted) and column.key == "status"
        ):
            return "red"
        if record.requirement.klass == "unknown" and column.key == "klass":
            return "red"
        return "quiet" if column.key in EDITABLE_COLUMNS and not record.own else None

    def display_text(self, record: Answer, column: EditableColumn) -> str:
        """Return a cell's display text."""
        requirement = record.requirement
        match column.key:
            case "id":
                return requirement.name.replace(
                    SHEET_SEPARATOR, SHEET_SEPARATOR + _ZERO_WIDTH_SPACE, bool(requirement.sheet)
                )
            case "klass":
                class_name = REQUIREMENT_CLASS_LABELS[requirement.klass].render(i18n.current_language())
                if requirement.klass != "exclusion":
                    return class_name
                marked = (
                    tr("✕ {kind}: open", kind=class_name)
                    if record.blocks or record.is_contradicted
                    else f"✓ {class_name}"
                )
                return marked.replace(" ", "\u00a0", 1)
            case "text":
                return requirement.full_text
            case "status":
                status = describe_answer_status(record)
                if record.is_unconfirmed:
                    return tr("{status} (to be confirmed)", status=status)
                if record.link is not None:
                    return tr("{status} (linked)", status=status)
                has_suggestion = self.suggester.suggest(record) is not None
                return tr("{status}; see earlier answer", status=status) if has_suggestion else localise(status)
            case "comment" if record.comment is not None:
                return localise(record.comment)
            case "evidence":
                return self.edit_text(record, column).replace("_", f"_{_ZERO_WIDTH_SPACE}")
        return self.edit_text(record, column)
