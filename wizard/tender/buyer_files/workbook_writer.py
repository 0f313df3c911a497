"""Write answers into a buyer's own workbook, preserving all other bytes.

The workbook is never loaded and re-saved, which would drop features that the library does not support. The answer cells
are replaced in the sheet's XML, and all other parts of the package are copied unchanged. Locked cells, formula cells
and cells within a merged range are not written; each is reported.
"""

from __future__ import annotations

import io
import zipfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple
from xml.sax.saxutils import escape

from wizard.documents.xml_characters import INVALID_XML_CHARACTERS
from wizard.model.values.text import Text
from wizard.tender.buyer_files.formulas import find_stale_formulas
from wizard.tender.buyer_files.sheet_xml import (
    CELL_REFERENCE,
    BuyerSheet,
    SheetCell,
    column_name,
    column_number,
    unfillable_file_fault,
)
from wizard.tender.buyer_files.workbook_metadata import (
    WORKBOOK_PART,
    defined_names,
    sheet_parts,
    visit_tags,
    with_full_recalculation,
)

CellTexts = Mapping[tuple[int, int], str]
"""Texts by row (from 1) and column (from 0)."""
_MAX_SHEET_BYTES = 200 * 2**20


class ByteEdit(NamedTuple):
    """A replacement for the bytes between two offsets."""

    start: int
    end: int
    replacement: bytes


@dataclass
class FilledFile:
    """The file with the answers, and the cells that could not be written, with reasons."""

    content: bytes
    refused: list[Text] = field(default_factory=list)
    cells: list[tuple[int, int]] = field(default_factory=list)
    """Cells that were written, by row and column."""
    recalculated: int = 0
    """The number of dependent formulas on any sheet, which are recalculated when the file is opened."""

    @property
    def written_count(self) -> int:
        """The number of cells written."""
        return len(self.cells)


def fill_workbook(content: bytes, cells: Mapping[str, CellTexts]) -> FilledFile:
    """Return the workbook with the given texts written into the cells of each named sheet.

    The cached results of dependent formulas are removed and the file is flagged for recalculation on opening, so a
    reader sees the new result or none, never a stale one.

    Raises
    ------
    FileFault
        If a sheet does not exist, or the file is damaged.
    """
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as package:
            parts = sheet_parts(package)
            sheets = {name: _read_sheet(package, part) for name, part in parts.items() if part in package.namelist()}
            filled = FilledFile(b"")
            locked = _locked_styles(package)
            changes = dict[str, list[ByteEdit]]()
            written = dict[str, list[tuple[int, int]]]()
            for name, texts in cells.items():
                sheet_prefix = f"{name}!" if len(cells) > 1 else ""
                planned, changes[name] = _plan_cell_edits(sheets[name], texts, locked, sheet_prefix)
                written[name] = planned.cells
                filled.cells += planned.cells
                filled.refused += planned.refused
            if filled.written_count:
                stale = find_stale_formulas(sheets, defined_names(package), written)
                for name, positions in stale.items():
                    changes[name] = [*changes.get(name, []), *_clear_cached_values(sheets[name], positions)]
                filled.recalculated = sum(len(positions) for positions in stale.values())
            replaced = {
                parts[name]: _apply_edits(sheets[name].content, sheet_edits)
                for name, sheet_edits in changes.items()
                if sheet_edits
            }
            if filled.recalculated:
                replaced[WORKBOOK_PART] = with_full_recalculation(package.read(WORKBOOK_PART))
            filled.content = _repack(package, replaced)
    except (zipfile.BadZipFile, KeyError) as error:
        raise unfillable_file_fault() from error
    return filled


def _read_sheet(package: zipfile.ZipFile, part: str) -> BuyerSheet:
    if package.getinfo(part).file_size > _MAX_SHEET_BYTES:
        raise unfillable_file_fault()
    return BuyerSheet(package.read(part))


def _clear_cached_values(sheet: BuyerSheet, positions: Iterable[tuple[int, int]]) -> list[ByteEdit]:
    """Return the edits that remove the cached results of the given formula cells."""
    values = (sheet.rows[row].cells[column].value_span for row, column in positions)
    return [ByteEdit(*value, b"") for value in values if value is not None]


def _apply_edits(content: bytes, edits: Sequence[ByteEdit]) -> bytes:
    """Apply non-overlapping edits; insertions at the same offset keep their order."""
    pieces = list[bytes]()
    position = 0
    for edit in sorted(edits, key=lambda edit: (edit.start, edit.end)):
        pieces += [content[position : edit.start], edit.replacement]
        position = edit.end
    return b"".join([*pieces, content[position:]])


def read_dropdown_lists(content: bytes, sheet: str) -> tuple[tuple[str, str], ...]:
    """Return each list-validated range of a sheet with its options, as a quoted list or a cell range.

    Raises
    ------
    FileFault
        If the sheet does not exist, or the file is damaged.
    """
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        parts = sheet_parts(package)
        if sheet not in parts:
            raise unfillable_file_fault()
        names = defined_names(package)
        parsed = BuyerSheet(package.read(parts[sheet]))
    return tuple(
        (area.replace("$", ""), names.get(formula.casefold(), formula)) for area, formula in parsed.dropdown_lists
    )


def _locked_styles(package: zipfile.ZipFile) -> list[bool]:
    """Return, for each cell style, whether sheet protection locks it; the default is locked."""
    locked: list[bool] = []
    inside = False

    def on_start(name: str, attributes: dict[str, str]) -> None:
        nonlocal inside
        name = name.rpartition(":")[2]
        if name == "cellXfs":
            inside = True
        elif name == "xf" and inside:
            locked.append(True)
        elif name == "protection" and inside and locked:
            locked[-1] = attributes.get("locked", "1") not in ("0", "false")
        elif name in ("cellStyles", "dxfs"):
            inside = False

    if "xl/styles.xml" in package.namelist():
        visit_tags(package.read("xl/styles.xml"), on_start)
    return locked


def _plan_cell_edits(
    sheet: BuyerSheet, cells: CellTexts, locked: Sequence[bool], prefix: str
) -> tuple[FilledFile, list[ByteEdit]]:
    filled = FilledFile(b"")
    edits: list[ByteEdit] = []
    added: dict[int, list[tuple[int, bytes]]] = {}
    for (row, column), text in sorted(cells.items()):
        name = f"{column_name(column)}{row}"
        existing = sheet.rows[row].cells.get(column) if row in sheet.rows else None
        style = existing.style if existing is not None else _column_style(sheet, column)
        if (reason := _refusal_reason(sheet, existing, style, locked, row, column)) is not None:
            filled.refused.append(Text("{cell}: {reason}", cell=prefix + name, reason=reason))
            continue
        xml = _cell_xml(name, style, text)
        if existing is not None:
            edits.append(ByteEdit(existing.start, existing.end, xml))
        else:
            added.setdefault(row, []).append((column, xml))
        filled.cells.append((row, column))
    return filled, [*edits, *_insertion_edits(sheet, added)]


def _refusal_reason(
    sheet: BuyerSheet, existing: SheetCell | None, style: str | None, locked: Sequence[bool], row: int, column: int
) -> Text | None:
    if existing is not None and existing.formula is not None:
        return Text("contains a formula")
    style_index = int(style or 0)
    if sheet.protected and (style_index >= len(locked) or locked[style_index]):
        return Text("is locked")
    for area in sheet.merged_ranges:
        left, _, right = area.partition(":")
        first = CELL_REFERENCE.fullmatch(left)
        last = CELL_REFERENCE.fullmatch(right or left)
        if first is None or last is None:
            continue
        inside = int(first[2]) <= row <= int(last[2])
        inside = inside and column_number(first[1]) <= column <= column_number(last[1])
        if inside and (int(first[2]), column_number(first[1])) != (row, column):
            return Text("is part of the merged cells {area}", area=area)
    return None


def _column_style(sheet: BuyerSheet, column: int) -> str | None:
    return next((style for first, last, style in sheet.column_styles if first <= column <= last), None)


def _cell_xml(name: str, style: str | None, text: str) -> bytes:
    clean = escape(INVALID_XML_CHARACTERS.sub("", text)[:32_000])
    style_attribute = f' s="{style}"' if style is not None else ""
    return f'<c r="{name}"{style_attribute} t="inlineStr"><is><t xml:space="preserve">{clean}</t></is></c>'.encode()


def _insertion_edits(sheet: BuyerSheet, added: Mapping[int, list[tuple[int, bytes]]]) -> list[ByteEdit]:
    """Return the edits that insert missing cells in column order, adding rows in order where needed."""
    edits: list[ByteEdit] = []
    for row, cells in added.items():
        existing = sheet.rows.get(row)
        if existing is None:
            after = min(
                (later_row.start for number, later_row in sheet.rows.items() if number > row), default=sheet.data_end
            )
            xml = b"".join(xml for _, xml in cells)
            edits.append(ByteEdit(after, after, b'<row r="%d">%s</row>' % (row, xml)))
        elif existing.content_start < 0:
            head = sheet.content[existing.start : existing.end].removesuffix(b"/>")
            xml = b"".join(xml for _, xml in cells)
            edits.append(ByteEdit(existing.start, existing.end, head + b">" + xml + b"</row>"))
        else:
            for column, xml in cells:
                later = [cell.start for other_column, cell in existing.cells.items() if other_column > column]
                offset = min(later, default=existing.end)
                edits.append(ByteEdit(offset, offset, xml))
    return edits


def _repack(package: zipfile.ZipFile, replaced: Mapping[str, bytes]) -> bytes:
    """Return the package with some parts replaced, keeping the other parts, their order and their dates."""
    target = io.BytesIO()
    with zipfile.ZipFile(target, "w") as output:
        output.comment = package.comment
        for info in package.infolist():
            content = replaced.get(info.filename) or package.read(info)
            output.writestr(info, content, compress_type=info.compress_type)
    return target.getvalue()
