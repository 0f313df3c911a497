"""The part of the ``tender`` command that fits the design to the buyer's list and stores the bidder's decisions."""

from __future__ import annotations

import argparse
import sys
from typing import Final, get_args

from wizard.flow.ordering import Order
from wizard.flow.sizing import Sizer
from wizard.flow.tender.advice_text import describe_fix, describe_miss, describe_question
from wizard.flow.tender.answers import change_bidder_answer, confirm_answers, requirement_name
from wizard.flow.tender.confirmation import needs_hardware
from wizard.flow.tender.fitting import DesignFitter, apply_fix
from wizard.flow.tender.rows import parse_requirement_row
from wizard.flow.tender.service import TenderService, usual_particulars
from wizard.model.faults import InputFault
from wizard.model.project import Project
from wizard.model.tender import Requirement, RequirementList, StatedScope
from wizard.model.text import Language, Text
from wizard.persistence.projects import write_project
from wizard.persistence.versions import file_version

_ALL: Final = "all"


def prepare_project(
    project: Project, requirement_list: RequirementList, sizer: Sizer, options: argparse.Namespace, locale: Language
) -> Project:
    """Return the project to bid with. ``--scope`` and ``--confirm`` are saved in its file, but not the fitted pins."""
    is_saved, version = bool(options.scope or options.confirm), file_version(options.project)
    if is_saved and options.project.suffix.casefold() == ".pdf":
        raise InputFault(
            Text(
                "--confirm and --scope write to the project file: open the PDF in the wizard and save its project first"
            )
        )
    confirmed = _rows_to_confirm(project, requirement_list, options.confirm)
    bid = _fit_and_report(
        _with_scopes(project, requirement_list, options.scope), requirement_list, sizer, options, locale
    )
    if confirmed:
        draft = TenderService(sizer.size).draft_answers(bid, requirement_list, options.on)
        bid = confirm_answers(bid, confirmed, draft.hardware)
    if is_saved and bid.tender != project.tender:
        write_project(project.model_copy(update={"tender": bid.tender}), options.project, version)
    return bid


def _rows_named(requirement_list: RequirementList, name: str) -> list[Requirement]:
    rows = [one for one in requirement_list.requirements if requirement_name(one).strip() == name.strip()]
    if not rows:
        raise InputFault(Text("the list has no requirement {name}", name=name))
    return rows


def _rows_to_confirm(project: Project, requirement_list: RequirementList, names: list[str]) -> list[Requirement]:
    manual = [one for one in requirement_list.requirements if needs_hardware(one, one.own_answer(project.tender))]
    confirmed = []
    for name in names:
        rows = manual if name == _ALL else [one for one in _rows_named(requirement_list, name) if one in manual]
        if not rows and name != _ALL:
            raise InputFault(Text("--confirm: requirement {name} has no manual answer", name=name))
        confirmed += rows
    return confirmed


def _with_scopes(project: Project, requirement_list: RequirementList, scopes: list[tuple[str, str]]) -> Project:
    for name, scope in scopes:
        if scope not in get_args(StatedScope):
            raise InputFault(Text("--scope {name}: choose each or total", name=name))
        named = _rows_named(requirement_list, name)
        rows = [one for one in named if parse_requirement_row(one, "each") != parse_requirement_row(one, "total")]
        if not rows:
            raise InputFault(Text("--scope: requirement {name} has no amount that could be read both ways", name=name))
        for requirement in rows:
            project = change_bidder_answer(project, requirement, scope=scope)
    return project


def _fit_and_report(
    project: Project, requirement_list: RequirementList, sizer: Sizer, options: argparse.Namespace, locale: Language
) -> Project:
    """Return the project with the proposal if it was asked for, and print what was changed or is not met."""
    parts, lines = sizer.catalogue.parts, []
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
            name=requirement_name(answer.requirement),
        )
        for answer in advice.questions.values()
    )
    if not options.fit and advice.proposal is not None:
        lines.append(
            Text("Proposed from the list (add --fit to apply): {fix}", fix=describe_fix(advice.proposal, parts))
        )
    for line in lines:
        print(f"{options.project}: {line.render(locale)}", file=sys.stderr)
    return project
