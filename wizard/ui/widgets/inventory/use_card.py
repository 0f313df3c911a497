"""Measured versus allocated guest resources, and which of the two the sizing uses."""

from __future__ import annotations

from typing import Final

from wizard.model.measured import measured_use
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import NumberEntry
from wizard.ui.widgets.base import Card, label
from wizard.ui.widgets.fields.default_field import DefaultField
from wizard.ui.widgets.fields.form import ChoiceField, Grid, Option

_WAYS: Final[tuple[Option, ...]] = (
    ("allocated", Text("allocated resources")),
    ("measured", Text("measured usage plus headroom")),
)


class UseCard(Card):
    """Shown only if the project has usage measurements for its guests."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Measured usage"))
        self._session = session
        self.setObjectName("measured-use")
        self.words = label("", wrap=True)
        self.size_by = ChoiceField(session, "workload.size_by", Text("Sizing basis"), _WAYS)
        self.reserve = DefaultField(
            session,
            "workload.reserve_percent",
            Text("Headroom on measured usage"),
            NumberEntry("%"),
            unit="%",
            hint=Text("For seasonal peaks, busy hours and anything not measured."),
        )
        grid = Grid(2)
        grid.add(self.size_by)
        grid.add(self.reserve)
        self.add(self.words)
        self.add(grid)

    def refresh(self) -> None:
        """Show the project's usage totals; the reserve field appears only when sizing by measured usage."""
        workload = self._session.project.workload
        use = measured_use(workload.groups)
        self.setVisible(use is not None)
        if use is None:
            return
        self.words.setText(shown(use.text))
        self.size_by.refresh()
        self.reserve.refresh()
        self.reserve.setVisible(workload.size_by == "measured")
