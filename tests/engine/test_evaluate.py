"""One evaluation for any configuration: its violations in figures, and its invariants over all topologies."""

import json
import pickle
import random
from collections import Counter
from dataclasses import replace
from fnmatch import fnmatchcase

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.days import DAY
from tests.support.engine.projects import assess_topologies, group, make_context, make_project
from tests.support.engine.strategies import EXISTING_STORAGE, RULES, SMALL_CATALOGUE, groups, property_settings
from tests.support.findings.edited_hardware import (
    BACKUP,
    BLOCKER_CASES,
    EDITED_CASES,
    NEW_NETWORK,
    NO_HA,
    NODE,
    PROJECTS,
    edited,
    proposed,
    workload,
)
from tests.support.property_runs import example_count
from tests.support.solver.choices import TWO_SITES
from wizard.engine.assess import assess
from wizard.engine.bill.pricing import OfferPrices
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.search.first_limit import with_first_limit
from wizard.engine.search.topology_reasons import with_cluster_reasons
from wizard.model.inputs.project import Project
from wizard.model.parts.configuration import Configuration, map_components
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.model.values.faults import InputFault
from wizard.model.values.judgement import Level
from wizard.model.values.units import GIB, MIB
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.projects import project_text


@pytest.mark.sweep
@pytest.mark.parametrize("case", EDITED_CASES, ids=[case[-1][:60] for case in EDITED_CASES])
def test_changed_hardware_or_requirement_is_reported_in_figures(case):
    name, changes, answers, sentence = case
    findings = edited(name, changes, answers).findings
    levels = [finding.level for finding in findings if fnmatchcase(str(finding.text), sentence)]
    assert levels, [str(finding.text) for finding in findings if finding.level is not Level.ADVICE]
    assert (levels[0] is Level.BLOCKER) == (case in BLOCKER_CASES)
    assert not any(fnmatchcase(str(finding.text), sentence) for finding in proposed(name).findings)


def test_memory_shortfall_is_the_demand_less_what_the_surviving_nodes_provide():
    design = edited("ceph", {NODE + "memory.0.part": "@ram-rdimm-32", NODE + "memory.0.count": 8})
    left = 2 * design.nodes[0].guest_memory_bytes
    assert design.nodes[0].memory_bytes == 256 * GIB
    assert design.compute.memory_after_failure_bytes == left
    assert dict(dict(design.blockers[0].text.values)["what"].values)["size"] == 40 * (16 * GIB + 250 * MIB) - left


def test_part_that_the_catalogue_no_longer_lists_keeps_its_capacity_and_is_priced_on_request():
    design = edited("ceph", {NODE + "cpus.part.id": "discontinued"})
    assert design.compute == proposed("ceph").compute
    assert [(line.part, line.net) for line in design.bill if line.on_request] == [("discontinued", 0)]


def test_configuration_stores_no_price_or_remark():
    text = proposed("ceph").configuration.model_dump_json()
    assert '"price"' not in text
    assert all(not part.note for part in proposed("ceph").configuration.parts().values())


def test_fleet_names_a_site_that_no_longer_exists():
    with pytest.raises(InputFault, match=r"configuration\.clusters\.1\.site: “Z” is not one of the sites"):
        edited("fleet", {"clusters.1.site": "Z"})


@pytest.mark.parametrize(
    ("name", "changes", "message"),
    [
        ("raid", {NODE + "count": 2}, "not possible with 2 nodes"),
        ("ceph", {NODE + "count": 257}, "at most 256 nodes"),
        ("ceph", {NODE + "pools.0.layout": "mirror"}, "not possible with ceph storage"),
        ("ceph", {NODE + "cpus.part.threads": 0}, "threads: must be greater than 0"),
        ("ceph", {"clusters.0.topology": "stretch-ceph"}, "two sites with the same number of nodes"),
    ],
)
def test_malformed_configuration_is_refused(name, changes, message):
    with pytest.raises(ValueError, match=message):
        edited(name, changes)


few_examples = settings(property_settings, max_examples=example_count(5))
SITUATIONS = [
    NEW_NETWORK,
    NO_HA | {"backup": {"wanted": True, "tape": True, "removable": True, "offsite": "hosted"}},
    {"availability": {"rpo_minutes": 15}, "backup": {"own_network": True}, "preferences": {"management_network": True}},
    {"existing": {"storage": EXISTING_STORAGE}, "availability": {"node_failures": 2}},
    {"availability": {"survive_rack_loss": True}, "backup": {"offsite": "one-way"}},
    {"sites": TWO_SITES, "availability": {"survive_site_loss": True}, **NEW_NETWORK, **BACKUP},
    {"sites": [{"name": "A"}, {"name": "B"}], "availability": {"rpo_minutes": 15}, **NEW_NETWORK, **BACKUP},
]


def random_project(guests, situation, archive):
    guests = [*guests, *[group(name="files", count=1, disk="20 TiB", storage="disk")] * archive]
    if len(situation.get("sites", ())) == 2:
        guests.append(group(site="B"))
    preferences = {"max_nodes_per_site": 9, **situation.get("preferences", {})}
    workload = {"groups": guests, "growth_percent_per_year": 10 * archive, "years": 2}
    return make_project(**situation | {"workload": workload, "preferences": preferences})


def bought_quantities(configuration):
    """Count the parts that are not owned, independently of the bill."""
    counts = Counter()

    def visit(value, machines):
        if isinstance(value, dict) and "part" in value:
            counts[value["part"]["id"]] += machines * value["count"] * (not value["owned"])
        elif isinstance(value, dict):
            for item in value.values():
                visit(item, machines * value["count"] if "chassis" in value and "count" in value else machines)
        elif isinstance(value, list | tuple):
            for item in value:
                visit(item, machines)

    data = configuration.model_dump()
    for name in ("tape", "removable", "hosted") if configuration.backup else ():
        visit(data["backup"].pop(name), 12 if name == "hosted" else configuration.backup.servers_per_location)
    visit(data, 1)
    return +counts


def billed_quantities(design):
    counts = Counter()
    for line in design.bill:
        counts[line.part] += 0 if line.is_estimate else line.quantity
    return +counts


def problems_of(design):
    """Return the blockers and warnings, except the one against buying a server that is nearly full."""
    problems = (finding for finding in design.findings if finding.level is not Level.ADVICE)
    return {finding for finding in problems if finding.rule != "host.memory_limit_share"}


@pytest.mark.slow
@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("situation", range(len(SITUATIONS)))
@few_examples
@given(guests=st.lists(groups, min_size=1, max_size=2), archive=st.integers(0, 1), seed=st.integers(0, 99))
def test_proposed_designs_survive_saving_and_changes_of_ownership(situation, guests, archive, seed):
    project = random_project(guests, SITUATIONS[situation], archive)
    assessment = assess_topologies(project, SMALL_CATALOGUE, RULES, DAY)
    context = make_context(project, SMALL_CATALOGUE)
    draw = random.Random(seed)
    prices = OfferPrices(project.offer, SMALL_CATALOGUE.currency)
    for judged in assessment.topologies:
        if judged.design is None:
            # The search counts candidates only for a topology it tried, so its winner must not have been rejected.
            assert not [reason for reason in judged.reasons if reason.rule == "choice.parts_fit"]
            assert not [reason for reason in judged.reasons if str(reason.text).startswith(("Short of", "Cables"))]
            continue
        design = judged.design
        saved = Project.model_validate_json(
            project_text(project.model_copy(update={"configuration": design.configuration}))
        )
        assert saved.configuration == design.configuration
        evaluated = prices.reprice_design(evaluate(saved.configuration, context))
        unexplained = replace(with_cluster_reasons(design, lambda *_: ()), reasons=())  # only a search knows them
        assert (with_first_limit(evaluated, context) if design is assessment.chosen else evaluated) == unexplained
        assert billed_quantities(design) == bought_quantities(design.configuration)

        partly = map_components(design.configuration, lambda component: component.changed(owned=draw.random() < 0.5))
        for owned in (evaluate(partly, context), evaluate(design.configuration.all_owned(), context)):
            assert (owned.compute, owned.storage, owned.backup, owned.runway) == (
                design.compute,
                design.storage,
                design.backup,
                evaluated.runway,
            )
            assert problems_of(owned) == problems_of(design)
            assert billed_quantities(owned) == bought_quantities(owned.configuration)


@pytest.mark.slow
@pytest.mark.parametrize("situation", range(len(SITUATIONS)))
@few_examples
@given(guests=st.lists(groups, min_size=1, max_size=2), other=st.sampled_from(SITUATIONS), seed=st.integers(0, 999))
def test_any_counts_under_any_requirements_are_evaluated_or_refused(situation, guests, other, seed):
    proposals = assess_topologies(random_project([group()], SITUATIONS[situation], 1), SMALL_CATALOGUE, RULES, DAY)
    context = make_context(random_project(guests, other, seed % 2), SMALL_CATALOGUE)
    draw = random.Random(seed)

    def shuffle(value):
        if isinstance(value, list):
            return [shuffle(item) for item in value if draw.random() > 0.05]
        if not isinstance(value, dict):
            return value
        changed = {key: item if key == "part" else shuffle(item) for key, item in value.items()}
        return changed | {"count": draw.randint(1, 13)} if "count" in value and draw.random() < 0.15 else changed

    for design in filter(None, (judged.design for judged in proposals.topologies)):
        try:
            configuration = Configuration.model_validate(shuffle(design.configuration.model_dump(mode="json")))
        except ValueError:
            continue
        if configuration.topology == "fleet" and len(context.answers.sites) == 1:
            continue
        result = evaluate(configuration, context)
        is_short = any(runway.needed > runway.available for runway in result.runway)
        assert result.blockers or not is_short
        assert billed_quantities(result) == bought_quantities(configuration)


@pytest.mark.slow
def test_chosen_configuration_in_a_project_is_offered_as_it_is():
    project = make_project(**PROJECTS["ceph"][1])
    stored = json.loads(ASSESSMENT_ADAPTER.dump_json(assess(project, bundled_catalogue(), RULES, DAY)))["chosen"]
    fixed = make_project(**PROJECTS["ceph"][1] | workload(count=10) | {"configuration": stored["configuration"]})
    assessment = assess(fixed, bundled_catalogue(), RULES, DAY)
    assert (assessment.chosen.topology, str(assessment.chosen.price.total_net)) == (
        stored["topology"],
        stored["price"]["total_net"],
    )
    assert assessment.best.design.price.total_net < assessment.chosen.price.total_net
    assert pickle.loads(pickle.dumps(fixed)) == fixed
