"""Terminal output. Control characters are removed or escaped, so names cannot inject escape sequences."""

from __future__ import annotations

import argparse
import json
import re
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final, NamedTuple

from wizard.model.text import Language, Text

_CONTROLS: Final = re.compile("[\x7f-\x9f]")
Common = Callable[..., None]


class Command(NamedTuple):
    """A subcommand: ``add_parser`` registers it, given a helper for the shared arguments; ``run`` runs it."""

    add: Callable[[Any, Common], None]
    run: Callable[[argparse.Namespace], int]


def say(lines: Iterable[str]) -> None:
    """Print each string on one line, without control characters."""
    from wizard.model.faults import cleaned

    for line in lines:
        print(cleaned(line))


def warn(lines: Iterable[str]) -> None:
    """Print each string on one line of standard error, without control characters."""
    from wizard.model.faults import cleaned

    for line in lines:
        print(cleaned(line), file=sys.stderr)


def say_json(value: Any) -> None:
    """Print a value as JSON, also escaping the control characters that JSON leaves unescaped."""
    text = json.dumps(value, indent=2, ensure_ascii=False)
    print(_CONTROLS.sub(lambda found: f"\\u{ord(found[0]):04x}", text))


@contextmanager
def naming_kept(folder: Path, language: Language, places: Sequence[str] = ("",)) -> Iterator[None]:
    """Report the files in ``subfolders`` that were kept as backups during the block because they were edited."""
    from wizard.persistence.versions import KEPT

    def found() -> set[Path]:
        return {path for place in places for path in folder.glob(f"{place}*{KEPT}")}

    before = found()
    yield
    said = Text("this file had been edited before it was regenerated; it has been kept").render(language)
    warn(f"{kept}: {said}" for kept in sorted(found() - before))


def say_kept(path: Path, kept: Path | None, language: Language) -> None:
    """Report where the file previously at ``path`` was moved, if there was one."""
    if kept is not None:
        warn([f"{path}: {Text('the existing file was kept as {name}', name=str(kept)).render(language)}"])
