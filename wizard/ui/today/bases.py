"""“As allocated” and “as used” side by side."""

from __future__ import annotations

from functools import partial
from typing import Final, get_args

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.flow.inventory.planned_vms import DISK_BASIS_LABELS
from wizard.flow.inventory.regrouping import with_choices
from wizard.flow.today.choices import (
    has_storage_choice,
    memory_saving,
    smaller_vms,
    unpriced_bases,
    with_basis,
    with_usage_answers,
)
from wizard.flow.today.prices import TodayPrices
from wizard.model.labels.field_table import FIELDS
from wizard.model.results.exploration import BASIS_LABELS, BasisOption, SizingBasis
from wizard.model.values.text import Text
from wizard.ui.inventory.regroup import apply_regrouping
from wizard.ui.inventory.vm_exceptions import VmExceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.base import (
    Card,
    ComboBox,
    create_button,
    create_label,
    set_checked_silently,
    set_style_property,
)
from wizard.ui.widgets.fields.form import CheckField, ValueAccessor
from wizard.ui.widgets.fields.project_fields import FoldedSection, ProjectFields, create_line_field
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_CARD_WIDTH: Final = 380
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


class BasisCard(Card):
    """One basis: its design and price, its demand with the reasons, and its risk."""

    def __init__(self, session: Session, basis: SizingBasis) -> None:
        super().__init__()
        self._session = session
        self._basis = basis
        self.button = create_button(localise(BASIS_LABELS[basis]), "choice", name=f"size-by-{basis}")
        self.button.setCheckable(True)
        self.button.toggled.connect(self._on_toggled)
        self._design = create_label("", "caption", wrap=True)
        self.price = create_label("", "figure")
        self._demand = create_label("", "caption", wrap=True)
        for widget, stretch in ((self.button, 0), (self._design, 1), (self.price, 0)):
            self.header.addWidget(widget, stretch)
        self.details = QWidget()
        grid = QGridLayout(self.details)
        grid.setContentsMargins(0, 0, 0, 0)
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
        self.body.addLayout(self.header)
        self.add(self._demand)
        self.add(self.details)
        self.body.addStretch(1)

    def show_option(self, option: BasisOption, *, is_priced: bool) -> None:
        """Show the demand, and the design once it is priced."""
        session = self._session
        figures = option.figures
        currency = session.assessment.currency if session.assessment else ""
        is_chosen = self._is_chosen()
        set_checked_silently(self.button, is_chosen)
        set_style_property(self, "chosen", is_chosen)
        price = tr("no design") if is_priced else "…"
        design = ""
        if figures is not None:
            price = tr("{amount:estimate} {currency}", amount=figures.total_net, currency=currency)
            design = tr("{n:node|nodes}, {cores:core|cores}", n=figures.nodes, cores=figures.cores)
        self.price.setText(price)
        self._design.setText(design)
        demand = Text("The VMs need {cores:core|cores}, {memory:size} of memory and {disks:size} of storage today.")
        self._demand.setText(
            localise(demand.filled(cores=option.cores, memory=option.memory_bytes, disks=option.disk_bytes))
        )
        self.button.setAccessibleDescription(f"{price}, {design}")
        for labels, texts in zip(self._rows, (*option.rows(currency), (None, None, None)), strict=False):
            for label, text in zip(labels, texts, strict=True):
                label.setText(localise(text))

    def _is_chosen(self) -> bool:
        return self._session.project.workload.size_by == self._basis

    def _on_toggled(self) -> None:
        set_checked_silently(self.button, True)
        if not self._is_chosen():
            apply_regrouping(self._session, partial(with_basis, basis=self._basis), BASIS_LABELS[self._basis])


class StorageBasis(QWidget):
    """Which of the imported disk figures counts as allocated."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        label = create_label(tr("Storage is based on"))
        self.combo = ComboBox()
        self.combo.setObjectName("import-storage")
        self.combo.setAccessibleName(label.text())
        self.combo.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        for value, text in DISK_BASIS_LABELS.items():
            self.combo.addItem(localise(text), value)
        self.combo.activated.connect(self._on_activated)
        label.setBuddy(self.combo)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(label)
        row.addWidget(self.combo)
        row.addStretch(1)

    def refresh(self) -> None:
        """Show the choice where it makes a difference."""
        project = self._session.project
        self.setVisible(has_storage_choice(project))
        if project.inventory is not None:
            self.combo.setCurrentIndex(self.combo.findData(project.inventory.choices.storage))

    def _on_activated(self) -> None:
        change = partial(with_choices, storage=self.combo.currentData())
        apply_regrouping(self._session, change, Text("Storage is based on"))


class SizingBases(QWidget):
    """Both cards with the settings of “as used”; without a measurement, how to get one."""

    path = "workload.size_by"

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._options: list[BasisOption] = []
        self.cards = {basis: BasisCard(session, basis) for basis in get_args(SizingBasis)}
        self._columns = ResponsiveColumns(2, _MIN_CARD_WIDTH, gaps=(10, 10), fill=True)
        for card in self.cards.values():
            self._columns.add(card)
        self._note = create_label("", "caption", wrap=True)
        self.shrink = CheckField(session, _SHRINK_PATH, FIELDS[_SHRINK_PATH].label, accessor=_SHRINK_ACCESSOR)
        self._saving = create_label("", "caption", wrap=True)
        self.vms = VmExceptions(session)
        reserve = ProjectFields(session, create_line_field(session, "workload.reserve_percent", _RESERVE_ACCESSOR))
        self.settings = FoldedSection(
            tr("Calculation, smaller VMs and headroom"), "usage-settings", self.shrink, self._saving, self.vms, reserve
        )
        self.settings.toggled.connect(self._show_smaller_vms)
        self.storage = StorageBasis(session)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        for widget in (self._columns, self._note, self.storage, self.settings):
            column.addWidget(widget)

    def refresh(self) -> None:
        """Calculate the demand on both bases; :meth:`show_prices` shows it."""
        project = self._session.project
        self.setVisible(bool(project.workload.groups))
        self._options = unpriced_bases(project, current_language())
        note = ""
        if not self._options and project.existing.servers:
            note = tr(
                "The VMs are sized as allocated. To size them as used, import an export of RVTools, Live Optics or "
                "Nutanix Collector, or enter the hosts and their CPU load under More."
            )
        elif self._options and project.has_fixed_servers:
            note = tr("You chose the servers yourself, so they stay the same either way.")
        self._note.setText(note)
        self._note.setVisible(bool(note))
        for widget in (self._columns, self.settings):
            widget.setVisible(bool(self._options))
        self.storage.refresh()
        self.settings.refresh()
        self._show_smaller_vms()

    def show_prices(self, prices: TodayPrices) -> None:
        """Show each basis with its design, if that is known."""
        for option in self._options:
            priced = prices.bases.get(option.basis)
            self.cards[option.basis].show_option(priced or option, is_priced=priced is not None)

    def _show_smaller_vms(self) -> None:
        for card in self.cards.values():
            card.details.setVisible(self.settings.is_open)
        if self.settings.is_open:
            (count, freed) = memory_saving(self._session.project)
            smaller = smaller_vms(self._session.project)
            text = Text(
                "Shrinking {n:VM|VMs} frees {size:size}. Databases and VMs that balloon or swap stay as they are."
            )
            self._saving.setText(localise(text.filled(n=count, size=freed)))
            self.vms.show_vms(smaller, smaller)
