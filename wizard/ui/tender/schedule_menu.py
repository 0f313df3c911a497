"""What the bidder can do with a position of the price schedule, as a menu and as buttons."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial

from PySide6.QtWidgets import QMenu, QWidget

from wizard.documents.wording.formatting import truncate_line
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.offer.items.bid_blocks import BidBlock
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import describe_unit_of
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule
from wizard.ui.state.session import Session
from wizard.ui.tender.action_row import Action
from wizard.ui.tender.schedule_table import format_money
from wizard.ui.text.i18n import localise, tr

_MAX_ENTRY_LENGTH = 70
_USUAL_YEARS = range(1, 11)


class ScheduleEditor:
    """Applies decisions on the shown schedule to the project."""

    def __init__(self, session: Session, schedule: PricedSchedule, on_fault: Callable[[InputFault], None]) -> None:
        self._session = session
        self._schedule = schedule
        self._on_fault = on_fault

    def apply(self, change: Callable[..., Project], *arguments: object) -> None:
        """Apply a function of ``choices`` that takes the project, the schedule and further arguments."""
        self._store(lambda project: change(project, self._schedule, *arguments))

    def _store(self, change: Callable[[Project], Project]) -> None:
        try:
            project = change(self._session.project)
        except InputFault as fault:
            self._on_fault(fault)
            return
        self._session.apply_change(project, Text("Price schedule"))

    def difference_actions(self, row: PricedPosition) -> Iterator[Action]:
        """Yield the ways to settle a different quantity without leaving the page."""
        if row.differences and row.state == "priced":
            yield Action(tr("Do not divide"), "stop-dividing", partial(self.apply, choices.stop_dividing, row))
        if row.state != "differs":
            return
        for difference in filter(choices.can_adopt, row.differences):
            adopt = partial(self._store, partial(choices.adopt_buyers_figure, difference=difference))
            yield Action(
                tr("Change the bid to {amount}", amount=difference.asked_text), f"adopt-{difference.kind}", adopt
            )
        yield Action(
            tr("Divide by the buyer’s quantity"),
            "buyers-quantity",
            partial(self.apply, choices.use_buyers_quantity, row),
        )

    def position_menu(self, block: BidBlock, parent: QWidget) -> QMenu:
        """Return the positions that a block can go into."""
        menu = QMenu(parent)
        for row in self._schedule.rows:
            if row.position.is_option == block.is_option:
                assign = partial(self.apply, choices.assign_block, block, row.position)
                _add_entry(menu, f"{localise(row.position.label)}  {row.position.text}", "", assign)
        return menu

    def contents_menu(self, row: PricedPosition, parent: QWidget) -> QMenu:
        """Return the blocks with tick marks, the unassigned ones first, and then the other choices for a position."""
        menu = QMenu(parent)
        for action in self.difference_actions(row):
            _add_entry(menu, action.text, "", action.apply)
        menu.addSeparator()
        self._add_blocks(menu, row)
        if row.position.is_option:
            for block in self._schedule.blocks:
                if not block.is_option:
                    price = format_money(choices.option_price(self._schedule, row.position, block))
                    offer = partial(self.apply, choices.offer_unit_of, row, block)
                    _add_entry(menu, localise(describe_unit_of(block)), price, offer, is_ticked=block is row.unit_of)
        menu.addSeparator()
        if row.state != "by-hand":
            for state, label in (("no-charge", tr("No charge")), ("empty", tr("Leave empty"))):
                clear = partial(self.apply, choices.clear_position, row, None if row.state == state else state)
                _add_entry(menu, label, "", clear, is_ticked=row.state == state)
        mark = partial(self.apply, partial(choices.mark_option, is_option=not row.position.is_option), row)
        _add_entry(menu, tr("This position is an option"), "", mark, is_ticked=row.position.is_option)
        if choices.can_enter_term(row):
            self._add_terms(menu.addMenu(tr("The buyer’s term")), row)
        return menu

    def term_menu(self, row: PricedPosition, parent: QWidget) -> QMenu:
        """Return the terms that the bidder can state for a position."""
        menu = QMenu(parent)
        self._add_terms(menu, row)
        return menu

    def _add_terms(self, menu: QMenu, row: PricedPosition) -> None:
        for years in _USUAL_YEARS:
            months = years * MONTHS_PER_YEAR
            is_entered = months == row.position.entered_months
            enter = partial(self.apply, choices.enter_term, row, None if is_entered else months)
            _add_entry(menu, tr("{n:year|years}", n=years), "", enter, is_ticked=is_entered)

    def remove(self, block: BidBlock) -> None:
        """Take a block out of the schedule, and an item that was added for it out of the bid."""
        self._store(partial(choices.remove_block, block=block))

    def _add_blocks(self, menu: QMenu, row: PricedPosition) -> None:
        places = {block.key: other for other in self._schedule.rows for block in other.blocks}
        blocks = [block for block in self._schedule.blocks if block.is_option == row.position.is_option]
        own = {block.key: block for block in row.blocks}
        for block in sorted(blocks, key=lambda block: (block.key in places, block.key not in own)):
            place = places.get(block.key)
            if place is not None and place.unit_of is not None:
                continue  # This optional item only carries the unit price of another block.
            amount = format_money(self._schedule.net_of([own.get(block.key, block)]))
            if block.key not in own:
                change = partial(self.apply, choices.assign_block, block, row.position)
            elif choices.added_item(self._session.project, row) is not None:
                change = partial(self.apply, choices.clear_position, row)
            else:
                change = partial(self.apply, choices.take_out, row, [own[block.key]])
            if place is not None and block.key not in own:
                amount = tr("in {name}, {amount}", name=place.position.label, amount=amount)
            _add_entry(menu, localise(own.get(block.key, block).label), amount, change, is_ticked=block.key in own)


def _add_entry(
    menu: QMenu, text: str, detail: str, apply: Callable[[], object], *, is_ticked: bool | None = None
) -> None:
    label = "\t".join(truncate_line(" ".join(part.split()), _MAX_ENTRY_LENGTH) for part in (text, detail) if part)
    action = menu.addAction(label.replace("&", "&&"))
    action.setCheckable(is_ticked is not None)
    action.setChecked(bool(is_ticked))
    action.triggered.connect(lambda: apply())  # noqa: PLW0108 - the signal would pass the tick
