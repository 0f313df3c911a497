"""A new field that a project does not use leaves its fingerprint, and so a draft's offer number, unchanged."""

from operator import not_
from pathlib import Path
from typing import get_args

from pydantic import BaseModel, Field

from wizard.engine.revisions.fingerprint import UNCOVERED_FIELDS
from wizard.model.inputs.project import Preferences, Project

ALWAYS_WRITTEN = Path(__file__).parent / "data" / "always_written_fields.txt"
"""The fields whose defaults have always been part of the fingerprint. Never add to it."""


def models_in(annotation):
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for argument in get_args(annotation):
        yield from models_in(argument)


def written_defaults(root):
    """Return a line for each model below ``root``, with the fields that its JSON has even if they are not used."""
    lines = {}
    pending = [root]
    while pending:
        model = pending.pop()
        if model in lines:
            continue
        written = []
        for name, field in model.model_fields.items():
            if field.exclude or (model is Project and name in UNCOVERED_FIELDS):
                continue
            pending += models_in(field.annotation)
            if field.is_required():
                continue
            if field.exclude_if is None or not field.exclude_if(field.get_default(call_default_factory=True)):
                written.append(name)
        lines[model] = f"{model.__name__}: {' '.join(written)}" if written else ""
    return sorted(filter(None, lines.values()))


def test_no_further_default_is_part_of_the_fingerprint():
    hint = "declare a new field as Field(default=..., exclude_if=not_)"
    assert written_defaults(Project) == ALWAYS_WRITTEN.read_text(encoding="utf-8").splitlines(), hint


def test_a_field_without_exclude_if_is_found():
    class Extended(Preferences):
        careless: int | None = None
        careful: int | None = Field(default=None, exclude_if=not_)

    names = " ".join(written_defaults(Extended)).split()
    assert ("careless" in names, "careful" in names) == (True, False)
