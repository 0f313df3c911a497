"""Enter the values of ``--set`` with the functions that the window's fields call."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from wizard.choices.current_setup.choices import with_basis, with_usage_answers
from wizard.choices.edits import EditContext
from wizard.cli.field_values import read_value
from wizard.model.inputs.answers import get_answer
from wizard.model.inputs.project import PROJECT_FORMAT, Project
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Language
from wizard.offer.currency import change_currency
from wizard.offer.editing.target_price import with_discount
from wizard.persistence.project_changes import change_project
from wizard.prices.quotes.supplier_quote import with_offer_margin, with_offer_markup
from wizard.project.defaults import RETENTION_PREFIX, add_assumed_retention
from wizard.project.witness import WITNESS_HOSTS, with_witness_host

_TERMS = {
    "offer.discount_percent": with_discount,
    "offer.margin_percent": with_offer_margin,
    "offer.markup_percent": with_offer_markup,
}
_USAGE_PATHS = ("workload.shrink_memory", "workload.reserve_percent")
_BASIS_PATH = "workload.size_by"
_CURRENCY_PATH = "offer.currency"
_PATHS_WITH_FUNCTION = frozenset((*_TERMS, *_USAGE_PATHS, *WITNESS_HOSTS))


def with_entered_fields(project: Project, fields: Mapping[str, str], rules: Rulebook, context: EditContext) -> Project:
    """Return the project with the values that are given as text, by path.

    Raises
    ------
    InputFault
        If a path or a value is invalid.
    """
    changes = {path: read_value(path, text) for path, text in fields.items()}
    if any(path.startswith(RETENTION_PREFIX) and value is not None for path, value in changes.items()):
        changes = dict(add_assumed_retention(project, rules, changes))
    # These come first, so that the other values are in the new currency, and can refine the new basis.
    project = _with_currency(project, changes, context.currency)
    if changes.get(_BASIS_PATH) is not None:
        basis = change_project(project, {_BASIS_PATH: changes[_BASIS_PATH]}).workload.size_by
        project = with_basis(project, context.language, basis)
    with_function = {path: value for path, value in changes.items() if path in _PATHS_WITH_FUNCTION}
    project = change_project(project, {path: value for path, value in changes.items() if path not in with_function})
    if not with_function:
        return project
    # On an empty project, the values are checked against each other, but not against those that they replace.
    checked = change_project(Project(format=PROJECT_FORMAT), with_function)
    for path, value in with_function.items():
        project = _with_value(project, path, None if value is None else get_answer(checked, path), context.language)
    return change_project(project, with_function)


def _with_currency(project: Project, changes: Mapping[str, object], catalogue_currency: str) -> Project:
    """Return the project with its entered amounts converted, if the offer gets another currency or rate."""
    stated = {path: value for path, value in changes.items() if path.startswith(_CURRENCY_PATH)}
    if not stated:
        return project
    return change_currency(project, change_project(project, stated).offer.currency, catalogue_currency)


def _with_value(project: Project, path: str, value: Any, language: Language) -> Project:
    if path in _TERMS:
        return _TERMS[path](project, value)
    if path in _USAGE_PATHS:
        return with_usage_answers(project, language, **{path.removeprefix("workload."): value})
    return with_witness_host(project, path) if value else project
