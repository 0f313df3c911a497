"""A row is compared with the machine that it names, also if it is understood only in part."""

import random
from dataclasses import replace

import pytest

from tests.support.deals import deal_of, vm_groups
from tests.support.property_runs import EXAMPLES_OVERRIDE
from wizard.model.inputs.tender import Requirement
from wizard.model.values.units import GIB
from wizard.tender.answering.answers import propose_answer
from wizard.tender.answering.items import bid_facts
from wizard.tender.bid.tasks import answer_tasks

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def deal():
    return deal_of(workload__groups=vm_groups((75, 2, 4, 60), (60, 4, 16, 200), (15, 8, 32, 500)))


@pytest.fixture(scope="module")
def answer(deal):
    facts = bid_facts(deal.offer)
    return lambda text, *headings: propose_answer(Requirement(2, "1", text, "exclusion", beside=headings), facts)


def is_blocked(answer):
    return answer.is_missed or answer.falls_short


MACHINES = {
    "node": ("Each node: {}", "Jeder Knoten muss über {} verfügen", "{} per host", "Servers with {}", "{} je Server"),
    "backup": (
        "The backup server must have {}",
        "Sicherungsserver mit {}",
        "{} für den Backup-Server",
        "PBS host: {}",
        "Each backup server, connected to the nodes: {}",
    ),
}
DETAILS = ("", " (to be proven by a data sheet)", ", factory installed", ", ab Werk verbaut")


def amounts(group):
    """Return each figure of a machine, read from its hardware, with the wordings that ask for it."""
    drives = group.pools[0].drives[0]
    gigabytes = round(drives.part.bytes / 10**9, -1)
    return [
        (group.memory_bytes // GIB, ("{} GB RAM", "{} GB DDR5 RDIMM 6400 MT/s", "mind. {} GB Arbeitsspeicher")),
        (group.cores, ("{} physical cores", "mindestens {} Kerne", "one {}-core processor")),
        (group.cpus.count, ("{} CPUs", "{} Prozessoren der neuesten Generation")),
        (drives.count, (f"{{}} x {gigabytes:.0f} GB drives", "{} Laufwerke", "at least {} hot-swap drives")),
        (int(gigabytes * 1.02), ("2 x {} GB drives",)),
    ]


@pytest.mark.parametrize("seed", range(int(EXAMPLES_OVERRIDE or 5)))
def test_a_yes_never_passes_against_a_smaller_figure_of_the_named_machine(deal, answer, seed):
    dice = random.Random(seed)
    groups = {"node": deal.hardware.clusters[0].groups[0], "backup": deal.hardware.backup.builds[0].servers}
    for _ in range(80):
        machine = dice.choice(list(MACHINES))
        offered, wordings = dice.choice(amounts(groups[machine]))
        sentence = dice.choice(MACHINES[machine]).format(dice.choice(wordings) + dice.choice(DETAILS))
        assert is_blocked(answer(sentence.format(offered + dice.choice([1, offered])))), sentence
        met = answer(sentence.format(max(1, offered * 9 // 10)))
        assert not is_blocked(met), sentence
        assert all(("backup" in fact.subject) == (machine == "backup") for fact in met.hinted), sentence


@pytest.mark.parametrize(
    ("text", "is_short"),
    [
        ("Each node: 6 x 25 GbE SFP28, with LACP", True),
        ("Each node: 2 x 100 Gbit/s uplinks to the switches", True),
        ("Each node: 4 x 25 GbE SFP28 and 2 x 1 GbE, with LACP", False),
        ("The backup server needs 4 ports with 25 Gbit/s", True),
        ("The backup server needs 2 x 10 GbE to the core switches", False),
        ("Pro Knoten sind zusätzlich zu den SFP28-Ports zwei 10GBase-T-Ports vorzusehen.", True),
        ("2 backup servers of the same make", True),
        ("8 identical nodes with hot-swap fans", True),
        ("Each node: 512 GB RAM, expandable to 2 TB", False),
        ("Each node: 16 x 64 GB DDR5 of one make", True),
        ("Each node: 1024 GB RAM and 2 x 480 GB boot SSDs of one make", True),
        ("Each node must bring 60 TB of raw NVMe capacity", True),
        ("Each node and the backup server need 128 GB RAM", True),
        ("All nodes together must bring 2 TB RAM of one make", False),
        ("The cluster must keep running if 2 nodes with 2 CPUs fail", False),
    ],
)
def test_ports_counts_and_sums(answer, text, is_short):
    assert is_blocked(answer(text)) == is_short


@pytest.mark.parametrize(
    "row",
    [
        ("The management server must have 16 GB RAM",),
        ("Die Switches müssen 48 Ports haben",),
        ("Witness server with 4 cores",),
        ("16 GB RAM of one make", "Management server"),
        ("The backup server may draw at most 500 W",),
    ],
)
def test_a_machine_without_that_figure_gets_no_other_one(answer, row):
    result = answer(*row)
    assert result.status is None
    assert [fact.key for fact in result.hinted if fact.key not in ("item/switches", "backup servers")] == []


@pytest.mark.parametrize(
    "text",
    [
        "A separate management server with 8 cores and 32 GB RAM shall be supplied.",
        "Each of the switches shall provide 48 x 25 GbE ports and 6 x 100 GbE uplinks.",
    ],
)
def test_the_checklist_names_a_yes_to_figures_that_nothing_compares(answer, text):
    yes = replace(answer(text), status="fulfilled", own=True)
    assert any("does not compare" in str(task.text) for task in answer_tasks([yes]))
