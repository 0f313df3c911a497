"""Add a hit of the search to an offer."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from wizard.flow.sizing import Sizer
from wizard.model.inputs.offer_terms import Billing
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue, Ups
from wizard.model.values.exchange import MissingRate, MissingRateFault
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import add_position
from wizard.prices.price_lists.own_licences_and_ups import PickedPart, with_licence_or_ups
from wizard.prices.search.hits import Hit
from wizard.tables.columns.billing import billing_of, find_period


def ask_for_billing(hit: Hit) -> Text | None:
    """Return the question to answer before a hit is added, if its words leave open how often it is charged."""
    if hit.row is None or billing_of(hit.row.text) is not None:
        return None
    return Text("This row says “{period}”. How often is its price charged?", period=find_period(hit.row.text))


def pick_hit(project: Project, catalogue: Catalogue, hit: Hit, billing: Billing | None = None) -> Project:
    """Return the project with a copy of a hit as its last custom item. Later lists leave that item alone.

    ``billing`` is the answer to :func:`ask_for_billing`.

    Raises
    ------
    InputFault
        If the row cannot be read, or the hit lacks an exchange rate or a selling price.
    """
    if hit.row is not None and hit.row.problem is not None:
        raise InputFault(Text("This row cannot be used: {problem}", problem=hit.row.problem))
    if hit.lacks_rate:
        cause = Text("{text}", text=hit.number or hit.description)
        raise MissingRateFault.asking_for([MissingRate(hit.currency, catalogue.currency, cause)])
    if hit.price is None:
        raise InputFault(Text("This article has no selling price. Enter a margin for the offer, and add it again."))
    fields = {name: value for name, value in hit.fields.items() if value not in (None, "")}
    if billing is not None:
        fields["per"] = billing
    text = fields.pop("text", "")
    return add_position(project, text, **fields)


def project_with_hit_as_part(project: Project, sizer: Sizer, hit: Hit, on: date) -> Project | None:
    """Return the project that offers a hit as its Microsoft licence or UPS; None for an ordinary article.

    Save the catalogue of :func:`with_hit_as_part` before that project is sized.

    Raises
    ------
    InputFault
        If the design would not use that part. As a custom item, it would be charged beside the design's own.
    """
    picked = _as_part(sizer.catalogue, project, hit)
    if picked is None:
        return None
    design = replace(sizer, catalogue=picked.catalogue.on_sale).size(picked.project, on, depth="design").chosen
    if design is not None and any(line.part == picked.part_id for line in design.bill):
        return picked.project
    if isinstance(picked.catalogue.parts[picked.part_id], Ups):
        raise InputFault(Text("This UPS is too small for the design. Choose a larger one."))
    raise InputFault(
        Text("The design does not buy this licence. The customer has enough, or a binding offer has another one.")
    )


def with_hit_as_part(catalogue: Catalogue, project: Project, hit: Hit) -> Catalogue:
    """Return the catalogue in which a hit is a project's Microsoft licence or UPS."""
    picked = _as_part(catalogue, project, hit)
    return catalogue if picked is None else picked.catalogue


def _as_part(catalogue: Catalogue, project: Project, hit: Hit) -> PickedPart | None:
    if hit.row is None or hit.stored is None or hit.lacks_rate or hit.price is None:
        return None
    source = hit.stored.source
    # The price is as old as its list, not as the day on which it is picked.
    mapping = hit.stored.mapping.model_copy(update={"valid_until": source.valid_until})
    return with_licence_or_ups(hit.row, mapping, catalogue, project, source.imported_on, file=source.file)
