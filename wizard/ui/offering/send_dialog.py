"""Confirmation before an offer is frozen: summary, files to be written and irreversible effects."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDialog, QHBoxLayout, QVBoxLayout, QWidget

from wizard.ui.text.i18n import tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import create_button, create_label


@dataclass(frozen=True)
class SendSummary:
    """Description of the offer that is about to be frozen."""

    title: str
    lines: Sequence[str]
    """Summary of the offer and remarks about it."""
    folder: Path | None
    """Default output folder."""
    describe_effects: Callable[[Path], Sequence[str]]
    """Returns the effects of writing the files to a given folder."""
    browse_from: str = ""
    """The folder in which the folder dialog starts."""


class SendDialog(QDialog):
    """Lists all effects of freezing the offer and lets the user change the output folder."""

    def __init__(
        self, summary: SendSummary, choose_folder: Callable[[QWidget], Path | None], parent: QWidget | None
    ) -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        self.setWindowTitle(summary.title)
        self.setMinimumWidth(560)
        self._summary, self._choose_folder = summary, choose_folder
        self.folder = summary.folder
        self._column = column = QVBoxLayout(self)
        column.setContentsMargins(24, 20, 24, 20)
        column.setSpacing(12)
        column.addWidget(create_label(summary.title, "heading", wrap=True))
        column.addWidget(create_label("\n".join(summary.lines[:20]), "small", wrap=True))
        column.addWidget(create_label(tr("What happens next"), "label"))
        self.effects_label = create_label("", "small", wrap=True)
        self.effects_label.setObjectName("send-happens")
        column.addWidget(self.effects_label)
        self.folder_button = create_button(tr("Choose another folder …"), name="send-folder")
        self.folder_button.clicked.connect(self._on_choose_folder)
        self.freeze_button = create_button(tr("Write and freeze"), "primary", name="send-now")
        self.freeze_button.clicked.connect(self.accept)
        cancel = create_button(tr("Cancel"), name="send-cancel")
        cancel.clicked.connect(self.reject)
        row = QHBoxLayout()
        row.addWidget(self.folder_button)
        row.addStretch(1)
        for widget in (cancel, self.freeze_button):
            row.addWidget(widget)
        column.addLayout(row)
        # Cancel is the default, so that a key press meant for the page cannot trigger an irreversible action.
        for widget in (self.folder_button, self.freeze_button):
            widget.setAutoDefault(False)
        cancel.setDefault(True)
        cancel.setFocus(Qt.FocusReason.OtherFocusReason)
        self._show_effects()

    def _show_effects(self) -> None:
        has_folder = self.folder is not None
        lines = (
            [tr("Choose an output folder first.")]
            if self.folder is None
            else self._summary.describe_effects(self.folder)
        )
        self.effects_label.setText("\n".join(f"• {line}" for line in lines))
        self.folder_button.setText(tr("Choose another folder …") if has_folder else tr("Choose a folder …"))
        self.freeze_button.setEnabled(has_folder)

    def _on_choose_folder(self) -> None:
        folder = self._choose_folder(self)
        if folder is not None:
            self.folder = folder
            self._show_effects()
            # A window does not grow automatically when its text wraps onto more lines.
            self.resize(self.width(), self._column.totalHeightForWidth(self.width()))
