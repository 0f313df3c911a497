"""What stands below the columns: a button for each design without a column, and the impossible topologies."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from wizard.choices.alternatives.alternative_rows import describe_caveat
from wizard.choices.alternatives.designs import Alternative, Alternatives
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, clear_layout, create_button, create_label, not_none
from wizard.ui.widgets.column_table import LABEL_WIDTH
from wizard.ui.widgets.priced_choices import format_difference
from wizard.ui.widgets.wrapping_row import WrappingRow


class _DesignButton(QPushButton):
    """A design's name above its price difference."""

    def __init__(self, design: Alternative, *, is_printed: bool) -> None:
        super().__init__()
        self.key = design.key
        remarks = [format_difference(design.change), localise(describe_caveat(design))]
        if is_printed:
            remarks.append(tr("shown in the offer"))
        remark = ", ".join(dict.fromkeys(filter(None, remarks)))
        self.setObjectName(f"compare-{design.key}")
        self.setAutoDefault(False)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setAccessibleName(tr("Compare {name}", name=design.name))
        self.setAccessibleDescription(remark)
        lines = QVBoxLayout(self)
        lines.setContentsMargins(10, 6, 10, 6)
        lines.setSpacing(1)
        for label in (create_label(localise(design.name)), create_label(remark, "caption")):
            label.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            lines.addWidget(label)

    def sizeHint(self) -> QSize:
        return not_none(self.layout()).sizeHint()


class OtherDesigns(QWidget):
    """The buttons, and a link that opens the reasons against the other topologies."""

    chosen = Signal(str)
    """Carries the key of the design that is to get a column."""

    def __init__(self) -> None:
        super().__init__()
        self._buttons = QHBoxLayout()
        self._buttons.setSpacing(0)
        self.impossible_button = create_button("", "link", name="impossible-topologies")
        self.impossible_button.setCheckable(True)
        self.impossible_button.toggled.connect(self._show_impossible)
        self._alternatives = Alternatives()
        self._impossible = Card()
        self._reasons = QGridLayout()
        self._reasons.setColumnStretch(1, 1)
        self._reasons.setHorizontalSpacing(24)
        self._impossible.body.addLayout(self._reasons)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(self._buttons)
        column.addWidget(self.impossible_button, 0, Qt.AlignmentFlag.AlignRight)
        column.addWidget(self._impossible)
        self.show_designs(self._alternatives, ())

    def show_designs(self, alternatives: Alternatives, columns: Sequence[Alternative]) -> None:
        """Show the designs that are not among the columns."""
        self._alternatives = alternatives
        clear_layout(self._buttons)
        shown = {column.key for column in columns}
        others = [design for design in alternatives.designs if design.key not in shown]
        if not alternatives.is_complete:
            self._buttons.addWidget(create_label(tr("Sizing the other designs …"), "quiet"))
        elif others:
            self._add_buttons(others)
        title = tr("{n:topology is|topologies are} not possible", n=len(alternatives.impossible))
        self.impossible_button.setText(title)
        self.impossible_button.setAccessibleName(title)
        self.impossible_button.setVisible(bool(alternatives.impossible))
        self._show_impossible()

    def _add_buttons(self, designs: Sequence[Alternative]) -> None:
        label = create_label(tr("More designs"), "caption", wrap=True)
        label.setContentsMargins(14, 0, 4, 0)
        label.setFixedWidth(LABEL_WIDTH + 8)
        printed = self._alternatives.printed
        buttons = [_DesignButton(design, is_printed=design.compared in printed) for design in designs]
        for button in buttons:
            button.clicked.connect(self._on_click)
        self._buttons.addWidget(label)
        self._buttons.addWidget(WrappingRow(buttons, gaps=(6, 6)), 1)

    def _on_click(self) -> None:
        button = self.sender()
        assert isinstance(button, _DesignButton)
        self.chosen.emit(button.key)

    def _show_impossible(self) -> None:
        clear_layout(self._reasons)
        topologies = self._alternatives.impossible if self.impossible_button.isChecked() else ()
        for row, (name, reason) in enumerate(topologies):
            label = create_label(localise(reason), "quiet", wrap=True)
            # Screen readers would skip a reason that they have just read for another topology.
            label.setAccessibleName(f"{localise(name)}: {label.text()}")
            self._reasons.addWidget(create_label(localise(name), "label"), row, 0, Qt.AlignmentFlag.AlignTop)
            self._reasons.addWidget(label, row, 1)
        self._impossible.setVisible(bool(topologies))
