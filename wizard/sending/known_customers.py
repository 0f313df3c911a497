"""Propose a customer from the seller's other projects."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final

from wizard.model.inputs.project import Customer, Project
from wizard.persistence.project_folders import ProjectSummary

_MIN_LETTERS: Final = 2
_MAX_PROPOSALS: Final = 5
_COPIED_FIELDS: Final = ("address", "contact", "number", "tax_number", "country")
"""The reference and the delivery address belong to one deal."""


def find_known_customers(summaries: Iterable[ProjectSummary], typed: str) -> list[ProjectSummary]:
    """Return one project of each customer whose name has a word that begins so. The newest file must come first."""
    start = _simplified(typed)
    if len(start) < _MIN_LETTERS:
        return []
    pattern = re.compile(rf"(?<!\w){re.escape(start)}")
    found: dict[tuple[str, str], ProjectSummary] = {}
    for summary in summaries:
        name = _simplified(summary.customer.name)
        if pattern.search(name):
            found.setdefault((name, _simplified(summary.customer.address)), summary)
            if len(found) == _MAX_PROPOSALS:
                break
    return list(found.values())


def _simplified(text: str) -> str:
    return " ".join(text.casefold().split())


def with_known_customer(project: Project, known: Customer) -> Project:
    """Return the project with a customer's name and language, and with their details in the empty fields."""
    details = {name: getattr(known, name) for name in _COPIED_FIELDS if not getattr(project.customer, name)}
    customer = project.customer.model_copy(update={"name": known.name, "language": known.language, **details})
    return project.model_copy(update={"customer": customer})
