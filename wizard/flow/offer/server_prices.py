"""Enter one price or cost for a whole server. It is divided among the parts, so that it follows a hardware change."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from wizard.flow.offer.positions import change_edit, change_position, position_terms
from wizard.model.inputs.offer_terms import ServerAmount, SizedEdit
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import OfferLine
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class ServerPart:
    """A part of a server with its quantity in each, and its current unit amount."""

    line: OfferLine
    count: Decimal
    amount: Decimal


def enter_server_amount(
    project: Project, parts: Sequence[ServerPart], field: ServerAmount, amount: Decimal | None, on: date
) -> Project:
    """Give one server an exact price or cost; None removes the shares of an earlier one.

    The shares are in proportion to the current amounts. An amount that was typed for a part stays, unless the others
    cannot make up the rest.

    Raises
    ------
    InputFault
        If the amount is negative, or no part occurs once in each server to take the rounding.
    """
    if amount is None:
        shared = (part for part in parts if field in _divided(project, part.line))
        for part in shared:
            project = _with_share(project, part.line, field, None, on)
        return project
    if amount < 0:
        raise InputFault(Text("The price of a server cannot be negative."))
    free = [part for part in parts if not _is_typed(project, part.line, field)]
    rest = amount - _total([part for part in parts if part not in free])
    if rest < 0 or not any(part.count == 1 for part in free):
        free = list(parts)
        rest = amount
    for part, share in zip(free, _shares(free, rest), strict=True):
        project = _with_share(project, part.line, field, share, on)
    return project


def _total(parts: Sequence[ServerPart]) -> Decimal:
    return sum((part.count * part.amount for part in parts), ZERO)


def _shares(parts: Sequence[ServerPart], amount: Decimal) -> list[Decimal]:
    """Return unit amounts that add up to ``amount``. The first single part, usually the chassis, takes the cents."""
    if (single := next((number for number, part in enumerate(parts) if part.count == 1), None)) is None:
        raise InputFault(Text("Enter the prices of these parts one by one."))
    before = _total(parts)
    shares = [(part.amount * amount / before).quantize(ZERO, "ROUND_DOWN") if before else ZERO for part in parts]
    shares[single] += amount - sum((part.count * share for part, share in zip(parts, shares, strict=True)), ZERO)
    return list(map(to_cents, shares))


def _divided(project: Project, line: OfferLine) -> tuple[ServerAmount, ...]:
    terms = position_terms(project, line)
    return terms.divided if isinstance(terms, SizedEdit) else ()


def _is_typed(project: Project, line: OfferLine, field: ServerAmount) -> bool:
    return getattr(position_terms(project, line), field) is not None and field not in _divided(project, line)


def _with_share(project: Project, line: OfferLine, field: ServerAmount, share: Decimal | None, on: date) -> Project:
    """Store a share under the line's own key, because other servers may have the same part."""
    if line.own:
        return change_position(project, line, **{field: share})
    terms = position_terms(project, line).model_copy(update={field: share})
    divided = {*_divided(project, line), field} - ({field} if share is None else set())
    changes: dict[str, object] = {field: share, "divided": tuple(sorted(divided)) or None}
    changes["price_date"] = on if isinstance(terms, SizedEdit) and terms.has_price else None
    if terms.valid_until is not None and terms.valid_until < on:
        changes["valid_until"] = None
    return change_edit(project, line.key, **changes)
