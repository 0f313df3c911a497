"""Base model of user-written files, in which an unknown value is null or omitted."""

from __future__ import annotations

from typing import Any, Final

from pydantic import BaseModel, ConfigDict, model_validator

_NULL: Final = {"type": "null"}
_NAMING: Final = ("title", "description", "default")


def _null_for_unknown(schema: dict[str, Any]) -> None:
    """Make the JSON Schema match the parser by allowing null for every optional field."""
    for name, field in schema.get("properties", {}).items():
        if name not in schema.get("required", ()) and "const" not in field and _NULL not in field.get("anyOf", ()):
            naming = {key: field[key] for key in _NAMING if key in field}
            kind = {key: value for key, value in field.items() if key not in _NAMING}
            schema["properties"][name] = {"anyOf": [kind, _NULL], **naming}


class InputModel(BaseModel):
    """An immutable part of an input file. Unknown keys are rejected; null or a missing key means the default."""

    model_config = ConfigDict(frozen=True, extra="forbid", allow_inf_nan=False, json_schema_extra=_null_for_unknown)

    @model_validator(mode="before")
    @classmethod
    def _unknown_is_absent(cls, given: Any) -> Any:
        if not isinstance(given, dict) or None not in given.values():
            return given
        return {name: value for name, value in given.items() if value is not None or cls._has_to_be(name)}

    @classmethod
    def _has_to_be(cls, name: Any) -> bool:
        """Return whether a null key must reach validation, because it is required or not a field."""
        field = cls.model_fields.get(name)
        return field is None or field.is_required()
