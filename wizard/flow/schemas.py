"""Print and publish the schemas of the file formats."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from wizard.documents.bill_files import bill_schema, csv_schema
from wizard.persistence import projects
from wizard.persistence.files import write_file
from wizard.persistence.languages import language

_OF_THE_BILL: Mapping[str, Callable[[], dict[str, Any]]] = {
    "bill": lambda: {"$schema": projects.DIALECT, **bill_schema()},
    "bill-csv": lambda: csv_schema(language("de")),
}
SCHEMAS = (*projects.SCHEMAS, *_OF_THE_BILL)


def schema(name: str) -> dict[str, Any]:
    """Return a format's JSON Schema or, for the CSV format, its Table Schema.

    Raises
    ------
    KeyError
        If there is no such format.
    """
    return _OF_THE_BILL[name]() if name in _OF_THE_BILL else projects.schema(name)


def schema_text(name: str) -> str:
    """Return a schema as formatted JSON, as published."""
    return json.dumps(schema(name), ensure_ascii=False, indent=2) + "\n"


def publish(name: str, directory: Path) -> Path:
    """Write a schema to a folder, named after the format and its version, and return its path.

    Raises
    ------
    SaveFault
        If it cannot be written.
    """
    directory.mkdir(parents=True, exist_ok=True)
    path = directory / schema_file(name)
    write_file(path, schema_text(name).encode("utf-8"), keep_previous=False)
    return path


def schema_file(name: str) -> str:
    return f"rackwright-{name}-1.schema.json"
