"""Words on a terminal: whatever a name or a title holds, it cannot steer what shows it."""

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
    """A command: what adds its words to the parser, given what adds those that all sizings have, and what runs it."""

    add: Callable[[Any, Common], None]
    run: Callable[[argparse.Namespace], int]


def say(lines: Iterable[str]) -> None:
    """Print each on one line."""
    from wizard.model.faults import cleaned

    for line in lines:
        print(cleaned(line))


def warn(lines: Iterable[str]) -> None:
    """Print each on one line of standard error."""
    from wizard.model.faults import cleaned

    for line in lines:
        print(cleaned(line), file=sys.stderr)


def say_json(value: Any) -> None:
    """Print a value as JSON; the control characters that JSON leaves as they are get written as numbers."""
    text = json.dumps(value, indent=2, ensure_ascii=False)
    print(_CONTROLS.sub(lambda found: f"\\u{ord(found[0]):04x}", text))


@contextmanager
def naming_kept(folder: Path, language: Language, places: Sequence[str] = ("",)) -> Iterator[None]:
    """Name the files at some places of a folder that were kept because somebody had changed them."""
    from wizard.persistence.versions import KEPT

    def found() -> set[Path]:
        return {path for place in places for path in folder.glob(f"{place}*{KEPT}")}

    before = found()
    yield
    said = Text("this file had been edited before it was regenerated; it has been kept").render(language)
    warn(f"{kept}: {said}" for kept in sorted(found() - before))


def say_kept(path: Path, kept: Path | None, language: Language) -> None:
    """Say where the file is that lay in the place of a new one."""
    if kept is not None:
        warn([f"{path}: {Text('the existing file was kept as {name}', name=str(kept)).render(language)}"])
