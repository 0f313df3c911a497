"""Find out whose price list a file is, and give it that supplier's terms.

Many suppliers use the same headings, and distributors share the manufacturers' numbers and EANs. Only a supplier's own
article numbers therefore identify a list.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from typing import Final, Literal, NamedTuple

from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.price_mapping import PriceField, PriceMapping, unused_supplier_name
from wizard.prices.price_lists.row_updates import FieldCells, open_rows
from wizard.prices.reading.packed_rows import cells_by_column, column_positions, priced_rows
from wizard.prices.reading.price_list import propose_columns
from wizard.prices.reading.supplier_text import rows_without_footer
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.files.tables import RawTable

_SAMPLE_ROWS: Final = 500
_FEW: Final = 0.25
"""A list is a new supplier's if at most this share of its numbers is stored."""
_MOST: Final = 0.5


class SupplierGuess(NamedTuple):
    """Whose list a file is."""

    name: str
    """Empty if the user has to say."""
    candidates: tuple[str, ...] = ()
    """In that case, the suppliers that have its numbers."""


class _Article(NamedTuple):
    """The numbers and the description of a row, in lower case."""

    part: str
    number: str
    ean: str
    text: str

    @property
    def numbers(self) -> set[str]:
        return {self.part, self.number, self.ean} - {""}

    @property
    def has_own_number(self) -> bool:
        """Only another number for the manufacturer shows that the part number is the supplier's own."""
        others = (normalise_heading(self.number), self.ean)
        return bool(self.part and self.number) and normalise_heading(self.part) not in others


class _Overlap(NamedTuple):
    """Which of the sampled articles a supplier has."""

    by_own_number: set[_Article]
    by_any_number: set[_Article]
    is_same_list: bool


def identify_supplier(table: PriceTable, mapping: PriceMapping, catalogue: Catalogue) -> SupplierGuess:
    """Return the supplier of a list that the user has not named; ``mapping`` has its columns."""
    new_supplier = SupplierGuess(unused_supplier_name(table.file, catalogue.price_lists))
    if not catalogue.price_lists:
        return new_supplier
    rows = priced_rows(RawTable(table.file, table.headings, rows_without_footer(table, mapping)), mapping.columns)
    listed = FieldCells(cells_by_column(rows), column_positions(table.headings, mapping.columns))
    step = 1 + len(listed) // _SAMPLE_ROWS
    sample = {article for article in _articles(listed, range(0, len(listed), step)) if article.numbers}
    overlaps = {known.supplier: _overlap(known, listed, sample) for known in catalogue.price_lists}
    same_list = [name for name, overlap in overlaps.items() if overlap.is_same_list]
    owners = same_list or [
        name for name, overlap in overlaps.items() if len(overlap.by_own_number) > _MOST * len(sample)
    ]
    if len(owners) == 1:
        return SupplierGuess(owners[0])
    candidates = [known.supplier for known in catalogue.price_lists if _may_be_of_supplier_without_rows(listed, known)]
    stored = {article for overlap in overlaps.values() for article in overlap.by_any_number}
    if len(stored) > _FEW * len(sample):
        candidates += [name for name, overlap in overlaps.items() if overlap.by_any_number]
    return SupplierGuess("", tuple(candidates)) if candidates else new_supplier


def _articles(cells: FieldCells, positions: Sequence[int]) -> Iterator[_Article]:
    picked = FieldCells([[column[position] for position in positions] for column in cells.cells], cells.positions)
    return map(
        _Article, picked.keys("part"), picked.keys("number"), picked.keys("ean"), picked.keys("text"), strict=True
    )


def _overlap(supplier: PriceMapping, listed: FieldCells, sample: Set[_Article]) -> _Overlap:
    numbers = {number for article in sample for number in article.numbers}
    known: list[_Article] = []
    is_same_list = False
    for stored in supplier.stored_rows:
        if (opened := open_rows(stored.rows, stored.source.columns)) is not None:
            is_same_list = is_same_list or _has_same_cells(opened.fields, listed)
            known += _articles(opened.fields, _positions_numbered(opened.fields, numbers))
    by_number = _by_number(known)
    overlap = _Overlap(set(), set(), is_same_list)
    for article in sample:
        evidence = {_compare(article, other) for number in article.numbers for other in by_number.get(number, ())}
        if "own" in evidence:
            overlap.by_own_number.add(article)
        if evidence - {"none"}:
            overlap.by_any_number.add(article)
    return overlap


def _has_same_cells(first: FieldCells, second: FieldCells) -> bool:
    if len(first.cells) != len(second.cells):
        return False
    return all(list(ours) == list(theirs) for ours, theirs in zip(first.cells, second.cells, strict=True))


def _positions_numbered(cells: FieldCells, numbers: Set[str]) -> list[int]:
    positions = set()
    for field in cells.number_fields:
        positions |= {position for position, text in enumerate(cells.texts(field)) if text.casefold() in numbers}
    return sorted(positions)


def _by_number(articles: Iterable[_Article]) -> Mapping[str, Set[_Article]]:
    by_number = defaultdict(set)
    for article in articles:
        for number in article.numbers:
            by_number[number].add(article)
    return by_number


def _compare(new: _Article, stored: _Article) -> Literal["own", "shared", "none"]:
    """Return what it says about their supplier that two rows have a number in common."""
    if new.has_own_number and stored.has_own_number:
        # Two suppliers may both count from 100001, but not for the same products.
        return "own" if (new.part, new.number) == (stored.part, stored.number) else "none"
    is_own_number = new.part == stored.part and (new.has_own_number or stored.has_own_number)
    is_same_product = new.text == stored.text or "" in (new.text, stored.text)
    return "own" if is_own_number and is_same_product else "shared"


def _may_be_of_supplier_without_rows(listed: FieldCells, supplier: PriceMapping) -> bool:
    """Of such a supplier, only the numbers of its parts are known. They may be a small share of its list."""
    if supplier.stored_rows:
        return False
    known = (*supplier.aliases, *supplier.accepted, *supplier.supplied.values(), *supplier.listed)
    count = len(_positions_numbered(listed, {number.casefold() for number in known if number}))
    return count > _FEW * min(len(listed), len(supplier.listed))


def supplier_columns(table: PriceTable, supplier: PriceMapping | None) -> Mapping[PriceField, str]:
    """Return the columns of a list. Another supplier may mean something else by the same headings."""
    if supplier is None or supplier.headings != table.proposed.headings:
        return table.proposed.columns
    return propose_columns(table, supplier)
