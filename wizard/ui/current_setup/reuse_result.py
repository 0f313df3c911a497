"""The design that the answers of Hardware reuse give, as one picture and one line."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.current_setup.hardware_ways import PlannedCluster
from wizard.choices.current_setup.reuse_words import describe_gaps, describe_spare_server
from wizard.choices.current_setup.way_facts import describe_way, way_hardware
from wizard.choices.current_setup.way_prices import WayPrice
from wizard.documents.drawings.equipment import equipment_scene
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_label, set_style_property, show_text
from wizard.ui.widgets.graphics.drawing import Pictogram

_PICTURE_WIDTH: Final = 205
"""That of the longest row of servers with an array."""


class ReuseResult(QWidget):
    """While the next design is calculated, the last one stays, and its owner dims it."""

    def __init__(self) -> None:
        super().__init__()
        self._picture = Pictogram(equipment_scene(0, 0, keeps_array=False))
        self._picture.setFixedWidth(_PICTURE_WIDTH)
        self.facts = create_label("…", "label", wrap=True)
        self.gaps = create_label("", "caption", wrap=True)
        self.gaps.hide()
        texts = QVBoxLayout()
        texts.setSpacing(0)
        texts.addWidget(self.facts)
        texts.addWidget(self.gaps)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self._picture, 0, Qt.AlignmentFlag.AlignTop)
        row.addLayout(texts, 1)

    def clear(self) -> None:
        """Forget the design of the previous project."""
        self._picture.show_scene(equipment_scene(0, 0, keeps_array=False))
        self.facts.setText("…")
        show_text(self.gaps, "")

    def show_design(self, project: Project, cluster: PlannedCluster, price: WayPrice) -> None:
        """Show the cluster's design, or why its answers give none."""
        self._picture.show_scene(equipment_scene(*way_hardware(cluster, cluster.way, price)))
        design = price.design
        facts = [describe_way(cluster, cluster.way, price)]
        gaps = ""
        remark = ""
        if design is not None:
            facts.append(describe_spare_server(project, design))
            gaps = localise(describe_gaps(project, design))
            if any(not change.is_taken_back for change in project.hand_changes):
                remark = tr("Your changes by hand apply.")
        self.facts.setText(localise(join_texts(filter(None, facts), " · ")))
        set_style_property(self.facts, "level", "warning" if design is None else "")
        show_text(self.gaps, gaps or remark)
        set_style_property(self.gaps, "level", "warning" if gaps else "")
