"""Find the headings of a buyer's price schedule, which may repeat or span two rows, and what each column means."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal, get_args

from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.inputs.price_schedule import ScheduleField
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import NUMBER_HEADINGS, compile_patterns
from wizard.tables.files.tables import Cell, RawTable

Period = Literal["term", "once", "year", "month", "one year"]
"""What a price pays for: the whole term, one-off costs, each year, each month, or one numbered year."""
SheetRow = tuple[int, Sequence[Cell]]

MAX_ROWS: Final = 2_000
"""The most rows of a schedule, on all its sheets together. The schedule of a server tender has some dozens."""
_HEADER_SEARCH_ROWS: Final = 60
_LABELS: Final = compile_patterns("schedule_labels")
_MAX_HEADING_LENGTH: Final = 90
_MAX_COLUMNS: Final = 100
_MAX_LABEL_LENGTH: Final = 1000
_SAMPLED_ROWS: Final = 30
_YEAR: Final = re.compile(r"20\d\d")
_COLUMN_NUMBER: Final = re.compile(r"[(\[]?(\d+)[.)\]]?(?:\s*[=(].*)?")
"""Such as “3”, “(3)” or “6 = 3 x 5”."""
_MIN_NUMBERED_COLUMNS: Final = 3
_PERIOD_FIELDS: Final[Mapping[Period, ScheduleField]] = {
    "term": "unit_price",
    "once": "one_off",
    "year": "yearly",
    "month": "monthly",
    "one year": "yearly",
}
_PLAIN_FIELDS: Final[tuple[ScheduleField, ...]] = ("term", "quantity", "unit")


def has_label(text: str, kind: str) -> bool:
    """Return whether a text has one of the words of a kind, such as ``total``."""
    return _LABELS[kind].search(text[:_MAX_LABEL_LENGTH]) is not None


def without_label(text: str, kind: str) -> str:
    return _LABELS[kind].sub(" ", text)


def cell_words(cells: Sequence[Cell], column: int | None) -> str:
    """Return a cell as text on one line; it is empty if the row or the schedule lacks the column."""
    if column is None or column >= len(cells):
        return ""
    return " ".join(cell_as_text(cells[column]).split())


def find_heading(headings: Sequence[str], chosen: str) -> int | None:
    """Return the column whose heading the bidder has named. A typed heading may differ in case and spacing."""
    if not chosen:
        return None
    if chosen in headings:
        return headings.index(chosen)
    wanted = chosen.casefold().split()
    return next((column for column, heading in enumerate(headings) if heading.casefold().split() == wanted), None)


@dataclass(frozen=True, slots=True)
class PriceColumn:
    """A column of net prices."""

    column: int
    period: Period
    is_amount: bool
    """Whether it is for the whole quantity rather than for one unit."""

    @property
    def field(self) -> ScheduleField:
        return "amount" if self.is_amount else _PERIOD_FIELDS[self.period]


@dataclass(frozen=True, slots=True)
class ScheduleTable:
    """The rows of a schedule under one header."""

    headings: tuple[str, ...]
    columns: Mapping[ScheduleField, int]
    """The columns that hold no prices."""
    prices: tuple[PriceColumn, ...]
    rows: tuple[SheetRow, ...] = ()
    header_rows: tuple[int, ...] = ()

    def text(self, cells: Sequence[Cell], field: ScheduleField) -> str:
        return cell_words(cells, self.columns.get(field))

    def field_of(self, column: int) -> ScheduleField | None:
        fields = {index: field for field, index in self.columns.items()}
        return (fields | {price.column: price.field for price in self.prices}).get(column)

    @property
    def has_unit_prices(self) -> bool:
        """Whether it has quantities and prices for one unit."""
        return "quantity" in self.columns and any(not price.is_amount for price in self.prices)


def sheet_rows(table: RawTable) -> list[SheetRow]:
    """Return the rows of a sheet that are not empty."""
    return [(table.first_row, table.header), *table.rows] if table.header else []


def find_schedule_tables(sheet: RawTable, overrides: Mapping[str, str]) -> list[ScheduleTable]:
    """Return the tables of a sheet that have descriptions and prices. ``overrides`` names a heading for some fields."""
    if overrides.get("description") == "" or (sheet.is_hidden and not overrides):
        return []
    rows = sheet_rows(sheet)
    headers: list[tuple[int, int, ScheduleTable]] = []
    index = 0
    while index < min(len(rows), MAX_ROWS + _HEADER_SEARCH_ROWS if headers else _HEADER_SEARCH_ROWS):
        found = _header_at(rows, index, overrides)
        if found is not None:
            headers.append(found)
        index = index + 1 if found is None else found[1]
    ends = [start for start, _, _ in headers[1:]] + [len(rows)]
    return [
        replace(table, rows=tuple(rows[body:end]), header_rows=tuple(number for number, _ in rows[start:body]))
        for (start, body, table), end in zip(headers, ends, strict=False)
    ]


def _header_at(
    rows: Sequence[SheetRow], index: int, overrides: Mapping[str, str]
) -> tuple[int, int, ScheduleTable] | None:
    """Return the header that starts in a row, with the indexes of that row and of the first one below the header."""
    number, cells = rows[index]
    upper = _heading_texts(cells, overrides)
    if not any(upper):
        return None
    candidates = [(upper, index + 1)]
    if index + 1 < len(rows) and rows[index + 1][0] == number + 1:
        lower = _heading_texts(rows[index + 1][1], overrides)
        if _are_one_header(upper, lower):
            joined = _join_headings(upper, lower)
            # If joining spoils the headings that the bidder has named, the other row is a title or a note.
            if _count_chosen(joined, overrides) >= max(_count_chosen(row, overrides) for row in (upper, lower)):
                candidates.insert(0, (joined, index + 2))
    for headings, body in candidates:
        table = _map_columns(headings, rows[body : body + _SAMPLED_ROWS], overrides)
        if table is not None:
            is_numbered = body < len(rows) and _numbers_the_columns(rows[body][1])
            return index, body + 1 if is_numbered else body, table
    return None


def _count_chosen(headings: Sequence[str], overrides: Mapping[str, str]) -> int:
    return sum(find_heading(headings, chosen) is not None for chosen in overrides.values())


def _numbers_the_columns(cells: Sequence[Cell]) -> bool:
    """Return whether a row only counts the columns, as many forms do below their headings."""
    texts = [text for column in range(len(cells)) if (text := cell_words(cells, column))]
    numbers = [match and match[1] for match in map(_COLUMN_NUMBER.fullmatch, texts)]
    return len(texts) >= _MIN_NUMBERED_COLUMNS and numbers == [str(number + 1) for number in range(len(texts))]


def _heading_texts(cells: Sequence[Cell], overrides: Mapping[str, str]) -> list[str]:
    """Return the cells of a row if all of them could be headings; otherwise nothing."""
    texts = []
    for column, cell in enumerate(cells[:_MAX_COLUMNS]):
        text = cell_words(cells, column)
        # A CSV file has its numbers as texts, and the unit “Satz” would make their row look like a header.
        is_number = not isinstance(cell, str) or text.isdecimal()
        if is_number and not _YEAR.fullmatch(text):
            return []
        texts.append(text)
    has_sentence = any(len(text) > _MAX_HEADING_LENGTH for text in texts)
    return [] if has_sentence and not _count_chosen(texts, overrides) else texts


def _are_one_header(upper: Sequence[str], lower: Sequence[str]) -> bool:
    """Return whether one of two rows has headings only to the right of where the other one starts."""
    starts = [next((column for column, text in enumerate(texts) if text), None) for texts in (upper, lower)]
    if starts[0] is None or starts[1] is None or starts[0] == starts[1]:
        return False
    partial, full = (upper, lower) if starts[0] > starts[1] else (lower, upper)
    if any(has_label(text, "total") for text in partial) and sum(map(bool, partial)) == 1:
        return False  # A subtotal stands above the repeated header.
    filled = [column for column, text in enumerate(partial) if text]
    if partial is lower and len(filled) == 1 and has_label(cell_words(upper, filled[0]), "description"):
        return False  # The first section's title, such as “Year 1”, stands below the header.
    names_prices = all(
        _price_column(0, text) or has_label(text, "gross") or has_label(text, "net") for text in partial if text
    )
    return sum(map(bool, full)) > 1 and (names_prices or sum(map(bool, partial)) > 1)


def _join_headings(upper: Sequence[str], lower: Sequence[str]) -> list[str]:
    """Join two rows of headings. One in the upper row also heads the columns to its right that have none."""
    headings = []
    above = ""
    for column in range(max(len(upper), len(lower))):
        below = cell_words(lower, column)
        above = cell_words(upper, column) or (above if below else "")
        headings.append(f"{above} {below}".strip())
    return headings


def _price_column(column: int, heading: str) -> PriceColumn | None:
    period: Period = "term"
    if has_label(heading, "once"):
        period = "once"
    elif has_label(heading, "year_number") and not has_label(heading, "amount"):
        period = "one year"
    elif has_label(heading, "month"):
        period = "month"
    elif has_label(heading, "year"):
        period = "year"
    is_price = period != "term" or has_label(heading, "price")
    if not is_price or has_label(heading, "not_price") or has_label(heading, "gross"):
        return None
    return PriceColumn(column, period, has_label(heading, "amount") and not has_label(heading, "unit_price"))


def _map_columns(
    headings: Sequence[str], rows: Sequence[SheetRow], overrides: Mapping[str, str]
) -> ScheduleTable | None:
    named = [column for column, heading in enumerate(headings) if heading]
    if len(named) < 2:
        return None
    columns: dict[ScheduleField, int] = {}
    prices = []
    # The first heading is never a price, even if it is “Cost element”.
    for column in named[1:]:
        heading = headings[column]
        plain = next((field for field in _PLAIN_FIELDS if has_label(heading, field)), None)
        if plain is not None and not has_label(heading, "price"):
            columns.setdefault(plain, column)
        elif (price := _price_column(column, heading)) is not None and not _holds_words(rows, column):
            prices.append(price)
    gross = [column for column in named[1:] if has_label(headings[column], "gross")]
    is_chosen = _count_chosen(headings, overrides) > 0
    if not (prices or gross or is_chosen):
        return None
    first_price = min((*(price.column for price in prices), *gross), default=len(headings))
    columns |= _text_columns(
        headings, rows, [column for column in named if column < first_price and column not in columns.values()]
    )
    table = _with_overrides(ScheduleTable(tuple(headings), columns, _with_sole_amounts(prices, headings)), overrides)
    if "description" not in table.columns or not (table.prices or gross):
        return None
    is_named = has_label(headings[table.columns["description"]], "description")
    return table if is_named or is_chosen or "quantity" in table.columns else None


def _holds_words(rows: Sequence[SheetRow], column: int) -> bool:
    """Return whether most rows have a text in a column, as under “Cost element”."""
    texts = [cell_words(cells, column) for _, cells in rows]
    return 2 * sum(sum(map(str.isalpha, text)) > len("EUR") for text in texts) > len(texts)


def _text_columns(
    headings: Sequence[str], rows: Sequence[SheetRow], candidates: Sequence[int]
) -> dict[ScheduleField, int]:
    """Return the column with the most words as the description, and the numbers to its left."""
    if not candidates:
        return {}
    named = [column for column in candidates if has_label(headings[column], "description")]

    def filled_rows(column: int) -> tuple[int, int]:
        texts = [cell_words(cells, column) for _, cells in rows]
        return sum(sum(map(str.isalpha, text)) > len("Pos") for text in texts), -column

    description = max(named, key=filled_rows, default=candidates[0])
    if 2 * filled_rows(description)[0] < max(map(filled_rows, candidates))[0]:
        description = max(candidates, key=filled_rows)
    columns: dict[ScheduleField, int] = {"description": description}
    on_the_left = [column for column in candidates if column < description]
    numbers = [column for column in on_the_left if normalise_heading(headings[column]).startswith(NUMBER_HEADINGS)]
    if numbers:
        columns["position"] = numbers[0]
    return columns


def _with_sole_amounts(prices: Sequence[PriceColumn], headings: Sequence[str]) -> tuple[PriceColumn, ...]:
    """Take a plain “Price” for the whole quantity, unless a column for amounts stands beside it."""
    if any(price.is_amount for price in prices):
        return tuple(prices)
    periods = {price.period for price in prices}
    lacks_one_off_price = "once" not in periods and periods != {"term"}
    columns = []
    for price in prices:
        heading = headings[price.column]
        is_amount = not has_label(heading, "unit_price")
        is_for_no_period = price.period == "term" and not has_label(heading, "term_phrase")
        # “Purchase price” beside “Annual price” is the one-off cost, and not the sum of both.
        is_one_off = is_amount and is_for_no_period and lacks_one_off_price
        columns.append(PriceColumn(price.column, "once" if is_one_off else price.period, is_amount))
    return tuple(columns)


def _with_overrides(table: ScheduleTable, overrides: Mapping[str, str]) -> ScheduleTable:
    for field in get_args(ScheduleField):
        heading = overrides.get(field)
        column = find_heading(table.headings, heading or "")
        if heading is None or (heading and column is None):
            continue
        if column is not None and table.field_of(column) == field:
            continue
        columns = {name: index for name, index in table.columns.items() if name != field and index != column}
        prices = [price for price in table.prices if price.field != field and price.column != column]
        period = next((period for period, name in _PERIOD_FIELDS.items() if name == field), None)
        if column is not None and (period is not None or field == "amount"):
            prices.append(PriceColumn(column, period or "term", is_amount=field == "amount"))
        elif column is not None:
            columns[field] = column
        table = replace(table, columns=columns, prices=tuple(sorted(prices, key=lambda price: price.column)))
    return table
