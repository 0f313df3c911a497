"""The design that the answers of Hardware reuse give, as one picture and one line."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.current_setup.hardware_ways import PlannedCluster
from wizard.choices.current_setup.reuse_words import describe_gaps, describe_spare_server
from wizard.choices.current_setup.way_facts import describe_way, way_hardware
from wizard.choices.current_setup.way_prices import WayPrice, design_of
from wizard.documents.drawings.equipment import equipment_scene
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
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

    def show_design(self, project: Project, cluster: PlannedCluster, price: WayPrice, offered: Design | None) -> None:
        """Show the cluster's design. If the offer cannot follow the answers, show its own design, and say why."""
        gaps = [price.obstacle]
        if price.design is None and offered is not None:
            price = WayPrice(design=design_of(cluster, offered, project))
        design = price.design
        if design is None:
            self.clear()
            self.facts.setText(tr("no design"))
        else:
            self._picture.show_scene(equipment_scene(*way_hardware(cluster, cluster.way, price)))
            facts = (describe_way(cluster, cluster.way, price), describe_spare_server(project, design))
            self.facts.setText(localise(join_texts(filter(None, facts), " · ")))
            gaps.append(describe_gaps(project, design))
        warning = " ".join(localise(gap) for gap in gaps if gap is not None)
        has_hand_changes = any(not change.is_taken_back for change in project.hand_changes)
        remark = tr("Your changes by hand apply.") if has_hand_changes else ""
        show_text(self.gaps, warning or remark)
        set_style_property(self.gaps, "level", "warning" if warning else "")
