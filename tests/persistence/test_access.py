"""A save keeps a file's permissions, gives nobody more, and works where there are none."""

import os
import shutil
import stat
import struct
import tempfile
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.support.shares import remove_permission_support
from wizard.persistence.faults import SaveFault
from wizard.persistence.files import write_file, write_files
from wizard.persistence.reproducible import write_reproducible

pytestmark = pytest.mark.posix

ANNA, BEN, CARL = 60_001, 60_002, 60_003
SALES = 60_010
NOBODY = 0xFFFFFFFF
OWNER, USER, GROUP, MASK, OTHERS = 0x01, 0x02, 0x04, 0x10, 0x20
SAVES = {
    "project": lambda path: write_file(path, b"new"),
    "branding": lambda path: write_files({path: b"new"}),
    "document": lambda path: write_reproducible({path: b"new"}, None),
}
each_save = pytest.mark.parametrize("save", SAVES.values(), ids=SAVES)


@pytest.fixture
def shared():
    """Return a file in a folder that everybody may write to."""
    folder = Path(tempfile.mkdtemp())
    folder.chmod(0o777)
    (folder / "deal").write_bytes(b"old")
    yield folder / "deal"
    shutil.rmtree(folder)


def give_to(path, user, group, mode):
    if os.geteuid() != 0:
        pytest.skip("needs root to act as several users")
    os.chown(path, user, group)
    path.chmod(mode)


@contextmanager
def acting_as(user, *groups):
    own_groups = os.getgroups()
    own_group = os.getegid()
    os.setgroups(groups)
    os.setegid(user)
    os.seteuid(user)
    try:
        yield
    finally:
        os.seteuid(0)
        os.setegid(own_group)
        os.setgroups(own_groups)


def rights_of(path, user, *groups):
    """Ask the kernel what a user may do."""
    with acting_as(user, *groups):
        flags = {"r": os.R_OK, "w": os.W_OK}
        return "".join(letter for letter, flag in flags.items() if os.access(path, flag, effective_ids=True))


def share_with(path, user, kind="access"):
    """Do what ``chmod 600`` and ``setfacl -m u:USER:rw`` do."""
    entries = [(OWNER, 6, NOBODY), (USER, 6, user), (GROUP, 0, NOBODY), (MASK, 6, NOBODY), (OTHERS, 0, NOBODY)]
    stored = struct.pack("<I", 2) + b"".join(struct.pack("<HHI", *entry) for entry in entries)
    try:
        os.setxattr(path, f"system.posix_acl_{kind}", stored)
    except AttributeError, OSError:
        pytest.skip("needs a file system with access lists")


@each_save
def test_a_file_is_saved_again_where_permissions_cannot_be_set(shared, monkeypatch, save):
    mode = shared.stat().st_mode
    remove_permission_support(monkeypatch)
    save(shared)
    assert (shared.read_bytes(), shared.stat().st_mode) == (b"new", mode)


@each_save
@pytest.mark.parametrize("mode", [0o600, 0o640, 0o666])
def test_the_file_and_its_copy_keep_the_mode(shared, save, mode):
    shared.chmod(mode)
    save(shared)
    assert {stat.S_IMODE(path.stat().st_mode) for path in shared.parent.iterdir()} == {mode}


@each_save
def test_a_colleagues_save_keeps_the_group(shared, save):
    give_to(shared, ANNA, SALES, 0o660)
    with acting_as(BEN, SALES):
        save(shared)
    for path in shared.parent.iterdir():
        assert (rights_of(path, ANNA, SALES), rights_of(path, CARL, BEN)) == ("rw", "")


@each_save
@pytest.mark.parametrize("saver", [ANNA, BEN])
def test_an_access_list_admits_the_same_people_after_a_save(shared, save, saver):
    give_to(shared, ANNA, SALES, 0o600)
    share_with(shared, BEN)
    with acting_as(saver, SALES):
        save(shared)
    for path in shared.parent.iterdir():
        assert [rights_of(path, user, SALES) for user in (ANNA, BEN, CARL)] == ["rw", "rw", ""]


@each_save
def test_the_folders_access_list_adds_nobody(shared, save):
    give_to(shared, ANNA, SALES, 0o660)
    share_with(shared.parent, CARL, "default")
    with acting_as(ANNA, SALES):
        save(shared)
    assert (rights_of(shared, BEN, SALES), rights_of(shared, CARL)) == ("rw", "")


@pytest.mark.parametrize(("mode", "new_mode"), [(0o660, 0o600), (0o664, 0o644), (0o604, 0o600)])
def test_a_group_that_cannot_be_kept_passes_its_rights_to_no_other(shared, mode, new_mode):
    give_to(shared, ANNA, SALES, mode)
    with acting_as(ANNA):
        write_file(shared, b"new")
    assert (shared.stat().st_gid, stat.S_IMODE(shared.stat().st_mode)) == (ANNA, new_mode)


@each_save
def test_a_colleague_who_may_only_read_cannot_replace_the_file(shared, save):
    give_to(shared, ANNA, SALES, 0o640)
    with acting_as(BEN, SALES), pytest.raises(SaveFault, match="no permission to change it"):
        save(shared)
    assert [path.read_bytes() for path in shared.parent.iterdir()] == [b"old"]
