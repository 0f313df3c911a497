"""The sent revisions, each with its files, its items and the customer's response."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.offer_terms import OfferOutcome, SentPosition
from wizard.model.inputs.project import Project, Revision
from wizard.model.labels.names import OFFER_MODE_LABELS, POSITION_KIND_LABELS
from wizard.model.results.location import location_label
from wizard.model.values.text import Text
from wizard.sending.status import OFFER_STATE_LABELS, revision_state, with_revision_outcome
from wizard.ui.models.records import RecordColumn
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, not_none
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.fields.form import ChoiceField, ValueAccessor
from wizard.ui.widgets.tables.records import RecordsTable


class RevisionHistory(QWidget):
    """The table of revisions, and the details of the selected one."""

    reexport_requested = Signal(object)
    """Emitted with the revision whose files the user wants written again."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        hint = tr("A sent revision keeps its number, date, figures and files. Any change starts the next one.")
        self._column.addWidget(create_label(hint, "caption", wrap=True))
        self._session = session
        self._add_revision_history()

    def _add_revision_history(self) -> None:
        columns = _revision_columns(self._session.services.today)
        self.revisions: RecordsTable[Revision] = RecordsTable(
            tr("Sent revisions"), columns, stretch=2, wrap=True, max_rows=6
        )
        self.revisions.setObjectName("revisions")
        self.revisions.selectionModel().currentChanged.connect(self._show_selected_revision)
        self._column.addWidget(self.revisions)
        name = Text("Customer’s response to the selected revision")
        accessor = ValueAccessor(self._get_outcome, self._with_outcome)
        self.outcome = ChoiceField(self._session, "revisions.outcome", name, _OUTCOME_OPTIONS, accessor=accessor)
        self._column.addWidget(self.outcome)
        self._column.addWidget(self._build_files_row())
        self.sent_section = CollapsibleSection("", name="sent-figures")
        self.sent_section.toggled.connect(self._show_selected_revision)
        self.positions: RecordsTable[SentPosition] = RecordsTable(
            tr("Items as sent"), _sent_item_columns(), stretch=1, max_rows=200, wrap=True
        )
        self.positions.setObjectName("sent-positions")
        self.totals_label = create_label("", "amount", wrap=True)
        self.totals_label.setObjectName("sent-sums")
        self.sent_section.body.addWidget(self.positions)
        self.sent_section.body.addWidget(self.totals_label)
        self._column.addWidget(self.sent_section)

    def _build_files_row(self) -> QWidget:
        """Build the row with a revision's file names and the button to write them again."""
        self.files_row = QWidget()
        row = QVBoxLayout(self.files_row)
        row.setContentsMargins(0, 0, 0, 0)
        self.files_label = create_label("", "caption", wrap=True)
        self.files_label.setObjectName("kept-files")
        self.reexport_button = create_button("", name="files-again")
        self.reexport_button.clicked.connect(lambda: self.reexport_requested.emit(self._selected_revision()))
        row.addWidget(self.files_label)
        row.addWidget(self.reexport_button, 0, Qt.AlignmentFlag.AlignLeft)
        return self.files_row

    def _selected_revision(self) -> Revision | None:
        return self.revisions.records.record(self.revisions.currentIndex().row())

    def _get_outcome(self, project: Project) -> OfferOutcome | None:
        return not_none(self._selected_revision()).outcome

    def _with_outcome(self, project: Project, outcome: OfferOutcome | None) -> Project:
        return with_revision_outcome(project, not_none(self._selected_revision()).label, outcome)

    def show_busy(self, *, busy: bool) -> None:
        """Disable the actions while a file operation is running."""
        self.reexport_button.setEnabled(not busy)
        self.outcome.setEnabled(not busy)

    def refresh(self) -> None:
        """Show the sent revisions, if there are any."""
        revisions = tuple(reversed(self._session.project.revisions))
        self.setVisible(bool(revisions))
        if revisions != tuple(self.revisions.records.all_records()):
            self.revisions.show_records(revisions)
        self._show_selected_revision()

    def _show_selected_revision(self) -> None:
        revision = self._selected_revision()
        if revision is None:
            return
        self.outcome.refresh()
        names = ", ".join(file.name for file in revision.files)
        self.files_label.setText(
            names or tr("No files were kept when revision {label} was sent.", label=revision.label)
        )
        self.reexport_button.setText(tr("Export revision {label} again …", label=revision.label))
        self.reexport_button.setVisible(bool(names))
        self.sent_section.set_title(tr("Revision {label} as sent", label=revision.label))
        if not self.sent_section.is_open:
            return
        self.positions.show_records(revision.positions)
        formatter = Formatter(i18n.current_language(), revision.currency)
        self.totals_label.setText(
            tr(
                "One-off {once} + {yearly} per year; over {years:year|years} {total}, net",
                once=formatter.money(revision.once_net),
                yearly=formatter.money(revision.per_year_net),
                years=revision.years,
                total=formatter.money(revision.total_net),
            )
        )


_OUTCOME_OPTIONS: Final = (
    (None, Text("no response yet")),
    ("accepted", OFFER_STATE_LABELS["accepted"]),
    ("declined", OFFER_STATE_LABELS["declined"]),
)


def _revision_columns(today: Callable[[], date]) -> tuple[RecordColumn[Revision], ...]:
    def format_state(revision: Revision) -> str:
        return (
            f"{localise(OFFER_STATE_LABELS[revision_state(revision, today())])}: "
            f"{localise(OFFER_MODE_LABELS[revision.mode])}"
        )

    return (
        RecordColumn(Text("Revision"), lambda revision: revision.label, 72),
        RecordColumn(Text("Date"), lambda revision: i18n.current_language().day_in_figures(revision.date), 92),
        RecordColumn(Text("Status"), format_state, 130),
        RecordColumn(
            Text("Total, net"),
            lambda revision: f"{i18n.current_language().money(revision.total_net)} {revision.currency}",
            120,
            numeric=True,
        ),
    )


def _sent_item_columns() -> tuple[RecordColumn[SentPosition], ...]:
    def format_money(item: SentPosition, key: str) -> str:
        priced = item.kind not in ("text", "subtotal") or (item.kind == "subtotal" and key == "net")
        return i18n.current_language().money(getattr(item, key)) if priced else ""

    def format_quantity(item: SentPosition) -> str:
        return "" if item.kind in ("text", "subtotal") else i18n.current_language().number(item.quantity)

    def format_description(item: SentPosition) -> str:
        kind = "" if item.counted else tr("not in the total: {kind}", kind=POSITION_KIND_LABELS[item.kind])
        location = localise(location_label(item.location)) if item.location else ""
        return "\n".join(
            part for part in (item.text, location, tr("per year") if item.per == "year" else "", kind) if part
        )

    return (
        RecordColumn(Text("Item"), lambda item: item.number, 64),
        RecordColumn(Text("Description"), format_description, 200),
        RecordColumn(Text("Quantity"), format_quantity, 70, numeric=True),
        RecordColumn(Text("Net unit price"), lambda item: format_money(item, "unit_net"), 104, numeric=True),
        RecordColumn(Text("Net sum"), lambda item: format_money(item, "net"), 104, numeric=True),
    )
