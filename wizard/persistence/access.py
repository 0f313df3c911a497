"""Who may use a file, and how the file that replaces it gets the same permissions."""

from __future__ import annotations

import os
import stat
import struct
import sys
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final, NamedTuple

OWNER_ONLY: Final = 0o600

# Linux stores a POSIX access list as a version number followed by its entries; see linux/posix_acl_xattr.h.
_LIST_ATTRIBUTE: Final = "system.posix_acl_access"
_LIST_HEADER: Final = struct.pack("<I", 2)
_ENTRY_FORMAT: Final = "<HHI"
_OWNER: Final = 0x01
_NAMED_USER: Final = 0x02
_OWNING_GROUP: Final = 0x04
_NAMED_GROUP: Final = 0x08
_MASK: Final = 0x10
_OTHERS: Final = 0x20
_GROUP_SHIFT: Final = 3
_UNCHANGED: Final = -1


class _Entry(NamedTuple):
    tag: int
    rights: int
    account: int


@dataclass(frozen=True, slots=True)
class FileAccess:
    """A file's mode, owner, group and access list."""

    mode: int
    owner: int
    group: int
    entries: tuple[_Entry, ...] = ()

    def for_owner_only(self) -> FileAccess:
        """Return these permissions without those of anyone but the owner."""
        return replace(self, mode=self.mode & OWNER_ONLY, entries=())


def read_access(path: Path) -> FileAccess:
    """Return who may use a file.

    Raises
    ------
    OSError
        If the file cannot be examined.
    """
    status = path.stat()
    return FileAccess(stat.S_IMODE(status.st_mode), status.st_uid, status.st_gid, _read_entries(path))


def may_write(path: Path) -> bool:
    """Whether the user may change a file. Renaming another file over it would need only the folder's permission."""
    return os.access(path, os.W_OK, effective_ids=os.access in os.supports_effective_ids)


def grant_access(handle: int, access: FileAccess) -> int | None:
    """Give a new, owner-only file these permissions, as far as the user and the file system can set them.

    Nobody gets more than ``access`` allowed them. On Windows, a new file has the permissions of its folder.

    Returns
    -------
    int or None
        If the file system cannot change a mode, the one with which the file should be created instead.
    """
    if sys.platform == "win32":
        return None
    created_group = os.fstat(handle).st_gid
    # Only root may give a file away, but everyone may pass it to a group of their own.
    for owner, group in ((_UNCHANGED, access.group), (access.owner, _UNCHANGED)):
        with suppress(OSError):
            os.fchown(handle, owner, group)
    status = os.fstat(handle)
    if status.st_gid != access.group:
        access = _for_another_group(access)
    if status.st_uid != access.owner and access.entries:
        access = _with_former_owner(access)
    try:
        if access.entries:
            _write_entries(handle, access.entries)  # This also sets the mode.
            return None
        _remove_inherited_entries(handle)
    except OSError:  # Without the right list, no mode but the owner's is safe.
        return None
    try:
        os.fchmod(handle, access.mode)
    except OSError:  # such as on a share that GNOME's file manager has opened
        needs_other_mode = stat.S_IMODE(status.st_mode) == OWNER_ONLY and access.mode != OWNER_ONLY
        if needs_other_mode:
            # A new file may not get the old one's group either.
            return access.mode if status.st_gid == created_group else _for_another_group(access).mode
    return None


def _for_another_group(access: FileAccess) -> FileAccess:
    """Limit the group and all others to what both were allowed, because people move between the two."""
    shared = (access.mode >> _GROUP_SHIFT) & access.mode & stat.S_IRWXO
    for entry in access.entries:
        if entry.tag in (_OWNING_GROUP, _NAMED_GROUP):
            shared &= entry.rights
    mode = (access.mode & stat.S_IRWXU) | (shared << _GROUP_SHIFT) | shared
    entries = tuple(
        entry._replace(rights=shared) if entry.tag in (_OWNING_GROUP, _OTHERS) else entry for entry in access.entries
    )
    return replace(access, mode=mode, entries=entries)


def _with_former_owner(access: FileAccess) -> FileAccess:
    """Name the former owner in the access list, who would otherwise be locked out by a colleague's save."""
    rights = next(entry.rights for entry in access.entries if entry.tag == _OWNER)
    others = [entry for entry in access.entries if (entry.tag, entry.account) != (_NAMED_USER, access.owner)]
    entries = sorted([*others, _Entry(_NAMED_USER, rights, access.owner)], key=lambda entry: (entry.tag, entry.account))
    return replace(access, entries=tuple(entries))


def _read_entries(file: Path | int) -> tuple[_Entry, ...]:
    if sys.platform != "linux":
        return ()
    try:
        stored = os.getxattr(file, _LIST_ATTRIBUTE)
    except OSError:  # The file has no list, or its file system has none at all.
        return ()
    entries = tuple(map(_Entry._make, struct.iter_unpack(_ENTRY_FORMAT, stored[len(_LIST_HEADER) :])))
    # A list without a mask only repeats the mode.
    return entries if any(entry.tag == _MASK for entry in entries) else ()


def _write_entries(handle: int, entries: tuple[_Entry, ...]) -> None:
    stored = b"".join(struct.pack(_ENTRY_FORMAT, *entry) for entry in entries)
    os.setxattr(handle, _LIST_ATTRIBUTE, _LIST_HEADER + stored)


def _remove_inherited_entries(handle: int) -> None:
    """Remove the list that a new file gets from its folder, which may name people whom the old file did not."""
    if _read_entries(handle):
        os.removexattr(handle, _LIST_ATTRIBUTE)
