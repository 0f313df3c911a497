"""Cite facts of the bid in an answer. A cited fact follows the design, and answers nothing by itself."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import MAX_CITED_FACTS, MET_STATUSES, Answer, AnswerStatus, Proof
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.tender.answering.answers import MAX_HINTS, change_bidder_answer
from wizard.tender.answering.confirmation import AWAITED_BACKUP, record_figures
from wizard.tender.answering.feature_statements import matching_features, stored_statement
from wizard.tender.answering.suggestions import Suggestion
from wizard.tender.parsing.parser import stated_minimums


def has_fixed_facts(answer: Answer) -> bool:
    """Return whether the design decides a row, and with that its facts."""
    return answer.link is not None or (answer.status is not None and not answer.own)


def hinted_facts(answer: Answer, proofs: Sequence[Proof]) -> tuple[Proof, ...]:
    """Return the facts that may bear on a row, the best first. A row that names an amount begins with the figures."""
    if has_fixed_facts(answer):
        return ()
    features = matching_features(answer.requirement, proofs)
    asks_figure = answer.is_missed or answer.falls_short or any(stated_minimums(answer.requirement.full_text))
    facts = (*answer.hinted, *features) if asks_figure else (*features, *answer.hinted)
    return _distinct(facts)[:MAX_HINTS]


def short_facts(answer: Answer) -> tuple[Proof, ...]:
    """Return the facts that contradict a yes."""
    if not (answer.is_missed or answer.falls_short):
        return answer.opposed
    sizes = tuple(fact for fact in answer.hinted if fact.amount and fact.amount.unit in ("bytes", "gigahertz"))
    short = answer.short_cited or (sizes if not answer.is_missed else ()) or answer.hinted
    return _distinct((*answer.lacking, *short))


def ticked_facts(project: Project, answer: Answer) -> tuple[Proof, ...]:
    """Return the facts that an answer cites."""
    stored = answer.requirement.own_answer(project.tender)
    statement = stored_statement(stored, answer.proofs)
    return _distinct(answer.proofs if statement is None else (statement, *answer.proofs))


def toggle_fact(project: Project, answer: Answer, fact: Proof) -> Project:
    """Cite a fact, or no longer.

    Raises
    ------
    InputFault
        If the row has too many facts.
    """
    ticked = ticked_facts(project, answer)
    others = [other for other in ticked if other.key != fact.key]
    if len(others) == len(ticked):
        others.append(fact)
    if len(others) > MAX_CITED_FACTS:
        raise InputFault(Text("A row can cite {n:fact|facts} at most.", n=MAX_CITED_FACTS))
    return _with_facts(project, answer, others)


def with_status(project: Project, answer: Answer, hardware: str, status: AnswerStatus) -> Project:
    """Answer a row with its ticked facts. A no without any gets the figures that miss the row."""
    facts: Sequence[Proof] = ticked_facts(project, answer)
    if status not in MET_STATUSES:
        if has_fixed_facts(answer):
            facts = ()
        # For a requirement that was not parsed, the figures only share a word with it.
        if not facts and answer.is_understood:
            facts = answer.hinted
    copied = record_figures(facts[:MAX_CITED_FACTS])
    if status in MET_STATUSES and not (copied or answer.is_understood or answer.is_explained):
        # The figure that contradicts this yes becomes its evidence once the design is fixed.
        copied = record_figures(short_facts(answer)[:MAX_CITED_FACTS])
        if answer.missing_backup is not None:
            copied = (AWAITED_BACKUP,)
    return change_bidder_answer(project, answer.requirement, hardware=hardware, status=status, copied=copied)


def with_words(project: Project, answer: Answer, hardware: str, field: str, words: str) -> Project:
    """Set the bidder's ``comment``, ``value`` or ``evidence``. That confirms no answer for a changed design."""
    requirement = answer.requirement
    if answer.status is not None and answer.link is None:
        project = _with_facts(project, answer, ticked_facts(project, answer)[:MAX_CITED_FACTS])
    is_in_list = requirement.written is not None and field in requirement.written.words
    changes = {field: words if words or is_in_list else None}
    if not answer.is_unconfirmed:
        changes["hardware"] = hardware
    return change_bidder_answer(project, requirement, **changes)


def with_earlier_answer(project: Project, answer: Answer, hardware: str, suggestion: Suggestion) -> Project:
    """Take over the words and the statements of an earlier answer, but not its yes or no."""
    if words := suggestion.earlier.answer.comment:
        project = with_words(project, answer, hardware, "comment", words)
    facts = _distinct((*ticked_facts(project, answer), *suggestion.statements))
    return _with_facts(project, answer, facts[:MAX_CITED_FACTS]) if suggestion.statements else project


def _with_facts(project: Project, answer: Answer, facts: Sequence[Proof]) -> Project:
    stored = answer.requirement.own_answer(project.tender)
    # A fact that has changed keeps its old digest, so that the answer still has to be confirmed.
    recorded = {} if stored is None else {figure.key: figure for figure in stored.copied}
    copied = tuple(recorded.get(figure.key, figure) for figure in record_figures(facts))
    return change_bidder_answer(project, answer.requirement, copied=copied, figures=None, statement=None)


def _distinct(facts: Sequence[Proof]) -> tuple[Proof, ...]:
    return tuple({fact.key: fact for fact in facts}.values())
