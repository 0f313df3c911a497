"""Spreadsheet operations on immutable rows, independent of widgets: fill, fill down and sort."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from pydantic import BaseModel, ValidationError

from wizard.checkpoint import with_checkpoints
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.project.answers import validated_copy
from wizard.ui.models.columns import EditableColumn
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text import i18n
from wizard.ui.text.parsers import describe_input_error


@dataclass(frozen=True)
class PasteResult:
    """The rows after a paste, and the input of the unparsable cells, keyed by row and column."""

    rows: tuple[BaseModel, ...]
    rejected_inputs: Mapping[tuple[int, str], RejectedInput]


def fill_rows(
    rows: Sequence[BaseModel],
    lines: Sequence[Sequence[str | int]],
    row_indices: Sequence[int],
    columns: Sequence[EditableColumn | None],
    create_row: Callable[[], BaseModel | None],
    parse_cell: Callable[[EditableColumn, str], Any],
) -> PasteResult:
    """Return the rows with one line written to each of ``row_indices``; indices past the end append rows.

    A cell is either text for ``parse_cell`` or a number that has already been parsed.
    """
    result = list(rows)
    rejected_inputs = dict[tuple[int, str], RejectedInput]()
    for row_index, cells in with_checkpoints(list(zip(row_indices, lines, strict=True))):
        if row_index >= len(result):
            row = create_row()
            if row is None:
                break
            result.append(row)
        result[row_index] = _fill_row(result[row_index], row_index, cells, columns, parse_cell, rejected_inputs)
    return PasteResult(tuple(result), rejected_inputs)


def _fill_row(
    row: BaseModel,
    row_index: int,
    cells: Sequence[str | int],
    columns: Sequence[EditableColumn | None],
    parse_cell: Callable[[EditableColumn, str], Any],
    rejected_inputs: dict[tuple[int, str], RejectedInput],
) -> BaseModel:
    values: dict[str, Any] = {}
    texts: dict[str, str] = {}

    def reject_cell(column: EditableColumn, cell: str, message: str) -> None:
        name = Text("{column}, row {row}", column=column.title, row=row_index + 1)
        rejected_inputs[row_index, column.key] = RejectedInput(cell, message, name)

    for column, cell in zip(columns, cells, strict=False):
        if column is None or (not str(cell).strip() and _has_default_value(row, column)):
            continue
        if isinstance(cell, int):
            values[column.key] = cell
            texts[column.key] = column.entry.to_text(cell, i18n.current_language())
            continue
        try:
            values[column.key] = parse_cell(column, cell)
            texts[column.key] = cell
        except InputFault as error:
            reject_cell(column, cell, describe_input_error(error))
    try:
        return validated_copy(row, **values)
    except ValidationError:
        pass
    # Some value is invalid: apply them one by one so that the valid ones are kept.
    by_key = {column.key: column for column in columns if column is not None}
    for key, value in values.items():
        try:
            row = validated_copy(row, **{key: value})
        except ValidationError as error:
            reject_cell(by_key[key], texts[key], describe_input_error(error))
    return row


def _has_default_value(row: BaseModel, column: EditableColumn) -> bool:
    """Return whether a row holds the field's default value in this column."""
    field = type(row).model_fields.get(column.key)
    return field is not None and not field.is_required() and getattr(row, column.key) == field.default


def fill_rows_down(
    rows: Sequence[BaseModel], row_indices: Sequence[int], columns: Sequence[EditableColumn]
) -> tuple[BaseModel, ...]:
    """Return the rows with the cells of the first of ``row_indices`` copied to the others."""
    first, *others = row_indices
    values = {column.key: column.cell_value(rows[first]) for column in columns if column.setter is None}
    result = list(rows)
    for row_index in others:
        result[row_index] = validated_copy(result[row_index], **values)
    return tuple(result)


def sorted_row_indices(rows: Sequence[BaseModel], key: Callable[[BaseModel], Any], *, descending: bool) -> list[int]:
    """Return the row indices sorted by ``key``; unknown values come last in either direction."""
    values = [key(row) for row in rows]
    known = [index for index, value in enumerate(values) if value is not None]
    unknown = [index for index, value in enumerate(values) if value is None]
    known.sort(key=lambda index: _sort_key(values[index]), reverse=descending)
    return known + unknown


def _sort_key(value: Any) -> Any:
    if isinstance(value, BaseModel):
        return tuple(field or 0 for _, field in value)
    return value.casefold() if isinstance(value, str) else value
