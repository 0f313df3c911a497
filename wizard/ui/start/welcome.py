"""The start page before there is a project: what the program is for, and one way to begin."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QLayout, QPushButton, QVBoxLayout, QWidget

from wizard.ui.start.example_picture import ExamplePicture
from wizard.ui.start.tasks import ChooseTask, create_task_button
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, HeadingLabel, create_label
from wizard.ui.widgets.graphics.tile import TileButton

_MAX_WIDTH: Final = 1200
_TEXT_WIDTH: Final = 380


class Welcome(QWidget):
    """One card in the middle of the page, with the other tasks below it."""

    def __init__(self, choose: ChooseTask) -> None:
        super().__init__()
        self._choose = choose
        self.main_button = create_task_button("template-empty", choose, "primary")
        self.main_button.setProperty("large", True)
        row = QHBoxLayout()
        row.setContentsMargins(28, 16, 8, 12)
        row.setSpacing(40)
        row.addWidget(self._build_texts())
        row.addLayout(self._build_picture(), 1)
        card = Card()
        card.body.addLayout(row)
        middle = QWidget()
        middle.setMaximumWidth(_MAX_WIDTH)
        column = QVBoxLayout(middle)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(14)
        column.addStretch(1)
        column.addWidget(card)
        tasks = self._build_links(tr("Other tasks"), "start-renewal", "start-tender", "start-hardware")
        tasks.addWidget(create_task_button("browse", choose))
        column.addLayout(tasks)
        column.addStretch(1)
        outer = QHBoxLayout(self)
        outer.setContentsMargins(0, 0, 0, 0)
        outer.addWidget(middle)

    def _build_texts(self) -> QWidget:
        texts = QWidget()
        texts.setFixedWidth(_TEXT_WIDTH)
        column = QVBoxLayout(texts)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(12)
        column.addStretch(1)
        column.addWidget(
            create_label(tr("Size and price a Proxmox VE cluster"), "hero", wrap=True, widget=HeadingLabel())
        )
        lead = tr("Enter the VMs. You get the design, its price, and an offer as PDF and Excel.")
        column.addWidget(create_label(lead, "hero-lead", wrap=True))
        column.addSpacing(6)
        column.addWidget(self.main_button)
        column.addWidget(self._build_drop_area())
        links = QVBoxLayout()
        links.setSpacing(2)
        links.addLayout(self._build_links(tr("Planning for your own company?"), "self-assessment"))
        links.addLayout(self._build_links(tr("New here?"), "start-tutorial", "start-examples"))
        column.addLayout(links)
        column.addStretch(1)
        return texts

    def _build_drop_area(self) -> QPushButton:
        hint = tr("Drop an RVTools export or a spreadsheet here.")
        tile = TileButton(tr("Import a VM list"), hint, name="start-import", role="tile-drop")
        tile.centre_texts()
        tile.clicked.connect(lambda: self._choose("start-import"))
        return tile

    def _build_links(self, caption: str, *tasks: str) -> QHBoxLayout:
        row = QHBoxLayout()
        row.setSpacing(10)
        row.addWidget(create_label(caption, "quiet"))
        for task in tasks:
            button = create_task_button(task, self._choose)
            button.setAccessibleDescription(caption)
            row.addWidget(button)
        row.addStretch(1)
        return row

    def _build_picture(self) -> QLayout:
        self.picture = ExamplePicture()
        self.picture.clicked.connect(lambda: self._choose("start-picture"))
        column = QVBoxLayout()
        column.addWidget(self.picture, 1)
        column.addWidget(create_label(self.picture.caption, "caption"), 0, Qt.AlignmentFlag.AlignHCenter)
        return column
