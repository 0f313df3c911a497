"""A seeded walk through whole deals. After each action, only what it is about has changed."""

import random
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of, own_price_sizer
from tests.support.features import MAIN, SIZER, project_with
from tests.support.prices.partner_files import WHOLE_QUOTE
from tests.support.property_runs import example_count
from wizard.choices.configurator.hardware_edits import is_hardware_line
from wizard.engine.evaluation.backup_requests import UNWANTED_KEY, items_in
from wizard.flow.offers import make_offer
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, cluster_parts
from wizard.model.inputs.project import Backup, Site
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.configuration import storage_family
from wizard.model.values.faults import InputFault
from wizard.offer.editing.confirmation import confirm_prices, price_questions
from wizard.offer.editing.grid import enter_in_row, grid_rows, server_builds
from wizard.offer.editing.server_prices import confirm_server_prices
from wizard.offer.editing.target_price import with_target_price
from wizard.offer.items.position_edits import change_position
from wizard.persistence.projects import read_project, write_project
from wizard.project.answers import rename_site
from wizard.project.stored_hardware import release_parts

pytestmark = pytest.mark.slow

STARTS = [
    (),
    (),
    ("site name",),
    ("budget",),
    ("branch",),
    ("standby",),
    ("running short",),
    ("branches", "budget"),
    ("rooms",),
    ("vmware", "off-site"),
    ("DMZ",),
    ("SQL cluster", "branch"),
]
STEPS = 12
BACKUP_ANSWERS = [
    {"backup.offsite": "one-way"},
    {"backup.offsite": "hosted"},
    {"backup.offsite": None},
    {"backup.tape": True},
    {"backup.tape": None},
    {"backup.wanted": False},
    {"backup.wanted": True},
]
ANY_PART = None


class Walk:
    """Each action returns the kinds of fixed part that it acts on, or ``ANY_PART``; it may say that nothing changes."""

    def __init__(self, seed, folder):
        self.dice = random.Random(seed)
        self.folder = folder
        is_binding = seed % 3 == 2
        project = project_with(*STARTS[seed % len(STARTS)])
        # Every start is walked with stored trade-offs first, and without them in the next round.
        stores_trade_offs = seed // len(STARTS) % 2 == 0
        self.deal = Deal(project, own_price_sizer(1) if is_binding else SIZER, stores_trade_offs=stores_trade_offs)
        if is_binding:
            self.deal.terms(mode="binding")
        self.log = []

    def step(self):
        deal = self.deal
        name = self.dice.choice(ACTIONS)
        self.log.append(name)
        fixed = deal.project.fixed_parts
        before = deal.parts()
        main = deal.project.main_cluster
        try:
            acts_on = getattr(self, name)()
        except InputFault:  # a limit, which changes nothing
            return
        assert deal.design is not None, self.log
        after = deal.parts()
        if name in COMMERCIAL:
            assert list(after.values()) == list(before.values()), self.log
        elif acts_on is not ANY_PART:
            if deal.project.main_cluster != main:  # the only site has got a name
                after |= {part: after[DesignPart(part.kind, deal.project.main_cluster)] for part in cluster_parts(main)}
            kept = [part for part in fixed if part.kind not in acts_on and part in before]
            assert {part: after.get(part) for part in kept} == {part: before[part] for part in kept}, self.log
        self.check_requests()

    def check_requests(self):
        deal = self.deal
        backup = deal.project.backup or Backup()
        has = items_in(deal.hardware.backup)
        asked = {
            "backup": backup.wanted,
            "offsite": backup.offsite == "one-way",
            "hosted": backup.offsite == "hosted",
            "tape": backup.tape,
        }
        if backup.wanted or (backup.wanted is None and not deal.design.keeps_servers):
            missing = {item for item, is_asked in asked.items() if is_asked} - has
            assert not missing or (deal.design.blockers and not deal.offer.sendable), (missing, self.log)
        is_needed_by_site = deal.design.standby is not None
        if backup.wanted is False and has and not is_needed_by_site:
            assert any(found.key == UNWANTED_KEY for found in deal.design.findings), self.log
        equipped = {room for cluster in deal.design.clusters for room in cluster.rooms or [cluster.site]}
        assert {group.site for group in deal.project.workload.groups} - {None} <= equipped or deal.design.blockers, (
            self.log
        )
        assert deal.project.preferences.ups == any(line.group == "ups" for line in deal.design.bill), self.log

    # --- hardware

    def plus(self):
        site = self.dice.choice(self.deal.design.clusters).key
        backup = self.deal.parts()[BACKUP_PART]
        pin = self.dice.choice(["memory_per_node", "memory_per_node", "drives_per_node", "nodes_per_site"])
        state = self.deal.editor(site).step(pin, 1)
        self.deal.apply(state.project)
        assert self.deal.hardware == state.hardware, self.log
        assert pin == "nodes_per_site" or self.deal.parts()[BACKUP_PART] == backup, self.log
        return {"servers", "switches"} | ({"backup"} if "vm_gbps" in state.required else set())

    def backup_drive(self):
        if self.deal.hardware.backup is not None:
            largest = max(self.deal.sizer.catalogue.drives, key=lambda drive: (drive.kind == "hdd", drive.bytes))
            self.deal.apply(self.deal.editor().set("backup_drive", largest.id).project)
        return {"backup"}

    def release(self):
        parts = sorted(self.deal.project.fixed_parts)
        part = self.dice.choice(parts) if parts else BACKUP_PART
        self.deal.apply(release_parts(self.deal.project, [part]))
        assert part not in self.deal.project.fixed_parts
        return {part.kind}

    def button(self):
        deal = self.deal
        buttons = deal.buttons()
        assert not deal.design.blockers or buttons, ([str(found.text) for found in deal.design.blockers], self.log)
        if buttons:
            button = buttons[self.dice.choice(sorted(buttons))]
            self.log.append(button.key)
            total = deal.total
            assert deal.apply(button.project).total - total == button.difference_net, self.log
        return ANY_PART

    def quote(self):
        deal = self.deal
        rows = self.dice.choice([WHOLE_QUOTE, WHOLE_QUOTE[:1], WHOLE_QUOTE[1:2]])
        storage = storage_family(deal.design.clusters[0].topology)
        deal.use_quote(self.folder, rows)
        assert rows[0][0] in {part.name for part in deal.hardware.parts().values()}, self.log
        assert storage_family(deal.design.clusters[0].topology) == storage, self.log
        return {"servers"} if rows == WHOLE_QUOTE[:1] else ANY_PART

    def fit(self):
        total = self.deal.total
        assert self.deal.fit().total <= total, self.log
        return set()

    def price_list(self):
        deal = self.deal
        before = deal.parts()
        states = deal.assessment.part_states
        deal.use_prices(own_price_sizer(self.dice.choice([1, 2])))
        if "automatic" not in states.values():
            assert deal.parts() == before, self.log
        return set()

    # --- answers

    def backup_answer(self):
        changes = self.dice.choice(BACKUP_ANSWERS)
        self.log.append(changes)
        self.deal.answer(changes)
        return set()

    def ups(self):
        self.deal.answer({"preferences.ups": not self.deal.project.preferences.ups})
        return set()

    def more_vms(self):
        self.deal.answer(
            {"workload.groups.0.count": self.deal.project.workload.groups[0].count + self.dice.choice([1, 6])}
        )
        return set()

    def fewer_vms(self):
        count = self.deal.project.workload.groups[0].count
        self.deal.answer({"workload.groups.0.count": max(1, count // 2)})
        return set()

    def further_cluster(self):
        groups = self.deal.project.workload.groups
        web = GuestGroup(name="web", count=2, vcpus=2, memory="4 GiB", disk="50 GiB", cluster=f"Zone {len(groups)}")
        self.deal.answer({"workload.groups": (*groups, web)})
        assert web.cluster in [cluster.name for cluster in self.deal.hardware.clusters], self.log
        return set()

    def new_branch(self):
        project = self.deal.project
        name = f"Shop {len(project.sites)}"
        till = GuestGroup(name="till", count=2, vcpus=2, memory="4 GiB", disk="50 GiB", site=name)
        sites = (*(project.sites or [Site(name=MAIN)]), Site(name=name, role="branch", ha=False))
        self.deal.answer({"sites": sites, "workload.groups": (*project.workload.groups, till)})
        return set()

    def budget(self):
        self.deal.answer(
            {"budget.net": (self.deal.total * self.dice.choice([Decimal("0.9"), Decimal("1.2")])).quantize(1)}
        )
        return set()

    # --- what never changes hardware

    def discount(self):
        self.deal.terms(discount_percent=self.dice.choice([3, 8]))

    def markup(self):
        self.deal.terms(markup_percent=self.dice.choice([10, 45]))

    def typed_price(self):
        line = self.dice.choice(
            [
                line
                for line in self.deal.offer.lines
                if is_hardware_line(line) and line.unit_net and not line.is_whole_server
            ]
        )
        self.deal.apply(change_position(self.deal.project, line, unit_net=line.unit_net * 3))

    def server_price(self):
        deal = self.deal
        rows = grid_rows(deal.offer)
        servers = [row for row in rows if row.build is not None]
        if servers:
            server = self.dice.choice(servers)
            deal.apply(enter_in_row(deal.project, server, rows, "unit_net", Decimal(23_456), DAY))
            assert next(row.price for row in grid_rows(deal.offer) if row.key == server.key) == 23_456, self.log

    def confirmation(self):
        deal = self.deal.terms(mode="binding")
        for question in price_questions(deal.offer).values():
            answer = self.dice.choice(question.answers)
            before = deal.total
            left = price_questions(deal.offer).keys() - {question.topic}
            keeps = answer.keeps_estimates
            deal.apply(confirm_prices(deal.project, deal.offer, DAY, question.topic, keeps_estimates=keeps))
            assert (deal.total - before, price_questions(deal.offer).keys()) == (answer.difference_net, left), self.log
        builds = server_builds(grid_rows(deal.offer))
        before = deal.total
        deal.apply(confirm_server_prices(deal.project, builds, [build.key for build in builds], DAY))
        assert deal.total == before, self.log

    def sale_below_cost(self):
        deal = self.deal
        rows = grid_rows(deal.offer)
        for server in [row for row in rows if row.build is not None][:1]:
            known = sum((part.cost or 0) * part.line.per_server for part in server.priced_parts)
            if known:
                deal.apply(enter_in_row(deal.project, server, rows, "unit_net", known - 1, DAY))
                assert any("sold at or below" in str(remark.text) for remark in deal.offer.remarks), self.log

    def target_price(self):
        deal = self.deal
        target = (deal.total * Decimal("0.9")).quantize(1)

        def total_of(project):
            return make_offer(project, deal.assessment, on=DAY).total_net

        assert deal.apply(with_target_price(deal.project, target, total_of)).total == target, self.log

    def services(self):
        self.deal.propose_services()

    def rename_group(self):
        self.deal.answer({"workload.groups.0.name": f"Group {self.dice.randrange(99)}"})

    def rename_site(self):
        project = self.deal.project
        name = f"Town {len(self.log)}"
        if project.sites:
            self.deal.apply(rename_site(project, self.dice.randrange(len(project.sites)), name))
        else:
            self.deal.answer({"sites": [{"name": name}]})

    def send(self):
        if not self.deal.design.blockers and self.deal.offer.draft:
            total = self.deal.total
            assert self.deal.send().total == total, self.log

    def undo_and_redo(self):
        deal = self.deal
        lines = deal.offer.lines
        if deal.history.undo():
            deal.size()
            deal.history.redo()
            deal.size()
        assert deal.offer.lines == lines, self.log

    def reopen(self):
        deal = self.deal
        write_project(deal.project, self.folder / "deal.rackwright")
        reopened = Deal(read_project(self.folder / "deal.rackwright"), deal.sizer)
        assert (reopened.hardware, reopened.total) == (deal.hardware, deal.total), self.log


COMMERCIAL = [
    "discount",
    "markup",
    "typed_price",
    "server_price",
    "target_price",
    "services",
    "rename_group",
    "rename_site",
    "send",
    "undo_and_redo",
    "reopen",
]
ACTIONS = [
    *COMMERCIAL,
    *["plus", "button", "backup_answer"] * 3,
    *("send", "backup_drive", "quote", "release", "fit", "ups", "more_vms", "new_branch", "budget"),
    *("fewer_vms", "price_list", "quote", "further_cluster"),
]


@pytest.mark.thinned(first=6)
@pytest.mark.parametrize("seed", range(example_count(20)))
def test_each_action_changes_only_what_it_is_about(seed, tmp_path):
    walk = Walk(seed, tmp_path)
    for _ in range(STEPS):
        walk.step()
    walk.confirmation()
    walk.sale_below_cost()


EDITS = {
    "memory": lambda deal: deal.plus("memory_per_node"),
    "off-site": lambda deal: deal.answer({"backup.offsite": "one-way"}),
    "no backup": lambda deal: deal.answer({"backup.wanted": False}),
    "tape": lambda deal: deal.answer({"backup.tape": True}),
    "UPS": lambda deal: deal.answer({"preferences.ups": True}),
    "discount": lambda deal: deal.terms(discount_percent=8),
    "services": Deal.propose_services,
}


@pytest.mark.parametrize(
    ("guests", "features", "other"),
    [
        (guests, features, other)
        for guests, features in [(8, ()), (30, ()), (100, ()), (30, ("branch",)), (30, ("standby",))]
        for other in EDITS
        # This standby site is fed from the backups, so its hardware depends on them.
        if other != "memory" and (features, other) != (("standby",), "no backup")
    ],
)
def test_unrelated_edits_give_the_same_offer_in_either_order(guests, features, other):
    first = EDITS[other](EDITS["memory"](deal_of(guests, *features)))
    second = EDITS["memory"](EDITS[other](deal_of(guests, *features)))
    assert (first.parts(), first.total) == (second.parts(), second.total)
