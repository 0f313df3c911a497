"""Measured versus allocated guest resources, and which of the two the sizing uses."""

from __future__ import annotations

from typing import Final

from wizard.model.measured import total_measured_use
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import NumberCodec
from wizard.ui.widgets.base import Card, create_label
from wizard.ui.widgets.fields.default_field import DefaultValueField
from wizard.ui.widgets.fields.form import ChoiceField, FieldGrid, FieldOption

_SIZE_BY_OPTIONS: Final[tuple[FieldOption, ...]] = (
    ("allocated", Text("allocated resources")),
    ("measured", Text("measured usage plus headroom")),
)


class MeasuredUsageCard(Card):
    """Shown only if the project has usage measurements for its guests."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Measured usage"))
        self._session = session
        self.setObjectName("measured-use")
        self.summary_label = create_label("", wrap=True)
        self.size_by = ChoiceField(session, "workload.size_by", Text("Sizing basis"), _SIZE_BY_OPTIONS)
        self.reserve = DefaultValueField(
            session,
            "workload.reserve_percent",
            Text("Headroom on measured usage"),
            NumberCodec("%"),
            unit="%",
            hint=Text("For seasonal peaks, busy hours and anything not measured."),
        )
        grid = FieldGrid(2)
        grid.add(self.size_by)
        grid.add(self.reserve)
        self.add(self.summary_label)
        self.add(grid)

    def refresh(self) -> None:
        """Show the project's usage totals; the reserve field appears only when sizing by measured usage."""
        workload = self._session.project.workload
        usage = total_measured_use(workload.groups)
        self.setVisible(usage is not None)
        if usage is None:
            return
        self.summary_label.setText(localise(usage.text))
        self.size_by.refresh()
        self.reserve.refresh()
        self.reserve.setVisible(workload.size_by == "measured")
