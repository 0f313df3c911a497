"""How a row of the buyer's list stands, and what it offers, in a few words."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, Literal

from wizard.model.inputs.tender import MET_STATUSES, Answer, RequirementClass
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.tender.answering.answers import NO_BACKUP_SERVER, describe_answer_status
from wizard.tender.answering.citing import has_fixed_facts, short_facts
from wizard.tender.answering.fact_card import brief_fact

RowState = Literal["proven", "yes", "no", "check", "missed", "open"]
STATE_LABELS: Final[Mapping[RowState, Text]] = {
    "proven": Text("Proven"),
    "yes": Text("Yes"),
    "no": Text("No"),
    "check": Text("To check"),
    "missed": Text("Not met"),
    "open": Text("Still open"),
}
CLASS_NAMES: Final[Mapping[RequirementClass, Text]] = {
    "exclusion": Text("must"),
    "evaluated": Text("scored"),
    "information": Text("info"),
    "unknown": Text("unclear"),
}


def row_state(answer: Answer) -> RowState:
    """Return a row's state. Only a person gives a yes or a no."""
    if answer.is_contradicted:
        return "missed"
    if answer.is_unconfirmed:
        return "check"
    if answer.status is None:
        return "missed" if answer.is_missed or answer.falls_short else "open"
    if has_fixed_facts(answer):
        return "proven" if answer.status in MET_STATUSES else "missed"
    return "yes" if answer.status in MET_STATUSES else "no"


def describe_offered(answer: Answer) -> Text:
    """Return the cited values, or else the bidder's words. An unusual answer or a question comes first."""
    facts = answer.proofs
    if row_state(answer) == "missed":
        facts = short_facts(answer) or facts
    texts = list(dict.fromkeys(map(brief_fact, facts)))
    if not texts and answer.own_words:
        texts = [Text("“{words}”", words=answer.own_words)]
    elif not texts:
        texts = list(filter(None, (answer.value, answer.comment)))
    if answer.lacks_backup and row_state(answer) == "missed":
        texts.insert(0, NO_BACKUP_SERVER)
    is_written = answer.status is None and "answer" in answer.kept
    if answer.status not in (None, "fulfilled", "not") or is_written or answer.asks_scope or answer.asks_machine:
        texts.insert(0, describe_answer_status(answer))
    elif answer.is_contradicted:
        texts.insert(0, Text("You answered yes"))
    return join_texts(texts, "; ")
