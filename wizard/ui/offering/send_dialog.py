"""Confirmation before an offer is frozen: summary, files to be written and irreversible effects."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDialog, QHBoxLayout, QVBoxLayout, QWidget

from wizard.ui.text.i18n import tr
from wizard.ui.theme import dress
from wizard.ui.widgets.base import button, label


@dataclass(frozen=True)
class Sending:
    """Description of the offer that is about to be frozen."""

    title: str
    lines: Sequence[str]
    """Summary of the offer and remarks about it."""
    folder: Path | None
    """Default output folder."""
    happens: Callable[[Path], Sequence[str]]
    """Returns the effects of writing the files to a given folder."""


class SendDialog(QDialog):
    """Lists all effects of freezing the offer and lets the user change the output folder."""

    def __init__(self, sending: Sending, choose: Callable[[QWidget], Path | None], parent: QWidget | None) -> None:
        super().__init__(parent)
        dress(self)
        self.setWindowTitle(sending.title)
        self.setMinimumWidth(560)
        self._sending, self._choose = sending, choose
        self.folder = sending.folder
        self._column = column = QVBoxLayout(self)
        column.setContentsMargins(24, 20, 24, 20)
        column.setSpacing(12)
        column.addWidget(label(sending.title, "heading", wrap=True))
        column.addWidget(label("\n".join(sending.lines[:20]), "small", wrap=True))
        column.addWidget(label(tr("What happens next"), "label"))
        self.happens = label("", "small", wrap=True)
        self.happens.setObjectName("send-happens")
        column.addWidget(self.happens)
        self.folder_button = button(tr("Choose another folder …"), name="send-folder")
        self.folder_button.clicked.connect(self._on_folder)
        self.freeze_button = button(tr("Write and freeze"), "primary", name="send-now")
        self.freeze_button.clicked.connect(self.accept)
        cancel = button(tr("Cancel"), name="send-cancel")
        cancel.clicked.connect(self.reject)
        row = QHBoxLayout()
        row.addWidget(self.folder_button)
        row.addStretch(1)
        for made in (cancel, self.freeze_button):
            row.addWidget(made)
        column.addLayout(row)
        # Cancel is the default, so that a key press meant for the page cannot trigger an irreversible action.
        for made in (self.folder_button, self.freeze_button):
            made.setAutoDefault(False)
        cancel.setDefault(True)
        cancel.setFocus(Qt.FocusReason.OtherFocusReason)
        self._show()

    def _show(self) -> None:
        known = self.folder is not None
        lines = [tr("Choose an output folder first.")] if self.folder is None else self._sending.happens(self.folder)
        self.happens.setText("\n".join(f"• {line}" for line in lines))
        self.folder_button.setText(tr("Choose another folder …") if known else tr("Choose a folder …"))
        self.freeze_button.setEnabled(known)

    def _on_folder(self) -> None:
        chosen = self._choose(self)
        if chosen is not None:
            self.folder = chosen
            self._show()
            # A window does not grow automatically when its text wraps onto more lines.
            self.resize(self.width(), self._column.totalHeightForWidth(self.width()))
