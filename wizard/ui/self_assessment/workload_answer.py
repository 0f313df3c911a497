"""The answer to what a customer runs: a size, a count or a list."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QGridLayout, QSizePolicy, QVBoxLayout, QWidget

from wizard.model.labels.names import plain_size
from wizard.model.values.text import Language, Text
from wizard.project.applications import staff_limits, staff_size
from wizard.self_assessment import wording
from wizard.self_assessment.workload import ListedWorkload, listed_workload, with_staff_size, without_list
from wizard.ui.inventory.totals import TOTALS_PATH, TotalsEditor
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import SizeCodec
from wizard.ui.widgets.base import create_button, create_label, show_text
from wizard.ui.widgets.fields.form import CheckField
from wizard.ui.widgets.fields.segments import Segments
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_COLUMN_WIDTH: Final = 250


class _DataCodec(SizeCodec):
    """Shows a size as the customer's operating system does: in binary units, but as TB."""

    def to_text(self, value: int | None, language: Language) -> str:
        return super().to_text(value, language).replace("iB", "B")


class WorkloadAnswer(QFrame):
    """Shows the three ways to answer, or else what was read from a list."""

    import_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        names = {"guests": wording.COUNT_QUESTION, "disk": Text("Data in total, TB")}
        self.totals = TotalsEditor(session, names, _DataCodec(binary=True, default_unit="TB"))
        self.import_button = create_button(tr("Open a list …"), name="import")
        self.import_button.clicked.connect(self.import_requested)
        self.import_button.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
        self._ways = ResponsiveColumns(3, _MIN_COLUMN_WIDTH, gaps=(12, 12))
        self._add_way(localise(wording.STAFF_QUESTION), self._build_sizes(), localise(wording.STAFF_HINT))
        self._add_way("", self.totals, localise(wording.COUNT_HINT))
        self._add_way(localise(wording.LIST_QUESTION), self.import_button, tr("From RVTools, another tool or Excel."))
        self.summary = ListSummary(session)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self._ways)
        column.addWidget(self.summary)

    def _add_way(self, title: str, control: QWidget, hint: str) -> None:
        way = QWidget()
        column = QVBoxLayout(way)
        column.setContentsMargins(0, 0, 0, 0)
        if title:
            column.addWidget(create_label(title, "label"))
        column.addWidget(control)
        column.addWidget(create_label(hint, "caption", wrap=True))
        column.addStretch(1)
        self._ways.add(way)

    def _build_sizes(self) -> QFrame:
        titles = {size: wording.STAFF_OPTION.filled(n=staff) for size, staff in staff_limits().items()}
        self.sizes = Segments("staff", wording.STAFF_QUESTION, titles)
        self.sizes.setObjectName("staff-sizes")  # Neither is selected at first, so each needs its own frame.
        self.sizes.chosen.connect(self._on_size)
        return self.sizes

    def refresh(self) -> None:
        """Show the project's answer."""
        project = self._session.project
        listed = listed_workload(project)
        self._ways.setVisible(listed is None)
        self.summary.setVisible(listed is not None)
        if listed is None:
            self.totals.refresh()
            self.sizes.show_choice(staff_size(project))
        else:
            self.summary.show_list(listed)

    def _on_size(self, size: str) -> None:
        session = self._session
        for path in [path for path in session.rejected_inputs if path.startswith(TOTALS_PATH)]:
            session.rejected_inputs.drop(path)
        session.apply_change(with_staff_size(session.project, size, i18n.current_language()), wording.STAFF_QUESTION)
        self.refresh()


class ListSummary(QFrame):
    """The totals of a list. VMs that were entered in expert mode have neither of its two controls."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setProperty("role", "inset")
        self._source = create_label("", "caption", wrap=True)
        self.remove_button = create_button(tr("Remove the list"), "link", name="remove-list")
        self.remove_button.clicked.connect(self._on_remove)
        self.attach = CheckField(session, "offer.attach_vm_list", Text("Attach this list to the report"))
        self._figures = [(create_label("", "column-price"), create_label("", "caption", wrap=True)) for _ in range(4)]
        figures = QGridLayout()
        figures.setHorizontalSpacing(20)
        figures.setVerticalSpacing(0)
        for number, (figure, caption) in enumerate(self._figures):
            figures.addWidget(figure, 0, number)
            figures.addWidget(caption, 1, number, Qt.AlignmentFlag.AlignTop)
        grid = QGridLayout(self)
        grid.setContentsMargins(14, 6, 14, 10)
        grid.setVerticalSpacing(0)
        grid.setColumnStretch(0, 1)
        grid.addWidget(self._source, 0, 0)
        grid.addWidget(self.remove_button, 0, 1, Qt.AlignmentFlag.AlignRight)
        grid.addLayout(figures, 1, 0)
        grid.addWidget(self.attach, 1, 1, Qt.AlignmentFlag.AlignBottom)

    def show_list(self, listed: ListedWorkload) -> None:
        """Show where the VMs come from, and their totals."""
        inventory = self._session.project.inventory
        source = tr("Entered in expert mode")
        if inventory is not None:
            source = ", ".join(inventory.files)[:200] or tr("Read from your list")
        self._source.setText(source)
        self.remove_button.setVisible(inventory is not None)
        self.attach.refresh()
        self.attach.setVisible(inventory is not None and bool(inventory.vms))
        data = tr("of disks")
        if listed.used_bytes != listed.disk_bytes:
            data = tr("used, of {size} of disks", size=plain_size(listed.disk_bytes))
        number = i18n.current_language().number
        texts = (
            (number(listed.running), tr("virtual servers run")),
            (number(listed.stored) if listed.stored else "", tr("only stored")),
            (localise(plain_size(listed.used_bytes)), data),
            (number(listed.machines) if listed.machines else "", tr("machines today")),
        )
        for (figure, caption), (value, meaning) in zip(self._figures, texts, strict=True):
            show_text(figure, value)
            show_text(caption, meaning if value else "")

    def _on_remove(self) -> None:
        self._session.apply_change(
            without_list(self._session.project, i18n.current_language()), Text("Remove the list")
        )
