"""The capacity calculator: raw to usable capacity of given drives, without a project."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QComboBox, QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.configurator.capacity_calculator import (
    DRIVE_SIZE_HINT,
    REDUNDANCIES,
    CapacityResult,
    StorageHardware,
    advertised_bytes,
    calculate_capacity,
    describe_redundancy,
    is_drive_size,
)
from wizard.flow.steps import new_project
from wizard.model.inputs.project import Preferences
from wizard.model.results.layout import ReplicatedPool
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.model.values.units import GB
from wizard.ui.configurator.capacity_card import CapacityCard
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.runtime.scheduler import StepScheduler, WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, FieldCodec, NumberCodec, SizeCodec, describe_input_error
from wizard.ui.text.screen_reader import announce
from wizard.ui.tools.tool import ToolDialog
from wizard.ui.widgets.base import Card, ComboBox, create_button, create_label, not_none
from wizard.ui.widgets.fields.labelled import LabelledControl
from wizard.ui.widgets.results.findings import FindingList
from wizard.ui.widgets.scroll import ScrollPage

_INITIAL: Final = StorageHardware(3, 4, 3840 * GB, ReplicatedPool())
_LISTED_COUNTS: Final = range(1, 25)


class _ValueField(LabelledControl):
    """A value that is typed or chosen from a list."""

    def __init__(self, label: str, name: str, codec: FieldCodec, initial: int) -> None:
        self.combo = ComboBox()
        self.codec = codec
        self.combo.setObjectName(name)
        self.combo.setEditable(True)
        self.combo.setInsertPolicy(QComboBox.InsertPolicy.NoInsert)
        self.combo.setCompleter(None)  # type: ignore[arg-type]  # it would complete 1 to 10
        super().__init__(label, self.combo)
        self.combo.setEditText(codec.to_text(initial, i18n.current_language()))

    def list_values(self, values: Iterable[int]) -> None:
        """Fill the list and keep the text."""
        text = self.combo.currentText()
        self.combo.addItems([self.codec.to_text(value, i18n.current_language()) for value in values])
        self.combo.setCurrentIndex(self.combo.findText(text))
        self.combo.setEditText(text)

    def read(self) -> int | None:
        """Return the value, or None after showing why it is invalid."""
        try:
            value = self.codec.parse(self.combo.currentText(), i18n.current_language())
            if value is None:
                raise InputFault(Text("a value is required"))
            self._check(value)
        except INPUT_ERRORS as error:
            self.show_error(describe_input_error(error))
            return None
        self.show_error("")
        return int(value)

    def _check(self, value: int) -> None:
        """Raise an input error unless the value is valid for the pin that the field is named after."""
        Preferences.model_validate({self.combo.objectName(): value})


class _DriveSizeField(_ValueField):
    def _check(self, value: int) -> None:
        if not is_drive_size(value):
            raise InputFault(DRIVE_SIZE_HINT)


class CapacityTool(ToolDialog):
    """Recalculates on every input, and starts a project with the hardware."""

    guide_page = "start-page"
    preferred_size = (900, 560)
    project_chosen = Signal(object)
    """Carries the answers of the new project."""

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget) -> None:
        super().__init__(session, dialogs, parent, tr("Capacity calculator"))
        self.setAcceptDrops(False)
        self.capacity: CapacityResult | None = None
        self._continue_when_calculated = False
        self._job = self.create_job()
        self._findings_scheduler = StepScheduler(self)

    def build(self) -> WorkSteps:
        """Build the inputs and the result, then load the catalogue's drive sizes."""
        self.add_section(create_label(self.windowTitle(), "title"))
        self.add_section(self._build_inputs())
        yield
        self.add_section(self._build_result(), 1)
        self.add_section(self._build_footer())
        load_sizer = self.session.services.sizer
        self._job.run(
            "",
            tr("The catalogue cannot be read."),
            lambda: sorted({advertised_bytes(drive) for drive in load_sizer().catalogue.drives}),
            self._on_sizes_loaded,
            self.reject,
        )

    @property
    def initial_focus(self) -> QWidget:
        """The number of nodes."""
        return self.nodes

    def _build_inputs(self) -> QHBoxLayout:
        count = NumberCodec(whole=True)
        self.nodes = _ValueField(tr("Nodes"), "nodes_per_site", count, _INITIAL.nodes)
        self.drives = _ValueField(tr("Drives per node"), "drives_per_node", count, _INITIAL.drives_per_node)
        self.drive_size = _DriveSizeField(
            tr("Drive size"), "drive-size", SizeCodec(default_unit="TB"), _INITIAL.advertised_bytes
        )
        self.redundancy = ComboBox()
        self.redundancy.setObjectName("redundancy")
        self.redundancy.addItems([localise(describe_redundancy(redundancy)) for redundancy in REDUNDANCIES])
        self.redundancy.setMaxVisibleItems(len(REDUNDANCIES))
        self.redundancy.setCurrentIndex(REDUNDANCIES.index(_INITIAL.redundancy))
        row = QHBoxLayout()
        row.setSpacing(12)
        for field in (self.nodes, self.drives, self.drive_size):
            row.addWidget(field, 1)
        row.addWidget(LabelledControl(tr("Redundancy"), self.redundancy), 2)
        return row

    def _build_result(self) -> ScrollPage:
        self.card = CapacityCard(opens_calculations=False)
        self.no_result = Card(tr("No result"))
        self.reason = create_label("", wrap=True)
        self.no_result.add(self.reason)
        self.no_result.hide()
        self.findings = FindingList()
        content = QWidget()
        page = ScrollPage()
        column = QVBoxLayout(content)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.card, 1)
        column.addWidget(self.no_result)
        column.addWidget(self.findings)
        column.addStretch()
        page.setAccessibleName(tr("Capacity"))
        page.setWidget(content)
        return page

    def _build_footer(self) -> QHBoxLayout:
        self.difference = create_label("", "caption", wrap=True)
        self.continue_button = create_button(tr("Continue as a project"), "primary", name="capacity-continue")
        self.continue_button.clicked.connect(self._on_continue)
        close_button = create_button(tr("Close"), name="capacity-close")
        close_button.clicked.connect(self.reject)
        row = QHBoxLayout()
        row.addWidget(self.difference, 1)
        row.addWidget(self.continue_button)
        row.addWidget(close_button)
        return row

    def _on_sizes_loaded(self, sizes: list[int]) -> None:
        for field, values in ((self.nodes, _LISTED_COUNTS), (self.drives, _LISTED_COUNTS), (self.drive_size, sizes)):
            field.list_values(values)
            field.combo.editTextChanged.connect(self._calculate)
        self.redundancy.currentIndexChanged.connect(self._calculate)
        not_none(self.nodes.combo.lineEdit()).selectAll()
        self._calculate()
        self.mark_ready()

    def _read_hardware(self) -> StorageHardware | None:
        redundancy = REDUNDANCIES[self.redundancy.currentIndex()]
        is_zfs = isinstance(redundancy, str)
        self.nodes.combo.setEnabled(not is_zfs)
        self.nodes.set_hint(tr("A ZFS pool is on one node.") if is_zfs else "")
        nodes = 1 if is_zfs else self.nodes.read()
        drives = self.drives.read()
        size = self.drive_size.read()
        if nodes is None or drives is None or size is None:
            return None
        return StorageHardware(nodes, drives, size, redundancy)

    def _calculate(self) -> None:
        self._continue_when_calculated = False
        if (hardware := self._read_hardware()) is None:
            self._job.cancel()
            self._show_no_result("")
            return
        load_sizer = self.session.services.sizer
        today = self.session.services.today()

        def calculate() -> CapacityResult | InputFault:
            try:
                return calculate_capacity(hardware, load_sizer(), new_project(), today)
            except InputFault as fault:
                return fault

        self._job.run("", tr("No result"), calculate, self._on_calculated)

    def _on_calculated(self, result: CapacityResult | InputFault) -> None:
        if isinstance(result, InputFault):
            self._show_no_result(describe_input_error(result))
            return
        self.capacity = result
        self.no_result.hide()
        self.card.show_column(result.steps)
        self.card.show()
        self._findings_scheduler.run(self.findings.refresh_in_steps(result.findings))
        self.difference.setText(localise(result.project_difference))
        self.continue_button.setAccessibleDescription(self.difference.text())
        self.continue_button.setEnabled(True)
        announce(self.card.heading.text(), "capacity")
        if self._continue_when_calculated:
            self._on_continue()

    def _show_no_result(self, reason: str) -> None:
        self.capacity = None
        self.card.hide()
        self.reason.setText(reason)
        self.no_result.show()
        self._findings_scheduler.run(self.findings.refresh_in_steps(()))
        self.difference.setText("")
        self.continue_button.setEnabled(False)
        if reason:
            announce(reason, "capacity")

    def _on_continue(self) -> None:
        if self._job.busy:
            self._continue_when_calculated = True
        elif self.capacity is not None:
            answers = self.capacity.answers
            self.reject()
            self.project_chosen.emit(answers)

    def shut_down(self) -> None:
        """Stop all work, before the dialog closes."""
        self._findings_scheduler.stop()
        super().shut_down()
