"""The cards beside the price schedule: whether the totals agree, how a unit price comes about, and the buyer's file."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QGridLayout, QLabel, QVBoxLayout

from wizard.documents.wording.formatting import truncate_line
from wizard.model.values.text import Text
from wizard.tender.schedule.checks import describe_entered_prices, file_notes, refusal_tasks, total_lines
from wizard.tender.schedule.form import ScheduleForm
from wizard.tender.schedule.line_texts import QuotedLine, describe_prices_in_use, shown_lines
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule
from wizard.ui.tender.action_row import Action
from wizard.ui.tender.schedule_table import format_money
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.base import (
    Card,
    clear_layout,
    create_button,
    create_label,
    create_separator,
    set_button_text,
    set_style_property,
    show_text,
)

_MAX_BLOCKS: Final = 6
_DIVISORS: Final = {
    "month": Text("Divided by the buyer’s months"),
    "year": Text("Divided by the buyer’s years"),
    "day": Text("Divided by the buyer’s days"),
    "hour": Text("Divided by the buyer’s hours"),
}


class AmountLine(NamedTuple):
    label: str
    amount: str
    is_warning: bool = False


class _AmountCard(Card):
    """Lines of a calculation, a rule, and its results."""

    def __init__(self, heading: str) -> None:
        super().__init__()
        self.body.setContentsMargins(16, 12, 16, 12)
        self.body.setSpacing(6)
        self.heading = create_label(heading, "name", wrap=True)
        self.header.addWidget(self.heading, 1)
        self.body.addLayout(self.header)
        self.lines: Sequence[AmountLine] = ()
        self._rule = create_separator()
        self._grids = (QGridLayout(), QGridLayout())
        self._labels: tuple[list[tuple[QLabel, QLabel]], ...] = ([], [])
        self.body.addLayout(self._grids[0])
        self.add(self._rule)
        self.body.addLayout(self._grids[1])

    def show_amounts(self, steps: Sequence[AmountLine], results: Sequence[AmountLine]) -> None:
        self.lines = (*steps, *results)
        self._rule.setVisible(bool(steps and results))
        for grid, labels, lines, role in zip(
            self._grids, self._labels, (steps, results), ("caption", "label"), strict=True
        ):
            while len(labels) < len(lines):
                pair = (create_label("", role, wrap=True), create_label("", "differs" if role == "label" else ""))
                grid.addWidget(pair[0], len(labels), 0)
                grid.addWidget(pair[1], len(labels), 1, Qt.AlignmentFlag.AlignRight)
                grid.setColumnStretch(0, 1)
                labels.append(pair)
            for number, pair in enumerate(labels):
                line = lines[number] if number < len(lines) else AmountLine("", "")
                for label, text in zip(pair, (line.label, line.amount), strict=True):
                    show_text(label, text)
                    set_style_property(label, "level", "warning" if line.is_warning else "")


class TotalsCard(_AmountCard):
    """The schedule, what is in no position and the rounding, which add up to the bid."""

    def __init__(self) -> None:
        super().__init__(tr("Do the totals agree?"))
        self.note = create_label("", "caption", wrap=True)
        self.add(self.note)

    def show_schedule(self, schedule: PricedSchedule) -> None:
        lines = [
            AmountLine(localise(line.label), format_money(line.amount), line.is_missing)
            for line in total_lines(schedule)
        ]
        self.show_amounts(lines[:-1], lines[-1:])
        show_text(self.note, localise(describe_entered_prices(schedule)))


class PositionCard(_AmountCard):
    """The calculation of the selected position, or what settles its different quantity."""

    def __init__(self) -> None:
        super().__init__("")
        self._row: PricedPosition | None = None
        self.copy_button = create_button(tr("Copy price"), "link", name="copy-price")
        self.copy_button.clicked.connect(self._copy_price)
        self.header.addWidget(self.copy_button)
        self._actions: dict[str, Action] = {}
        self._buttons = QVBoxLayout()
        self.body.addLayout(self._buttons)

    def show_position(self, schedule: PricedSchedule, row: PricedPosition, actions: Sequence[Action]) -> None:
        self._row = row
        self.heading.setText(truncate_line(localise(row.position.title), 50))
        self.copy_button.setVisible(bool(row.prices))
        self.show_amounts(list(_steps(schedule, row)), list(_results(row)))
        is_same = [action.text for action in actions] == [action.text for action in self._actions.values()]
        self._actions = {action.name: action for action in actions}
        if is_same:
            return
        clear_layout(self._buttons)
        for action in actions:
            button = create_button(action.text, "link" if action.name.startswith("open-") else "", name=action.name)
            button.clicked.connect(lambda _=False, name=action.name: self._actions[name].apply())
            self._buttons.addWidget(button, 0, Qt.AlignmentFlag.AlignLeft)
            button.show()

    def _copy_price(self) -> None:
        """Copy plain numbers, as a portal's field takes them. Several cells are separated by tabs."""
        if self._row is not None:
            mark = current_language().usage.decimal
            numbers = (f"{price.price:f}".replace(".", mark) for price in self._row.prices)
            QGuiApplication.clipboard().setText("\t".join(numbers))


def _steps(schedule: PricedSchedule, row: PricedPosition) -> Iterator[AmountLine]:
    years = schedule.offer.years
    listed = [block.undiscounted("once") + years * block.undiscounted("year") for block in row.blocks]
    for block, amount in zip(row.blocks[:_MAX_BLOCKS], listed, strict=False):
        yield AmountLine(truncate_line(localise(block.label), 60), format_money(amount))
    if others := listed[_MAX_BLOCKS:]:
        yield AmountLine(tr("and {n} more", n=len(others)), format_money(sum(others, Fraction(0))))
    if discount := sum((block.total(years) for block in row.blocks), Fraction(0)) - sum(listed):
        yield AmountLine(tr("Discount"), format_money(discount))
    if row.state == "priced" and len(row.prices) == 1 and row.prices[0].payments != 1:
        divisor = Text("Divided by the buyer’s quantity and term")
        if row.prices[0].payments == row.position.quantity:
            divisor = _DIVISORS.get(row.position.unit, Text("Divided by the buyer’s quantity"))
        yield AmountLine(localise(divisor), current_language().number(row.prices[0].payments))


def _results(row: PricedPosition) -> Iterator[AmountLine]:
    cells_by_price: dict[str, list[str]] = {}
    for price in row.prices:
        cells_by_price.setdefault(format_money(price.price), []).append(price.cell.cell.name)
    for amount, cells in cells_by_price.items():
        if len(cells) == 1:
            yield AmountLine(tr("Unit price, for cell {cell}", cell=cells[0]), amount)
        else:
            yield AmountLine(tr("For each of the cells {first} to {last}", first=cells[0], last=cells[-1]), amount)


class LinesCard(Card):
    """The form's own lines about prices, below the currency and the tax that the bid uses."""

    marked = Signal(object, bool)
    """A line, and whether it is misread."""

    def __init__(self) -> None:
        super().__init__()
        self.body.setContentsMargins(16, 12, 16, 12)
        self.body.setSpacing(6)
        self.quoted: list[QuotedLine] = []
        self.in_use = create_label("", "caption", wrap=True)
        self._lines = QVBoxLayout()
        self._lines.setSpacing(4)
        self._note = create_label("", "caption", wrap=True)
        self.add(create_label(tr("What the form says about prices"), "name", wrap=True))
        self.add(self.in_use)
        self.body.addLayout(self._lines)
        self.add(self._note)

    def show_form(self, form: ScheduleForm, currency: str) -> None:
        quoted, note = shown_lines(form, currency)
        self.in_use.setText(localise(describe_prices_in_use(currency)))
        show_text(self._note, localise(note) if quoted else tr("No line about prices was found in the form."))
        if quoted == self.quoted:
            return
        self.quoted = quoted
        clear_layout(self._lines)
        for quote in quoted:
            label = create_label(localise(quote.text), wrap=True)
            self._lines.addWidget(label)
            label.show()
            if quote.can_be_misread:
                self._add_button(quote)

    def _add_button(self, quote: QuotedLine) -> None:
        text = tr("Follow this line again") if quote.is_misread else tr("This line is misread")
        button = create_button(text, "link", name="misread-line")
        button.setAccessibleDescription(localise(quote.text))
        button.clicked.connect(partial(self._mark, quote))
        self._lines.addWidget(button, 0, Qt.AlignmentFlag.AlignLeft)
        button.show()

    def _mark(self, quote: QuotedLine) -> None:
        self.marked.emit(quote.line, not quote.is_misread)


class FileCard(Card):
    """What is written into the buyer's file, and what is left to the bidder."""

    def __init__(self) -> None:
        super().__init__()
        self.body.setContentsMargins(16, 12, 16, 8)
        self.body.setSpacing(6)
        self._name = create_label("", wrap=True)
        self.notes = create_label("", wrap=True)
        hint = tr(
            "Only empty price and amount cells are filled in. The buyer’s formulas and formatting stay as they are."
        )
        for label in (
            create_label(tr("The buyer’s file"), "name"),
            self._name,
            create_label(hint, "caption", wrap=True),
            self.notes,
        ):
            self.add(label)
        self.open_button = create_button(tr("Open another schedule …"), "link", name="another-schedule")
        self.by_hand_button = create_button(tr("I will fill it in myself"), "link", name="schedule-by-hand")
        self.no_summary_button = create_button("", "link", name="no-summary")
        for button in (self.no_summary_button, self.open_button, self.by_hand_button):
            self.body.addWidget(button, 0, Qt.AlignmentFlag.AlignLeft)

    def show_schedule(self, schedule: PricedSchedule) -> None:
        form = schedule.form
        sheets = ", ".join(filter(None, form.sheets))
        self._name.setText(f"{form.path.name} ({truncate_line(sheets, 120)})" if sheets else form.path.name)
        show_text(self.notes, "\n".join(map(localise, (*refusal_tasks(form), *file_notes(schedule)))))
        summaries = [sheet for sheet in schedule.choices.summaries if sheet in form.sheets]
        set_button_text(
            self.no_summary_button, tr("Price “{sheet}” again", sheet=truncate_line(", ".join(summaries), 24))
        )
        self.no_summary_button.setVisible(bool(summaries))
