"""Find the machine that a row is about, even if the row is understood only in part."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final, Literal

from wizard.tender.parsing.topics import topic_scope

NamedMachine = Literal["node", "backup", "other"]
"""One node, one backup server, or a machine of which the bid states no figures."""

_BOX: Final = r"(?:servers?|servern|hosts?|nodes?|knotens?|appliances?|systems?|systeme|machines?|rechner)"
_MACHINES: Final = re.compile(
    rf"\b(?:(?P<backup>(?:proxmox )?(?:back-?up|(?:daten)?sicherungs|pbs)[- ]?(?:{_BOX}|target|ziel|repository)|pbs)"
    r"|(?P<other>(?:management|verwaltungs|admin\w*|monitoring|überwachungs|jump|witness|quorum|zeugen|tie-?breaker|"
    rf"log|test|archive?)[- ]?{_BOX}|q-?device|witness|\w*switch(?:es|e)?|firewall[- ]appliances?|routers?|"
    r"storage[- ]?(?:arrays?|systems?|systeme|controllers?)|speichersystem\w*|array|san|nas|tape librar\w+|"
    r"workstations?)"
    r"|(?P<node>(?:virtualisierungs|cluster|compute|hypervisor|proxmox|rack)?-?"
    r"(?:servers?|servern|hosts?|nodes?|knotens?)))\b"
)
_COUNTERPART: Final = re.compile(
    r"\b(?:to|with|from|via|between|an|zu[mr]?|mit|vom|über|zwischen)"
    r"(?: (?:the|a|an|all|each|both|two|existing|new|core|die|de[mnr]|das|eine[mnr]?|alle[n]?|jede[mn]|zwei|"
    r"beide[n]?|vorhandene[mn]?|redundant\w*))* $"
)
"""The words before a machine that the row's own is only connected to, as in “4 ports to the switches”."""
_JOINED: Final = re.compile(
    r"(?:\band|\bund|sowie|as well as|[&/])(?: (?:the|each|every|all|die|de[rm]|jede[rm]?|alle))? $"
)
_EACH: Final = re.compile(
    r"\b(?:each|every|per|pro|je|jede[rnms]?|jeweils|all|alle)\b|/ ?(?:node|server|host|knoten)|"
    r"\b(?:servers?|servern|hosts?|nodes?|knoten) ?"
    r"(?::|with\b|mit\b|à|must|shall|should|muss|müssen|soll|needs?\b|ha(?:s|ve)\b)"
)
"""As in “per node”, “all hosts” or “servers with …”."""
_TOTAL: Final = re.compile(
    r"total|gesamt|\bsumme?\b|in all\b|across|über alle|together|zusammen|combined|aggregat|cluster-?w"
)
_CLUSTER: Final = re.compile(r"\bcluster\b(?![- ]?(?:node|knoten|host|server))")
_SAYS_PER: Final = re.compile(rf"\b(?:each|every|per|pro|je|jede[rnms]?) (?:[\w-]+ )?[\w-]*{_BOX}\b")
_BACKUP_TOPIC: Final = re.compile(r"[\W\d]*(?:back-?up|(?:daten)?sicherung)\W*")


@lru_cache(maxsize=4096)  # A heading stands above many rows.
def _machines_in(text: str) -> tuple[NamedMachine, ...]:
    return tuple(dict.fromkeys(_find_machines(text)))


def _find_machines(text: str) -> Iterator[NamedMachine]:
    """Yield the first machine of a text, and any other that it lists with it."""
    is_first = True
    for match in _MACHINES.finditer(text):
        before = text[: match.start()]
        if not _COUNTERPART.search(before) and (is_first or _JOINED.search(before)):
            is_first = False
            if match["backup"]:
                yield "backup"
            else:
                yield "other" if match["other"] else "node"


def _plain(text: str) -> str:
    return " ".join(text.casefold().split())


def named_machines(text: str, headings: Sequence[str]) -> tuple[NamedMachine, ...]:
    """Return the machines whose own figures a row asks for. It is empty for a row that may mean the whole cluster.

    Examples
    --------
    >>> named_machines("Each node: 4 ports to the switches", ["Backup"]), named_machines("128 GB RAM", ["Backup"])
    (('node',), ('backup',))
    >>> named_machines("All nodes together: 2 TB RAM", []), named_machines("Each server: 2 CPUs", ["Witness server"])
    ((), ('other',))
    """
    text = _plain(text)
    in_row = _machines_in(text)
    if in_row and in_row != ("node",):
        return in_row
    names_nodes = re.search(r"node|knoten|host|cluster|hypervisor", text) is not None
    if not names_nodes and (of_heading := _other_machines_above(headings)):
        return of_heading
    return ("node",) if _is_for_each_node(text, headings, is_named=bool(in_row)) else ()


def _other_machines_above(headings: Sequence[str]) -> tuple[NamedMachine, ...]:
    """Return the machines of the innermost heading that names any, unless these are the nodes."""
    for heading in map(_plain, reversed(headings)):
        if _BACKUP_TOPIC.fullmatch(heading):
            return ("backup",)
        if machines := _machines_in(heading):
            return () if "node" in machines else machines
    return ()


def _is_for_each_node(text: str, headings: Sequence[str], *, is_named: bool) -> bool:
    says_per = _SAYS_PER.search(text)
    if (total := _TOTAL.search(text)) is not None:
        # “Each node: 1 TB in total” is still one node, but “512 GB per node, 3 TB in total” has both kinds of amount.
        return says_per is not None and not any(map(str.isdigit, text[: says_per.start()])) and total.start() > 0
    if says_per or (is_named and _EACH.search(text)):
        return True
    return not _CLUSTER.search(text) and topic_scope(headings) == "each"
