"""The log: what a report says is found again, and the file stays small."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from wizard.persistence.log import MAX_LOG_BYTES, log_path, write_log
from wizard.persistence.settings import FOLDER_VARIABLE


@pytest.fixture(autouse=True)
def _own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path / "own"))


def test_entries_follow_each_other_and_the_oldest_go() -> None:
    # A file is full with the third entry.
    for number in range(9):
        write_log(f"{number} " + "x" * (MAX_LOG_BYTES // 3))
    now = log_path().read_text(encoding="utf-8")
    before = log_path().with_name("rackwright.old.log").read_text(encoding="utf-8")
    assert [line.split()[3] for line in (before + now).splitlines()] == ["3", "4", "5", "6", "7", "8"]
    assert len(list(log_path().parent.iterdir())) == 2


def test_a_log_that_cannot_be_written_stops_nobody() -> None:
    log_path().mkdir(parents=True)
    write_log("lost")
    assert log_path().is_dir()


def test_a_crash_of_native_code_says_where_the_program_was() -> None:
    write_log("begun")
    code = "import ctypes; from wizard.persistence.log import enable_crash_log; enable_crash_log(); ctypes.string_at(0)"
    assert subprocess.run([sys.executable, "-c", code], capture_output=True, check=False).returncode != 0
    said = log_path().read_text(encoding="utf-8")
    assert said.count("begun") == 1
    assert "Segmentation fault" in said
