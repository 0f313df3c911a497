"""Print and publish the schemas of the file formats."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from wizard.documents.data_files.bill_files import bill_schema, csv_schema
from wizard.persistence import projects
from wizard.persistence.files import write_file
from wizard.persistence.languages import language

_BILL_SCHEMAS: Mapping[str, Callable[[], dict[str, Any]]] = {
    "bill": lambda: {"$schema": projects.SCHEMA_DIALECT, **bill_schema()},
    "bill-csv": lambda: csv_schema(language("de")),
}


def build_schema(name: str) -> dict[str, Any]:
    """Return a format's JSON Schema or, for the CSV format, its Table Schema.

    Raises
    ------
    KeyError
        If there is no such format.
    """
    return _BILL_SCHEMAS[name]() if name in _BILL_SCHEMAS else projects.schema(name)


def schema_text(name: str) -> str:
    """Return a schema as formatted JSON, as published."""
    return json.dumps(build_schema(name), ensure_ascii=False, indent=2) + "\n"


def publish_schema(name: str, directory: Path) -> Path:
    """Write a schema to a folder, named after the format and its version, and return its path.

    Raises
    ------
    SaveFault
        If it cannot be written.
    """
    directory.mkdir(parents=True, exist_ok=True)
    path = directory / schema_file_name(name)
    write_file(path, schema_text(name).encode("utf-8"), keep_previous=False)
    return path


def schema_file_name(name: str) -> str:
    return f"rackwright-{name}-1.schema.json"
