"""The notices below the picture: every blocker, the gravest of the others, and the rest on request."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.design.design_notices import DesignNotice, design_notices
from wizard.choices.design.design_prices import FurtherPrices
from wizard.choices.design.main_findings import open_warnings_and_blockers
from wizard.choices.design.priced_hardware import lost_priced_parts
from wizard.model.results.assessment import Assessment
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.ui.configurator.example_line import ExamplePricesLine
from wizard.ui.configurator.notices import NoticeRows
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.redesign_notice import redesign_pricer
from wizard.ui.widgets.results.price_changes import describe_price_changes

_GAP = 8


class OverviewNotices(QWidget):
    """It stays visible while it is empty, so that its pricers notice when the page is shown."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._assessment: Assessment | None = None
        self._findings: Sequence[Finding] = ()
        self._fault = ""
        self._prices = FurtherPrices()
        self._only_blockers = False
        self._list = NoticeRows(session)
        self.rows = self._list.rows
        self.redesign = redesign_pricer(session, self)
        self.redesign.priced.connect(self._show_rows)
        session.costs_toggled.connect(self._show_rows)
        self.example_line = ExamplePricesLine(session)
        self.example_line.changed.connect(self._show_rows)
        self.more_button = create_button("", "link", name="more-warnings")
        self.more_button.setCheckable(True)
        self.more_button.toggled.connect(self._show_rows)
        self.more_button.hide()
        with_more = QHBoxLayout()
        with_more.addWidget(self._list, 1)
        with_more.addWidget(self.more_button, 0, Qt.AlignmentFlag.AlignVCenter)
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.addWidget(self.example_line)
        self._column.addLayout(with_more)

    def show_assessment(self, assessment: Assessment | None, fault: str = "") -> None:
        """Take the findings of an assessment, or the reason why there is none; :meth:`show_prices` shows them."""
        project = self._session.assessed_project or self._session.project
        self._assessment = assessment
        self._fault = fault
        self._findings = () if assessment is None else open_warnings_and_blockers(project, assessment)

    def show_prices(self, prices: FurtherPrices, *, only_blockers: bool) -> None:
        """Show the notices with the fixes and savings that are priced so far."""
        self._prices = prices
        self._only_blockers = only_blockers
        self._show_rows()

    def _notices(self) -> Iterator[DesignNotice]:
        if self._fault:
            yield DesignNotice(Level.BLOCKER, Text("{text}", text=self._fault))
        if self._assessment is not None:
            design = self._assessment.chosen
            project = self._session.assessed_project or self._session.project
            lost = lost_priced_parts(project, self._assessment)
            changed = None if design is None else describe_price_changes(self._session, design, lost)
            yield from design_notices(
                self._assessment,
                changed,
                self._findings,
                self._prices,
                self.redesign.prices,
                has_lost_prices=bool(lost),
            )

    def _show_rows(self) -> None:
        notices = list(self._notices())
        blockers = [notice for notice in notices if notice.level is Level.BLOCKER]
        others = [] if self._only_blockers else [notice for notice in notices if notice.level is not Level.BLOCKER]
        on_top = [notice for notice in others if notice.is_unfolded]
        others = [notice for notice in others if not notice.is_unfolded]
        unfolded = 0 if blockers else 1
        is_open = self.more_button.isChecked()
        shown = blockers + on_top + (others if is_open else others[:unfolded])
        self._list.show_notices([(notice.level, localise(notice.text), notice.finding) for notice in shown])
        for row, notice in zip(self.rows, shown, strict=False):
            row.show_changes(notice.changes)
        folded = len(others[unfolded:])
        self.more_button.setText(tr("Show fewer") if is_open else tr("{n} more", n=folded))
        self.more_button.setAccessibleName(tr("{n:more notice|more notices}", n=folded))
        self.more_button.setVisible(folded > 0)
        self.example_line.setVisible(not (blockers or self._only_blockers))
        has_line = self.example_line.frame.isVisibleTo(self)
        self._column.setSpacing(5 if has_line and shown else 0)
        self._column.setContentsMargins(0, _GAP if shown or has_line else 0, 0, 0)
