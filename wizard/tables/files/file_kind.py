"""Tell workbooks, text tables and other text apart by the start of a file."""

from __future__ import annotations

from pathlib import Path

from wizard.model.values.faults import FileFault, describe_unreadable
from wizard.model.values.text import Text
from wizard.paths import check_path
from wizard.tables.files import csvtext
from wizard.tables.files.proxmox_text import REPORT_MARKER
from wizard.tables.files.xls_prescan import MAGIC

_WORKBOOK_SIGNATURES = (b"PK", MAGIC)
_HEAD_BYTES = 1 << 14


def file_kind(path: Path) -> str:
    """Classify a file as a ``workbook``, a text table (``csv``), or other ``text`` such as JSON.

    Raises
    ------
    FileFault
        If it is missing, out of reach, not a regular file, or empty.
    """
    status = check_path(path)
    if status.is_missing:
        raise FileFault(path.name, [Text("does not exist: check the name and the folder")])
    if status.error is not None:
        raise FileFault(path.name, [describe_unreadable(status.error)])
    if not status.is_file:
        raise FileFault(path.name, [Text("is not a file")])
    with path.open("rb") as file:
        head = file.read(_HEAD_BYTES)
        if not head:
            raise FileFault(path.name, [Text("is empty")])
    if head.startswith(_WORKBOOK_SIGNATURES):
        return "workbook"
    text = csvtext.decode_head(head)
    if REPORT_MARKER in text:
        return "text"
    return "text" if csvtext.looks_like_json_or_xml(text) and path.suffix.casefold() != ".csv" else "csv"
