"""One row of the Sites step."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QFrame, QGridLayout, QLabel, QRadioButton, QSizePolicy, QWidget

from wizard.choices.sites.room_pair import PAIR_NOTE
from wizard.choices.sites.site_choices import LAYOUT_TITLES, ROWS_BY_LAYOUT, RowKey, RowPrice
from wizard.choices.sites.site_rows import ROW_TITLES, describe_other_changes, site_row, title_without_design
from wizard.model.values.text import Text
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import localise, wrap_tooltip
from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import create_label, set_checked_silently, set_style_property, show_text

FIGURE_TITLES: Final = (
    Text("Nodes"),
    Text("Data loss (RPO), at most"),
    Text("Recovery (RTO), estimated"),
    Text("Bandwidth required"),
)
_COLUMN_WEIGHTS: Final = (142, 62, 104, 112, 88, 84)
_PRICE_COLUMN: Final = len(_COLUMN_WEIGHTS)
_RADIO_WIDTH: Final = 24


def create_columns(row: QWidget) -> QGridLayout:
    """Give a row the table's columns. Column 0 is that of the radio button."""
    grid = QGridLayout(row)
    grid.setContentsMargins(4, 2, 8, 2)
    grid.setHorizontalSpacing(6)
    grid.setVerticalSpacing(0)
    grid.setColumnMinimumWidth(0, _RADIO_WIDTH)
    for column, weight in enumerate(_COLUMN_WEIGHTS, start=1):
        grid.setColumnStretch(column, weight)
    return grid


def add_cell(grid: QGridLayout, line: int, column: int, role: str = "", span: int = 1) -> QLabel:
    """Add a label whose text wraps and never widens its column, so that all rows line up."""
    label = create_label("", role, wrap=True)
    policy = label.sizePolicy()
    policy.setHorizontalPolicy(QSizePolicy.Policy.Ignored)
    label.setSizePolicy(policy)
    if column == _PRICE_COLUMN:
        label.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
    grid.addWidget(label, line, column, 1, span)
    return label


class SiteRowView(QFrame):
    """A click anywhere in the row chooses it. The row with an off-site copy only informs."""

    def __init__(self, key: RowKey) -> None:
        super().__init__()
        self.key = key
        self.setProperty("role", "choice-row")
        grid = create_columns(self)
        self.radio = QRadioButton()
        self.radio.setObjectName(f"layout-{key}")
        self.radio.setFixedSize(_RADIO_WIDTH, _RADIO_WIDTH)
        grid.addWidget(self.radio, 0, 0)
        roles: Sequence[str] = ("label", "quiet", "", "", "", "differs")
        if key == "copy":
            self.radio.hide()
            grid.addWidget(QWidget(minimumWidth=_RADIO_WIDTH, minimumHeight=_RADIO_WIDTH), 0, 0)
            roles = ["quiet"] * len(roles)
        self.cells = [add_cell(grid, 0, column, role) for column, role in enumerate(roles, start=1)]
        self.remarks = [add_cell(grid, 1, column, "caption") for column in range(1, len(roles) + 1)]
        self.obstacle = add_cell(grid, 0, 3, "quiet", span=4)
        self.setToolTip(wrap_tooltip(localise(PAIR_NOTE)) if key == "pair" else "")
        self.side_changes = add_cell(grid, 2, 1, "caption", span=len(roles))
        self.cells[0].setText(localise(ROW_TITLES[key]))
        self.show_pending()

    def show_selected(self, *, is_selected: bool) -> None:
        """Mark the row as the project's choice, or not."""
        set_checked_silently(self.radio, is_selected)
        self.radio.setProperty("other_choice", not is_selected)
        set_style_property(self, "chosen", is_selected)

    def show_pending(self, price: str = "…") -> None:
        """Show only the title, while the figures are not known."""
        for label in self.cells[1:]:
            label.clear()
        for label in (*self.remarks, self.obstacle, self.side_changes):
            show_text(label, "")
        self.cells[-1].setText(price)
        set_style_property(self.cells[-1], "level", "")
        self._name_for_screen_readers()

    def show_price(self, price: RowPrice) -> None:
        """Show the row's figures, or why it has none."""
        if price.obstacle is not None:
            self.show_pending("")
            self.cells[0].setText(localise(title_without_design(self.key, price.project)))
            show_text(self.obstacle, localise(price.obstacle))
        else:
            for label, remark, cell in zip(self.cells, self.remarks, site_row(self.key, price), strict=True):
                label.setText(localise(cell.text))
                set_style_property(label, "level", cell.level)
                show_text(remark, localise(cell.remark))
                set_style_property(remark, "level", cell.level or "warning")
            show_text(self.obstacle, "")
            show_text(self.side_changes, localise(describe_other_changes(self.key, price)))
        self._name_for_screen_readers()

    def _name_for_screen_readers(self) -> None:
        layout = next(layout for layout, keys in ROWS_BY_LAYOUT.items() if self.key in keys)
        self.radio.setAccessibleName(f"{localise(LAYOUT_TITLES[layout])}: {self.cells[0].text()}")
        figures = zip((*FIGURE_TITLES, Text("Price")), self.cells[1:], strict=True)
        texts = [f"{localise(title)}: {label.text()}" for title, label in figures if label.text()]
        texts += (label.text() for label in (*self.remarks, self.obstacle, self.side_changes))
        texts.append(self.toolTip())
        set_accessible_description(self.radio, ", ".join(filter(None, texts)))

    @guard_exceptions
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Choose the row."""
        if event.button() == Qt.MouseButton.LeftButton and self.radio.isVisible():
            self.radio.setFocus(Qt.FocusReason.MouseFocusReason)
            self.radio.click()
