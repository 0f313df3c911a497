"""The values of ``--set``: read by the type of their field, and written for a hint."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterator
from datetime import date
from decimal import Decimal

from wizard.model.inputs.project import Project
from wizard.model.values.numerals import parse_numbers
from wizard.persistence.project_changes import types_of_path
from wizard.persistence.projects import plain_project

_VM_MEMORY = re.compile(r"workload\.groups\.\d+\.(measured\.)?memory")
_DECIMAL_UNIT = re.compile(r"([MGT])B\s*$", re.IGNORECASE)


def read_value(path: str, text: str) -> object:
    """Return a value as a project file would hold it. What is unreadable stays text, for validation to report.

    Examples
    --------
    >>> read_value("customer.name", "5"), read_value("workload.years", "5"), read_value("workload.years", "")
    ('5', 5, None)
    """
    types = types_of_path(path)
    if types == [str]:
        return text or None
    if text in ("", "null"):
        return None
    if _VM_MEMORY.fullmatch(path):
        # As in the window: whoever gives a VM "16 GB" means 16 GiB.
        text = _DECIMAL_UNIT.sub(r"\1iB", text)
    is_ambiguous = len(parse_numbers(text)) > 1
    if is_ambiguous or Decimal in types or date in types:
        return text
    try:
        return json.loads(text)
    except ValueError, RecursionError:
        return text


def set_flags(before: Project, after: Project) -> str:
    """Return the ``--set`` flags that make one project of another."""
    old = plain_project(before)
    # An answer closes its open question by itself.
    new = plain_project(after.model_copy(update={"unknown": before.unknown}))
    return " ".join(f"--set {shlex.quote(assignment)}" for assignment in _assignments((), old, new))


def _assignments(names: tuple[str, ...], old: object, new: object) -> Iterator[str]:
    if old == new:
        return
    path = ".".join(names)
    if isinstance(new, dict):
        old_fields = old if isinstance(old, dict) else {}
        for name in old_fields | new:
            yield from _assignments((*names, name), old_fields.get(name), new.get(name))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for row, entry in enumerate(new):
            yield from _assignments((*names, str(row)), old[row], entry)
    elif new is None or isinstance(new, str):
        yield f"{path}={new or ''}"
    else:
        yield f"{path}={json.dumps(new, ensure_ascii=False, separators=(',', ':'))}"
