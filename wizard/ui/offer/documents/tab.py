"""The Documents tab: the choice of a document and its rows, beside the pages that the customer gets."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

from PySide6.QtGui import QHideEvent
from PySide6.QtWidgets import QBoxLayout, QHBoxLayout, QVBoxLayout, QWidget
from shiboken6 import isValid

from wizard.flow.export_options import FileKind, describe_missing_offer
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_with_and
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.checks.open_points import OpenPoint, cheaper_parts_point, in_row_order, open_points
from wizard.offer.revision_labels import is_renewable
from wizard.ui.offer.documents.file_options import FILE_KIND_LABELS, MAIN_KINDS
from wizard.ui.offer.documents.footer import DocumentsFooter
from wizard.ui.offer.documents.preview import DocumentPreview
from wizard.ui.offer.documents.row import RowState
from wizard.ui.offer.documents.rows_card import RowsCard
from wizard.ui.offer.documents.tiles import DocumentTiles
from wizard.ui.offer.tab import DisplayedOffer, OfferTab
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state import step_status
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.theme import SCROLL_BAR_WIDTH
from wizard.ui.widgets.base import set_button_text
from wizard.ui.widgets.scroll import lay_out_now
from wizard.ui.widgets.tab_order import set_visual_tab_order

if TYPE_CHECKING:
    from wizard.tender.bid.bid_files import BidBundle
    from wizard.ui.files.exports import ExportController

_LEFT_WIDTH: Final = 516
_STACKED_HEIGHT: Final = 580
_MAX_TENDER_REASONS: Final = 3


class DocumentsTab(OfferTab):
    """Finalises only while the offer is selected, and then what its preview shows."""

    title = Text("Documents")
    fills_page = True
    usable_without_offer = True

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self._offer: Offer | None = None
        self._internal: Offer | None = None
        self._bid: tuple[Project, BidBundle] | None = None
        self.points: Sequence[OpenPoint] = ()
        self._is_writing = False
        self._asks_for_folder = True
        self._pressed_button: QWidget | None = None
        self._is_finalise_waiting = False

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the two columns."""
        session = self.session
        self.tiles = DocumentTiles(session)
        self.card = RowsCard(session)
        self.preview = DocumentPreview(session)
        self.footer = DocumentsFooter()
        """Placed by the project view, below the page."""
        self.footer.setParent(self)
        self.footer.hide()
        self._left = QWidget()
        self._left.setMinimumWidth(_LEFT_WIDTH)
        left = QVBoxLayout(self._left)
        left.setContentsMargins(0, 0, 0, 0)
        left.setSpacing(8)
        left.addWidget(self.tiles)
        left.addWidget(self.card, 1)
        body = QWidget()
        self._columns = QHBoxLayout(body)
        self._columns.setContentsMargins(0, 0, SCROLL_BAR_WIDTH, 0)
        self._columns.setSpacing(12)
        self._columns.addWidget(self._left, 2)
        self._columns.addWidget(self.preview, 3)
        yield body

    def build_in_steps(self) -> WorkSteps:
        """Build the rows too."""
        yield from super().build_in_steps()
        yield from self.card.build_in_steps()
        self.footer.main_button.clicked.connect(self._on_main_action)
        self.preview.bid_built.connect(self._on_bid_built)
        self.card.prices.gap_check.pricer.priced.connect(self._go_on_finalising)
        self.session.documents.order_changed.connect(self.stop_waiting)
        self.session.state_changed.connect(self._on_state_changed)
        self.session.project_changed.connect(self._on_project_changed)

    def connect_exports(self, exports: ExportController) -> None:
        """Let the buttons write files, and show how that goes."""
        self._exports = exports
        self.footer.draft_button.clicked.connect(exports.export)
        self.footer.open_requested.connect(exports.show_folder)
        self.card.files.options.file_requested.connect(exports.pick_order_file)
        self.card.files.folder_button.clicked.connect(exports.choose_send_folder)
        self.card.revisions.history.reexport_requested.connect(exports.export_revision)
        exports.progress_changed.connect(self.footer.busy_bar.progress_changed)
        exports.exported.connect(self._show_saved_files)
        exports.folder_changed.connect(self._show_folder)
        self._show_saved_files()
        self._show_folder(exports.send_folder)

    def _show_folder(self, folder: Path | None) -> None:
        self.card.files.show_folder(folder)
        # An ellipsis promises a dialog, and so a last chance to cancel.
        asks_for_folder = folder is None
        if asks_for_folder != self._asks_for_folder:
            self._asks_for_folder = asks_for_folder
            self._show_footer()

    def _show_saved_files(self) -> None:
        self.footer.show_saved_files(self._exports.written_files)

    def fit_to_window(self, *, is_narrow: bool) -> None:
        """Put the preview below the rows if the window is narrow."""
        self._columns.setDirection(QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight)
        for widget in (self._left, self.preview):
            widget.setMinimumHeight(_STACKED_HEIGHT if is_narrow else 0)

    def figures_widget(self) -> QWidget:
        """Return the answer with an amount; the fields do not depend on the sizing."""
        return self.card.accessories.answers

    @property
    def initial_focus(self) -> QWidget:
        """The row of a customer that an offer lacks, or else the selected tile. Never the main button."""
        if self._is_offer and not self.session.project.customer.name.strip():
            return self.card.customer.form.button
        return self.tiles.selected_button

    @property
    def _is_offer(self) -> bool:
        return self.session.documents.current == "offer"

    @property
    def _is_renewal(self) -> bool:
        return self._is_offer and is_renewable(self.session.project, self.session.services.today())

    # --- display ------------------------------------------------------------------------------------------------------

    def refresh_in_steps(self, displayed: DisplayedOffer | None) -> WorkSteps:
        """Show the rows, then request the preview."""
        was_draft = self._offer is not None and self._offer.draft
        self._read_offers(has_result=displayed is not None)
        self.tiles.show_offer(self._offer)
        self._show_rows()
        if was_draft and self._offer is not None and not self._offer.draft:
            lay_out_now(self.card.revisions)
            self.card.list.ensureWidgetVisible(self.card.revisions)
        self.preview.setVisible(displayed is not None)
        self.preview.refresh()
        yield
        if displayed is not None and self._is_offer and self.card.advice.form.is_open:
            yield from self.card.advice.warnings.refresh_in_steps(displayed)

    def _read_offers(self, *, has_result: bool) -> None:
        self._offer = None
        self._internal = None
        if not has_result:
            return
        with suppress(*self.session.services.faults):
            self._internal = self.session.make_offer("internal", renew=self._is_renewal)
            self._offer = self.session.make_offer(renew=self._is_renewal)

    def _show_rows(self) -> None:
        self.points = in_row_order(self._find_points())
        self.card.show_state(RowState(self._offer, self._internal, self.points, self._is_offer))
        self.card.files.show_uploads([] if self._bid is None else [file.name for file in self._bid[1].files])
        self._show_footer()

    def _find_points(self) -> Iterator[OpenPoint]:
        session = self.session
        offer = self._internal
        if offer is None or not (self._is_offer and offer.draft):
            return
        yield from open_points(offer)
        if (gap := self.card.prices.gap_check.gap) is not None:
            yield cheaper_parts_point(gap.text)
        if session.services.own_files.has_substitute_prices:
            reason = Text("Your catalogue was not found, so this draft has example prices in place of yours.")
            yield OpenPoint("prices", Text("Restore your catalogue"), (reason,))
        if problems := step_status.blocking_problems(session):
            yield OpenPoint("inputs", Text("Check the requirements"), problems)
        if reasons := self._tender_blockers():
            yield OpenPoint("tender", Text("Settle the requirements"), reasons)
        if (missing := describe_missing_offer(session.documents.offer_order)) is not None:
            yield OpenPoint("files", Text("Choose a format"), (missing,))

    def _tender_blockers(self) -> tuple[Text, ...]:
        project = self.session.project
        has_answers = project.tender or project.tender_schedule.confirmed
        if project.offer.mode == "tender" and has_answers and self.session.tender.bid is None:
            return (Text("Open the buyer’s list in the tender tool and continue there, to send your answers too."),)
        if self._bid is None or self._bid[0] != project:
            return ()
        reasons = [remark.text for remark in self._bid[1].offer.remarks if remark.subject == "tender"]
        if len(reasons) > _MAX_TENDER_REASONS:
            reasons[_MAX_TENDER_REASONS:] = [Text("and {n} more", n=len(reasons) - _MAX_TENDER_REASONS)]
        return tuple(reasons)

    def _show_footer(self) -> None:
        offer = self._offer
        kinds = self.session.documents.selected_order.kinds
        is_sent = self._is_offer and offer is not None and not offer.draft
        hint = ""
        if not self._is_offer:
            action = _save_title(kinds)
        elif is_sent:
            action = tr("Open folder")
        elif offer is not None and self._is_renewal:
            action = tr("Renew as revision {label}", label=offer.revision)
        elif self.session.project.offer.mode == "tender":
            action = tr("Finalise bid …") if self._asks_for_folder else tr("Finalise bid")
            hint = tr("Finalising cannot be undone.")
        else:
            action = tr("Finalise offer …") if self._asks_for_folder else tr("Finalise offer")
            hint = tr("Finalising cannot be undone.")
        if self._is_finalise_waiting:
            hint = tr("Checking for a cheaper design …")
        can_write = offer is not None and bool(kinds) and not self._is_writing
        set_button_text(self.footer.main_button, action)
        self.footer.main_button.setEnabled(can_write and not self.points)
        set_button_text(self.footer.draft_button, tr("Save a copy …") if is_sent else tr("Save a draft …"))
        self.footer.draft_button.setVisible(self._is_offer and not self._is_renewal)
        self.footer.draft_button.setEnabled(can_write)
        self.footer.show_blocking_rows(len(self.card.blocking_rows), hint)

    def show_task(self, status: str) -> None:
        """Show a file operation in the footer, and start no second one."""
        focused = self.window().focusWidget()
        cancel_button = self.footer.busy_bar.cancel_button
        self._is_writing = bool(status)
        self.footer.show_task(status)
        self.card.revisions.history.show_busy(busy=self._is_writing)
        self._show_footer()
        # The pressed button is disabled meanwhile, so Cancel holds the focus for it.
        if self._is_writing and focused in (self.footer.draft_button, self.footer.main_button):
            self._pressed_button = focused
            cancel_button.setFocus()
        elif not self._is_writing and focused is cancel_button and self._pressed_button is not None:
            self._pressed_button.setFocus()

    def _on_state_changed(self) -> None:
        # Invalid input changes no project, but blocks.
        if self.isVisible() and in_row_order(self._find_points()) != self.points:
            self._show_rows()

    def _on_bid_built(self, project: Project, bundle: BidBundle) -> None:
        self._bid = (project, bundle)
        self._show_rows()

    # --- actions ------------------------------------------------------------------------------------------------------

    def _on_main_action(self) -> None:
        if not self._is_offer:
            self._exports.export()
        elif self._offer is not None and not self._offer.draft:
            written = self._exports.written_files
            folder = written[0].parent if written else self._exports.send_folder
            if folder is not None:
                self._exports.show_folder(folder)
        else:
            exports = self._exports
            # A reload of the prices replaces this tab meanwhile.
            if exports.gate.catch_up() and exports.may_finalise() and isValid(self):
                self._read_offers(has_result=True)
                self._is_finalise_waiting = True
                self.card.prices.gap_check.pricer.update()
                self._go_on_finalising()

    def _go_on_finalising(self) -> None:
        """Finalise once the search for cheaper parts has ended, unless the user has yet to see an open point."""
        is_due = self._is_finalise_waiting and not self.card.prices.gap_check.is_pending
        if is_due:
            self._is_finalise_waiting = False
        self._show_rows()
        if is_due and self.points:
            self.session.notice.emit(tr("The offer has not been finalised, because a point is still open."))
        elif is_due and self._offer is not None:
            self._exports.send()

    def stop_waiting(self) -> None:
        """Do not finalise what the user has changed or left since the click."""
        if self._is_finalise_waiting:
            self._is_finalise_waiting = False
            self.session.notice.emit(tr("The offer has not been finalised, because you went on working."))

    def _on_project_changed(self) -> None:
        self.stop_waiting()
        if self.isVisible() and self.session.undo_name is not None:
            self.session.documents.is_chosen = True

    def focusNextPrevChild(self, forward: bool, /) -> bool:
        """Sort the tab stops first: answers, warnings and file pickers come and go with each edit."""
        set_visual_tab_order(self)
        return super().focusNextPrevChild(forward)

    @guard_exceptions
    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self.stop_waiting()


def _save_title(kinds: Sequence[FileKind]) -> str:
    if len(kinds) > len(MAIN_KINDS):
        return tr("Save {n} formats …", n=len(kinds))
    if not kinds:
        return tr("Choose a format")
    return tr("Save {formats} …", formats=join_with_and([FILE_KIND_LABELS[kind] for kind in kinds]))
