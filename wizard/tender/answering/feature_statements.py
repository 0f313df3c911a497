"""Sourced statements on Proxmox. A keyword only suggests one: it answers nothing until the bidder cites it."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property
from typing import Any, Final, Literal

from wizard.assets import AssetKind, asset_folder
from wizard.documents.offer.source_urls import source_url
from wizard.model.inputs.tender import STATEMENT_SUBJECT, Proof, Requirement, TenderAnswer
from wizard.model.labels.names import join_texts
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.tender.answering.statement_needs import find_limitations

Verdict = Literal["yes", "partly", "no"]
"""Whether Proxmox meets what buyers usually ask for on a subject."""
VERDICT_LABELS: Final[Mapping[Verdict, Text]] = {"yes": Text("Yes"), "partly": Text("Partly"), "no": Text("No")}
STATEMENT_KEY_PREFIX: Final = "statement/"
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
    needs: tuple[str, ...]
    """The facts that a bid must have for the statement to be true of it without a limitation."""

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
        needs = tuple(table.get("needs", ()))
        statements[key] = Statement(key, table["words"], text, table["source"], table["checked"], table["meets"], needs)
    return statements


@cache
def statement_facts() -> tuple[Proof, ...]:
    """Return all statements as facts."""
    return tuple(statement.fact for statement in bundled_statements().values())


def statement_of(fact: Proof) -> Statement | None:
    """Return the statement that a fact is, if it is one, with the limitations of its bid."""
    if not fact.is_statement:
        return None
    statement = bundled_statements().get(fact.key.removeprefix(STATEMENT_KEY_PREFIX))
    if statement is None or not fact.kinds:
        return statement
    is_met_in_part = fact.kinds == {"partly"} and statement.verdict != "no"
    return replace(statement, text=fact.value, verdict="partly" if is_met_in_part else "no")


def checked_statements(offer: Offer) -> Iterator[Proof]:
    """Yield each statement that depends on the design, followed by the bid's limitations. These are its ``kinds``.

    Answers store a digest of the text, so a new limitation makes the bidder confirm them again.
    """
    for statement in bundled_statements().values():
        if not statement.needs:
            continue
        limitations = list(find_limitations(statement.needs, offer))
        if not limitations:
            yield statement.fact
            continue
        text = join_texts((statement.text, *(limitation.text for limitation in limitations)), " ")
        shortfalls = frozenset(limitation.shortfall for limitation in limitations)
        yield replace(statement.fact, value=text, kinds=shortfalls)


def statements_for_bid(proofs: Sequence[Proof]) -> list[Proof]:
    """Return the statements that bear on a bid with these facts."""
    checked = {proof.key: proof for proof in proofs if proof.is_statement}
    facts = []
    for statement in bundled_statements().values():
        fact = checked.get(statement.fact.key) if statement.needs else statement.fact
        if fact is not None and "irrelevant" not in fact.kinds:
            facts.append(fact)
    return facts


def stored_statement(stored: TenderAnswer | None, proofs: Sequence[Proof]) -> Proof | None:
    """Return the statement with which an earlier release answered a row, as it holds for this bid."""
    if stored is None or stored.statement is None:
        return None
    key = STATEMENT_KEY_PREFIX + stored.statement
    return next((fact for fact in (*proofs, *statement_facts()) if fact.key == key), None)


def statements_against_yes(cited: Sequence[Proof]) -> tuple[Proof, ...]:
    """Return the cited statements that say no for this bid."""
    return tuple(fact for fact in cited if (statement := statement_of(fact)) and statement.verdict == "no")


@cache
def _keywords() -> Mapping[str, str]:
    """Return the pattern of each statement and of the bid's own features, by the key of the fact."""
    of_statements = {statement.fact.key: statement.pattern for statement in bundled_statements().values()}
    return _read_resource("feature_words.toml") | of_statements


@cache
def _compiled(key: str) -> re.Pattern[str]:
    return re.compile(_keywords()[key])


def _facts_with_keywords(proofs: Sequence[Proof]) -> Iterator[Proof]:
    figures = (proof for proof in proofs if not proof.is_statement)
    yield from {proof.key: proof for proof in figures if proof.key in _keywords()}.values()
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
