"""The ``names`` command: replace a project's names with pseudonyms, or restore them."""

from __future__ import annotations

import argparse
from operator import attrgetter
from pathlib import Path
from typing import Any

from wizard.cli.terminal import Command, Common, say, say_kept
from wizard.persistence.languages import LANGUAGES, language


def _add(commands: Any, _common: Common) -> None:
    names = commands.add_parser(
        "names",
        help="replace the names in a project by pseudonyms before it leaves you, or put them back",
        description="Write a project whose VMs, sites and customer have pseudonyms; it is sized like the other. The "
        "key says which name is whose: keep it.",
    )
    names.set_defaults(subject=attrgetter("project"))
    names.add_argument("project", type=Path, help="project file")
    names.add_argument("--out", type=Path, required=True, metavar="PROJECT", help="write the other project here")
    names.add_argument("--key", type=Path, required=True, metavar="FILE", help="the key: written, or with --back read")
    names.add_argument("--back", action="store_true", help="put the names back that the key has")
    names.add_argument("--language", choices=LANGUAGES, default="en", help="language of the texts (default: en)")


def _names(options: argparse.Namespace) -> int:
    from wizard.flow.project.opening import open_project
    from wizard.flow.project.pseudonyms import pseudonymous, with_names
    from wizard.model.faults import InputFault
    from wizard.model.text import Text
    from wizard.persistence.projects import write_project
    from wizard.persistence.pseudonyms import read_key, write_key
    from wizard.persistence.versions import replacing

    paths = [path.absolute() for path in (options.project, options.out, options.key)]
    if len(set(paths)) < len(paths):
        raise InputFault(Text("project, --out and --key must be three different files"))
    project, chosen = open_project(options.project), language(options.language)
    if options.back:
        made, written = with_names(project, read_key(options.key)), [options.out]
    else:
        made, key = pseudonymous(project)
        written = [options.out, options.key]
        say_kept(options.key, replacing(options.key, lambda: write_key(key, options.key)), chosen)
    say_kept(options.out, replacing(options.out, lambda: write_project(made, options.out)), chosen)
    say(map(str, written))
    return 0


COMMANDS = {"names": Command(_add, _names)}
