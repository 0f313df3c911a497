"""The value of an answer as people read it."""

from __future__ import annotations

from datetime import date
from typing import Any, Final

from pydantic import BaseModel

from wizard.model.labels.field_table import FieldSpec
from wizard.model.values.text import Text
from wizard.persistence.catalogues import bundled_catalogue

_PART_FIELDS: Final = ("platform", "cpu", "drive", "switch", "backup_platform", "backup_drive")


def format_answer(spec: FieldSpec, value: Any) -> Text | None:
    """Return a value as people read it; None if it has no short form."""
    if value is None or value == "":
        return Text("the default")
    if isinstance(value, BaseModel | tuple | dict):
        return None
    if isinstance(value, bool):
        return Text("yes") if value else Text("no")
    if spec.path.removeprefix("preferences.") in _PART_FIELDS:
        part = bundled_catalogue().parts.get(value)
        return None if part is None else Text("{name:part}", name=part.full_name)
    if isinstance(value, str | date):
        return (spec.choices or {}).get(value) or Text("{value}", value=value)
    if spec.path.endswith("vat_percent"):
        return Text("{value:exact} %", value=value)
    return (spec.unit.amount if spec.unit else Text("{value:number}")).filled(value=value)
