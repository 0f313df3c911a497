"""Edits of the customer's subscriptions. Each stores which rows are renewed, so that no later day changes the offer."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, Final

from wizard.model.inputs.answers import validated_copy, with_answer, with_answers
from wizard.model.inputs.held_subscriptions import Held, HeldContract, HeldSubscriptions, count_keys
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.project.planning_rules import project_rules
from wizard.project.renewals import with_renewals_decided

SUBSCRIPTIONS_PATH: Final = "existing.subscriptions"
CONTRACTS_PATH: Final = "existing.contracts"
RENEWAL_ONLY_PATH: Final = "existing.renewal_only"


def asks_for_subscriptions(project: Project) -> bool:
    """Return whether the customer is known to use Proxmox's products."""
    existing = project.existing
    has_answer = bool(subscription_rows(project) or existing.contracts) or existing.renewal_only
    return has_answer or existing.runs_proxmox or existing.configuration is not None


def subscription_rows(project: Project) -> tuple[HeldSubscriptions, ...]:
    """Return the rows to show. A level that is stored without a row becomes one without a due date."""
    existing = project.existing
    if existing.subscription is None or count_keys(existing.subscriptions, "pve"):
        return existing.subscriptions
    nodes = sum(server.count for server in existing.servers)
    sockets = max((server.sockets or 1 for server in existing.servers), default=1)
    # Not validated: a server's figures may exceed the limits of a row, which its first edit then reports.
    row = HeldSubscriptions.model_construct(level=existing.subscription, count=nodes or 1, sockets=sockets)
    return (row, *existing.subscriptions)


def with_subscription_row(project: Project, values: Mapping[str, Any], row: int, on: date) -> Project:
    """Return the project with a changed or added row. A new due date decides anew whether it is renewed."""
    rows = list(subscription_rows(project))
    stated = {key: value for key, value in values.items() if value is not None}
    if stated.get("product", "pve") != "pve":
        stated.pop("sockets", None)
    if row < len(rows) and rows[row].due == stated.get("due"):
        stated |= {"renew": rows[row].renew, "assumed": rows[row].assumed}
    rows[row : row + 1] = [HeldSubscriptions.model_validate(stated)]
    return _with_rows(project, rows, on)


def without_subscription_row(project: Project, row: int, on: date) -> Project:
    """Return the project without a row."""
    rows = subscription_rows(project)
    return _with_rows(project, (*rows[:row], *rows[row + 1 :]), on)


def with_row_renewed(project: Project, is_renewed: bool, row: int, on: date) -> Project:
    """Return the project with a row ticked or unticked.

    Raises
    ------
    InputFault
        If an offer that only renews would be left empty.
    """
    rows = list(subscription_rows(project))
    rows[row] = rows[row].model_copy(update={"renew": is_renewed})
    _require_renewal(project, Held(tuple(rows), project.existing.contracts))
    return _with_rows(project, rows, on)


def with_contract_renewed(project: Project, is_renewed: bool, row: int) -> Project:
    """Return the project with a contract ticked or unticked; see :func:`with_row_renewed`."""
    rows = list(project.existing.contracts)
    rows[row] = rows[row].model_copy(update={"renew": is_renewed})
    _require_renewal(project, Held(project.existing.subscriptions, tuple(rows)))
    return with_answer(project, CONTRACTS_PATH, tuple(rows))


def with_contract_due(project: Project, due: date | None, row: int, on: date) -> Project:
    """Return the project with a contract's real due date, which decides anew whether it is renewed."""
    rows = list(project.existing.contracts)
    if due == rows[row].due:
        return project
    rows[row] = validated_copy(rows[row], due=due, assumed=False, renew=None)
    return with_renewals_decided(with_answer(project, CONTRACTS_PATH, tuple(rows)), on)


def _require_renewal(project: Project, held: Held) -> None:
    if project.existing.renewal_only and not held.has_renewal:
        raise InputFault(Text("Tick another row first."))


def with_renewal_only(project: Project, is_renewal_only: bool, on: date) -> Project:
    """Return the project that offers only the renewal, or everything again."""
    answers: dict[str, object] = {RENEWAL_ONLY_PATH: is_renewal_only}
    held = project.existing.held
    rules = project_rules(project)
    if not is_renewal_only and not any(row.renew and row.is_due(on, rules) for row in held.rows):
        # These rows were ticked only because a renewal cannot be empty. An extension must not sell them early.
        answers[SUBSCRIPTIONS_PATH] = tuple(map(_unticked, held.subscriptions))
        answers[CONTRACTS_PATH] = tuple(map(_unticked, held.contracts))
    return with_renewals_decided(with_answers(project, answers), on)


def _unticked[Row: (HeldSubscriptions, HeldContract)](row: Row) -> Row:
    return row.model_copy(update={"renew": False}) if row.renew else row


def _with_rows(project: Project, rows: Sequence[HeldSubscriptions], on: date) -> Project:
    changed = with_answers(project, {SUBSCRIPTIONS_PATH: tuple(rows), "existing.subscription": None})
    return with_renewals_decided(changed, on)
