"""The Price schedule page: the bid in the buyer's order, or why there is nothing to fill in."""

from __future__ import annotations

from functools import partial

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QMenu, QVBoxLayout, QWidget

from wizard.flow.steps import StepId
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.bid_blocks import OWN_ITEM, BidBlock
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import (
    describe_dropped_option,
    describe_empty_schedule,
    describe_other_currency,
    describe_unassigned,
    refusal_tasks,
)
from wizard.tender.schedule.form import is_added_item
from wizard.tender.schedule.form_lines import FormLine
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule
from wizard.ui.state.session import Session
from wizard.ui.tender.action_row import Action, ActionRow, Prompt
from wizard.ui.tender.schedule_cards import FileCard, LinesCard, PositionCard, TotalsCard
from wizard.ui.tender.schedule_menu import ScheduleEditor
from wizard.ui.tender.schedule_table import ScheduleTable
from wizard.ui.tender.shown_bid import ShownBid
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.text.parsers import MoneyCodec, describe_input_error
from wizard.ui.widgets.base import Card, create_button, create_label, not_none
from wizard.ui.widgets.scroll import ScrollPage

_SIDE_WIDTH = 316


class SchedulePage(QWidget):
    """Every decision is stored in the project at once."""

    file_requested = Signal()
    step_requested = Signal(object)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.schedule: PricedSchedule | None = None
        self.menu: QMenu | None = None
        self.strip = ActionRow()
        self.table = ScheduleTable()
        self.table.rows.typed_price = self._typed_price
        self.table.rows.price_entered.connect(self._on_price_entered, Qt.ConnectionType.QueuedConnection)
        self.table.menu_requested.connect(self._show_contents_menu)
        self.table.selectionModel().currentRowChanged.connect(self._show_position)
        self.totals = TotalsCard()
        self.position = PositionCard()
        self.lines = LinesCard()
        self.refused_lines = LinesCard()
        """The same card, for a form that stays empty."""
        for card in (self.lines, self.refused_lines):
            card.marked.connect(self._mark_misread, Qt.ConnectionType.QueuedConnection)
        self.file = FileCard()
        self.file.open_button.clicked.connect(self.file_requested)
        self.file.by_hand_button.clicked.connect(partial(self._set_by_hand, is_by_hand=True))
        self.file.no_summary_button.clicked.connect(self._unmark_summaries)
        self._work = self._build_work()
        self._notice = self._build_notice()
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self._work, 1)
        column.addWidget(self._notice, 1)

    def _build_work(self) -> QWidget:
        cards = QWidget()
        side = QVBoxLayout(cards)
        side.setContentsMargins(0, 0, 0, 0)
        side.setSpacing(10)
        for card in (self.totals, self.position, self.lines, self.file):
            side.addWidget(card)
        side.addStretch(1)
        scroll = ScrollPage()
        scroll.setWidget(cards)
        scroll.setFixedWidth(_SIDE_WIDTH)
        column = QVBoxLayout()
        column.addWidget(self.strip)
        column.addWidget(self.table, 1)
        work = QWidget()
        row = QHBoxLayout(work)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(10)
        row.addLayout(column, 1)
        row.addWidget(scroll)
        return work

    def _build_notice(self) -> QWidget:
        card = Card()
        self.notice = create_label("", wrap=True)
        card.add(self.notice)
        self.resume_button = create_button(tr("Let Rackwright fill it in"), name="schedule-by-program")
        self.resume_button.clicked.connect(partial(self._set_by_hand, is_by_hand=False))
        self.open_button = create_button(tr("Open a price schedule …"), name="open-schedule")
        self.open_button.clicked.connect(self.file_requested)
        row = QHBoxLayout()
        row.addWidget(self.resume_button)
        row.addWidget(self.open_button)
        row.addStretch(1)
        card.body.addLayout(row)
        cards = QWidget()
        column = QVBoxLayout(cards)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(10)
        column.addWidget(card)
        column.addWidget(self.refused_lines)
        column.addStretch(1)
        scroll = ScrollPage()
        scroll.setWidget(cards)
        return scroll

    @property
    def initial_focus(self) -> QWidget:
        return self.open_button if self.schedule is None else self.table

    def show_bid(self, bid: ShownBid) -> None:
        self.schedule = bid.schedule
        self._work.setVisible(bid.schedule is not None)
        self._notice.setVisible(bid.schedule is None)
        if bid.schedule is None:
            self._show_notice(bid)
            return
        self.table.show_schedule(bid.schedule)
        self.totals.show_schedule(bid.schedule)
        self.lines.show_form(bid.schedule.form, bid.schedule.offer.currency)
        self.file.show_schedule(bid.schedule)
        self.strip.show_prompt(self._prompt(bid.schedule))
        self._show_position()

    def _show_notice(self, bid: ShownBid) -> None:
        form = None if bid.opened is None else bid.opened.schedule
        stored = self._session.project.tender_schedule
        if form is not None:
            form = form.with_misread(stored.misread)
        self.refused_lines.hide()
        if form is not None and form.lines and not form.is_fillable and bid.draft is not None:
            self.refused_lines.show_form(form, bid.draft.offer.currency)
            self.refused_lines.show()
        is_by_hand = form is not None and form.is_fillable and stored.by_hand
        if form is None or not form.sheets:
            text = Text(
                "No price schedule was found, so the bid gets Rackwright’s own price sheet. If the buyer prescribes a "
                "form, open its file here. If the form is a sheet of the open file, name its "
                "columns under “Columns and marks”."
            )
            lines = [text]
        elif not form.is_fillable:
            lines = list(refusal_tasks(form))
        elif is_by_hand:
            lines = [describe_empty_schedule(form)]
        else:
            lines = [Text("The prices appear here as soon as the bid has a design.")]
        self.notice.setText("\n".join(map(localise, lines)))
        self.resume_button.setVisible(is_by_hand)

    def _prompt(self, schedule: PricedSchedule) -> Prompt | None:
        if (line := schedule.other_currency_line) is not None:
            mark = partial(self._mark_misread, line, is_misread=True)
            action = Action(tr("This line is misread"), "misread-currency", mark)
            return Prompt(localise(describe_other_currency(schedule)), [action])
        loose = (*schedule.unassigned, *schedule.dropped_options)
        if not loose:
            return None
        block = loose[0]
        text = tr("{text} Which one includes it?", text=describe_unassigned(schedule, block))
        if block.is_option:
            text = localise(describe_dropped_option(block))
        actions = []
        if any(row.position.is_option == block.is_option for row in schedule.rows):
            actions.append(
                Action(tr("Choose a position …"), "choose-position", partial(self._show_position_menu, block))
            )
        if is_added_item(block.key):
            actions.append(Action(tr("Remove from the bid"), "remove-block", partial(self._editor.remove, block)))
        elif block.is_option:
            actions.append(Action(tr("Offer it anyway"), "keep-option", partial(self._editor.remove, block)))
        return Prompt(text, actions, tr("1 of {n}", n=len(loose)) if loose[1:] else "")

    @property
    def _editor(self) -> ScheduleEditor:
        return ScheduleEditor(self._session, not_none(self.schedule), self._show_fault)

    def _show_fault(self, fault: InputFault) -> None:
        self.strip.show_prompt(Prompt(describe_input_error(fault)))

    def _show_position(self) -> None:
        row = self.table.current
        self.position.setVisible(row is not None)
        if row is None or self.schedule is None:
            return
        actions = list(self._editor.difference_actions(row))
        if row.assumed_years is not None:
            actions.append(Action(tr("Enter the buyer’s term …"), "enter-term", self._show_term_menu))
        if choices.can_mark_summary(self.schedule) and (
            not row.blocks or choices.added_item(self._session.project, row)
        ):
            actions.append(Action(tr("This sheet is a summary"), "mark-summary", self._mark_summary))
        has_other_count = any(difference.kind == "quantity" for difference in row.differences)
        if has_other_count and any(block.kind != OWN_ITEM for block in row.blocks):
            actions.append(Action(tr("Open Design"), "open-design", partial(self.step_requested.emit, StepId.DESIGN)))
        else:
            actions.append(Action(tr("Open Prices"), "open-prices", partial(self.step_requested.emit, StepId.OFFER)))
        self.position.show_position(self.schedule, row, actions)

    def _show_contents_menu(self, row: PricedPosition, point: QPoint) -> None:
        self._pop_up(self._editor.contents_menu(row, self), point)

    def _show_term_menu(self) -> None:
        if (row := self.table.current) is not None:
            self._pop_up(self._editor.term_menu(row, self), self.position.mapToGlobal(self.position.rect().center()))

    def _mark_summary(self) -> None:
        if (row := self.table.current) is not None:
            self._editor.apply(choices.mark_summary, row.position.sheet)

    def _mark_misread(self, line: FormLine, is_misread: bool) -> None:
        project = choices.mark_misread(self._session.project, line, is_misread=is_misread)
        self._session.apply_change(project, Text("Price schedule"))
        self.initial_focus.setFocus()

    def _unmark_summaries(self) -> None:
        self._session.apply_change(choices.change_choices(self._session.project, summaries=()), Text("Price schedule"))

    def _show_position_menu(self, block: BidBlock) -> None:
        menu = self._editor.position_menu(block, self)
        corner = self.strip.rect().bottomRight() - QPoint(menu.sizeHint().width(), 0)
        self._pop_up(menu, self.strip.mapToGlobal(corner))

    def _pop_up(self, menu: QMenu, point: QPoint) -> None:
        if self.menu is not None:
            self.menu.deleteLater()
        self.menu = menu
        self.table.setFocus()
        menu.popup(point)
        if entries := [action for action in menu.actions() if not action.isSeparator()]:
            menu.setActiveAction(entries[0])

    def _typed_price(self, row: PricedPosition) -> str | None:
        project = self._session.project
        if not choices.can_type_price(project, row):
            return None
        return MoneyCodec().to_text(row.prices[0].price if row.state == "priced" else None, current_language())

    def _on_price_entered(self, row: PricedPosition, text: str) -> None:
        if self.schedule is None:
            return
        try:
            price = MoneyCodec().parse(text, current_language())
        except InputFault as fault:
            self._show_fault(fault)
            return
        if price is None:
            self._editor.apply(choices.clear_position, row)
        else:
            self._editor.apply(choices.type_price, row, price)

    def _set_by_hand(self, *, is_by_hand: bool) -> None:
        self._session.apply_change(
            choices.change_choices(self._session.project, by_hand=is_by_hand), Text("Price schedule")
        )
        self.initial_focus.setFocus()

    def confirm(self) -> None:
        """Store the proposal, so that the final bid gets these prices."""
        self._editor.apply(choices.confirm_prices)
