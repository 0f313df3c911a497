"""The ``import`` command: read inventories and create a project from them."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import TYPE_CHECKING, Any

from wizard.cli import trade
from wizard.cli.terminal import Command, Common, say, say_json, say_kept
from wizard.model.text import Language, Text
from wizard.persistence.languages import LANGUAGES, language

if TYPE_CHECKING:
    from wizard.model.inventory import AuditEntry, Inventory
    from wizard.model.understood import Question

_MOST_RESERVE = 1000


def _with_answers(question: Question) -> Text:
    """Return a question together with the ``--map`` arguments that answer it."""
    answers = ", ".join(f'--map "{question.field}={choice.answer}"' for choice in question.choices)
    return Text("{question} Specify it with {answers}", question=question.text, answers=answers)


def _import(options: argparse.Namespace) -> int:
    from wizard.flow.inventory.importing import read_inventory
    from wizard.importers.inventory.column_detection import FIELDS
    from wizard.model.faults import FileFault, InputFault
    from wizard.model.understood import OpenQuestions

    chosen = language(options.language)
    given = dict(options.map)
    if unknown := sorted(given.keys() - FIELDS.keys()):
        known = ", ".join(FIELDS)
        raise InputFault(
            Text("--map: {unknown} is not a valid field; choose from {known}", unknown=unknown[0][:40], known=known)
        )
    try:
        inventory = read_inventory(options.files, chosen, given)
    except OpenQuestions as left:
        raise FileFault(left.source, map(_with_answers, left.questions)) from None
    try:
        if options.out is not None:
            audit = _write_import(inventory, options, chosen)
            inventory = inventory.model_copy(update={"audit": (*inventory.audit, *audit)})
    finally:
        # Show the inventory even if it is not sufficient for a project.
        _show_inventory(inventory, options, chosen)
    return 0


def _write_import(inventory: Inventory, options: argparse.Namespace, chosen: Language) -> tuple[AuditEntry, ...]:
    from wizard.flow.inventory.importing import Assumed, draft
    from wizard.flow.project.answers import changed
    from wizard.persistence.projects import write_project
    from wizard.persistence.versions import replacing

    made = draft(
        inventory,
        basis=options.storage,
        include_powered_off=not options.without_powered_off,
        memory_in_gib=options.memory_in_gib,
        assumed=Assumed(options.assume_vcpus, options.assume_memory, options.assume_disk),
        language=chosen,
    )
    sized = {"size_by": options.size_by, "reserve_percent": options.reserve}
    project = changed(made.project, workload=changed(made.project.workload, **sized))
    kept = replacing(options.out, lambda: write_project(project, options.out))
    say_kept(options.out, kept, chosen)
    return made.audit


def _show_inventory(inventory: Inventory, options: argparse.Namespace, chosen: Language) -> None:
    from wizard.cli.report import inventory_lines

    if options.json:
        say_json(inventory.model_dump(mode="json"))
    else:
        say(inventory_lines(inventory, chosen))


def _add_import(commands: Any, _common: Common) -> None:
    read = commands.add_parser(
        "import",
        help="read inventories such as RVTools exports and make a project of them",
        description="Read one or several inventories (workbooks, CSV files, folders of CSV files) and add them up.",
    )
    read.add_argument("files", nargs="+", type=Path, metavar="FILE", help="inventory file or folder")
    read.add_argument("--out", type=Path, metavar="PROJECT", help="write a project file with these guests")
    read.add_argument(
        "--storage",
        choices=("disk", "provisioned", "used"),
        default="disk",
        help="which figure is the size of a guest's storage (default: disk)",
    )
    read.add_argument("--without-powered-off", action="store_true", help="do not size guests that are off or suspended")
    for name, what in (("disk", "storage"), ("memory", "memory")):
        read.add_argument(
            f"--assume-{name}", type=_size_word, metavar="SIZE", help=f"{what} of a guest of which none is known"
        )
    read.add_argument("--assume-vcpus", type=int, metavar="N", help="vCPUs of a guest of which none is known")
    read.add_argument(
        "--map",
        type=trade.pair,
        action="append",
        default=[],
        metavar="FIELD=HEADING",
        help='which column of a list holds what, with its unit where that is open: --map "memory=RAM GB"',
    )
    read.add_argument(
        "--size-by",
        choices=("allocated", "measured"),
        help="size VMs by what they were given (default), or by the CPU and memory that they use and a reserve",
    )
    read.add_argument("--reserve", type=_percent_word, metavar="PERCENT", help="reserve on top of measured use")
    read.add_argument("--memory-in-gib", action="store_true", help="the memory column holds GiB, not MiB")
    read.add_argument("--json", action="store_true", help="print totals and audit as JSON")
    read.add_argument("--language", choices=LANGUAGES, default="en", help="language of the texts (default: en)")


def _size_word(word: str) -> int:
    from wizard.model.units import GIB, sizes

    found = sizes(word, binary=True, bare="GB")
    if len(found) != 1:
        either = " or ".join(f"{size / GIB:g} GiB" for size in found) or 'a size, such as "16 GiB"'
        raise argparse.ArgumentTypeError(f'"{word[:40]}" {"can be" if found else "is not"} {either}')
    return found[0]


def _percent_word(word: str) -> int:
    number = word.removesuffix("%").strip()
    if not number.isdecimal() or int(number) > _MOST_RESERVE:
        raise argparse.ArgumentTypeError(f'"{word[:40]}" is not a percentage from 0 to {_MOST_RESERVE}')
    return int(number)


COMMANDS = {"import": Command(_add_import, _import)}
