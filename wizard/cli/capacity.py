"""The ``capacity`` command: from raw to usable capacity, for a layout file or for equal nodes."""

from __future__ import annotations

import argparse
import re
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any

from wizard.cli.terminal import AddCommonArguments, CliCommand, print_json, print_report
from wizard.model.values.text import Language, Text
from wizard.persistence.languages import LANGUAGES, language

if TYPE_CHECKING:
    from wizard.choices.configurator.capacity_calculator import Redundancy, StorageHardware
    from wizard.model.results.layout import CephCapacity, CephLayout, ZfsCapacity, ZfsLayout
    from wizard.model.values.faults import InputFault

_REDUNDANCY_FLAGS = ("replicas", "erasure", "zfs")
_HARDWARE_FLAGS = ("nodes", "drives", "drive_size", *_REDUNDANCY_FLAGS)
_MAX_DRIVES = 255
_MAX_REPLICAS = 7
_MAX_CHUNKS = 32
"""The limits of a layout file."""


def _add_parser(commands: Any, _add_common: AddCommonArguments) -> None:
    parser = commands.add_parser(
        "capacity",
        help="calculate the capacity of a Ceph or ZFS layout",
        description="Explain the steps from raw to usable capacity of Ceph or ZFS, for equal nodes or a layout file.",
        epilog="Example: rackwright capacity --nodes 3 --drives 4 --drive-size 3.84TB",
    )
    parser.set_defaults(subject=lambda options: options.layout or options.command)
    parser.add_argument("layout", nargs="?", type=Path, help="layout file (see rackwright schema layout)")
    parser.add_argument("--nodes", metavar="N", help="number of equal Ceph nodes, instead of a file")
    parser.add_argument("--drives", metavar="N", help="drives per node")
    parser.add_argument("--drive-size", metavar="SIZE", help="size of one drive, such as 3.84TB or 960GB")
    parser.add_argument("--replicas", metavar="N", help="Ceph replicas (default: 3)")
    parser.add_argument("--erasure", metavar="K+M", help="Ceph erasure coding, such as 4+2")
    parser.add_argument("--zfs", metavar="LAYOUT", help="ZFS on one node: mirror, raidz1, raidz2 or raidz3")
    parser.add_argument("--json", action="store_true", help="print the full result as JSON")
    parser.add_argument("--language", choices=LANGUAGES, default="en", help="output language (default: en)")


def _run(options: argparse.Namespace) -> int:
    from wizard.choices.configurator.layout_capacity import layout_capacity

    locale = language(options.language)
    layout = _read_layout(options)
    capacity = layout_capacity(layout)
    if options.json:
        print_json(capacity.model_dump(mode="json", context={"language": locale}))
    else:
        print_report(capacity_lines(layout, capacity, locale))
    return 0


def _read_layout(options: argparse.Namespace) -> CephLayout | ZfsLayout:
    from wizard.persistence.projects import read_layout

    given = [name for name in _HARDWARE_FLAGS if getattr(options, name) is not None]
    if options.layout is not None and given:
        raise _flag_fault(given[0], Text("use either a layout file or flags"))
    if options.layout is not None:
        return read_layout(options.layout)
    from wizard.choices.configurator.capacity_calculator import hardware_layout
    from wizard.persistence.catalogues import bundled_catalogue

    return hardware_layout(_read_hardware(options), bundled_catalogue().drives)


def _flag_fault(name: str, problem: Text) -> InputFault:
    from wizard.model.values.faults import InputFault

    return InputFault(Text("{place}: {text}", place=f"--{name.replace('_', '-')}", text=problem))


def _read_hardware(options: argparse.Namespace) -> StorageHardware:
    from wizard.choices.configurator.capacity_calculator import DRIVE_SIZE_HINT, StorageHardware, is_drive_size
    from wizard.model.parts.configuration import MAX_NODES
    from wizard.model.values.units import parse_size_input

    is_zfs = options.zfs is not None
    required = ("drives", "drive_size") if is_zfs else ("nodes", "drives", "drive_size")
    for name in required:
        if getattr(options, name) is None:
            raise _flag_fault(name, Text("required without a layout file"))
    redundancy = _read_redundancy(options)
    nodes = 1 if options.nodes is None else _read_count(options, "nodes", MAX_NODES)
    if is_zfs and nodes > 1:
        raise _flag_fault("nodes", Text("A ZFS pool is on one node."))
    sizes = [size for size in parse_size_input(options.drive_size, default_unit="TB") if is_drive_size(size)]
    if len(sizes) != 1:
        raise _flag_fault("drive_size", DRIVE_SIZE_HINT)
    return StorageHardware(nodes, _read_count(options, "drives", _MAX_DRIVES), sizes[0], redundancy)


def _read_count(options: argparse.Namespace, name: str, limit: int) -> int:
    if (count := _whole_number(getattr(options, name), 1, limit)) is None:
        raise _flag_fault(name, Text("enter a whole number from 1 to {limit}", limit=limit))
    return count


def _whole_number(text: str, lowest: int, highest: int) -> int | None:
    return int(text) if re.fullmatch(r"[0-9]{1,9}", text.strip()) and lowest <= int(text) <= highest else None


def _read_redundancy(options: argparse.Namespace) -> Redundancy:
    from wizard.choices.configurator.capacity_calculator import REDUNDANCIES
    from wizard.model.results.layout import ErasurePool, ReplicatedPool

    if len(given := [name for name in _REDUNDANCY_FLAGS if getattr(options, name) is not None]) > 1:
        raise _flag_fault(given[1], Text("use only one of --replicas, --erasure and --zfs"))
    if options.zfs is not None:
        if options.zfs.lower() not in REDUNDANCIES:
            raise _flag_fault("zfs", Text("enter mirror, raidz1, raidz2 or raidz3"))
        return str(options.zfs.lower())
    if options.erasure is not None:
        first, _, second = options.erasure.partition("+")
        data = _whole_number(first, 2, _MAX_CHUNKS)
        coding = _whole_number(second, 1, _MAX_CHUNKS)
        if data is None or coding is None:
            raise _flag_fault("erasure", Text("enter the data and coding chunks, such as 4+2"))
        return ErasurePool(kind="erasure", data=data, coding=coding)
    default = ReplicatedPool()
    copies = default.copies if options.replicas is None else _read_count(options, "replicas", _MAX_REPLICAS)
    return ReplicatedPool(copies=copies, min_size=min(copies, default.min_size))


def capacity_lines(
    layout: CephLayout | ZfsLayout, capacity: CephCapacity | ZfsCapacity, locale: Language
) -> Iterator[str]:
    """Yield the steps from raw to usable capacity, what limits it, and the findings."""
    from wizard.choices.configurator.layout_capacity import layout_table
    from wizard.cli.report import finding_line
    from wizard.cli.sizing_lines import table_lines

    yield Text("{usable:size} usable of {raw:size} raw", usable=capacity.usable_bytes, raw=capacity.raw_bytes).render(
        locale
    )
    yield from (f"  {line}" for line in table_lines(layout_table(layout, capacity), locale))
    findings = [finding_line(finding, locale) for finding in capacity.findings]
    # The limit can end with a sentence that a warning repeats in more detail.
    limit, *remarks = capacity.limited_by.render(locale).split(". ")
    remarks = [remark for remark in remarks if not any(remark in finding for finding in findings)]
    yield Text("Limit: {limit}.", limit=". ".join((limit, *remarks))).render(locale)
    yield from findings


COMMAND = CliCommand(_add_parser, _run)
