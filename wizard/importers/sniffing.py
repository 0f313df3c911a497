"""Quickly guess a file's kind from its first bytes, for feedback while it is being dragged.

The guess is never final: the importer decides from the whole content.
"""

from __future__ import annotations

import zipfile
from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Literal

from wizard.importers.columns.headings import PRICES, meanings
from wizard.importers.columns.rows import headed, known_guests
from wizard.importers.files import csvtext, prescan, xls_prescan
from wizard.importers.files.tables import Cell, Source
from wizard.importers.files.xls_prescan import MAGIC
from wizard.importers.formats import Match, best, csv_sheet, headed_sheets
from wizard.importers.inventory import preview
from wizard.importers.price_list import known_prices
from wizard.importers.tender.columns import from_heading
from wizard.model.faults import FileFault
from wizard.model.mappings import NAMING, PriceField

Kind = Literal["inventory", "prices", "requirements", "project", "offer", "unreadable"]
_HEAD, _OLD_HEAD, _LINES = 1 << 14, 1 << 18, 40
_TABLES = frozenset({".csv", ".xlsx", ".xlsm", ".xls"})
_OWN = '"rackwright-project/'
_MONEY: tuple[PriceField, ...] = ("list", "purchase", "selling")


def kind_of(path: Path) -> Kind:
    """Guess the kind of a file or folder."""
    try:
        if path.is_dir():
            return "inventory" if any(map(_is_export, path.iterdir())) else "unreadable"
        with path.open("rb") as file:
            head = file.read(_HEAD)
        if head.startswith(b"PK"):
            with zipfile.ZipFile(path) as book:
                source = preview.of_workbook(path.name, book)
            kind = _table_kind(source)
            return _table_kind(replace(source, tables=headed_sheets(source.tables))) if kind == "unreadable" else kind
        if head.startswith(MAGIC):
            with path.open("rb") as file:
                return _old_kind(xls_prescan.first_words(file.read(_OLD_HEAD)))
        if b"%PDF-" in head[:1024]:
            return "offer"
        judge = _document_kind if csvtext.is_document(head) else _csv_kind
        return judge(path.name, head)
    except (*prescan.FAULTS, FileFault):
        return "unreadable"


def _is_export(path: Path) -> bool:
    ending = path.suffix.casefold()
    return ending in _TABLES or (ending == ".json" and path.is_file() and kind_of(path) == "inventory")


def _old_kind(words: Sequence[str]) -> Kind:
    """Classify an .xls workbook by its first strings, which include its headings."""
    return "prices" if _has_prices(words) and known_prices(words) > known_guests(words) else "inventory"


def _document_kind(name: str, head: bytes) -> Kind:
    text = csvtext.decode(head)
    if _OWN not in text and best(Source(name, {}, (), "", text))[1]:
        return "inventory"
    return "project" if text.lstrip("\ufeff \r\n\t").startswith("{") else "unreadable"


def _csv_kind(name: str, head: bytes) -> Kind:
    table = headed(preview.of_text(name, head))
    sheet = csv_sheet(name, table.header)
    # The file is one sheet of a multi-file export; the import checks whether the others are present.
    return "inventory" if sheet else _table_kind(Source(name, {name.casefold(): table}, table.header, ""))


def _table_kind(source: Source) -> Kind:
    """Classify tables; a list with prices is a price list unless an inventory format matches for certain."""
    match = best(source)[1]
    if match is Match.YES:
        return "inventory"
    rows = (row for table in source.tables.values() for row in (table.header, *(row for _, row in table.rows[:_LINES])))
    if any(map(_has_prices, rows)):
        return "prices"
    if match:
        return "inventory"
    asks = any(from_heading(table, {})[1].is_answered for table in source.tables.values())
    return "requirements" if asks else "unreadable"


def _has_prices(row: Iterable[Cell]) -> bool:
    """Whether the row contains headings for both a part and a price."""
    found = {one.field for one in meanings([str(cell) for cell in row], PRICES) if one is not None}
    return not found.isdisjoint(NAMING) and not found.isdisjoint(_MONEY)
