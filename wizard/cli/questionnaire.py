"""The ``questionnaire`` command, and the printing of what a returned questionnaire leaves open."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from operator import attrgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any

from wizard.cli.terminal import AddCommonArguments, CliCommand, report_kept_files

if TYPE_CHECKING:
    from wizard.model.inputs.project import Project
    from wizard.model.values.text import Language


def _add_parser(commands: Any, add_common: AddCommonArguments) -> None:
    parser = commands.add_parser(
        "questionnaire",
        help="write the questionnaire that a customer fills in",
        description="Write a workbook with the self-assessment's questions and a sheet for the VMs, to be mailed to a "
        "customer. The commands import, size and quote take the returned file.",
    )
    parser.set_defaults(subject=attrgetter("out"))
    parser.add_argument("--out", type=Path, required=True, metavar="FILE", help="workbook to write, ending in .xlsx")
    add_common(parser, default_language="en", branded=True)


def _run(options: argparse.Namespace) -> int:
    from wizard.flow.export_options import Order
    from wizard.flow.quoting import brand_of
    from wizard.flow.sizing import bundled_sizer
    from wizard.model.values.faults import InputFault
    from wizard.model.values.text import Text
    from wizard.persistence.languages import language
    from wizard.self_assessment.questionnaire.blank import write_questionnaire

    if options.out.suffix.casefold() != ".xlsx":
        raise InputFault(Text("--out: the name must end in .xlsx"))
    locale = language(options.language)
    brand = brand_of(Order(brand=options.brand, plain=options.plain))
    with report_kept_files(options.out.parent, locale):
        write_questionnaire(options.out, locale, brand, bundled_sizer(options.catalogue).catalogue.currency)
    print(options.out)
    return 0


def answer_lines(project: Project, language: Language) -> Iterator[str]:
    """Yield what the window shows under Open questions."""
    from wizard.model.values.faults import sanitise_line
    from wizard.model.values.text import Text
    from wizard.self_assessment.questionnaire.open_answers import describe_origin, open_notes, other_notes

    if (origin := describe_origin(project)) is not None:
        yield sanitise_line(origin.render(language))
    for heading, notes in (
        (Text("Open questions"), open_notes(project)),
        (Text("Other answers from the customer"), other_notes(project)),
    ):
        if notes:
            yield f"{heading.render(language)}:"
        for note in notes:
            yield "  " + sanitise_line(
                " ".join(f"{note.question.render(language)} · {note.note.render(language)}".split())
            )


COMMANDS = {"questionnaire": CliCommand(_add_parser, _run)}
