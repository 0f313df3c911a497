"""Drafts as the window saves them, and the catalogues with which they are opened again."""

from functools import cache

from tests.support.changing_prices import BUNDLED, with_own_prices, with_prices
from tests.support.deals import deal_of
from wizard.flow.drafts.record import record_design, with_recorded_trade_offs
from wizard.model.labels.pin_table import main_nodes
from wizard.persistence.projects import write_project


@cache
def small_deal():
    """Return a deal that no test may change."""
    return deal_of(24)


def record_of(deal):
    return record_design(deal.project, deal.assessment)


def save_draft(deal, path):
    shown = record_of(deal)
    write_project(with_recorded_trade_offs(deal.project, shown), path, shown=shown)
    return path


def nodes_of(design):
    return main_nodes(design.configuration.clusters[0])


def with_dearer_processor(deal, surcharge):
    """Return the bundled catalogue in which the deal's processor costs an amount more."""
    cpu = BUNDLED.parts[nodes_of(deal.design).cpus.part.id]
    return with_prices(BUNDLED, {cpu.id: 100 * (cpu.price.net + surcharge) / cpu.price.net})


def with_other_own_processors(deal):
    """Return the catalogue of a seller who lists, instead of the deal's processor, an equal one at 1 % more."""
    offered = BUNDLED.parts[nodes_of(deal.design).cpus.part.id]
    twin = offered.model_copy(update={"id": "twin", "name": "Twin processor"})
    catalogue = with_prices(BUNDLED.model_copy(update={"cpus": (*BUNDLED.cpus, twin)}), {"twin": 101})
    servers = [server for server in BUNDLED.platforms if not server.maker_only]
    listed = {part.id for part in (*servers, *catalogue.cpus, *BUNDLED.memory, *BUNDLED.drives)}
    listed -= {offered.id}
    return with_own_prices(catalogue, lambda part: 100 if part.id in listed else None)
