"""Each assumption is listed where the project leaves something open, with its value, and not where it says it."""

from __future__ import annotations

import ast
import inspect

import pytest

from tests.engine.conftest import DAY, group, make_project
from tests.sentences import unsaid, whole_sentences
from wizard.engine import assess
from wizard.engine.demand import defaults

SITES = [{"name": "Wien"}, {"name": "Graz"}]


USED = group(measured={"cpu_percent": 10})


def work(**parts):
    return {"workload": {"groups": [group()], "years": 0, **parts}}


def guests(*groups, **more):
    return {"workload": {"groups": list(groups), "years": 0, **more}}


def existing(**parts):
    return {"existing": parts}


def backup(**parts):
    return {"backup": {"wanted": True, **parts}}


KEPT = existing(servers=[{"count": 3, "cores": 32, "memory": "256 GiB"}], keep_nodes=True)
CASES = [
    ("sites", "No site specified: everything is planned at a single site.", {}, {"sites": SITES[:1]}),
    (
        "backup.wanted",
        "No backup server requested: a new design includes one, an extension does not.",
        {**KEPT, "backup": None},
        {**KEPT, **backup()},
    ),
    # --- the workload
    (
        "workload.growth_percent_per_year",
        "No growth specified: 0 % per year is assumed.",
        {},
        work(growth_percent_per_year=0),
    ),
    ("workload.years", "No planning period specified: 3 years are assumed.", work(years=None), work(years=0)),
    (
        "workload.vcpus_per_core",
        "No vCPU-to-core ratio specified: 4 vCPUs per physical core are assumed.",
        {},
        work(vcpus_per_core=4),
    ),
    (
        "workload.vcpus_per_core",
        "No overall vCPU-to-core ratio specified: for groups without their own ratio, 4 vCPUs per physical core are "
        "assumed.",
        guests(group(vcpus_per_core=1), group()),
        guests(group(), group()),
    ),
    (
        "workload.reserve_percent",
        "No headroom on measured usage specified: 30 % is assumed.",
        guests(USED, size_by="measured"),
        guests(USED, size_by="measured", reserve_percent=30),
    ),
    (
        "workload.size_by",
        "VMs are sized by their CPU and memory usage plus 30 % headroom, not by their allocation. Unmeasured VMs are "
        "treated like others of their size, or counted in full.",
        guests(USED, size_by="measured"),
        guests(USED),
    ),
    (
        "workload.size_by",
        "Sizing by usage was requested, but there is no usage data: VMs are sized by their allocation.",
        work(size_by="measured"),
        guests(USED, size_by="measured"),
    ),
    (
        "workload.groups.iops",
        "No IOPS specified: drives are selected by capacity. Measure the load.",
        {},
        guests(group(), group(iops=0)),
    ),
    (
        "workload.groups.iops",
        "Some groups have no IOPS specified and count as zero: measure their load.",
        guests(group(), group(iops=10, write_percent=30)),
        guests(group(iops=0), group(iops=10, write_percent=30)),
    ),
    (
        "workload.groups.write_percent",
        "Some groups have no write ratio specified: 30 % is assumed.",
        guests(group(iops=10), group(iops=10, write_percent=30)),
        guests(group(iops=10, write_percent=30), group(iops=0)),
    ),
    (
        "workload.groups.storage",
        "Storage performance not specified: flash is assumed.",
        {},
        guests(group(storage="flash")),
    ),
    (
        "workload.groups.storage",
        "Some groups have no storage performance specified: flash is assumed for these.",
        guests(group(storage="disk"), group()),
        guests(group(), group()),
    ),
    (
        "workload.groups.storage",
        "Storage performance not specified for files: with 10 TiB or more per VM, hard disks are assumed to be fast "
        "enough, as for files, archives and video.",
        guests(group(), group(name="files", count=1, disk="10 TiB", iops=100)),
        guests(group(), group(name="files", count=1, disk="10 TiB", iops=101)),
    ),
    (
        "workload.groups.ha",
        "The project does not require HA, but some VMs do: HA is planned for these only.",
        {"availability": {"ha": False}, **guests(group(), group(ha=True))},
        {"availability": {"ha": False}},
    ),
    (
        "workload.groups.apart",
        "Growth adds no VMs that must be kept apart; new VMs can run on any node.",
        guests(group(), group(count=2, apart="db"), years=1, growth_percent_per_year=1),
        guests(group(), group(count=2, apart="db"), years=1, growth_percent_per_year=0),
    ),
    (
        "workload.groups.apart",
        "Growth adds no VMs that must be kept apart; new VMs can run on any node.",
        guests(group(), group(count=2, apart="db"), years=1, growth_percent_per_year=1),
        guests(group(), group(count=2), years=1, growth_percent_per_year=1),
    ),
    # --- what may fail
    ("availability.ha", "Availability not specified: HA is assumed.", {}, {"availability": {"ha": True}}),
    (
        "availability.ha",
        "HA was neither requested nor declined: it is assumed because node failures must be tolerated.",
        {"availability": {"node_failures": 1}},
        {"availability": {"node_failures": 1, "ha": True}},
    ),
    (
        "availability.ha",
        "HA was neither requested nor declined: it is assumed.",
        {"availability": {"rto_minutes": 15}},
        {},
    ),
    (
        "availability.node_failures",
        "Number of node failures not specified: the design allows for 1.",
        {},
        {"availability": {"node_failures": 1}},
    ),
    (
        "availability.node_failures",
        "Number of node failures not specified: the design allows for 1.",
        {},
        {"availability": {"ha": False}},
    ),
    (
        "availability.disk_failures",
        "Number of drive failures not specified: the design allows for 1 per node.",
        {},
        {"availability": {"disk_failures": 1}},
    ),
    (
        "availability.rpo_minutes",
        "Acceptable data loss not specified: with HA, none is assumed (RPO 0).",
        {},
        {"availability": {"rpo_minutes": 0}},
    ),
    (
        "availability.rpo_minutes",
        "Acceptable data loss not specified: without HA, restoring from backup is assumed to be sufficient.",
        {"availability": {"ha": False}, **backup()},
        {"availability": {"ha": False}, **backup(wanted=False)},
    ),
    (
        "availability.rpo_minutes",
        "Acceptable data loss not specified, and no backup requested: all data may be lost.",
        {"availability": {"ha": False}, **backup(wanted=False)},
        {"availability": {"ha": False}, **backup()},
    ),
    (
        "availability.survive_site_loss",
        "No requirement specified for the loss of a site: restoring from backup is assumed to be sufficient.",
        {"sites": SITES},
        {"sites": SITES[:1]},
    ),
    (
        "availability.survive_site_loss",
        "No requirement specified for the loss of a site: restoring from backup is assumed to be sufficient.",
        {"sites": SITES},
        {"sites": SITES, "availability": {"survive_site_loss": False}},
    ),
    # --- backup
    (
        "backup.wanted",
        "Backup not specified: a backup server is included.",
        {"backup": {}},
        {"backup": {"wanted": True}},
    ),
    (
        "backup.wanted",
        "Backup details were given, but not whether backup is required: a backup server is included.",
        {"backup": {"keep": {"daily": 7}}},
        {"backup": {"keep": {"daily": 7}, "wanted": True}},
    ),
    (
        "backup.keep",
        "No retention specified: 7 daily and 4 weekly backups are kept.",
        backup(),
        backup(keep={"daily": 7, "weekly": 4}),
    ),
    (
        "backup.daily_change_percent",
        "No daily change rate specified: 3 % is assumed. Measure it, as it determines the datastore size.",
        backup(),
        backup(daily_change_percent=3),
    ),
    (
        "backup.daily_change_percent",
        "No daily change rate specified: 3 % is assumed for the replication snapshots.",
        backup(wanted=False),
        backup(),
    ),
    ("backup.streams", "Number of concurrent backups not specified: 4 is assumed.", backup(), backup(streams=4)),
    *(
        (
            "backup.offsite_window_hours",
            "No window specified for the off-site copy: 8 hours a day are assumed.",
            backup(**copy),
            other,
        )
        for copy in ({"offsite": "one-way"}, {"s3": True})
        for other in (backup(), backup(**copy, offsite_window_hours=8))
    ),
    (
        "backup.tape_sets",
        "Number of tape sets not specified: a rotation of 5 is assumed.",
        backup(tape=True),
        backup(tape=True, tape_sets=5),
    ),
    ("backup.tape_sets", "Number of tape sets not specified: a rotation of 5 is assumed.", backup(tape=True), backup()),
    (
        "backup.removable_sets",
        "Number of removable disk sets not specified: a rotation of 2 is assumed.",
        backup(removable=True),
        backup(removable=True, removable_sets=2),
    ),
    (
        "backup.removable_sets",
        "Number of removable disk sets not specified: a rotation of 2 is assumed.",
        backup(removable=True),
        backup(),
    ),
    # --- what is there
    (
        "existing.storage",
        "No existing storage specified: VM disks are planned on new drives.",
        {},
        existing(storage=[{"kind": "nfs", "usable": "9 TiB"}]),
    ),
    (
        "existing.storage",
        "The existing storage fabric has free ports for the new nodes.",
        existing(storage=[{"kind": "nfs", "usable": "9 TiB"}]),
        {},
    ),
    (
        "existing.quorum_host",
        "No QDevice machine specified: one is included if needed.",
        existing(),
        existing(quorum_host=False),
    ),
    (
        "existing.switch_gbps",
        "The speed of the existing switches is unknown: 1 Gbit/s is assumed. Faster switches shorten backups, "
        "restores and migrations.",
        existing(),
        existing(switch_gbps=10),
    ),
    (
        "existing.switch_gbps",
        "The existing switches have enough free 10 Gbit/s ports and operate as a pair.",
        existing(switch_gbps=10),
        existing(switch_gbps=25),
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
    # --- money
    ("budget.net", "No budget specified: the cheapest design is recommended.", {}, {"budget": {"net": "0.00"}}),
    (
        "budget.subscription_years",
        "No subscription term specified: 3 years are assumed.",
        {},
        {"budget": {"subscription_years": 3}},
    ),
    (
        "preferences.subscription",
        "No subscription level specified: Basic is assumed, the lowest level with support tickets.",
        {},
        {"preferences": {"subscription": "basic"}},
    ),
    (
        "preferences.subscription",
        "No subscription level specified: for an air-gapped system, Standard is assumed, the lowest level with an "
        "offline key.",
        {"air_gapped": True},
        {},
    ),
]
ALWAYS = "Memory is not overcommitted; ballooning and KSM do not count as capacity."


@pytest.mark.parametrize(("key", "sentence", "left_open", "stated"), CASES)
def test_an_assumption_is_listed_where_something_was_left_open(catalogue, rules, key, sentence, left_open, stated):
    def assumed(parts):
        found = assess.assess(make_project(**parts), catalogue, rules, DAY).assumptions
        said = [(one.key, str(one.text)) for one in found]
        assert ("workload.memory", ALWAYS) in said
        return said

    assert assumed(left_open).count((key, sentence)) == 1
    assert (key, sentence) not in assumed(stated)


def test_no_assumption_is_without_its_case():
    given = (node for node in ast.walk(ast.parse(inspect.getsource(defaults))) if isinstance(node, ast.Constant))
    texts = [one.value for one in given if isinstance(one.value, str) and " specified" in one.value]
    texts += [text for module in (defaults, assess) for text in whole_sentences(module) if "Changed for" not in text]
    assert unsaid(texts, [ALWAYS, *(sentence for _, sentence, *_ in CASES)]) == []
