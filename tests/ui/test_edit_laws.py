"""An edit has one rule: on seeded saved deals, the window and ``size --set`` give the same hardware and total.

The deals have changes by hand, choices, budgets, entered prices and sent revisions. Some were saved at other prices.
"""

import json
import random
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of, own_price_sizer
from tests.support.paths import ROOT
from tests.support.property_runs import example_count
from tests.support.ui.waiting import wait_while
from wizard import app
from wizard.choices.availability.failure_levels import price_level
from wizard.choices.current_setup.hardware_ways import reusable_clusters
from wizard.choices.current_setup.way_prices import way_change
from wizard.cli import main
from wizard.flow.drafts.record import record_design
from wizard.model.inputs.answers import with_answer
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.model.values.text import ENGLISH, Text
from wizard.offer.editing.target_price import with_discount
from wizard.persistence.projects import read_project_file, write_project
from wizard.prices.quotes.supplier_quote import with_offer_margin
from wizard.ui.state.session import Session

pytestmark = pytest.mark.slow

EARLIER_FILES = sorted((ROOT / "tests/data/releases/e61b7aa7").glob("changed-servers*"))
ACTIONS = (
    lambda deal, dice: deal.plus(dice.choice(["memory_per_node", "nodes_per_site"])),
    lambda deal, dice: deal.plus("memory_per_node").choose_manufacturer(dice.choice(["Dell", "HPE"])),
    lambda deal, _: deal.choose(price_level("takeover", deal.pricer)),
    lambda deal, dice: deal.enter_budget(int(deal.total * dice.randint(80, 110) / 100)),
    lambda deal, _: deal.propose_services(),
    lambda deal, _: deal.keep(),
    lambda deal, dice: deal.type_server_price(dice.randint(12, 30) * 1000),
    lambda deal, _: deal.send(),
)
SETTERS = {"offer.discount_percent": with_discount, "offer.margin_percent": with_offer_margin}
"""What the fields call that do more than set their value."""


@pytest.fixture
def session(qapp):
    session = Session(replace(app.build_services(), today=lambda: DAY, warm_up=lambda: None))
    session.set_plain(plain=False)
    yield session
    session.shut_down()


def open_file(session, path):
    project, shown = read_project_file(path)
    session.open(project, path, shown=shown)
    assert wait_while(lambda: session.busy)


def enter(session, path, value):
    setter = SETTERS.get(path, lambda project, value: with_answer(project, path, value))
    session.apply_change(setter(session.project, value), Text("Step"), path)
    assert wait_while(lambda: session.busy)


def seeded_edits(deal, dice):
    guests = deal.project.workload.groups[0].count
    others = [
        ("workload.groups.0.count", guests * dice.choice([50, 110, 150]) // 100),
        ("workload.growth_percent_per_year", dice.randint(3, 20)),
        ("availability.node_failures", 2),
        ("backup.offsite", "none"),
        ("preferences.subscription", "premium"),
        ("offer.discount_percent", Decimal(dice.randint(2, 9))),
        ("offer.margin_percent", Decimal(dice.randint(10, 30))),
    ]
    return [("budget.net", Decimal(int(deal.total * dice.randint(75, 130) / 100))), *dice.sample(others, 2)]


def outcome(assessment):
    return assessment["chosen"]["configuration"], assessment["chosen"]["price"]


@pytest.mark.parametrize("seed", range(example_count(14)))
def test_the_window_and_the_terminal_agree_on_every_edit(seed, session, tmp_path, capsys):
    dice = random.Random(seed)
    deal = deal_of(dice.randint(12, 45), sizer=own_price_sizer(1) if seed % 4 == 3 else SIZER)
    for action in dice.sample(ACTIONS, dice.randint(1, 4)):
        action(deal, dice)
    file = tmp_path / "deal.rackwright"
    write_project(deal.project_to_edit, file, shown=record_design(deal.project, deal.assessment))
    for path, value in seeded_edits(deal, dice):
        open_file(session, file)
        enter(session, path, value)
        in_window = ASSESSMENT_ADAPTER.dump_python(session.assessment, mode="json", context={"language": ENGLISH})
        edited = tmp_path / f"{path}.rackwright"
        flags = ["--json", "--on", str(DAY), "--set", f"{path}={value}", "--save-as", str(edited)]
        assert main(["size", str(file), *flags]) == 0
        assert outcome(json.loads(capsys.readouterr().out)) == outcome(in_window), (path, value)
        # The JSON has the design's price, which lacks the discount and the services.
        assert Deal(read_project_file(edited).project).total == session.offer_total(), (path, value)


@pytest.mark.parametrize("file", EARLIER_FILES, ids=lambda path: path.stem)
def test_servers_that_an_earlier_release_left_released_stay(file, session):
    open_file(session, file)
    assert (session.offer_total(), session.dirty) == (144_212, False)
    nodes = session.assessment.chosen.configuration.clusters[0].groups
    enter(session, "workload.growth_percent_per_year", 15)
    assert session.assessment.chosen.configuration.clusters[0].groups == nodes


def test_a_choice_of_reuse_fixes_changed_servers_before_the_next_edit(session):
    servers = [{"count": 4, "sockets": 2, "cores": 32, "memory": "256 GiB"}]
    deal = deal_of(30, existing__servers=servers, existing__hypervisor="vmware").plus("memory_per_node")
    session.open(deal.project, None)
    for way in ("keep", "new"):
        session.apply_choice(way_change(reusable_clusters(session.project)[0], way))
        assert wait_while(lambda: session.clicks.are_pending)
        assert session.project.has_fixed_servers
    assert wait_while(lambda: session.busy)
    assert session.offer_total() == deal.total
