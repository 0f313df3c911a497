"""The heading of one part of the design: whether it is the user's choice, and what it costs."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.model.inputs.design_parts import DesignPartKind
from wizard.model.labels.names import PART_LABELS
from wizard.model.values.text import Text
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import create_button, create_label, set_style_property

_HEIGHT = 26
CONTROL_HEIGHT = 30


class PartHeader(QWidget):
    """Its height is that of the Reset button, so that no row moves when that appears."""

    release_requested = Signal(str)

    def __init__(self, kind: DesignPartKind) -> None:
        super().__init__()
        self._kind = kind
        # A design without new switches still pays for its cables here.
        name = localise(PART_LABELS[kind])
        self.state = create_label("", "caption")
        self.state.setMargin(4)
        self.release_button = create_button(tr("Reset"), "link", name=f"release-part-{kind}")
        self.release_button.setAccessibleName(tr("Reset: {parts}", parts=name))
        self.release_button.clicked.connect(self._on_release)
        self.subtotal = create_label("", "amount")
        self.row = QHBoxLayout(self)
        self.row.setContentsMargins(0, 0, 0, 0)
        self._name = name
        self.title = create_label(name, "heading")
        self.row.addWidget(self.title)
        self.row.addWidget(self.state)
        self.row.addStretch(1)
        self.row.addWidget(self.release_button)
        self.row.addWidget(self.subtotal)
        self.setFixedHeight(CONTROL_HEIGHT if kind == "servers" else _HEIGHT)  # only that one holds the list of sites

    def show_part(self, subtotal: str, *, is_chosen: bool, is_brief: bool) -> None:
        """Show whether the user has chosen a part, and unless ``is_brief`` its price."""
        is_card_heading = is_brief and self._kind == "servers"
        self.title.setText(tr("Hardware") if is_card_heading else self._name)
        self.state.setText(tr("Your choice") if is_chosen else tr("automatic"))
        # The button above the card already says whose choice its servers are.
        has_state = is_chosen or (bool(subtotal) and not is_brief)
        self.state.setVisible(has_state and not is_card_heading)
        set_style_property(self.state, "fixed", is_chosen)
        self.release_button.setVisible(is_chosen)
        self.subtotal.setText(subtotal)
        self.subtotal.setVisible(not is_brief)

    def name_changes(self, changes: Text | None) -> None:
        """Say which changes by hand the Reset button discards."""
        lines = [tr("Size this part automatically again")]
        if changes is not None:
            lines.append(tr("Reset discards your changes by hand: {changes}.", changes=changes))
        self.release_button.setToolTip(escape_tooltip("\n".join(lines)))
        set_accessible_description(self.release_button, " ".join(lines[1:]))

    def _on_release(self) -> None:
        self.release_requested.emit(self._kind)
