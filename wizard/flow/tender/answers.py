"""Answer a buyer's requirements from the design's figures and the bidder's own answers.

"Yes" is proposed only if the whole requirement is understood and the design's figures meet it. Everything else stays
open, with the closest figures as a hint: an open answer takes a minute to fill in, but a wrong "yes" can lose the bid.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from textwrap import shorten

from pydantic import ValidationError

from wizard.checkpoint import with_checkpoints
from wizard.documents.tender_proofs import proofs as proofs_of
from wizard.flow.tender.matching import proves
from wizard.flow.tender.parser import Condition
from wizard.flow.tender.rows import ParsedRow, parse_row
from wizard.model.faults import InputFault
from wizard.model.names import joined, listed
from wizard.model.offer import Offer
from wizard.model.project import Project
from wizard.model.tender import (
    MET,
    Amount,
    Answer,
    AnswerStatus,
    Proof,
    Requirement,
    RequirementClass,
    RequirementField,
    RequirementList,
    TenderAnswer,
)
from wizard.model.text import Text

STATUS_WORDS: Mapping[AnswerStatus, Text] = {
    "fulfilled": Text("fulfilled"),
    "equivalent": Text("fulfilled with an equivalent"),
    "partly": Text("partly fulfilled"),
    "not": Text("not fulfilled"),
    "not-applicable": Text("not applicable"),
}
CLASSES: Mapping[RequirementClass, Text] = {
    "exclusion": Text("exclusion criterion"),
    "evaluated": Text("evaluation criterion"),
    "information": Text("information"),
    "unknown": Text("class unknown"),
}
_TEXTS: tuple[RequirementField, ...] = ("comment", "value", "evidence")
_SHOWN = 80
"""Number of characters of the bidder's answer shown in the checklist."""
_HINTS = 3
"""Number of figures listed next to an open requirement."""


def answers(requirements: RequirementList, offer: Offer, project: Project) -> tuple[Answer, ...]:
    """Return an answer to each requirement: the bidder's own if there is one, otherwise the proposed one.

    The bidder's answer applies only while the requirement's text is unchanged.
    """
    return with_own(proposals(requirements, offer), project)


def proposals(requirements: RequirementList, offer: Offer) -> tuple[Answer, ...]:
    """Return the answer that the design supports for each requirement."""
    proved = proofs_of(offer)
    return tuple(propose(requirement, proved) for requirement in with_checkpoints(requirements.requirements))


def with_own(proposed: Sequence[Answer], project: Project) -> tuple[Answer, ...]:
    """Replace proposed answers with the bidder's own.

    For each field, the answer stored in the project takes precedence over the one written in the list.
    """
    by_row: dict[int, list[TenderAnswer]] = defaultdict(list)
    for own in project.tender:
        by_row[own.row].append(own)
    return tuple(_own(answer, answer.requirement.own_answer(by_row[answer.requirement.row])) for answer in proposed)


def _own(proposed: Answer, said: TenderAnswer | None) -> Answer:
    """Merge an answer from the project, the list and the proposal, in that order of precedence."""
    written = proposed.requirement.written
    if said is None and written is None:
        return proposed
    by_hand: Mapping[RequirementField, str] = {} if written is None else written.words
    told = {field: words for field in _TEXTS if (words := getattr(said, field, None)) is not None}
    status = None if said is None else said.status
    if status is None and written is not None:
        status = written.status
        if written.open:
            proposed = Answer(proposed.requirement, None, hint=proposed.hint)
    if status not in (None, *MET):  # drop the design's proofs if the answer is negative
        proposed = Answer(proposed.requirement, None, hint=proposed.hint)
    texts = {**by_hand, **told}
    changed = written is not None and written.status is not None and status not in (None, written.status)
    return replace(
        proposed,
        status=status or proposed.status,
        comment=Text("{text}", text=texts["comment"]) if "comment" in texts else proposed.comment,
        value=Text("{text}", text=texts["value"]) if "value" in texts else proposed.value,
        evidence=texts.get("evidence", ""),
        own=True,
        kept=frozenset(by_hand.keys() - told.keys() - ({"answer"} if changed else set())),
    )


def status_words(one: Answer) -> Text:
    """Return an answer's status label; an answer that is neither yes nor no is quoted as written."""
    if one.status is not None:
        return STATUS_WORDS[one.status]
    if not one.own:
        return Text("not answered")
    written = one.requirement.written
    if written is not None and "answer" in written.words:
        return Text("“{words}”", words=shorten(written.words["answer"], _SHOWN, placeholder=" …"))
    return Text("neither yes nor no")


def answer_requirement(project: Project, requirement: Requirement, **said: str | None) -> Project:
    """Store the bidder's answer to a requirement; with no fields set, the proposal applies again.

    Raises
    ------
    pydantic.ValidationError
        If the status is unknown or a text too long.
    """
    others = tuple(one for one in project.tender if one.row != requirement.row)
    kept = {name: value for name, value in said.items() if value is not None}
    if not kept:
        return project.model_copy(update={"tender": others})
    answer = TenderAnswer.model_validate({"row": requirement.row, "requirement": requirement.full_text, **kept})
    return project.model_copy(update={"tender": (*others, answer)})


def change_answer(project: Project, requirement: Requirement, **changes: str | None) -> Project:
    """Change some fields of the bidder's answer; None resets a field to the proposal."""
    said = requirement.own_answer(project.tender)
    kept: dict[str, str | None] = {}
    if said is not None:
        kept = {name: getattr(said, name) for name in ("status", "comment", "value", "evidence")}
    try:
        return answer_requirement(project, requirement, **(kept | changes))
    except ValidationError as error:
        raise InputFault(
            Text("requirement {name}: the answer is too long", name=requirement.id or requirement.row)
        ) from error


def propose(requirement: Requirement, proved: Sequence[Proof]) -> Answer:
    """Return a fulfilled answer if the design proves the whole requirement, otherwise an open one with a hint."""
    row = parse_row(requirement)
    found = [_proof(condition, proved, row) for condition in row.conditions]
    if None in found or not found:
        return Answer(requirement, None, hint=_hint(row, proved))
    proofs = tuple(dict.fromkeys(one for one in found if one is not None))
    return Answer(requirement, "fulfilled", _sentences(proofs), joined(one.value for one in proofs), proofs=proofs)


def _sentences(proofs: Sequence[Proof]) -> Text:
    """Format figures with their labels, as printed in the bid."""
    return joined((Text("{name}: {value}", name=proof.label, value=proof.value) for proof in proofs), "; ")


def _proof(condition: Condition, proved: Sequence[Proof], row: ParsedRow) -> Proof | None:
    """Return the figure that proves a condition. Post-failure figures count only for planned failures."""
    if condition.scope == "failed" and condition.subject != "quorum":
        lost = Amount("count", condition.failures)
        planned = [Condition(subject, lost, "at least") for subject in ("failures", "planned")]
        if not any(proves(proof, one) for proof in proved for one in planned):
            return None
    return next((proof for proof in proved if proves(proof, condition) and row.admits(proof)), None)


def _hint(row: ParsedRow, proved: Sequence[Proof]) -> Text | None:
    """Return the figures closest to a requirement: same subject and, if possible, same scope."""
    open_ = [(one.subject, one.scope) for one in row.conditions if _proof(one, proved, row) is None]
    # An unparsed sentence often mentions servers and guests regardless of its subject.
    subjects = [name for name, _ in open_] or [name for name in row.subjects if name not in ("servers", "guests")]
    near = [proof for proof in proved if proof.subject in subjects]
    same = [proof for proof in near if any(name == proof.subject and scope in proof.scopes for name, scope in open_)]
    return _sentences((same or near)[:_HINTS]) if near else None


def blocking(found: tuple[Answer, ...]) -> Iterator[Text]:
    """Yield a message for each requirement that blocks the bid, with advice on resolving it."""
    for one in found:
        if one.blocks:
            name = _name(one.requirement)
            if one.status is None and one.own:
                yield Text(
                    "Exclusion criterion {name}: your answer does not say whether it is met. Start it with yes or no.",
                    name=name,
                )
            elif one.status is None:
                yield Text("Exclusion criterion {name}: not answered", name=name)
            else:
                yield Text("Exclusion criterion {name}: not met", name=name)
    unclear = [one.requirement for one in found if one.requirement.klass == "unknown"]
    if unclear:
        names = listed([_name(one) for one in unclear])
        if words := sorted({one.class_words for one in unclear if one.class_words}):
            yield Text("Unknown classes: {words} (requirement {names}).", words=listed(words), names=names)
        yield Text(
            "It is unclear whether these are exclusion criteria: requirement {names}. Specify the column that "
            "indicates this, either in the window under “Map columns” or with --map class=HEADING. If there is none, "
            "specify that (--map class=): each of them then counts as an exclusion criterion.",
            names=names,
        )


def _name(requirement: Requirement) -> str:
    return requirement.id or str(requirement.row)
