"""The words for a power state, in each kind of format that reads one."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.inventory.reading import notes, read
from wizard.model.values.units import GIB

ROWS = {
    "list": ("Name,vCPU,RAM (GB),Status", "vm{0},2,4,{1}"),
    "RVTools": ("VM,Powerstate,CPUs,Memory", "vm{0},{1},2,4096"),
    "Hyper-V": ("Name,State,ProcessorCount,MemoryStartup", f"vm{{0}},{{1}},2,{GIB}"),
}
FORMATS = [*ROWS, "Proxmox VE"]


def write_states(file_format: str, *states: str) -> str:
    if file_format == "Proxmox VE":
        return json.dumps([{"vmid": 100 + row, "maxmem": GIB, "status": state} for row, state in enumerate(states)])
    header, line = ROWS[file_format]
    return "\n".join([header, *(line.format(row, state) for row, state in enumerate(states))])


@pytest.mark.parametrize("file_format", FORMATS)
def test_words_for_powered_off(tmp_path: Path, file_format: str) -> None:
    states = ["shutdown", "Shut down", "VM deallocated", "deallocated", "inactive", "heruntergefahren", "abgeschaltet"]
    inventory = read(tmp_path, write_states(file_format, *states, "Beendet (Zuordnung aufgehoben)"))
    assert {guest.power for guest in inventory.guests} == {"off"}
    assert "power state" not in notes(inventory, "warning")
    assert "unknown power state: 4" not in notes(inventory, "warning"), "no VM is reported twice"


@pytest.mark.parametrize("file_format", FORMATS)
def test_unknown_states_are_named_even_if_they_are_the_majority(tmp_path: Path, file_format: str) -> None:
    inventory = read(tmp_path, write_states(file_format, "off", "dozing", "dozing", "crashed", ""))
    assert [guest.power for guest in inventory.guests] == ["off", None, None, None, None]
    assert "unknown power state, sized as running: 3 (dozing, crashed)" in notes(inventory, "warning")


def test_only_the_heading_of_a_power_state_makes_unknown_words_one(tmp_path: Path) -> None:
    text = write_states("list", "Test", "Planned")
    assert "power state" not in notes(read(tmp_path, text), "warning")
    assert "(Test, Planned)" in notes(read(tmp_path, text.replace("Status", "Power State")), "warning")
