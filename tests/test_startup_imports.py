"""A start is quick as long as it reads no more than it needs: each of these modules costs a part of it."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[1]
SIZED = "templates/examples/small-company-ha.json"
WINDOW = {"PySide6", "shiboken6", "wizard.ui", "wizard.app"}
READERS = {"openpyxl", "python_calamine", "wizard.importers"}
WRITERS = {"reportlab", "pikepdf", "xlsxwriter", "docx", "PIL", "wizard.documents.pdf", "wizard.documents.workbook"}
RARE = {
    "jinja2",
    "cryptography",
    "pyhanko",
    "wizard.engine.explore",
    "wizard.flow.results.exploring",
    "multiprocessing",
}
"""Brands, signatures, what other answers would change, and the second process of the window."""
_READ = """
import sys
from wizard.cli import main
status = main(sys.argv[1:])
print(*sys.modules, sep="\\n", file=sys.stderr)
sys.exit(status)
"""

_PAGE = """
import os, sys
from wizard.cli import main
from wizard.ui.widgets.graphics.drawing import Pictogram
def drawn(picture, event):
    print(*sys.modules, sep="\\n", file=sys.stderr, flush=True)
    os._exit(0)
Pictogram.paintEvent = drawn
main([])
"""
"""The program ends when the picture of the first example is drawn."""
MODELS = {"pydantic", "pydantic_core", "wizard.engine", "wizard.ui.shell.workbench"}
MOST_FOR_THE_PAGE = 50
"""Modules of the program, without packages; it has more than 500."""


@pytest.mark.parametrize(
    ("words", "needless"),
    [
        (["size", SIZED], WINDOW | READERS | WRITERS | RARE),
        (["quote", SIZED, "--out", "{out}"], WINDOW | READERS | RARE),
        (["capacity", "templates/layouts/three-hosts-ceph.json"], WINDOW | READERS | WRITERS | RARE),
        (["examples"], WINDOW | READERS | WRITERS | RARE | {"wizard.engine"}),
    ],
    ids=lambda value: value[0] if isinstance(value, list) else "",
)
def test_a_command_reads_only_what_it_needs(words: list[str], needless: set[str], tmp_path: Path) -> None:
    said = [word.format(out=tmp_path / "offer") for word in words]
    assert not modules_of(_READ, tmp_path, *said) & needless


def test_the_start_page_stands_before_the_rest_is_read(tmp_path: Path) -> None:
    settings = {"language": "de", "theme": "dark", "recent": [str(ROOT / SIZED)]}
    (tmp_path / "settings.json").write_text(json.dumps(settings), encoding="utf-8")
    read = modules_of(_PAGE, tmp_path)
    assert not read & (READERS | WRITERS | RARE | MODELS)
    own = sorted(name for name in read if name.startswith("wizard") and not ROOT.joinpath(*name.split(".")).is_dir())
    assert len(own) <= MOST_FOR_THE_PAGE, own


def modules_of(code: str, settings: Path, *words: str) -> set[str]:
    """Return what a program has read that writes it on standard error."""
    environment = os.environ | {"RACKWRIGHT_CONFIG": str(settings), "PYTHONPATH": str(ROOT)}
    command = [sys.executable, "-c", code, *words]
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=True)
    read = set(done.stderr.split())
    assert "wizard" in read
    return read
