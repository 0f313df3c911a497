"""The building blocks of the backup card: a labelled row, its priced controls, and the figures below the rows."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import zip_longest
from typing import Final, cast

from PySide6.QtCore import Qt
from PySide6.QtGui import QStandardItemModel
from PySide6.QtWidgets import QFrame, QGridLayout, QWidget

from wizard.choices.availability.options import BackupOption
from wizard.choices.availability.side_effects import describe_side_effects
from wizard.choices.backup_figures import BackupFigure
from wizard.model.labels.names import join_texts
from wizard.model.results.change_pricing import PricedChange
from wizard.model.values.sentence import Sentence
from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    ComboBox,
    create_label,
    create_separator,
    keep_place_when_hidden,
    set_style_property,
    show_text,
)
from wizard.ui.widgets.collapsible import LinkedSection
from wizard.ui.widgets.fields.project_fields import ConditionalFields, specified_names
from wizard.ui.widgets.fields.segments import WrappingSegments
from wizard.ui.widgets.priced_choices import format_difference, format_side_changes

Prices = Mapping[str, PricedChange | None]
"""The prices by the keys of their purchases. None is a price that is still to come; a missing key has no price."""
_LABEL_WIDTH: Final = 112
_LINK_WIDTH: Final = 84
_FIGURE_WEIGHTS: Final = (8, 9, 11, 7)
"""The shares of the width for the capacity, the restore time, the data loss and the price."""


class Row(QFrame):
    """A label and a control, with a sentence and optional Details below them."""

    def __init__(self, name: str, title: Text, control: QWidget, fields: ConditionalFields | None = None) -> None:
        super().__init__()
        self.setAccessibleName(localise(title))
        self.fields = fields
        self.sentence = create_label("", "caption", wrap=True)
        self.sentence.setContentsMargins(0, 3, 0, 0)
        self._statement = ""
        self._side_changes: list[str] = []
        label = create_label(localise(title), "label", wrap=True)
        label.setFixedWidth(_LABEL_WIDTH)
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(8)
        self._grid.setVerticalSpacing(0)
        self._grid.setColumnStretch(1, 1)
        self._grid.addWidget(label, 0, 0)
        # A row without Details leaves the link's column empty, so that all controls have the same width.
        self._grid.setColumnMinimumWidth(2, _LINK_WIDTH)
        self._grid.addWidget(control, 0, 1)
        self.add_below(self.sentence)
        self.details = None if fields is None else self._add_details(name, title, fields)

    def _add_details(self, name: str, title: Text, fields: ConditionalFields) -> LinkedSection:
        details = LinkedSection(tr("Details"), name=f"details-{name}", has_arrow=True)
        details.button.setAccessibleDescription(localise(title))
        details.button.setMinimumWidth(_LINK_WIDTH)
        # The segments must not move under the pointer when a click makes the link appear.
        keep_place_when_hidden(details.button)
        details.body.setContentsMargins(0, 6, 0, 6)
        details.body.addWidget(fields)
        details.toggled.connect(self._show_text)
        self._grid.addWidget(details.button, 0, 2)
        self.add_below(details)
        return details

    def add_below(self, widget: QWidget) -> None:
        """Add a widget below the control."""
        self._grid.addWidget(widget, self._grid.rowCount(), 1, 1, 2)

    def show_details(self, paths: Collection[str]) -> None:
        """Offer these fields under Details. Without any, the row has no link."""
        if self.fields is not None and self.details is not None:
            self.details.button.setVisible(bool(paths))
            self.details.setVisible(bool(paths))
            self.fields.show_only(paths)

    def describe(self, sentences: Iterable[Sentence], options: Sequence[BackupOption], prices: Prices) -> None:
        """Say what the choice means, why other options are impossible, and what else their clicks would change."""
        stated = list(sentences)
        stated += [Sentence(option.obstacle, option.is_chosen) for option in options if option.obstacle is not None]
        self._statement = " ".join(dict.fromkeys(localise(sentence.text) for sentence in stated))
        changes = []
        for option in options:
            if option.has_price and (change := prices.get(option.purchase.key)) is not None:
                changes.append(replace(change, title=option.label))
        self._side_changes = format_side_changes(changes, describe_side_effects)
        is_warning = any(sentence.is_warning for sentence in stated)
        set_style_property(self.sentence, "level", "warning" if is_warning else "")
        self._show_text()

    def _show_text(self) -> None:
        statement = self._statement
        if self.details is not None and (names := specified_names(self.details)):
            statement += " " + tr("Specified: {names}", names=join_texts(names))
        show_text(self.sentence, "\n".join((statement, *self._side_changes)).strip())


def _format_option(option: BackupOption, prices: Prices) -> str:
    label = localise(option.label)
    if not option.has_price or option.purchase.key not in prices:
        return label
    return f"{label} · {format_difference(prices[option.purchase.key])}"


def show_segments(segments: WrappingSegments, options: Sequence[BackupOption], prices: Prices) -> None:
    """Label each segment with its price, and check the chosen one."""
    for option in options:
        button = segments.buttons[option.purchase.key]
        button.setEnabled(option.is_chosen or option.obstacle is None)
    segments.show_labels({option.purchase.key: _format_option(option, prices) for option in options})
    segments.show_choice(next((option.purchase.key for option in options if option.is_chosen), None))


def show_entries(combo: ComboBox, options: Sequence[BackupOption], prices: Prices) -> None:
    """Label each entry with its price, and select the chosen one. An open list stays as the user has it."""
    keys = [option.purchase.key for option in options]
    if keys != [combo.itemData(index) for index in range(combo.count())]:
        combo.clear()
        for key in keys:
            combo.addItem("", key)
    model = cast("QStandardItemModel", combo.model())
    for index, option in enumerate(options):
        combo.setItemText(index, _format_option(option, prices))
        model.item(index).setEnabled(option.is_chosen or option.obstacle is None)
        if option.is_chosen and index != combo.currentIndex():
            combo.setCurrentIndex(index)


class Figures(QWidget):
    """The backup's figures side by side, below a line."""

    def __init__(self) -> None:
        super().__init__()
        self.labels = [create_label("", "caption", wrap=True) for _ in _FIGURE_WEIGHTS]
        self.values = [create_label("", "figure", wrap=True) for _ in _FIGURE_WEIGHTS]
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setVerticalSpacing(1)
        grid.addWidget(create_separator(), 0, 0, 1, len(_FIGURE_WEIGHTS), Qt.AlignmentFlag.AlignTop)
        grid.setRowMinimumHeight(0, 8)
        for column, (label, value) in enumerate(zip(self.labels, self.values, strict=True)):
            grid.addWidget(label, 1, column, Qt.AlignmentFlag.AlignBottom)
            grid.addWidget(value, 2, column, Qt.AlignmentFlag.AlignTop)
            grid.setColumnStretch(column, _FIGURE_WEIGHTS[column])
            # A screen reader hears the value with its label. It skips a label that has a buddy.
            value.setBuddy(value)

    def show_figures(self, figures: Sequence[BackupFigure]) -> None:
        """Show the figures; without any, the line is hidden too."""
        self.setVisible(bool(figures))
        for label, value, figure in zip_longest(self.labels, self.values, figures):
            label.setText(localise(figure.label) if figure else "")
            value.setText(localise(figure.value) if figure else "")
            label.setAccessibleName(f"{label.text()}: {value.text()}." if figure else "")
            set_style_property(value, "level", figure.level if figure else "")
