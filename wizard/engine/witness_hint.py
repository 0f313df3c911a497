"""Suggest a witness at a third site when two sites must survive the loss of one."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.backup.extras import BackupPlan
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.context import Context
from wizard.engine.pricing import OfferPrices
from wizard.engine.sizing import size
from wizard.engine.topologies.stretch import STRETCH
from wizard.model.assessment import JudgedTopology
from wizard.model.project import Site
from wizard.model.text import Text


def with_witness(context: Context, backup: BackupPlan | None) -> JudgedTopology | None:
    """Return the stretch cluster that a witness site would enable, if the project needs but lacks one."""
    answers = context.answers
    if answers.witnesses or not answers.survive_site_loss or len(answers.sites) < 2:
        return None
    there = replace(answers, witnesses=(Site(name="", role="witness"),))
    found = size(STRETCH, Workshop(replace(context, answers=there)), backup)
    return None if found.design is None else found


def third_place(why: Text, found: JudgedTopology | None, prices: OfferPrices) -> Text:
    """Append the benefit and price of a witness to the recommendation, if a witness would help."""
    if found is None or found.design is None:
        return why
    design = prices.design(found.design)
    if any(line.at_cost for line in design.bill):  # never reveal purchase prices
        return Text(
            "{why} Adding a third location with one small machine as the witness creates a stretch cluster: if a site "
            "is lost, its VMs then restart automatically at the other site.",
            why=why,
        )
    return Text(
        "{why} Adding a third location with one small machine as the witness creates a stretch cluster for "
        "{price:money} {currency}: if a site is lost, its VMs then restart automatically at the other site.",
        why=why,
        price=design.price.total_net,
        currency=prices.code,
    )
