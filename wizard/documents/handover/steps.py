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
from wizard.model.handover import Machine, Plan
from wizard.model.text import Text
from wizard.model.units import MINUTES_PER_HOUR

HOME: Final = "/root/handover"
"""The path of the hand-over folder on each machine."""
_VDEVS: Final = re.compile(r"(\d+) × (\S+) \((\d+)\)")


@dataclass(frozen=True, slots=True)
class Run:
    """Commands to run on each of the given machines; with none, on the engineer's own computer."""

    on: tuple[Machine, ...]
    lines: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Listing:
    """A table: column headings with their relative widths, and rows."""

    columns: Sequence[tuple[Text, float]]
    rows: Sequence[Sequence[str | Text]]


Part = Text | Run | Listing


@dataclass(frozen=True, slots=True)
class Step:
    """A step: its actions, the expected result, and the commands that verify it."""

    title: Text
    work: Sequence[Part]
    expected: Text
    check: Sequence[Run] = ()


def run(on: Machine | Iterable[Machine], *lines: str) -> Run:
    """Return commands to run on one or several machines."""
    return Run((on,) if isinstance(on, Machine) else tuple(on), lines)


def ask(name: str, *, secret: bool = False) -> str:
    """Return the command that prompts for a shell variable."""
    return f"read -r{'s' * secret}p '{name}: ' {name}"


def names(machines: Iterable[Machine], between: str = ",") -> str:
    return between.join(one.name for one in machines)


def every(minutes: int) -> str:
    """Return a schedule that runs at least every ``minutes`` minutes."""
    return f"'*/{minutes}'" if minutes < MINUTES_PER_HOUR else f"'*/{min(minutes // MINUTES_PER_HOUR, 12)}:00'"


def drive_kind(drives: DriveSet, plan: Plan) -> str:
    """Return nvme, sata-ssd or hdd."""
    return next((one.kind for one in plan.catalogue.drives if one.id == drives.part), "any")


def pick(drives: DriveSet, special: DriveSet | None, plan: Plan) -> Iterator[str]:
    """Yield commands that put a pool's data drives into the array D and its metadata drives into M."""
    for array, one in (("D", drives), ("M", special)):
        if one is not None:
            yield f"{array}=($(bash {HOME}/free-drives {one.count} {drive_kind(one, plan)} {one.bytes}))"


def zpool(name: str, layout: str, drives: DriveSet, special: DriveSet | None, plan: Plan) -> Iterator[str]:
    """Yield the commands that create a ZFS pool with a layout such as ``2 × raidz2 (6)``."""
    ((groups, kind, width),) = _VDEVS.findall(layout)
    vdevs = [f'{kind} "${{D[@]:{number * int(width)}:{width}}}"' for number in range(int(groups))]
    if special is not None:
        vdevs.append('special mirror "${M[@]}"')
    yield from pick(drives, special, plan)
    ashift = plan.rules.whole("zfs.sector").bit_length() - 1
    force = " -f" * (special is not None)  # the special mirror's redundancy may differ from that of the data
    yield f"zpool create{force} -o ashift={ashift} -O compression=on -O relatime=on {name} {' '.join(vdevs)}"
    yield f"systemctl enable zfs-import@{name}.service"
