"""VMs that may use hard disks are offered their own cluster, and a design says why it stores them on flash."""

import random
from dataclasses import replace
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of
from tests.support.engine.projects import group, make_project
from wizard.choices.design.design_notices import design_notices
from wizard.choices.design.design_prices import further_prices
from wizard.engine.pipeline.disk_cluster import DISK_CLUSTER_KEY
from wizard.engine.pipeline.saving_hints import saving_hints
from wizard.engine.search.ranking import unexplained_deviations
from wizard.flow.outcome import disk_cluster_saving, main_savings
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.results.capacity_summary import capacity_rows

SERVERS = group(count=300, memory="12 GiB", disk="140 GiB")


def archives(count, **fields):
    return group(**{"name": "Archive", "count": count, "disk": "25000 GiB", "storage": "disk", **fields})


def deal_with(*groups):
    return Deal(make_project(workload={"groups": list(groups)}, availability={"ha": True, "rpo_minutes": 0}))


def disk_cluster_hint(deal, rules):
    return next((hint for hint in saving_hints(deal.pricer, rules) if hint.key == DISK_CLUSTER_KEY), None)


def test_the_hint_states_what_the_own_cluster_saves(rules):
    deal = deal_with(SERVERS, archives(8))
    hint = disk_cluster_hint(deal, rules)
    separated = deal_with(SERVERS, archives(8, cluster="HDD"))
    assert hint.project.workload == separated.project.workload
    assert str(hint.title).startswith("Every node has hard disks because of 8 VMs (Archive).")
    assert f"This saves {deal.total - separated.total:,.0f} EUR" in str(hint.title)
    assert "Self-healing requires 4 nodes." in str(hint.title)


@pytest.mark.slow
def test_a_small_surcharge_is_stated_but_is_no_saving_of_the_summary(rules):
    deal = deal_with(SERVERS, archives(2))
    hint = disk_cluster_hint(deal, rules)
    assert f"This costs {Deal(hint.project).total - deal.total:,.0f} EUR more" in str(hint.title)
    assert hint.title in [assumption.saves for assumption in deal.complete.assumptions]
    assert hint.title not in main_savings(deal.complete)
    assert disk_cluster_saving(deal.complete) is None
    assert disk_cluster_hint(deal, rules.with_changes({"choice.disk_cluster_surcharge": Fraction(1, 100)})) is None


@pytest.mark.sweep
@pytest.mark.parametrize(
    "groups",
    [[group()], [archives(5, disk="4000 GiB")], [SERVERS, archives(8, cluster="Archive")]],
    ids=["no hard disks", "only VMs on hard disks", "already apart"],
)
def test_no_own_cluster_is_sized(groups, rules):
    deal = deal_with(*groups)

    def size(project, *arguments, **options):
        assert all(vms.cluster != "HDD" for vms in project.workload.groups)
        return deal.pricer.size(project, *arguments, **options)

    hints = saving_hints(replace(deal.pricer, size=size), rules)
    assert DISK_CLUSTER_KEY not in [hint.key for hint in hints]


def project_with_files(vms, tebibytes, vendor=None, **preferences):
    files = group(name="Files", count=2, vcpus=4, memory="16 GiB", disk=f"{tebibytes * 512} GiB")
    servers = group(count=vms, vcpus=4, memory="10 GiB", disk="130 GiB")
    workload = {"groups": [servers, files], "growth_percent_per_year": 5}
    return make_project(workload=workload, preferences={"vendor": vendor, **preferences})


def test_an_archive_on_flash_has_its_reason_beside_the_assumption():
    assessment = SIZER.size(project_with_files(300, 80, "Dell", platform="r7715"), DAY, depth="design")
    reason = "The data of Files is on flash, because the chosen hardware has no hard disks."
    assert not assessment.chosen.storage.has_hard_disks
    assert reason in str(assessment.chosen.explanation)
    (assumed,) = (entry for entry in assessment.assumptions if entry.key == "workload.groups.storage")
    assert str(assumed.text).endswith(reason)


def test_the_summary_names_a_decisive_saving_although_the_search_chose_flash():
    project = project_with_files(444, 118, "Dell")
    assessment = SIZER.size(project, DAY)
    separated = Deal(with_answers(project, {"workload.groups.1.cluster": "HDD"}))
    saving = assessment.offer_total_net - separated.total
    named = str(disk_cluster_saving(assessment))
    assert named.startswith("Hard disks would suit 2 VMs (Files), but this design has none.")
    assert f"This saves {saving:,.0f} EUR" in named
    assert "none of the servers that we compared is cheaper with hard disks" in str(assessment.chosen.explanation)


@pytest.mark.slow
@pytest.mark.thinned(first=2)
@pytest.mark.parametrize("seed", range(30))
def test_no_sound_design_that_is_decisively_cheaper_goes_unpriced(seed, rules):
    dice = random.Random(seed)
    vendor = ("Dell", None, "HPE", None, "Lenovo", "Supermicro")[seed % 6]
    project = project_with_files(dice.randint(80, 450), dice.randint(20, 150), vendor)
    assessment = SIZER.size(project, DAY)
    design = assessment.chosen
    assert design.storage.has_hard_disks or "is on flash, because" in str(design.explanation)
    rivals = {
        "own cluster": {"workload.groups.1.cluster": "HDD"},
        "flash": {"workload.groups.1.storage": "flash"},
        "hard disks": {"preferences.drive_kind": "hdd"},
        "a node more": {"preferences.nodes_per_site": design.node_count + 1},
        "a node less": {"preferences.nodes_per_site": design.node_count - 1},
    }
    decisive_net = Fraction(assessment.offer_total_net) * (1 - rules("choice.decisive_share"))
    for name, answers in rivals.items():
        rival = SIZER.size(with_answers(project, answers), DAY, depth="design")
        if rival.chosen is None or rival.chosen.blockers or rival.offer_total_net > decisive_net:
            continue
        if unexplained_deviations(rival.chosen) <= unexplained_deviations(design):
            saving = assessment.offer_total_net - rival.offer_total_net
            assert f"This saves {saving:,.0f} EUR" in str(disk_cluster_saving(assessment)), name


@pytest.mark.slow
def test_the_summary_names_a_smaller_saving_that_also_meets_the_standard(rules):
    groups = [
        group(count=450, vcpus=2, memory="8 GiB", disk="100 GiB"),
        group(name="Large", count=30, vcpus=8, memory="48 GiB", disk="400 GiB"),
        archives(6, vcpus=4, memory="16 GiB", disk="25 TiB"),
    ]
    workload = {"groups": groups, "growth_percent_per_year": 8, "years": 5}
    data = {"workload": workload, "preferences": {"vendor": "Supermicro"}, "existing": {"switch_gbps": 25}}
    deal = Deal(Project.model_validate({"format": "rackwright-project/1", **data}))
    hint = disk_cluster_hint(deal, rules)
    assert (hint.saves(rules("choice.decisive_share")), hint.design.deviations) == (False, ())
    assert deal.design.deviations
    assert disk_cluster_saving(deal.complete) == hint.title


@pytest.mark.slow
def test_no_saving_gives_up_a_requirement(rules):
    """Erasure coding would turn this stretch cluster into one with a standby site and manual failover."""
    large = {"workload__groups__1": archives(4, disk="15 TiB"), "preferences__nodes_per_site": 6}
    deal = deal_of(130, "rooms", existing__switch_gbps=25, **large)
    assert not [hint.key for hint in saving_hints(deal.pricer, rules) if hint.design.missed_requirements]


def test_the_reserve_for_a_shared_database_ssd_says_so():
    deal = deal_with(group(count=8), archives(1))
    labels = [str(step.label) for row in capacity_rows(deal.design, deal.assessment) for step in row.column.steps]
    assert "Reserve for a failed database SSD with 2 hard disks" in labels


@pytest.mark.slow
def test_the_overview_offers_a_decisive_saving_and_the_offer_gives_its_reason():
    deal = Deal(project_with_files(444, 118, "Dell"))
    *_, prices = further_prices(deal.pricer, lambda: deal.sizer)
    notices = design_notices(deal.assessment, None, (), prices, None)
    (button,) = next(notice.changes for notice in notices if notice.is_unfolded)
    assert str(button.title) == "Own cluster for hard disks"
    assert "The VMs on hard disks have a cluster of their own" in str(deal.choose(button).design.explanation)
