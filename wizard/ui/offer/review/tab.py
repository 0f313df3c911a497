"""Review and send: the open questions, changes, warnings and files, beside the pages that the customer gets."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.values.text import Text
from wizard.ui.offer.review.files import FilesCard
from wizard.ui.offer.review.preview import OfferPreview
from wizard.ui.offer.review.revisions import RevisionsCard
from wizard.ui.offer.review.sending import SendCard
from wizard.ui.offer.review.warnings import WarningsCard
from wizard.ui.offer.tab import DisplayedOffer, OfferTab
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import CARD_GAP, create_button
from wizard.ui.widgets.busy import DeferredProgressBar
from wizard.ui.widgets.saved_files import SavedFilesNotice
from wizard.ui.widgets.scroll import ScrollPage

_CARDS_WIDTH: Final = 490
"""The width that the cards keep beside the preview [px]."""


class ReviewTab(OfferTab):
    """Opened from the footer, not from the tab bar."""

    title = Text("Review and send")
    fills_page = True
    cancel_requested = Signal()

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the progress and the written files, then the cards beside the preview."""
        yield self._build_progress_row()
        self.saved_files = SavedFilesNotice()
        yield self.saved_files
        self.sending = SendCard(self.session)
        self.warnings = WarningsCard(self.session)
        self.files = FilesCard(self.session)
        self.revisions = RevisionsCard(self.session)
        self.preview = OfferPreview(self.session)
        self.register_refreshable(self.files)
        self.register_refreshable(self.revisions)
        body = QWidget()
        row = QHBoxLayout(body)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(0)
        row.addWidget(self._build_card_column(), 1)
        row.addWidget(self.preview)
        yield body
        self.column.setStretchFactor(body, 1)

    def _build_card_column(self) -> QWidget:
        content = QWidget()
        column = QVBoxLayout(content)
        column.setContentsMargins(0, 0, 4, 0)
        column.setSpacing(CARD_GAP)
        for card in (self.sending, self.warnings, self.revisions, self.files):
            column.addWidget(card)
        column.addStretch(1)
        self.cards = ScrollPage()
        self.cards.setWidget(content)
        return self.cards

    def _build_progress_row(self) -> QWidget:
        self.progress_box = QWidget()
        row = QHBoxLayout(self.progress_box)
        row.setContentsMargins(0, 0, 0, 0)
        self.progress = DeferredProgressBar(tr("Export progress"))
        self.progress.setObjectName("export-progress")
        self.cancel_button = create_button(tr("Cancel"), "link", name="export-cancel")
        self.cancel_button.clicked.connect(self.cancel_requested)
        row.addWidget(self.progress, 1)
        row.addWidget(self.cancel_button)
        self.progress_box.hide()
        return self.progress_box

    def figures_widget(self) -> QWidget:
        """Return the remarks; the inputs beside them do not depend on the sizing."""
        return self.sending.remark_list

    def refresh_in_steps(self, displayed: DisplayedOffer | None) -> WorkSteps:
        """Show the cards, then request the preview."""
        yield from super().refresh_in_steps(displayed)
        if displayed is not None:
            yield from self.warnings.refresh_in_steps(displayed)
        self.preview.show_offer()

    def show_offer(self, displayed: DisplayedOffer) -> None:
        """Show whether the offer can be sent."""
        self.sending.show_offer(displayed)

    def show_status(self, status: str) -> None:
        """Follow the status of a file operation; an empty one means that it has finished."""
        self.show_busy(busy=bool(status))

    def show_busy(self, *, busy: bool) -> None:
        """Show the progress of a running file operation, and disable the other ones."""
        files = self.files
        starters = (files.export_button, files.costing_button, self.sending.send_button, self.revisions.reexport_button)
        # Ask the window, not the application: just after a dialog closes, the window is not yet active again.
        if self.window().focusWidget() in (*starters, self.cancel_button):
            # A disabled or hidden button would pass the focus to the next widget, such as the top bar.
            self.progress_box.show()
            files.export_button.setEnabled(True)
            (self.cancel_button if busy else files.export_button).setFocus(Qt.FocusReason.OtherFocusReason)
        self.progress.setValue(0)
        self.progress_box.setVisible(busy)
        for card in (files, self.sending, self.revisions):
            card.show_busy(busy=busy)

    def show_progress(self, percent: int) -> None:
        """Show how far the files are written.

        A lasting signal must connect to this, not to the bar's ``setValue``: PySide does not disconnect a method that
        overrides one of Qt's slots when its widget is deleted.
        """
        self.progress.setValue(percent)

    def show_saved_files(self, paths: tuple[Path, ...] | None) -> None:
        """Show where the exported files were saved."""
        self.saved_files.show_files(tr("The files have been created."), *(paths or ()))

    def fit_to_width(self, width: int) -> None:
        """Give the preview what the cards leave of the page's width."""
        self.preview.fit_to_width(width - _CARDS_WIDTH)
