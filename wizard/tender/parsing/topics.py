"""Topics that head or label a buyer's requirements, and the figures that may answer each.

This is an allow list: an unknown label may name another machine, such as a management server. The bidder then
says which one it is; see :mod:`.sections`.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache
from typing import Final
from unicodedata import normalize

from wizard.model.inputs.tender import StatedScope

_ALL_CHAPTERS: Final = "compute storage network failure backup running"
_WITH_SOFTWARE: Final = f"{_ALL_CHAPTERS} software"
_PROCESSOR: Final = r"cpus?|prozessor(en)?|processors?"
_EQUIPMENT: Final = r"hardware|(hardware ?|mindest)?(ausstattung|[ck]onfiguration)"
"""Such as “hardware configuration” or “mindestausstattung”."""
_SERVER: Final = (
    r"((virtualisierungs|virtuali[sz]ation|compute|cluster|hypervisor|proxmox|hci|hyper ?converged|rack) ?)?"
    rf"(servers?|servern|hosts?|nodes?|knoten)( ?({_EQUIPMENT}|systeme?|systems|infrastruktur|virtualisierung))?"
)
"""Such as “nodes”, “virtualisierungsserver” or “compute node hardware”."""
_PER: Final = r"(?:per|je|pro|each|every|jede[rnms]?)"
_PER_SERVER: Final = rf"{_PER} {_SERVER}"
"""Such as “per node” or “je server”."""
_BACKUP_SERVER: Final = rf"({_PER} )?(proxmox )?(backups?|(daten)?sicherungs) ?servers?( ?({_EQUIPMENT}))?"
"""Such as “proxmox backup server” or “je sicherungsserver”."""
_CLUSTER: Final = (
    r"((virtualisierungs|virtuali[sz]ation|proxmox|hci) ?)?cluster|"
    r"(gesamt|overall|whole|entire) ?(cluster|system|lösung|solution|umgebung|environment)"
)
"""Unlike "solution" or "system", these topics are not used for a single server or a whole document.

Such as “hci cluster” or “overall solution”.
"""
_AVAILABILITY: Final = r"(hoch)?verfügbarkeit|(high )?availability|ha|ausfallsicherheit|resilience|failover"
"""Such as “high availability” or “ausfallsicherheit”."""
_TOPICS: Final = {
    _SERVER: _ALL_CHAPTERS,
    _CLUSTER: _WITH_SOFTWARE,
    _BACKUP_SERVER: "backup",
    # “virtualisation platform”
    r"((virtualisierungs|virtuali[sz]ation|gesamt|proxmox) ?)?"
    r"(platt?form|cluster|lösung|solution|system|umgebung|environment|infrastru(ktur|cture))": _WITH_SOFTWARE,
    rf"{_EQUIPMENT}|bauform|formfaktor|form factor|gehäuse|chassis|lieferumfang|zubehör|accessories": _ALL_CHAPTERS,
    r"(virtualisierungs|virtuali[sz]ation|hypervisor) ?software": _WITH_SOFTWARE,  # “hypervisor software”
    r"qos|quality of service|authentifizierung|authentication": "software",
    r"software|hypervisor|virtualisierung|virtuali[sz]ation|architektur|architecture|technik|funktion(en)?|"
    r"features?|leistung|performance|kapazität|capacity|sizing|dimensionierung|vms?": _WITH_SOFTWARE,
    rf"compute|rechenleistung|{_PROCESSOR}|kerne|cores|ram|memory|"
    r"(arbeits|haupt)speicher": "compute",
    r"(daten|massen)?speicher(platz|kapazität)?|storage( capacity)?": "storage failure",  # “storage capacity”
    r"netz(werk)?(anbindung)?|network(ing)?|connectivity|schnittstellen|ports|uplinks": "network storage",  # “network”
    _AVAILABILITY: "failure compute storage",
    # “backup solution”
    r"(backups?|(daten)?sicherungs?)( ?(solution|lösung))?|"
    r"restore|recovery|wiederherstellung|data protection": "backup",
    r"sicherheit|security|betrieb|operations?": "failure backup running",
    r"energie|energy|strom|power|umwelt|kühlung|cooling|rack|support|services?|wartung|maintenance|lizenzen|"
    r"licen[cs](es|ing)|subs[ck]ription(en|s)?|garantie|gewährleistung|warranty": "running",
}
"""Maps each topic pattern to the values of ``Proof.chapter`` that it allows."""
_FILLER: Final = re.compile(
    r"\b((los|lot|teil|part|kapitel|chapter|abschnitt|section|annex|appendix|anlage|anhang) \w{1,2}|"
    r"(sheet|tabelle|blatt) ?\d+|technical data|technische daten|spezifikation(en)?|specs|compliance( matrix)?|of|"
    r"((mindest|ausschluss|bewertungs|zuschlags|leistungs|muss|soll|kann|ko|a|b) ?)?"
    r"(anforderung(en)?|kriteri(um|en)|merkmale)|requirements?|criteria|specifications?|mandatory|minimum|optional|"
    r"leistungs(beschreibung|verzeichnis)|lastenheft|(kriterien|anforderungs)katalog|(ausschreibung|tender)( [\d/]+)?|"
    r"desirable|technical|general|functional|technische?|allgemeine?s?|funktionale?|an|die|das|den|der|für|for|the)\b"
)
"""Words of a label that name no topic, such as “lot 2”, “technical requirements” or “mindestanforderungen”."""
_COMPOUND_FILLER: Final = re.compile(r"(?<=hardware|software)(?=anforderung)|(?<=server|knoten)(?=anforderung|spezif)")
"""The joint before such a word in a German compound, as in “hardwareanforderungen”."""
_SEPARATOR: Final = re.compile(rf"\b(?:und|and)\b|[&,]|(?=\b{_PER}\b)")
"""What separates the topics in “backup and power” or “memory per node”."""


def topic_chapters(label: str) -> frozenset[str] | None:
    """Return the chapters whose figures apply under a label, or None if it is not a known topic.

    Examples
    --------
    >>> sorted(topic_chapters("Requirements for backup and power")), topic_chapters("Management server")
    (['backup', 'running'], None)
    """
    chapters: set[str] = set()
    for phrase in (phrase for phrase in _phrases(label) if not re.fullmatch(_PER_SERVER, phrase)):
        allowed = next((names for pattern, names in _TOPICS.items() if re.fullmatch(pattern, phrase)), None)
        if allowed is None:
            return None
        chapters.update(allowed.split())
    if _mentions(label, _PER_SERVER):
        return frozenset(chapters or _ALL_CHAPTERS.split()) - {"software"}
    return frozenset(chapters or _WITH_SOFTWARE.split())


@lru_cache(maxsize=4096)
def _phrases(label: str) -> tuple[str, ...]:
    words = _COMPOUND_FILLER.sub(" ", re.sub(r"[\s\-–:.()_]+", " ", normalize("NFC", label).casefold()))
    return tuple(filter(None, (" ".join(part.split()) for part in _SEPARATOR.split(_FILLER.sub(" ", words)))))


def _mentions(label: str, pattern: str) -> bool:
    return any(re.fullmatch(pattern, phrase) for phrase in _phrases(label))


def topic_scope(labels: Sequence[str]) -> StatedScope | None:
    """Return whether amounts below some nested topics are per server or in total, if the innermost machine says so.

    Examples
    --------
    >>> topic_scope(["Cluster", "Memory"]), topic_scope(["Cluster", "Nodes"]), topic_scope(["Cluster and nodes"])
    ('total', 'each', None)
    """
    for label in reversed(labels):
        if _mentions(label, f"{_PER_SERVER}|{_BACKUP_SERVER}"):
            return "each"
        is_total = _mentions(label, _CLUSTER)
        is_each = _mentions(label, f"{_SERVER}|{_PROCESSOR}")
        if is_total and is_each:
            return None
        if is_total:
            return "total"
        if is_each:
            return "each"
    return None


def is_per_server(labels: Sequence[str]) -> bool:
    """Return whether some nested topics say "per node", which also makes capacities and sums those of one node."""
    deciding = (label for label in reversed(labels) if _mentions(label, f"{_PER_SERVER}|{_CLUSTER}"))
    return _mentions(next(deciding, ""), _PER_SERVER)


def names_backup_server(label: str) -> bool:
    """Return whether a label names the backup server and no other machine."""
    return _mentions(label, _BACKUP_SERVER) and not names_several_machines(label)


def names_several_machines(label: str) -> bool:
    """Return whether a label names the backup server together with the nodes or the cluster."""
    return _mentions(label, _BACKUP_SERVER) and _mentions(label, f"{_SERVER}|{_PER_SERVER}|{_CLUSTER}")


def topic_qualifiers(label: str) -> frozenset[str]:
    """Return the qualifiers that a topic gives to the amounts below it; see :mod:`.qualifiers`."""
    patterns = {"failure": _AVAILABILITY, "available": "vms?"}
    return frozenset(qualifier for qualifier, pattern in patterns.items() if _mentions(label, pattern))


def names_processor(label: str) -> bool:
    """Return whether a label is a word for the processor, so that cores next to it may be those of one."""
    return re.fullmatch(_PROCESSOR, label.strip(" :").casefold()) is not None
