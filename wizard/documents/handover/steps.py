"""The building blocks of a runbook: steps with instructions, commands and a check.

Commands contain only numbers and strictly validated values from the plan. They prompt for all secrets and for anything
that is unknown until the hardware arrives.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from wizard.model.assessment import DriveSet
from wizard.model.handover import HandoverPlan, Machine
from wizard.model.text import Text
from wizard.model.units import MINUTES_PER_HOUR

HANDOVER_DIR: Final = "/root/handover"
"""The path of the handover folder on each machine."""
_VDEVS: Final = re.compile(r"(\d+) × (\S+) \((\d+)\)")


@dataclass(frozen=True, slots=True)
class ShellCommands:
    """Commands to run on each of the given machines; with none, on the engineer's own computer."""

    machines: tuple[Machine, ...]
    lines: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class RunbookTable:
    """A table: column headings with their relative widths, and rows."""

    columns: Sequence[tuple[Text, float]]
    rows: Sequence[Sequence[str | Text]]


StepAction = Text | ShellCommands | RunbookTable


@dataclass(frozen=True, slots=True)
class RunbookStep:
    """A step: its actions, the expected result, and the commands that verify it."""

    title: Text
    actions: Sequence[StepAction]
    expected: Text
    checks: Sequence[ShellCommands] = ()


def run_on(machines: Machine | Iterable[Machine], *lines: str) -> ShellCommands:
    """Return commands to run on one or several machines."""
    return ShellCommands((machines,) if isinstance(machines, Machine) else tuple(machines), lines)


def prompt_command(name: str, *, secret: bool = False) -> str:
    """Return the command that prompts for a shell variable."""
    return f"read -r{'s' * secret}p '{name}: ' {name}"


def join_machine_names(machines: Iterable[Machine], separator: str = ",") -> str:
    return separator.join(machine.name for machine in machines)


def interval_schedule(minutes: int) -> str:
    """Return a schedule that runs at least every ``minutes`` minutes."""
    return f"'*/{minutes}'" if minutes < MINUTES_PER_HOUR else f"'*/{min(minutes // MINUTES_PER_HOUR, 12)}:00'"


def drive_kind(drives: DriveSet, plan: HandoverPlan) -> str:
    """Return nvme, sata-ssd or hdd."""
    return next((drive.kind for drive in plan.catalogue.drives if drive.id == drives.part), "any")


def select_drives_commands(drives: DriveSet, special: DriveSet | None, plan: HandoverPlan) -> Iterator[str]:
    """Yield commands that put a pool's data drives into the array D and its metadata drives into M."""
    for array, drive_set in (("D", drives), ("M", special)):
        if drive_set is not None:
            yield (
                f"{array}=($(bash {HANDOVER_DIR}/free-drives {drive_set.count} "
                f"{drive_kind(drive_set, plan)} {drive_set.bytes}))"
            )


def zpool_commands(
    name: str, layout: str, drives: DriveSet, special: DriveSet | None, plan: HandoverPlan
) -> Iterator[str]:
    """Yield the commands that create a ZFS pool with a layout such as ``2 × raidz2 (6)``."""
    ((groups, kind, width),) = _VDEVS.findall(layout)
    vdevs = [f'{kind} "${{D[@]:{number * int(width)}:{width}}}"' for number in range(int(groups))]
    if special is not None:
        vdevs.append('special mirror "${M[@]}"')
    yield from select_drives_commands(drives, special, plan)
    ashift = plan.rules.whole("zfs.sector").bit_length() - 1
    force = " -f" * (special is not None)  # the special mirror's redundancy may differ from that of the data
    yield f"zpool create{force} -o ashift={ashift} -O compression=on -O relatime=on {name} {' '.join(vdevs)}"
    yield f"systemctl enable zfs-import@{name}.service"
