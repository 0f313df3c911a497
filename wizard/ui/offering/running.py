"""Yearly costs compared with the status quo: the inputs, a table and a chart."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import Final

from PySide6.QtGui import QFontMetrics
from PySide6.QtWidgets import QWidget

from wizard.documents.drawings.costs import costs_scene, costs_words
from wizard.documents.drawings.scene import Measure, Scene
from wizard.documents.offer.running import running_words
from wizard.documents.words import Voice
from wizard.flow.offers import running_defaults
from wizard.model.commercial import CostItem
from wizard.model.money import ZERO
from wizard.model.offer import Offer
from wizard.model.running import CostRow, YearlyCosts
from wizard.model.text import Text
from wizard.ui import theme
from wizard.ui.models.columns import Column
from wizard.ui.models.records import Field as Title
from wizard.ui.offering.tab import Shown, Tab
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.runtime.worker import Answer
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown as said
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import DecimalEntry, Entry, MoneyEntry, NumberEntry, TextEntry
from wizard.ui.widgets.base import Card, label
from wizard.ui.widgets.fields.form import Grid, LineField
from wizard.ui.widgets.graphics.drawing import Drawing
from wizard.ui.widgets.tables.records import RecordsTable
from wizard.ui.widgets.tables.table import RowsTable

_FIELDS: Final[tuple[tuple[str, Text, Entry, str], ...]] = (
    ("kwh_price", Text("Price per kWh"), DecimalEntry(), "price"),
    ("pue", Text("Server room PUE"), DecimalEntry(), ""),
    ("rise_percent", Text("Annual price increase"), DecimalEntry(), "%"),
    ("life_years", Text("Replace hardware after"), NumberEntry("years", whole=True), "years"),
)


_PADDING: Final = 22
_LEAST: Final = 72
_NAMED: Final = 124


@dataclass(frozen=True)
class _Line:
    """One row of the table: a cost category or a total."""

    name: str
    amounts: tuple[Decimal, ...]

    @property
    def total(self) -> Decimal:
        return sum(self.amounts, ZERO)


class RunningTab(Tab):
    """Inputs above, comparison below. Empty fields show the assumed value."""

    title = Text("Costs by year")
    works_alone = True

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self._voice = Voice(i18n.current(), "EUR")
        self._years = 0
        self.fields: dict[str, LineField] = {}
        self._about: Offer | None = None
        session.costs_worker.answered.connect(self._on_completed)

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for the assumptions, the status quo and the comparison."""
        yield self._input_card()
        yield self._today_card()
        self.result = self._result_card()
        self.result.hide()
        yield self.result

    def _input_card(self) -> Card:
        card = Card(tr("Calculation basis"), tr("Leave unknown values empty: the grey value is then used."))
        grid, session, language = Grid(), self.session, i18n.current()
        years = LineField(
            session, "offer.costs.years", Text("Comparison period"), NumberEntry("years", whole=True), unit=tr("years")
        )
        self.field(grid, years)
        defaults = running_defaults()
        units = {"years": tr("years"), "price": _per_kwh(session.project.budget.currency)}
        for name, words, entry, unit in _FIELDS:
            usual = language.number(Decimal(str(defaults[name])), 4)
            field = LineField(
                session,
                f"offer.costs.{name}",
                words,
                entry,
                unit=units.get(unit, unit),
                empty=tr("assumed: {value}", value=usual),
            )
            self.field(grid, field)
            self.fields[name] = field
        card.add(grid)
        self.kept = Grid()
        words, unknown = Text("Support for retained servers"), tr("unknown: not included")
        support = LineField(
            session, "offer.costs.kept_support_net", words, MoneyEntry(), unit=tr("per year"), empty=unknown
        )
        self.field(self.kept, support)
        card.add(self.kept)
        return card

    def _today_card(self) -> Card:
        card = Card(
            tr("Status quo"),
            tr(
                "The customer’s own figures: licences, support, energy, hosting and any replacement due. Without "
                "them, no comparison is possible."
            ),
        )
        columns = (
            Column("name", Text("Description"), TextEntry(), 200, known=("what", "was")),
            Column("per_year_net", Text("Per year, net"), MoneyEntry(), 120, numeric=True),
            Column("once_net", Text("One-off, net"), MoneyEntry(), 120, numeric=True, known=("oncenet",)),
            Column("in_year", Text("In year"), NumberEntry(whole=True), 80, numeric=True),
        )
        self.today = RowsTable(
            self.session,
            "offer.costs.today",
            Text("Status quo costs"),
            columns,
            lambda: CostItem(name=tr("Licences and support")),
            pastes=True,
        )
        card.add(self.today)
        grid = Grid()
        watts = LineField(
            self.session,
            "offer.costs.today_watts",
            Text("Power draw of existing hardware"),
            NumberEntry(whole=True),
            unit="W",
            empty=tr("unknown: not included"),
        )
        self.field(grid, watts)
        card.add(grid)
        return card

    def _result_card(self) -> Card:
        card = Card(tr("Comparison"))
        self.table: RecordsTable[_Line] | None = None
        self.picture = Drawing(tr("Cumulative net costs at the end of each year"))
        self.words = label("", "caption", wrap=True)
        card.add(self.picture)
        card.add(self.words)
        return card

    def showing(self, shown: Shown | None) -> Steps:
        """Refresh the inputs, and the comparison if there is an offer."""
        if shown is None:
            self.result.hide()
        self.kept.setVisible(self.session.project.existing.keep_nodes)
        self.today.refresh()
        yield from super().showing(shown)

    def show_offer(self, shown: Shown) -> None:
        """Compute the comparison in the background: the documents' record, which needs the next expansion."""
        self._voice, offer = shown.voice, shown.offer
        self.fields["kwh_price"].say_unit(_per_kwh(offer.currency))
        if offer == self._about:
            return
        self._about = offer
        # Grey out the old figures until the new ones arrive.
        self.result.setEnabled(False)
        complete, record = self.session.services.complete, self.session.assessed_project or self.session.project
        self.session.costs_worker.ask(lambda: complete(offer, record))

    def _on_completed(self, answer: Answer) -> None:
        if answer.report is not None:
            self.session.bug_found.emit(answer.report)
        costs = None if answer.value is None else answer.value.costs
        self.result.setVisible(costs is not None)
        self.result.setEnabled(True)
        if costs is not None:
            self._show_costs(costs, self._voice)

    def _show_costs(self, costs: YearlyCosts, voice: Voice) -> None:
        if self.table is None or self._years != costs.years:
            self._build_table(costs.years)
        assert self.table is not None
        lines = _lines(costs)
        self.table.show_records(lines)
        self._fit(self.table, lines)

        def picture(measure: Measure, width: float) -> Scene:
            return costs_scene(costs, voice, measure, width)

        self.picture.show_scene(picture)
        self.picture.setAccessibleDescription(costs_words(costs, voice))
        self.words.setText(" ".join(running_words(costs, voice)))

    def _fit(self, table: RecordsTable[_Line], lines: list[_Line]) -> None:
        """Fit the year and total columns to their amounts; the name column takes the rest."""
        figures = QFontMetrics(theme.font(theme.BASE_PIXELS, tabular=True))
        for column in range(1, self._years + 2):
            amounts = (one.total if column > self._years else one.amounts[column - 1] for one in lines)
            widest = max(figures.horizontalAdvance(self._voice.language.money(one)) for one in amounts)
            table.setColumnWidth(column, max(widest + _PADDING, _LEAST))

    def _build_table(self, years: int) -> None:
        """Rebuild the table with one column per year."""
        self._years = years
        if self.table is not None:
            self.table.hide()
            self.table.deleteLater()

        def money(amount: Decimal) -> str:
            return self._voice.language.money(amount)

        def year(number: int) -> Title[_Line]:
            return Title(Text("Year {n}", n=number + 1), lambda one: money(one.amounts[number]), 95, numeric=True)

        titles: tuple[Title[_Line], ...] = (
            Title(Text("Cost type"), lambda one: one.name, 150),
            *(year(number) for number in range(years)),
            Title(Text("Total"), lambda one: money(one.total), 98, numeric=True),
        )
        self.table = RecordsTable(tr("Multi-year costs"), titles, stretch=0, most_rows=30, wrap=True, least=_NAMED)
        self.table.setObjectName("running-costs")
        self.table.horizontalHeader().setMinimumSectionSize(_LEAST)
        self.result.body.insertWidget(1, self.table)


def _per_kwh(currency: str) -> str:
    return tr("{currency} per kWh", currency=currency)


def _lines(costs: YearlyCosts) -> list[_Line]:
    """Return the table rows: the offer's costs, the status quo and the savings."""
    years = range(costs.years)

    def total(name: str, rows: tuple[CostRow, ...]) -> _Line:
        return _Line(name, tuple(costs.in_year(rows, year) for year in years))

    lines = [_Line(said(row.text), row.amounts) for row in costs.rows]
    lines.append(total(tr("Offer total"), costs.rows))
    if costs.today:
        lines += [_Line(said(row.text), row.amounts) for row in costs.today]
        lines.append(total(tr("Total, status quo"), costs.today))
        saved = (costs.in_year(costs.today, year) - costs.in_year(costs.rows, year) for year in years)
        lines.append(_Line(tr("Savings"), tuple(saved)))
    return lines
