"""Preview of the PDF pages, generated and rendered on a worker thread once the user stops typing."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from PySide6.QtCore import QSize, Qt, QTimer
from PySide6.QtGui import QImage, QPixmap
from PySide6.QtWidgets import QFormLayout, QFrame, QHBoxLayout, QLabel, QVBoxLayout, QWidget

from wizard.ui.runtime.pdfium import render_page_images
from wizard.ui.runtime.scheduler import StepScheduler, WorkSteps
from wizard.ui.runtime.worker import WorkResult
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import clear_layout, create_button, create_label, not_none, suspend_layout_and_painting
from wizard.ui.widgets.scroll import ScrollArea

PreviewGenerator = Callable[[], bytes | tuple[str, ...]]
"""Returns a PDF, or the titles of slides."""
_DEFAULT_PAGE_WIDTH: Final = 340
_FRAME_WIDTH: Final = 36
"""What the margins and the scroll bar add to the width of a page [px]."""
_WIDTH_STEP = 20
_MIN_PAGE_WIDTH = 240
_MAX_PAGE_WIDTH = 900
"""Page width: step and limits [px]. Steps avoid re-rendering for every pixel."""
_DEBOUNCE_MS: Final = 700
_ZOOM_STEP: Final = 1.25
_MIN_ZOOM = 0.5
_MAX_ZOOM = 3.0
_PAGES_PER_STEP: Final = 10
"""Number of pages added per event-loop step."""


class PdfPreview(QWidget):
    """A scrolling column of rendered PDF pages, or a list of the titles of slides."""

    def __init__(self, session: Session, width: int = _DEFAULT_PAGE_WIDTH) -> None:
        super().__init__()
        self._width = width
        self.setFixedWidth(width + _FRAME_WIDTH)
        self.setObjectName("preview")
        self._generate: PreviewGenerator | None = None
        self._pdf_bytes: bytes | None = None
        self.zoom = 1.0
        self._scroll_position = 0
        """Scroll position at the time the pages were cleared."""
        self._worker = session.create_worker(self)
        self._worker.result_ready.connect(self._on_worker_result)
        self._session = session
        self._scheduler = StepScheduler(self)
        self._timer = QTimer(self, singleShot=True, interval=_DEBOUNCE_MS)
        self._timer.timeout.connect(self._start_rendering)
        column = QVBoxLayout(self)
        column.setContentsMargins(8, 8, 8, 0)
        self._zoom_buttons: list[QWidget] = []
        self.header = self._build_header()
        column.addLayout(self.header)
        self.scroll_area = ScrollArea()
        self.scroll_area.setWidgetResizable(True)
        self.scroll_area.setFrameShape(QFrame.Shape.NoFrame)
        self.scroll_area.setAccessibleName(tr("PDF pages"))
        self.scroll_area.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        inner = QWidget()
        inner.setObjectName("page")
        self._pages = QVBoxLayout(inner)
        self._pages.setContentsMargins(0, 0, 0, 0)
        self._pages.setSpacing(12)
        # A hidden scroll area does not notice new pages, and would squeeze them into its old height.
        self._pages.setSizeConstraint(QVBoxLayout.SizeConstraint.SetMinimumSize)
        self.scroll_area.setWidget(inner)
        column.addWidget(self.scroll_area, 1)

    def fit_pages(self) -> None:
        """Make the pages as wide as the preview allows."""
        width = (self.width() - _FRAME_WIDTH) // _WIDTH_STEP * _WIDTH_STEP
        width = min(max(width, _MIN_PAGE_WIDTH), _MAX_PAGE_WIDTH)
        if width != self._width:
            self._width = width
            if self._pdf_bytes is not None and not self._timer.isActive():
                self._start_rendering(reuse_pdf=True)

    def _build_header(self) -> QHBoxLayout:
        row = QHBoxLayout()
        row.addWidget(create_label(tr("Preview"), "heading"))
        self.status = create_label(tr("The pages appear here."), "caption", wrap=True)
        self.status.setObjectName("preview-status")
        row.addWidget(self.status, 1)
        for text, name, tooltip, factor in (
            ("−", "preview-smaller", tr("Zoom out"), 1 / _ZOOM_STEP),
            ("+", "preview-larger", tr("Zoom in"), _ZOOM_STEP),
        ):
            zoom_button = create_button(text, "flat", name=name, hint=tooltip)
            zoom_button.setAccessibleName(tooltip)
            zoom_button.setProperty("factor", factor)
            zoom_button.clicked.connect(self._on_zoom)
            row.addWidget(zoom_button)
            self._zoom_buttons.append(zoom_button)
        return row

    @property
    def busy(self) -> bool:
        """Whether an update of the pages is pending."""
        return self._timer.isActive() or self._worker.busy or self._scheduler.busy

    def show_document(self, generate: PreviewGenerator | None) -> None:
        """Preview what ``generate`` returns after a debounce delay; None clears the preview.

        The old pages are removed immediately, because they are out of date and may belong to another customer.
        """
        self.clear_pages(tr("The pages appear here.") if generate is None else tr("Rendering pages …"))
        self._generate = generate
        if generate is None:
            self._scroll_position = 0
        else:
            self._timer.start()

    def clear_pages(self, status: str) -> None:
        """Remove the pages and stop rendering; the next document appears at the same scroll position."""
        self._generate = self._pdf_bytes = None
        self._timer.stop()
        self._worker.cancel()
        self._scheduler.stop()
        if self._pages.count():
            self._scroll_position = self.scroll_area.verticalScrollBar().value()
            clear_layout(self._pages)
        self.status.setText(status)

    def _start_rendering(self, *, reuse_pdf: bool = False) -> None:
        generate = self._generate
        cached_pdf = self._pdf_bytes if reuse_pdf else None
        if generate is None:
            return
        width = self._width * self.zoom * self.devicePixelRatioF()

        def render_pages() -> tuple[bytes | tuple[str, ...], list[QImage]]:
            content = cached_pdf if cached_pdf is not None else generate()
            return content, render_page_images(content, width) if isinstance(content, bytes) else []

        self._worker.submit(render_pages)

    def _on_worker_result(self, answer: WorkResult) -> None:
        if answer.bug_trace is not None:
            self.status.setText(tr("The pages cannot be rendered."))
            self._session.bug_found.emit(answer.bug_trace)
        elif answer.fault is not None:
            self.status.setText(" ".join(error_lines(answer.fault, i18n.current_language())))
        elif self._generate is not None:
            content, images = answer.value
            is_pdf = isinstance(content, bytes)
            for button in self._zoom_buttons:
                button.setVisible(is_pdf)
            self.scroll_area.setAccessibleName(tr("PDF pages") if is_pdf else tr("Slides"))
            if is_pdf:
                self._pdf_bytes = content
                self._scheduler.run(self._add_pages_in_steps(images))
            else:
                self._list_titles(content)

    def _list_titles(self, titles: tuple[str, ...]) -> None:
        clear_layout(self._pages)
        titles_list = QWidget()
        rows = QFormLayout(titles_list)
        rows.setVerticalSpacing(12)
        rows.setLabelAlignment(Qt.AlignmentFlag.AlignRight)
        for number, title in enumerate(titles, start=1):
            label = create_label(title, wrap=True)
            label.setObjectName("slide-title")
            rows.addRow(create_label(f"{number}."), label)
        self._pages.addWidget(titles_list)
        self._pages.addStretch(1)
        self.status.setText(tr("{n:slide|slides}", n=len(titles)))

    def _add_pages_in_steps(self, images: list[QImage]) -> WorkSteps:
        """Replace the displayed pages, a few per event-loop step."""
        scroll_position = self.scroll_area.verticalScrollBar().value() if self._pages.count() else self._scroll_position
        with suspend_layout_and_painting(not_none(self.scroll_area.widget())):
            clear_layout(self._pages)
            for number, image in enumerate(images, start=1):
                page = self._create_page_label(image)
                page.setAccessibleName(tr("Page {n} of {count}", n=number, count=len(images)))
                self._pages.addWidget(page, 0, Qt.AlignmentFlag.AlignHCenter)
                if number % _PAGES_PER_STEP == 0:
                    yield
            self._pages.addStretch(1)
            # The last pages added become visible in the next step.
            yield
        self.status.setText(tr("{n:page|pages}", n=len(images)))
        self.scroll_area.verticalScrollBar().setValue(scroll_position)

    def _create_page_label(self, image: QImage) -> QLabel:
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
            self.zoom = min(max(self.zoom * float(sender.property("factor")), _MIN_ZOOM), _MAX_ZOOM)
            self._start_rendering(reuse_pdf=True)
