"""The verdicts on a list with sections."""

from __future__ import annotations

from tests.support.tender.answers import PROJECT, proofs
from wizard.model.inputs.tender import Answer, RequirementList
from wizard.tender.answering.answers import apply_bidder_answers, propose_answer


def verdict(answer: Answer) -> str:
    return answer.status or ("asked" if answer.asks_machine else "missed" if answer.is_missed else "open")


def verdicts(listed: RequirementList, project=PROJECT) -> list[str]:
    proposed = [propose_answer(requirement, proofs("")) for requirement in listed.all_requirements]
    return list(map(verdict, apply_bidder_answers(proposed, project, proofs(""))))
