"""Preview of the PDF pages, generated and rendered on a worker thread once the user stops typing."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from PySide6.QtCore import QSize, Qt, QTimer
from PySide6.QtGui import QImage, QPixmap
from PySide6.QtWidgets import QFrame, QHBoxLayout, QLabel, QVBoxLayout, QWidget

from wizard.ui.runtime.pdfium import page_images
from wizard.ui.runtime.scheduler import Steps, Turns
from wizard.ui.runtime.worker import Answer, Worker
from wizard.ui.state.services import fault_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import button, clear, label, seen_once, there
from wizard.ui.widgets.scroll import ScrollArea

Write = Callable[[], bytes]
_WIDTH: Final = 340
_TOP: Final = 20
"""Margin above the heading, which lines up with the title of the adjacent page [px]."""
_SHARE, _ROUNDED, _LEAST, _MOST = 5, 20, 260, 400
"""Page width: fraction of the window, step and limits [px]. Steps avoid re-rendering for every pixel."""
_QUIET_MS: Final = 700
_STEP: Final = 1.25
_SMALLEST, _LARGEST = 0.5, 3.0
_AT_ONCE: Final = 10
"""Number of pages added per event-loop step."""


class Preview(QWidget):
    """A scrolling column of rendered PDF pages, shown beside the offer page."""

    def __init__(self, session: Session, worker: Worker | None = None, width: int = _WIDTH, top: int = _TOP) -> None:
        super().__init__()
        self._take(width)
        self.setObjectName("preview")
        self._write: Write | None = None
        self._content: bytes | None = None
        self.zoom = 1.0
        self._at = 0
        """Scroll position at the time the pages were cleared."""
        # The worker lives as long as the session, because rendering may still be running when the window is rebuilt.
        self._worker = worker or session.pages_worker
        self._worker.answered.connect(self._on_answered)
        self._session = session
        self._turns = Turns(self)
        self._timer = QTimer(self, singleShot=True, interval=_QUIET_MS)
        self._timer.timeout.connect(self._begin)
        column = QVBoxLayout(self)
        column.setContentsMargins(8, top, 8, 8)
        column.addLayout(self._head())
        self.area = ScrollArea()
        self.area.setWidgetResizable(True)
        self.area.setFrameShape(QFrame.Shape.NoFrame)
        self.area.setAccessibleName(tr("PDF pages"))
        self.area.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        inner = QWidget()
        inner.setObjectName("page")
        self._pages = QVBoxLayout(inner)
        self._pages.setContentsMargins(0, 0, 0, 0)
        self._pages.setSpacing(12)
        self.area.setWidget(inner)
        column.addWidget(self.area, 1)

    def _take(self, width: int) -> None:
        self._width = width
        self.setFixedWidth(width + 36)

    def fit(self, window_width: int) -> None:
        """Size the preview as a fraction of the window width, leaving room for the editing page."""
        width = min(max(window_width // _SHARE // _ROUNDED * _ROUNDED, _LEAST), _MOST)
        if width != self._width:
            self._take(width)
            if self._content is not None and not self._timer.isActive():
                self._begin(again=True)

    def _head(self) -> QHBoxLayout:
        row = QHBoxLayout()
        row.addWidget(label(tr("Preview"), "heading"))
        self.status = label(tr("The pages appear here."), "caption", wrap=True)
        self.status.setObjectName("preview-status")
        row.addWidget(self.status, 1)
        for text, name, words, factor in (
            ("−", "preview-smaller", tr("Zoom out"), 1 / _STEP),
            ("+", "preview-larger", tr("Zoom in"), _STEP),
        ):
            made = button(text, "flat", name=name, hint=words)
            made.setAccessibleName(words)
            made.setProperty("factor", factor)
            made.clicked.connect(self._on_zoom)
            row.addWidget(made)
        return row

    @property
    def busy(self) -> bool:
        """Whether an update of the pages is pending."""
        return self._timer.isActive() or self._worker.busy or self._turns.busy

    def show_document(self, write: Write | None) -> None:
        """Preview the PDF returned by ``generate_pdf`` after a debounce delay; None clears the preview.

        The old pages are removed immediately, because they are out of date and may belong to another customer.
        """
        self._write, self._content = write, None
        self._timer.stop()
        self._worker.cancel()
        self._turns.stop()
        if self._pages.count():
            self._at = self.area.verticalScrollBar().value()
            clear(self._pages)
        if write is None:
            self._at = 0
            self.status.setText(tr("The pages appear here."))
            return
        self.status.setText(tr("Rendering pages …"))
        self._timer.start()

    def _begin(self, *, again: bool = False) -> None:
        write, content = self._write, self._content if again else None
        if write is None:
            return
        width = self._width * self.zoom * self.devicePixelRatioF()

        def work() -> tuple[bytes, list[QImage]]:
            made = content if content is not None else write()
            return made, page_images(made, width)

        self._worker.ask(work)

    def _on_answered(self, answer: Answer) -> None:
        if answer.report is not None:
            self.status.setText(tr("The pages cannot be rendered."))
            self._session.bug_found.emit(answer.report)
        elif answer.fault is not None:
            self.status.setText(" ".join(fault_lines(answer.fault, i18n.current())))
        elif self._write is not None:
            self._content, images = answer.value
            self._turns.run(self._showing(images))

    def _showing(self, images: list[QImage]) -> Steps:
        """Replace the displayed pages, a few per event-loop step."""
        at = self.area.verticalScrollBar().value() if self._pages.count() else self._at
        with seen_once(there(self.area.widget())):
            clear(self._pages)
            for number, image in enumerate(images, start=1):
                page = self._page(image)
                page.setAccessibleName(tr("Page {n} of {count}", n=number, count=len(images)))
                self._pages.addWidget(page)
                if number % _AT_ONCE == 0:
                    yield
            self._pages.addStretch(1)
            # The last pages added become visible in the next step.
            yield
        self.status.setText(tr("{n:page|pages}", n=len(images)))
        self.area.verticalScrollBar().setValue(at)

    def _page(self, image: QImage) -> QLabel:
        ratio = self.devicePixelRatioF()
        image.setDevicePixelRatio(ratio)
        page = QLabel()
        page.setObjectName("preview-page")
        page.setPixmap(QPixmap.fromImage(image))
        page.setFixedSize(QSize(round(image.width() / ratio), round(image.height() / ratio)))
        return page

    def _on_zoom(self) -> None:
        sender = self.sender()
        if sender is not None:
            self.zoom = min(max(self.zoom * float(sender.property("factor")), _SMALLEST), _LARGEST)
            self._begin(again=True)
