"""The window asks about a sheet of disks whose name no format knows."""

import pytest

from tests.support.inventory import books
from tests.support.ui.dropping import drop_files
from tests.support.ui.list_review import is_review_dialog_open
from wizard.app import build_services
from wizard.ui.files.list_dialog import ImportReviewDialog


@pytest.mark.slow
def test_dropped_workbook_asks_what_its_sheet_of_disks_lists(open_window, tmp_path):
    sheets = {
        "vInfo": [
            ["VM Name", "State", "CPU Count", "Memory Startup (MB)", "Disk (GB)"],
            ["web", "Running", 2, 4096, 50],
        ],
        "vDisks": [["VM Name", "Disk Name", "Max Size (GB)"], ["web", "web.vhdx", 127]],
    }
    person = open_window(build_services())
    drop_files(person, books.write_workbook(tmp_path / "export.xlsx", sheets))
    person.wait()
    assert is_review_dialog_open(person)
    (question,) = person.window.findChild(ImportReviewDialog).machines.open_questions
    assert "“vDisks” has disks of" in str(question.text)
