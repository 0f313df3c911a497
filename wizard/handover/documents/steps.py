"""The building blocks of a runbook: steps with instructions, commands and a check.

Commands contain only numbers and strictly validated values from the plan. They prompt for all secrets and for anything
that is unknown until the hardware arrives.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final

from wizard.assets import AssetKind, asset_folder
from wizard.documents.wording.formatting import Formatter, truncate_line
from wizard.model.delivery.handover import Installation, Machine
from wizard.model.values.faults import sanitise_line
from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_HOUR

HANDOVER_DIR: Final = "/root/handover"
"""The path of the handover folder on each machine."""
_MAX_CELL_LENGTH: Final = 1000
EMERGENCY_ONLY: Final = Text("This chapter is not part of the installation. Keep a printed copy at each site.")


@dataclass(frozen=True, slots=True)
class ShellCommands:
    """Commands to run on each of the given machines; with none, on the engineer's own computer."""

    machines: tuple[Machine, ...]
    lines: tuple[str, ...]
    in_turn: bool = False
    """Whether the machines must be worked on one at a time."""
    label: Text | None = None
    """Where they run, if that is none of the plan's machines."""


@dataclass(frozen=True, slots=True)
class RunbookTable:
    """A table: column headings with their relative widths, and rows."""

    columns: Sequence[tuple[Text, float]]
    rows: Sequence[Sequence[str | int | Text]]


@dataclass(frozen=True, slots=True)
class Checklist:
    """Tasks to tick off one by one."""

    tasks: Sequence[Text]


@dataclass(frozen=True, slots=True)
class StepWarning:
    """A warning of data loss or downtime, set apart from the instructions."""

    text: Text


@dataclass(frozen=True, slots=True)
class GuideLink:
    """A link to the vendor's guide for a step."""

    source: str
    """The guide's title in ``resources/sources.toml``."""


StepAction = Text | StepWarning | GuideLink | ShellCommands | RunbookTable | Checklist


@dataclass(frozen=True, slots=True)
class RunbookStep:
    """A step: its actions, the expected result, and the commands that verify it."""

    title: Text
    actions: Sequence[StepAction]
    expected: Text
    checks: Sequence[ShellCommands] = ()


def cell_text(cell: str | int | Text, formatter: Formatter) -> str:
    """Return a table cell as one line without control characters."""
    line = truncate_line(formatter.render(cell) if isinstance(cell, Text) else str(cell), _MAX_CELL_LENGTH)
    return line if line.isprintable() else sanitise_line(line)


def run_on(
    machines: Machine | Iterable[Machine], *lines: str, in_turn: bool = False, label: Text | None = None
) -> ShellCommands:
    """Return commands to run on one or several machines."""
    return ShellCommands((machines,) if isinstance(machines, Machine) else tuple(machines), lines, in_turn, label)


def run_on_each(scripts: Iterable[tuple[Machine, Iterable[str]]], *, in_turn: bool = False) -> list[ShellCommands]:
    """Return each machine's own commands; machines with the same commands share a block."""
    machines_by_script: dict[tuple[str, ...], list[Machine]] = {}
    for machine, lines in scripts:
        machines_by_script.setdefault(tuple(lines), []).append(machine)
    return [run_on(machines, *lines, in_turn=in_turn) for lines, machines in machines_by_script.items() if lines]


def prompt_command(name: str, *, secret: bool = False) -> str:
    """Return the command that prompts for a shell variable."""
    options = "-rsp" if secret else "-rp"
    return f"read {options} '{name}: ' {name}"


def join_machine_names(machines: Iterable[Machine], separator: str = ",") -> str:
    return separator.join(machine.name for machine in machines)


def interval_schedule(minutes: int) -> str:
    """Return a schedule that runs at least every ``minutes`` minutes."""
    return f"'*/{minutes}'" if minutes < MINUTES_PER_HOUR else f"'*/{min(minutes // MINUTES_PER_HOUR, 12)}:00'"


def standby_list_path(cluster: Installation) -> str:
    """Return the path of the list of a cluster's replicated guests, on any machine."""
    return f"{HANDOVER_DIR}/clusters/{cluster.name}/standby.txt"


def template_lines(name: str) -> list[str]:
    """Return the lines of a bundled script."""
    return (asset_folder(AssetKind.TEMPLATES) / "handover" / name).read_text(encoding="utf-8").splitlines()
