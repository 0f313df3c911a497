"""Convert the guest lists and configurations in Proxmox VE shell output to one table, and compare them."""

from __future__ import annotations

import math
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.tables.files.proxmox_text import ERROR_PREFIX, REPORT_MARKER, find_host_name, plain_lines
from wizard.tables.files.record_text import Row, records_to_rows

_VM: Final = "qemu"
_CONTAINER: Final = "lxc"
_LIST_COMMANDS: Final = {"# qm list": _VM, "# pct list": _CONTAINER}
_LIST_HEADING: Final = re.compile(r" *VMID +(?:(?P<vms>NAME +STATUS +MEM)|Status +Lock +Name)")
_VM_ROW: Final = re.compile(
    r"(?P<name>\S+(?: \S+)*?) +(?P<status>[a-z]\S*) +(?P<memory>\d{1,12})"
    r"(?: +(?P<disk>\d{1,12}(?:[.,]\d{1,9})?))?(?: +\d+)?"
)
"""A row of ``qm list`` after the ID, such as “web running 4096 32.00 1234”. A VM without a name is called “VM 100”."""
_CONTAINER_ROW: Final = re.compile(r"(?P<status>[a-z]+) +(?:\S+ +)?(?P<name>\S+)")
"""A row of ``pct list`` after the ID, such as “running backup web”, where “backup” is a lock."""
_ROW: Final = re.compile(r" *(\d{1,9}) +(\S.{0,400})")
_CONFIG_COMMAND: Final = re.compile(
    r"(?:# *|(?!#|[\w.-]+: ).{0,80}?)(?:cat /etc/pve/\S*?(qemu-server|lxc)/|(qm|pct) config )(\d+)"
)
"""Such as “# cat /etc/pve/lxc/200.conf” or “root@pve1:~# qm config 100”, but no comment or setting that cites one."""
_OTHER_COMMAND: Final = re.compile(r"==== |# cat /|# output '|\[?[\w.-]+@[\w.-]+[: ].{0,80}?[#$](?: |$)")
"""The start of a report's next section or file, or a shell prompt such as “root@pve1:~#”."""
_SECTION: Final = re.compile(r"\[[^\]]*\]")
"""The start of a snapshot, of pending changes or of a special section; none is part of the current configuration."""
_SETTING: Final = re.compile(r"([a-z][\w.-]*):\s*(.+)")
_NUMBER: Final = re.compile(r"\d{1,12}(?:\.\d{1,12})?")
_DISK_KEY: Final = re.compile(r"(?:scsi|sata|ide|virtio|virtiofs|mp)\d+|rootfs")
"""The key of a disk or mount point, such as “scsi0”, “mp1” or “rootfs”."""
_DISK_SIZE: Final = re.compile(r"(\d{1,18}(?:\.\d{1,18})?)(?:([KMGT])(?:iB)?)?")
_UNIT_BYTES: Final = {"": 1, "K": 1 << 10, "M": 1 << 20, "G": 1 << 30, "T": 1 << 40}
_DEFAULT_MEMORY_MIB: Final = 512
_LISTED_PRECISION: Final = GIB // 100
"""``qm list`` rounds the boot disk to two decimals."""
_MEMORY: Final = "MEM(MB)"
_FIRST_DISK: Final = "BOOTDISK(GB)"
_ALL_DISKS: Final = "Disks Total (GB)"

_NO_CONFIG: Final = Text(
    "guests whose configuration is missing: {count} ({names}). Their vCPUs, further disks and the memory of containers "
    "are unknown: enter them, or export the data again"
)
_NOT_LISTED: Final = Text(
    "guests that are missing from “qm list” or “pct list”: {count} ({names}). They are read from their configurations "
    "and sized as running, because their power state is unknown"
)
_OTHER_MEMORY: Final = Text(
    "VMs whose memory differs between “qm list” and the configuration: {count} ({names}); the larger figure is used"
)
_OTHER_BOOT_DISK: Final = Text(
    "VMs whose boot disk in “qm list” matches no disk in the configuration: {count} ({names}); check their disk sizes"
)
_NO_DISK_SIZE: Final = Text("disks and mount points without a size, not counted: {count} ({names}); add their sizes")
_Record = dict[str, str]
_Findings = dict[Text, list[str]]
"""The guests to which each note applies."""


class GuestTable(NamedTuple):
    """A header and a row for each guest, with notes on what is missing or contradictory."""

    rows: list[Row]
    notes: tuple[Text, ...] = ()


class _ListedGuest(NamedTuple):
    """A row of ``qm list`` or ``pct list``."""

    vmid: str
    kind: str
    cells: Mapping[str, str]


class _Config(NamedTuple):
    """The current configuration of a guest."""

    kind: str
    settings: _Record


class _Disk(NamedTuple):
    """The size of a disk as written, and in bytes."""

    text: str
    size: Fraction


@dataclass
class _NodeOutput:
    """What one report or one copy from a terminal says about guests."""

    listed: list[_ListedGuest] = field(default_factory=list)
    configs: dict[str, _Config] = field(default_factory=dict)
    headings: int = 0
    commands: set[str] = field(default_factory=set)
    """The kinds of guest whose list command is there."""
    failed: set[str] = field(default_factory=set)
    """The kinds of guest whose list command has printed something other than its table."""


def parse_guests(text: str) -> GuestTable:
    """Return one table of all guests, which has no rows if the text has no more than a single plain list."""
    is_report = REPORT_MARKER in text
    if not is_report and "VMID" not in text:
        return GuestTable([])
    records: list[_Record] = []
    findings: _Findings = defaultdict(list)
    notes: list[Text] = []
    has_configs = False
    # The reports of several nodes may have been joined into one file.
    for part in plain_lines(text).split(REPORT_MARKER):
        output = _scan_output(part)
        if not is_report and (not output.headings or (output.headings == 1 and not output.configs)):
            return GuestTable([])
        has_configs |= bool(output.configs)
        host = find_host_name(part)
        for record in _build_records(output, findings, expects_configs=is_report or bool(output.configs)):
            records.append(record | {"Node": host} if host else record)
        if is_report:
            notes += _describe_failed_lists(output)
    rows = records_to_rows(records)
    if has_configs:
        rows[0] = [_ALL_DISKS if heading == _FIRST_DISK else heading for heading in rows[0]]
    notes += (note.filled(count=len(names), names=join_first(names)) for note, names in findings.items())
    return GuestTable(rows, tuple(notes))


def _scan_output(text: str) -> _NodeOutput:
    """Collect the lists and configurations. As in Proxmox VE, a blank or unknown line does not end a configuration."""
    output = _NodeOutput()
    list_kind = ""
    settings: _Record | None = None
    blank_lines = 0
    for line in with_checkpoints(text.splitlines()):
        if not line:
            blank_lines += 1
            continue
        blanks_above = blank_lines
        blank_lines = 0
        if settings == {} and not blanks_above and line.startswith("#"):
            continue  # The guest's notes come first, and may look like a command.
        if command := _CONFIG_COMMAND.match(line):
            kind = _CONTAINER if (command[1] or command[2]) in ("lxc", "pct") else _VM
            list_kind = ""
            settings = {}
            output.configs[command[3]] = _Config(kind, settings)
        elif line in _LIST_COMMANDS:
            list_kind = _LIST_COMMANDS[line]
            settings = None
            output.commands.add(list_kind)
        elif heading := _LIST_HEADING.match(line):
            list_kind = _VM if heading["vms"] else _CONTAINER
            settings = None
            output.headings += 1
        elif _OTHER_COMMAND.match(line) or (line.startswith("# ") and (list_kind or blanks_above > 1)):
            list_kind = ""
            settings = None
        elif list_kind:
            _add_list_line(output, list_kind, line)
        elif settings is not None:
            settings = _add_config_line(settings, line)
    return output


def _add_config_line(settings: _Record, line: str) -> _Record | None:
    """Add a line to a configuration, and return the settings to which the next line belongs."""
    if _SECTION.fullmatch(line):
        return {}  # These belong to no guest, so the section is dropped.
    if line.startswith(ERROR_PREFIX):
        return None
    if setting := _SETTING.fullmatch(line):
        settings[setting[1]] = setting[2]
    return settings


def _add_list_line(output: _NodeOutput, kind: str, line: str) -> None:
    row = _ROW.fullmatch(line)
    if row is None:
        output.failed.add(kind)
        return
    pattern = _VM_ROW if kind == _VM else _CONTAINER_ROW
    cells = pattern.fullmatch(row[2])
    output.listed.append(_ListedGuest(row[1], kind, cells.groupdict("") if cells else {}))


def _describe_failed_lists(output: _NodeOutput) -> Iterator[Text]:
    """Name the lists of a report that are missing or have failed, unless the configurations make up for them."""
    configured = {config.kind for config in output.configs.values()}
    listed = {guest.kind for guest in output.listed}
    for command, kind in _LIST_COMMANDS.items():
        is_cut_off = bool(output.commands) and kind not in output.commands and kind not in listed
        if kind not in configured and (is_cut_off or kind in output.failed):
            yield Text(
                "the output of “{command}” is missing or has an error, so guests may be missing: create the report "
                "again",
                command=command.removeprefix("# "),
            )


def _build_records(output: _NodeOutput, findings: _Findings, *, expects_configs: bool) -> Iterator[_Record]:
    listed_ids = {guest.vmid for guest in output.listed}
    # A report gives up on a list after ten seconds, but still prints the configurations.
    unlisted = [
        _ListedGuest(vmid, config.kind, {}) for vmid, config in output.configs.items() if vmid not in listed_ids
    ]
    for guest in (*output.listed, *unlisted):
        config = output.configs.get(guest.vmid)
        settings = config.settings if config else {}
        name = guest.cells.get("name") or settings.get("name") or settings.get("hostname") or f"VM {guest.vmid}"
        record = {"VMID": guest.vmid, "NAME": name, "STATUS": guest.cells.get("status", "")}
        if guest.cells.get("memory"):
            record[_MEMORY] = guest.cells["memory"]
        if guest.cells.get("disk"):
            record[_FIRST_DISK] = guest.cells["disk"].replace(",", ".")
        record["Type"] = guest.kind
        if settings:
            record |= _read_settings(record, settings, findings)
        elif expects_configs:
            findings[_NO_CONFIG].append(name)
        if settings and not guest.cells:
            findings[_NOT_LISTED].append(name)
        yield record


def _read_settings(listed: _Record, settings: _Record, findings: _Findings) -> _Record:
    """Return the cells that a configuration adds to a guest's row, or replaces in it."""
    is_container = listed["Type"] == _CONTAINER
    networks = (_network_name(value) for key, value in settings.items() if re.fullmatch(r"net\d+", key))
    record = {
        "vCPUs": _container_cores(settings) if is_container else _vm_cores(settings),
        _MEMORY: str(_memory_mib(listed, settings, findings)),
        _FIRST_DISK: " + ".join(disk.text for disk in _find_disks(listed, settings, findings)),
        "OS": settings.get("ostype", ""),
        "Firmware": "" if is_container else settings.get("bios", "seabios"),
        "Networks": ", ".join(networks),
        "Template": settings.get("template", ""),
    }
    return {heading: value for heading, value in record.items() if value}


def _vm_cores(settings: _Record) -> str:
    if hotplugged := _whole_number(settings.get("vcpus", "")):
        return str(hotplugged)
    sockets = settings.get("sockets") or settings.get("smp", "1")  # “smp” is the former name.
    return f"{sockets} x {settings.get('cores', 1)}"


def _container_cores(settings: _Record) -> str:
    """Return nothing for a container without a limit, which may use all cores of its node."""
    cores = _whole_number(settings.get("cores", "")) or _whole_number(settings.get("cpulimit", ""))
    return str(cores or "")


def _memory_mib(listed: _Record, settings: _Record, findings: _Findings) -> int:
    properties = _parse_properties(settings.get("memory", ""), default_key="current")
    configured = _whole_number(properties.get("current", "")) or _DEFAULT_MEMORY_MIB
    in_list = _whole_number(listed.get(_MEMORY, ""))
    if in_list and in_list != configured:
        findings[_OTHER_MEMORY].append(f"{listed['NAME']}: {in_list} / {configured} MiB")
    return max(configured, in_list)


def _find_disks(listed: _Record, settings: _Record, findings: _Findings) -> list[_Disk]:
    """Return a guest's disks, or only its listed boot disk if that is larger than all of them together."""
    disks = []
    for key, value in settings.items():
        if not _DISK_KEY.fullmatch(key):
            continue
        properties = _parse_properties(value, default_key="file")
        if properties.get("media") == "cdrom" or properties.get("file") in ("none", "cdrom"):
            continue
        if disk := _parse_disk_size(properties.get("size", "")):
            disks.append(disk)
        else:
            findings[_NO_DISK_SIZE].append(f"{listed['NAME']}: {key}")
    if listed["Type"] == _CONTAINER and "rootfs" not in settings:
        findings[_NO_DISK_SIZE].append(f"{listed['NAME']}: rootfs")
    boot_disk = _parse_disk_size(f"{listed.get(_FIRST_DISK, '')}G")
    if boot_disk is None or any(abs(disk.size - boot_disk.size) <= _LISTED_PRECISION for disk in disks):
        return disks
    findings[_OTHER_BOOT_DISK].append(f"{listed['NAME']}: {listed[_FIRST_DISK]} GiB")
    return disks if sum(disk.size for disk in disks) > boot_disk.size else [boot_disk]


def _parse_disk_size(text: str) -> _Disk | None:
    """Parse a size such as “32G”. A container's volume without a limit has the size 0, which says nothing."""
    match = _DISK_SIZE.fullmatch(text)
    if match is None:
        return None
    unit = match[2] or ""
    size = Fraction(match[1]) * _UNIT_BYTES[unit]
    return _Disk(f"{match[1]} {unit}B", size) if size else None


def _parse_properties(value: str, default_key: str = "") -> _Record:
    """Parse a setting such as “local:vm-100-disk-0,size=32G”, in which one property may be written without its key."""
    properties = {}
    for item in value.split(","):
        key, separator, text = item.strip().partition("=")
        if separator:
            properties[key] = text
        else:
            properties[default_key] = key
    return properties


def _whole_number(text: str) -> int:
    """Return a number, rounded up; 0 if the text is none."""
    return math.ceil(Fraction(text)) if _NUMBER.fullmatch(text) else 0


def _network_name(setting: str) -> str:
    properties = _parse_properties(setting)
    return ".".join(properties[key] for key in ("bridge", "tag") if key in properties)
