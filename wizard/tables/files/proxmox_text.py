"""Read the hardware sections of a ``pvereport``."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

REPORT_MARKER: Final = "==== general system info ===="
ERROR_PREFIX: Final = "ERROR: "
"""A report writes this after a command that it gave up on, and continues with the next one."""
_HOST_NAME: Final = re.compile(r"^# hostname\n([\w-]+)(?:\.\S*)?$", re.MULTILINE)
_NODE_LIST: Final = "pvesh get /cluster/resources --type node"
_READ_COMMANDS: Final = (
    "hostname",
    "pveversion",
    "pvesubscription get",
    "lscpu",
    _NODE_LIST,
    "ceph df",
    "ceph osd df tree",
)
_YAML_ITEM: Final = re.compile(r"^- ", re.MULTILINE)
_PROPERTY: Final = re.compile(r"^ *([^:\n]+): *(.*)$", re.MULTILINE)
_Record = dict[str, str]


class NodeReport(NamedTuple):
    """What a ``pvereport`` says about hardware. It has every node of the cluster, but only its own in detail."""

    node: str
    nodes: list[_Record]
    cpu: _Record
    """The output of ``lscpu``."""
    packages: _Record
    """The versions of the installed packages."""
    osd_tree: str
    ceph_usage: str
    """The output of ``ceph osd df tree`` and ``ceph df``; empty without Ceph."""
    subscription: _Record
    """The output of ``pvesubscription get``, whose secrets were taken out when the file was read."""
    failed_commands: list[str]
    """Those of the commands behind these fields that ended with an error."""


def parse_report(text: str) -> NodeReport:
    """Return the hardware sections of a ``pvereport``."""
    text = plain_lines(text)
    node_items = _YAML_ITEM.split(_command_output(text, _NODE_LIST))[1:]
    return NodeReport(
        node=find_host_name(text),
        nodes=[_parse_properties(item) for item in node_items],
        cpu=_parse_properties(_command_output(text, "lscpu")),
        packages=_parse_properties(_command_output(text, "pveversion")),
        osd_tree=_command_output(text, "ceph osd df tree"),
        ceph_usage=_command_output(text, "ceph df"),
        subscription=_parse_properties(_command_output(text, "pvesubscription get")),
        failed_commands=[command for command in _READ_COMMANDS if ERROR_PREFIX in _command_output(text, command)],
    )


def find_host_name(text: str) -> str:
    """Return the name of the node that wrote a report, without its domain; empty if it is missing."""
    host = _HOST_NAME.search(text)
    return host[1] if host else ""


def plain_lines(text: str) -> str:
    """Return the text without the blanks that a copy from a terminal or a web page adds."""
    return "".join(f"{line.rstrip()}\n" for line in text.replace("\N{NO-BREAK SPACE}", " ").splitlines())


def _command_output(text: str, command: str) -> str:
    """Return the lines between a command and the next command or section."""
    output = text.partition(f"\n# {command}")[2].partition("\n# ")[0].partition("\n==== ")[0]
    return output.partition("\n")[2]


def _parse_properties(text: str) -> _Record:
    return {key: value.strip().strip("'\"") for key, value in reversed(_PROPERTY.findall(text))}
