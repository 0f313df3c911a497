"""Sourced statements on Proxmox. A keyword only suggests one: it answers nothing until the bidder cites it."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from typing import Any, Final, Literal

from wizard.assets import AssetKind, asset_folder
from wizard.documents.offer.source_urls import source_url
from wizard.model.inputs.tender import STATEMENT_SUBJECT, Proof, Requirement
from wizard.model.values.text import Text

Verdict = Literal["yes", "partly", "no"]
"""Whether Proxmox meets what buyers usually ask for on a subject."""
VERDICT_LABELS: Final[Mapping[Verdict, Text]] = {"yes": Text("Yes"), "partly": Text("Partly"), "no": Text("No")}
STATEMENT_KEY_PREFIX: Final = "statement/"
_PROVING_KEYS: Final = {
    "ha": "restart/automatic",
    "ceph": "storage type/ceph-replicated",
    "zfs": "storage type/zfs",
    "backup-server": "backup servers",
    "tape": "tape",
    "offsite": "elsewhere",
}
"""For each feature that a statement can need, the start of the key of the fact that shows it in the bid."""
_MAX_COUNTED_LETTERS: Final = 24
"""A longer match is mostly the gap between two keywords."""


@dataclass(frozen=True)
class Statement:
    """What Proxmox documents about a feature, and the words with which buyers ask for it."""

    key: str
    pattern: str
    text: Text
    source: str
    checked: str
    """The product and the version of the documentation that the statement was checked for."""
    verdict: Verdict
    needs: frozenset[str]
    """The features that a bid must have for the statement to be true of it."""

    @property
    def evidence(self) -> str:
        """The source with its version and URL."""
        return f"{self.source} ({self.checked}, {source_url(self.source)})"

    @cached_property
    def fact(self) -> Proof:
        """The statement as a fact to cite. Its label is its evidence, since no chapter of the bid has it."""
        label = Text("{text}", text=self.evidence)
        return Proof(STATEMENT_SUBJECT, "", label, self.text, key=STATEMENT_KEY_PREFIX + self.key)


def _read_resource(name: str) -> dict[str, Any]:
    return tomllib.loads((asset_folder(AssetKind.RESOURCES) / name).read_text(encoding="utf-8"))


@cache
def bundled_statements() -> Mapping[str, Statement]:
    """Return the statements by key."""
    statements = {}
    for key, table in _read_resource("statements.toml").items():
        text = Text.of(table["text"])
        if table["meets"] == "no":  # A later version may add the feature.
            text = Text("{text} This holds for {version}.", text=text, version=table["checked"])
        needs = frozenset(table.get("needs", ()))
        statements[key] = Statement(key, table["words"], text, table["source"], table["checked"], table["meets"], needs)
    return statements


@cache
def statement_facts() -> tuple[Proof, ...]:
    """Return all statements as facts."""
    return tuple(statement.fact for statement in bundled_statements().values())


def statement_of(fact: Proof) -> Statement | None:
    """Return the statement that a fact is, if it is one."""
    return bundled_statements().get(fact.key.removeprefix(STATEMENT_KEY_PREFIX)) if fact.is_statement else None


def _features_of(proofs: Sequence[Proof]) -> set[str]:
    features = {name for name, key in _PROVING_KEYS.items() if any(proof.key.startswith(key) for proof in proofs)}
    if any(proof.key == "servers" and proof.amount is not None and proof.amount.number > 1 for proof in proofs):
        features.add("cluster")
    return features


def statements_for_bid(proofs: Sequence[Proof]) -> list[Proof]:
    """Return the statements that are true of a bid with these facts."""
    features = _features_of(proofs)
    return [statement.fact for statement in bundled_statements().values() if statement.needs <= features]


def statements_against_yes(cited: Sequence[Proof], proofs: Sequence[Proof]) -> tuple[Proof, ...]:
    """Return the cited statements that say no, or that are about something which the bid lacks."""
    statements = list(filter(None, map(statement_of, cited)))
    if not statements:
        return ()
    features = _features_of(proofs)
    return tuple(
        statement.fact
        for statement in statements
        if statement.verdict == "no" or (proofs and not statement.needs <= features)
    )


@cache
def _keywords() -> Mapping[str, str]:
    """Return the pattern of each statement and of the bid's own features, by the key of the fact."""
    of_statements = {statement.fact.key: statement.pattern for statement in bundled_statements().values()}
    return _read_resource("feature_words.toml") | of_statements


@cache
def _compiled(key: str) -> re.Pattern[str]:
    return re.compile(_keywords()[key])


def _facts_with_keywords(proofs: Sequence[Proof]) -> Iterator[Proof]:
    yield from {proof.key: proof for proof in proofs if proof.key in _keywords()}.values()
    yield from statements_for_bid(proofs)


def matching_features(requirement: Requirement, proofs: Sequence[Proof]) -> list[Proof]:
    """Return the statements and features of the bid that a row names. The more of its words match, the earlier."""
    text = " ".join(requirement.full_text.casefold().split())
    ranks: dict[Proof, tuple[int, int]] = {}
    for fact in _facts_with_keywords(proofs):
        if matches := list(_compiled(fact.key).finditer(text)):
            letters = sum(min(len(words), _MAX_COUNTED_LETTERS) for words in {match[0] for match in matches})
            ranks[fact] = (-letters, matches[0].start())
    return sorted(ranks, key=ranks.__getitem__)


def has_keyword(fact: Proof, query: str) -> bool:
    """Return whether a search text has one of a fact's keywords, or consists of parts of them."""
    if fact.key not in _keywords():
        return False
    words = query.casefold().split()
    is_part_of_keywords = all(word in _keywords()[fact.key] for word in words)
    return is_part_of_keywords or _compiled(fact.key).search(" ".join(words)) is not None
