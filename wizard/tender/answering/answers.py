"""Answer a buyer's requirements from the design's figures and the bidder's own answers.

"Yes" is proposed only if the whole requirement is understood and the design's figures meet it. Everything else stays
open, with the closest figures as a hint: an open answer takes a minute to fill in, but a wrong "yes" can lose the bid.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from textwrap import shorten

from pydantic import ValidationError

from wizard.checkpoint import with_checkpoints
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import (
    MAX_ANSWERS,
    MET_STATUSES,
    Amount,
    Answer,
    AnswerStatus,
    CopiedFigure,
    FigureLink,
    Proof,
    Requirement,
    RequirementClass,
    RequirementField,
    RequirementList,
    SectionMachine,
    StatedScope,
    TenderAnswer,
)
from wizard.model.labels.names import abbreviate_names, join_texts
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.persistence.languages import language
from wizard.tender.answering.condition_checks import BACKUP_EXTRAS, misses_condition, proves_condition
from wizard.tender.answering.confirmation import (
    AWAITED_BACKUP,
    copied_proofs,
    design_digest,
    needs_hardware,
    record_figures,
    recorded_hardware,
    seen_figures,
)
from wizard.tender.answering.feature_statements import statements_against_yes, stored_statement
from wizard.tender.answering.figure_links import answer_from_link
from wizard.tender.answering.items import asked_items, bid_facts, is_absent, item_fact, meets_request, unmarked_items
from wizard.tender.answering.machine_figures import is_figure_of_all_nodes, smaller_parts, subjects_of_machines
from wizard.tender.answering.sections import chosen_machine
from wizard.tender.answering.shortfalls import figures_after_failure, shorter_periods, smaller_counts, smaller_figures
from wizard.tender.parsing.conditions import UPPER_LIMITS, RequirementCondition
from wizard.tender.parsing.machines import HARDWARE_SUBJECTS, MACHINE_TOPICS, names_site
from wizard.tender.parsing.named_machines import NamedMachine, named_machines
from wizard.tender.parsing.parser import stated_minimums
from wizard.tender.parsing.rows import ParsedRow, parse_requirement_row
from wizard.tender.reading.marks import mark_questions, with_chosen_class

ANSWER_STATUS_LABELS: Mapping[AnswerStatus, Text] = {
    "fulfilled": Text("fulfilled"),
    "equivalent": Text("fulfilled with an equivalent"),
    "partly": Text("partly fulfilled"),
    "not": Text("not fulfilled"),
    "not-applicable": Text("not applicable"),
}
REQUIREMENT_CLASS_LABELS: Mapping[RequirementClass, Text] = {
    "exclusion": Text("exclusion criterion"),
    "evaluated": Text("evaluation criterion"),
    "information": Text("information"),
    "unknown": Text("class unknown"),
}
AnswerField = str | bool | tuple[str, ...] | tuple[CopiedFigure, ...] | FigureLink | None
_TEXT_FIELDS: tuple[RequirementField, ...] = ("comment", "value", "evidence")
_NODE_SUBJECTS = HARDWARE_SUBJECTS - {"backup servers", "backup space", "paths"}
_MAX_ANSWER_LENGTH = 80
"""Number of characters of the bidder's answer shown in the checklist."""
NO_BACKUP_SERVER = Text("No backup server")
MAX_HINTS = 3
"""Number of figures listed next to an open requirement."""


def answer_requirements(requirements: RequirementList, offer: Offer, project: Project) -> tuple[Answer, ...]:
    """Return an answer to each requirement: the bidder's own if there is one, otherwise the proposed one.

    The bidder's answer applies only while the requirement's text is unchanged.
    """
    proposed = propose_answers(requirements, offer)
    hardware = design_digest(offer.design)
    return apply_bidder_answers(proposed, project, bid_facts(offer), hardware, lacks_backup=offer.design.lacks_backup)


def propose_answers(requirements: RequirementList, offer: Offer) -> tuple[Answer, ...]:
    """Return the answer that the design supports for each requirement."""
    proofs = bid_facts(offer)
    return tuple(
        propose_answer(requirement, proofs, lacks_backup=offer.design.lacks_backup)
        for requirement in with_checkpoints(requirements.all_requirements)
    )


def apply_bidder_answers(
    proposed: Sequence[Answer],
    project: Project,
    proofs: Sequence[Proof] | None = None,
    hardware: str | None = None,
    *,
    lacks_backup: bool = False,
) -> tuple[Answer, ...]:
    """Replace proposed answers with the bidder's own; linked ones are checked against ``proofs``.

    For each field, the answer stored in the project takes precedence over the one written in the list. Answers that
    were given for other hardware than the digest ``hardware``, or with other copied figures, are marked as unconfirmed.
    """
    by_row: dict[int, list[TenderAnswer]] = defaultdict(list)
    for stored in project.tender:
        by_row[stored.row].append(stored)

    def apply(answer: Answer) -> Answer:
        requirement = with_chosen_class(answer.requirement, project)
        if requirement is not answer.requirement:  # Copying every row would slow down each key in a long list.
            answer = replace(answer, requirement=requirement)
        own = requirement.own_answer(by_row[requirement.row])
        scope = None if own is None else own.scope
        machine = chosen_machine(requirement, project)
        asks_item = _item_decision(own, proofs or ())
        if requirement.klass == "information" and (answer.lacking or answer.doubted):
            asks_item = False
        if (scope or machine or asks_item is not None) and proofs is not None:
            answer = propose_answer(requirement, proofs, scope, machine, lacks_backup=lacks_backup, asks_item=asks_item)
        answer = answer_from_link(_merge_answer(answer, own, proofs or ()), own, proofs)
        has_other_figures = False
        if own is not None and own.copied and (answer.own or answer.status is None):
            copied = copied_proofs(own, proofs or ())
            has_other_figures = record_figures(copied) != seen_figures(own)
            answer = _with_copy(answer, copied, language(project.customer.language))
        if answer.status in MET_STATUSES and (opposed := statements_against_yes(answer.proofs)):
            answer = replace(answer, opposed=opposed)
        if answer.is_explained and answer.status in MET_STATUSES and answer.link is None:
            answer = _with_contradicting_figures(answer, language(project.customer.language))
        if hardware is None or not needs_hardware(requirement, own):
            return answer
        has_other_hardware = recorded_hardware(own, project) not in (None, hardware)
        return replace(answer, is_unconfirmed=has_other_hardware or has_other_figures)

    return tuple(map(apply, proposed))


def _item_decision(stored: TenderAnswer | None, proofs: Sequence[Proof]) -> bool | None:
    """Return whether a row asks for the items that it names. One that cites an own item needs no other."""
    if stored is None:
        return None
    if stored.cites_own_item and any(fact.is_own_item for fact in copied_proofs(stored, proofs)):
        return False
    return stored.asks_item


def _with_contradicting_figures(answer: Answer, locale: Language) -> Answer:
    """Return an explained yes whose comment ends with each figure of the bid that is below the requirement."""
    if not (answer.is_missed or answer.falls_short) or answer.hint is None or answer.comment is None:
        return answer
    comment = answer.comment.render(locale)
    if answer.hint.render(locale) in comment:  # It is cited, or the list was filled in earlier.
        return answer
    figures = Text("The bid has “{figures}”.", figures=answer.hint)
    separator = " " if comment.rstrip().endswith(".") else ". "
    return replace(answer, comment=join_texts((answer.comment, figures), separator), kept=answer.kept - {"comment"})


def _merge_answer(proposed: Answer, stored: TenderAnswer | None, proofs: Sequence[Proof]) -> Answer:
    """Merge an answer from the project, the list and the proposal, in that order of precedence."""
    written = proposed.requirement.written
    if not needs_hardware(proposed.requirement, stored):
        return proposed
    from_list: Mapping[RequirementField, str] = {} if written is None else written.words
    from_project = {field: text for field in _TEXT_FIELDS if (text := getattr(stored, field, None)) is not None}
    status = None if stored is None else stored.status
    if status is None and written is not None:
        status = written.status
        if written.open:
            proposed = Answer(proposed.requirement, None, hint=proposed.hint, hinted=proposed.hinted)
    if status not in (None, *MET_STATUSES):  # drop the design's proofs if the answer is negative
        proposed = Answer(proposed.requirement, None, hint=proposed.hint, hinted=proposed.hinted)
    if stored is not None:
        proposed = _with_attachments(proposed, stored, proofs)
    texts = {**from_list, **from_project}
    status_changed = written is not None and written.status is not None and status not in (None, written.status)
    return replace(
        proposed,
        status=status or proposed.status,
        comment=Text("{text}", text=texts["comment"]) if "comment" in texts else proposed.comment,
        value=Text("{text}", text=texts["value"]) if "value" in texts else proposed.value,
        evidence=texts.get("evidence", proposed.evidence),
        own=True,
        own_words=texts.get("comment", ""),
        asks_scope=proposed.asks_scope and status is None,
        asks_machine=proposed.asks_machine and status is None,
        kept=frozenset(from_list.keys() - from_project.keys() - ({"answer"} if status_changed else set())),
    )


def _with_attachments(answer: Answer, stored: TenderAnswer, proofs: Sequence[Proof]) -> Answer:
    """Return an answer with the confirmed statement, or with the quoted figures as the design has them now."""
    if (statement := stored_statement(stored, proofs)) is not None:
        return replace(answer, comment=statement.value, evidence=str(statement.label), proofs=(statement,))
    if quoted := tuple({proof.key: proof for proof in proofs if proof.key in stored.figures}.values()):
        return replace(answer, comment=_format_proofs(quoted), value=_format_values(quoted), proofs=quoted)
    return answer


def _with_copy(answer: Answer, copied: tuple[Proof, ...], locale: Language) -> Answer:
    """Return an answer whose comment has the copied figures after the bidder's own words."""
    answer = replace(answer, has_copy=True)
    if not copied:
        return answer
    text = answer.requirement.full_text
    if short := tuple(smaller_figures(text, copied) | smaller_counts(text, copied)):
        answer = replace(answer, falls_short=True, hint=_format_proofs((*answer.lacking, *short)), short_cited=short)
    words = answer.own_words.strip()
    # A list that was filled in earlier already has the figures in its comment.
    first = copied[0]
    start = first.value.render(locale) if first.is_statement else f"{first.label.render(locale)}:"
    before, label, _ = words.partition(start)
    if label and "comment" in answer.kept:
        return replace(answer, own_words=before)
    figures = [proof for proof in copied if not proof.is_statement]
    sentences = [proof.value for proof in copied if proof.is_statement]
    value = answer.value
    if figures:
        sentences.append(_format_proofs(figures))
        value = value or _format_values(figures)
    comment = join_texts(sentences, " ")
    if words:
        comment = join_texts((Text("{text}", text=words), comment), " " if words.endswith(".") else "; ")
    return replace(answer, comment=comment, value=value, proofs=copied, kept=answer.kept - {"comment"})


def copy_shown_figures(project: Project, answer: Answer) -> Project:
    """Copy the shown figures into the explanation. That neither answers the requirement nor confirms its answer."""
    return change_bidder_answer(project, answer.requirement, copied=record_figures(answer.hinted))


def describe_answer_status(answer: Answer) -> Text:
    """Return an answer's status label; an answer that is neither yes nor no is quoted as written."""
    if answer.status is not None:
        return ANSWER_STATUS_LABELS[answer.status]
    if not answer.own and answer.is_missed:
        return Text("not met")
    if not answer.own and answer.asks_machine:
        return Text("which machine?")
    if not answer.own:
        return Text("per server or in total?") if answer.asks_scope else Text("not answered")
    written = answer.requirement.written
    if written is not None and "answer" in written.words:
        return Text("“{words}”", words=shorten(written.words["answer"], _MAX_ANSWER_LENGTH, placeholder=" …"))
    return Text("neither yes nor no")


def set_bidder_answer(project: Project, requirement: Requirement, **fields: AnswerField) -> Project:
    """Store the bidder's answer to a requirement; with no fields set, the proposal applies again.

    Raises
    ------
    pydantic.ValidationError
        If the status is unknown or a text too long.
    """
    others = tuple(stored for stored in project.tender if requirement.own_answer([stored]) is None)
    values = {name: value for name, value in fields.items() if value not in (None, ())}
    if not values or (values.keys() == {"hardware"} and requirement.written is None):
        return project.model_copy(update={"tender": others})
    if len(others) >= MAX_ANSWERS:  # With more, the project could not be opened again.
        raise InputFault(Text("A project can hold at most {n:tender answer|tender answers}.", n=MAX_ANSWERS))
    answer = TenderAnswer.model_validate(requirement.answer_key | values)
    return project.model_copy(update={"tender": (*others, answer)})


def change_bidder_answer(project: Project, requirement: Requirement, **changes: AnswerField) -> Project:
    """Change some fields of the bidder's answer; None resets a field. A link and a manual status exclude each other.

    Setting ``hardware`` to the current digest confirms the answer.
    """
    stored = requirement.own_answer(project.tender)
    current: dict[str, AnswerField] = {}
    if stored is not None:
        current = {name: getattr(stored, name) for name in TenderAnswer.model_fields.keys() - requirement.answer_key}
    if "status" in changes or changes.get("link"):
        current |= {"figures": None, "statement": None}
    if changes.get("link"):
        current |= {"status": None, "value": None, "copied": None}
    elif changes.get("status"):
        current["link"] = None
    try:
        return set_bidder_answer(project, requirement, **(current | changes))
    except ValidationError as error:
        raise InputFault(Text("requirement {name}: the answer is too long", name=requirement.name)) from error


def follow_moved_rows(project: Project, requirements: Sequence[Requirement]) -> Project:
    """Move each answer to the row that has its text now, if that text is unique in the list and among the answers."""
    listed = Counter(requirement.full_text for requirement in requirements)
    answered = Counter(stored.requirement for stored in project.tender)
    unique = {row.full_text: row for row in requirements if listed[row.full_text] == answered[row.full_text] == 1}
    answers = []
    for stored in project.tender:
        row = unique.get(stored.requirement)
        if row is None or row.is_row_of(stored):
            answers.append(stored)
        else:
            answers.append(stored.model_copy(update=row.answer_key))
    return project if tuple(answers) == project.tender else project.model_copy(update={"tender": tuple(answers)})


def confirm_answers(
    project: Project, requirements: Iterable[Requirement], hardware: str, proofs: Sequence[Proof]
) -> Project:
    """Record that the manual answers to some requirements apply to the hardware with this digest, and its figures."""
    for requirement in requirements:
        stored = requirement.own_answer(project.tender)
        copied = record_figures(copied_proofs(stored, proofs))
        if not copied and stored is not None and AWAITED_BACKUP in stored.copied:
            copied = (AWAITED_BACKUP,)
        project = change_bidder_answer(project, requirement, hardware=hardware, copied=copied)
    return project


def propose_answer(
    requirement: Requirement,
    available: Sequence[Proof],
    scope: StatedScope | None = None,
    machine: SectionMachine | None = None,
    *,
    lacks_backup: bool = False,
    asks_item: bool | None = None,
) -> Answer:
    """Return a fulfilled answer if the design proves the whole requirement, otherwise an open one with a hint."""
    answer = _answer_from_figures(requirement, available, scope, machine, lacks_backup=lacks_backup)
    if asks_item is False and answer.is_missed and all(map(_is_about_copies, _conditions(answer, scope))):
        return replace(answer, is_missed=False)
    return _with_items(answer, asked_items(requirement, asks_item), available)


def _conditions(answer: Answer, scope: StatedScope | None) -> tuple[RequirementCondition, ...]:
    return parse_requirement_row(answer.requirement, scope, answer.machine).conditions


def _is_about_copies(condition: RequirementCondition) -> bool:
    return condition.subject in BACKUP_EXTRAS


def _with_items(answer: Answer, conditions: Sequence[RequirementCondition], available: Sequence[Proof]) -> Answer:
    """Return an answer with the facts on the row's items. It is not met if the bid certainly lacks one of them."""
    facts = {condition: fact for condition in conditions if (fact := item_fact(condition, available))}
    if not facts:
        return answer
    unmet = [condition for condition, fact in facts.items() if not meets_request(fact, condition)]
    undecided = [condition for condition in unmet if unmarked_items(condition, available)]
    unmet = [condition for condition in unmet if condition not in undecided]
    if undecided:
        answer = replace(answer, unmarked=unmarked_items(undecided[0], available))
    if answer.status in MET_STATUSES and any(condition.is_certain for condition in undecided):
        # The design's figures do not prove the work, so the bidder has to answer.
        answer = replace(answer, status=None, comment=None, value=None, proofs=(), hinted=answer.proofs)
    lacking = tuple(facts[condition] for condition in unmet if condition.is_certain)
    if lacking:
        is_short = answer.is_missed or answer.falls_short
        hinted = (*lacking, *answer.hinted) if is_short else lacking
        answer = replace(answer, status=None, comment=None, value=None, proofs=(), asks_machine=False)
        return replace(answer, hint=_format_proofs(hinted), hinted=hinted, falls_short=True, lacking=lacking)
    if answer.status is not None or answer.is_missed or answer.falls_short:
        return answer
    included = tuple(fact for fact in facts.values() if not is_absent(fact))
    hinted = (*included, *answer.unmarked) or answer.hinted
    hint = _format_proofs(hinted) if hinted else None
    return replace(answer, hint=hint, hinted=hinted, doubted=tuple(facts[condition] for condition in unmet))


def _answer_from_figures(
    requirement: Requirement,
    available: Sequence[Proof],
    scope: StatedScope | None,
    machine: SectionMachine | None,
    *,
    lacks_backup: bool,
) -> Answer:
    row = parse_requirement_row(requirement, scope, machine)
    machines = _machines_of(requirement, machine)
    is_of_nodes = not machines or machines == ("node",)
    if not is_of_nodes and any(condition.subject in _NODE_SUBJECTS for condition in row.conditions):
        row = replace(row, conditions=())
    matches = [find_proof(condition, available, row) for condition in row.conditions]
    if None in matches or not matches:
        meant = _with_meant_subjects(row, requirement)
        if lacks_backup and available and machine != "other":
            capacity = _backup_capacity(meant, requirement)
            if capacity is not None or _asks_for_retention(row, requirement):
                return Answer(
                    requirement,
                    None,
                    hint=NO_BACKUP_SERVER,
                    is_understood=bool(row.conditions),
                    falls_short=True,
                    missing_backup=capacity,
                    machine=machine,
                    lacks_backup=True,
                )
        unproven = [condition for condition, proof in zip(row.conditions, matches, strict=True) if proof is None]
        allowed = [proof for proof in available if row.allows_proof(proof)]
        short = () if machine == "other" else shorter_periods(requirement.full_text, row.subjects, available)
        if short or row.conditions or row.asks_machine:
            closest = short or _closest_figures(meant, unproven, available)
        else:
            closest, short = _figures_for_unparsed(meant, requirement.full_text, machines, available)
        return Answer(
            requirement,
            None,
            hint=_format_proofs(closest) if closest else None,
            hinted=closest,
            is_understood=bool(row.conditions),
            falls_short=bool(short),
            is_missed=any(misses_condition(allowed, condition) for condition in unproven),
            asks_scope=any(condition.has_open_scope for condition in unproven),
            asks_machine=row.asks_machine,
            is_about_other_machine="other" in machines and any(stated_minimums(requirement.full_text)),
            machine=machine,
        )
    proofs = tuple(dict.fromkeys(proof for proof in matches if proof is not None))
    comment = _format_proofs(proofs)
    return Answer(requirement, "fulfilled", comment, _format_values(proofs), proofs=proofs, machine=machine)


def _machines_of(requirement: Requirement, chosen: SectionMachine | None) -> tuple[NamedMachine, ...]:
    """Return the machines that a row names, or else the one that the bidder has chosen for its section."""
    if chosen == "other":
        return ("other",)
    labels = (*requirement.headings, *(cell.text for cell in requirement.cells if not cell.is_value))
    return named_machines(requirement.full_text, labels if chosen is None else (MACHINE_TOPICS[chosen],))


def _figures_for_unparsed(
    row: ParsedRow, text: str, machines: Sequence[NamedMachine], available: Sequence[Proof]
) -> tuple[tuple[Proof, ...], tuple[Proof, ...]]:
    """Return the figures to show beside a row that is understood only in part, and those that contradict a yes."""
    if short := tuple(proof for machine in machines for proof in smaller_parts(text, machine, available)):
        return short, short
    after_failure = figures_after_failure(text, row.subjects, available) if set(machines) <= {"node"} else ()
    if machines:
        row = replace(row, subjects=subjects_of_machines(row.subjects, machines))
        available = [proof for proof in available if not is_figure_of_all_nodes(proof)]
    closest = after_failure or _closest_figures(row, (), available)
    return closest, tuple(smaller_figures(text, closest))


def _backup_capacity(row: ParsedRow, requirement: Requirement) -> Amount | None:
    """Return the backup capacity that a row asks for. Of several sizes in an unparsed row, it is the largest."""
    for condition in row.conditions:
        if condition.subject == "backup space" and condition.comparison not in UPPER_LIMITS:
            return condition.amount
    is_about_capacity = "backup space" in row.subjects or row.subjects == ("backup servers",)
    if row.conditions or not is_about_capacity:
        return None
    sizes = (amount for amount, _ in stated_minimums(requirement.full_text) if amount.unit == "bytes")
    return max(sizes, key=lambda amount: amount.number, default=None)


def _asks_for_retention(row: ParsedRow, requirement: Requirement) -> bool:
    """Return whether a row says for how long backups are kept."""
    if row.conditions:
        return any(
            condition.subject == "kept" and condition.comparison not in UPPER_LIMITS for condition in row.conditions
        )
    is_about_retention = "backup" in row.subjects and "kept" in row.subjects
    return is_about_retention and any(stated_minimums(requirement.full_text))


def _format_values(proofs: Sequence[Proof]) -> Text:
    return join_texts(value for _, value in dict.fromkeys((proof.label, proof.value) for proof in proofs))


def _format_proofs(proofs: Sequence[Proof]) -> Text:
    """Format figures with their labels, as printed in the bid."""
    lines = dict.fromkeys((proof.label, proof.value) for proof in proofs)
    return join_texts((Text("{name}: {value}", name=label, value=value) for label, value in lines), "; ")


def find_proof(condition: RequirementCondition, proofs: Sequence[Proof], row: ParsedRow) -> Proof | None:
    """Return the figure that proves a condition. Post-failure figures count only for planned failures."""
    if condition.scope == "failed" and condition.subject != "quorum":
        lost = Amount("count", condition.failures)
        planned = [RequirementCondition(subject, lost, "at least") for subject in ("failures", "planned")]
        if not any(proves_condition(proof, required) for proof in proofs for required in planned):
            return None
    return next((proof for proof in proofs if proves_condition(proof, condition) and row.allows_proof(proof)), None)


def _with_meant_subjects(row: ParsedRow, requirement: Requirement) -> ParsedRow:
    """Give a row on backups their capacity, and a row on a site that site's times instead of a node's."""
    meant = {}
    if {"backup", "backup servers"}.intersection(row.subjects):
        meant["capacity"] = "backup space"
        names_size = any(amount.unit == "bytes" for amount, _ in stated_minimums(requirement.full_text))
        if names_size and set(row.subjects) <= {"backup", "guests"}:
            meant["backup"] = "backup space"
    if any(map(names_site, (requirement.full_text, *requirement.headings))):
        meant |= {"restart": "site restart", "loss": "site loss"}
    return replace(row, subjects=tuple(meant.get(subject, subject) for subject in row.subjects))


def _closest_figures(
    row: ParsedRow, conditions: Sequence[RequirementCondition], proofs: Sequence[Proof]
) -> tuple[Proof, ...]:
    """Return the figures closest to a requirement: same subject and, if possible, same scope."""
    unproven = [(condition.subject, condition.scope) for condition in conditions]
    unproven += [(condition.subject, "total") for condition in conditions if condition.has_open_scope]
    unproven += [(condition.subject, "guests") for condition in conditions if "usable" in condition.kinds]
    # An unparsed sentence often mentions servers and guests regardless of its subject.
    subjects = [name for name, _ in unproven] or [name for name in row.subjects if name not in ("servers", "guests")]
    same_subject = [proof for proof in proofs if proof.subject in subjects]
    same_scope = [
        proof
        for proof in same_subject
        if any(name == proof.subject and scope in proof.scopes for name, scope in unproven)
    ]
    return tuple((same_scope or same_subject)[:MAX_HINTS])


def check_answers(answers: tuple[Answer, ...]) -> Iterator[Text]:
    """Yield everything about the answers that blocks the bid."""
    yield from check_exclusion_criteria(answers)
    for answer in answers:
        if answer.is_contradicted and answer.lacking:
            yield Text(
                "Requirement {name}: you answered yes, but the bid has “{figure}”. Add the item, or name your own item "
                "that meets the requirement, either in the window or with --item NUMBER=POSITION.",
                name=answer.requirement.name,
                figure=answer.hint or "",
            )
        elif answer.is_contradicted and not (answer.is_missed or answer.falls_short):
            yield Text(
                "Requirement {name}: you answered yes, but cite a statement that says no, or that does not apply to "
                "this bid. Change the answer, or explain it in your own words.",
                name=answer.requirement.name,
            )
        elif answer.is_contradicted:
            yield Text(
                "Requirement {name}: you answered yes, but the design has “{figure}”. Change the answer, the design "
                "or the terms, or explain it in your own words.",
                name=answer.requirement.name,
                figure=answer.hint or "",
            )
    if names := [answer.requirement.name for answer in answers if answer.is_unconfirmed]:
        yield Text(
            "The design has changed since you answered requirement {names}. Check each answer and confirm it, "
            "either in the window or with --confirm NUMBER.",
            names=", ".join(names),
        )


def check_exclusion_criteria(answers: tuple[Answer, ...]) -> Iterator[Text]:
    """Yield a message for each requirement that blocks the bid, with advice on resolving it."""
    for answer in answers:
        if answer.blocks:
            name = answer.requirement.name
            if answer.status is None and answer.own:
                yield Text(
                    "Exclusion criterion {name}: your answer does not say whether it is met. Start it with yes or no.",
                    name=name,
                )
            elif answer.status is None and not (answer.is_missed or answer.falls_short):
                yield Text("Exclusion criterion {name}: not answered", name=name)
            else:
                yield Text("Exclusion criterion {name}: not met", name=name)
    unknown = [answer.requirement for answer in answers if answer.requirement.klass == "unknown"]
    yield from mark_questions(unknown).values()
    yield from class_column_questions(unknown)


def class_column_questions(requirements: Iterable[Requirement]) -> Iterator[Text]:
    """Yield the request for the column that marks the exclusion criteria, if some requirements have no class."""
    unknown = [requirement for requirement in requirements if requirement.klass == "unknown"]
    unclassified = [requirement for requirement in unknown if not requirement.unknown_mark]
    if unclassified:
        names = abbreviate_names([requirement.name for requirement in unclassified])
        if labels := sorted({requirement.class_words for requirement in unclassified if requirement.class_words}):
            yield Text("Unknown classes: {words} (requirement {names}).", words=abbreviate_names(labels), names=names)
        yield Text(
            "It is unclear whether these are exclusion criteria: requirement {names}. Specify the column that "
            "indicates this, either in the window under “Columns and marks” or with --map class=HEADING. If there is "
            "none, specify that (--map class=): each of them then counts as an exclusion criterion.",
            names=names,
        )


def describe_proposed_column(sheet: RequirementList) -> Text:
    """Return the question whether to fill in a sheet's only empty column."""
    text = Text("The buyer’s column “{heading}” is empty. Is it for your answers?")
    if sheet.proposed_field == "comment":
        text = Text("The buyer’s column “{heading}” is empty. Is it for your explanations?")
    return text.filled(heading=" ".join(sheet.empty_columns[0].split()))


def describe_unread_parts(requirement_list: RequirementList, *, with_proposed: bool = True) -> Iterator[Text]:
    """Yield a sentence on the parts of the buyer's file that were not read as requirements."""
    if requirement_list.has_other_text:
        yield Text("Only the document’s requirement tables were answered: check the rest of it.")
    sheets = [sheet for sheet in requirement_list.sheets if with_proposed or sheet.proposed_field is None]
    if columns := dict.fromkeys(heading for sheet in sheets for heading in sheet.empty_columns):
        yield Text(
            "These columns of the buyer stay empty: {columns}. Fill them in, or assign them under “Columns and marks”.",
            columns=", ".join(columns),
        )
    if titles := [title for sheet in requirement_list.sheets for title in sheet.unclassified_titles]:
        yield Text(
            "These rows have no class, and were read as headings: {titles}. Answer any that is a requirement yourself.",
            titles=abbreviate_names(titles),
        )
    for sheet in requirement_list.sheets:
        if sheet.error_rows:
            yield Text(
                "These rows of “{sheet}” show an error such as #N/A, which was read as an empty cell: {rows}. Ask the "
                "buyer what they require.",
                sheet=sheet.sheet or sheet.file,
                rows=abbreviate_names([str(row) for row in sheet.error_rows]),
            )
    if requirement_list.unread_sheets:
        yield Text(
            "Fill in these sheets yourself, including any price schedule; they were not read: {sheets}.",
            sheets=", ".join(requirement_list.unread_sheets),
        )
