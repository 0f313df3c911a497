"""Step 2: the workload."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.flow.guided.steps import workload_totals
from wizard.flow.inventory.from_totals import totals_group
from wizard.importers.columns.headings import GUESTS
from wizard.model.project import GuestGroup, Project
from wizard.model.text import Language, Text
from wizard.model.units import GIB
from wizard.ui.models.columns import Column, Option
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import GUEST_SIZE, NumberEntry, TextEntry
from wizard.ui.widgets.base import Card, button, label
from wizard.ui.widgets.fields.default_field import DefaultField
from wizard.ui.widgets.fields.form import Grid
from wizard.ui.widgets.inventory.import_report import ImportReport
from wizard.ui.widgets.inventory.totals import TOTALS_PATH, TotalsEntry
from wizard.ui.widgets.inventory.use_card import UseCard
from wizard.ui.widgets.tables.table import RowsTable


def _kinds(project: Project) -> list[Option]:
    return [("vm", tr("VM")), ("container", tr("container"))]


def _media(project: Project) -> list[Option]:
    return [(None, tr("by size")), ("flash", tr("flash")), ("disk", tr("hard disks"))]


def _ha(project: Project) -> list[Option]:
    return [(None, tr("default")), (True, tr("yes")), (False, tr("no"))]


def _yes_no(project: Project) -> list[Option]:
    return [(True, tr("yes")), (False, tr("no"))]


def _sites(project: Project) -> list[Option]:
    return [(None, tr("any")), *((site.name, site.name) for site in project.sites)]


def _has_sites(project: Project) -> bool:
    return bool(project.sites)


def _columns() -> tuple[Column, ...]:
    whole = NumberEntry(whole=True)
    columns = (
        Column("name", Text("Name"), TextEntry()),
        Column("count", Text("Count"), whole, 66, numeric=True),
        Column("vcpus", Text("vCPU"), NumberEntry("vCPU", whole=True), 62, numeric=True),
        Column("memory", Text("Memory / VM"), GUEST_SIZE, 116, numeric=True, brief=_brief),
        Column("disk", Text("Disk / VM"), GUEST_SIZE, 104, numeric=True, brief=_brief),
        Column("iops", Text("IOPS"), NumberEntry("IOPS", whole=True), 68, numeric=True),
        Column("write_percent", Text("Writes, %"), NumberEntry("%"), 100, numeric=True),
        Column("vcpus_per_core", Text("vCPU / core"), NumberEntry(), 92, numeric=True),
        Column("storage", Text("Storage"), TextEntry(), 100, options=_media),
        Column("kind", Text("Kind"), TextEntry(), 88, options=_kinds),
        Column("ha", Text("HA"), TextEntry(), 92, options=_ha),
        Column("apart", Text("Anti-affinity"), TextEntry(optional=True), 92),
        Column("migratable", Text("Migratable"), TextEntry(), 102, options=_yes_no),
        Column("site", Text("Site"), TextEntry(), 96, options=_sites, wanted=_has_sites),
    )
    return tuple(replace(column, known=GUESTS.get(column.key, ())) for column in columns)


def _brief(value: int, language: Language) -> str:
    """Format a size with few digits, for a cell that is not being edited."""
    return language.size(value)


def _template() -> GuestGroup:
    return GuestGroup(name="", count=1, vcpus=2, memory=4 * GIB, disk=40 * GIB)


class TotalsRow(QWidget):
    """The workload totals below the table."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 2, 0, 0)
        grid.setHorizontalSpacing(28)
        names = {
            "guests": tr("VMs"),
            "vcpus": tr("vCPU"),
            "memory": tr("Memory"),
            "disk": tr("Disk"),
            "iops": tr("IOPS"),
        }
        self.values = {key: label("–", "figure") for key in names}
        for column, (key, name) in enumerate(names.items()):
            self.values[key].setObjectName(f"total-{key}")
            grid.addWidget(label(name, "caption"), 0, column)
            grid.addWidget(self.values[key], 1, column)
        grid.setColumnStretch(len(names), 1)

    def refresh(self) -> None:
        """Show the project's workload totals."""
        language = i18n.current()
        totals: Mapping[str, Any] = workload_totals(self._session.project)
        self.setVisible(bool(totals["guests"]))
        for key, value in self.values.items():
            total = totals[key]
            write = language.size if key in ("memory", "disk") else language.number
            value.setText("–" if total is None else write(total))
            value.setAccessibleName(value.text())


class WorkloadPage(Page):
    """Groups of identically sized guests or an imported inventory, and the expected growth."""

    import_requested = Signal()
    reading_chosen = Signal(object, object)
    columns_requested = Signal(object)
    list_asked = Signal(object, object, bool)
    """The user must review a pasted list's column mapping; forwarded from the table's controller."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session,
            Text("What needs to run?"),
            Text(
                "VMs and containers of the same size share one row. Paste rows from a spreadsheet, or import an "
                "inventory."
            ),
        )

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for guests, totals, measured usage and growth."""
        yield self._guests_card()
        yield self._sums_card()
        yield self._use_card()
        yield self._growth_card()
        QWidget.setTabOrder(self.paste_button, self.import_button)

    def _guests_card(self) -> Card:
        card, session = Card(tr("VMs")), self.session
        self.table = RowsTable(
            session, "workload.groups", Text("VMs"), _columns(), _template, pastes=True, most_rows=10
        )
        self.table.sheet.asked.connect(self.list_asked)
        self.table.empty.setText(
            tr("No VMs yet. Add a row, paste from a spreadsheet with Ctrl+V, or import an inventory.")
        )
        self.import_button = button(tr("Import inventory …"), "primary", name="import", hint=tr("Import (Ctrl+I)"))
        self.import_button.clicked.connect(self.import_requested)
        self.paste_button = button(tr("Paste"), hint=tr("Paste rows from a spreadsheet (Ctrl+V)"))
        self.paste_button.clicked.connect(self._on_paste)
        self.table.buttons.insertWidget(5, self.paste_button)
        card.head.addWidget(self.import_button)
        self.totals, self.report = TotalsRow(session), ImportReport(session)
        self.report.reading_chosen.connect(self.reading_chosen)
        self.report.columns_requested.connect(self.columns_requested)
        for part in (self.table, self.totals, self.report):
            card.add(part)
            self.follow(part)
        return card

    def _sums_card(self) -> Card:
        hint = tr("No list? Enter totals for all VMs. Empty fields use the default size per VM.")
        self.sums_card = Card(tr("Only totals are known"), hint)
        sums = TotalsEntry(self.session)
        self.sums_card.add(sums)
        self.follow(sums)
        return self.sums_card

    def _use_card(self) -> Card:
        self.use_card = UseCard(self.session)
        self.follow(self.use_card)
        return self.use_card

    def showing(self) -> Steps:
        """Refresh the rows, and hide the totals card once the project has individual groups."""
        yield from super().showing()
        project = self.session.project
        only_totals = project.workload.groups in ((), (totals_group(project),))
        self.sums_card.setVisible(only_totals or any(path.startswith(TOTALS_PATH) for path in self.session.drafts))

    def _growth_card(self) -> Card:
        card, grid, session = Card(tr("Growth and density")), Grid(3), self.session
        growth = DefaultField(
            session,
            "workload.growth_percent_per_year",
            Text("Growth per year"),
            NumberEntry("%"),
            unit="%",
            hint=Text("Compounded annually."),
        )
        years = DefaultField(
            session,
            "workload.years",
            Text("Planning period"),
            NumberEntry("years", whole=True),
            unit=tr("years"),
            hint=Text("Sized for the demand at the end of this period."),
        )
        density = DefaultField(
            session,
            "workload.vcpus_per_core",
            Text("vCPUs per core"),
            NumberEntry(),
            hint=Text("How many vCPUs share a physical core."),
        )
        for field in (growth, years, density):
            self.field(grid, field)
        card.add(grid)
        return card

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Paste rows into the table from anywhere on the page, unless the focused widget handles the paste."""
        if event.matches(QKeySequence.StandardKey.Paste):
            self.table.paste_clipboard()
        else:
            super().keyPressEvent(event)

    def _on_paste(self) -> None:
        self.table.paste_clipboard()
