"""Laws of sizing with a seller's own prices, for lists from one row to a whole range.

A. One more row raises the total, once the supplier has priced the rest, by at most 20 %; a server's row by 35 %.
B. Cheaper parts without a server raise a total by no more than the rulebook's margin.
C. Economy costs no more than Standard, and Standard no more than Performance, unless the higher standard
   uses an example where the lower one has only own parts. Without own servers, the difference is then
   within the margin.
D. No working server or module is given up if a cheaper design keeps it.
E. If nodes are bought and none is the seller's server, Design says so. Every price in that line comes true.
F. A proposed design is billed and checked as if its hardware had been kept, so no example price passes as an own one.
G. If a list has the equal of an example part, the seller's is used.
H. An example server is generic or from one of the seller's manufacturers.
"""

from decimal import Decimal
from fractions import Fraction
from itertools import pairwise

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal
from tests.support.prices.own_lists import (
    BUNDLED,
    CHF_PER_EUR,
    DEAL_KINDS,
    Supplier,
    sizer_listing,
    some_options,
    some_project,
    some_servers,
    whole_range,
)
from tests.support.property_runs import example_count
from wizard.choices.configurator.keeping import keeping_design
from wizard.choices.design.example_line import example_lines
from wizard.model.inputs.answers import with_answer
from wizard.model.parts.catalogue import Platform
from wizard.model.parts.new_servers import new_servers

pytestmark = [pytest.mark.slow, pytest.mark.thinned]
SEEDS = range(example_count(8))
MARGIN = SIZER.rulebook("choice.own_part_margin")
MAIN_LISTS = ("platforms", "cpus", "memory", "drives")
LISTS = {
    "options": some_options,
    "servers": some_servers,
    "both": lambda seed: (*some_servers(seed), *some_options(seed)),
    "range": whole_range,
}


def sized(project, sizer, **options):
    return sizer.size(project, DAY, depth="design", **options)


def currency_of(seed):
    return "CHF" if seed % 3 == 1 else "EUR"


def kinds_with_examples(design):
    """Return the kinds of main parts in which the nodes have an example."""
    examples = {line.part for line in design.bill if line.price_indicative and line.group == "nodes"}
    return {name for name in MAIN_LISTS if any(part.id in examples for part in BUNDLED.groups[name])}


def kept_hardware(design):
    """Return the servers that stay, and then the modules; in a comparison, more is better."""
    replaced = sum(group.count * group.replaced_modules for group in design.configuration.server_groups())
    return design.retained_nodes, -replaced


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", DEAL_KINDS)
def test_cheaper_parts_raise_a_total_by_at_most_the_margin(kind, seed):
    project = some_project(kind, seed)
    currency = currency_of(seed)
    before = sized(project, SIZER).offer_total_net * (CHF_PER_EUR if currency == "CHF" else Decimal(1))
    after = sized(project, sizer_listing(some_options(seed), currency=currency)).offer_total_net
    assert Fraction(after) <= Fraction(before) * (1 + MARGIN)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("listed", LISTS)
def test_a_higher_standard_costs_no_less(listed, seed):
    project = some_project(DEAL_KINDS[seed % len(DEAL_KINDS)], seed)
    sizer = sizer_listing(LISTS[listed](seed), currency=currency_of(seed))
    projects = (with_answer(project, "preferences.standard", name) for name in ("economy", "standard", "performance"))
    for lower, higher in pairwise(sized(variant, sizer) for variant in projects):
        if lower.offer_total_net > higher.offer_total_net:
            assert kinds_with_examples(higher.chosen) - kinds_with_examples(lower.chosen)
        if listed == "options":
            assert lower.offer_total_net <= Fraction(higher.offer_total_net) * (1 + MARGIN)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("listed", LISTS)
def test_working_hardware_stays_if_a_cheaper_design_keeps_it(listed, seed):
    project = some_project("extension", seed)
    sizer = sizer_listing(LISTS[listed](seed), currency=currency_of(seed))
    offered = sized(project, sizer)
    with_any_part = sized(project, sizer, admitted=BUNDLED.parts)
    if with_any_part.offer_total_net < offered.offer_total_net:
        assert kept_hardware(offered.chosen) >= kept_hardware(with_any_part.chosen)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", DEAL_KINDS)
def test_one_more_row_raises_the_priced_total_only_a_little(kind, seed):
    project = some_project(kind, seed)
    supplier = Supplier(seed)
    before = supplier.priced_total(sized(project, supplier.sizer(supplier.rows)))
    for row in supplier.further_rows():
        after = supplier.priced_total(sized(project, supplier.sizer((*supplier.rows, row))))
        bound = Decimal("1.35") if isinstance(BUNDLED.parts[row], Platform) else Decimal("1.2")
        assert after <= before * bound, row


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", ["new", "two-sites"])
def test_the_sellers_equal_of_an_example_is_used(kind, seed):
    project = some_project(kind, seed)
    usual = sized(project, SIZER).chosen
    needed = sorted({line.part for line in usual.bill if line.group != "subscriptions"} & BUNDLED.parts.keys())
    supplier = Supplier(seed, level=Decimal("1.6"))
    rows = tuple(dict.fromkeys((*needed, *supplier.rows)))
    design = sized(project, supplier.sizer(rows)).chosen
    examples = {line.part for line in design.bill if line.price_indicative}
    assert examples.isdisjoint(rows)
    hardware = [line for line in design.bill if line.group != "subscriptions" and not line.is_estimate]
    own_net = sum(line.net for line in hardware if not line.price_indicative)
    assert own_net >= Decimal("0.9") * sum(line.net for line in hardware)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", DEAL_KINDS)
def test_the_prices_in_designs_line_come_true(kind, seed):
    supplier = Supplier(seed)
    deal = Deal(some_project(kind, seed), supplier.sizer(supplier.rows))
    *_, line = example_lines(deal.pricer, deal.sizer)
    own = {server.id for server in deal.sizer.catalogue.platforms if server.price.is_own}
    nodes = bought_models(deal.design, "compute")
    if nodes and own and own.isdisjoint(nodes):
        assert line.server is not None
    for change in filter(None, (line.server and line.server.change, line.only_own, line.with_examples)):
        clicked = deal.sizer.size(change.project, DAY)
        assert clicked.offer_total_net == deal.total + change.difference_net
        if change.key == "own-server":
            assert own & {*bought_models(clicked.chosen, "compute"), *bought_models(clicked.chosen, "backup")}


def bought_models(design, role):
    return {servers.model.id for servers in new_servers(design.configuration) if servers.role == role}


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", ["new", "two-sites"])
def test_no_example_server_is_from_another_manufacturer(kind, seed):
    own = some_servers(seed)
    makers = {maker for server in own for maker in BUNDLED.parts[server].makers}
    design = sized(some_project(kind, seed), sizer_listing(own, "1.6")).chosen
    assert {maker for servers in new_servers(design.configuration) for maker in servers.model.makers} <= makers


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", ["new", "two-sites"])
@pytest.mark.parametrize("listed", ["servers", "range"])
def test_a_proposed_design_has_the_prices_and_checks_of_its_kept_hardware(listed, kind, seed):
    sizer = sizer_listing(LISTS[listed](seed), currency=currency_of(seed))
    project = some_project(kind, seed)
    proposed = sized(project, sizer)
    kept = sized(keeping_design(project, proposed), sizer)
    assert proposed.chosen.bill == kept.chosen.bill
    assert set(kept.chosen.findings) <= set(proposed.chosen.findings)
