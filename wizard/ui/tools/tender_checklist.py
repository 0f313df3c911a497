"""The bid checklist: blockers and the bidder's remaining tasks."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QVBoxLayout, QWidget

from wizard.model.text import Text
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import clear, label, seen_once, there
from wizard.ui.widgets.scroll import ScrollArea

if TYPE_CHECKING:
    from wizard.flow.tender.bundle import Bundle


_APART, _AT_ONCE = 12, 8
_Line = tuple[str, str, str]
"""Text, style role and severity level."""


class Checklist(ScrollArea):
    """Checklist lines with a symbol each, grouped under headings."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("checklist")
        self.setWidgetResizable(True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setAccessibleName(tr("Bid checklist"))
        inner = QWidget()
        inner.setObjectName("page")
        self._rows = QVBoxLayout(inner)
        self._rows.setContentsMargins(0, 6, 0, 6)
        self._rows.setSpacing(4)
        self.setWidget(inner)
        self._lines: list[_Line] = []

    def showing(self, bundle: Bundle | None, blockers: Sequence[Text]) -> Steps:
        """Show the checklist, a few lines per step: blockers at once, the rest once the documents are built."""
        if (lines := _lines(bundle, blockers)) == self._lines:
            return
        self._lines = []
        with seen_once(there(self.widget())):
            clear(self._rows)
            for number, line in enumerate(lines, start=1):
                self._say(*line)
                if number % _AT_ONCE == 0:
                    yield
            self._rows.addStretch(1)
            # The last labels become visible in the next event-loop iteration.
            yield
        self._lines = lines

    def _say(self, words: str, role: str, level: str) -> None:
        if role == "heading" and self._rows.count():
            self._rows.addSpacing(_APART)
        made = label(words, role, wrap=True)
        if level:
            made.setProperty("level", level)
        self._rows.addWidget(made)


def _lines(bundle: Bundle | None, blockers: Sequence[Text]) -> list[_Line]:
    against = bundle.blockers if bundle is not None else blockers
    lines = [(tr("Blocks submission:"), "heading", "")]
    lines += [(f"✕ {shown(text)}", "", "blocker") for text in against] or [(tr("✓ nothing"), "", "good")]
    if bundle is None:
        return [*lines, (tr("Checking what is left to do …"), "caption", "")]
    lines.append((tr("Still to do:"), "heading", ""))
    lines += [(f"☐ {shown(text)}", "", "") for text in bundle.missing]
    lines.append((tr("Files (without your own terms):"), "heading", ""))
    return lines + [(f"{file.name} · {len(file.content) // 1024 + 1} KiB", "", "") for file in bundle.files]
