"""CPU time of articles, renewals, changes by hand, the reuse card and the part lists, at two sizes of a deal."""

from contextlib import contextmanager
from time import process_time

import pytest

from tests.benchmarks.checkouts import ROOT, command_seconds
from tests.benchmarks.exports import write_export
from tests.benchmarks.scale import scaled
from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of
from tests.support.inventory.imported_projects import draft_project
from tests.support.renewals import NODE_KEYS, renewal_project
from wizard.api import write_project
from wizard.choices.configurator.part_lists import PartList
from wizard.choices.configurator.row_prices import price_parts
from wizard.choices.configurator.rows import design_values
from wizard.choices.current_setup.array_outlook import clusters_to_decide
from wizard.choices.current_setup.prices import today_prices
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.inventory.importing import read_inventory
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.parametrize("factor", scaled([1, 10], [1]))


@contextmanager
def timed(name, factor):
    started = process_time()
    yield
    print(f"\n{name}, {factor} × the usual size: {process_time() - started:.3f} s")


def time_quote(name, factor, project, folder):
    write_project(project, folder / "deal.rackwright")
    seconds = command_seconds(ROOT, folder, "quote", folder / "deal.rackwright", "--out", folder / "offer")
    print(f"\nquote with {name}, {factor} × the usual size: {seconds:.2f} s")
    assert list((folder / "offer").glob("*.pdf"))


def test_articles_that_follow_the_design(factor, tmp_path):
    follows = {"basis": "vm", "pack": 10}
    items = [{"id": f"a{n}", "text": f"Article {n}", "unit_net": 90 + n, "follows": follows} for n in range(8 * factor)]
    deal = deal_of(45, offer__positions=items)
    with timed("An edit with 8 articles", factor):
        deal.answer({"workload.groups.0.count": 57 + factor})
    time_quote("8 articles", factor, deal.project, tmp_path)


def test_a_renewal(factor, tmp_path):
    rows = [NODE_KEYS | {"due": f"2027-{3 + n % 9:02}-{1 + n % 28:02}"} for n in range(3 * factor)]
    deal = Deal(renewal_project(*rows, renewal_only=True))
    with timed("An edit of a renewal with 3 due dates", factor):
        deal.answer({"existing.subscriptions.0.count": 4})
    time_quote("3 due dates", factor, deal.project, tmp_path)


def test_changes_by_hand_and_the_part_lists(factor):
    deal = deal_of(45 * factor).plus("nodes_per_site").plus("memory_per_node").plus("drives_per_node")
    with timed("An edit with three changes by hand, 45 VMs", factor):
        deal.answer({"workload.growth_percent_per_year": 3})
    with timed("Another manufacturer for them", factor):
        deal.choose_manufacturer("HPE")
    with timed("An edit after that", factor):
        deal.answer({"workload.growth_percent_per_year": 4})
    cluster = ClusterEdit.of(deal.hardware, 0, SIZER.change_context(deal.project, DAY))
    for kind in ("cpu", "drive", "platform"):
        with timed(f"The list “{kind}” with its prices", factor):
            parts = PartList(SIZER.offered(deal.project, kind), cluster, SIZER.catalogue, "HPE")
            listed = [part.id for part in parts.shortlist(design_values(deal.design)[kind])]
            assert len(list(price_parts(deal.pricer, deal.editor(), kind, listed))) == len(listed)


def test_the_reuse_card(factor, tmp_path):
    export = write_export(tmp_path / "export.xlsx", scaled(70, 12) * factor, 4 * factor)
    project = Deal(draft_project(read_inventory([export]))).project
    prices = today_prices(project, SIZER.size, DAY, ENGLISH, clusters_to_decide(project)[0])
    with timed("The first price of Hardware reuse, 4 hosts", factor):
        next(prices)
    with timed("All other prices of Current setup", factor):
        *_, last = prices
    assert last.answers
