"""The published schemas of the bill."""

import json
from typing import Any

import jsonschema

from wizard.assets import AssetKind, asset_folder
from wizard.cli.schemas import schema_file_name

SCHEMA_FOLDER = asset_folder(AssetKind.RESOURCES) / "schemas"


def load_published_schema(name: str) -> dict[str, Any]:
    return json.loads((SCHEMA_FOLDER / schema_file_name(name)).read_text(encoding="utf-8"))  # type: ignore[no-any-return]


def bill_validator() -> jsonschema.Draft202012Validator:
    schema = load_published_schema("bill")
    jsonschema.Draft202012Validator.check_schema(schema)
    return jsonschema.Draft202012Validator(schema, format_checker=jsonschema.FormatChecker())
