"""Today's clusters, each with its purchase year, its load and its target."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from fractions import Fraction
from functools import partial
from typing import Final, cast

from PySide6.QtCore import Qt
from PySide6.QtGui import QStandardItemModel
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QLabel, QPushButton, QWidget

from wizard.choices.current_setup.overview import SourceRow, source_rows
from wizard.choices.current_setup.plan import with_proposals_followed, with_purchase_year, with_targets
from wizard.inventory.entered_load import can_enter_load
from wizard.model.imported.source_clusters import TARGET_LABELS, source_label
from wizard.model.imported.vm_proposals import is_plan_open
from wizard.model.inputs.stored_inventory import ClusterTarget, Location
from wizard.model.parts.servers import Server
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.values.text import Text
from wizard.ui.current_setup.controls import AnswerList
from wizard.ui.inventory.regroup import apply_regrouping
from wizard.ui.models.columns import CellOption
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, escape_tooltip, localise, tr
from wizard.ui.widgets.base import ComboBox, create_button, create_label
from wizard.ui.widgets.glossary import HelpButton, HelpPopup
from wizard.ui.widgets.results.figure_button import ElidedLabel
from wizard.ui.widgets.results.load_bar import LoadBar

_FIRST_ROWS: Final = 8
_YEARS_BACK: Final = 20
_COUNT_COLUMNS: Final = (1, 2)
_LOAD_COLUMNS: Final = (3, 4)
_LOAD_INDENT: Final = 16
_LINK_PADDING: Final = 14
_MIN_NAME_WIDTH: Final = 90
_HEADINGS: Final = (
    Text("Cluster"),
    Text("Hosts"),
    Text("VMs"),
    Text("CPU load"),
    Text("Memory load"),
    Text("Purchased"),
    Text("Target"),
)


def purchase_years(this_year: int, stored: Iterable[int | None]) -> list[CellOption]:
    """Return the years to choose from, which include the stored ones."""
    years = {*range(this_year - _YEARS_BACK, this_year + 1), *filter(None, stored)}
    return [(None, tr("unknown")), *((year, str(year)) for year in sorted(years, reverse=True))]


class PurchaseYear(ComboBox):
    """The year in which the imported hosts of a source cluster, or of all, were bought."""

    def __init__(self, session: Session, source: Location | None = None) -> None:
        super().__init__()
        self._session = session
        self._source = source
        self.setObjectName("purchase-year")
        name = tr("Year of purchase")
        self.setAccessibleName(name if source is None else f"{localise(source_label(source))}: {name}")
        self.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        self.activated.connect(self._on_activated)

    def show_servers(self, servers: Sequence[Server]) -> None:
        """Show the year of the oldest hosts, if all have one."""
        now = self._session.services.today().year
        year = min((server.year or 0 for server in servers), default=0) or None
        self.clear()
        for choice, label in purchase_years(now, [year]):
            self.addItem(label, choice)
        self.setCurrentIndex(max(0, self.findData(year)))
        self.setEnabled(bool(servers))

    def _on_activated(self) -> None:
        year = self.currentData()
        language = current_language()

        def price(pricer: ChangePricer) -> PricedChange:
            dated = with_purchase_year(pricer.project, self._source, year, language)
            followed = with_proposals_followed(dated, pricer.project, pricer.size, pricer.on)
            return pricer.price(Change.to(followed, "year", Text("Year of purchase")))

        self._session.choose(price)


class _LoadCell(QWidget):
    """A load as a bar with its percentage, which is a link if the load can be entered."""

    def __init__(self, percent: QLabel | QPushButton) -> None:
        super().__init__()
        self._bar = LoadBar(marks_limit=False)
        self._percent = percent
        self._percent.setFixedWidth(self.fontMetrics().horizontalAdvance("100 %") + _LINK_PADDING)
        row = QHBoxLayout(self)
        row.setContentsMargins(_LOAD_INDENT, 0, 0, 0)
        row.addWidget(self._bar, 1)
        row.addWidget(self._percent)

    def show_share(self, share: Fraction | None) -> None:
        self._percent.setText("–" if share is None else tr("{share:percent}", share=round(share, 2)))
        self._bar.setVisible(share is not None)
        if share is not None:
            self._bar.shares = (share, share, Fraction(1))
            self._bar.update()


class _ClusterRow:
    """The widgets of one source cluster."""

    def __init__(self, session: Session, location: Location, edit_load: Callable[[Location], None]) -> None:
        self._session = session
        self._location = location
        name = localise(source_label(location))
        self.name = create_label(name, "label", widget=ElidedLabel())
        self.name.setMinimumWidth(_MIN_NAME_WIDTH)
        self.year = PurchaseYear(session, location)
        self.hosts = create_label("", "amount")
        self.vms = create_label("", "amount")
        self.cpu_link = create_button("", "link", name="cpu-load")
        self.cpu_link.setAccessibleName(f"{name}: {tr('Enter the CPU load')}")
        self.cpu_link.setToolTip(tr("Enter the CPU load"))
        self.cpu_link.clicked.connect(lambda: edit_load(location))
        self.loads = (_LoadCell(self.cpu_link), _LoadCell(create_label("", "amount")))
        self.help = HelpButton()
        self.help.setAccessibleName(f"{name}: {tr('Why this target?')}")
        self.help.clicked.connect(self._explain)
        self.reason = create_label("", "caption", wrap=True)
        self.reason.setContentsMargins(0, 0, 0, 6)
        self.targets = AnswerList("target", TARGET_LABELS)
        self.targets.setAccessibleName(f"{name}: {tr('Target')}")
        self.targets.activated.connect(self._on_activated)
        self._target: ClusterTarget | None = None

    @property
    def cells(self) -> tuple[QWidget, ...]:
        """The widgets under the headings."""
        return (self.name, self.hosts, self.vms, *self.loads, self.year, self.targets, self.help)

    def show_row(self, row: SourceRow, *, is_open: bool) -> None:
        self.hosts.setText(current_language().number(sum(server.count for server in row.servers)))
        self.vms.setText(localise(row.vms))
        for cell, share in zip(self.loads, row.loads, strict=True):
            cell.show_share(share)
        self.cpu_link.setEnabled(can_enter_load(self._session.project, self._location))
        self.year.show_servers(row.servers)
        self._target = None if is_open else row.target
        self.targets.show_answer(self._target)
        items = cast("QStandardItemModel", self.targets.model())
        for index, target in enumerate(TARGET_LABELS):
            items.item(index).setEnabled(target == "main" or not row.is_last_main)
        proposal = Text("Proposed: {target}. {reason}", target=TARGET_LABELS[row.proposed], reason=row.reason)
        self.reason.setText(localise(row.reason if row.proposed == self._target else proposal))
        self.reason.setVisible(row.proposed != self._target)
        self.help.setToolTip(escape_tooltip(self.reason.text()))

    def _explain(self) -> None:
        HelpPopup({tr("Why this target?"): self.reason.text()}, self.help).open_below(self.help)

    def _on_activated(self) -> None:
        target = self.targets.currentData()
        if target != self._target:
            apply_regrouping(self._session, partial(with_targets, changed={self._location: target}), Text("Target"))


class PlanTable(QWidget):
    """Shown if the imported VMs come from several clusters."""

    path = "inventory.choices"

    def __init__(self, session: Session, edit_load: Callable[[Location], None]) -> None:
        super().__init__()
        self._session = session
        self._edit_load = edit_load
        self.setObjectName("plan")
        self.rows: dict[Location, _ClusterRow] = {}
        self._headings: list[QLabel] = [create_label(localise(text), "caption") for text in _HEADINGS]
        self._more = create_button("", "link", name="all-clusters")
        self._more.setCheckable(True)
        self._more.toggled.connect(self.refresh)
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(12)
        self._grid.setVerticalSpacing(5)
        self._grid.setColumnStretch(0, 2)
        for column in _LOAD_COLUMNS:
            self._grid.setColumnStretch(column, 1)
            self._headings[column].setIndent(_LOAD_INDENT)

    def refresh(self) -> None:
        """Show the project's source clusters, the largest first."""
        project = self._session.project
        every = source_rows(project)
        listed = every if self._more.isChecked() else every[:_FIRST_ROWS]
        shown = {row.location: row for row in listed}
        self.setVisible(bool(shown))
        if list(shown) != list(self.rows):
            for old in self.rows.values():
                for widget in (*old.cells, old.reason):
                    widget.hide()
                    widget.deleteLater()
            self.rows = {location: _ClusterRow(self._session, location, self._edit_load) for location in shown}
            self._arrange()
        for location, row in shown.items():
            self.rows[location].show_row(row, is_open=is_plan_open(project))
        self._more.setText(tr("Show all {n:cluster|clusters}", n=len(every)))
        self._more.setAccessibleName(self._more.text())
        self._more.setVisible(len(every) > _FIRST_ROWS)

    def _arrange(self) -> None:
        grid = self._grid
        last = len(_HEADINGS)
        while grid.count():
            grid.takeAt(0)
        self._add_cells(self._headings, 0)
        for number, row in enumerate(self.rows.values()):
            top = 1 + 2 * number
            self._add_cells(row.cells, top)
            grid.addWidget(row.reason, top + 1, 0, 1, last + 1)
        grid.addWidget(self._more, 1 + 2 * len(self.rows), 0, 1, last, Qt.AlignmentFlag.AlignLeft)

    def _add_cells(self, cells: Sequence[QWidget], row: int) -> None:
        for column, cell in enumerate(cells):
            self._grid.addWidget(cell, row, column)
            if column in _COUNT_COLUMNS:
                self._grid.setAlignment(cell, Qt.AlignmentFlag.AlignRight)
