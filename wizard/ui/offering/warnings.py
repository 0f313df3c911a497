"""Handling of warnings: a remedy can be named, offered as an option or included, or the warning accepted."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.words import Voice
from wizard.flow.offer.accepted_warnings import reason_for, set_aside, warning_key
from wizard.flow.offer.remedy_options import Mending, option_lines, with_option, without_option
from wizard.flow.scenarios.remedies import mendings
from wizard.model.findings import Finding
from wizard.model.judgement import Level
from wizard.model.names import LEVELS
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui.offering.tab import Shown, Tab
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.runtime.worker import Answer
from wizard.ui.state.services import fault_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown as said
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import TextEntry
from wizard.ui.widgets.base import Card, button, clear, label, rule
from wizard.ui.widgets.fields.form import LineField, Place
from wizard.ui.widgets.fold import Fold
from wizard.ui.widgets.notice import Notice


class RemedyRow(QWidget):
    """One remedy with its price. The row is updated in place so that it keeps the focus."""

    def __init__(self, session: Session, mending: Mending) -> None:
        super().__init__()
        self._session, self._mending, key = session, mending, mending.remedy.key
        self._price, self._effect = label("", "amount", wrap=True), label("", wrap=True)
        self._price.setAlignment(Qt.AlignmentFlag.AlignRight)
        self._state, self._parts = label("", "caption", wrap=True), label("", "caption", wrap=True)
        self._option, self._renew = button("", name=f"option-{key}"), button(tr("Reprice"), name=f"renew-{key}")
        self._take = button(tr("Include"), name=f"take-{key}")
        self._option.clicked.connect(self._on_option)
        self._renew.clicked.connect(self._offer)
        self._take.clicked.connect(self._on_take)
        parts = Fold(tr("Changes to the bill of materials"), name=f"parts-{key}")
        parts.body.addWidget(self._parts)
        column, head, foot = QVBoxLayout(self), QHBoxLayout(), QHBoxLayout()
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(rule())
        head.addWidget(label(said(mending.remedy.title), "label", wrap=True), 1)
        head.addWidget(self._price, 1)
        column.addLayout(head)
        for part in (self._effect, parts, self._state):
            column.addWidget(part)
        for made in (self._option, self._renew, self._take):
            made.setAccessibleDescription(said(mending.remedy.title))
            foot.addWidget(made)
        foot.addStretch(1)
        column.addLayout(foot)

    def tell(self, mending: Mending) -> None:
        """Show the remedy's latest price and effect."""
        self._mending, remedy, offer = mending, mending.remedy, mending.before
        voice = Voice(i18n.current(), offer.currency)
        amounts = ((Text("{amount} one-off"), remedy.once_net), (Text("{amount} per year"), remedy.per_year_net))
        prices = [said(text.filled(amount=voice.money(net, signed=True))) for text, net in amounts if net]
        self._price.setText("\n".join(prices) or tr("at no extra cost"))
        self._effect.setText(said(remedy.effect))
        self._parts.setText(said(remedy.parts))
        keys = {line.key for line in option_lines(offer, remedy.key)}
        against = [said(one.text) for one in offer.remarks if one.key in keys and one.level == "blocker"]
        offered = tr("The customer can select it: item {n}.", n=", ".join(remedy.positions))
        self._state.setText(f"✕ {against[0]}" if against else offered)
        self._state.setVisible(bool(remedy.positions))
        self._option.setText(tr("Remove option") if remedy.positions else tr("Offer as option"))
        self._option.setAccessibleName(self._option.text())
        self._option.setVisible(bool(prices or remedy.positions))
        self._renew.setVisible(bool(against))

    def _change(self, project: Project) -> None:
        # Edits made since the remedy was priced would be lost.
        if self._mending.before.project == self._session.project:
            self._session.change(project, self._mending.remedy.title)

    def _offer(self) -> None:
        session = self._session
        self._change(with_option(self._mending, session.services.language(session.project.customer.language)))

    def _on_option(self) -> None:
        if self._mending.remedy.positions:
            self._change(without_option(self._session.project, self._mending.remedy.key))
        else:
            self._offer()

    def _on_take(self) -> None:
        self._change(self._mending.taken)


class WarningRow(Notice):
    """One warning, with a field for the reason why it is accepted."""

    def __init__(self, session: Session, finding: Finding) -> None:
        super().__init__()
        self.finding, key = finding, warning_key(finding)
        self._reason = LineField(
            session,
            f"offer.set_aside.{key}",
            Text("Reason for accepting"),
            TextEntry(optional=True),
            hint=Text("The customer sees this. Without a reason, it reverts to a warning."),
            place=Place(
                lambda project: reason_for(project.offer, finding),
                lambda project, reason: set_aside(project, finding, reason or ""),
            ),
        )
        fold = Fold(tr("Accept with a reason"), name=f"aside-{finding.rule}")
        fold.button.setAccessibleDescription(said(finding.text))
        fold.body.addWidget(self._reason)
        self.body.addWidget(fold)
        fold.button.setChecked(self._reason.value() is not None)

    def refresh(self, mendings: tuple[Mending, ...]) -> None:
        """Show whether the warning is accepted, or else its remedies."""
        self._reason.refresh()
        level, heading = Level.WARNING, said(LEVELS[Level.WARNING])
        remedies = [said(one.remedy.title) for one in mendings if self.finding in one.remedy.mends]
        if self._reason.value() is not None:
            level, heading = Level.ADVICE, tr("Accepted risks")
        elif remedies:
            heading = tr("Warning. Fix: {remedies}", remedies=" / ".join(remedies))
        self.tell(level, heading, said(self.finding.text), terms=[self.finding.text])


class WarningsTab(Tab):
    """Lists warnings and their remedies, which are priced on a worker thread because each needs a sizing run."""

    title = Text("Warnings")

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for the remedies and the warnings."""
        self._about: object = None
        self._mendings: tuple[Mending, ...] = ()
        self._remedies: dict[str, RemedyRow] = {}
        self._warnings: list[WarningRow] = []
        self._remedy_rows, self._warning_rows = QVBoxLayout(), QVBoxLayout()
        card = Card(tr("Fixes"))
        self._status = label("", "caption", wrap=True)
        card.add(self._status)
        card.body.addLayout(self._remedy_rows)
        yield card
        card = Card(tr("Warnings"))
        self._none = label(tr("This offer has no warnings."), "quiet")
        card.add(self._none)
        card.body.addLayout(self._warning_rows)
        yield card
        self.session.remedies_worker.answered.connect(self._on_answered)

    def showing(self, shown: Shown | None) -> Steps:
        """Show the warnings, one per event-loop step, and request their remedies."""
        if shown is None:
            return
        self._ask(shown)
        found = [one for one in shown.offer.sized.findings if one.level is Level.WARNING]
        self._none.setVisible(not found)
        if found != [row.finding for row in self._warnings]:
            clear(self._warning_rows)
            self._warnings = []
        for number, finding in enumerate(found):
            if number == len(self._warnings):
                self._warnings.append(WarningRow(self.session, finding))
                self._warning_rows.addWidget(self._warnings[number])
            self._warnings[number].refresh(self._mendings)
            yield

    def _ask(self, shown: Shown) -> None:
        session, offer = self.session, shown.offer
        project = session.assessed_project or session.project
        if (project, offer) != self._about:
            self._about = (project, offer)
            if not self._mendings:
                self._status.setText(tr("Calculating prices …"))
            session.remedies_worker.ask(lambda: mendings(project, offer.topology, session.services.size, offer.date))

    def _on_answered(self, answer: Answer) -> None:
        if answer.report is not None:
            self.session.bug_found.emit(answer.report)
        self._mendings = answer.value or ()
        if answer.fault is not None:
            self._status.setText(" ".join(fault_lines(answer.fault, i18n.current())))
        elif self._mendings:
            self._status.setText(tr("Net prices after all discounts, each calculated without the other fixes."))
        else:
            self._status.setText(tr("No fix can be priced with this catalogue and bill of materials."))
        if [one.remedy.key for one in self._mendings] != list(self._remedies):
            clear(self._remedy_rows)
            self._remedies = {one.remedy.key: RemedyRow(self.session, one) for one in self._mendings}
            for made in self._remedies.values():
                self._remedy_rows.addWidget(made)
        for one in self._mendings:
            self._remedies[one.remedy.key].tell(one)
        for row in self._warnings:
            row.refresh(self._mendings)
