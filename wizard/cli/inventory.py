"""The ``import`` command: read inventories and create a project from them."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import TYPE_CHECKING, Any

from wizard.cli import trade
from wizard.cli.terminal import AddCommonArguments, CliCommand, print_json, print_lines, report_backup
from wizard.model.text import Language, Text
from wizard.persistence.languages import LANGUAGES, language

if TYPE_CHECKING:
    from wizard.model.inventory import AuditEntry, Inventory
    from wizard.model.understood import Question

_MAX_RESERVE_PERCENT = 1000


def _question_with_hint(question: Question) -> Text:
    """Return a question together with the ``--map`` arguments that answer it."""
    answers = ", ".join(f'--map "{question.field}={choice.answer}"' for choice in question.choices)
    return Text("{question} Specify it with {answers}", question=question.text, answers=answers)


def _run_import(options: argparse.Namespace) -> int:
    from wizard.flow.inventory.importing import read_inventory
    from wizard.importers.inventory.column_detection import FIELD_LABELS
    from wizard.model.faults import FileFault, InputFault
    from wizard.model.understood import OpenQuestions

    locale = language(options.language)
    column_headings = dict(options.map)
    if unknown := sorted(column_headings.keys() - FIELD_LABELS.keys()):
        known = ", ".join(FIELD_LABELS)
        raise InputFault(
            Text("--map: {unknown} is not a valid field; choose from {known}", unknown=unknown[0][:40], known=known)
        )
    try:
        inventory = read_inventory(options.files, locale, column_headings)
    except OpenQuestions as error:
        raise FileFault(error.source, map(_question_with_hint, error.questions)) from None
    try:
        if options.out is not None:
            audit = _write_imported_project(inventory, options, locale)
            inventory = inventory.model_copy(update={"audit": (*inventory.audit, *audit)})
    finally:
        # Show the inventory even if it is not sufficient for a project.
        _show_inventory(inventory, options, locale)
    return 0


def _write_imported_project(
    inventory: Inventory, options: argparse.Namespace, locale: Language
) -> tuple[AuditEntry, ...]:
    from wizard.flow.inventory.importing import GuestAssumptions, draft_project
    from wizard.flow.project.answers import validated_copy
    from wizard.persistence.projects import write_project
    from wizard.persistence.versions import write_with_backup

    imported = draft_project(
        inventory,
        basis=options.storage,
        include_powered_off=not options.without_powered_off,
        memory_in_gib=options.memory_in_gib,
        assumed=GuestAssumptions(options.assume_vcpus, options.assume_memory, options.assume_disk),
        language=locale,
    )
    sizing = {"size_by": options.size_by, "reserve_percent": options.reserve}
    project = validated_copy(imported.project, workload=validated_copy(imported.project.workload, **sizing))
    backup = write_with_backup(options.out, lambda: write_project(project, options.out))
    report_backup(options.out, backup, locale)
    return imported.audit


def _show_inventory(inventory: Inventory, options: argparse.Namespace, locale: Language) -> None:
    from wizard.cli.report import inventory_lines

    if options.json:
        print_json(inventory.model_dump(mode="json"))
    else:
        print_lines(inventory_lines(inventory, locale))


def _add_import_parser(commands: Any, _add_common: AddCommonArguments) -> None:
    parser = commands.add_parser(
        "import",
        help="read inventories such as RVTools exports and make a project of them",
        description="Read one or several inventories (workbooks, CSV files, folders of CSV files) and add them up.",
    )
    parser.add_argument("files", nargs="+", type=Path, metavar="FILE", help="inventory file or folder")
    parser.add_argument("--out", type=Path, metavar="PROJECT", help="write a project file with these guests")
    parser.add_argument(
        "--storage",
        choices=("disk", "provisioned", "used"),
        default="disk",
        help="which figure is the size of a guest's storage (default: disk)",
    )
    parser.add_argument(
        "--without-powered-off", action="store_true", help="do not size guests that are off or suspended"
    )
    for name, label in (("disk", "storage"), ("memory", "memory")):
        parser.add_argument(
            f"--assume-{name}",
            type=_parse_size_argument,
            metavar="SIZE",
            help=f"{label} of a guest of which none is known",
        )
    parser.add_argument("--assume-vcpus", type=int, metavar="N", help="vCPUs of a guest of which none is known")
    parser.add_argument(
        "--map",
        type=trade.parse_name_value,
        action="append",
        default=[],
        metavar="FIELD=HEADING",
        help='which column of a list holds what, with its unit where that is open: --map "memory=RAM GB"',
    )
    parser.add_argument(
        "--size-by",
        choices=("allocated", "measured"),
        help="size VMs by what they were given (default), or by the CPU and memory that they use and a reserve",
    )
    parser.add_argument(
        "--reserve", type=_parse_percent_argument, metavar="PERCENT", help="reserve on top of measured use"
    )
    parser.add_argument("--memory-in-gib", action="store_true", help="the memory column holds GiB, not MiB")
    parser.add_argument("--json", action="store_true", help="print totals and audit as JSON")
    parser.add_argument("--language", choices=LANGUAGES, default="en", help="language of the texts (default: en)")


def _parse_size_argument(argument: str) -> int:
    from wizard.model.units import GIB, parse_size_input

    candidates = parse_size_input(argument, binary=True, default_unit="GB")
    if len(candidates) != 1:
        expected = " or ".join(f"{size / GIB:g} GiB" for size in candidates) or 'a size, such as "16 GiB"'
        raise argparse.ArgumentTypeError(f'"{argument[:40]}" {"can be" if candidates else "is not"} {expected}')
    return candidates[0]


def _parse_percent_argument(argument: str) -> int:
    number = argument.removesuffix("%").strip()
    if not number.isdecimal() or int(number) > _MAX_RESERVE_PERCENT:
        raise argparse.ArgumentTypeError(f'"{argument[:40]}" is not a percentage from 0 to {_MAX_RESERVE_PERCENT}')
    return int(number)


COMMANDS = {"import": CliCommand(_add_import_parser, _run_import)}
