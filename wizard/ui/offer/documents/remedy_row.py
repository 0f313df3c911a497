"""A fix or upgrade as one line: the tick that offers it as an optional item, and its price."""

from __future__ import annotations

from functools import partial
from operator import attrgetter

from PySide6.QtCore import Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QCheckBox, QGridLayout, QWidget

from wizard.choices.design.design_prices import is_offered_before_the_offer
from wizard.choices.fixes.remedy_actions import RemedyAction, price_remedy_action
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.project import Project
from wizard.model.results.side_changes import describe_side_changes
from wizard.model.values.text import Text
from wizard.offer.checks.open_points import is_cost_blocker
from wizard.offer.items.remedy_options import (
    RemedyTrial,
    remedy_option_lines,
    with_remedy_option,
    without_remedy_option,
)
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr, wrap_tooltip
from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import create_button, create_label, set_checked_silently, show_text


class RemedyRow(QWidget):
    """The row is updated in place so that it keeps the focus."""

    def __init__(self, session: Session, trial: RemedyTrial) -> None:
        super().__init__()
        self._session = session
        self._trial = trial
        self._priced_for = session.project
        key = trial.remedy.key
        self._tick = QCheckBox()
        self._tick.setObjectName(f"option-{key}")
        self._tick.toggled.connect(self._on_ticked)
        self._title = create_label("", "label", wrap=True)
        self._price = create_label("", "amount")
        self._price.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self._blocker = create_label("", "caption", wrap=True)
        self._include_button = create_button(tr("Include"), "link", name=f"take-{key}")
        self._include_button.clicked.connect(self._include)
        self._reprice_button = create_button(tr("Reprice"), "link", name=f"renew-{key}")
        self._reprice_button.clicked.connect(self._add_as_option)
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setVerticalSpacing(0)
        grid.setColumnStretch(1, 1)
        for column, widget in enumerate((self._tick, self._title, self._include_button, self._price)):
            grid.addWidget(widget, 0, column)
        grid.addWidget(self._blocker, 1, 1, 1, 2)
        grid.addWidget(self._reprice_button, 1, 3, Qt.AlignmentFlag.AlignRight)

    @property
    def _is_current(self) -> bool:
        return self._priced_for == self._session.project and not self._session.clicks.are_pending

    def show_trial(self, trial: RemedyTrial, priced_for: Project) -> None:
        """Show the remedy as it was priced for a project. One key can stand for purchases with different titles."""
        self._trial = trial
        self._priced_for = priced_for
        remedy = trial.remedy
        title = localise(remedy.title)
        prices = _format_prices(trial)
        self._title.setText(title)
        if self._is_current:
            self._price.setText("\n".join(prices) or tr("at no extra cost"))
            # The price keeps its room while it is calculated again, so that nothing moves under the pointer.
            self._price.setMinimumSize(0, 0)
            self._price.setMinimumSize(self._price.sizeHint())
            set_checked_silently(self._tick, bool(remedy.positions))
        else:
            self._price.setText("…")
        self._tick.setEnabled(bool(prices or remedy.positions))
        self._tick.setAccessibleName(", ".join((title, *self._price.text().splitlines())))
        description = _describe_trial(trial)
        set_accessible_description(self._tick, description)
        self.setToolTip(wrap_tooltip(description))
        blocker = _first_blocker(trial)
        show_text(self._blocker, blocker)
        self._reprice_button.setVisible(bool(blocker))
        self._include_button.setVisible(not is_offered_before_the_offer(trial))
        for button in (self._include_button, self._reprice_button):
            button.setAccessibleDescription(title)

    @guard_exceptions
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Let the title act as the tick's label, which a check box cannot wrap."""
        if event.button() == Qt.MouseButton.LeftButton and self._title.geometry().contains(event.position().toPoint()):
            self._tick.click()

    def _apply(self, action: RemedyAction) -> None:
        if self._is_current:
            self._session.apply_change(action(self._trial), self._trial.remedy.title)
        else:  # Edits made since the remedy was priced would be lost.
            self._session.choose(partial(price_remedy_action, self._trial, action))

    def _on_ticked(self, is_ticked: bool) -> None:
        if is_ticked:
            self._add_as_option()
        else:
            self._remove_option()

    def _add_as_option(self) -> None:
        language = self._session.services.language(self._session.project.customer.language)
        self._apply(lambda trial: with_remedy_option(trial, language))

    def _remove_option(self) -> None:
        self._apply(lambda trial: without_remedy_option(trial.before.project, *trial.option_keys))

    def _include(self) -> None:
        self._apply(attrgetter("applied_project"))


def _format_prices(trial: RemedyTrial) -> list[str]:
    remedy = trial.remedy
    formatter = Formatter(i18n.current_language(), trial.before.currency)
    amounts = ((Text("{amount} one-off"), remedy.once_net), (Text("{amount} per year"), remedy.per_year_net))
    return [localise(text.filled(amount=formatter.money(net, signed=True))) for text, net in amounts if net]


def _describe_trial(trial: RemedyTrial) -> str:
    """Return a remedy's effect, its parts, and its number in the offer, each on a line."""
    remedy = trial.remedy
    side_changes = describe_side_changes(trial.before.sized, trial.after.sized)
    lines = [f"{localise(remedy.effect)} {localise(side_changes)}".strip(), localise(remedy.parts)]
    if remedy.positions:
        lines.append(tr("The customer can select it: item {n}.", n=", ".join(remedy.positions)))
    return "\n".join(lines)


def _first_blocker(trial: RemedyTrial) -> str:
    """Return why a remedy's optional item cannot be sent, if that is so."""
    offer = trial.before
    keys = {line.key for line in remedy_option_lines(offer, trial.remedy.key)}
    for remark in offer.remarks:
        if remark.key in keys and remark.level == "blocker" and not is_cost_blocker(remark):
            return f"✕ {localise(remark.text)}"
    return ""
