"""One sentence gives the verdict on today's servers and the decision, and no cluster is offered without storage."""

import random
from dataclasses import replace
from datetime import date

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal
from tests.support.estates import hosts, inventory_of, vm
from tests.support.inventory.imported_projects import draft_project
from tests.support.property_runs import example_count
from wizard.choices.current_setup.hardware_ways import planned_clusters, with_way
from wizard.choices.current_setup.overview import rows_needing_drives
from wizard.choices.current_setup.plan import with_purchase_year
from wizard.choices.current_setup.way_facts import describe_way
from wizard.choices.current_setup.way_prices import price_way
from wizard.cli.summary import build_summary
from wizard.documents.offer.summary.key_facts import key_facts
from wizard.documents.offer.summary.proposal import describe_replacement
from wizard.flow.offers import make_offer
from wizard.flow.steps import StepId, shown_step
from wizard.inventory.places import MAIN_PLACE
from wizard.inventory.reading.datastores import ImportedDatastore, locate_datastores, sum_datastores
from wizard.inventory.reading.hosts import ImportedHost
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.servers import ServerDrives, ServerPorts
from wizard.model.results.ports import node_ports
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB, TB, TIB
from wizard.offer.business_case.inputs import month_date
from wizard.offer.server_decision import describe_chosen_servers

# The kind and access of the datastore as exported, the hosts' model, and one of the VMs.
ARRAYS = {"san": ("shared", "iscsi", "R740", "db"), "nas": ("shared", "nfs", "R740", "db")}
OWN_DRIVES = {
    "vsan": ("hyper-converged", None, "R740", "db"),
    "local": ("local", None, "R740", "db"),
    "nutanix": ("shared", "nfs", "R740", "NTNX-A1-CVM"),
    "hyperflex": ("shared", "nfs", "HXAF240C-M5SX", "db"),
}


def estate(storage="san", vms=12, **server):
    guests = [vm(f"app{number}") for number in range(vms)]
    datastores = ()
    if storage is not None:
        kind, access, model, name = (ARRAYS | OWN_DRIVES)[storage]
        exported = ImportedDatastore("ds", True, kind, 20 * TIB, None, frozenset({"esx"}), access=access)
        host = ImportedHost("esx", 2, 32, GIB, model=model, lookup_name="esx")
        datastores = sum_datastores(locate_datastores([exported], [host], [vm(name)]))
    inventory = inventory_of(guests, hosts(count=3).model_copy(update=server))
    project = draft_project(inventory.model_copy(update={"datastores": datastores}))
    return with_answers(project, {"existing.hypervisor": "vmware", "offer.vendor": "Example IT"})


def page_one(offer):
    """Return what the key facts and the opening of the sizing say about the existing equipment."""
    notes = [fact.note for fact in reversed(key_facts(offer)) if fact.subject in ("existing", "capacity")]
    return " ".join(" ".join(map(str, (*describe_replacement(offer), *notes))).split())


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("server", "way", "sentence"),
    [
        ({"year": 2019}, "new", "Your 3 servers have enough capacity, but are 7 years old, so we replace them."),
        (
            {"year": 2024, "cores": 2},
            "new",
            "Your 3 servers are too small for the planned VMs, so we replace them. With the planned reserves, they are "
            "short of ",
        ),
        (
            {"year": 2022, "memory": 96 * GIB},
            "keep",
            "Your memory is not sufficient for the planned VMs, so we add 32 GiB of memory",
        ),
    ],
)
def test_window_terminal_and_page_one_share_the_sentence(server, way, sentence):
    project = with_way(estate(**server), MAIN_PLACE, way)
    assessment = SIZER.size(project, DAY, depth="offered")
    terminal = " ".join(build_summary(project, assessment, ENGLISH).lines)
    for text in (
        describe_chosen_servers(project, assessment),
        terminal,
        page_one(make_offer(project, assessment, on=DAY)),
    ):
        assert sentence in " ".join(str(text).split())


@pytest.mark.parametrize(
    ("year", "costs"), [(2022, {}), (None, {}), (2022, {"life_years": 5}), (2019, {"refresh_on": date(2030, 3, 1)})]
)
def test_kept_hosts_are_due_when_the_business_case_says(year, costs):
    answers = {f"offer.costs.{name}": value for name, value in (costs | {"confirmed": True}).items()}
    offer = Deal(with_answers(with_way(estate(year=year), MAIN_PLACE, "keep"), answers)).offer
    due = month_date(offer.date, offer.costs.inputs["refresh_month"].value)
    assert f"is due for replacement in {due:%B %Y}." in page_one(offer)
    assert ("We assume" in page_one(offer)) == (year is None)


@pytest.mark.slow
def test_a_sent_revision_keeps_its_sentence_and_the_next_has_one():
    deal = Deal(with_way(estate(year=2022, memory=96 * GIB), MAIN_PLACE, "keep"))
    said = str(deal.offer.server_decision)
    assert "due for replacement" not in page_one(replace(deal.offer, server_decision=None))
    project = deal.send().project
    later = date(2031, 5, 1)
    assessment = SIZER.size(project, later, depth="offered")
    assert str(describe_chosen_servers(project, assessment)) == said
    assert str(make_offer(project, assessment, on=later).server_decision) == said
    assert str(deal.terms(discount_percent=3).offer.server_decision) == said


@pytest.mark.parametrize("storage", ARRAYS | OWN_DRIVES)
def test_hosts_with_their_own_drives_have_no_array_and_are_asked_for_them(storage):
    project = estate(storage)
    assert ("new-servers" in planned_clusters(project)[0].ways) == (storage in ARRAYS)
    assert rows_needing_drives(project) == []
    assert bool(rows_needing_drives(with_way(project, MAIN_PLACE, "keep"))) == (storage in OWN_DRIVES)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(example_count(7)))
def test_every_cluster_has_storage_or_the_customer_is_told_to_provide_it(seed):
    dice = random.Random(seed)
    kinds = [None, *ARRAYS, *OWN_DRIVES]
    storage = kinds[seed % len(kinds)]
    drives = dice.choice([(), (), (ServerDrives(count=4, size=4 * TB),)])
    project = estate(storage, dice.randint(3, 80), count=dice.randint(1, 6), drives=drives)
    project = with_answers(project, {"availability.ha": dice.random() < 0.8})
    [planned] = planned_clusters(project)
    for way in planned.ways:
        offer = Deal(with_way(project, MAIN_PLACE, way)).offer
        for hardware in offer.design.configuration.clusters:
            has_drives = all(group.pools for group in hardware.groups)
            has_array = hardware.array or (storage in ARRAYS and offer.design.storage.existing)
            if not (has_drives or has_array):
                assert "You provide the storage" in page_one(offer)
                facts = describe_way(planned, way, price_way(project, planned, way, SIZER.size, DAY))
                assert "your present storage" in str(facts)


@pytest.mark.slow
def test_an_extension_begins_with_what_runs_out():
    project = with_way(estate(year=2022, memory=128 * GIB), MAIN_PLACE, "keep")
    deal = Deal(with_answers(project, {"workload.growth_percent_per_year": 20}))
    until = deal.assessment.existing.lasts_until
    assert page_one(deal.offer).startswith(
        f"We keep your 3 servers. Your memory would run out in {until:%B %Y}, so we add"
    )


@pytest.mark.slow
@pytest.mark.parametrize("drives", [(), (ServerDrives(count=4, size=4 * TB),)])
def test_unknown_drives_are_named_on_page_one_under_today_and_in_the_review(drives):
    deal = Deal(with_way(estate("vsan", drives=drives), MAIN_PLACE, "keep"))
    offer = make_offer(deal.project, deal.assessment, on=DAY)
    problems = shown_step(StepId.EXISTING, plain=False).problems(deal.project, deal.assessment)
    assert ("so the price includes new storage" in page_one(offer)) == (not drives)
    assert any(problem.field == "existing.servers" for problem in problems) == (not drives)
    assert any("which drives" in str(remark.text) for remark in deal.offer.remarks) == (not drives)
    assert "Your storage" not in page_one(offer)


@pytest.mark.parametrize(("count", "corosync"), [(4, 0), (6, 1)])
def test_no_more_existing_ports_are_listed_than_a_server_has(count, corosync):
    project = estate(ports=(ServerPorts(count=count, gbps=10),))
    project = with_answers(project, {"existing.servers.0.free_pcie_slots": 0})
    [kind] = node_ports(Deal(with_way(project, MAIN_PLACE, "keep")).design)
    counts = {ports.network: ports.count for ports in kind.networks}
    assert counts == {"production": 2, "storage": 2, "corosync": corosync, "bmc": None}


def test_nutanix_is_known_by_its_vendor():
    exported = ImportedDatastore("ds", True, "shared", TIB, None, frozenset({"esx"}), access="nfs")
    host = ImportedHost("esx", 2, 32, GIB, vendor="Nutanix", lookup_name="esx")
    assert locate_datastores([exported], [host], [vm("db")])[0].kind == "hyper-converged"


@pytest.mark.slow
def test_proxmox_nodes_take_the_year_and_every_shortage_is_named():
    project = estate(None, cores=6, memory=64 * GIB)
    nodes_only = project.model_copy(update={"inventory": project.inventory.model_copy(update={"hosts": ()})})
    running = with_answers(nodes_only, {"existing.hypervisor": "proxmox", "existing.keep_nodes": True})
    sentence = page_one(Deal(with_purchase_year(running, None, 2023, ENGLISH)).offer)
    assert "Your memory is not sufficient for the planned VMs, and you also need more processing power" in sentence
    assert "2030" in sentence
