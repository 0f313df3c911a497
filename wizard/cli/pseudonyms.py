"""The ``names`` command: replace a project's names with pseudonyms, or restore them."""

from __future__ import annotations

import argparse
from operator import attrgetter
from pathlib import Path
from typing import Any

from wizard.cli.terminal import AddCommonArguments, CliCommand, print_lines, report_backup
from wizard.persistence.languages import LANGUAGES, language


def _add_names_parser(commands: Any, _add_common: AddCommonArguments) -> None:
    parser = commands.add_parser(
        "names",
        help="replace the names in a project with pseudonyms, or restore them",
        description="Write a copy of a project with pseudonyms for its VMs, sites and customer, for sharing. The "
        "sizing is unchanged. Keep the key file: it is needed to restore the names.",
    )
    parser.set_defaults(subject=attrgetter("project"))
    parser.add_argument("project", type=Path, help="project file")
    parser.add_argument("--out", type=Path, required=True, metavar="PROJECT", help="project file to write")
    parser.add_argument(
        "--key", type=Path, required=True, metavar="FILE", help="key file to write, or to read with --back"
    )
    parser.add_argument("--back", action="store_true", help="restore the original names from the key file")
    parser.add_argument("--language", choices=LANGUAGES, default="en", help="output language (default: en)")


def _run_names(options: argparse.Namespace) -> int:
    from wizard.flow.opening import open_project
    from wizard.model.values.faults import InputFault
    from wizard.model.values.text import Text
    from wizard.persistence.projects import write_project
    from wizard.persistence.pseudonyms import read_pseudonym_key, write_pseudonym_key
    from wizard.persistence.versions import write_with_backup
    from wizard.sending.pseudonyms import pseudonymise_project, restore_names

    paths = [path.absolute() for path in (options.project, options.out, options.key)]
    if len(set(paths)) < len(paths):
        raise InputFault(Text("project, --out and --key must be three different files"))
    project = open_project(options.project)
    locale = language(options.language)
    if options.back:
        converted = restore_names(project, read_pseudonym_key(options.key))
        written = [options.out]
    else:
        converted, key = pseudonymise_project(project)
        written = [options.out, options.key]
        report_backup(
            options.key, write_with_backup(options.key, lambda: write_pseudonym_key(key, options.key)), locale
        )
    report_backup(options.out, write_with_backup(options.out, lambda: write_project(converted, options.out)), locale)
    print_lines(map(str, written))
    return 0


COMMANDS = {"names": CliCommand(_add_names_parser, _run_names)}
