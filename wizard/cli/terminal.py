"""Terminal output. Control characters are removed or escaped, so names cannot inject escape sequences."""

from __future__ import annotations

import argparse
import json
import re
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from datetime import date, datetime
from pathlib import Path
from shutil import get_terminal_size
from textwrap import wrap
from typing import Any, Final, NamedTuple, TextIO

from wizard.model.values.text import Language, Text

_CONTROL_CHARACTERS: Final = re.compile("[\x7f-\x9f]")
_HANGING_INDENT: Final = 4
_COMMAND: Final = re.compile(r"(?:rackwright (?:[a-zA-Z]+ ){1,2})?--[a-z]\S*(?:(?: \S+)? --[a-z]\S*)*(?: \S+)?")
"""A run of flags with their values, such as ``rackwright prices --set ID.net=AMOUNT --use``."""
_JOINING_SPACE: Final = "\u2007"
AddCommonArguments = Callable[..., None]


class CliCommand(NamedTuple):
    """A subcommand: ``add_parser`` registers it, given a helper for the shared arguments; ``run`` runs it."""

    add_parser: Callable[[Any, AddCommonArguments], None]
    run: Callable[[argparse.Namespace], int]


def today() -> date:
    """Return the local date."""
    return datetime.now().astimezone().date()


def parse_date(argument: str) -> date:
    """Convert an argument such as 2027-01-31."""
    try:
        return date.fromisoformat(argument)
    except ValueError:
        raise argparse.ArgumentTypeError(f"{argument} is not a date in the form YYYY-MM-DD") from None


def print_lines(lines: Iterable[str]) -> None:
    """Print each string on one line, without control characters."""
    from wizard.model.values.faults import sanitise_line

    for line in lines:
        print(sanitise_line(line))


def print_report(lines: Iterable[str], stream: TextIO | None = None) -> None:
    """Print lines for a reader. A terminal gets them wrapped between words; a file or a pipe gets them whole."""
    from wizard.model.values.faults import sanitise_line

    stream = stream or sys.stdout
    width = get_terminal_size().columns if stream.isatty() else sys.maxsize
    for line in lines:
        print(*_wrap_line(sanitise_line(line), width), sep="\n", file=stream)


def _wrap_line(line: str, width: int) -> list[str]:
    if len(line) <= width:
        return [line]
    indent = " " * (len(line) - len(line.lstrip()) + _HANGING_INDENT)
    # A command that is wrapped cannot be copied.
    joined = _COMMAND.sub(lambda command: command[0].replace(" ", _JOINING_SPACE), line)
    lines = wrap(joined, width, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)
    return [wrapped.replace(_JOINING_SPACE, " ") for wrapped in lines]


def print_warnings(lines: Iterable[str]) -> None:
    """Print each string on one line of standard error, without control characters."""
    from wizard.model.values.faults import sanitise_line

    for line in lines:
        print(sanitise_line(line), file=sys.stderr)


def print_json(value: Any) -> None:
    """Print a value as JSON, also escaping the control characters that JSON leaves unescaped."""
    text = json.dumps(value, indent=2, ensure_ascii=False)
    print(_CONTROL_CHARACTERS.sub(lambda match: f"\\u{ord(match[0]):04x}", text))


@contextmanager
def report_kept_files(folder: Path, language: Language, subfolders: Sequence[str] = ("",)) -> Iterator[None]:
    """Report the files in ``subfolders`` that were replaced during the block and kept as backups."""
    from wizard.persistence.reproducible import watch_kept_files

    with watch_kept_files(folder, subfolders) as kept:
        yield
    message = Text("the file of this name had other content; it has been kept").render(language)
    print_warnings(f"{path}: {message}" for path in kept)


def report_backup(path: Path, backup: Path | None, language: Language) -> None:
    """Report where the file previously at ``path`` was moved, if there was one."""
    if backup is not None:
        print_warnings([f"{path}: {Text('the existing file was kept as {name}', name=str(backup)).render(language)}"])
