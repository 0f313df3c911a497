"""The record of what a draft showed, as a field beside those of its project."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from copy import deepcopy
from typing import Any, Final

from pydantic import ValidationError

from wizard.model.inputs.shown_design import ShownDesign
from wizard.persistence.versions import content_version

SHOWN_FIELD: Final = "shown"
SHOWN_SCHEMA: Final = {
    "description": "The design that a draft showed when it was saved. The program writes it, and ignores it once "
    "anything else has changed the file."
}
_DIGEST_FIELD: Final = "digest"


def with_record(project_fields: dict[str, Any], record: dict[str, Any]) -> dict[str, Any]:
    """Return a project's fields with a record that is valid only for exactly these."""
    return {**project_fields, SHOWN_FIELD: {_DIGEST_FIELD: _digest(project_fields, record), **record}}


def take_record(fields: dict[str, Any]) -> ShownDesign | None:
    """Remove the record from a file's fields and return it; None if it is damaged, or the project was edited since."""
    record = fields.pop(SHOWN_FIELD, None)
    if not isinstance(record, dict):
        return None
    stored_digest = record.pop(_DIGEST_FIELD, None)
    try:
        if stored_digest != _digest(fields, record):
            return None
        return ShownDesign.model_validate(record)
    except ValidationError, ValueError, RecursionError:
        return None


@contextmanager
def editing_with_record(fields: dict[str, Any]) -> Iterator[None]:
    """Keep a valid record valid through a change to a file's fields that affects no design."""
    is_valid = SHOWN_FIELD in fields and take_record(deepcopy(fields)) is not None
    yield
    if is_valid:
        record = fields.pop(SHOWN_FIELD)
        del record[_DIGEST_FIELD]
        fields.update(with_record(fields, record))


def _digest(project_fields: dict[str, Any], record: dict[str, Any]) -> str:
    return content_version(json.dumps([project_fields, record], sort_keys=True).encode())
