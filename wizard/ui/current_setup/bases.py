"""“As allocated” and “as used” side by side."""

from __future__ import annotations

from functools import partial
from typing import Final, get_args

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.current_setup.choices import (
    has_storage_choice,
    memory_saving,
    smaller_vms,
    unpriced_bases,
    with_basis,
    with_usage_answers,
)
from wizard.choices.current_setup.overview import has_imported_hosts
from wizard.choices.current_setup.prices import TodayPrices
from wizard.inventory.regrouping import with_choices
from wizard.model.imported.host_loads import lacks_period
from wizard.model.imported.planned_vms import DISK_BASIS_LABELS
from wizard.model.labels.field_table import FIELDS
from wizard.model.results.exploration import BASIS_LABELS, BasisOption, SizingBasis
from wizard.model.values.text import Text
from wizard.ui.current_setup.controls import GAP, DecisionCard
from wizard.ui.inventory.regroup import apply_regrouping
from wizard.ui.inventory.vm_exceptions import VmExceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.base import (
    Card,
    ComboBox,
    create_label,
    set_checked_silently,
)
from wizard.ui.widgets.fields.form import CheckField, ValueAccessor
from wizard.ui.widgets.fields.project_fields import FoldedSection, ProjectFields, create_line_field
from wizard.ui.widgets.priced_choices import PricedTile, format_against_offer
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_CARD_WIDTH: Final = 380
_MIN_TILE_WIDTH: Final = 300
_ROWS: Final = 5
_SHRINK_PATH: Final = "workload.shrink_memory"
_SHRINK_ACCESSOR: Final = ValueAccessor(
    lambda project: (
        project.workload.size_by == "measured"
        if project.workload.shrink_memory is None
        else project.workload.shrink_memory
    ),
    lambda project, shrinks: with_usage_answers(project, current_language(), shrink_memory=bool(shrinks)),
)
_RESERVE_ACCESSOR: Final = ValueAccessor(
    lambda project: project.workload.reserve_percent,
    lambda project, percent: with_usage_answers(project, current_language(), reserve_percent=percent),
)


class BasisTile(PricedTile):
    """One basis with today's demand, its design and its price."""

    def __init__(self, basis: SizingBasis) -> None:
        super().__init__(localise(BASIS_LABELS[basis]), "", name=f"size-by-{basis}", is_low=True)
        self._need = create_label("", "caption", wrap=True)
        need_row = QHBoxLayout()
        need_row.setSpacing(self._text_row.spacing())
        need_row.addWidget(self._need, 1)
        self._column.insertLayout(1, need_row)
        names = (create_label(tr("Demand today"), "caption"), create_label(tr("Design"), "caption"))
        width = max(name.sizeHint().width() for name in names)
        for row, name in zip((need_row, self._text_row), names, strict=True):
            name.setMinimumWidth(width)
            row.insertWidget(0, name)
        for label in (self._need, *names):
            label.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)

    def show_option(self, option: BasisOption, price: str, side_changes: Text | None, *, is_priced: bool) -> None:
        """Show the demand, and the design once it is priced."""
        sizes = map(current_language().size, (option.memory_bytes, option.disk_bytes))
        self._need.setText(" · ".join((tr("{n:core|cores}", n=option.cores), *sizes)))
        design = tr("no design") if is_priced else "…"
        if option.figures is not None:
            design = tr("{n:node|nodes}, {cores:core|cores}", n=option.figures.nodes, cores=option.figures.cores)
        self.set_description(design if side_changes is None else f"{design}. {localise(side_changes)}")
        self.show_price(price)
        self.setAccessibleDescription(f"{self._need.text()}; {self.accessibleDescription()}")


class BasisCalculation(Card):
    """The demand on one basis with its reasons, and the risk."""

    def __init__(self, basis: SizingBasis) -> None:
        super().__init__(localise(BASIS_LABELS[basis]))
        grid = QGridLayout()
        grid.setVerticalSpacing(3)
        grid.setColumnStretch(2, 1)
        grid.setColumnMinimumWidth(1, 92)
        self._rows = [
            (create_label("", "quiet"), create_label("", "amount"), create_label("", "caption", wrap=True))
            for _ in range(_ROWS)
        ]
        for row, labels in enumerate(self._rows):
            for column, label in enumerate(labels):
                label.setAlignment(Qt.AlignmentFlag.AlignTop)
                grid.addWidget(label, row, column)
        self.body.addLayout(grid)
        self.body.addStretch(1)

    def show_option(self, option: BasisOption, currency: str) -> None:
        for labels, texts in zip(self._rows, (*option.rows(currency), (None, None, None)), strict=False):
            for label, text in zip(labels, texts, strict=True):
                label.setText(localise(text))


class StorageBasis(QWidget):
    """Which of the imported disk figures counts as allocated."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        label = create_label(tr("Storage is based on"), "caption")
        self.combo = ComboBox()
        self.combo.setObjectName("import-storage")
        self.combo.setAccessibleName(label.text())
        self.combo.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        for value, text in DISK_BASIS_LABELS.items():
            self.combo.addItem(localise(text), value)
        self.combo.activated.connect(self._on_activated)
        label.setBuddy(self.combo)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(2)
        column.addWidget(label)
        column.addWidget(self.combo, 0, Qt.AlignmentFlag.AlignLeft)

    def refresh(self) -> None:
        """Show the choice where it makes a difference."""
        project = self._session.project
        self.setVisible(has_storage_choice(project))
        if project.inventory is not None:
            self.combo.setCurrentIndex(self.combo.findData(project.inventory.choices.storage))

    def _on_activated(self) -> None:
        change = partial(with_choices, storage=self.combo.currentData())
        apply_regrouping(self._session, change, Text("Storage is based on"))


class SizingBases(DecisionCard):
    """Both bases; without a measurement, how to get one. The page places ``settings``, which a link here unfolds."""

    path = "workload.size_by"

    def __init__(self, session: Session) -> None:
        super().__init__(tr("VM sizing"))
        self._session = session
        self._options: list[BasisOption] = []
        self.tiles = {basis: BasisTile(basis) for basis in get_args(SizingBasis)}
        self._columns = ResponsiveColumns(2, _MIN_TILE_WIDTH, gaps=(GAP, 6))
        self._calculations = {basis: BasisCalculation(basis) for basis in self.tiles}
        calculations = ResponsiveColumns(2, _MIN_CARD_WIDTH, gaps=(GAP, GAP))
        for basis, tile in self.tiles.items():
            tile.toggled.connect(self._on_toggled)
            self._columns.add(tile)
            calculations.add(self._calculations[basis])
        self._note = create_label("", "caption", wrap=True)
        self.shrink = CheckField(session, _SHRINK_PATH, FIELDS[_SHRINK_PATH].label, accessor=_SHRINK_ACCESSOR)
        self._saving = create_label("", "caption", wrap=True)
        self.vms = VmExceptions(session)
        reserve = ProjectFields(session, create_line_field(session, "workload.reserve_percent", _RESERVE_ACCESSOR))
        self.settings = FoldedSection(
            tr("Calculation, right-sizing and headroom"),
            "usage-settings",
            calculations,
            self.shrink,
            self._saving,
            self.vms,
            reserve,
        )
        self.settings.toggled.connect(self._show_settings)
        self.storage = StorageBasis(session)
        self.period = ProjectFields(session, "workload.measured_days")
        for widget in (self._columns, self._note, self.period, self.storage):
            self.add(widget)
        self.body.addWidget(self.settings.button, 0, Qt.AlignmentFlag.AlignLeft)
        self.add(self.settings.summary)
        self.body.addStretch(1)

    def refresh(self) -> None:
        """Calculate the demand on both bases; :meth:`show_prices` shows it."""
        project = self._session.project
        self._options = unpriced_bases(project, current_language())
        note = ""
        if not self._options and has_imported_hosts(project):
            note = tr(
                "The VMs are sized as allocated. To size them as used, import an export of RVTools, Live Optics or "
                "Nutanix Collector, or enter the hosts and their CPU load under More."
            )
        elif self._options and project.has_fixed_servers:
            note = tr("You chose the servers yourself, so they stay the same either way.")
        self._note.setText(note)
        self._note.setVisible(bool(note))
        self.setVisible(bool(project.workload.groups) and bool(self._options or note or has_storage_choice(project)))
        for widget in (self._columns, self.settings, self.settings.button):
            widget.setVisible(bool(self._options))
        workload = project.workload
        is_period_open = any(lacks_period(group.measured) for group in workload.groups)
        self.period.setVisible(is_period_open or workload.measured_days is not None)
        self.period.refresh()
        self.storage.refresh()
        self.settings.refresh()
        self._show_settings()

    def show_prices(self, prices: TodayPrices) -> None:
        """Show each basis with its design, if that is known."""
        session = self._session
        currency = session.assessment.currency if session.assessment else ""
        for option in self._options:
            priced = prices.bases.get(option.basis)
            is_chosen = option.basis == session.project.workload.size_by
            price = ""
            if priced is not None and priced.figures is not None and not is_chosen:
                price = format_against_offer(priced.figures.total_net, session)
            tile = self.tiles[option.basis]
            set_checked_silently(tile, is_chosen)
            tile.show_option(
                priced or option, price, prices.side_changes.get(option.basis), is_priced=priced is not None
            )
            self._calculations[option.basis].show_option(priced or option, currency)

    def _on_toggled(self) -> None:
        basis = next(basis for basis, tile in self.tiles.items() if tile is self.sender())
        set_checked_silently(self.tiles[basis], True)
        if basis != self._session.project.workload.size_by:
            apply_regrouping(self._session, partial(with_basis, basis=basis), BASIS_LABELS[basis])

    def _show_settings(self) -> None:
        self.settings.summary.setVisible(bool(self._options and self.settings.summary.text()))
        if self.settings.is_open:
            (count, freed) = memory_saving(self._session.project)
            smaller = smaller_vms(self._session.project)
            text = Text(
                "Shrinking {n:VM|VMs} frees {size:size}. Databases and VMs that balloon or swap stay as they are."
            )
            self._saving.setText(localise(text.filled(n=count, size=freed)))
            self.vms.show_vms(smaller, smaller)
