"""The notice on every page whose inputs have no effect while the hardware is fixed."""

from __future__ import annotations

from PySide6.QtWidgets import QFrame, QHBoxLayout

from wizard.model.labels.names import PART_LABELS, join_texts
from wizard.model.parts.configuration import NO_HARDWARE
from wizard.model.results.hand_changes import name_hand_changes
from wizard.model.values.text import Text
from wizard.project.stored_hardware import reset_parts
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button, create_label


class FixedHardwareNotice(QFrame):
    """Names the parts that no longer follow the answers, and offers to release them."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setProperty("role", "notice")
        self.setProperty("level", "advice")
        self.setObjectName("fixed-hardware")
        row = QHBoxLayout(self)
        row.setContentsMargins(14, 10, 14, 10)
        self.text = create_label("", wrap=True)
        row.addWidget(self.text, 1)
        button = create_button(tr("Reset"), name="release-hardware")
        button.clicked.connect(self._on_release)
        row.addWidget(button)
        self.hide()

    def refresh(self) -> None:
        """Name the fixed parts, if there are any."""
        project = self._session.project
        kinds = {part.kind for part in project.fixed_parts}
        names = join_texts(label for kind, label in PART_LABELS.items() if kind in kinds)
        sentences = [tr("You chose these yourself, so they stay: {parts}.", parts=names)]
        changes = name_hand_changes(project, project.fixed_parts, (project.configuration or NO_HARDWARE).parts())
        if changes is not None:
            sentences.append(tr("Reset discards your changes by hand: {changes}.", changes=changes))
        self.text.setText(" ".join(sentences))
        self.setVisible(bool(kinds))

    def _on_release(self) -> None:
        project = self._session.project
        self._session.apply_change(reset_parts(project, project.fixed_parts), Text("Reset"))
