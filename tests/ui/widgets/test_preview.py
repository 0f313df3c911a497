"""The PDF preview never shows pages of another offer and renders on one thread at a time."""

from __future__ import annotations

import sys
from pathlib import Path
from threading import Barrier, Event, Thread
from time import sleep
from types import SimpleNamespace
from typing import Any

import pytest
from PySide6.QtWidgets import QLabel, QVBoxLayout, QWidget
from pytestqt.qtbot import QtBot

from tests.support.ui import fakes
from tests.support.ui.at_offer import open_documents
from tests.support.ui.person import Person
from wizard.flow.steps import new_project
from wizard.ui.state.session import Session
from wizard.ui.widgets.graphics.preview import PdfPreview, render_page_images


class _FakePdfium:
    """Fake pypdfium2 module that counts the threads using it concurrently."""

    def __init__(self) -> None:
        self.inside = self.most = self.closed = 0

    def _work(self) -> None:
        self.inside += 1
        self.most = max(self.most, self.inside)
        sleep(0.002)
        self.inside -= 1

    def close(self) -> None:
        self._work()
        self.closed += 1

    def PdfDocument(self, content: bytes) -> Any:
        self._work()
        return self

    def __len__(self) -> int:
        return 2

    def __getitem__(self, number: int) -> Any:
        if number > 1:
            raise IndexError
        return SimpleNamespace(get_width=lambda: 100.0, render=self._render, close=self.close)

    def _render(self, **_: object) -> Any:
        self._work()
        return SimpleNamespace(buffer=bytearray(4), width=1, height=1, stride=4, close=self.close)


def test_two_threads_never_render_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    library = _FakePdfium()
    barrier = Barrier(4)
    monkeypatch.setitem(sys.modules, "pypdfium2", library)

    def render_pages() -> None:
        barrier.wait()
        render_page_images(b"", 10)

    threads = [Thread(target=render_pages) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert library.most == 1
    assert library.closed == 4 * (1 + 2 * 2), "what is left open would be closed by whichever thread collects it"


def test_pypdfium2_is_imported_by_one_module_per_process() -> None:
    importers = [
        path for path in Path("wizard").rglob("*.py") if "import pypdfium2" in path.read_text(encoding="utf-8")
    ]
    assert sorted(importers) == [Path("wizard/documents/pdfium.py"), Path("wizard/tables/files/pdf_text.py")]


def _visible_pages(preview: PdfPreview) -> list[QLabel]:
    return [page for page in preview.findChildren(QLabel, "preview-page") if page.isVisible()]


@pytest.mark.slow
def test_old_pages_are_removed_before_new_ones_are_rendered(qtbot: QtBot) -> None:
    preview = PdfPreview(Session(fakes.services()))
    qtbot.addWidget(preview)
    preview.show()
    content = fakes.write_pdf(None, None, None)  # type: ignore[arg-type]
    preview.show_document(lambda: content)
    qtbot.waitUntil(lambda: len(_visible_pages(preview)) == 2 and not preview.busy, timeout=10_000)
    preview.show_document(lambda: content)
    assert not _visible_pages(preview)
    assert preview.busy
    qtbot.waitUntil(lambda: len(_visible_pages(preview)) == 2 and not preview.busy, timeout=10_000)


@pytest.mark.slow
def test_pages_that_arrive_while_the_preview_is_hidden_keep_their_height(qtbot: QtBot) -> None:
    preview = PdfPreview(Session(fakes.services()))
    window = QWidget()
    qtbot.addWidget(window)
    QVBoxLayout(window).addWidget(preview)
    window.setFixedSize(400, 300)
    window.show()
    content = fakes.write_pdf(None, None, None)  # type: ignore[arg-type]
    preview.show_document(lambda: content)
    qtbot.wait(50)
    window.hide()
    qtbot.waitUntil(lambda: not preview.busy, timeout=10_000)
    qtbot.wait(50)
    window.show()
    qtbot.wait(50)
    first, second = _visible_pages(preview)
    assert second.y() >= first.y() + first.height()
    assert preview.scroll_area.verticalScrollBar().maximum() > 0


@pytest.mark.slow
def test_late_pages_of_a_previous_offer_are_discarded(qtbot: QtBot) -> None:
    preview = PdfPreview(Session(fakes.services()))
    qtbot.addWidget(preview)
    preview.show()
    content = fakes.write_pdf(None, None, None)  # type: ignore[arg-type]
    started = Event()
    release = Event()

    def slow_document() -> bytes:
        started.set()
        release.wait(5)
        return content

    preview.show_document(slow_document)
    qtbot.waitUntil(started.is_set, timeout=5_000)
    preview.show_document(lambda: content)
    release.set()
    qtbot.wait(200)
    assert not _visible_pages(preview), "they are those of the offer before"


@pytest.mark.slow
def test_opening_a_project_clears_the_state_of_the_previous_one(person: Person, tmp_path: Path) -> None:
    """Its pages, chosen topology, filter, export folder and tender are cleared immediately."""
    documents = open_documents(person)
    person.qtbot.waitUntil(lambda: bool(_visible_pages(documents.preview)), timeout=60_000)
    person.session.tender.requirements_path = tmp_path / "tender.csv"
    person.window.exports._send_folder = tmp_path
    person.session.open(new_project("en"), None)
    assert not _visible_pages(documents.preview)
    assert person.session.tender.requirements_path is None
    assert person.window.exports.send_folder is None
    person.rest()
    text = person.words()
    assert "Gemischtwaren" not in text
    assert "16,3" not in text
