"""The tick for an automatic restart at a line of branches, with its price."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.sites.branch_restart import RESTART_TITLE, price_restart
from wizard.choices.sites.branches import describe_branch_outage
from wizard.model.results.change_pricing import PricedChange
from wizard.model.values.text import Text
from wizard.project.branches import BranchNames, count_branches, restart_answer
from wizard.project.site_layout import site_guest_count
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.priced_choices import format_difference

_STATES: Final = {True: Qt.CheckState.Checked, False: Qt.CheckState.Unchecked, "mixed": Qt.CheckState.PartiallyChecked}


class RestartTick(QWidget):
    """The price is the change of the total. Once ticked, it is what unticking would save."""

    def __init__(self, session: Session, names: BranchNames, number: int) -> None:
        super().__init__()
        self._session = session
        self._names = names
        self._known: PricedChange | None = None
        self.checkbox = QCheckBox(localise(RESTART_TITLE))
        self.checkbox.setObjectName(f"branch-restart-{number}")
        self.checkbox.setAccessibleName(self.checkbox.text())
        self.checkbox.clicked.connect(self._on_clicked)
        self.scope = create_label("", "caption")
        self.price = create_label("", "amount")
        self.price.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.price.setToolTip(tr("This is the change of the total, including any witness at the main site."))
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(3)
        heading = QHBoxLayout()
        heading.addWidget(create_label(tr("If a server fails"), "small-label"), 1)
        heading.addWidget(self.scope)
        column.addLayout(heading)
        row = QHBoxLayout()
        row.addWidget(self.checkbox)
        row.addWidget(self.price, 1)
        column.addLayout(row, 1)

    def show_price(self, change: PricedChange | None) -> None:
        """Show the project's answer; ``change`` is None until the click is priced."""
        project = self._session.project
        self._known = change
        answer = restart_answer(project, self._names)
        has_vms = any(site_guest_count(project, name) for name in self._names)
        self.checkbox.setEnabled(has_vms)
        if not self._session.clicks.are_pending:
            self.checkbox.setTristate(answer == "mixed")
            self.checkbox.setCheckState(_STATES[answer])
        scope = []
        price = format_difference(change)
        if answer is True:
            scope.append(tr("included"))
            price = _format_included(change)
        branches = count_branches(project, self._names)
        if branches > 1:
            scope.append(tr("for both") if branches == 2 else tr("for all {n:number}", n=branches))
        self.scope.setText(", ".join(scope) if has_vms else "")
        self.price.setText(price if has_vms else "")
        comparison = self._compare_outages(change, is_ticked=answer is True)
        self.checkbox.setToolTip(comparison)
        set_accessible_description(self.checkbox, f"{self.price.text()} {self.scope.text()} {comparison}".strip())

    def _compare_outages(self, change: PricedChange | None, *, is_ticked: bool) -> str:
        """Say what a failure costs now and after the click. A single server can lose far more data than a pair."""
        offered = None if change is None or change.basis is None else change.basis.assessment.chosen
        if change is None or change.design is None or offered is None:
            return ""
        now = describe_branch_outage(offered, self._names)
        then = describe_branch_outage(change.design, self._names)
        if now is None or then is None:
            return ""
        other = Text("Without the restart: {outage}") if is_ticked else Text("With the restart: {outage}")
        return "\n".join((tr("As offered: {outage}", outage=now), localise(other.filled(outage=then))))

    def _on_clicked(self) -> None:
        self.checkbox.setTristate(False)
        self._session.choose(partial(price_restart, self._names, wanted=self.checkbox.isChecked()), self._known)


def _format_included(removal: PricedChange | None) -> str:
    if removal is None:
        return "…"
    if removal.design is None or removal.difference_net is None or removal.difference_net >= 0:
        return ""
    return tr("{n:number}", n=round(-removal.difference_net))
