"""The part of the ``tender`` command that fits the design to the buyer's list and stores the bidder's decisions."""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Callable, Iterator, Sequence
from typing import Final, get_args

from wizard.cli.drafts import Draft
from wizard.cli.tender_schedule import CONFIRM_PRICES, has_schedule_choices, with_schedule_choices
from wizard.flow.export_options import Order
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import SHEET_SEPARATOR, Answer, MarkClass, Requirement, RequirementList, StatedScope
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.persistence.projects import write_project
from wizard.persistence.versions import file_version
from wizard.tender.answering.answers import (
    change_bidder_answer,
    class_column_questions,
    confirm_answers,
    copy_shown_figures,
    describe_proposed_column,
)
from wizard.tender.answering.citing import toggle_fact
from wizard.tender.answering.confirmation import needs_hardware
from wizard.tender.answering.items import describe_item_question, own_item_key
from wizard.tender.answering.sections import (
    MACHINE_LABELS,
    UnclearSection,
    choose_machine,
    chosen_machine,
    describe_section,
    find_sections,
)
from wizard.tender.fitting.advice_text import describe_fix, describe_miss, describe_question
from wizard.tender.fitting.fit_design import DesignFitter, apply_fix
from wizard.tender.listed_vms import VmSheets, ask_for_vms
from wizard.tender.parsing.items import requested_items
from wizard.tender.parsing.rows import parse_requirement_row
from wizard.tender.reading.marks import choose_mark_class, mark_questions, normalise_mark, open_mark_questions
from wizard.tender.schedule.choices import change_choices, with_items_of
from wizard.tender.service import BidDraft, OpenedRequirementList, TenderService, usual_particulars, with_answers_of

_ALL: Final = "all"
_PLAIN_HEADING: Final = re.compile(r"\w[\w .,:'()/&+-]{0,59}")
"""A heading that can be typed between quotation marks in any shell."""


def ask_about_list(
    project: Project, requirement_list: RequirementList, options: argparse.Namespace, locale: Language
) -> list[Text]:
    """Print and return the questions about the list's columns and marks, which need no calculation."""
    marked = _with_marks(project, requirement_list, options.marks)
    questions = [*class_column_questions(requirement_list.all_requirements), *_list_questions(marked, requirement_list)]
    _print_lines(questions, options, locale)
    return questions


def _print_lines(lines: Sequence[Text], options: argparse.Namespace, locale: Language) -> None:
    for line in lines:
        for paragraph in line.render(locale).splitlines():
            print(f"{options.project}: {paragraph}", file=sys.stderr)


def prepare_project(
    stored: Draft,
    requirement_list: RequirementList,
    opened: OpenedRequirementList,
    sizer: Sizer,
    options: argparse.Namespace,
    locale: Language,
) -> Project:
    """Return the project to bid with. The bidder's decisions are saved in its file, but not the fitted pins."""
    project = stored.project
    is_saved = any((options.scope, options.confirm, options.section, options.marks, options.copy_figure, options.item))
    form = opened.schedule
    columns = project.tender_schedule.columns if form is None else dict(form.columns)
    is_saved = is_saved or has_schedule_choices(options) or columns != project.tender_schedule.columns
    version = file_version(options.project)
    if is_saved and options.project.suffix.casefold() == ".pdf":
        raise InputFault(
            Text(
                "your decisions, such as --confirm or --assign, are written to the project file: "
                "open the PDF in the wizard and save its project first"
            )
        )
    confirmed = _rows_to_confirm(
        project, requirement_list, [name for name in options.confirm if name != CONFIRM_PRICES]
    )
    decided = _with_scopes(_with_machines(project, requirement_list, options.section), requirement_list, options.scope)
    decided = _with_marks(decided, requirement_list, options.marks)
    if columns != project.tender_schedule.columns:
        decided = change_choices(decided, columns=columns)
    vm_sheets = opened.vm_sheets
    lacks_vms = vm_sheets is not None and not project.workload.groups
    if vm_sheets is not None and lacks_vms:
        decided = _with_listed_vms(decided, vm_sheets, options, locale)
    decided = _with_item_choices(decided, requirement_list, sizer, options)
    bid = _fit_and_report(decided, requirement_list, sizer, options, locale, proposes=options.fit or not lacks_vms)
    service = TenderService(sizer.size)
    order = Order(brand=options.brand, plain=options.plain)

    def offer_of(current: Project) -> Offer:
        return service.draft_answers(current, requirement_list, options.on, order).offer

    if form is not None:
        bid = with_schedule_choices(bid, form, offer_of, options)
    if confirmed or options.copy_figure:
        draft = service.draft_answers(bid, requirement_list, options.on, order)
        bid = confirm_answers(bid, confirmed, draft.hardware, draft.proofs)
        bid = _with_copies(bid, requirement_list, service.refresh_answers(bid, draft), options.copy_figure)
    if is_saved and (answered := with_items_of(bid, with_answers_of(bid, project))) != project:
        saved = stored.file_with(answered)
        write_project(saved.project, options.project, version, saved.shown)
    return bid


def _with_listed_vms(project: Project, sheets: VmSheets, options: argparse.Namespace, locale: Language) -> Project:
    """Return the project with the VMs of the buyer's workbook if ``--fit`` is given, and say what was done."""
    from wizard.cli.inventory import import_with_defaults

    text = Text("{sheet} Add --fit to import them.")
    if options.fit:
        text = Text("{sheet} They are imported for this bid.")
    print(f"{options.project}: {text.filled(sheet=sheets.describe()).render(locale)}", file=sys.stderr)
    return import_with_defaults(options.requirements, options.on, locale, project) if options.fit else project


def _with_item_choices(
    project: Project, requirement_list: RequirementList, sizer: Sizer, options: argparse.Namespace
) -> Project:
    for name, choice in options.item:
        rows = _rows_named(requirement_list, name, lambda row: bool(requested_items(row)))
        if not rows:
            raise InputFault(Text("--item: requirement {name} names no item that Rackwright checks", name=name))
        for row in rows:
            if choice in ("yes", "no"):
                project = change_bidder_answer(project, row, asks_item=choice == "yes")
            else:
                draft = TenderService(sizer.size).draft_answers(project, requirement_list, options.on)
                project = _with_own_item(project, row, draft, choice)
    return project


def _with_own_item(project: Project, row: Requirement, draft: BidDraft, position: str) -> Project:
    positions = {own_item_key(line): line.position for line in draft.offer.lines}
    facts = {positions[fact.key]: fact for fact in draft.proofs if fact.is_own_item}
    if position not in facts:
        known = ", ".join(("yes", "no", *facts))
        raise InputFault(Text("--item {name}: choose from {known}", name=row.name, known=known))
    answer = next(answer for answer in draft.answers(project) if answer.requirement.position == row.position)
    return project if facts[position] in answer.proofs else toggle_fact(project, answer, facts[position])


def _rows_named(
    requirement_list: RequirementList, name: str, suits: Callable[[Requirement], bool]
) -> list[Requirement]:
    """Return the rows with a name or number that an option applies to. They must be on one sheet."""
    named = [row for row in requirement_list.all_requirements if name.strip() in (row.name, row.number)]
    if not named:
        raise InputFault(Text("the list has no requirement {name}", name=name))
    rows = list(filter(suits, named))
    if len({row.sheet for row in rows}) > 1:
        names = ", ".join(dict.fromkeys(row.name for row in rows))
        raise InputFault(Text("{name} is ambiguous: choose from {known}", name=name, known=names))
    return rows


def _rows_to_confirm(project: Project, requirement_list: RequirementList, names: list[str]) -> list[Requirement]:
    manual = [row for row in requirement_list.all_requirements if needs_hardware(row, row.own_answer(project.tender))]
    confirmed = []
    for name in names:
        rows = manual if name == _ALL else _rows_named(requirement_list, name, manual.__contains__)
        if not rows and name != _ALL:
            raise InputFault(Text("--confirm: requirement {name} has no manual answer", name=name))
        confirmed += rows
    return confirmed


def _with_marks(project: Project, requirement_list: RequirementList, choices: list[tuple[str, str]]) -> Project:
    marks = mark_questions(requirement_list.all_requirements)
    classes: tuple[MarkClass, ...] = get_args(MarkClass)
    for name, choice in choices:
        mark = normalise_mark(name)
        if mark not in marks:
            raise InputFault(Text("--class: the list has no unknown mark {name}", name=name))
        klass = next((klass for klass in classes if klass == choice), None)
        if klass is None:
            raise InputFault(Text("--class {name}: choose from {known}", name=name, known=", ".join(classes)))
        project = choose_mark_class(project, mark, klass)
    return project


def _with_copies(
    project: Project, requirement_list: RequirementList, answers: Sequence[Answer], names: list[str]
) -> Project:
    with_figures = {answer.requirement.position: answer for answer in answers if answer.hinted}
    for name in names:
        rows = _rows_named(requirement_list, name, lambda row: row.position in with_figures)
        if not rows:
            raise InputFault(Text("--copy-figure: requirement {name} has no figure to copy", name=name))
        for row in rows:
            project = copy_shown_figures(project, with_figures[row.position])
    return project


def _list_questions(project: Project, requirement_list: RequirementList) -> Iterator[Text]:
    """Yield the questions about unknown marks and empty columns, with the options that answer them."""
    for mark, question in open_mark_questions(requirement_list.all_requirements, project).items():
        yield Text(
            "{question} Answer with --class {argument}, where CLASS is exclusion, evaluated or information.",
            question=question,
            argument=f'"{_typeable(mark, "MARK")}=CLASS"',
        )
    for sheet in requirement_list.sheets:
        if sheet.proposed_field is None:
            continue
        prefix = _typeable(sheet.sheet, "SHEET") + SHEET_SEPARATOR if requirement_list.others else ""
        heading = _typeable(sheet.empty_columns[0], "HEADING")
        yield Text(
            "{question} If so, add --map {argument}.",
            question=describe_proposed_column(sheet),
            argument=f'"{prefix}{sheet.proposed_field}={heading}"',
        )


def _typeable(text: str, placeholder: str) -> str:
    return text if _PLAIN_HEADING.fullmatch(text) else placeholder


def _with_machines(project: Project, requirement_list: RequirementList, choices: list[tuple[str, str]]) -> Project:
    sections = find_sections(requirement_list, project) if choices else ()
    for name, choice in choices:
        machine = next((machine for machine in MACHINE_LABELS if machine == choice), None)
        if machine is None:
            raise InputFault(Text("--section {name}: choose from {known}", name=name, known=", ".join(MACHINE_LABELS)))
        project = choose_machine(project, _section_named(sections, name), machine)
    return project


def _section_named(sections: Sequence[UnclearSection], name: str) -> UnclearSection:
    def names_of(section: UnclearSection) -> Iterator[str]:
        yield from (section.title, section.headings[-1])
        for row in section.requirements:
            yield from (row.name, row.number)

    wanted = name.casefold().split()
    named = [section for section in sections if any(text.casefold().split() == wanted for text in names_of(section))]
    if not named:
        raise InputFault(Text("--section: no unclear section has the heading or requirement {name}", name=name))
    if named[1:]:
        titles = "; ".join(section.title for section in named)
        raise InputFault(Text("{name} is ambiguous: choose from {known}", name=name, known=titles))
    return named[0]


def _section_argument(section: UnclearSection, sections: Sequence[UnclearSection]) -> str:
    """Return an argument of ``--section`` that names only this section."""
    heading = " ".join(section.headings[-1].split())
    is_unique = sum(other.headings[-1].casefold().split() == heading.casefold().split() for other in sections) == 1
    return f'"{heading if is_unique and _PLAIN_HEADING.fullmatch(heading) else section.requirements[0].name}=MACHINE"'


def _with_scopes(project: Project, requirement_list: RequirementList, scopes: list[tuple[str, str]]) -> Project:
    def has_two_readings(requirement: Requirement) -> bool:
        machine = chosen_machine(requirement, project)
        return parse_requirement_row(requirement, "each", machine) != parse_requirement_row(
            requirement, "total", machine
        )

    for name, scope in scopes:
        if scope not in get_args(StatedScope):
            raise InputFault(Text("--scope {name}: choose each or total", name=name))
        rows = _rows_named(requirement_list, name, has_two_readings)
        if not rows:
            raise InputFault(Text("--scope: requirement {name} has no amount that could be read both ways", name=name))
        for requirement in rows:
            project = change_bidder_answer(project, requirement, scope=scope)
    return project


def _fit_and_report(
    project: Project,
    requirement_list: RequirementList,
    sizer: Sizer,
    options: argparse.Namespace,
    locale: Language,
    *,
    proposes: bool,
) -> Project:
    """Return the project with the proposal if it was asked for, and print what was changed or is not met."""
    parts = sizer.catalogue.parts
    lines: list[Text] = []
    usual = usual_particulars(locale.code, Order(brand=options.brand, plain=options.plain))
    advice = DesignFitter(project, sizer, options.on, usual).advise(requirement_list)
    if options.fit and advice.proposal is not None:
        lines.append(Text("Applied from the list: {fix}", fix=describe_fix(advice.proposal, parts)))
        project = apply_fix(project, advice.proposal, requirement_list)
        advice = DesignFitter(project, sizer, options.on, usual).advise(requirement_list)
    lines += (describe_miss(missed, parts) for missed in advice.missed.values())
    lines += (
        Text(
            "{question} Answer with --scope {name}=each or --scope {name}=total.",
            question=describe_question(answer),
            name=answer.requirement.name,
        )
        for answer in advice.questions.values()
    )
    lines += (
        Text(
            "{question} Answer with --section {argument}, where MACHINE is node, cluster, backup or other.",
            question=describe_section(section),
            argument=_section_argument(section, advice.sections),
        )
        for section in advice.sections
        if section.is_open
    )
    lines += (
        Text(
            "{question} Answer with --item {name}=yes or --item {name}=no.",
            question=describe_item_question(answer.requirement.name, answer.doubted),
            name=answer.requirement.name,
        )
        for answer in advice.doubts
    )
    if advice.row_with_vms is not None and proposes:
        lines.append(ask_for_vms(advice.row_with_vms))
    if not options.fit and advice.proposal is not None and proposes:
        lines.append(
            Text("Proposed from the list (add --fit to apply): {fix}", fix=describe_fix(advice.proposal, parts))
        )
    _print_lines(lines, options, locale)
    return project
