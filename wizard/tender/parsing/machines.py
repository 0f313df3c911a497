"""Turn the conditions of a row into conditions on the machine that its section describes."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final

from wizard.documents.proofs.backup_server import BACKUP_SERVER_PREFIX
from wizard.model.inputs.tender import SectionMachine
from wizard.tender.parsing.conditions import RequirementCondition
from wizard.tender.parsing.subjects import SOFTWARE_SUBJECTS, SUMMED_SUBJECTS

MACHINE_TOPICS: Final[Mapping[SectionMachine, str]] = {
    "node": "per node",
    "cluster": "cluster",
    "backup": "backup server",
}
"""The clear heading that takes the place of an unclear one once the bidder has chosen."""
BACKUP_SERVER_CHAPTERS: Final[Mapping[str, str]] = {
    **dict.fromkeys(
        ("servers", "cores", "processor cores", "threads", "processors", "clock", "memory", "form"), "compute"
    ),
    **dict.fromkeys(("capacity", "drives", "boot"), "storage"),
    "ports": "network",
}
"""The subjects that the backup server has figures of its own for, and the chapter of each among the topics."""
_BACKUP_TOTALS: Final = {"servers": "backup servers", "capacity": "backup space"}
_OF_EVERY_DEVICE: Final = frozenset(("warranty", "cords"))
_ADDED_UP: Final = frozenset((*SUMMED_SUBJECTS, "capacity", "raw", "guests", "power", "heat", "height"))
HARDWARE_SUBJECTS: Final = frozenset(
    (*BACKUP_SERVER_CHAPTERS, *_BACKUP_TOTALS.values(), "raw", "channels", "paths", "rails", "power", "heat", "height")
)
"""The subjects for which the bidder is asked which machine a section describes."""
_NAMES_CLUSTER: Final = re.compile(
    r"cluster(?![- ]?(node|knoten))|solution|lösung|platt?form|environment|umgebung|gesamtsystem|across all|über alle",
    re.IGNORECASE,
)
"""As in “for the whole cluster” or “across all hosts”, but not “per cluster node”."""
_NAMES_NODES: Final = re.compile(r"node|knoten|host|cluster|hypervisor|virtuali|compute|hci", re.IGNORECASE)
"""As in “Compute nodes” or “Virtualisierungsserver”."""
_NAMES_SITE: Final = re.compile(
    r"\bsites?\b|standort|location|rechenzentr|data ?cent|\b(rz|dc|dr) ?\d*\b|room|raum|brandabschnitt|branch|filiale",
    re.IGNORECASE,
)
"""As in “Site B”, “Data centre” or “RZ 2”."""
_TITLE_QUALIFIERS: Final = {
    "failure": re.compile(r"fail|ausfall|outage|n ?\+ ?\d|redundan|availability|verfügbarkeit", re.IGNORECASE),
    "available": re.compile(
        r"usable|nutzbar|\bnet(to)?\b|available|verfügbar\b|\bvms?\b|workload|guest", re.IGNORECASE
    ),
}
"""The qualifier that a title gives to its rows, as “N+1 sizing” and “Usable resources” do."""


def title_qualifiers(title: str) -> frozenset[str]:
    """Return the qualifiers that a heading mentions, even if it is not understood as a whole."""
    return frozenset(qualifier for qualifier, pattern in _TITLE_QUALIFIERS.items() if pattern.search(title))


def holds_under_titles(conditions: Iterable[RequirementCondition], titles: Iterable[str]) -> bool:
    """Return False for a total under a heading that mentions a site, because the design's totals cover all sites."""
    without_total = (*SOFTWARE_SUBJECTS, "warranty")
    has_total = any(condition.scope != "each" and condition.subject not in without_total for condition in conditions)
    return not (has_total and any(map(_NAMES_SITE.search, titles)))


def of_one_node(
    conditions: Iterable[RequirementCondition], text: str, *, is_total: bool
) -> tuple[RequirementCondition, ...]:
    """Return the conditions under "per node": even a total is that of one node, unless the row names the cluster."""
    if is_total or _NAMES_CLUSTER.search(text):
        return tuple(conditions)
    per_node = []
    for condition in conditions:
        is_sum = condition.subject in _ADDED_UP and condition.scope != "each"
        per_node.append(_for_one_node(condition) if is_sum else condition)
    return tuple(per_node)


def _for_one_node(condition: RequirementCondition) -> RequirementCondition:
    kinds = condition.kinds if condition.scope == "total" else condition.kinds | {"usable"}
    subject = "form" if condition.subject == "height" else condition.subject
    return replace(condition, subject=subject, scope="each", kinds=kinds, is_certain=False)


def backup_subject(subject: str) -> str:
    """Return the subject of the backup server's figure for a subject of the nodes."""
    if subject not in BACKUP_SERVER_CHAPTERS:
        return subject
    return _BACKUP_TOTALS.get(subject, BACKUP_SERVER_PREFIX + subject)


def of_backup_server(
    conditions: Sequence[RequirementCondition], topics: Sequence[frozenset[str]], texts: Iterable[str]
) -> tuple[tuple[RequirementCondition, ...], frozenset[str]]:
    """Return the conditions on the backup server, and the chapters that may prove them.

    There are none if one of the ``texts`` speaks of the nodes, or a condition does not suit the row's other topics.
    """
    is_of_every_device = all(condition.subject in _OF_EVERY_DEVICE for condition in conditions)
    chapter = "running" if is_of_every_device else "backup"
    chapters = frozenset((chapter,))
    has_parts = any(condition.subject in BACKUP_SERVER_CHAPTERS for condition in conditions)
    if has_parts and any(map(_NAMES_NODES.search, texts)):
        return (), chapters
    renamed = []
    for condition in conditions:
        suitable = {"backup", BACKUP_SERVER_CHAPTERS.get(condition.subject, chapter)}
        if not all(suitable & topic for topic in topics):
            return (), chapters
        # The server may have further drives, such as special devices, which its figure does not count.
        is_certain = condition.is_certain and condition.subject != "drives"
        renamed.append(replace(condition, subject=backup_subject(condition.subject), is_certain=is_certain))
    return tuple(renamed), chapters


def names_site(text: str) -> bool:
    """Return whether a text mentions a site, or its loss."""
    return bool(_NAMES_SITE.search(text)) or any(word in text.casefold() for word in ("disaster", "katastroph"))
