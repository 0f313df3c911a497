"""Each assumption is listed with its value when the project omits the setting, and only then."""

from __future__ import annotations

import ast
import inspect

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import assess_offered, group, make_project
from tests.support.sentences import sentence_templates, uncovered_templates
from wizard.engine import assess
from wizard.engine.requirements import defaults

SITES = [{"name": "Wien"}, {"name": "Graz"}]


MEASURED_GROUP = group(measured={"cpu_percent": 10})


def with_workload(**parts):
    return {"workload": {"groups": [group()], "years": 0, **parts}}


def with_groups(*groups, **overrides):
    return {"workload": {"groups": list(groups), "years": 0, **overrides}}


def with_existing(**parts):
    return {"existing": parts}


def with_backup(**parts):
    return {"backup": {"wanted": True, **parts}}


def with_import_note(*, is_doubt):
    return {"inventory": {"choice_notes": [{"text": {"en": "so it is"}, "is_doubt": is_doubt}]}}


KEPT_SERVERS = with_existing(servers=[{"count": 3, "cores": 32, "memory": "256 GiB"}], keep_nodes=True)
WITH_BRANCH = with_groups(group(count=51, memory="12 GiB", site="HQ"), group(name="Till", site="Shop")) | {
    "sites": [{"name": "HQ"}, {"name": "Shop", "role": "branch"}],
    "backup": {"wanted": True},
}
CASES = [
    (
        "availability.node_failures",
        "A repair takes 24 h, more than the recovery time allows: without HA, the VMs of 1 failed node are started "
        "manually on the others.",
        {"availability": {"ha": False, "rto_minutes": 240}},
        {"availability": {"ha": False, "rto_minutes": 240, "node_failures": 1}},
    ),
    (
        "workload.growth_percent_per_year",
        "For cores and memory, growth of 0 % per year is assumed.",
        {"workload": {"groups": [group()], "data_growth_percent_per_year": 20}},
        {"workload": {"groups": [group()], "data_growth_percent_per_year": 20, "growth_percent_per_year": 0}},
    ),
    ("sites", "Everything is planned at a single site.", {}, {"sites": SITES[:1]}),
    (
        "backup.wanted",
        "A new design includes a backup server; an extension does not.",
        {"existing": {**KEPT_SERVERS["existing"], "hypervisor": "proxmox"}, "backup": None},
        {**KEPT_SERVERS, "backup": None},  # hosts that are reinstalled get one
    ),
    (
        "existing.hypervisor",
        "Retained servers are assumed to need a new installation and subscriptions.",
        KEPT_SERVERS,
        with_existing(**KEPT_SERVERS["existing"], version="9.1"),
    ),
    ("inventory", "Import: so it is.", with_import_note(is_doubt=False), {}),
    (
        "inventory",
        "Import, to be checked: so it is.",
        with_import_note(is_doubt=True),
        with_import_note(is_doubt=False),
    ),
    # --- the workload
    (
        "workload.growth_percent_per_year",
        "Growth of 0 % per year is assumed.",
        {},
        with_workload(growth_percent_per_year=0),
    ),
    (
        "workload.years",
        "The planning period is 3 years.",
        with_workload(years=None),
        with_workload(years=0),
    ),
    (
        "workload.vcpus_per_core",
        "4 vCPUs per physical core are assumed.",
        {},
        with_workload(vcpus_per_core=4),
    ),
    (
        "workload.vcpus_per_core",
        "For groups without their own ratio, 4 vCPUs per physical core are assumed.",
        with_groups(group(vcpus_per_core=1), group()),
        with_groups(group(), group()),
    ),
    (
        "workload.vcpus_per_core",
        "Where no CPU load is measured, 4 vCPUs per physical core are assumed.",
        with_workload(size_by="measured", groups=[group(measured={"cpu_percent": 10})]),
        with_workload(groups=[group(measured={"cpu_percent": 10})]),
    ),
    (
        "workload.reserve_percent",
        "A reserve of 30 % is added to the measured usage.",
        with_groups(MEASURED_GROUP, size_by="measured"),
        with_groups(MEASURED_GROUP, size_by="measured", reserve_percent=30),
    ),
    (
        "workload.size_by",
        "Cores are sized for the CPU load plus 30 %, with at most 8 vCPUs each. "
        "Every VM keeps its memory. VMs without measurements are sized as allocated.",
        with_groups(MEASURED_GROUP, size_by="measured"),
        with_groups(MEASURED_GROUP),
    ),
    (
        "workload.size_by",
        "Sizing by usage was requested, but there is no usage data: VMs are sized by their allocation.",
        with_workload(size_by="measured"),
        with_groups(MEASURED_GROUP, size_by="measured"),
    ),
    (
        "workload.groups.iops",
        "Unless specified, each VM on flash is assumed to need 50 IOPS.",
        with_groups(group(), group(iops=10, write_percent=30)),
        with_groups(group(iops=0), group(storage="disk")),
    ),
    (
        "workload.groups.iops",
        "The hard disks are selected by capacity, not by IOPS.",
        with_groups(group(iops=0), group(storage="disk")),
        with_groups(group(iops=0), group(storage="disk", iops=0)),
    ),
    (
        "workload.groups.write_percent",
        "For groups without a figure of their own, 30 % of the I/O is assumed to be writes.",
        with_groups(group(iops=10), group(iops=10, write_percent=30)),
        with_groups(group(iops=10, write_percent=30), group(iops=0)),
    ),
    (
        "workload.groups.storage",
        "The VMs are assumed to need flash storage.",
        {},
        with_groups(group(storage="flash")),
    ),
    (
        "workload.groups.storage",
        "Groups without a choice of their own are assumed to need flash storage.",
        with_groups(group(storage="disk"), group()),
        with_groups(group(), group()),
    ),
    (
        "workload.groups.storage",
        "For files, with 10 TiB or more per VM, hard disks are assumed to be fast enough, as for files, "
        "archives and video.",
        with_groups(group(), group(name="files", count=1, disk="10 TiB", iops=100)),
        with_groups(group(), group(name="files", count=1, disk="10 TiB", iops=101)),
    ),
    (
        "workload.groups.ha",
        "The project does not require HA, but some VMs do: HA is planned for these only.",
        {"availability": {"ha": False}, **with_groups(group(), group(ha=True))},
        {"availability": {"ha": False}},
    ),
    (
        "workload.groups.apart",
        "Growth adds no VMs that must be kept apart; new VMs can run on any node.",
        with_groups(group(), group(count=2, apart="db"), years=1, growth_percent_per_year=1),
        with_groups(group(), group(count=2, apart="db"), years=1, growth_percent_per_year=0),
    ),
    (
        "workload.groups.apart",
        "Growth adds no VMs that must be kept apart; new VMs can run on any node.",
        with_groups(group(), group(count=2, apart="db"), years=1, growth_percent_per_year=1),
        with_groups(group(), group(count=2), years=1, growth_percent_per_year=1),
    ),
    # --- availability
    ("availability.ha", "High availability (HA) is assumed.", {}, {"availability": {"ha": True}}),
    (
        "availability.ha",
        "High availability (HA) is assumed, because node failures must be tolerated.",
        {"availability": {"node_failures": 1}},
        {"availability": {"node_failures": 1, "ha": True}},
    ),
    (
        "availability.ha",
        "High availability (HA) is assumed.",
        {"availability": {"rto_minutes": 15}},
        {"availability": {"rto_minutes": 15, "ha": True}},
    ),
    (
        "availability.node_failures",
        "The design allows for the failure of 1 node.",
        {},
        {"availability": {"node_failures": 1}},
    ),
    (
        "availability.node_failures",
        "The design allows for the failure of 1 node.",
        {},
        {"availability": {"ha": False}},
    ),
    (
        "availability.disk_failures",
        "The design allows for 1 failed drive per node.",
        {},
        {"availability": {"disk_failures": 1}},
    ),
    (
        "availability.rpo_minutes",
        "With HA, the assumed target is no data loss if a node fails (RPO 0).",
        {},
        {"availability": {"rpo_minutes": 0}},
    ),
    (
        "availability.rpo_minutes",
        "Without HA, restoring from backup is assumed to be sufficient.",
        {"availability": {"ha": False}, **with_backup()},
        {"availability": {"ha": False}, **with_backup(wanted=False)},
    ),
    (
        "availability.rpo_minutes",
        "Without a backup, all data may be lost.",
        {"availability": {"ha": False}, **with_backup(wanted=False)},
        {"availability": {"ha": False}, **with_backup()},
    ),
    (
        "availability.survive_site_loss",
        "After the loss of a site, restoring from backup is assumed to be sufficient.",
        {"sites": SITES},
        {"sites": SITES[:1]},
    ),
    (
        "availability.survive_site_loss",
        "After the loss of a site, restoring from backup is assumed to be sufficient.",
        {"sites": SITES},
        {"sites": SITES, "availability": {"survive_site_loss": False}},
    ),
    # --- backup
    (
        "backup.wanted",
        "A backup server is included.",
        {"backup": {}},
        {"backup": {"wanted": True}},
    ),
    (
        "backup.wanted",
        "The design includes backups.",
        {"backup": {"keep": {"daily": 7}}},
        {"backup": {"keep": {"daily": 7}, "wanted": True}},
    ),
    (
        "backup.target",
        "Without Internet access, no provider can be reached: a backup server is included instead.",
        {"backup": {"target": "hosted"}, "air_gapped": True},
        {"backup": {"target": "hosted"}},
    ),
    (
        "backup.keep",
        "7 daily and 4 weekly backups are kept.",
        with_backup(),
        with_backup(keep={"daily": 7, "weekly": 4}),
    ),
    (
        "backup.daily_change_percent",
        "Backup capacity assumes a daily change rate of 3 %.",
        with_backup(),
        with_backup(daily_change_percent=3),
    ),
    (
        "backup.daily_change_percent",
        "For the replication snapshots, 3 % of the data is assumed to change each day.",
        with_backup(wanted=False),
        with_backup(),
    ),
    (
        "backup.streams",
        "4 backups run at a time.",
        with_backup(),
        with_backup(streams=4),
    ),
    *(
        (
            "backup.offsite_window_hours",
            "Each off-site copy may take 8 hours.",
            with_backup(**copy),
            other,
        )
        for copy in ({"offsite": "one-way"}, {"s3": True})
        for other in (with_backup(), with_backup(**copy, offsite_window_hours=8))
    ),
    (
        "backup.tape_sets",
        "The rotation has 5 tape sets.",
        with_backup(tape=True),
        with_backup(tape=True, tape_sets=5),
    ),
    (
        "backup.tape_sets",
        "The rotation has 5 tape sets.",
        with_backup(tape=True),
        with_backup(),
    ),
    (
        "backup.removable_sets",
        "The rotation has 2 sets of removable disks.",
        with_backup(removable=True),
        with_backup(removable=True, removable_sets=2),
    ),
    (
        "backup.removable_sets",
        "The rotation has 2 sets of removable disks.",
        with_backup(removable=True),
        with_backup(),
    ),
    # --- existing infrastructure
    (
        "existing.storage",
        "VM disks are planned on new drives.",
        {},
        with_existing(storage=[{"kind": "nfs", "usable": "9 TiB"}]),
    ),
    (
        "existing.storage",
        "The existing storage fabric has free ports for the new nodes.",
        with_existing(storage=[{"kind": "nfs", "usable": "9 TiB"}]),
        {},
    ),
    (
        "existing.quorum_host",
        "If the cluster needs a witness, the offer includes one.",
        with_existing(),
        with_existing(quorum_host=False),
    ),
    (
        "existing.switch_gbps",
        "The existing switches are unknown: the ports that the design needs there are a prerequisite.",
        with_existing(),
        with_existing(switch_gbps=10),
    ),
    (
        "existing.switch_gbps",
        "The existing switches have enough free 10 Gbit/s ports and operate as a pair. We assume SFP+ ports; RJ45 "
        "ports need other cards and cables.",
        with_existing(switch_gbps=10),
        with_existing(switch_gbps=25),
    ),
    (
        "site_links",
        "The inter-site links already exist and are not in the bill of materials.",
        {"sites": SITES},
        {"sites": SITES[:1]},
    ),
    (
        "site_links",
        "The inter-site links already exist and are not in the bill of materials.",
        {"sites": [SITES[0], {"name": "Linz", "role": "witness"}]},
        {},
    ),
    # --- budget and subscriptions
    (
        "budget.net",
        "No budget specified: the design follows the standard in full.",
        {},
        {"budget": {"net": "0.00"}},
    ),
    (
        "budget.subscription_years",
        "The subscriptions run for 3 years.",
        {},
        {"budget": {"subscription_years": 3}},
    ),
    (
        "preferences.subscription",
        "The subscription level is Basic.",
        {},
        {"preferences": {"subscription": "basic"}},
    ),
    (
        "preferences.subscription",
        "The subscription level is Standard.",
        with_groups(group(count=51, memory="12 GiB")),
        with_groups(group(count=50, memory="12 GiB")),
    ),
    (
        "preferences.subscription",
        "The subscription level is Standard. A branch, and a backup server that only holds a copy, get the "
        "level for their own size.",
        with_groups(group(count=51, memory="12 GiB")) | {"backup": {"wanted": True, "offsite": "one-way"}},
        with_groups(group(count=51, memory="12 GiB")),
    ),
    (
        "preferences.subscription",
        "The subscription level of the nodes is Basic.",
        with_backup() | {"preferences": {"backup_subscription": "premium"}},
        with_backup(),
    ),
    (
        "preferences.subscription",
        "The subscription level of the nodes is Standard. A branch gets the level for its own size.",
        WITH_BRANCH | {"preferences": {"backup_subscription": "premium"}},
        WITH_BRANCH,
    ),
    (
        "preferences.subscription",
        "The subscription level is Standard, the lowest with an offline key for an air-gapped system.",
        {"air_gapped": True},
        {},
    ),
    (
        "workload.as_of",
        "The workload figures date from 1 June 2026; growth is counted from that date.",
        with_workload(as_of="2026-06-01"),
        with_workload(as_of=DAY.isoformat()),
    ),
    (
        "workload.groups",
        "The hardware is described, but not checked against a list of VMs.",
        with_groups() | {"preferences": {"topology": "hci-ceph", "nodes_per_site": 3}},
        {},
    ),
]
MEMORY_ASSUMPTION = "Memory is not overcommitted; ballooning and KSM do not count as capacity."


@pytest.mark.slow
@pytest.mark.parametrize(("key", "sentence", "left_open", "stated"), CASES)
def test_assumption_is_listed_only_for_unspecified_setting(catalogue, rules, key, sentence, left_open, stated):
    def listed_assumptions(parts):
        assumptions = assess_offered(make_project(**parts), catalogue, rules, DAY).assumptions
        listed = [(assumption.key, str(assumption.text)) for assumption in assumptions]
        assert ("workload.memory", MEMORY_ASSUMPTION) in listed
        return listed

    assert listed_assumptions(left_open).count((key, sentence)) == 1
    assert (key, sentence) not in listed_assumptions(stated)


def test_every_assumption_has_a_test_case():
    constants = (node for node in ast.walk(ast.parse(inspect.getsource(defaults))) if isinstance(node, ast.Constant))
    texts = [
        constant.value for constant in constants if isinstance(constant.value, str) and " specified" in constant.value
    ]
    texts += [text for module in (defaults, assess) for text in sentence_templates(module) if "Changed for" not in text]
    texts = [text for text in texts if "staged expansion" not in text]  # listed among the changed rules
    assert uncovered_templates(texts, [MEMORY_ASSUMPTION, *(sentence for _, sentence, *_ in CASES)]) == []
