"""The facts that buyers ask for most, always in the same order, and the search for all others."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from typing import Final, NamedTuple

from wizard.model.inputs.tender import Proof
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language, Text
from wizard.tender.answering.feature_statements import has_keyword, statements_for_bid

_EACH_NODE: Final = Text("Each node")
_GROUPS: Final = {
    Text("Cluster"): {
        "servers": Text("Nodes"),
        "cores/failed/*": Text("Cores after a failure"),
        "memory/failed/*": Text("Memory after a failure"),
        "capacity*": Text("Usable storage"),
        "replicas*": Text("Copies of the data"),
        "failures": Text("Node failures tolerated"),
        "offered switches": Text("Switches"),
    },
    _EACH_NODE: {
        "form*": Text("Form factor"),
        "cores": Text("Cores"),
        "clock": Text("Base clock"),
        "memory/each*": Text("Memory"),
        "drives*": Text("Data drives"),
        "boot*": Text("Boot drives"),
        "ports/[0-9]*": Text("Ports in use"),
        "supplies": Text("Power supplies"),
        "management": Text("BMC licence"),
    },
    Text("Backup and support"): {
        "backup space": Text("Usable backup"),
        "kept/daily": Text("Daily backups"),
        "warranty": Text("Warranty"),
        "subscription": Text("Subscription, years"),
        "response": Text("Support"),
    },
}
"""The short labels, by a pattern for the facts' keys."""
_BARE_VALUES: Final = ("yes", "daily", "included", "not included")
_DEVICES: Final = {"offered switches": Text("Switches"), "backup space": Text("Backup server")}


class CardLine(NamedTuple):
    """A fact under its heading. Without a fact, the bidder has yet to enter or confirm it."""

    group: Text
    label: Text
    fact: Proof | None
    is_absent: bool = False
    """Whether the bid has no such device, so that there is nothing to confirm."""


def usual_facts(proofs: Sequence[Proof], offer: Offer) -> Iterator[CardLine]:
    """Yield the lines of the card. Of the facts that the design lacks, only switches and backup keep their line."""
    unset: set[str] = {accessory for line in offer.lines if line.counted for accessory in line.article.lacks}
    if not offer.particulars.warranty.strip():
        unset.add("warranty")
    for group, labels in _GROUPS.items():
        for pattern, label in labels.items():
            facts = _matching_facts(proofs, pattern)
            yield from (CardLine(group, label, fact) for fact in facts)
            if proofs and not facts and pattern in unset:
                yield CardLine(group, label, None)
            elif proofs and not facts and pattern in _DEVICES:
                yield CardLine(group, _DEVICES[pattern], None, is_absent=True)


def _matching_facts(proofs: Sequence[Proof], pattern: str) -> list[Proof]:
    facts = [proof for proof in proofs if fnmatchcase(proof.key, pattern)]
    if pattern.startswith("ports"):
        return sorted(facts, key=lambda fact: fact.speed or 0)[-1:]
    return facts


def describe_lowered_facts(before: Sequence[Proof], after: Sequence[Proof]) -> Iterator[Text]:
    """Yield each figure of the card that a change lowers or removes, with both values."""
    for group, labels in _GROUPS.items():
        for pattern, label in labels.items():
            name = Text("{name} per node", name=label) if group == _EACH_NODE else label
            facts = _matching_facts(after, pattern)
            for old in _matching_facts(before, pattern):
                # A key may include the type of a part, and then changes with it.
                counterparts = [fact for fact in facts if fact.key == old.key] or facts
                if not counterparts and (old.amount is not None or pattern in _DEVICES):
                    yield Text("{name} from {old} to none", name=name, old=old.value)
                elif counterparts and _is_lower(counterparts[0], old):
                    yield Text("{name} from {old} to {new}", name=name, old=old.value, new=counterparts[0].value)


def _is_lower(new: Proof, old: Proof) -> bool:
    if old.amount is None or new.amount is None or old.subject in ("form", "boot") or str(new.value) == str(old.value):
        return False
    if "nvme" in old.kinds - new.kinds and old.subject == "drives":
        return True
    is_slower = (new.speed or 0) < (old.speed or 0)
    is_smaller = (new.size or 0) < (old.size or 0)
    return is_slower or is_smaller or new.amount.number < old.amount.number


def find_facts(proofs: Sequence[Proof], query: str, language: Language) -> Iterator[CardLine]:
    """Yield the technical specifications and the statements that contain a text, or have it as a keyword."""
    figures = (proof for proof in proofs if not proof.is_statement)
    for fact in {fact.key: fact for fact in (*figures, *statements_for_bid(proofs))}.values():
        line = CardLine(Text("Technical specifications"), fact.label, fact)
        if not fact.chapter:
            line = CardLine(Text("Items of the bid"), fact.label, fact)
        if fact.is_statement:
            line = CardLine(Text("Statements on Proxmox"), fact.value, fact)
        words = " ".join(text.render(language) for text in (line.label, brief_fact(fact)))
        if query.casefold() in words.casefold() or has_keyword(fact, query):
            yield line


def brief_fact(fact: Proof) -> Text:
    """Return a fact's value; a bare number or a yes gets its label."""
    if fact.key == "move":  # Buyers ask for the feature, so its duration alone would say nothing.
        return Text("Live migration")
    if str(fact.value) not in _BARE_VALUES and not str(fact.value).replace(",", "").isdigit():
        return fact.value
    short = (label for labels in _GROUPS.values() for key, label in labels.items() if fnmatchcase(fact.key, key))
    return Text("{name}: {value}", name=next(short, fact.label), value=fact.value)
