"""The field names of the published schemas, which scripts rely on.

To record those of a release, run ``python -m tests.support.schema_fields tests/data/releases/RELEASE``.
"""

import sys
from pathlib import Path

from wizard.cli.schemas import build_schema

SCHEMAS = ("project", "assessment", "layout", "import", "import-questions", "catalogue", "bill", "bill-csv")
FILE_NAME = "schema-fields.txt"


def fields_of(schema, root):
    """Return each field as ``parent.name``. The names of the records are internal, so their fields stand for them."""
    found = {f"{root}.{column['name']}" for column in schema.get("fields", ())}  # the columns of a Table Schema
    seen = set()
    pending = [(root, schema)]
    while pending:
        parent, node = pending.pop()
        if isinstance(node, list):
            pending += ((parent, entry) for entry in node)
        if not isinstance(node, dict):
            continue
        reference = node.get("$ref")
        if reference is not None and (parent, reference) not in seen:
            seen.add((parent, reference))
            pending.append((parent, schema["$defs"][reference.rpartition("/")[2]]))
        for name, field in node.get("properties", {}).items():
            found.add(f"{parent}.{name}")
            pending.append((name, field))
        pending += ((parent, value) for key, value in node.items() if key not in ("properties", "$defs"))
    return found


def published_fields():
    """Return the fields of all schemas, as ``schema:parent.name``."""
    fields = set()
    for name in SCHEMAS:
        fields |= {f"{name}:{field}" for field in fields_of(build_schema(name), name)}
    return fields


def recorded_fields(folder):
    """Return the fields of a release. Its file has a line for each parent, followed by the names of its fields."""
    lines = (line.split() for line in (folder / FILE_NAME).read_text(encoding="utf-8").splitlines())
    return {f"{parent}.{name}" for parent, *names in lines for name in names}


if __name__ == "__main__":
    by_parent = {}
    for field in sorted(published_fields()):
        parent, _, name = field.rpartition(".")
        by_parent.setdefault(parent, []).append(name)
    text = "".join(f"{parent} {' '.join(names)}\n" for parent, names in by_parent.items())
    Path(sys.argv[1], FILE_NAME).write_text(text, encoding="utf-8")
