"""Write documents that can be regenerated, preserving the files that they replace."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Final

from wizard.model.values.faults import describe_os_error
from wizard.paths import check_path
from wizard.persistence.faults import SaveFault
from wizard.persistence.files import write_files
from wizard.persistence.versions import BACKUP_SUFFIX, back_up_version, content_version

_NS_PER_SECOND: Final = 10**9
_MICROSECONDS_PER_SECOND: Final = 10**6


def write_reproducible(
    contents: Mapping[Path, bytes], archive_folder: Path | None, *, replace_unedited: bool = False
) -> None:
    """Write several documents, all or none.

    An existing file with other content is first kept under a new name, in ``archive_folder`` or next to it. With
    ``replace_unedited``, that happens only if it was edited after it had been written.

    Raises
    ------
    SaveFault
        If one could not be written; the old files are unchanged.
    """
    with ExitStack() as undo:
        for path, content in contents.items():
            try:
                is_present = check_path(path).is_file
                if is_present and not (replace_unedited and _is_unmodified(path)) and path.read_bytes() != content:
                    earlier = set((archive_folder or path.parent).glob(f"*{BACKUP_SUFFIX}"))
                    if (kept := back_up_version(path, BACKUP_SUFFIX, archive_folder)) and kept not in earlier:
                        undo.callback(kept.unlink, missing_ok=True)
            except OSError as error:
                raise SaveFault(path, describe_os_error(error)) from error
        write_files(contents)
        undo.pop_all()
    for path, content in contents.items():
        with suppress(OSError):  # without the marker, the file is merely kept unnecessarily
            second = path.stat().st_mtime_ns // _NS_PER_SECOND
            os.utime(path, ns=(second * _NS_PER_SECOND, second * _NS_PER_SECOND + _mtime_marker(content)))


def retire_files(paths: Iterable[Path], archive_folder: Path) -> None:
    """Move documents that no longer belong to a set into ``archive_folder``, under the names of earlier versions.

    Raises
    ------
    SaveFault
        If one could not be moved.
    """
    for path in paths:
        try:
            back_up_version(path, BACKUP_SUFFIX, archive_folder)
            path.unlink()
        except OSError as error:
            raise SaveFault(path, describe_os_error(error)) from error


@contextmanager
def watch_kept_files(folder: Path, subfolders: Sequence[str] = ("",)) -> Iterator[list[Path]]:
    """Return a list that, after the block, has the files that were kept in a folder or these subfolders meanwhile."""

    def kept_files() -> set[Path]:
        return {path for subfolder in subfolders for path in folder.glob(f"{subfolder}*{BACKUP_SUFFIX}")}

    before = kept_files()
    kept = list[Path]()
    yield kept
    kept += sorted(kept_files() - before)


def _is_unmodified(path: Path) -> bool:
    """Whether a file is unchanged since this module wrote it.

    The sub-second part of its modification time is derived from its content. No list of files is needed, and a file
    saved by another program no longer matches.
    """
    return path.stat().st_mtime_ns % _NS_PER_SECOND // 1000 == _mtime_marker(path.read_bytes()) // 1000


def _mtime_marker(content: bytes) -> int:
    return int(content_version(content)[:12], 16) % _MICROSECONDS_PER_SECOND * 1000
