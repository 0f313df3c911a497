"""The bid checklist: blockers and the bidder's remaining tasks."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QVBoxLayout, QWidget

from wizard.model.values.text import Text
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_label, not_none, suspend_layout_and_painting
from wizard.ui.widgets.scroll import ScrollArea

if TYPE_CHECKING:
    from wizard.tender.bid_files import BidBundle


_SECTION_SPACING = 12
_LINES_PER_STEP = 8
_ChecklistLine = tuple[str, str, str]
"""Text, style role and severity level."""


class BidChecklist(ScrollArea):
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
        self._lines: list[_ChecklistLine] = []

    def refresh_steps(self, bundle: BidBundle | None, blockers: Sequence[Text]) -> WorkSteps:
        """Show the checklist, a few lines per step: blockers at once, the rest once the documents are built."""
        if (lines := _checklist_lines(bundle, blockers)) == self._lines:
            return
        self._lines = []
        with suspend_layout_and_painting(not_none(self.widget())):
            clear_layout(self._rows)
            for number, line in enumerate(lines, start=1):
                self._add_line(*line)
                if number % _LINES_PER_STEP == 0:
                    yield
            self._rows.addStretch(1)
            # The last labels become visible in the next event-loop iteration.
            yield
        self._lines = lines

    def _add_line(self, text: str, role: str, level: str) -> None:
        if role == "heading" and self._rows.count():
            self._rows.addSpacing(_SECTION_SPACING)
        line_label = create_label(text, role, wrap=True)
        if level:
            line_label.setProperty("level", level)
        self._rows.addWidget(line_label)


def _checklist_lines(bundle: BidBundle | None, blockers: Sequence[Text]) -> list[_ChecklistLine]:
    all_blockers = bundle.blockers if bundle is not None else blockers
    lines = [(tr("Blocks submission:"), "heading", "")]
    lines += [(f"✕ {localise(text)}", "", "blocker") for text in all_blockers] or [(tr("✓ nothing"), "", "good")]
    if bundle is None:
        return [*lines, (tr("Checking what is left to do …"), "caption", "")]
    lines.append((tr("Still to do:"), "heading", ""))
    lines += [(f"☐ {localise(text)}", "", "") for text in bundle.missing]
    lines.append((tr("Files (without your own terms):"), "heading", ""))
    return lines + [(f"{file.name} · {len(file.content) // 1024 + 1} KiB", "", "") for file in bundle.files]
