"""Sourced statements on common Proxmox features. They answer a requirement only if the bidder confirms them."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache

from wizard.assets import AssetKind, asset_folder
from wizard.documents.offer.source_urls import source_url
from wizard.model.inputs.tender import STATEMENT_SUBJECT, Proof, Requirement
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class Statement:
    """What Proxmox documents about a feature, and the words with which buyers ask for it."""

    key: str
    words: re.Pattern[str]
    text: Text
    source: str

    @property
    def evidence(self) -> str:
        """The source with its URL."""
        return f"{self.source} ({source_url(self.source)})"

    @property
    def fact(self) -> Proof:
        """The statement as a fact to cite. Its label is its evidence, since no chapter of the bid has it."""
        return Proof(STATEMENT_SUBJECT, "", Text("{text}", text=self.evidence), self.text, key=f"statement/{self.key}")


@cache
def statement_facts() -> tuple[Proof, ...]:
    """Return all statements as facts."""
    return tuple(statement.fact for statement in bundled_statements().values())


@cache
def bundled_statements() -> Mapping[str, Statement]:
    """Return the statements by key."""
    tables = tomllib.loads((asset_folder(AssetKind.RESOURCES) / "statements.toml").read_text(encoding="utf-8"))
    return {
        key: Statement(key, re.compile(table["words"]), Text.of(table["text"]), table["source"])
        for key, table in tables.items()
    }


def find_statement(requirement: Requirement) -> Statement | None:
    """Return the statement on the feature that a requirement names first."""
    text = " ".join(requirement.full_text.casefold().split())
    matches = {
        match.start(): statement
        for statement in bundled_statements().values()
        if (match := statement.words.search(text))
    }
    return matches[min(matches)] if matches else None
