"""A program that ends with cells of its own on the clipboard ends well."""

import subprocess
import sys

COPIES = """
from PySide6.QtWidgets import QApplication
from wizard.ui.widgets.tables.copying import CopySource, create_cells_mime_data
application = QApplication([])
application.clipboard().setMimeData(create_cells_mime_data("a", CopySource("table", ("column",), False)))
"""


def test_the_program_ends_well_after_cells_were_copied() -> None:
    assert subprocess.run([sys.executable, "-c", COPIES], check=False).returncode == 0
