"""Choose whose price list a file is."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.price_mapping import MAX_SUPPLIER_LENGTH
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import ComboBox, create_label, show_text
from wizard.ui.widgets.text_edits import LineEdit

_NEW_SUPPLIER = ""


class SupplierChoice(QWidget):
    """The known suppliers, and a field for the name of a new one."""

    chosen = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.combo = ComboBox()
        self.combo.setObjectName("list-supplier")
        self.combo.setAccessibleName(tr("Whose list is this?"))
        self.combo.setPlaceholderText(tr("Choose the supplier"))
        self.combo.setFixedWidth(220)
        self.combo.currentIndexChanged.connect(self._on_chosen)
        self.edit = LineEdit()
        self.edit.setObjectName("list-supplier-name")
        self.edit.setAccessibleName(tr("Name of the new supplier"))
        self.edit.setPlaceholderText(tr("Name of the new supplier"))
        self.edit.setMaxLength(MAX_SUPPLIER_LENGTH)
        self.edit.setFixedWidth(220)
        self.edit.textEdited.connect(self.chosen)
        self._reason = create_label("", "small", wrap=True)
        self._reason.setProperty("level", "warning")
        row = QHBoxLayout()
        for widget in (create_label(tr("Whose list is this?"), "label"), self.combo, self.edit):
            row.addWidget(widget)
        row.addStretch(1)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(row)
        column.addWidget(self._reason)

    @property
    def name(self) -> str:
        """The supplier; empty while that is open."""
        name = self.edit.text() if self.combo.currentData() == _NEW_SUPPLIER else self.combo.currentData()
        return " ".join((name or "").split())

    def show_guess(self, name: str, candidates: Sequence[str], known: Sequence[str], new_name: str) -> None:
        """Propose a supplier. Without a name, ask which of the candidates it is, if any."""
        self.combo.blockSignals(True)
        self.combo.clear()
        for supplier in known:
            self.combo.addItem(supplier, supplier)
        self.combo.addItem(tr("A new supplier"), _NEW_SUPPLIER)
        proposed = name if name in known else _NEW_SUPPLIER
        self.combo.setCurrentIndex(self.combo.findData(proposed) if name else -1)
        self.combo.blockSignals(False)
        self.combo.setVisible(bool(known))
        self.edit.setText(new_name)
        self.edit.setVisible(self.combo.currentData() == _NEW_SUPPLIER)
        reason = tr(
            "Its part numbers are already stored for “{names}”, but other suppliers may use them too.",
            names=abbreviate_names(candidates),
        )
        show_text(self._reason, reason if candidates else "")

    def _on_chosen(self) -> None:
        self.edit.setVisible(self.combo.currentData() == _NEW_SUPPLIER)
        self.chosen.emit()
