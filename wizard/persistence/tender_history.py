"""What the user's tenders leave in the settings folder: manual answers, and pasted requirement lists."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import Final

from pydantic import ValidationError

from wizard.model.inputs.tender import EarlierAnswer
from wizard.model.values.faults import FileFault, describe_os_error
from wizard.model.values.units import MB
from wizard.persistence.earlier_projects import add_figure_key
from wizard.persistence.faults import SaveFault
from wizard.persistence.files import read_json, write_file
from wizard.persistence.home import create_private_folder, settings_path
from wizard.persistence.versions import content_version

MAX_ANSWERS: Final = 1000
MAX_HISTORY_BYTES: Final = 2 * MB
MAX_PASTED_LISTS: Final = 10


def history_path() -> Path:
    """Return the file with the answers of earlier tenders."""
    return settings_path().with_name("tender-answers.json")


def read_answer_history() -> tuple[EarlierAnswer, ...]:
    """Return the answers of earlier tenders, newest first; whatever is damaged is skipped."""
    try:
        entries = read_json(history_path())
    except FileFault:
        return ()
    if not isinstance(entries, list):
        return ()
    answers = []
    for entry in entries[:MAX_ANSWERS]:
        with suppress(ValidationError):
            if isinstance(entry, dict) and isinstance(entry.get("answer"), dict):
                add_figure_key(entry["answer"])
            answers.append(EarlierAnswer.model_validate(entry))
    return tuple(answers)


def add_to_answer_history(answers: Iterable[EarlierAnswer]) -> None:
    """Remember answers; each replaces an older one to the same text, and the oldest are dropped at the limits.

    Raises
    ------
    SaveFault
        If the file cannot be written.
    """
    lines: dict[str, bytes] = {}
    size = len("[]")
    for entry in (*answers, *read_answer_history()):
        if entry.answer.requirement not in lines:
            line = entry.model_dump_json(exclude_defaults=True).encode()
            size += len(line) + len(",\n")
            if size > MAX_HISTORY_BYTES or len(lines) == MAX_ANSWERS:
                break
            lines[entry.answer.requirement] = line
    _write_private(history_path(), b"[" + b",\n".join(lines.values()) + b"]")


def forget_answer_history() -> None:
    """Delete the answers of earlier tenders.

    Raises
    ------
    SaveFault
        If the file cannot be deleted.
    """
    try:
        history_path().unlink(missing_ok=True)
    except OSError as error:
        raise SaveFault(history_path(), describe_os_error(error)) from error


def store_pasted_list(text: str) -> Path:
    """Save pasted text, so that it is read like any other list; only the latest are kept.

    Raises
    ------
    SaveFault
        If the file cannot be written.
    """
    content = text.encode("utf-8-sig", "replace")
    path = _pasted_folder() / f"pasted-{content_version(content)[:12]}.txt"
    _write_private(path, content)
    with suppress(OSError):
        others = sorted(set(path.parent.glob("pasted-*.txt")) - {path}, key=lambda file: -file.stat().st_mtime)
        for old in others[MAX_PASTED_LISTS - 1 :]:
            old.unlink()
    return path


def is_pasted_list(path: Path) -> bool:
    """Return whether a list was pasted rather than opened."""
    return path.parent == _pasted_folder()


def _pasted_folder() -> Path:
    return settings_path().with_name("pasted")


def _write_private(path: Path, content: bytes) -> None:
    with suppress(OSError):  # write_file reports a missing folder
        create_private_folder(settings_path().parent)
        create_private_folder(path.parent)
    write_file(path, content, keep_previous=False, private=True)
