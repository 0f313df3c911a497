"""Table model of the planning rules; editing a value overrides the rule for the project."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction
from typing import Final

from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.project import Project
from wizard.model.values.exchange import DEFAULTS_CURRENCY
from wizard.model.values.rulebook import Rule
from wizard.model.values.text import Text
from wizard.project.planning_rules import rule_area, with_rule_value
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.editable_records import EditableRecordsModel
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.parsers import FieldCodec, NumberCodec, SizeCodec, TextCodec

VALUE_COLUMN: Final = EditableColumn("value", Text("Value"), NumberCodec(), 105, numeric=True)
COLUMNS: Final = (
    EditableColumn("area", Text("Area"), TextCodec(), 110),
    EditableColumn("rule", Text("Rule"), TextCodec(), 150),
    VALUE_COLUMN,
    EditableColumn("default", Text("Changed from"), TextCodec(), 105, numeric=True),
    EditableColumn("source", Text("Source"), TextCodec(), 120),
)
_PERCENT: Final = 100


class RulesModel(EditableRecordsModel[Rule]):
    """One rule per row. Shares are shown and entered as percentages; an emptied cell resets the rule."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, "rules", COLUMNS)

    def record_key(self, record: Rule) -> str:
        """Return the rule's id."""
        return record.id

    def undo_label(self, record: Rule, column: EditableColumn) -> Text:
        """Name the edit after the rule."""
        return Text("Rule “{name}”", name=i18n.current_language().translate(record.text).rstrip("."))

    def is_editable(self, record: Rule, column: EditableColumn) -> bool:
        """Return whether this is the value column."""
        return column is VALUE_COLUMN

    def codec_for(self, record: Rule, column: EditableColumn) -> FieldCodec:
        """Return the codec for the rule's unit."""
        if record.unit.startswith("bytes"):
            return SizeCodec()
        return NumberCodec("%" if record.unit in ("share", "percent") else "")

    def edit_text(self, record: Rule, column: EditableColumn) -> str:
        """Return the exact value."""
        codec = self.codec_for(record, column)
        value = record.value * _input_scale(record)
        text = codec.to_text(int(value) if isinstance(codec, SizeCodec) else value, i18n.current_language())
        return f"{text} %" if record.unit == "share" else text

    def apply_edit(self, record: Rule, column: EditableColumn, value: Decimal | int | None) -> Project:
        """Return the project with the rule overridden or reset."""
        exact = None if value is None else Fraction(value) / _input_scale(record)
        return with_rule_value(self.session.project, record, exact)

    def display_text(self, record: Rule, column: EditableColumn) -> str:
        """Return a cell's text; of a source, only the first part."""
        text = self.tooltip_text(record, column)
        return text.partition("; ")[0] if column.key == "source" else text

    def tooltip_text(self, record: Rule, column: EditableColumn) -> str:
        """Return a cell's full text."""
        formatter = Formatter(i18n.current_language(), "")
        match column.key:
            case "area":
                return formatter.render(rule_area(record))
            case "rule":
                return formatter.language.translate(record.text)
            case "source":
                return formatter.rule_source(record.source)
        value = record.value if column is VALUE_COLUMN else record.changed_from
        is_own_amount = column is VALUE_COLUMN and record.changed_from is not None and record.unit == DEFAULTS_CURRENCY
        unit = self.session.services.currency() if is_own_amount else record.unit
        return "" if value is None else _format_value(value, unit, formatter)

    def text_colour_role(self, record: Rule, column: EditableColumn) -> str | None:
        """Mute everything but the rule and its value."""
        return None if column.key in ("rule", "value") else "quiet"

    def matches(self, rule: Rule, words: list[str]) -> bool:
        """Return whether a rule's cells or its id contain all the case-folded words."""
        text = " ".join((rule.id, *(self.tooltip_text(rule, column) for column in self.columns))).casefold()
        return all(word in text for word in words)


def _input_scale(rule: Rule) -> int:
    return _PERCENT if rule.unit == "share" else 1


def _format_value(value: Fraction, unit: str, formatter: Formatter) -> str:
    if unit == "share":
        return formatter.quantity(value * _PERCENT, "percent")
    if unit.startswith("bytes"):
        return SizeCodec().to_text(int(value), formatter.language) + unit.removeprefix("bytes")
    return formatter.quantity(value, unit)
