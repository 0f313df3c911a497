"""Workbook-level metadata of a buyer's file: sheets, defined names and recalculation settings."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Callable
from xml.parsers import expat

from wizard.documents.buyers.sheet import unfillable

WORKBOOK = "xl/workbook.xml"
_CALCULATION = re.compile(rb"<((?:\w+:)?)calcPr\b([^>]*?)(/?)>")
_FULL = re.compile(rb'\s+fullCalcOnLoad="[^"]*"')
_BEFORE = re.compile(
    rb"<(?:\w+:)?(?:oleSize|customWorkbookViews|pivotCaches|smartTagPr|smartTagTypes|webPublishing|fileRecoveryPr"
    rb"|webPublishObjects|extLst)\b|</(?:\w+:)?workbook>"
)
"""The elements that follow ``calcPr`` in a workbook."""
Tag = Callable[[str, dict[str, str]], None]


def each_tag(content: bytes, handler: Tag) -> None:
    """Call a handler with the name and attributes of each element.

    Raises
    ------
    FileFault
        If the part is damaged.
    """
    parser = expat.ParserCreate()
    parser.StartElementHandler = handler
    try:
        parser.Parse(content, True)
    except expat.ExpatError as error:
        raise unfillable(error) from error


def sheet_parts(package: zipfile.ZipFile) -> dict[str, str]:
    """Map each sheet name to the package part that holds the sheet."""
    ids: dict[str, str] = {}
    targets: dict[str, str] = {}

    def workbook_tag(name: str, attributes: dict[str, str]) -> None:
        if name.rpartition(":")[2] == "sheet":
            key = next((value for key, value in attributes.items() if key.endswith(":id")), "")
            ids[attributes.get("name", "")] = key

    def relation_tag(name: str, attributes: dict[str, str]) -> None:
        if name.rpartition(":")[2] == "Relationship" and attributes.get("Type", "").endswith("/worksheet"):
            targets[attributes.get("Id", "")] = attributes.get("Target", "")

    each_tag(package.read(WORKBOOK), workbook_tag)
    each_tag(package.read("xl/_rels/workbook.xml.rels"), relation_tag)
    found = {name: targets[key] for name, key in ids.items() if key in targets}
    return {name: part.removeprefix("/") if part.startswith("/") else f"xl/{part}" for name, part in found.items()}


def defined_names(package: zipfile.ZipFile) -> dict[str, str]:
    """Return the defined names' formulas by case-folded name; a name on several sheets has all joined."""
    found: dict[str, str] = {}
    words: list[str] = []
    inside = ""

    def begin(name: str, attributes: dict[str, str]) -> None:
        nonlocal inside
        inside = attributes.get("name", "").casefold() if name.rpartition(":")[2] == "definedName" else ""
        words.clear()

    def end(name: str) -> None:
        nonlocal inside
        if inside:
            found[inside] = ",".join(part for part in (found.get(inside, ""), "".join(words)) if part)
        inside = ""

    parser = expat.ParserCreate()
    parser.StartElementHandler, parser.EndElementHandler = begin, end
    parser.CharacterDataHandler = words.append
    try:
        parser.Parse(package.read(WORKBOOK), True)
    except expat.ExpatError as error:
        raise unfillable(error) from error
    return found


def recalculating(workbook: bytes) -> bytes:
    """Return the workbook part with the flag set that forces a full recalculation on opening.

    Examples
    --------
    >>> recalculating(b'<workbook><sheets/><calcPr calcId="1"/></workbook>')
    b'<workbook><sheets/><calcPr calcId="1" fullCalcOnLoad="1"/></workbook>'
    """
    match = _CALCULATION.search(workbook)
    if match is not None:
        if b'fullCalcOnLoad="1"' in match[2]:
            return workbook
        said = _FULL.sub(b"", match[2])
        made = b'<%scalcPr%s fullCalcOnLoad="1"%s>' % (match[1], said.rstrip(), match[3])
        return workbook[: match.start()] + made + workbook[match.end() :]
    place = _BEFORE.search(workbook)
    if place is None:
        raise unfillable(WORKBOOK)
    prefix = re.match(rb"[^<]*(?:<\?[^>]*>\s*)?<((?:\w+:)?)workbook\b", workbook)
    made = b'<%scalcPr fullCalcOnLoad="1"/>' % (prefix[1] if prefix else b"")
    return workbook[: place.start()] + made + workbook[place.start() :]
