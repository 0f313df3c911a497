"""The runway of each resource in each failure case, as a table of dates and a chart of the shortest."""

from __future__ import annotations

from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QHideEvent
from PySide6.QtWidgets import QGridLayout, QPushButton

from wizard.documents.drawings.running_out import RunningOut, running_out_scene
from wizard.documents.words import Voice
from wizard.flow.results.explaining import explain_lasting
from wizard.flow.results.verdict import RESOURCES, case, first, until
from wizard.model.assessment import Assessment
from wizard.model.existing import Lasting, Standing
from wizard.model.loads import growth_of
from wizard.ui.runtime.guarding import guarded
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Card, button, clear, label, rule
from wizard.ui.widgets.graphics.drawing import Drawing
from wizard.ui.widgets.results.why import WhyCard

_RIGHT = Qt.AlignmentFlag.AlignRight


class Dates(Card):
    """One row per resource and one column per failure case. Each date opens its calculation."""

    def __init__(self) -> None:
        super().__init__(tr("Sufficient until"))
        self._grid = QGridLayout()
        self._grid.setVerticalSpacing(8)
        self.body.addLayout(self._grid)
        self.body.addStretch(1)
        self._why: WhyCard | None = None
        self._dates: dict[QPushButton, tuple[Assessment, Standing, Lasting, Voice]] = {}

    def show_standing(self, assessment: Assessment, standing: Standing, voice: Voice) -> None:
        """Show the dates, highlighting the earliest if it falls within the planning period."""
        self._close()
        clear(self._grid)
        self._dates.clear()
        cases = sorted({one.failures for one in standing.lasting})
        for column, failures in enumerate(cases, 1):
            head = label(shown(case(failures)), "quiet")
            head.setContentsMargins(0, 0, 5, 0)
            self._grid.addWidget(head, 0, column, _RIGHT)
        for row, (resource, name) in enumerate(RESOURCES.items(), 1):
            self._grid.addWidget(rule(), 2 * row - 1, 0, 1, len(cases) + 1)
            self._grid.addWidget(label(shown(name)), 2 * row, 0)
            own = [one for one in standing.lasting if one.resource == resource]
            for one in own:
                made = self._date(one, decides=one is first(standing.lasting) and one.needed > one.available)
                self._dates[made] = assessment, standing, one, voice
                self._grid.addWidget(made, 2 * row, cases.index(one.failures) + 1, _RIGHT)
            if not own:
                self._grid.addWidget(label(tr("unknown"), "quiet"), 2 * row, len(cases), _RIGHT)

    def _date(self, one: Lasting, *, decides: bool) -> QPushButton:
        hint = tr("Opens the calculation")
        made = button(shown(until(one)), "link", name=f"until-{one.resource}-{one.failures}", hint=hint)
        made.setAccessibleName(f"{_title(one)}: {made.text()}")
        made.setProperty("level", "blocker" if decides or one.short_today else "")
        made.clicked.connect(self._on_date)
        return made

    def _on_date(self) -> None:
        asked = self.sender()
        if isinstance(asked, QPushButton) and asked in self._dates:
            assessment, standing, one, voice = self._dates[asked]
            self._close()
            self._why = WhyCard(self.window())
            self._why.show_explanation(asked.accessibleName(), explain_lasting(assessment, standing, one), voice)
            self._why.open_beside(asked)

    def _close(self) -> None:
        why, self._why = self._why, None
        if why is not None:
            why.dismiss()
            why.deleteLater()

    @guarded
    def hideEvent(self, event: QHideEvent) -> None:
        """Close the explanation popup too, because it is a child of the window."""
        self._close()
        super().hideEvent(event)


class Chart(Card):
    """Chart of the resource that runs out first, with the effect of the selected or else cheapest extension."""

    def __init__(self) -> None:
        super().__init__()
        self._title = label("", "heading", wrap=True)
        self.drawing = Drawing(tr("Chart showing which resource runs out first"))
        self.add(self._title)
        self.add(self.drawing)
        self.body.addStretch(1)

    def show_standing(self, assessment: Assessment, standing: Standing, voice: Voice) -> None:
        """Draw the chart of the shortest runway."""
        now, way = first(standing.lasting), assessment.extension or standing.extension
        if now is None:
            return
        after = () if way is None else way.lasting
        extended = first(one for one in after if (one.resource, one.failures) == (now.resource, now.failures))
        chart = RunningOut(now, extended, *growth_of(assessment), assessment.priced_on)
        self._title.setText(_title(now))
        self.drawing.show_scene(partial(running_out_scene, chart, voice))
        said = (f"{words}, {shown(until(one))}" for one, words in chart.levels(voice))
        self.drawing.setAccessibleDescription(". ".join(said))


def _title(one: Lasting) -> str:
    return f"{shown(RESOURCES[one.resource])} · {shown(case(one.failures))}"
