"""The command-line interface.

Exit status: 0 on success; 2 for invalid input, with one line per fault on standard error; 1 for an internal error.
"""

from __future__ import annotations

import argparse
import gc
import io
import sys
from collections.abc import Callable, Sequence
from datetime import date, datetime
from operator import attrgetter
from pathlib import Path
from typing import Any

from wizard import __version__
from wizard.cli import handover, inventory, pseudonyms, quote, trade
from wizard.cli.terminal import Command, Common, say, say_json, say_kept, warn
from wizard.model.text import Text
from wizard.persistence.languages import LANGUAGES, language
from wizard.process import FROZEN_SWITCH, rare_collection

# Each command imports its dependencies when it runs, to keep start-up fast.


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the program.

    Parameters
    ----------
    arguments
        Command-line arguments after the program name; defaults to those of the process.

    Returns
    -------
    int
        Exit status.
    """
    if getattr(sys, "frozen", False):  # a frozen executable also serves as its own worker process
        from multiprocessing import freeze_support

        freeze_support()
    words = list(sys.argv[1:] if arguments is None else arguments)
    if words[:1] == [FROZEN_SWITCH]:
        from wizard.importers.files.worker import main as read_workbook

        return read_workbook(words[1:])
    _speak_utf8()
    if not words or (words[0] not in _COMMANDS and not words[0].startswith("-")):
        return _open_window(words)
    with rare_collection():
        status = _command(words)
        if arguments is None:
            gc.freeze()  # the process is about to exit; a final collection would take a tenth of a second
    return status


def _command(words: list[str]) -> int:
    parser = _parser(words[0])
    options = parser.parse_args(words)
    if options.command is None:
        parser.print_help()
        return 0
    return _run(_COMMANDS[options.command].run, options)


def _speak_utf8() -> None:
    """Switch standard output to UTF-8, so that any character can be printed."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8", errors="replace", newline="\n")


def _run(command: Callable[[argparse.Namespace], int], options: argparse.Namespace) -> int:
    from wizard.model.faults import Fault, naming, system_fault

    chosen = language(options.language or "en")
    try:
        with naming(options.subject(options)):
            _select_catalogue(options)
            return command(options)
    except Fault as fault:
        return _refuse(*fault.lines_in(chosen))
    except BrokenPipeError:
        sys.stderr.close()
        return 0
    except OSError as error:
        return _refuse(*system_fault(error, options.command).lines_in(chosen))
    except KeyboardInterrupt:
        return _refuse("stopped")
    except Exception as bug:  # noqa: BLE001 - a bug must not end in a traceback on the user's screen.
        warn([f"rackwright failed: {type(bug).__name__}: {bug}"])
        return 1


def _select_catalogue(options: argparse.Namespace) -> None:
    """Default ``--catalogue`` to the one in the settings, and report that on standard error."""
    if "catalogue" not in options or options.catalogue is not None or options.bundled_catalogue:
        return
    from wizard.persistence.settings import lost_catalogue, read_settings

    selected = read_settings().catalogue
    if selected is None:
        return
    if lost_catalogue():
        note = Text("the catalogue named in the settings was not found; using the bundled one")
    else:
        options.catalogue = Path(selected)
        note = Text("using this catalogue from the settings; --bundled-catalogue selects the example prices")
    warn([f"{selected}: {note.render(language(options.language or 'en'))}"])


def _refuse(*lines: str) -> int:
    warn(lines)
    return 2


def _open_window(words: list[str]) -> int:
    if len(words) > 1:
        return _refuse(f"rackwright opens one project, not {len(words)}; rackwright --help lists the commands")
    if words and not Path(words[0]).exists():
        return _refuse(f"{words[0]}: there is no such project or command; rackwright --help lists the commands")
    with rare_collection():
        from wizard.app import main as open_window

    return open_window(words[0] if words else None)


def _size(options: argparse.Namespace) -> int:
    from wizard.cli.report import assessment_lines
    from wizard.flow.project.opening import open_project
    from wizard.flow.sizing import bundled_sizer

    chosen = language(options.language)
    project = open_project(options.project)
    sizer = bundled_sizer(options.catalogue)
    assessment = sizer.size(project, options.on)
    if options.explore:
        assessment = sizer.explore(project, assessment)
    if options.json:
        from wizard.flow.results.drill import drilled
        from wizard.model.assessment import ASSESSMENT

        say_json(ASSESSMENT.dump_python(drilled(project, assessment), mode="json", context={"language": chosen}))
    else:
        say(assessment_lines(project, assessment, chosen))
        if options.explore:
            from wizard.flow.results.exploring import exploration_lines

            say(exploration_lines(assessment, chosen))
    return 0


def _capacity(options: argparse.Namespace) -> int:
    from wizard.cli.report import capacity_lines
    from wizard.flow.layouts import capacity_of
    from wizard.persistence.projects import read_layout

    chosen = language(options.language)
    held = capacity_of(read_layout(options.layout))
    if options.json:
        say_json(held.model_dump(mode="json", context={"language": chosen}))
    else:
        say(capacity_lines(held, chosen))
    return 0


def _schema(options: argparse.Namespace) -> int:
    from functools import partial

    from wizard.flow.schemas import publish, schema_file, schema_text
    from wizard.model.text import ENGLISH
    from wizard.persistence.versions import replacing

    for name in options.name:
        if options.out is None:
            print(schema_text(name), end="")
            continue
        path = options.out / schema_file(name)
        kept = replacing(path, partial(publish, name, options.out))
        print(path)
        say_kept(path, kept, ENGLISH)
    return 0


def _examples(options: argparse.Namespace) -> int:
    from wizard.flow.project.examples import TEMPLATES, copy_example, example_files

    chosen = language(options.language)
    if options.out is None:
        say(f"{each.id}: {each.title.render(chosen)}. {each.text.render(chosen)}" for each in TEMPLATES)
        return 0
    for name, source in example_files().items():
        path = options.out / name
        kept = copy_example(source, path)
        say([str(path)])
        say_kept(path, kept, chosen)
    return 0


def _parser(first: str) -> argparse.ArgumentParser:
    """Build the argument parser; if the first argument is a command, only that command is added."""
    parser = argparse.ArgumentParser(
        prog="rackwright",
        description="Size, explain and price a Proxmox infrastructure. Without a command it opens the wizard.",
        epilog="Example: rackwright import RVTools.xlsx --out new.json, then rackwright quote new.json --out offer",
    )
    parser.add_argument("--version", action="version", version=f"rackwright {__version__}")
    # ``subject`` returns the command's input, to which faults without a source are attributed.
    parser.set_defaults(language="en", subject=attrgetter("command"))
    commands = parser.add_subparsers(dest="command", metavar="COMMAND", title="commands")
    for name, command in _COMMANDS.items():
        if first == name or first not in _COMMANDS:
            command.add(commands, _add_common)
    parser.add_argument_group("window", "rackwright [PROJECT] opens the wizard, with a project file if one is named")
    return parser


def _add_schema(commands: Any, _common: Common) -> None:
    schema = commands.add_parser("schema", help="print the JSON Schema of a file format")
    formats = ("project", "assessment", "layout", "import", "bill", "bill-csv")
    schema.add_argument(
        "name", nargs="+", choices=formats, metavar="FORMAT", help=f"which format: {', '.join(formats)}"
    )
    schema.add_argument("--out", type=Path, metavar="DIR", help="write it into this folder instead of printing it")


def _add_examples(commands: Any, _common: Common) -> None:
    examples = commands.add_parser("examples", help="list the example projects, or copy them into a folder")
    examples.add_argument("--out", type=Path, metavar="DIR", help="copy them into this folder")
    examples.add_argument("--language", choices=LANGUAGES, default="en", help="language of the texts (default: en)")


def _add_size(commands: Any, common: Common) -> None:
    size = commands.add_parser(
        "size",
        help="judge every topology for a project and print the assessment",
        description="Judge all twelve topologies: the cheapest complete design of each, or the reasons against it.",
    )
    size.set_defaults(subject=attrgetter("project"))
    size.add_argument("project", type=Path, help="project file (rackwright schema project describes it)")
    size.add_argument("--json", action="store_true", help="print everything as JSON, for other programs")
    size.add_argument(
        "--explore", action="store_true", help="add variants, relaxed requirements and what moves the price"
    )
    common(size, default_language="en")


def _add_capacity(commands: Any, _common: Common) -> None:
    capacity = commands.add_parser(
        "capacity",
        help="say what one concrete Ceph or ZFS layout holds",
        description="Say what one concrete storage layout holds: raw, and what is safe to promise.",
    )
    capacity.set_defaults(subject=attrgetter("layout"))
    capacity.add_argument("layout", type=Path, help="layout file (rackwright schema layout describes it)")
    capacity.add_argument("--json", action="store_true", help="print everything as JSON, for other programs")
    capacity.add_argument("--language", choices=LANGUAGES, default="en", help="language of the texts (default: en)")


def _today() -> date:
    return datetime.now().astimezone().date()


def _add_common(command: Any, default_language: str | None, *, branded: bool = False) -> None:
    if branded:
        command.add_argument(
            "--brand", type=Path, metavar="FOLDER", help="your logo, colours, fonts and texts (brand.toml)"
        )
        command.add_argument("--plain", action="store_true", help="without the branding that the window remembers")
    command.add_argument(
        "--language",
        choices=LANGUAGES,
        default=default_language,
        help="language of the texts (default: " + (default_language or "the customer's") + ")",
    )
    catalogue = command.add_mutually_exclusive_group()
    catalogue.add_argument(
        "--catalogue",
        type=Path,
        metavar="FILE",
        help="parts and prices (default: the catalogue selected with prices --use, else the bundled one)",
    )
    catalogue.add_argument("--bundled-catalogue", action="store_true", help="use the bundled example prices")
    command.add_argument(
        "--on",
        type=date.fromisoformat,
        default=_today(),
        metavar="YYYY-MM-DD",
        help="day for which prices are judged (default: today)",
    )


_COMMANDS = {
    "size": Command(_add_size, _size),
    **quote.COMMANDS,
    **inventory.COMMANDS,
    **pseudonyms.COMMANDS,
    "capacity": Command(_add_capacity, _capacity),
    **trade.COMMANDS,
    **handover.COMMANDS,
    "schema": Command(_add_schema, _schema),
    "examples": Command(_add_examples, _examples),
}
