"""The licences in and beside the offer, and the part of them that staying would buy too."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Literal

from wizard.model.inputs.licence_moves import licence_move
from wizard.model.inputs.licences import Product
from wizard.model.inputs.offer_terms import LICENCE_HEADING
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text
from wizard.offer.business_case.hardware import EARLY_SHARE
from wizard.offer.business_case.inputs import CaseInputs
from wizard.offer.business_case.schedule import RowPlan, once, yearly


def licence_lines(inputs: CaseInputs) -> Iterator[RowPlan]:
    """Yield the licences to buy. Only those for cores beyond today's are a cost of moving alone.

    Licences that do not move are bought with new hardware on both sides, so for today's cores they are only early.
    """
    offer = inputs.offer
    licences = offer.project.licences
    if not licences.in_offer:  # The offer then has only those that were added by hand.
        payments = [once("licences_once"), yearly("licences_year")]
        yield RowPlan("licences", Text("Licences"), moving=payments, note=Text("As offered"))
    for per in ("once", "year"):
        amounts = list(_licence_amounts(offer, per))
        total = sum((net for _, net in amounts), ZERO)
        additional = sum((net * _additional_share(inputs, product) for product, net in amounts), ZERO)
        for name, net in ((f"microsoft_{per}", additional), (f"early_licences_{per}", total - additional)):
            if net and licences.in_offer:
                inputs.set_sold(name, net)
            elif net:
                inputs.set(name, None, to_cents(net))
    staying = [once(f"early_licences_once * (1 - {EARLY_SHARE})"), yearly("early_licences_year", "refresh_month + 1")]
    moving = [
        once("microsoft_once"),
        yearly("microsoft_year"),
        once("early_licences_once"),
        yearly("early_licences_year"),
    ]
    yield RowPlan(
        "microsoft", Text("Microsoft licences"), staying, moving, join_texts(_describe_licences(inputs), "; ")
    )


def _describe_licences(inputs: CaseInputs) -> Iterator[Text]:
    yield Text("As offered") if inputs.offer.project.licences.in_offer else Text("Not part of this offer")
    if additional := _describe_amounts(inputs, "microsoft"):
        yield Text("{amounts} for cores beyond today’s", amounts=additional)
    if equal := _describe_amounts(inputs, "early_licences"):
        text = Text("{amounts} for licences that staying would buy {n:month|months} later")
        wait_months = inputs.whole("refresh_month")
        if not wait_months:
            text = Text("{amounts} for licences that staying needs too")
        yield text.filled(amounts=equal, n=wait_months)


def _licence_amounts(offer: Offer, per: Literal["once", "year"]) -> Iterator[tuple[Product | None, Decimal]]:
    """Yield each licence in or beside the offer with its product, which is None for one that was added by hand."""
    for item in offer.design.licences_to_buy:
        if item.per == per:
            yield _product_of_part(item.part), item.net
    lines = [line for line in offer.lines if line.group == LICENCE_HEADING and line.counted and line.per == per]
    before_discounts = sum((line.net for line in lines), ZERO)
    if offer.project.licences.in_offer and before_discounts:
        paid_share = offer.shared(per)[LICENCE_HEADING] / before_discounts
        for line in lines:
            yield None if line.own else _product_of_part(line.part), line.net * paid_share


def _product_of_part(part: str) -> Product:
    return "windows" if part.startswith("windows") else "sql"


def _additional_share(inputs: CaseInputs, product: Product | None) -> Decimal:
    """Return the share of a product's licences to buy that is for cores beyond today's."""
    project = inputs.offer.project
    if product is None or licence_move(project, product) != "no":
        return Decimal(1)
    if any(cores for name, cores in project.licences.owned if name.startswith(product)):
        return Decimal(1)
    today = sum(cluster.cores for cluster in inputs.clusters if cluster.target != "exclude")
    offered = sum(nodes.count * nodes.cores for nodes in inputs.offer.design.active_nodes)
    # SQL Server is licensed for each VM unless the user says otherwise, and the VMs do not change.
    is_per_vm = product == "sql" and project.licences.sql_enterprise == "per-vm"
    if is_per_vm or not today or offered <= today:
        return ZERO
    return 1 - Decimal(today) / offered


def _describe_amounts(inputs: CaseInputs, name: str) -> Text | None:
    one_off = inputs.rounded(f"{name}_once")
    per_year = inputs.rounded(f"{name}_year")
    parts = []
    if one_off:
        parts.append(Text("{amount:number} once", amount=one_off))
    if per_year:
        parts.append(Text("{amount:number} a year", amount=per_year))
    return join_with_and(parts) if parts else None
