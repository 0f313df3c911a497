"""Features combine: every pair is part of one of these projects. Add a new feature to ``tests.support.features``."""

import random
from collections import Counter
from dataclasses import replace
from functools import cache
from itertools import combinations

import pytest

from tests.support.days import DAY
from tests.support.documents.scenes import assert_valid_layout, picture_of
from tests.support.engine.promises import check_promises
from tests.support.features import MAIN, SIZER, combinations_of, pair_cover, project_with, seeded_triples
from tests.support.handover.migration import plan_for, with_groups
from tests.support.property_runs import example_count
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.keeping import keeping_design
from wizard.choices.configurator.pin_scope import PinScope
from wizard.choices.configurator.rows import design_values
from wizard.documents.drawings.system.contents import read_clusters
from wizard.documents.drawings.system.picture import View
from wizard.documents.offer.document import offer_document
from wizard.flow.drill import build_drill, offer_with_drill_results
from wizard.flow.offers import make_offer
from wizard.flow.outcome import estimate_price
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project, Site
from wizard.model.results.location import MAIN_SITE
from wizard.model.sales.bill_sections import bill_sections
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.project.answers import with_answer
from wizard.self_assessment.result import assess_choices
from wizard.sending.migration_schedule import estimate_schedule
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
PROJECTS = list(dict.fromkeys(pair_cover() + seeded_triples(example_count(10))))
OWNED = {"running": 4, "running short": 4, "useless host": 4, "vmware": 4, "old standby": 3}


def each(cases):
    return pytest.mark.parametrize(
        "names", [pytest.param(one, marks=pytest.mark.project(one), id=" + ".join(one)) for one in cases]
    )


@cache
def assessment_of(*names):
    return SIZER.size(project_with(*names), DAY, depth="offered")


def hardware_by_role(design):
    """Return the topology and nodes of each cluster, by its role and site."""
    return {
        (cluster.role, MAIN if cluster.site in (None, MAIN_SITE) else cluster.site): (
            hardware.topology,
            [group.changed(site=None) for group in hardware.groups],
        )
        for cluster, hardware in zip(design.clusters, design.configuration.clusters, strict=True)
    }


def test_the_projects_contain_every_possible_pair():
    assert {pair for names in PROJECTS for pair in combinations(names, 2)} == set(combinations_of(2))


@each(PROJECTS)
def test_the_design_has_everything_that_was_asked_for(names):
    project = project_with(*names)
    design = assessment_of(*names).chosen
    is_too_small = "small pin" in names and not (design.clusters[0].design.keeps_servers or "configured" in names)
    expected = {"host.memory"} if is_too_small else set()
    expected |= {"choice.parts_fit"} if {"GPUs", "configured"} <= set(names) else set()  # the quote has no cards
    assert {finding.rule for finding in design.blockers} == expected
    assert bool(design.gpu_clusters) == ("GPUs" in names)
    assert not design.missed_requirements
    hosts = {site.name: site.count for site in project.sites if site.role != "witness"}
    equipped = {room or None: one.count for one in design.clusters for room in one.rooms or [one.site]}
    assert equipped in ([hosts] if hosts else [{None: 1}, {MAIN_SITE: 1}])
    further = {"DMZ": "DMZ", "SQL cluster": "SQL"}
    assert [one.cluster for one in design.clusters if one.cluster] == [
        further[name] for name in names if name in further
    ]
    assert design.recovery.site_loss_survived == ("rooms" in names)
    assert (design.standby is not None) == any("standby" in name for name in names)
    assert (design.configuration.mirror_host is not None) == ("air gap" in names)
    assert (design.licence_cost_net > 0) == bool({"licences", "SQL cluster"} & set(names))
    is_thin = any(found.rule == "default.reserve_percent" for found in design.clusters[0].design.findings)
    assert is_thin == ("as used" in names)
    assert any(one.design.storage.kind == "single-lvm" for one in design.clusters) == ("LVM shop" in names)
    is_coded = any(pool.kind == "ceph-erasure" for pool in design.clusters[0].design.storage.pools)
    assert is_coded == ("erasure" in names and "rooms" not in names)
    assert "storage QDevice" not in names or design.configuration.quorum_host is None
    assert "off-site" not in names or design.configuration.backup.locations == 2
    assert ("configured" in names) == any(
        getattr(part, "contents", ()) for part in design.configuration.parts().values()
    )


@each([names for names in PROJECTS if "UPS" in names])
def test_each_location_with_machines_has_a_sufficient_ups(names):
    design = assessment_of(*names).chosen
    without = assessment_of(*(name for name in names if name != "UPS")).chosen
    assert design.configuration == without.configuration or "budget" in names
    sites = {nodes.site for nodes in design.nodes}
    places = [place for place in design.locations if place.name in sites or not design.has_several_locations]
    models = {place.ups.units.part.id for place in places}
    billed = sum(line.quantity for line in design.bill if line.part in models)
    assert billed == sum(place.count * place.ups.units.count for place in places)
    for place in places:
        ups = place.ups
        model = place.ups.units.part
        assert (
            ups.units.count * model.watts
            >= ups.maximum_watts
            >= place.power.maximum_watts - 2 * model.maximum_watts - 1
        )
        assert ups.runtime_minutes >= ups.minutes_needed
        kept = sum(nodes.count for nodes in design.nodes if nodes.owned and nodes.site in (None, place.name))
        assert ups.typical_watts > 100 * kept


@each([names for names in PROJECTS if {*OWNED, "delivered"} & set(names)])
def test_owned_servers_are_kept(names):
    design = assessment_of(*names).chosen
    built = project_with(*names).existing.configuration
    if "GPUs" in names and not design.retained_nodes:  # these servers are not known to take the cards
        assert "7 VMs need a GPU" in assessment_of(*names).existing.because.render(ENGLISH)
        return
    assert design.retained_nodes == sum(OWNED.get(name, 0) for name in names) + (
        built.clusters[0].nodes if built else 0
    )


@each([names for names in PROJECTS if any("pin" in name for name in names)])
def test_a_pin_is_kept_or_reported(names):
    project = project_with(*names)
    design = assessment_of(*names).chosen
    for cluster, hardware in zip(design.clusters, design.configuration.clusters, strict=True):
        site = next((site for site in project.sites if site.name == cluster.site), Site(name=MAIN))
        new = [group for group in hardware.groups if not group.owned]
        pins = site.preferences if cluster.role == "standby" else project.preferences.overridden_by(site.preferences)
        pins = project.preferences if cluster.role == "further" else pins
        nodes = (new or hardware.groups)[0]
        gbps = cluster.design.networks[0].gbps
        values = {"sockets": nodes.sockets, "memory_per_node": nodes.memory_bytes, "vm_gbps": gbps}
        values["nodes_per_site"] = hardware.nodes // hardware.rooms
        values |= {"topology": hardware.topology} if cluster.role == "main" else {}
        missed = [name for name, value in values.items() if getattr(pins, name) not in (None, value)]
        assert len(missed) == sum(found.rule == "choice.pins_missed" for found in cluster.design.findings)
        assert not missed or len(new) < len(hardware.groups) or "configured" in names


@each([names for names in PROJECTS if "branch" in names and "budget" not in names])
def test_a_branch_changes_no_other_cluster(names):
    before = hardware_by_role(assessment_of(*(name for name in names if name != "branch")).chosen)
    after = hardware_by_role(assessment_of(*names).chosen)
    unchanged = [key for key in before if key[0] != "standby"]
    assert {key: after[key] for key in unchanged} == {key: before[key] for key in unchanged}


@each([names for names in PROJECTS if "small pin" in names and "budget" not in names])
def test_a_pin_that_is_too_small_changes_nothing_else(names):
    designs = [assessment_of(*chosen).chosen for chosen in ([name for name in names if name != "small pin"], names)]
    before, after = map(hardware_by_role, designs)
    assert before.pop(("main", MAIN))[0] == after.pop(("main", MAIN))[0]
    assert before == after
    assert len({design.standby and design.standby.method for design in designs}) == 1


@pytest.mark.thinned(every=2)
@each(PROJECTS)
def test_the_stored_configuration_gives_the_same_design(names):
    project = project_with(*names)
    design = assessment_of(*names).chosen
    stored = Project.model_validate_json(
        project.model_copy(update={"configuration": design.configuration}).model_dump_json()
    )
    again = SIZER.size(stored, DAY, depth="offered").chosen
    assert (again.nodes, again.price, again.blockers) == (design.nodes, design.price, design.blockers)
    kept = SIZER.size(keeping_design(project, assessment_of(*names)), DAY, depth="design").chosen
    assert (kept.configuration, kept.price) == (design.configuration, design.price)


@pytest.mark.thinned(every=3)
@each(PROJECTS)
def test_one_more_node_changes_only_what_it_marks(names):
    project = project_with(*names)
    design = assessment_of(*names).chosen
    scope = PinScope.of(design)
    editor = HardwareEditor(project, design, scope, SIZER, DAY)
    nodes = design_values(design, scope)["nodes_per_site"]
    if {"manual restart", "budget"} & set(names) and design.clusters[0].topology == "cluster-replicated" and nodes == 4:
        with pytest.raises(InputFault, match="at most 4"):
            editor.step("nodes_per_site", 1)
        return
    state = editor.step("nodes_per_site", 1)
    changed = SIZER.size(state.project, DAY, depth="offered").chosen
    before = design_values(design, scope)
    after = design_values(changed, scope)
    assert after["nodes_per_site"] == before["nodes_per_site"] + 1
    assert {pin for pin in before | after if before.get(pin) != after.get(pin)} == {"nodes_per_site", *state.required}
    assert changed.retained_nodes == design.retained_nodes
    assert {finding.rule for finding in changed.blockers} <= {finding.rule for finding in design.blockers}


@pytest.mark.thinned(every=3)
@each(PROJECTS)
def test_offer_drill_and_handover_agree(names):
    project = project_with(*names)
    offer = offer_with_drill_results(make_offer(project, assessment_of(*names), on=DAY))
    design = offer.design
    nodes = sum(nodes.count for nodes in design.nodes if nodes.role == "compute")
    sold = Counter()
    for line in offer.lines:
        sold[line.part] += line.quantity
    for platform in {nodes.platform for nodes in design.nodes if not nodes.owned}:
        assert sold[platform] == sum(one.count for one in design.nodes if one.platform == platform and not one.owned)
    assert offer_document(offer, ENGLISH).blocks
    if design.blockers:
        return
    check_promises(random.Random(1), project, design)
    counts = {site.name: site.count for site in project.sites}
    guests = sum(group.count * counts.get(group.site, 1) for group in project.workload.groups)
    guests += project.mail_gateways
    assert build_drill(project, design).simulate([]).guests.run == guests
    if all(line.group == "kept" for line in design.bill) and design.standby is None:
        with pytest.raises(InputFault, match="nothing to install"):
            build_handover_plan(offer, project.handover, SIZER)
        return
    plan = build_handover_plan(offer, project.handover, SIZER)
    assert not plan.faults
    assert sum(len(installation.nodes) for installation in plan.installations) == nodes
    assert len({machine.name for machine in plan.machines}) == len(plan.machines)
    assert bool(plan.failovers) == (design.standby is not None)
    if not any(installation.running for installation in plan.installations):
        assert sum(len(installation.guests) for installation in plan.installations) == guests
    assert handover_text_files(plan, ENGLISH)["runbook.md"]


@pytest.mark.thinned(every=3)
@each(PROJECTS[::2])
def test_the_handover_of_a_sent_offer_follows_the_current_vms(names):
    project = project_with(*names)
    offer = make_offer(project, assessment_of(*names), on=DAY)
    design = offer.design
    if design.blockers or (all(line.group == "kept" for line in design.bill) and design.standby is None):
        return
    sent = freeze_revision(project, replace(offer, sendable=True), ENGLISH)
    first, *others = project.workload.groups
    sold = plan_for(sent)
    assert sold.changes is None
    for memory, fit in ((first.memory, "fits"), (first.memory * 1000, "does-not-fit")):
        added = first.model_copy(update={"count": 1, "members": ("new",), "memory": memory})
        plan = plan_for(with_groups(sent, added, first.model_copy(update={"count": first.count - 1}), *others))
        assert [change.kind for change in plan.changes.vms] == ["added", "removed"]
        assert (plan.changes.fit, plan.machines, plan.faults) == (fit, sold.machines, ())
        kept = {(guest.id, guest.name) for guest in plan.guests if guest.name != "new"}
        assert kept <= {(guest.id, guest.name) for guest in sold.guests}
        assert "| added | new |" in handover_text_files(plan, ENGLISH)["runbook.md"]


@each(PROJECTS[1::2])
def test_the_first_pages_show_every_server_and_a_schedule(names):
    project = with_answer(
        project_with(*names), "offer.positions", [{"id": "migration", "text": "Move", "unit_net": 900}]
    )
    offer = make_offer(project, assessment_of(*names), on=DAY)
    shown = sum(cluster.source.count * len(cluster.nodes) for cluster in read_clusters(offer.design, {}))
    assert shown == offer.design.node_count
    assert_valid_layout(picture_of(offer.design, View("page")).scene)
    if (schedule := estimate_schedule(offer, project)) is None:
        assert offer.design.blockers or offer.design.keeps_servers
    else:
        assert [step.day for step in schedule.milestones] == sorted({step.day for step in schedule.milestones})
        assert str(schedule.milestones[-1].title) == "Migration complete"


@each(PROJECTS)
def test_the_locations_account_for_everything(names):
    design = assessment_of(*names).chosen
    places = design.locations
    hardware = [line for line in design.bill if (line.sources or line.group == "ups") and line.per == "once"]
    if design.has_several_locations:
        assert {one.site for one in design.nodes} | {line.location for line in hardware} <= {p.name for p in places}
    else:
        assert {line.location for line in design.bill} <= {None}
    for place in places:
        here = [line for line in hardware if line.location in (None, place.name) and line.location_count == place.count]
        assert sum(line.quantity * line.rack_units for line in here) == place.count * place.power.rack_units
    assert sum(place.count * place.power.rack_units for place in places) == design.power.rack_units
    watts = sum(place.count * place.power.maximum_watts for place in places)
    assert watts == pytest.approx(design.power.maximum_watts, abs=sum(place.count for place in places))


@each([("branch", "running short"), ("rooms", "site pins"), ("standby", "configured"), ("branches", "budget")])
def test_the_self_assessment_shows_the_chosen_design_among_feasible_choices(names):
    project = project_with(*names)
    assessment = assessment_of(*names)
    selectable = assess_choices(project, assessment, make_offer(project, assessment, on=DAY), SIZER.size)
    result = selectable.result
    assert result.selected in result.choices
    assert 2 <= len({choice.key for choice in result.choices}) == len(result.choices) <= 3
    for choice in result.choices:
        chosen = selectable.projects[choice.key]
        assert estimate_price(SIZER.size(chosen, DAY, depth="offered")).total_net == choice.estimate.total_net
        assert (chosen.budget.net != project.budget.net) == (choice.key == "cheapest")
        assert [(site.name, site.role) for site in chosen.sites] == [(site.name, site.role) for site in project.sites]
        assert chosen.existing.servers == project.existing.servers
        assert choice.machines
        assert choice.failures


@each(PROJECTS)
def test_the_blocks_of_the_bill_list_whole_servers(names):
    offer = make_offer(project_with(*names), assessment_of(*names), on=DAY)
    sections = bill_sections(offer)
    assert [int(section.number) for section in sections] == list(range(1, len(sections) + 1))
    assert tuple(line for section in sections for line in section.lines) == offer.lines
    assert offer.total_net == offer.design.price.total_net
    blocks = [block for section in sections for block in section.blocks if block.server]
    for block in blocks:
        assert block.net_per_server * block.server.count == sum(line.net for line in block.lines)
        has_estimate = any(line.is_estimate for line in block.lines)
        unquoted = [line for line in block.lines if not line.article.contents]
        assert has_estimate == any(line.article.lacks and line.part in _platforms(offer) for line in unquoted)
    new = [block.server for block in blocks if not block.server.is_existing and block.server.role != "storage"]
    assert sum(server.count for server in new) == sum(nodes.count for nodes in offer.design.nodes if not nodes.owned)


def _platforms(offer):
    return {nodes.platform for nodes in offer.design.nodes if nodes.role != "qdevice"}
