"""On Windows, Office denies reading and replacing a file that it holds open."""

import errno
from pathlib import Path

import pytest

from wizard.inventory.read_inventory import import_files
from wizard.model.values.faults import FileFault
from wizard.persistence.faults import SaveFault
from wizard.persistence.files import read_bytes, write_files

ADVICE = "open in Excel, Word or another program, close it there, and otherwise check your permissions"


@pytest.fixture
def held_file(tmp_path, monkeypatch):
    path = tmp_path / "vms.xlsx"
    path.write_bytes(b"old")
    open_file = Path.open

    def open_unless_held(other, *arguments, **options):
        if other == path:
            raise PermissionError(errno.EACCES, "Permission denied", str(path))
        return open_file(other, *arguments, **options)

    monkeypatch.setattr(Path, "open", open_unless_held)
    return path


@pytest.mark.parametrize("read", [read_bytes, lambda path: import_files([path])])
def test_reading_advises_to_close_it(held_file, read):
    with pytest.raises(FileFault, match=ADVICE):
        read(held_file)


def test_saving_advises_to_close_it(held_file):
    with pytest.raises(SaveFault, match=ADVICE):
        write_files({held_file: b"new"})
