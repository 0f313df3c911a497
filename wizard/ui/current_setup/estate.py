"""The hosts or the plan for their clusters, and their load."""

from __future__ import annotations

from fractions import Fraction
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.current_setup.follow_up import continues_sale
from wizard.choices.current_setup.overview import (
    EstateFigure,
    asks_purchase_year,
    estate_at,
    estate_figures,
    has_imported_estate,
    list_sites,
    rows_needing_drives,
)
from wizard.model.values.text import Text
from wizard.ui.current_setup.controls import GAP
from wizard.ui.current_setup.load_editor import LoadEditor
from wizard.ui.current_setup.plan_table import PlanTable, PurchaseYear
from wizard.ui.state.session import Session
from wizard.ui.text.equipment import DrivesCodec
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    CARD_PADDING,
    Card,
    ComboBox,
    create_button,
    create_label,
)
from wizard.ui.widgets.fields.form import LineField
from wizard.ui.widgets.responsive_columns import ResponsiveColumns
from wizard.ui.widgets.results.load_bar import LoadBar

_MIN_FIGURE_WIDTH: Final = 170
_FIGURES: Final = 4


class _FigureView(QWidget):
    def __init__(self) -> None:
        super().__init__()
        self._label = create_label("", "caption", wrap=True)
        self._value = create_label("", "figure", wrap=True)
        self._bar = LoadBar(marks_limit=False)
        self._note = create_label("", "caption", wrap=True)
        self.column = QVBoxLayout(self)
        self.column.setContentsMargins(0, 0, 0, 0)
        self.column.setSpacing(1)
        for widget in (self._label, self._value, self._bar, self._note):
            self.column.addWidget(widget)
        self.column.addStretch(1)

    def show_figure(self, figure: EstateFigure) -> None:
        for label, text in ((self._label, figure.label), (self._value, figure.value), (self._note, figure.note)):
            label.setText(localise(text))
        share = figure.share or Fraction(0)
        self._bar.shares = (share, share, Fraction(1))
        self._bar.setVisible(figure.share is not None)
        self._bar.update()


class HostDrives(QWidget):
    """Asks for the drives of kept hosts that have no array."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._names: dict[int, Text] = {}
        self.fields: list[LineField] = []
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)

    def refresh(self) -> None:
        """Show a field for each row of such hosts."""
        project = self._session.project
        names = {}
        for row in rows_needing_drives(project):
            server = project.existing.servers[row]
            hosts = ", ".join(filter(None, (server.name, server.site, server.cluster))) or Text("Server")
            names[row] = Text("Data drives per host ({hosts})", hosts=hosts)
        self.setVisible(bool(names))
        if names != self._names:
            self._names = names
            for field in self.fields:
                field.hide()
                field.deleteLater()
            self.fields = [self._add_field(row, name) for row, name in names.items()]
        for field in self.fields:
            field.refresh()

    def _add_field(self, row: int, name: Text) -> LineField:
        hint = Text("The VMs are on the hosts’ own drives. Until these are entered, the offer includes new storage.")
        example = tr("For example: 8 × 3.84 TB SSD + 2 × 12 TB HDD")
        path = f"existing.servers.{row}.drives"
        field = LineField(self._session, path, name, DrivesCodec(), hint=hint, placeholder=example)
        self._column.addWidget(field)
        return field


class EstateCard(Card):
    """Shown once an import has brought hosts, datastores or several source clusters."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setObjectName("estate")
        self.setAccessibleName(tr("What is in place today?"))
        self.body.setContentsMargins(CARD_PADDING, GAP, CARD_PADDING, GAP)
        self.body.setSpacing(6)
        self._sites: list[str | None] = []
        self.load = LoadEditor(session)
        self.plan = PlanTable(session, self.load.toggle)
        self.add(self.plan)
        self.place = ComboBox()
        self.place.setAccessibleName(tr("Site"))
        self.place.setMinimumContentsLength(24)
        self.place.activated.connect(self.refresh)
        self.body.addWidget(self.place, 0, Qt.AlignmentFlag.AlignLeft)
        self._columns = ResponsiveColumns(_FIGURES, _MIN_FIGURE_WIDTH, gaps=(24, 8))
        self._figures = [_FigureView() for _ in range(_FIGURES)]
        for figure in self._figures:
            self._columns.add(figure)
        self.year = PurchaseYear(session)
        self._bought = QWidget()
        bought = QHBoxLayout(self._bought)
        bought.setContentsMargins(0, 0, 0, 0)
        bought.addWidget(create_label(tr("Purchased"), "caption"))
        bought.addWidget(self.year)
        bought.addStretch(1)
        self._figures[0].column.insertWidget(2, self._bought)
        self.cpu_link = create_button(tr("Enter the CPU load"), "link", name="cpu-load")
        self.cpu_link.clicked.connect(lambda: self.load.toggle(None))
        self._figures[1].column.insertWidget(4, self.cpu_link, 0, Qt.AlignmentFlag.AlignLeft)
        self.add(self._columns)
        self.add(self.load)
        self.drives = HostDrives(session)
        self.add(self.drives)

    def refresh(self) -> None:
        """Show the plan for several source clusters, or else the totals of the selected site."""
        project = self._session.project
        self.plan.refresh()
        self.drives.refresh()
        is_imported = has_imported_estate(project) or bool(project.existing.datastores)
        self.setVisible(is_imported and not (continues_sale(project) or project.existing.renewal_only))
        if (sites := [None, *list_sites(project)]) != self._sites:
            self._sites = sites
            self.place.clear()
            self.place.addItems([site or tr("All sites") for site in sites])
        self.place.setVisible(len(sites) > 1 and not self.plan.rows)
        self._columns.setVisible(not self.plan.rows)
        # One figure for the hosts of several sites would overwrite that of each.
        has_one_load = not self.plan.rows and len(sites) == 1 and bool(project.existing.servers)
        self.cpu_link.setVisible(has_one_load)
        if not (has_one_load if self.load.source is None else self.load.source in self.plan.rows):
            self.load.close_fields()
        self.load.refresh()
        if self.plan.rows:
            return
        estate = estate_at(project, sites[self.place.currentIndex()])
        self._bought.setVisible(asks_purchase_year(project))
        self.year.show_servers(estate.servers)
        for view, figure in zip(self._figures, estate_figures(estate, self._session.services.today()), strict=True):
            view.show_figure(figure)
