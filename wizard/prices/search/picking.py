"""Add a hit of the search to an offer."""

from __future__ import annotations

from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue
from wizard.model.values.exchange import MissingRate, MissingRateFault
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import add_position
from wizard.prices.search.hits import Hit


def pick_hit(project: Project, catalogue: Catalogue, hit: Hit) -> Project:
    """Return the project with a copy of a hit as its last custom item. Later lists leave that item alone.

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
    text = fields.pop("text", "")
    return add_position(project, text, **fields)
