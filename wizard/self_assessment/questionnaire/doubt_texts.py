"""The words for a doubtful answer: its question, what the customer wrote, and which value is used."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal, InvalidOperation
from typing import Final

from wizard.choices.availability.failure_levels import LEVEL_TITLES, asked_failure_level
from wizard.documents.wording.formatting import truncate_line
from wizard.model.inputs.customer_answers import DoubtfulAnswer
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts, plain_size
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.project.site_layout import site_names
from wizard.self_assessment import wording
from wizard.self_assessment.questionnaire.form import form_questions, survey_questions
from wizard.self_assessment.questionnaire.readings import read_size
from wizard.self_assessment.questionnaire.typed_figures import describe_figure

_MAX_QUOTE: Final = 200
_TITLES: Final = {
    "staff": Text("How large is the company?"),
    "guests": Text("How many virtual servers are there?"),
    "disk": Text("How much data is there?"),
    "list": Text("Was the list read correctly?"),
    "list-vcpus": Text("How many vCPUs do the VMs have?"),
    "list-memory": Text("How much memory do the VMs have?"),
    "list-disk": Text("How large are the VMs’ disks?"),
    "branch-guests": Text("How many virtual servers run in each branch?"),
    "branch-size": Text("How large are the VMs in the branches?"),
    "branch-failure": Text("What if a server fails in a branch?"),
}
"""Questions whose wording in the form continues another one, or that the form does not ask."""
_ASSUMPTIONS: Final = {
    "layout": wording.PLAIN_LAYOUT_TITLES["single"],
    "branches": Text("no branches"),
    "branch-guests": Text("none, so the branches get no hardware"),
    "branch-failure": LEVEL_TITLES["basic"],
    "distance": Text("as close as the design needs"),
    "site-line": Text("as fast as the design needs"),
    "line": Text("as fast as the design needs"),
    "backups": Text("as the design standard proposes"),
    "help": Text("as the design standard proposes"),
    "budget": Text("no limit"),
}
_USES: Final = {
    "read-as": Text("{quote}; read as {value}"),
    "unusual": Text("{quote} is unusual; we use {value}"),
    "conflict": Text(
        "{value}, which does not suit two sites that take over by themselves; the design cannot meet both answers"
    ),
    "estimated": Text("the list does not say; we assume {value} for each"),
    "overruled": Text("{quote}; not used, because a list or a count is more exact"),
    "not-used": Text("{quote}; not used, because it does not apply with the other answers"),
    "further-sheet": Text("{quote}; this is no list of VMs, so it is not used"),
}
_LACKING_ANSWERS: Final = {
    "layout": Text("the customer describes a second site ({quotes}), but has not chosen two; we plan one site"),
    "branches": Text("the customer counts servers in each branch ({quotes}), but no branches; we plan none"),
    "guests": Text("without it, we cannot use: {quotes}"),
}
"""What follows from an answer that needs another one, by the question that lacks its answer."""


def doubt_title(doubt: DoubtfulAnswer) -> Text:
    """Return the question or the sheet that a doubt concerns."""
    if doubt.kind == "further-sheet":
        return Text("Does the sheet “{name}” matter?", name=truncate_line(doubt.reading, _MAX_QUOTE))
    return question_title(doubt.question)


def question_title(question_id: str) -> Text:
    """Return a question in words that stand on their own."""
    known = form_questions().get(question_id)
    return _TITLES.get(question_id) or (Text("{name}", name=question_id) if known is None else known.text)


def quote_answer(doubt: DoubtfulAnswer) -> Text:
    """Return the customer's words."""
    return Text("“{words}”", words=truncate_line(doubt.words, _MAX_QUOTE)) if doubt.words else Text("unknown")


def describe_assumption(project: Project, question_id: str, design: Design | None) -> Text | None:
    """Return what applies without an answer, if anything does."""
    if question_id == "branch-size":
        return _describe_branch_size(project)
    if question_id in survey_questions() and question_id not in _ASSUMPTIONS:
        question = survey_questions()[question_id]
        return question.assumed_option.text if question.options[0].assignments else None
    if question_id == "failure":
        if design is None:
            return Text("as the design standard proposes")
        return LEVEL_TITLES[asked_failure_level(project, design)[0]]
    return _ASSUMPTIONS.get(question_id)


def _describe_branch_size(project: Project) -> Text | None:
    branches = site_names(project, "branch")
    for group in project.workload.groups:
        if group.site in branches:
            text = Text("{n:vCPU|vCPUs}, {memory:size} of memory and {disk:size} of disk, like the smallest VM")
            return text.filled(n=group.vcpus, memory=group.memory, disk=group.disk)
    return None


def _describe_reading(doubt: DoubtfulAnswer) -> Text:
    question = form_questions().get(doubt.question)
    if question is not None and doubt.reading in question.options:
        return question.options[doubt.reading]
    figure, _, unit = doubt.reading.partition(" ")
    try:
        number = Decimal(figure)
        if unit and doubt.question in survey_questions():
            return describe_figure(number, survey_questions()[doubt.question])
        if doubt.question == "staff":
            return Text("{n:virtual server|virtual servers}", n=int(number))
        if doubt.question in ("disk", "list-disk", "list-memory"):
            return plain_size(int(number))
        return Text("{n:number}", n=number)
    except InvalidOperation, ValueError, OverflowError:
        return Text("{text}", text=doubt.reading[:_MAX_QUOTE])


def describe_lacking_answer(question_id: str, doubts: Sequence[DoubtfulAnswer]) -> Text:
    """Return which answers depend on a question that has none."""
    text = _LACKING_ANSWERS.get(question_id, _LACKING_ANSWERS["guests"])
    return text.filled(quotes=join_texts(map(quote_answer, doubts)))


def describe_doubt(project: Project, doubt: DoubtfulAnswer, design: Design | None) -> Text:
    """Return what the customer wrote, and what is used."""
    text = _describe_use(doubt)
    if text is not None:
        return text.filled(quote=quote_answer(doubt), value=_describe_reading(doubt))
    assumption = describe_assumption(project, doubt.question, design)
    if doubt.kind == "date":
        return _describe_date(doubt, assumption)
    if assumption is None:
        return Text("{quote}; not understood, and not used", quote=quote_answer(doubt))
    if doubt.kind == "not-asked":
        return Text("not asked; assumed: {option}", option=assumption)
    if not doubt.words:
        return Text("unknown; assumed: {option}", option=assumption)
    return Text("{quote}; not understood, so we assume: {option}", quote=quote_answer(doubt), option=assumption)


def _describe_use(doubt: DoubtfulAnswer) -> Text | None:
    """Return the sentence for an answer that was understood."""
    if doubt.kind == "conflict" and doubt.question in ("guests", "disk"):
        return Text("{quote}, but the list has {value}; the list is used")
    if doubt.kind == "unusual" and doubt.question == "disk" and doubt.reading != str(read_size(doubt.words).value):
        return Text("{quote} is implausible in TB, so we read it in GB and use {value}")
    if doubt.kind == "estimated" and doubt.question == "disk":
        return Text("{quote}; from this total, we estimate {value} for each VM that has no disk size in the list")
    if doubt.kind == "further-sheet" and not doubt.words:
        return Text("no list of VMs, so it is not used")
    if doubt.kind == "unread-list":
        return Text("it was not imported, so only the answers are used: {reason}", reason=doubt.reading)
    return _USES.get(doubt.kind)


def _describe_date(doubt: DoubtfulAnswer, assumption: Text | None) -> Text:
    """Excel reads “2-3” with the day or with the month first, depending on its language."""
    try:
        day = date.fromisoformat(doubt.words.partition("T")[0])
    except ValueError:
        return quote_answer(doubt)
    low, high = sorted((day.day, day.month))
    entry = Text("“{words}”", words=f"{low}-{high}")
    if doubt.question == "disk":
        entry = Text("{first} or “{second}”", first=entry, second=f"{day.day}.{day.month}")
    text = Text("the spreadsheet has turned the entry into a date; the customer probably typed {entry}", entry=entry)
    if assumption is None:
        return Text("{text}; it is not used", text=text)
    return Text("{text}; we assume: {option}", text=text, option=assumption)
