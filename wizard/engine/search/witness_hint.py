"""Suggest a witness at a third site when two sites must survive the loss of one."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.bill.pricing import OfferPrices
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.sites import joinable_rooms
from wizard.engine.search.ranking import rank_key
from wizard.engine.search.topologies import size_fleet, size_topology
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.model.inputs.project import Site
from wizard.model.parts.topology import ROOM_COUNTS
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.conversion import unrated_lines
from wizard.model.values.text import Text


def size_with_witness(context: Context, backup: BackupPlan | None) -> JudgedTopology | None:
    """Return the best cluster across both sites that a witness site would enable, if the project lacks one."""
    answers = context.answers
    if answers.witnesses or not answers.survive_site_loss or len(answers.sites) < 2:
        return None
    witness_answers = replace(answers, witnesses=(Site(name="", role="witness"),))
    cache = SearchCache(replace(context, answers=witness_answers))
    sized = [size_topology(kind, cache, backup) for kind in TOPOLOGY_SPECS if ROOM_COUNTS.get(kind.id) == 2]
    if len(joinable_rooms(answers)) == 2:
        sized.append(size_fleet(cache, backup, has_failover=True))
    return min((topology for topology in sized if topology.design is not None), key=rank_key, default=None)


def append_witness_hint(
    recommendation: Text, spanning: JudgedTopology | None, prices: OfferPrices | None = None
) -> Text:
    """Append the benefit of a witness, if one would help.

    With ``prices``, the hint has the price of that design. It lacks the offer's services, so it is only for the seller.
    """
    if spanning is None or spanning.design is None:
        return recommendation
    design = spanning.design if prices is None else prices.reprice_design(spanning.design)
    # Purchase prices are never revealed.
    if prices is None or any(line.at_cost for line in design.bill) or unrated_lines(design):
        return Text(
            "{why} Adding a third location with one small machine as the witness allows one cluster across both sites: "
            "if a site is lost, its VMs then restart automatically at the other site.",
            why=recommendation,
        )
    return Text(
        "{why} Adding a third location with one small machine as the witness allows one cluster across both sites for "
        "{price:estimate} {currency}: if a site is lost, its VMs then restart automatically at the other site.",
        why=recommendation,
        price=design.price.total_net,
        currency=prices.offer_currency,
    )
