"""The designs of a self-assessment side by side."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QLabel, QWidget

from wizard.choices.results.changes import rounded_difference
from wizard.documents.offer.phrases.plain_language import (
    SITE_LINK_TITLE,
    describe_branch_failure,
    describe_greater_room,
    describe_greater_site_loss,
    describe_site_failure,
    describe_site_link,
    describe_standby_switch,
)
from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
from wizard.model.results.failures import NO_PROMISE_NOTICE
from wizard.model.results.server_failure import ServerFailure
from wizard.model.sales.self_assessment import DesignChoice
from wizard.model.values.text import Text
from wizard.self_assessment.result import SelectableResult, branches_restart, has_branch_choice
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, not_none
from wizard.ui.widgets.column_table import LABEL_WIDTH, ColumnTable
from wizard.ui.widgets.graphics.small_picture import SmallPicture
from wizard.ui.widgets.wrapping_row import WrappingRow

_HEAD, _PRICE, _ACTION, _PICTURE, _SERVER, _BRANCH, _SITE, _LINK, _PAYMENTS = range(9)
_MIN_SLOTS: Final = 2


class ChoiceColumns(ColumnTable):
    """A column that is not priced yet has only its title."""

    chosen = Signal(str)
    failures_requested = Signal()

    def __init__(self, columns: Sequence[DesignChoice | Text], selected: DesignChoice, parent: QWidget) -> None:
        super().__init__(max(len(columns), _MIN_SLOTS), parent, framed=columns.index(selected))
        self._selected = selected
        priced = [column for column in columns if isinstance(column, DesignChoice)]
        # As in the report, a column is only compared with those that have no further conditions.
        self._choices = [choice for choice in priced if not choice.conditions]
        self.branch_tick: QCheckBox | None = None
        self._add_labels(not_none(selected.design))
        self._shows_budget = any(choice.estimate.verdict != "within" for choice in priced)
        for number, column in enumerate(columns):
            title = column if isinstance(column, Text) else column.title
            self._add_cell(_HEAD, number, [_create_line(title, "heading")], top=12, bottom=0)
            if isinstance(column, Text):
                self._add_cell(_PRICE, number, [create_label("…", "column-price")], top=2, bottom=2)
            else:
                self._add_choice(number, column)

    def _add_labels(self, design: Design) -> None:
        if design.has_nodes:
            legend = tr("Each box is a server. Grey is its reserve for a failure.")
            if design.per_site:
                legend = tr("Servers at the main site")
            label = create_label(legend, "caption", wrap=True)
            label.setContentsMargins(6, 0, 6, 0)
            label.setFixedWidth(LABEL_WIDTH)
            self._grid.addWidget(label, _PICTURE, 0)
            link = create_button(tr("All failures …"), "small-link", name="drill")
            link.clicked.connect(self.failures_requested)
            self._add_label(_SERVER, Text("If a server fails")).setContentsMargins(6, 7, 6, 22)
            below = QHBoxLayout()
            below.setContentsMargins(5, 0, 0, 4)
            self._grid.addLayout(below, _SERVER, 0, Qt.AlignmentFlag.AlignBottom | Qt.AlignmentFlag.AlignLeft)
            below.addWidget(link)
        if describe_branch_failure(design) is not None:
            self._add_label(_BRANCH, Text("In a branch"))
        if describe_site_failure(design) is not None:
            self._add_label(_SITE, Text("If a site is lost"))
        if describe_site_link(design) is not None:
            self._add_label(_LINK, SITE_LINK_TITLE)
        self._add_label(_PAYMENTS, Text("You pay"))

    def _add_choice(self, number: int, choice: DesignChoice) -> None:
        design = not_none(choice.design)
        self._add_cell(_PRICE, number, self._create_price(choice), top=2, bottom=2)
        if design.has_nodes:
            picture = SmallPicture(has_captions=False, is_plain=True)
            picture.show_design(design, choice.vms)
            gap = 8
            widgets: list[QWidget] = [picture]
            if (reason := describe_greater_room(choice, self._choices)) is not None:
                widgets.append(_create_line(reason, "caption"))
            self._add_cell(_PICTURE, number, widgets, top=gap, bottom=gap if reason is None else 4)
            self._add_failures(number, choice, design)
        if (link := describe_site_link(design)) is not None:
            self._add_cell(_LINK, number, [_create_line(link)])
        self._add_cell(_PAYMENTS, number, [_create_line(choice.payments)], bottom=10)
        name = f"choose-{choice.key}"
        if choice is self._selected:
            # The chosen one keeps a button, so that the focus has a place after a click.
            button = create_button(tr("✓ Chosen"), "link", name=name)
        else:
            button = create_button(tr("Choose"), name=name)
        button.setAccessibleDescription(f"{localise(choice.title)}, {localise(choice.estimate.price)}")
        button.setProperty("key", choice.key)
        button.clicked.connect(self._on_clicked)
        self._add_cell(_ACTION, number, [_spread(button, QWidget())], top=2, bottom=0)

    def _create_price(self, choice: DesignChoice) -> list[QWidget]:
        estimate = choice.estimate
        verdict = create_label("", "caption")
        if self._shows_budget and estimate.budget_net is not None:
            if estimate.verdict == "within":
                verdict.setText(tr("within budget"))
                verdict.setProperty("level", "good" if estimate.is_reassuring else "")
            elif estimate.verdict == "close":
                verdict.setText(tr("close to budget"))
            else:
                verdict.setText(tr("{n:number} over", n=estimate.rounded - estimate.budget_net))
                verdict.setProperty("level", "warning")
        price = WrappingRow([create_label(localise(estimate.price), "column-price"), verdict], gaps=(8, 0))
        notes = [_create_line(note, "caption") for note in choice.price_notes]
        if choice.advice is not None:
            advice = _create_line(choice.advice, "caption")
            advice.setProperty("level", "warning")
            notes.append(advice)
        return [price, *notes]

    def _add_failures(self, number: int, choice: DesignChoice, design: Design) -> None:
        if design.blockers or design.recovery.shortfall is not None:
            self._add_cell(_SERVER, number, [_create_line(design.recovery.shortfall or NO_PROMISE_NOTICE)])
            return
        failure = ServerFailure.of(design)
        lines: list[QWidget] = [_create_line(failure.work_stops, "label"), _create_line(failure.data_loss)]
        if (switch := describe_standby_switch(design)) is not None:
            lines.append(_create_line(switch, "caption"))
        self._add_cell(_SERVER, number, lines, bottom=10)
        if (in_branch := describe_branch_failure(design)) is not None:
            widgets: list[QWidget] = [_create_line(in_branch)]
            if choice is self._selected and has_branch_choice(design):
                widgets[0].setProperty("level", "" if branches_restart(design) else "warning")
                widgets.append(self._create_branch_tick(design))
            self._add_cell(_BRANCH, number, widgets)
        if (site := describe_site_failure(design)) is not None:
            warning = describe_greater_site_loss(choice, self._choices)
            line = _create_line(site if warning is None else join_texts((site, warning), " "))
            line.setProperty("level", "" if warning is None else "warning")
            self._add_cell(_SITE, number, [line])

    def _create_branch_tick(self, design: Design) -> QWidget:
        self.branch_tick = QCheckBox(tr("Add servers for a restart"))
        self.branch_tick.setObjectName("choose-branches")
        self.branch_tick.setAccessibleName(self.branch_tick.text())
        self.branch_tick.setChecked(branches_restart(design))
        self.branch_tick.setProperty("key", "branches")
        self.branch_tick.toggled.connect(self._on_clicked)
        self.branch_price = create_label("…", "amount")
        self.branch_price.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        return _spread(self.branch_tick, self.branch_price)

    def show_branch_price(self, shown: SelectableResult) -> None:
        """Show what the tick adds to the total, once that is known."""
        if self.branch_tick is None or "branches" in shown.pending:
            return
        other = shown.result.branch_restart
        self.branch_tick.setEnabled(other is not None)
        price = ""
        if other is not None and not branches_restart(not_none(self._selected.design)):
            price = localise(rounded_difference(other.estimate.total_net - self._selected.estimate.total_net))
        self.branch_price.setText(price)
        self.branch_tick.setAccessibleDescription(price)

    def _on_clicked(self) -> None:
        self.chosen.emit(self.sender().property("key"))


def _create_line(text: Text, role: str = "") -> QLabel:
    return create_label(localise(text), role, wrap=True)


def _spread(left: QWidget, right: QWidget) -> QWidget:
    line = QWidget()
    row = QHBoxLayout(line)
    row.setContentsMargins(0, 2, 0, 0)
    row.addWidget(left)
    row.addWidget(right, 1)
    return line
