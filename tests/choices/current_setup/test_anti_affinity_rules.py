"""The anti-affinity rules of an RVTools export become labels once they are kept, and reach price and handover."""

import re

import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.features import SIZER
from tests.support.inventory.books import VINFO_HEADER, guest_row, write_workbook
from tests.support.inventory.exports import GUEST, build_export, merge_exports
from tests.support.inventory.imported_projects import draft_project
from wizard.choices.current_setup.choices import project_proposals, with_proposals_accepted
from wizard.choices.current_setup.prices import describe_rule_price, price_rules
from wizard.flow.offers import make_offer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.inventory.regrouping import with_choices, with_vm_choices
from wizard.inventory.updating import update_from_import
from wizard.model.imported.vm_proposals import unmet_rules
from wizard.model.inputs.answers import with_answer
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import ENGLISH
from wizard.offer.customer_view import without_vm_list
from wizard.persistence.projects import project_text, read_project
from wizard.sending.pseudonyms import pseudonymise_project, restore_names

APART = "Anti Affinity"
COLUMNS = ("Cluster rule(s)", "Cluster rule name(s)", "Cluster")


def members(kinds, rule_names, *vms, cluster="Production"):
    return [{**GUEST, "VM": vm, **dict(zip(COLUMNS, (kinds, rule_names, cluster), strict=True))} for vm in vms]


PAIRS = members(APART, "Separate DCs", "dc1", "dc2") + members(APART, "Separate mail", "mail1", "mail2")
TRIPLE = members(APART, "Separate ERP", "erp1", "erp2", "erp3")
TOGETHER = members("Affinity", "Shop together", "shop", "cache")


def export_of(rows):
    return merge_exports(build_export(vinfo=rows))


def kept(rows):
    return with_proposals_accepted(draft_project(export_of(rows)), ENGLISH)


def labels(project):
    return {name: group.apart for group in project.workload.groups if group.apart for name in group.members}


def doubts(project):
    return " ".join(str(note.message(with_names=True)) for note in project.inventory.assumptions if note.is_doubt)


def test_rules_become_labels_only_while_they_are_kept():
    project = draft_project(export_of(PAIRS))
    assert labels(project) == {}
    accepted = with_proposals_accepted(project, ENGLISH)
    assert labels(accepted) == {"dc1": "DRS-1", "dc2": "DRS-1", "mail1": "DRS-2", "mail2": "DRS-2"}
    assert with_choices(accepted, ENGLISH, anti_affinity="drop").workload == project.workload


@pytest.mark.parametrize(
    ("kinds", "names", "expected"),
    [
        ("Affinity", "Shop", "rules that keep VMs together are not planned: Shop"),
        ("VM-Host Anti Affinity", "Oracle", "such as VM-to-host rules, are not planned: Oracle"),
        ("Affinity, Anti Affinity", "Shop, cache, DCs", "kinds and names do not match"),
        (APART, "", "kinds and names do not match"),
        ("", "Shop", "kinds and names do not match"),
    ],
)
def test_any_other_rule_is_named_and_never_becomes_a_label(kinds, names, expected):
    project = with_choices(draft_project(export_of(members(kinds, names, "a", "b"))), ENGLISH, anti_affinity="keep")
    assert labels(project) == {}
    assert expected in doubts(project)


def test_kinds_and_names_are_matched_in_their_order():
    rows = members("Affinity, Anti Affinity", "Shop, Web", "a") + members("anti-affinity", "Web", "b")
    rows += members("Affinity", "Shop", "c") + members(APART, "DCs, both", "dc1", "dc2")
    assert labels(kept(rows)) == {"a": "DRS-1", "b": "DRS-1", "dc1": "DRS-2", "dc2": "DRS-2"}


def test_equal_names_in_different_clusters_are_different_rules():
    rows = members(APART, "DCs", "a", "b") + members(APART, "DCs", "c", "d", cluster="Test")
    assert labels(kept(rows)) == {"a": "DRS-1", "b": "DRS-1", "c": "DRS-2", "d": "DRS-2"}


def test_a_vm_in_two_rules_follows_the_larger_and_the_other_is_named():
    rows = (
        members(APART, "Pair", "x") + members(f"{APART}, {APART}", "Pair, Web", "a") + members(APART, "Web", "b", "c")
    )
    project = kept(rows)
    assert labels(project) == dict.fromkeys("abc", "DRS-2")
    assert [rule.name for rule in unmet_rules(project)] == ["Pair"]
    assert "not kept in full: Pair" in str(project_proposals(project)[0].reason)


@pytest.mark.parametrize("choice", [{"excluded": True}, {"plan": "disks-only"}])
def test_a_rule_needs_two_vms_that_run(choice):
    project = with_vm_choices(kept(PAIRS), {"dc2"}, ENGLISH, **choice)
    assert labels(project) == {"mail1": "DRS-2", "mail2": "DRS-2"}
    assert unmet_rules(project) == []


def test_a_typed_label_stays_and_the_rule_that_it_breaks_is_named():
    project = draft_project(export_of([PAIRS[0] | {"CPUs": 6}, *PAIRS[1:]]))
    groups = [
        group.model_copy(update={"apart": "own"}) if group.members == ("dc1",) else group
        for group in project.workload.groups
    ]
    accepted = with_proposals_accepted(with_answer(project, "workload.groups", tuple(groups)), ENGLISH)
    assert labels(accepted)["dc1"] == "own"
    assert [rule.name for rule in unmet_rules(accepted)] == ["Separate DCs"]
    assert labels(with_choices(accepted, ENGLISH, anti_affinity="drop")) == {"dc1": "own"}


def test_an_update_brings_its_rules_and_names_those_that_are_gone():
    project = kept(PAIRS)
    newer = export_of([*members("", "", "dc1", "dc2"), *PAIRS[2:], *TRIPLE])
    updated = update_from_import(project, newer, project.inventory.choices, ENGLISH)
    assert set(labels(updated)) == {"mail1", "mail2", "erp1", "erp2", "erp3"}
    assert "no longer planned: Separate DCs" in doubts(updated)


def test_no_shared_project_has_the_name_of_a_rule():
    project = kept(PAIRS + TOGETHER)
    copy, key = pseudonymise_project(project)
    for shared in (copy, without_vm_list(project)):
        assert "Separate" not in project_text(shared)
        assert "Shop together" not in project_text(shared)
    assert len(labels(with_choices(copy, ENGLISH))) == 4
    assert labels(with_choices(copy, ENGLISH, anti_affinity="drop")) == {}
    assert restore_names(copy, key).inventory.vms == project.inventory.vms


def import_workbook(folder, rows, *flags):
    """Import 20 VMs without a rule, which need a cluster, and the given ones."""
    cells = [guest_row(f"app{number}", 4, 16384) for number in range(20)]
    cells += ([*guest_row(row["VM"]), *(row[column] for column in COLUMNS[:2])] for row in rows)
    book = write_workbook(folder / "export.xlsx", {"vInfo": [[*VINFO_HEADER, *COLUMNS[:2]], *cells]})
    path = folder / "deal.rackwright"
    run_command("import", book, "--out", path, *flags)
    return with_answer(read_project(path), "preferences.topology", "hci-ceph")


def price_of_other_answer(project):
    return price_rules(ChangePricer(project, SIZER.size(project, DAY, depth="design"), SIZER.size, DAY), ENGLISH)


def test_three_vms_apart_add_a_fourth_node(tmp_path):
    change = price_of_other_answer(import_workbook(tmp_path, PAIRS + TRIPLE))
    assert (change.basis.assessment.chosen.node_count, change.design.node_count) == (3, 4)
    assert change.difference_net > 0
    assert str(describe_rule_price(change)).endswith("EUR more, 4 nodes instead of 3.")


@pytest.mark.slow
def test_the_offer_says_which_vms_are_kept_apart(tmp_path):
    project = import_workbook(tmp_path, TRIPLE, "--accept-proposals")
    offer = make_offer(project, SIZER.size(project, DAY, depth="design"), on=DAY)
    rows = [row for section in offer.work_scope.vm_sections for row in section.rows if row.remark]
    assert [(row.count, str(row.remark)) for row in rows] == [(3, "On separate nodes: DRS-1")]


@pytest.mark.slow
def test_pairs_cost_nothing(tmp_path):
    change = price_of_other_answer(import_workbook(tmp_path, PAIRS, "--accept-proposals"))
    assert str(describe_rule_price(change)) == "Without the rules: no change in price."


def test_the_flag_wins_over_accepting_all_proposals(tmp_path):
    assert labels(import_workbook(tmp_path, PAIRS, "--accept-proposals", "--anti-affinity", "drop")) == {}


@pytest.mark.slow
def test_the_handover_creates_the_kept_rules_and_marks_the_others(tmp_path):
    project = import_workbook(tmp_path, PAIRS + TRIPLE + TOGETHER, "--anti-affinity", "keep")
    offer = make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)
    plan = build_handover_plan(offer, {}, SIZER, named=project)
    assert {guest.name for guest in plan.guests if "cluster-rule" in guest.obstacles} == {"shop", "cache"}
    names = {str(guest.id): guest.name for guest in plan.guests}
    rules = {}
    script = handover_text_files(plan, ENGLISH)["clusters/pve/guests.sh"]
    for guest_id, rule in re.findall(r"^(\d+) .* (apart-\d+)$", script, re.MULTILINE):
        rules.setdefault(rule, []).append(names[guest_id])
    assert sorted(map(sorted, rules.values())) == [["dc1", "dc2"], ["erp1", "erp2", "erp3"], ["mail1", "mail2"]]
