"""Step 9: the offer, with tabs for the bill, warnings, terms, margin, yearly costs and files."""

from __future__ import annotations

from collections.abc import Generator, Iterator
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QPushButton, QWidget

from wizard.documents.words import Voice
from wizard.flow.export.status import STATES, offer_state
from wizard.model.names import OFFER_MODES
from wizard.model.offer import Offer, View, usual_solution
from wizard.model.text import Text
from wizard.ui.files.exports import Written
from wizard.ui.offering.bill import BillTab
from wizard.ui.offering.calculation import CalculationTab
from wizard.ui.offering.files import FilesTab
from wizard.ui.offering.running import RunningTab
from wizard.ui.offering.tab import Shown, Tab
from wizard.ui.offering.terms import TermsTab
from wizard.ui.offering.warnings import WarningsTab
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import Steps, made_behind
from wizard.ui.state.services import fault_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Combo, button, check
from wizard.ui.widgets.graphics.preview import Preview
from wizard.ui.widgets.results.placeholder import Missing, why_none

_VIEWS: Final[tuple[tuple[View, Text], ...]] = (
    ("customer", Text("for the customer")),
    ("internal", Text("internal")),
)
TABS: Final[tuple[tuple[str, type[Tab]], ...]] = (
    ("bill", BillTab),
    ("warnings", WarningsTab),
    ("terms", TermsTab),
    ("calculation", CalculationTab),
    ("running", RunningTab),
    ("files", FilesTab),
)


class OfferPage(Page):
    """Displays the offer, which is computed once per refresh and passed to the current tab."""

    shows_assessment = True
    export_requested = Signal()
    send_requested = Signal()
    again_requested = Signal(object)
    cancel_requested = Signal()
    folder_requested = Signal(object)
    file_requested = Signal(str)

    def __init__(self, session: Session) -> None:
        super().__init__(session, Text("Offer"), Text("{nothing}", nothing=""))
        self.preview = Preview(session)
        self._previewed: object = None
        self._shown: Shown | None = None
        self._written: Written | None = None
        self.tab = "bill"
        self.tabs: dict[str, Tab] = {}
        session.order_changed.connect(self._on_changed)
        session.replaced.connect(self._on_replaced)

    def cards(self) -> Iterator[QWidget]:
        """Yield the tab bar and the placeholder; the tabs themselves are built on first use."""
        self._add_view_choice()
        yield self._bar()
        self._missing = Missing(self.session)
        self._missing.step_chosen.connect(self.step_requested)
        yield self._missing

    def _bar(self) -> QWidget:
        bar = QWidget()
        row = QHBoxLayout(bar)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(2)
        self.tab_buttons: dict[str, QPushButton] = {}
        for key, kind in TABS:
            made = self.tab_buttons[key] = button(shown(kind.title), "tab", name=f"tab-{key}")
            made.setCheckable(True)
            made.setProperty("key", key)
            made.toggled.connect(self._on_tab)
            row.addWidget(made)
        row.addStretch(1)
        return bar

    def _add_view_choice(self) -> None:
        """Add the view selector beside the title, because the tabs need their whole row."""
        self.view_choice = Combo()
        for _, words in _VIEWS:
            self.view_choice.addItem(shown(words))
        self.view_choice.setSizeAdjustPolicy(Combo.SizeAdjustPolicy.AdjustToContents)
        self.view_choice.setAccessibleName(tr("Offer view"))
        self.view_choice.activated.connect(self._on_view)
        self.title_row.addWidget(self.view_choice)

    # --- tabs -------------------------------------------------------------------------------------------------------

    def show_tab(self, key: str) -> None:
        """Switch to a tab, building it on first use."""
        self.tab = key
        self.refresh()

    def _current(self) -> Generator[None, None, Tab]:
        """Return the current tab, building it in steps if needed; an interrupted build restarts next time."""
        made = self.tabs.get(self.tab)
        if made is not None:
            return made
        key, made = self.tab, dict(TABS)[self.tab](self.session)
        made.setParent(self.widget())
        yield from made_behind(made, self.column.contentsRect(), made.build())
        self.tabs[key] = made
        made.hide()
        self.column.insertWidget(self.column.count() - 1, made)
        made.setUpdatesEnabled(True)
        if isinstance(made, FilesTab):
            self._connect_files(made)
        return made

    def _connect_files(self, files: FilesTab) -> None:
        files.export_requested.connect(self.export_requested)
        files.cancel_requested.connect(self.cancel_requested)
        files.folder_requested.connect(self.folder_requested)
        files.file_requested.connect(self.file_requested)
        files.sending.send_requested.connect(self.send_requested)
        files.sending.again_requested.connect(self.again_requested)
        files.show_written(self._written)

    def _files(self) -> FilesTab | None:
        made = self.tabs.get("files")
        return made if isinstance(made, FilesTab) else None

    def _on_tab(self) -> None:
        self.show_tab(str(self.sender().property("key")))
        self.verticalScrollBar().setValue(0)

    def _on_view(self, index: int) -> None:
        self.session.view = _VIEWS[index][0]
        self.refresh()

    # --- display ------------------------------------------------------------------------------------------------------

    def showing(self) -> Steps:
        """Show the offer for the latest assessment."""
        yield from super().showing()
        session = self.session
        internal = session.view == "internal"
        self.view_choice.setCurrentIndex([view for view, _ in _VIEWS].index(session.view))
        self.tab_buttons["calculation"].setVisible(internal)
        if self.tab == "calculation" and not internal:
            self.tab = "bill"
        yield
        offer, reason = self._offer()
        yield
        self._shown = None if offer is None else Shown(offer, Voice(i18n.current(), offer.currency))
        self._say(offer, reason)
        current = yield from self._current()
        yield
        for key, made in self.tabs.items():
            made.setVisible(made is current and (offer is not None or made.works_alone))
            check(self.tab_buttons[key], made is current)
        yield from current.showing(self._shown)
        yield
        self._show_preview(offer)

    def _say(self, offer: Offer | None, reason: str) -> None:
        self._missing.setVisible(offer is None)
        self._missing.tell(reason)
        if offer is None:
            self.say_lead("")
            return
        if offer.check_only:
            self.say_lead(tr("There is nothing to order: the document is a server check."))
            return
        self.say_lead(
            tr(
                "{kind}, revision {label} ({state}): {topology}. Valid until {date}.",
                kind=OFFER_MODES[offer.mode],
                label=offer.revision,
                state=STATES[offer_state(offer)],
                topology=offer.title,
                date=i18n.day(offer.valid_until),
            )
        )

    def _offer(self) -> tuple[Offer | None, str]:
        """Return the offer for the latest assessment, or None and the reason."""
        session = self.session
        assessment = session.assessment
        if assessment is None:
            return None, why_none(session, tr("No offer yet: enter VMs or import an inventory."))
        if usual_solution(assessment) is None:
            return None, shown(assessment.recommendation)
        try:
            return session.make_offer(), ""
        except session.services.faults as fault:
            return None, "\n".join(fault_lines(fault, i18n.current()))

    def _show_preview(self, offer: Offer | None) -> None:
        """Regenerate the PDF preview if the offer, language or export options changed."""
        session = self.session
        language, order = session.services.language(session.project.customer.language), session.order
        key = None if offer is None else (offer, language.code, order)
        if key == self._previewed:
            return
        self._previewed = key
        services, record = session.services, session.assessed_project or session.project
        if offer is None:
            self.preview.show_document(None)
            return

        def write() -> bytes:
            whole = services.complete(offer, record)
            return services.write_pdf(whole, language, order)

        self.preview.show_document(write)

    def _on_replaced(self) -> None:
        self._previewed = None
        self.preview.show_document(None)

    # --- files ------------------------------------------------------------------------------------------------------

    def show_progress(self, percent: int) -> None:
        """Show the progress of the export."""
        if (files := self._files()) is not None:
            files.show_progress(percent)

    def show_busy(self, words: str) -> None:
        """Show the status of a running file operation; an empty status means that it has finished."""
        if words and self.isVisible() and self._shown is not None:
            # The progress bar and its Cancel button are on the files tab.
            self.show_tab("files")
        if (files := self._files()) is not None:
            files.show_busy(words)

    def show_written(self, paths: Written | None) -> None:
        """Show where the exported files were saved."""
        self._written = paths
        if (files := self._files()) is not None:
            files.show_written(paths)
