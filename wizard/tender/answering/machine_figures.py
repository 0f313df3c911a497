"""Compare the parts that a row names with those of one machine. This contradicts a yes, and never proves one."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Final

from wizard.documents.proofs.backup_server import BACKUP_SERVER_PREFIX
from wizard.model.inputs.tender import Proof
from wizard.tender.parsing.machines import HARDWARE_SUBJECTS, backup_subject
from wizard.tender.parsing.named_machines import NamedMachine
from wizard.tender.parsing.number_words import NUMBER_WORDS
from wizard.tender.parsing.parser import stated_minimums

_NO_DEMAND: Final = re.compile(
    r"\b(?:expand|extend|extensi|upgrad|scal|support|capab|option|erweiter|ausbau|aufrüst|unterstütz|skalier|up to|"
    r"bis zu|at most|max|höchstens|not? more than|nicht mehr als|failure of|loss of|ausfall|room for|platz für)"
    r"(?:(?![,;] |\)).)*|[^,;(]*\b(?:erweiterbar|ausbaubar|aufrüstbar|skalierbar|unterstützen|möglich|"
    r"ausfallen|fails?)\b"
)
"""The part of a sentence that names a limit, a later extension or a failure instead of what is to be delivered."""
_PART_BREAK: Final = re.compile(r"[,;] |[()\n]| (?:and|und|sowie|plus|\+) ")
_N: Final = rf"(?<![\w.,+-])(\d{{1,3}}|{'|'.join(NUMBER_WORDS)})"
_TIMES: Final = r" ?[x×*] ?"
_ADJECTIVES: Final = (
    r"(?:(?:physi|identi|baugleich|dedi[cz]|separat|redundant|enterprise|hot.?swap|nvme|sata|sas|dat[ae]|cpu)"
    r"[\w-]*[ -])*"
)
_SIZE: Final = r"\d+(?:[.,]\d+)? ?[gt]i?b\b(?!/s|ps)"
_SPEED: Final = r"(\d+)(?:/\d+)* ?(?:gbit|gbe|gbase|gb/s|gbps|ge\b|g\b)"
_NOUNS: Final = {
    "cores": r"cores?|kernen?|prozessorkernen?",
    "threads": r"threads",
    "processors": r"cpus?(?![- ](?:core|kern))|processors?(?! cores)|prozessor(?:en)?|sockets?|sockeln?",
    "drives": r"drives|disks|ssds?|hdds?|nvmes?|festplatten|laufwerken?|datenträgern?",
    "ports": r"(?:network |ethernet[- ]|netzwerk)?(?:ports|anschlüssen?|schnittstellen|interfaces)",
    "servers": r"nodes|hosts|knoten|servers?|servern",
    "backup servers": r"(?:backup[- ]?|sicherungs)(?:servers?|servern)",
}
_COUNTED: Final = {
    subject: re.compile(
        rf"{_N}(?:{_TIMES}|[- ]){_ADJECTIVES}(?:{nouns})\b(?![- ](?:bays?|slots?))|"
        rf"\b(?:{nouns})(?: (?:per|je|pro) \w+)?: (?:\D{{0,12}} )?(\d{{1,3}})\b(?![.,]\d|{_TIMES}| ?[gtm])"
    )
    for subject, nouns in _NOUNS.items()
}
"""As in “32 physical cores” or “Cores: at least 32”."""
_CORES_OF_ALL_PROCESSORS: Final = re.compile(rf"{_N}{_TIMES}(\d{{1,3}})[- ](?:{_NOUNS['cores']})\b")
_PER_PROCESSOR: Final = re.compile(r"\b(?:per|je|pro|each) (?:cpu|pro[cz]essor|socke[tl])")
_SIZED: Final = re.compile(rf"{_N}(?:{_TIMES}| [a-zäöü -]+? (?:of|with|mit|à|zu) (?:[a-z.]+ ){{0,3}})({_SIZE})")
"""As in “4 × 7.68 TB” or “4 SSDs with at least 7.68 TB”."""
_FAST_PORTS: Final = re.compile(
    rf"{_N}(?:{_TIMES}| [a-zäöü -]+? (?:of|with|at|mit|à|zu) (?:[a-z.]+ ){{0,3}}| ){_SPEED}"
)
_MEMORY: Final = re.compile(r"\bram\b|memory|(?:arbeits|haupt)speicher|ddr\d|dimm|\becc\b")
_DRIVES: Final = re.compile(r"ssd|hdd|nvme|drive|disk|platte|laufwerk|datenträger|sata|\bsas\b")
_OTHER_MEMORY: Final = re.compile(r"cache|gpu|gra(?:ph|f)i|vram|video|\bvms?\b|guest")
_OTHER_PORTS: Final = re.compile(r"\bfc\b|fibre channel|\bsas\b|sata|usb|infiniband")
_SIZE_TOLERANCE: Final = Fraction(99, 100)
"""Makers round a drive's size, so that 7,680 GB and 7.7 TB name the same one."""


def subjects_of_machines(subjects: Sequence[str], machines: Sequence[NamedMachine]) -> tuple[str, ...]:
    """Return a row's subjects as those of its machines, and without the figures that the bid lacks for them."""
    meant = list(subjects) if "node" in machines else []
    for subject in subjects:
        if subject not in HARDWARE_SUBJECTS and not subject.startswith(BACKUP_SERVER_PREFIX):
            meant.append(subject)
        elif "backup" in machines and subject != "servers":
            of_backup = backup_subject("form" if subject == "height" else subject)
            if of_backup.startswith("backup "):
                meant.append(of_backup)
    if "backup servers" in meant and any(subject.startswith(("backup server ", "backup space")) for subject in meant):
        meant.remove("backup servers")
    return tuple(dict.fromkeys(meant))


def is_figure_of_all_nodes(proof: Proof) -> bool:
    """Return whether a figure is a sum, which no amount for one node may be compared with."""
    is_summed = proof.subject in ("cores", "threads", "memory", "capacity", "raw", "power", "heat", "height")
    return is_summed and "each" not in proof.scopes


def smaller_parts(text: str, machine: NamedMachine, proofs: Sequence[Proof]) -> tuple[Proof, ...]:
    """Return the figures of a machine that are below what a row names for them."""
    if machine == "other":
        return ()
    figures: dict[str, list[Proof]] = {}
    for proof in proofs:
        is_of_backup = proof.subject.startswith(BACKUP_SERVER_PREFIX)
        if proof.amount is not None and "each" in proof.scopes and is_of_backup == (machine == "backup"):
            figures.setdefault(proof.subject.removeprefix(BACKUP_SERVER_PREFIX), []).append(proof)
    demand = _NO_DEMAND.sub("", " ".join(text.casefold().split()))
    short = list(_fewer_machines(demand, machine, proofs))
    for part in _PART_BREAK.split(demand):
        short += _smaller_counts(part, figures)
        short += _smaller_memory(part, figures.get("memory", ()))
        short += _smaller_drives(part, figures.get("drives", ()), figures.get("boot", ()))
        short += _fewer_ports(part, figures.get("ports", ()))
    return tuple(dict.fromkeys(short))


def _number(word: str) -> int:
    return NUMBER_WORDS.get(word) or int(word)


def asked_count(subject: str, text: str) -> int:
    """Return the smallest number of cores, drives, servers or the like that a lower-case text names, or else 0."""
    counts = (_number(match[1] or match[2]) for match in _COUNTED[subject].finditer(text))
    return min(counts, default=0)


def _amount(proof: Proof) -> int | Fraction:
    return 0 if proof.amount is None else proof.amount.number


def _below(figures: Sequence[Proof], asked: int | Fraction) -> Sequence[Proof]:
    """Return the figures if even the largest is too small."""
    return figures if all(_amount(proof) < asked for proof in figures) else ()


def _fewer_machines(text: str, machine: NamedMachine, proofs: Sequence[Proof]) -> Sequence[Proof]:
    key = "servers" if machine == "node" else "backup servers"
    return _below([proof for proof in proofs if proof.key == key], asked_count(key, text))


def _smaller_counts(text: str, figures: dict[str, list[Proof]]) -> Iterator[Proof]:
    cores = asked_count("cores", text)
    if (product := _CORES_OF_ALL_PROCESSORS.search(text)) is not None:
        cores = _number(product[1]) * int(product[2])
    yield from _below(figures.get("processor cores" if _PER_PROCESSOR.search(text) else "cores", ()), cores)
    for subject in ("threads", "processors"):
        yield from _below(figures.get(subject, ()), asked_count(subject, text))


def _sizes(text: str, *, is_memory: bool = False) -> list[int | Fraction]:
    return [amount.number for amount, _ in stated_minimums(text, is_memory=is_memory) if amount.unit == "bytes"]


def _smaller_memory(text: str, figures: Sequence[Proof]) -> Sequence[Proof]:
    if not _MEMORY.search(text) or _DRIVES.search(text) or _OTHER_MEMORY.search(text):
        return ()
    # A smaller size beside the total is that of a module.
    asked = max(_sizes(text, is_memory=True), default=0)
    if (modules := _SIZED.search(text)) is not None:
        asked = max(asked, _number(modules[1]) * max(_sizes(modules[2], is_memory=True), default=0))
    return _below(figures, asked)


def _smaller_drives(text: str, data: Sequence[Proof], boot: Sequence[Proof]) -> Sequence[Proof]:
    if not _DRIVES.search(text) or _MEMORY.search(text) or re.search(r"bay|slot|schächte|einschübe", text):
        return ()
    is_for_boot = re.search(r"boot|system|\bos\b|m\.2", text) is not None
    drives = boot if is_for_boot else data
    sizes = _sizes(text)
    count = asked_count("drives", text)
    least = min(sizes, default=0) if count else 0
    if (sized := _SIZED.search(text)) is not None:
        count = _number(sized[1])
        least = max(_sizes(sized[2]), default=0)
    if not count:  # A size without a count is that of all drives of the machine.
        is_met = sum(_amount(proof) * (proof.size or 0) for proof in drives) >= min(sizes, default=0)
        return () if is_met or not all(proof.size for proof in drives) else drives
    large_enough = [proof for proof in drives if (proof.size or least) >= least * _SIZE_TOLERANCE]
    return drives if sum(map(_amount, large_enough)) < count else ()


def _fewer_ports(text: str, figures: Sequence[Proof]) -> Sequence[Proof]:
    if _OTHER_PORTS.search(text) or _DRIVES.search(text) or _MEMORY.search(text):
        return ()
    asked = _FAST_PORTS.search(text)
    if asked is None:
        return _below([proof for proof in figures if not proof.speed], asked_count("ports", text))
    by_speed = [proof for proof in figures if proof.speed and "ethernet" in proof.kinds]
    installed = [proof for proof in by_speed if "installed" in proof.key] or by_speed
    is_copper = re.match(r"[^,;]{0,8}?(?:-t\b|rj.?45|kupfer|copper)", text[asked.end() :]) is not None
    suitable = [proof for proof in installed if "rj45" in proof.kinds or not is_copper]
    fast_enough = sum(_amount(proof) for proof in suitable if (proof.speed or 0) >= int(asked[2]))
    return installed if fast_enough < _number(asked[1]) else ()
