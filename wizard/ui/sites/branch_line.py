"""One kind of branch on the Sites step: its VMs, its automatic restart, and the hardware and price that follow."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QBoxLayout, QFrame, QGridLayout, QHBoxLayout, QSizePolicy, QVBoxLayout, QWidget

from wizard.choices.availability.failure_levels import LEVEL_TITLES
from wizard.choices.sites.branch_restart import BranchPrice, describe_changes_elsewhere
from wizard.choices.sites.branches import describe_branch_hardware, describe_branch_loss, describe_branch_price
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.results.change_pricing import PricedChange
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.project.branches import (
    BranchNames,
    branch_vms,
    count_branches,
    has_listed_vms,
    restart_answer,
    site_rows,
    with_branch_vms,
)
from wizard.project.default_names import naming_language
from wizard.project.site_layout import branch_sites, site_guest_count, site_names
from wizard.ui.models.columns import EditableColumn
from wizard.ui.sites.branch_restart import RestartTick
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import GUEST_SIZE_CODEC, NumberCodec
from wizard.ui.widgets.base import (
    create_button,
    create_label,
    create_separator,
    set_button_text,
    set_style_property,
    show_text,
)
from wizard.ui.widgets.fields.form import FormField, LineField, ValueAccessor
from wizard.ui.widgets.fields.record_fields import RecordFields
from wizard.ui.widgets.fields.record_form import RecordAttempt, RecordForm
from wizard.ui.widgets.priced_choices import format_difference, format_side_changes
from wizard.ui.widgets.results.dimmer import Dimmer

BRANCH_PATH: Final = "sites:branch"
"""Rejected inputs are numbered by line, because a site's position in the project changes with the layout."""
_VM_PARTS: Final = (
    EditableColumn("count", Text("VMs in each"), NumberCodec(whole=True)),
    EditableColumn("vcpus", Text("vCPU / VM"), NumberCodec("vCPU", whole=True)),
    EditableColumn("memory", Text("Memory / VM"), GUEST_SIZE_CODEC),
    EditableColumn("disk", Text("Disk / VM"), GUEST_SIZE_CODEC),
)
_COLUMN_WIDTHS: Final = (62, 80, 68, 88, 88)
_FIELD_GAP: Final = 7
_FIELD_HEIGHT: Final = 30


class LineShape(NamedTuple):
    """What decides which controls a line has."""

    names: BranchNames
    has_count: bool
    has_vm_fields: bool
    is_named: bool

    @classmethod
    def of(cls, project: Project, names: BranchNames) -> LineShape:
        """Return the shape of the line for some sites."""
        if len(names) > 1:
            return cls(names, has_count=False, has_vm_fields=False, is_named=False)
        is_branch = names[0] in site_names(project, "branch")
        is_named = len(branch_sites(project)) > 1 or not is_branch
        return cls(names, is_branch, not has_listed_vms(project, names[0]), is_named)


class _CountField(LineField):
    is_compact = True

    def _parses_to_current_value(self, text: str) -> bool:
        # An emptied field means one branch. Filling that in at once would turn the next 8 into 18.
        return self.value() == 1 if not text else super()._parses_to_current_value(text)


class BranchLine(QFrame):
    """Several sites on one line have a summary instead of fields."""

    removal_requested = Signal(object)
    sites_requested = Signal()

    def __init__(self, session: Session, shape: LineShape, number: int) -> None:
        super().__init__()
        self._session = session
        self._number = number
        self.shape = shape
        self.setAccessibleName(shape.names[0] if shape.is_named else tr("Branches"))
        self.count: LineField | None = None
        self.vms: RecordFields | None = None
        self._replication: PricedChange | None = None
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(6)
        if shape.is_named:
            self._add_name()
        self.restart = RestartTick(session, shape.names, number)
        self._inputs = QBoxLayout(QBoxLayout.Direction.LeftToRight)
        self._inputs.setSpacing(14)
        self._column.addLayout(self._inputs)
        self._inputs.addWidget(self._create_fields())
        self._inputs.addWidget(self.restart, 1)
        self.message = create_label("", wrap=True)
        self._column.addWidget(self.message)
        self._add_result()

    def _add_name(self) -> None:
        name = self.shape.names[0]
        remove = create_button(tr("Remove"), "link", name=f"branch-remove-{self._number}")
        remove.setAccessibleDescription(name)
        remove.clicked.connect(self._on_remove)
        row = QHBoxLayout()
        row.addWidget(create_label(name, "strong", wrap=True), 1)
        row.addWidget(remove)
        self._column.addWidget(create_separator())
        self._column.addLayout(row)

    def _create_fields(self) -> QWidget:
        shape = self.shape
        path = f"{BRANCH_PATH}.{self._number}"
        fields = QWidget()
        fields.setFixedWidth(sum(_COLUMN_WIDTHS) + _FIELD_GAP * len(_VM_PARTS))
        self._grid = QGridLayout(fields)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(_FIELD_GAP)
        self._grid.setVerticalSpacing(3)
        self._grid.setRowMinimumHeight(1, _FIELD_HEIGHT)
        if shape.has_count:
            accessor = ValueAccessor(partial(count_branches, names=shape.names), partial(_with_count, shape.names))
            codec = NumberCodec(whole=True)
            self.count = _CountField(self._session, f"{path}.count", Text("Branches"), codec, accessor=accessor)
            self.count.setFixedWidth(_COLUMN_WIDTHS[0])
            self._add_field(self.count, 0)
        if shape.has_vm_fields:
            self._add_vm_fields(f"{path}.vms")
        else:
            self._add_summary()
        return fields

    def _add_field(self, field: FormField, column: int) -> None:
        label = create_label(localise(field.name), "small-label")
        label.setBuddy(field)
        field.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._grid.addWidget(label, 0, column)
        self._grid.addWidget(field, 1, column)
        self._grid.setColumnStretch(column, _COLUMN_WIDTHS[column])

    def _add_vm_fields(self, path: str) -> None:
        name = self.shape.names[0]
        store = partial(with_branch_vms, name=name, language=naming_language(self._session.project))
        required = [part.key for part in _VM_PARTS]
        form = RecordForm(Text("VMs at {site}", site=name), _VM_PARTS, required, partial(branch_vms, name=name), store)
        self.vms = RecordFields(self._session, path, form, self)
        self.vms.shown.connect(self._show_message)
        for column, field in enumerate(self.vms.fields.values(), start=1):
            self._add_field(field, column)

    def _add_summary(self) -> None:
        self.summary = create_label("")
        if len(self.shape.names) > 1:
            title = tr("Branches")
            link = create_button(tr("Show the sites"), "link", name="branch-sites")
            link.clicked.connect(self.sites_requested)
        else:
            title = localise(_VM_PARTS[0].title)
            link = create_button(tr("Change under Workload …"), "link", name=f"branch-workload-{self._number}")
            link.clicked.connect(self._on_workload)
        row = QHBoxLayout()
        row.addWidget(self.summary)
        row.addWidget(link)
        row.addStretch(1)
        self._grid.addWidget(create_label(title, "small-label"), 0, 1)
        self._grid.addLayout(row, 1, 1)
        self._grid.setColumnStretch(1, sum(_COLUMN_WIDTHS[1:]))

    def _add_result(self) -> None:
        self.hardware = create_label("", "quiet", wrap=True)
        self.price = create_label("", "strong")
        self.loss = create_label("", "quiet", wrap=True)
        self.accept_loss = create_button("", "link", name=f"branch-replication-{self._number}")
        self.accept_loss.clicked.connect(self._on_accept_loss)
        self.side_changes = create_label("", "caption", wrap=True)
        self._result = QWidget()
        self._dimmer = Dimmer(self._session, self._result)
        lines = QVBoxLayout(self._result)
        lines.setContentsMargins(0, 0, 0, 0)
        lines.setSpacing(2)
        for sentence, figure in ((self.hardware, self.price), (self.loss, self.accept_loss)):
            row = QHBoxLayout()
            row.setSpacing(12)
            row.addWidget(sentence, 1)
            row.addWidget(figure, 0, Qt.AlignmentFlag.AlignTop)
            lines.addLayout(row)
        lines.addWidget(self.side_changes)
        self._column.addWidget(self._result)

    def set_narrow(self, *, is_narrow: bool) -> None:
        """Put the tick below the fields, or beside them."""
        self._inputs.setDirection(QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight)

    def show_line(self, offer: Offer | None, price: BranchPrice | None) -> None:
        """Show the project's answers, the offer's hardware and price, and what the clicks cost as far as known."""
        if self.count is not None:
            self.count.refresh()
        if self.vms is not None:
            self.vms.refresh()
        else:
            self.summary.setText(self._summarise_vms())
        self.restart.show_price(None if price is None else price.restart)
        self._show_message()
        self._show_result(offer)
        self._replication = None if price is None else price.replication
        self.accept_loss.setVisible(self._replication is not None)
        if self._replication is not None:
            text = f"{localise(self._replication.title)} ({format_difference(self._replication)})"
            set_button_text(self.accept_loss, text)
        show_text(self.side_changes, "\n".join(self._describe_side_effects(price)))

    def _describe_side_effects(self, price: BranchPrice | None) -> list[str]:
        if price is None:
            return []
        names = self.shape.names
        click = price.restart
        if restart_answer(self._session.project, names) is True:
            click = replace(click, title=LEVEL_TITLES["basic"])
        elif click.obstacle is not None:
            return [f"{localise(click.title)}: {localise(click.obstacle)}"]
        return format_side_changes([click, price.replication], partial(describe_changes_elsewhere, names))

    def _summarise_vms(self) -> str:
        project = self._session.project
        names = self.shape.names
        if len(names) == 1:
            return tr("{n:VM|VMs}", n=site_guest_count(project, names[0]))
        vms = sum(site.count * site_guest_count(project, site.name) for site in project.sites if site.name in names)
        return tr("{n:branch|branches} with {vms:VM|VMs} in total", n=count_branches(project, names), vms=vms)

    def _show_message(self) -> None:
        problem = RecordAttempt(None) if self.vms is None else self.vms.problem
        hint = ""
        if self.vms is not None and self.vms.stored is None:
            hint = tr("Enter the VMs of one branch. Until then, the offer includes no servers for the branches.")
            if self.shape.is_named:
                hint = tr("Enter the VMs of one such branch. Until then, the offer includes no servers for it.")
        set_style_property(
            self.message, "level", "blocker" if problem.faulty and not problem.is_incomplete else "warning"
        )
        show_text(self.message, problem.message or hint)

    def _show_result(self, offer: Offer | None) -> None:
        names = self.shape.names
        hardware = None if offer is None else describe_branch_hardware(offer.design, names)
        self._result.setVisible(hardware is not None)
        self._dimmer.refresh()
        if offer is not None:
            asks_for_restart = restart_answer(offer.project, names) is True
            self.hardware.setText(localise(hardware))
            self.price.setText(localise(describe_branch_price(offer, names)))
            show_text(self.loss, localise(describe_branch_loss(offer.design, names, asks_for_restart=asks_for_restart)))

    def _on_accept_loss(self) -> None:
        if self._replication is not None:
            self.restart.checkbox.setFocus()  # The link disappears.
            self._session.clicks.apply_priced(self._replication)

    def _on_remove(self) -> None:
        self.removal_requested.emit(self.shape.names)

    def _on_workload(self) -> None:
        self._session.navigation.step_requested.emit(StepId.WORKLOAD)


def _with_count(names: BranchNames, project: Project, count: int | None) -> Project:
    return with_answer(project, f"sites.{site_rows(project, names)[0]}.count", count)
