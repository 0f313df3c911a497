"""The user's design: its difference to the recommendation, the fixes for its blockers, and the way back to it."""

from datetime import date

import pytest

from tests.support.days import DAY
from tests.support.offers.configurator import after, chosen_design, editor, example, opened, size, total, values_of
from tests.support.offers.sent_examples import sent_project
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope
from wizard.choices.configurator.tabs import design_tabs, with_automatic_design
from wizard.choices.design.design_prices import further_prices
from wizard.choices.results.comparison import has_comparison
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.inputs.answers import validated_copy, with_answer
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent, without_revisions
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import ENGLISH
from wizard.offer.customer_view import customer_project
from wizard.project.site_layout import with_site_guest_count, with_site_layout

pytestmark = pytest.mark.slow


def own(name="vmware-replacement", pin="memory_per_node"):
    return editor(opened(name)[0]).step(pin, 1).project


def prices_of(project):
    assessment = size(project)
    pricer = ChangePricer(project, assessment, size, DAY)
    return list(further_prices(pricer, bundled_sizer, PinScope.of(assessment.chosen)))[-1]


def with_more_vms(project, factor):
    groups = tuple(validated_copy(group, count=round(group.count * factor)) for group in project.workload.groups)
    return with_answer(project, "workload.groups", groups)


def select(project, key):
    return next(tab for tab in design_tabs(project, size(project)) if tab.key == key).select(project)


def test_automatic_returns_to_the_design_of_the_standards_tab():
    project = own()
    assert with_automatic_design(project) == opened("vmware-replacement")[0]
    assert prices_of(project).tabs["standard"].total_net == total(with_automatic_design(project)) < total(project)


@pytest.mark.parametrize(
    ("name", "pin"),
    [("vmware-replacement", "memory_per_node"), ("standby-site", "sockets"), ("server-check", "nodes_per_site")],
)
def test_a_blocker_after_more_vms_has_a_priced_fix_that_keeps_the_servers(name, pin):
    project = with_more_vms(own(name, pin), 2)
    assert chosen_design(project).blockers
    fixes = prices_of(project).fixes
    assert fixes
    for fix in fixes:
        assert not chosen_design(fix.project).blockers
        assert fix.difference_net == total(fix.project) - total(project)
        assert values_of(fix.project)["topology"] == values_of(project)["topology"]
    assert values_of(project)["platform"] in [values_of(fix.project)["platform"] for fix in fixes]


def test_too_little_memory_is_fixed_by_memory_or_by_a_node():
    project = editor(opened("vmware-replacement")[0]).step("memory_per_node", -1).project
    assert [str(fix.title) for fix in prices_of(project).fixes] == ["640 GiB of memory per node", "5 nodes"]


def test_branches_added_later_get_servers_and_the_main_cluster_stays():
    project = own("small-company-ha")
    branches = with_site_guest_count(with_site_layout(project, "branches", ENGLISH), 1, 2, ENGLISH)
    design = size(branches).chosen
    main, _ = design.configuration.clusters
    assert main.groups == project.configuration.clusters[0].groups
    assert not design.blockers


def test_a_cheaper_design_with_the_same_change_is_only_suggested():
    project = own(pin="nodes_per_site")
    suggestion = prices_of(project).suggestion
    assert suggestion.difference_net == total(suggestion.project) - total(project) < 0
    assert values_of(suggestion.project)["nodes_per_site"] == values_of(project)["nodes_per_site"]


@pytest.mark.parametrize(
    "start", [own, lambda: example(nodes_per_site=6), lambda: own("server-check", "nodes_per_site")]
)
def test_a_look_at_a_standard_keeps_the_design(start):
    project = start()
    other = select(project, "standard" if project.existing.servers else "economy")
    assert size(other).chosen.configuration != size(project).chosen.configuration
    reopened = Project.model_validate_json(other.model_dump_json(exclude_unset=True))
    assert select(reopened, "unnamed-0") == project


def test_two_unnamed_designs_are_both_kept():
    second = editor(select(own(), "economy")).step("memory_per_node", 1).project
    kept = select(second, "performance").unnamed_designs
    assert [design.configuration for design in kept] == [own().configuration, second.configuration]


def test_an_unnamed_design_reaches_no_customer():
    project = select(own(), "economy")
    assert not has_comparison(project)
    assert not customer_project(project).unnamed_designs
    assert not without_revisions(project).unnamed_designs
    assert size(project).fingerprint == size(customer_project(project)).fingerprint


def test_a_step_after_sending_starts_from_the_sent_hardware_and_can_be_taken_back():
    sent = sent_project("vmware-replacement")
    state = editor(sent).step("memory_per_node", 1)
    assert not is_unchanged_since_sent(state.project)
    assert values_of(state.project) == values_of(sent) | {"memory_per_node": state.values["memory_per_node"]}
    assert is_unchanged_since_sent(after(state).step("memory_per_node", -1).project)
    assert size(with_automatic_design(state.project)).offers_recommendation


def test_in_a_binding_offer_a_chassis_with_a_price_follows():
    catalogue = bundled_sizer().catalogue
    project = with_answer(opened("branch-office")[0], "offer.mode", "binding")
    usual = editor(opened("branch-office")[0]).step("memory_per_node", 1).values["platform"]
    firm = {"confidence": "A", "indicative": False, "valid_until": date.max}

    def priced(part):
        changes = {"confidence": "C"} if part.id == usual else firm
        return part.model_copy(update={"price": part.price.model_copy(update=changes)})

    own_list = catalogue.replaced({name: tuple(map(priced, parts)) for name, parts in catalogue.groups.items()})
    sizer = Sizer(own_list.model_copy(update={"indicative": False}), bundled_sizer().rulebook)
    state = HardwareEditor(project, None, PinScope(), sizer, DAY).step("memory_per_node", 1)
    assert "platform" in state.required
    assert state.values["platform"] != usual
