"""Spreadsheet operations on immutable rows, independent of widgets: fill, fill down and sort."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from pydantic import BaseModel, ValidationError

from wizard.checkpoint import with_checkpoints
from wizard.flow.project.answers import changed
from wizard.model.faults import InputFault
from wizard.model.text import Text
from wizard.ui.models.columns import Column
from wizard.ui.state.undoing import Draft
from wizard.ui.text import i18n
from wizard.ui.text.parsers import explain, refusal


@dataclass(frozen=True)
class Pasted:
    """The rows after a paste, and drafts of the unparsable cells keyed by row and column."""

    rows: tuple[BaseModel, ...]
    drafts: Mapping[tuple[int, str], Draft]


def filled(
    rows: Sequence[BaseModel],
    lines: Sequence[Sequence[str | int]],
    numbers: Sequence[int],
    columns: Sequence[Column | None],
    template: Callable[[], BaseModel | None],
    read: Callable[[Column, str], Any],
) -> Pasted:
    """Return the rows with one line written to each of ``row_indices``; indices past the end append rows.

    A cell is either text for ``parse_cell`` or a number that has already been parsed.
    """
    result, drafts = list(rows), dict[tuple[int, str], Draft]()
    for number, cells in with_checkpoints(list(zip(numbers, lines, strict=True))):
        if number >= len(result):
            row = template()
            if row is None:
                break
            result.append(row)
        result[number] = _filled_row(result[number], number, cells, columns, read, drafts)
    return Pasted(tuple(result), drafts)


def _filled_row(
    row: BaseModel,
    number: int,
    cells: Sequence[str | int],
    columns: Sequence[Column | None],
    read: Callable[[Column, str], Any],
    drafts: dict[tuple[int, str], Draft],
) -> BaseModel:
    values: dict[str, Any] = {}
    texts: dict[str, str] = {}

    def refuse(column: Column, cell: str, message: str) -> None:
        name = Text("{column}, row {row}", column=column.title, row=number + 1)
        drafts[number, column.key] = Draft(cell, message, name)

    for column, cell in zip(columns, cells, strict=False):
        if column is None or (not str(cell).strip() and _as_usual(row, column)):
            continue
        if isinstance(cell, int):
            values[column.key], texts[column.key] = cell, column.entry.write(cell, i18n.current())
            continue
        try:
            values[column.key], texts[column.key] = read(column, cell), cell
        except InputFault as error:
            refuse(column, cell, refusal(error))
    try:
        return changed(row, **values)
    except ValidationError:
        pass
    # Some value is invalid: apply them one by one so that the valid ones are kept.
    by_key = {column.key: column for column in columns if column is not None}
    for key, value in values.items():
        try:
            row = changed(row, **{key: value})
        except ValidationError as error:
            refuse(by_key[key], texts[key], explain(error))
    return row


def _as_usual(row: BaseModel, column: Column) -> bool:
    """Return whether a row holds the field's default value in this column."""
    field = type(row).model_fields.get(column.key)
    return field is not None and not field.is_required() and getattr(row, column.key) == field.default


def filled_down(rows: Sequence[BaseModel], numbers: Sequence[int], columns: Sequence[Column]) -> tuple[BaseModel, ...]:
    """Return the rows with the cells of the first of ``row_indices`` copied to the others."""
    first, *others = numbers
    values = {column.key: column.value(rows[first]) for column in columns if column.put is None}
    result = list(rows)
    for number in others:
        result[number] = changed(result[number], **values)
    return tuple(result)


def order(rows: Sequence[BaseModel], key: Callable[[BaseModel], Any], *, descending: bool) -> list[int]:
    """Return the row indices sorted by ``key``; unknown values come last in either direction."""
    values = [key(row) for row in rows]
    known = [number for number, value in enumerate(values) if value is not None]
    unknown = [number for number, value in enumerate(values) if value is None]
    known.sort(key=lambda number: _comparable(values[number]), reverse=descending)
    return known + unknown


def _comparable(value: Any) -> Any:
    return value.casefold() if isinstance(value, str) else value
