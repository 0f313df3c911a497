"""The table of a returned request. Its rows scroll between the column titles and the supplier's sum."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QApplication, QFrame, QHBoxLayout, QLabel, QSizePolicy, QVBoxLayout, QWidget

from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.prices.quotes.supplier_quote import ROLE_LABELS
from wizard.prices.requests.request_review import RequestReview, ReviewRow
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.theme import SCROLL_BAR_WIDTH
from wizard.ui.widgets.base import (
    Card,
    ComboBox,
    create_button,
    create_label,
    create_separator,
    set_button_text,
    show_immediately,
)
from wizard.ui.widgets.scroll import ScrollPage

_AMOUNT_WIDTH: Final = 96
_LINK_WIDTH: Final = 84
_ITEM_INDENT: Final = 12


def _create_column(*widgets: QWidget, spacing: int = 0) -> tuple[QWidget, QVBoxLayout]:
    column = QWidget()
    layout = QVBoxLayout(column)
    layout.setContentsMargins(0, 0, 0, 0)
    layout.setSpacing(spacing)
    for widget in widgets:
        layout.addWidget(widget)
    return column, layout


def _create_line(
    name: QWidget, quoted: QWidget, amounts: Sequence[QLabel] = (), link: QWidget | None = None, *, warns: bool = False
) -> QWidget:
    """Lay out one line. No width depends on a text, so the columns of all lines agree."""
    cells = QFrame()
    row = QHBoxLayout(cells)
    row.setContentsMargins(8, 5, 0, 5)
    row.setSpacing(0)
    if isinstance(quoted, QLabel):
        row.addWidget(quoted, 1)
    else:
        row.addWidget(quoted)
        row.addStretch(1)
    for label in amounts:
        label.setFixedWidth(_AMOUNT_WIDTH)
        label.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        row.addWidget(label)
    if link is None:
        row.addSpacing(_LINK_WIDTH if amounts else 8)
    else:
        link.setFixedWidth(_LINK_WIDTH)
        row.addWidget(link)
    if warns:
        cells.setProperty("role", "marked-row")
        quoted.setProperty("level", "warning")

    line = QWidget()
    layout = QHBoxLayout(line)
    layout.setContentsMargins(14, 0, 2, 0)
    for widget, stretch in ((name, 1), (cells, 2)):
        policy = widget.sizePolicy()
        policy.setHorizontalPolicy(QSizePolicy.Policy.Ignored)
        widget.setSizePolicy(policy)
        layout.addWidget(widget, stretch)
    return line


def _create_warning(text: Text) -> QWidget:
    return _create_line(QWidget(), create_label(localise(text), wrap=True), warns=True)


def _create_amounts(row: ReviewRow, amount_role: str) -> list[QLabel]:
    money = current_language().money
    so_far = create_label("–" if row.so_far is None else money(row.so_far.net), "quiet")
    if row.so_far is not None and row.so_far.is_example:
        so_far.setText(f"≈ {so_far.text()}")
        so_far.setToolTip(tr("Example price"))
    unit = create_label("–" if row.unit_net is None else money(row.unit_net))
    amount = create_label("–" if row.amount is None else money(row.amount), amount_role)
    for label, title in ((so_far, tr("Previous price")), (unit, tr("Net unit price")), (amount, tr("Amount"))):
        label.setAccessibleName(f"{title}: {label.text()}")
    if row.items and row.so_far is None and row.unit_net is None:
        return [amount]  # A heading has no unit price, so its text may use those columns.
    return [so_far, unit, amount]


def _spoken_text(row: ReviewRow, amounts: Sequence[QLabel]) -> str:
    figures = [label.accessibleName() for label in amounts]
    texts = (row.title, row.detail, localise(row.quoted), *figures, *map(localise, row.warnings))
    return ". ".join(text.removesuffix(".") for text in texts if text)


class _RowView(QWidget):
    """A row with its warnings, and with its items on request."""

    def __init__(self, row: ReviewRow, role: ComboBox | None) -> None:
        super().__init__()
        self._row = row
        self._items: QWidget | None = None
        self._layout = QVBoxLayout(self)
        self._layout.setContentsMargins(0, 8, 0, 8)
        self._layout.setSpacing(3)
        name, name_layout = _create_column(create_label(row.title, "strong", wrap=True), spacing=1)
        if row.detail:
            name_layout.addWidget(create_label(row.detail, "caption", wrap=True))
        amounts = _create_amounts(row, "strong")
        self._details = create_button(tr("Details"), "link", name="request-details") if row.items else None
        quoted = role or create_label(localise(row.quoted), wrap=True)
        self._layout.addWidget(_create_line(name, quoted, amounts, self._details, warns=row.lacks_price))
        for warning in row.warnings:
            self._layout.addWidget(_create_warning(warning))
        # Tab stops only at the row's control, which therefore speaks for the whole row.
        if (control := role or self._details) is not None:
            control.setAccessibleDescription(_spoken_text(row, amounts))
        if self._details is not None:
            self._details.clicked.connect(self._toggle_items)
        if row.starts_open:
            self._toggle_items()

    def _toggle_items(self) -> None:
        assert self._details is not None
        opens = self._items is None or self._items.isHidden()
        if self._items is None:
            self._items, _ = _create_column(*map(self._create_item, self._row.items), spacing=2)
            self._layout.addWidget(self._items)
        self._items.setVisible(opens)
        set_button_text(self._details, tr("Hide") if opens else tr("Details"))

    @staticmethod
    def _create_item(item: ReviewRow) -> QWidget:
        name = create_label(item.title, wrap=True)
        name.setContentsMargins(_ITEM_INDENT, 4, 0, 4)
        quoted = create_label(localise(item.quoted), "quiet", wrap=True)
        return _create_line(name, quoted, _create_amounts(item, ""), warns=item.lacks_price)


class RequestTable(Card):
    """Empty until the steps of :meth:`fill` have run."""

    roles_changed = Signal()

    def __init__(self, review: RequestReview, offer: Offer, supplier_sum: Decimal) -> None:
        super().__init__()
        self._review = review
        self.roles: dict[str, ComboBox] = {}
        self.body.setContentsMargins(0, 0, 0, 0)
        self.body.setSpacing(0)
        content, layout = _create_column()
        self._rows = QVBoxLayout()
        layout.addLayout(self._rows)
        layout.addStretch(1)
        self._scroll = ScrollPage()
        self._scroll.setObjectName("card-scroll")
        self._scroll.setAccessibleName(tr("The supplier’s prices"))
        self._scroll.setWidget(content)
        self.add(self._create_titles())
        self.add(create_separator())
        self.add(self._scroll, 1)
        self.add(create_separator())
        self.add(self._create_sum(offer, supplier_sum))
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._scroll_to_focus)

    def _scroll_to_focus(self, _old: QWidget | None, focused: QWidget | None) -> None:
        """Qt follows the focus within the rows, but not when it enters them from outside."""
        if focused is not None and self._scroll.isAncestorOf(focused) and focused.visibleRegion().isEmpty():
            self._scroll.ensureWidgetVisible(focused)

    @property
    def offered(self) -> frozenset[str]:
        """The ids of the rows whose role is that of an additional item."""
        return frozenset(extra_id for extra_id, role in self.roles.items() if role.currentData() == "item")

    def fill(self, offered: frozenset[str]) -> WorkSteps:
        """Add one row in each step: an offer for many sites has hundreds."""
        review = self._review
        for warning in review.warnings:
            line = _create_warning(warning)
            line.setContentsMargins(0, 6, 0, 0)
            self._append(line)
            yield
        for row in review.blocks:
            if row is not review.blocks[0]:
                self._append(create_separator())
            self._append(_RowView(row, None))
            yield
        yield from self._add_section(tr("Added by the supplier"), review.added, offered)
        yield from self._add_section(tr("Not in your design"), review.unmatched, offered)
        yield from self._add_section(tr("From the earlier quote"), review.leaving, offered)

    def _add_section(self, title: str, rows: Sequence[ReviewRow], offered: frozenset[str]) -> WorkSteps:
        if not rows:
            return
        role_title = tr("Role") if any(row.extra_id for row in rows) else ""
        titles = _create_line(create_label(title, "caption"), create_label(role_title, "caption"))
        titles.setContentsMargins(0, 6, 0, 2)
        self._append(create_separator(), titles)
        for row in rows:
            self._append(create_separator(), _RowView(row, self._create_role(row, offered)))
            yield

    def _append(self, *widgets: QWidget) -> None:
        for widget in widgets:
            self._rows.addWidget(widget)
            show_immediately(widget)

    def _create_role(self, row: ReviewRow, offered: frozenset[str]) -> ComboBox | None:
        if row.extra_id is None:
            return None
        role = ComboBox()
        role.setAccessibleName(f"{tr('Role')}: {row.title}")
        role.addItem(localise(ROLE_LABELS["item"]), "item")
        role.addItem(localise(ROLE_LABELS["unused"]), "unused")
        role.fit_to_entries()
        role.setCurrentIndex(role.findData("item" if row.extra_id in offered else "unused"))
        role.currentIndexChanged.connect(self.roles_changed)
        self.roles[row.extra_id] = role
        return role

    def _create_titles(self) -> QWidget:
        so_far = tr("So far") if self._review.shows_example_prices else tr("Previous cost")
        amounts = [create_label(title, "caption") for title in (so_far, tr("Net unit price"), tr("Amount"))]
        line = _create_line(create_label(tr("Block"), "caption"), create_label(tr("Quoted"), "caption"), amounts)
        line.setContentsMargins(0, 6, SCROLL_BAR_WIDTH, 2)
        return line

    @staticmethod
    def _create_sum(offer: Offer, supplier_sum: Decimal) -> QWidget:
        basis = tr("All amounts are net, in {currency}, for {n:year|years}.", currency=offer.currency, n=offer.years)
        title = create_label(tr("The supplier’s sum"), "strong")
        title.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        amount = create_label(current_language().money(supplier_sum), "strong")
        line = _create_line(create_label(basis, "caption", wrap=True), title, [amount])
        line.setContentsMargins(0, 6, SCROLL_BAR_WIDTH, 6)
        return line
