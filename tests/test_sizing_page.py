"""The worked example in docs/sizing.md can be recalculated, and is the tutorial's design."""

import re
from math import ceil
from pathlib import Path

import pytest

from tests.support import tutorial
from tests.support.deals import Deal
from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB, TIB

PAGE = (Path(__file__).parents[1] / "docs" / "sizing.md").read_text(encoding="utf-8")
ROWS = re.findall(r"^\| (.+?) \| (.+?) \| ?([^|]*?) \|$", PAGE, re.MULTILINE)
EXAMPLE = PAGE.partition("## Worked example")[2].partition("\n## ")[0]
STEPS = re.findall(r"^\| (.+) \| ([\d(][\d.()×÷+− ]+) \| ([\d.]+)", EXAMPLE, re.MULTILINE)


@pytest.fixture(scope="module")
def deal():
    return Deal(tutorial.typed_deal(ENGLISH))


def test_a_pocket_calculator_gives_each_result():
    assert len(STEPS) > 15
    for label, calculation, result in STEPS:
        value = eval(calculation.translate(str.maketrans("×÷−", "*/-")))
        assert float(result) == pytest.approx(ceil(value) if "rounded up" in label else value, abs=0.01), label


@pytest.mark.slow
def test_the_bold_results_are_those_of_the_design(deal):
    design = deal.design
    (nodes,) = design.cluster_nodes
    shown = {label.split("**")[1]: float(result) for label, _, result in STEPS if label.startswith("**")}
    expected = {
        "Cores needed": design.compute.cores_needed,
        "Memory needed": design.compute.memory_needed_bytes / GIB,
        "Storage needed": design.storage.needed_bytes / TIB,
        "Cores of a node": design.compute.cores_after_failure / (nodes.count - 1),
        "Memory of a node": nodes.guest_memory_bytes / GIB,
        "Nodes": nodes.count,
        "Raw": design.storage.raw_bytes / TIB,
        "Usable": design.storage.usable_bytes / TIB,
    }
    assert shown == pytest.approx(expected, abs=0.01)
    hardware = f"{nodes.count} nodes, each with {nodes.cores} cores, {nodes.memory_bytes // GIB} GiB"
    assert hardware in EXAMPLE.replace("\n", " ")
    for network in design.networks:
        assert f"| {NETWORK_LABELS[network.name]} | {network.links} × {network.gbps} Gbit/s |" in EXAMPLE


def test_each_key_has_the_rules_of_its_calculation(deal):
    calculations = {step.key: step for step in (*deal.assessment.calculations, *deal.design.calculations)}
    keys = {key.strip("`"): rules for key, _, rules in ROWS if re.fullmatch(r"`\w+\.\w+`", key)}
    assert "storage.usable_bytes" in keys
    for key, rules in keys.items():
        assert all(f"`{rule}`" in rules for rule in calculations[key].rules), key
