"""The worked example in docs/sizing.md matches the output of its command."""

import contextlib
import io
import json
import re
from fractions import Fraction
from pathlib import Path

import pytest

from wizard.cli import main
from wizard.model.values.scales import round_down
from wizard.persistence.rulebook import bundled_rulebook

PAGE = (Path(__file__).parents[1] / "docs" / "sizing.md").read_text(encoding="utf-8")
EXAMPLE = PAGE.partition("## Worked example")[2].partition("\n## ")[0]
PROSE = " ".join(EXAMPLE.split())
ROWS = {
    cells[0].strip("`"): cells[1:]
    for cells in (
        [cell.strip() for cell in line.split("|")[1:-1]] for line in EXAMPLE.splitlines() if line[:3] == "| `"
    )
}
# Inputs that the page leaves out of a formula: a factor of one, and the conversion to whole TB.
OMITTED_INPUTS = {"data", "tb", "per_tb"}


def code_block(language):
    return re.search(rf"```{language}\n(.*?)```", EXAMPLE, re.DOTALL)[1]


def format_value(value, unit="bytes"):
    if unit != "bytes":
        return f"{value:g}"
    name, size = ("TiB", 2**40) if value >= 3 * 2**40 else ("GiB", 2**30) if value >= 2**30 else ("MiB", 2**20)
    return f"{float(round_down(Fraction(value) / size, 2)):g} {name}"


@pytest.fixture(scope="module")
def assessment(tmp_path_factory):
    _, command, name, *options = code_block("sh").split()
    project = tmp_path_factory.mktemp("example") / name
    project.write_text(code_block("json"), encoding="utf-8")
    with contextlib.redirect_stdout(io.StringIO()) as output:
        assert main([command, str(project), *options]) == 0
    return json.loads(output.getvalue())


@pytest.fixture(scope="module")
def design(assessment):
    assert assessment["recommended"] == "hci-ceph"
    return next(topology["design"] for topology in assessment["topologies"] if topology["id"] == "hci-ceph")


def test_steps_show_the_calculated_inputs_results_and_rules(assessment, design):
    calculations = {step["key"]: step for step in assessment["calculations"] + design["calculations"]}
    keys = [key for key in ROWS if "." in key]
    assert {"demand.disk_bytes", "storage.raw_bytes", "storage.usable_bytes"} <= set(keys)
    for key in keys:
        step = calculations[key]
        _, numbers, result, rules = ROWS[key]
        assert result == format_value(step["result"], step["unit"]), key
        assert all(f"`{rule}`" in rules for rule in step["rules"]), key
        shown = re.findall(r"[\d.]+(?: [MGT]iB)?", numbers)
        for name, value in step["inputs"].items():
            if name not in OMITTED_INPUTS and (key, name) != ("compute.reserved_memory", "raw"):
                for number in value if isinstance(value, list) else [value]:
                    assert format_value(number, step["units"].get(name)) in shown, (key, name)


def test_text_describes_the_selected_design(design):
    node = design["nodes"][0]
    compute = design["compute"]
    storage = design["storage"]
    (osds,) = (drive for drive in node["drives"] if drive["use"] == "osd")
    for phrase in (
        f"{node['count']} nodes, each with {node['cores']} cores, {format_value(node['memory_bytes'])} of memory",
        f"{osds['count']} NVMe OSDs of {format_value(osds['bytes'])} ({osds['bytes'] / 10**12:.2f} TB)",
        f"{compute['cores_after_failure']} cores remain for the {compute['cores_needed']} needed",
        f"{format_value(compute['memory_after_failure_bytes'])} for the {format_value(compute['memory_needed_bytes'])}",
        f"Memory is then {100 * compute['memory_needed_bytes'] / compute['memory_after_failure_bytes']:.0f} % full",
        f"usable {format_value(storage['usable_bytes'])} cover the {format_value(storage['needed_bytes'])} needed",
    ):
        assert phrase in PROSE


def test_ports_and_nics_match_the_design(design):
    rules = bundled_rulebook()
    node = design["nodes"][0]
    for port in node["ports"]:
        minimum = rules(f"network.{port['network']}_gbps")
        assert ROWS[port["network"]][:3] == [str(port["count"]), f"{minimum} Gbit/s", f"{port['gbps']} Gbit/s"]
    assert f"{' + '.join(str(port['count']) for port in node['ports'])} = {design['ports_per_node']}." in PROSE
    nics = re.findall(r"(\d+) × `(nic-[^`]+)`", PROSE)
    assert nics
    assert {(part, int(count) * node["count"]) for count, part in nics} <= {
        (line["part"], line["quantity"]) for line in design["bill"]
    }
