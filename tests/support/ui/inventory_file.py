"""An inventory file to drop on the window."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.inventory.books import VINFO_HEADER, guest_row, write_workbook


@pytest.fixture
def inventory(tmp_path: Path) -> Path:
    rows = [guest_row(f"app{n:02}", 4, 16384, 102400) for n in range(30)]
    rows += [guest_row(f"db{n}", 8, 65536, 512000) for n in range(4)]
    template = [*guest_row("golden")[:2], True, *guest_row("golden")[3:]]
    return write_workbook(tmp_path / "RVTools_export.xlsx", {"vInfo": [VINFO_HEADER, *rows, template]})
