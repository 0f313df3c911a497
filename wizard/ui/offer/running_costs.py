"""Yearly costs compared with the status quo: the inputs, a table and a chart."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import Final

from PySide6.QtGui import QFontMetrics
from PySide6.QtWidgets import QWidget

from wizard.documents.drawings.costs import cumulative_cost_alt_text, cumulative_cost_scene
from wizard.documents.drawings.scene import Scene, TextMeasurer
from wizard.documents.formatting import Formatter
from wizard.documents.offer.running_costs import running_cost_notes
from wizard.flow.offer.currency import convert_kwh_price
from wizard.flow.offers import running_defaults
from wizard.model.commercial import CostItem
from wizard.model.money import ZERO
from wizard.model.offer import Offer
from wizard.model.running import CostRow, YearlyCosts
from wizard.model.text import Text
from wizard.ui import theme
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.records import RecordColumn
from wizard.ui.offer.tab import DisplayedOffer, OfferTab
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.runtime.worker import WorkResult
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import DecimalCodec, FieldCodec, MoneyCodec, NumberCodec, TextCodec
from wizard.ui.widgets.base import Card, create_label
from wizard.ui.widgets.fields.form import FieldGrid, LineField
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.tables.records import RecordsTable
from wizard.ui.widgets.tables.table import RowsTable

_ASSUMPTION_FIELDS: Final[tuple[tuple[str, Text, FieldCodec, str], ...]] = (
    ("kwh_price", Text("Price per kWh"), DecimalCodec(), "price"),
    ("pue", Text("Server room PUE"), DecimalCodec(), ""),
    ("rise_percent", Text("Annual price increase"), DecimalCodec(), "%"),
    ("life_years", Text("Replace hardware after"), NumberCodec("years", whole=True), "years"),
)


_CELL_PADDING: Final = 22
_MIN_AMOUNT_WIDTH: Final = 72
_MIN_NAME_WIDTH: Final = 124


@dataclass(frozen=True)
class _CostLine:
    """One row of the table: a cost category or a total."""

    name: str
    amounts: tuple[Decimal, ...]

    @property
    def total(self) -> Decimal:
        return sum(self.amounts, ZERO)


class RunningCostsTab(OfferTab):
    """Inputs above, comparison below. Empty fields show the assumed value."""

    title = Text("Costs by year")
    usable_without_offer = True

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self._formatter = Formatter(i18n.current_language(), "EUR")
        self._years = 0
        self.fields: dict[str, LineField] = {}
        self._requested_offer: Offer | None = None
        session.costs_worker.result_ready.connect(self._on_completed)

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the cards for the assumptions, the status quo and the comparison."""
        yield self._build_assumptions_card()
        yield self._build_status_quo_card()
        self.result_card = self._build_result_card()
        self.result_card.hide()
        yield self.result_card

    def _build_assumptions_card(self) -> Card:
        card = Card(tr("Calculation basis"), tr("Leave unknown values empty: the grey value is then used."))
        grid, session, language = FieldGrid(), self.session, i18n.current_language()
        years = LineField(
            session, "offer.costs.years", Text("Comparison period"), NumberCodec("years", whole=True), unit=tr("years")
        )
        self.add_field(grid, years)
        defaults = running_defaults()
        units = {"years": tr("years"), "price": _per_kwh_unit(session.project.budget.currency)}
        for name, title, entry, unit in _ASSUMPTION_FIELDS:
            default_text = language.number(Decimal(str(defaults[name])), 4)
            field = LineField(
                session,
                f"offer.costs.{name}",
                title,
                entry,
                unit=units.get(unit, unit),
                placeholder=tr("assumed: {value}", value=default_text),
            )
            self.add_field(grid, field)
            self.fields[name] = field
        card.add(grid)
        self.kept_servers_grid = FieldGrid()
        title, placeholder = Text("Support for retained servers"), tr("unknown: not included")
        support = LineField(
            session, "offer.costs.kept_support_net", title, MoneyCodec(), unit=tr("per year"), placeholder=placeholder
        )
        self.add_field(self.kept_servers_grid, support)
        card.add(self.kept_servers_grid)
        return card

    def _build_status_quo_card(self) -> Card:
        card = Card(
            tr("Status quo"),
            tr(
                "The customer’s own figures: licences, support, energy, hosting and any replacement due. Without "
                "them, no comparison is possible."
            ),
        )
        columns = (
            EditableColumn("name", Text("Description"), TextCodec(), 200, heading_aliases=("what", "was")),
            EditableColumn("per_year_net", Text("Per year, net"), MoneyCodec(), 120, numeric=True),
            EditableColumn(
                "once_net", Text("One-off, net"), MoneyCodec(), 120, numeric=True, heading_aliases=("oncenet",)
            ),
            EditableColumn("in_year", Text("In year"), NumberCodec(whole=True), 80, numeric=True),
        )
        self.status_quo_table = RowsTable(
            self.session,
            "offer.costs.today",
            Text("Status quo costs"),
            columns,
            lambda: CostItem(name=tr("Licences and support")),
            allow_paste=True,
        )
        card.add(self.status_quo_table)
        grid = FieldGrid()
        watts = LineField(
            self.session,
            "offer.costs.today_watts",
            Text("Power draw of existing hardware"),
            NumberCodec(whole=True),
            unit="W",
            placeholder=tr("unknown: not included"),
        )
        self.add_field(grid, watts)
        card.add(grid)
        return card

    def _build_result_card(self) -> Card:
        card = Card(tr("Comparison"))
        self.table: RecordsTable[_CostLine] | None = None
        self.chart = SceneWidget(tr("Cumulative net costs at the end of each year"))
        self.summary_label = create_label("", "caption", wrap=True)
        card.add(self.chart)
        card.add(self.summary_label)
        return card

    def refresh_in_steps(self, displayed: DisplayedOffer | None) -> WorkSteps:
        """Refresh the inputs, and the comparison if there is an offer."""
        if displayed is None:
            self.result_card.hide()
        self.kept_servers_grid.setVisible(self.session.project.existing.keep_nodes)
        self.status_quo_table.refresh()
        yield from super().refresh_in_steps(displayed)

    def show_offer(self, displayed: DisplayedOffer) -> None:
        """Compute the comparison in the background: the documents' record, which needs the next expansion."""
        self._formatter, offer = displayed.formatter, displayed.offer
        self.fields["kwh_price"].set_unit(_per_kwh_unit(offer.currency))
        assumed = convert_kwh_price(Decimal(str(running_defaults()["kwh_price"])), offer.exchange)
        self.fields["kwh_price"].set_placeholder(
            tr("assumed: {value}", value=i18n.current_language().number(assumed, 4))
        )
        if offer == self._requested_offer:
            return
        self._requested_offer = offer
        # Grey out the old figures until the new ones arrive.
        self.result_card.setEnabled(False)
        complete, project = self.session.services.complete_offer, self.session.assessed_project or self.session.project
        self.session.costs_worker.submit(lambda: complete(offer, project))

    def _on_completed(self, answer: WorkResult) -> None:
        if answer.bug_trace is not None:
            self.session.bug_found.emit(answer.bug_trace)
        costs = None if answer.value is None else answer.value.costs
        self.result_card.setVisible(costs is not None)
        self.result_card.setEnabled(True)
        if costs is not None:
            self._show_costs(costs, self._formatter)

    def _show_costs(self, costs: YearlyCosts, formatter: Formatter) -> None:
        if self.table is None or self._years != costs.years:
            self._build_table(costs.years)
        assert self.table is not None
        lines = _build_cost_lines(costs)
        self.table.show_records(lines)
        self._fit_amount_columns(self.table, lines)

        def build_scene(measure: TextMeasurer, width: float) -> Scene:
            return cumulative_cost_scene(costs, formatter, measure, width)

        self.chart.show_scene(build_scene)
        self.chart.setAccessibleDescription(cumulative_cost_alt_text(costs, formatter))
        self.summary_label.setText(" ".join(running_cost_notes(costs, formatter)))

    def _fit_amount_columns(self, table: RecordsTable[_CostLine], lines: list[_CostLine]) -> None:
        """Fit the year and total columns to their amounts; the name column takes the rest."""
        metrics = QFontMetrics(theme.font(theme.BASE_PIXELS, tabular=True))
        for column in range(1, self._years + 2):
            amounts = (line.total if column > self._years else line.amounts[column - 1] for line in lines)
            widest = max(metrics.horizontalAdvance(self._formatter.language.money(amount)) for amount in amounts)
            table.setColumnWidth(column, max(widest + _CELL_PADDING, _MIN_AMOUNT_WIDTH))

    def _build_table(self, years: int) -> None:
        """Rebuild the table with one column per year."""
        self._years = years
        if self.table is not None:
            self.table.hide()
            self.table.deleteLater()

        def format_money(amount: Decimal) -> str:
            return self._formatter.language.money(amount)

        def create_year_column(number: int) -> RecordColumn[_CostLine]:
            return RecordColumn(
                Text("Year {n}", n=number + 1), lambda line: format_money(line.amounts[number]), 95, numeric=True
            )

        columns: tuple[RecordColumn[_CostLine], ...] = (
            RecordColumn(Text("Cost type"), lambda line: line.name, 150),
            *(create_year_column(number) for number in range(years)),
            RecordColumn(Text("Total"), lambda line: format_money(line.total), 98, numeric=True),
        )
        self.table = RecordsTable(
            tr("Multi-year costs"), columns, stretch=0, max_rows=30, wrap=True, min_stretch_width=_MIN_NAME_WIDTH
        )
        self.table.setObjectName("running-costs")
        self.table.horizontalHeader().setMinimumSectionSize(_MIN_AMOUNT_WIDTH)
        self.result_card.body.insertWidget(1, self.table)


def _per_kwh_unit(currency: str) -> str:
    return tr("{currency} per kWh", currency=currency)


def _build_cost_lines(costs: YearlyCosts) -> list[_CostLine]:
    """Return the table rows: the offer's costs, the status quo and the savings."""
    years = range(costs.years)

    def total_line(name: str, rows: tuple[CostRow, ...]) -> _CostLine:
        return _CostLine(name, tuple(costs.in_year(rows, year) for year in years))

    lines = [_CostLine(localise(row.text), row.amounts) for row in costs.rows]
    lines.append(total_line(tr("Offer total"), costs.rows))
    if costs.today:
        lines += [_CostLine(localise(row.text), row.amounts) for row in costs.today]
        lines.append(total_line(tr("Total, status quo"), costs.today))
        savings = (costs.in_year(costs.today, year) - costs.in_year(costs.rows, year) for year in years)
        lines.append(_CostLine(tr("Savings"), tuple(savings)))
    return lines
