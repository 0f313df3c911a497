"""The application exits cleanly while its copied cells are still on the clipboard."""

import subprocess
import sys

import pytest

COPY_SCRIPT = """
from PySide6.QtWidgets import QApplication
from wizard.ui.widgets.tables.copying import CopySource, create_cells_mime_data
application = QApplication([])
application.clipboard().setMimeData(create_cells_mime_data("a", CopySource("table", ("column",), False)))
"""


@pytest.mark.slow
def test_the_application_exits_cleanly_after_copying_cells() -> None:
    assert subprocess.run([sys.executable, "-c", COPY_SCRIPT], check=False).returncode == 0
