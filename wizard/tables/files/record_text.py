"""Convert records to a table: blocks of “key: value” lines, or a JSON list of objects."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any, Final

from wizard.checkpoint import with_checkpoints
from wizard.tables.files import limits

Row = list[str | int | float | bool]
_PROPERTY: Final = re.compile(r"\s*([^\W\d][\w .()-]{0,60}):(?:\s+(.*))?")
"""A line with a key and an optional value, such as “Memory (MB): 4096”."""
_ACCESS_MODE: Final = re.compile(r"\( ?[MS]?R[OW]\)")
"""What ``xe`` prints after each key."""
_SAMPLE_CHARS: Final = 1 << 15
_MAX_KEYS: Final = 300


def parse_record_blocks(text: str) -> list[Row]:
    r"""Return the table of a text such as ``govc vm.info``, ``xe`` or ``Format-List`` prints; else an empty list.

    Examples
    --------
    >>> parse_record_blocks("Name: a\n  CPU: 2\nName: b\n  CPU: 4")
    [['Name', 'CPU'], ['a', '2'], ['b', '4']]
    """
    sample = [line for line in text[:_SAMPLE_CHARS].splitlines() if line.strip()]
    keys = [match[1].strip() for match in map(_PROPERTY.fullmatch, sample) if match]
    is_delimited = any(all(delimiter in line for line in sample) for delimiter in ",;\t")
    if 4 * len(keys) < 3 * len(sample) or len(set(keys)) < 2 or is_delimited:
        return []
    first_key = next((key for key in keys if keys.count(key) > 1 or _ACCESS_MODE.search(key)), None)
    if first_key is None:
        return []
    records: list[dict[str, str]] = []
    for line in with_checkpoints(text.splitlines()):
        if match := _PROPERTY.fullmatch(line):
            if match[1].strip() == first_key:
                records.append({})
            if records:
                key = _ACCESS_MODE.sub("", match[1]).strip()
                record = records[-1]
                record[key] = f"{record.get(key, '')}\n{match[2] or ''}".strip()[: limits.CELL_CHARACTERS]
    return records_to_rows(records) if records and len(records[0]) > 1 else []


def parse_json_records(value: Any) -> list[Row]:
    """Return the table of a JSON list of objects, which may be the only list in an object; else an empty list."""
    if isinstance(value, dict) and len(lists := [item for item in value.values() if isinstance(item, list)]) == 1:
        value = lists[0]
    if not isinstance(value, list) or not all(isinstance(item, dict) for item in value):
        return []
    return records_to_rows([{key: _json_cell(item) for key, item in record.items()} for record in value])


def _json_cell(value: Any) -> str | int | float | bool:
    """Return a value as a cell; a list of plain values becomes one line for each."""
    if isinstance(value, list):
        items = value[: limits.CELL_CHARACTERS]  # no more lines fit into a cell
        if any(isinstance(item, list | dict) for item in items):
            return ""
        value = "\n".join(item if isinstance(item, str) else json.dumps(item) for item in items)
    if isinstance(value, str):
        return value[: limits.CELL_CHARACTERS].encode(errors="replace").decode()
    return value if isinstance(value, int | float) else ""


def records_to_rows(records: Sequence[Mapping[str, str | int | float | bool]]) -> list[Row]:
    """Return a header with the keys of all records, and a row for each record."""
    keys = list(dict.fromkeys(key for record in records for key in record))
    keys = keys[: min(_MAX_KEYS, limits.CSV_CELLS // max(1, len(records)))]
    header: Row = [key[: limits.CELL_CHARACTERS] for key in keys]
    return [header, *([record.get(key, "") for key in keys] for record in records)] if keys else []
