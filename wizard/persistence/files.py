"""Read and write the application's JSON files without losing user data to a bad file or a full disk."""

from __future__ import annotations

import json
import os
import stat
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Generic, TypeVar

from pydantic import TypeAdapter, ValidationError

from wizard.checkpoint import checkpoint
from wizard.model.faults import FileFault, cleaned, system_reason
from wizard.model.text import Text
from wizard.model.units import BY_HAND, MB
from wizard.persistence.faults import (
    OtherVersionFault,
    SaveFault,
    at,
    cut,
    faults_of,
    listed,
    odd_values,
    overlong,
    shown,
)
from wizard.persistence.model_fields import Place
from wizard.persistence.temporary import remove_leftovers, temporary_file
from wizard.persistence.versions import version, version_of

LARGEST_FILE = 50 * MB
_ANYBODY_WRITES = 0o222
_RETRY_SECONDS = (0.05, 0.1, 0.2, 0.4)

T = TypeVar("T")


@dataclass(frozen=True)
class Kind(Generic[T]):
    """A file type: its format identifier and the model it is validated against."""

    format: str
    adapter: TypeAdapter[T]
    shape: Any


def read_document(path: Path, kind: Kind[T], content: bytes | None = None) -> T:
    """Read and validate a file of the given type; pass ``content`` if it has already been read.

    Raises
    ------
    FileFault
        If the file cannot be read, is not JSON, names another format or does not fit the model.
    """
    data = read_json(path, content)
    if not isinstance(data, dict):
        raise FileFault(path, [Text("contains {value}, not an object with named fields", value=shown(data))])
    if (format_fault := _format_fault(data, kind.format)) is not None:
        raise FileFault(path, [format_fault])
    if faults := overlong(data, kind.shape):
        raise FileFault(path, faults)
    try:
        document = kind.adapter.validate_python(data, context=BY_HAND)
    except ValidationError as error:
        raise FileFault(path, faults_of(error, kind.shape, data)) from None
    if odd := odd_values(data, kind.shape):
        raise FileFault(path, cut(list(odd.values())))
    return document


def read_json(path: Path, content: bytes | None = None) -> Any:
    """Parse a JSON file.

    Raises
    ------
    FileFault
        If it cannot be read, is too large, is not JSON, is nested too deeply or has a duplicate key.
    """
    text = _text(path, read_bytes(path) if content is None else content)
    if not text.strip():
        raise FileFault(path, [Text("is empty")])
    repeated: list[_Object] = []

    def to_object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        checkpoint()
        result = _Object(pairs)
        if len(result) < len(pairs):
            seen: set[str] = set()
            result.twice = tuple(key for key, _ in pairs if key in seen or seen.add(key))  # type: ignore[func-returns-value]
            repeated.append(result)
        return result

    try:
        data = json.loads(text, object_pairs_hook=to_object)
    except json.JSONDecodeError as error:
        raise FileFault(path, [_not_json(error)]) from None
    except RecursionError:
        raise FileFault(path, [Text("is nested too deeply")]) from None
    except ValueError:
        raise FileFault(path, [Text("contains a number with too many digits")]) from None
    if repeated:
        raise FileFault(path, cut([at(place, _twice(keys)) for place, keys in _repetitions(data)]))
    return data


class _Object(dict[str, Any]):
    """A JSON object that records its duplicate keys."""

    twice: tuple[str, ...] = ()


def read_bytes(path: Path) -> bytes:
    """Read a file, subject to the size limit.

    Raises
    ------
    FileFault
        If it cannot be read or is too large.
    """
    try:
        with path.open("rb") as file:
            if not stat.S_ISREG(os.fstat(file.fileno()).st_mode):
                raise FileFault(path, [Text("is not a file")])
            content = file.read(LARGEST_FILE + 1)
    except OSError as error:
        raise FileFault(path, [Text("cannot be read: {reason}", reason=system_reason(error))]) from None
    except ValueError:  # a null character in the name
        raise FileFault(path, [Text("is not a valid file name")]) from None
    if len(content) > LARGEST_FILE:
        raise FileFault(path, [Text("is larger than {limit} MB", limit=LARGEST_FILE // MB)])
    return content


def _text(path: Path, content: bytes) -> str:
    try:
        return content.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        line = content.count(b"\n", 0, error.start) + 1
        raise FileFault(
            path, [Text("line {line}: is not UTF-8 text; choose another file, or save this one as UTF-8", line=line)]
        ) from None


def _format_fault(data: dict[str, Any], understood: str) -> Text | None:
    """Check the ``format`` field, so that a wrong version or file type gives one error, not a hundred."""
    if "format" not in data:
        return Text(
            'format: is missing, so this is not a Rackwright file; expected "{understood}"', understood=understood
        )
    if data["format"] == understood:
        return None
    name, _, version = str(data["format"]).rpartition("/")
    known, _, latest = understood.rpartition("/")
    if name == known and version.isdecimal() and int(version[:9]) > int(latest):
        return Text(
            'format: is {found}; this version supports "{understood}"; the file was written by a newer version',
            found=shown(data["format"]),
            understood=understood,
        )
    return Text(
        'format: is {found}; this version supports "{understood}"',
        found=shown(data["format"]),
        understood=understood,
    )


def _not_json(error: json.JSONDecodeError) -> Text:
    return Text(
        "line {line}, column {column}: is not valid JSON: {reason}",
        line=str(error.lineno),
        column=str(error.colno),
        reason=cleaned(error.msg),
    )


def _twice(keys: tuple[str, ...]) -> Text:
    return Text("occurs twice: {keys}", keys=listed(cleaned(key, 40) for key in dict.fromkeys(keys)))


def _repetitions(data: Any) -> Iterator[tuple[Place, tuple[str, ...]]]:
    waiting: list[tuple[Place, Any]] = [((), data)]
    while waiting:
        place, value = waiting.pop()
        if isinstance(value, _Object):
            if value.twice:
                yield place, value.twice
            waiting.extend(((*place, key), inner) for key, inner in value.items())
        elif isinstance(value, list):
            waiting.extend(((*place, number), inner) for number, inner in enumerate(value))


def write_file(
    path: Path,
    content: bytes,
    *,
    keep_previous: bool = True,
    flush: bool = True,
    private: bool = False,
    instead_of: str | None = None,
) -> None:
    """Write a file atomically; the previous one is kept as ``<name>.bak``.

    The new content is flushed to disk before the rename, so a crash or a full disk leaves the old file intact.

    Parameters
    ----------
    path
        The destination; a symbolic link is preserved.
    content
        The complete content of the file.
    keep_previous
        Whether to keep the previous file as a backup.
    flush
        Whether to flush to disk. Turn it off for data that may be lost in a power cut.
    private
        Whether only the owner may read the file.
    instead_of
        The version of the file that may be replaced; by default any version is.

    Raises
    ------
    OtherVersionFault
        If the existing file is not at ``expected_version``; it is unchanged.
    SaveFault
        If it could not be written; the old file is unchanged.
    """
    try:
        target = path.resolve()
        mode = _mode_of(target, path)
        with ExitStack() as made:
            fresh = made.enter_context(temporary_file(target, content, mode, private=private, flush=flush))
            if mode is not None and (keep_previous or instead_of is not None):
                previous = target.read_bytes()
                if keep_previous:
                    backup = target.with_name(f"{target.name}.bak")
                    copy = made.enter_context(temporary_file(backup, previous, mode, private=private))
                # Check the version again just before the rename, since the writes above may have been slow.
                if instead_of is not None and not version(previous) == version_of(target) == instead_of:
                    raise OtherVersionFault(path)
                if keep_previous:
                    replace_file(copy, backup)
            replace_file(fresh, target)
    except OSError as error:
        raise SaveFault(path, system_reason(error)) from error
    except ValueError as error:  # a null character in the name
        raise SaveFault(path, str(error)) from error
    if flush:
        flush_folder(target.parent)
    remove_leftovers(target.parent)


def write_files(contents: Mapping[Path, bytes], *, private: bool = False) -> None:
    """Write several files, all or none: each is flushed to disk before the first is renamed into place.

    Raises
    ------
    SaveFault
        If one could not be written; the old files are unchanged.
    """
    path = next(iter(contents))
    try:
        with ExitStack() as made:
            staged = {}
            for path, content in contents.items():
                path.parent.mkdir(parents=True, exist_ok=True)
                previous = _stage_copy(made, path)
                staged[path] = made.enter_context(temporary_file(path, content, private=private)), previous
            with ExitStack() as rollback:
                for path, (new, previous) in staged.items():
                    replace_file(new, path)
                    rollback.callback(_restore, path, previous)
                rollback.pop_all()
        for folder in {path.parent for path in contents}:
            flush_folder(folder)
            remove_leftovers(folder)
    except OSError as error:
        raise SaveFault(path, system_reason(error)) from error
    except ValueError as error:  # a null character in the name
        raise SaveFault(path, str(error)) from error


def replace_file(new: Path, target: Path) -> None:
    """Rename a file over another, retrying briefly: Windows refuses while a virus scanner has either open.

    Raises
    ------
    SaveFault
        If the target stays locked, like a workbook that is open in Excel.
    """
    for pause in _RETRY_SECONDS:
        with suppress(PermissionError):
            new.replace(target)
            return
        time.sleep(pause)
    try:
        new.replace(target)
    except PermissionError as error:
        raise SaveFault(target, Text("access was denied; if it is open in another program, close it there")) from error


def _stage_copy(made: ExitStack, path: Path) -> Path | None:
    """Return a temporary copy of a file with its mode and times, or None if there is no file."""
    mode = _mode_of(path, path)
    if mode is None:
        return None
    status = path.stat()
    copy = made.enter_context(temporary_file(path, path.read_bytes(), mode, flush=False))
    with suppress(OSError):
        os.utime(copy, ns=(status.st_atime_ns, status.st_mtime_ns))
    return copy


def _restore(path: Path, previous: Path | None) -> None:
    if previous is None:
        path.unlink()
    else:
        replace_file(previous, path)


def _mode_of(target: Path, path: Path) -> int | None:
    """Return the mode of the file that will be replaced, or None where there is none.

    Raises
    ------
    SaveFault
        If it may not be replaced.
    """
    if not target.exists():
        return None
    if target.is_dir():
        raise SaveFault(path, Text("it is a folder"))
    mode = stat.S_IMODE(target.stat().st_mode)
    if not mode & _ANYBODY_WRITES:
        raise SaveFault(path, Text("it is read-only"))
    return mode


def flush_folder(folder: Path) -> None:
    """Flush a folder's directory entries to disk."""
    # The file is already complete. Windows and some file systems cannot flush a folder, which is not an error.
    with suppress(OSError):
        handle = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)
