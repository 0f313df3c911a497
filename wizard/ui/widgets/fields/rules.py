"""Editor for a project's overrides of planning rules, each with its value, default and reset button."""

from __future__ import annotations

from fractions import Fraction

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QComboBox, QGridLayout, QHBoxLayout, QWidget

from wizard.documents.words import Voice
from wizard.flow.project.answers import answered
from wizard.model.faults import InputFault
from wizard.model.rulebook import Rule, Rulebook, RuleKind, rule_value
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tip, tr
from wizard.ui.text.parsers import Entry, NumberEntry, SizeEntry, refusal
from wizard.ui.widgets.base import Card, Combo, button, clear, label, set_property
from wizard.ui.widgets.fields.form import Line
from wizard.ui.widgets.origin import named


class RulesCard(Card):
    """Lists the overridden rules and lets the user add more; with ``only``, always lists exactly those rules."""

    path = "rules"

    def __init__(self, session: Session, rules: Rulebook, only: tuple[str, ...] = ()) -> None:
        super().__init__(
            tr("Planning rules"),
            tr("Planning values that you can change for this project. The offer lists every change."),
        )
        self._session, self._only = session, only
        self._rules = {rule.id: rule for rule in rules.values() if rule.kind is RuleKind.PRACTICE}
        self._shown: tuple[str, ...] | None = None
        self.lines: dict[str, Line] = {}
        self._rows = QGridLayout()
        self._rows.setHorizontalSpacing(12)
        self._rows.setColumnStretch(0, 1)
        self.body.addLayout(self._rows)
        if not only:
            self._add_choice()

    def _add_choice(self) -> None:
        row = QHBoxLayout()
        self.combo = Combo()
        self.combo.setAccessibleName(tr("Rule to change"))
        self.combo.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        for rule in sorted(self._rules.values(), key=self._say):
            self.combo.addItem(self._say(rule), rule.id)
        self.add_button = button(tr("Change this rule"), name="change-rule")
        self.add_button.clicked.connect(self._on_add)
        row.addWidget(self.combo, 1)
        row.addWidget(self.add_button)
        self.body.addLayout(row)

    def refresh(self) -> None:
        """Show the project's rule overrides."""
        usual = self._only or [id for id in self._rules if f"rules.{id}" in self._session.drafts]
        changes = {**{id: _plain(self._rules[id].value) for id in usual}, **self._session.project.rules}
        known = self._only or tuple(id for id in changes if id in self._rules)
        if known != self._shown:
            self._shown = known
            self._build(known)
        for id in known:
            draft = self._session.drafts.get(f"rules.{id}")
            line = self.lines[id]
            if draft is not None:
                line.setText(draft.text)
            elif not (line.hasFocus() and self._means(id, line.text(), changes[id])):
                line.setText(self._typed(id, changes[id]))
            set_property(line, "invalid", draft is not None)

    def _build(self, ids: tuple[str, ...]) -> None:
        clear(self._rows)
        self.lines = {}
        for row, id in enumerate(ids):
            rule = self._rules[id]
            words = label(self._say(rule), wrap=True)
            words.setToolTip(tip(f"{id}\n{named(rule.source)}"))
            line = Line()
            line.setObjectName(f"rule-{id}")
            line.setAccessibleName(self._say(rule))
            line.setFixedWidth(120)
            line.textEdited.connect(self._on_edited)
            unit = "" if rule.unit in ("share", "factor", "bytes") else Voice(i18n.current(), "").unit(rule.unit)
            usual = tr("default: {value} {unit}", value=self._write(rule), unit=unit)
            back = button(tr("Use default"), "link")
            back.setAccessibleName(tr("Use default: {rule}", rule=self._say(rule)))
            back.setProperty("rule", id)
            back.clicked.connect(self._on_back)
            parts: tuple[QWidget, ...] = (words, line, label(usual, "caption"), back)
            for column, widget in enumerate(parts):
                self._rows.addWidget(widget, row, column, Qt.AlignmentFlag.AlignVCenter)
            self.lines[id] = line

    def _say(self, rule: Rule) -> str:
        return i18n.current().translate(rule.text)

    def _entry(self, id: str) -> Entry:
        return SizeEntry() if self._rules[id].unit == "bytes" else NumberEntry()

    def _typed(self, id: str, value: float | str) -> str:
        exact = rule_value(value)
        entry = self._entry(id)
        return entry.write(int(exact) if isinstance(entry, SizeEntry) else exact, i18n.current())

    def _means(self, id: str, text: str, value: float | str) -> bool:
        """Return whether ``text`` already parses to ``value``, in which case it is left as typed."""
        try:
            return bool(self._entry(id).parse(text, i18n.current()) == rule_value(value))
        except InputFault:
            return False

    def _write(self, rule: Rule) -> str:
        value = rule.value
        language = i18n.current()
        return language.size(int(value)) if rule.unit == "bytes" else language.number(value, 4)

    def _on_add(self) -> None:
        id = self.combo.currentData()
        if id not in self._session.project.rules:
            self._put(id, self._rules[id].value)
            # The page refreshes its parts in steps and may not have reached this card yet.
            self.refresh()
        self.lines[id].setFocus(Qt.FocusReason.OtherFocusReason)
        self.lines[id].selectAll()

    def _on_back(self) -> None:
        sender = self.sender()
        id = sender.property("rule")
        kept = {name: value for name, value in self._session.project.rules.items() if name != id}
        self._session.drop_draft(f"rules.{id}")
        self._session.change(answered(self._session.project, "rules", kept or None), Text("Rule reset"))

    def _on_edited(self, text: str) -> None:
        id = next(id for id, line in self.lines.items() if line is self.sender())
        try:
            value: Fraction | int | None = self._entry(id).parse(text, i18n.current())
            if value is None:
                raise InputFault(Text("a value is required"))
        except InputFault as error:
            name = Text("{name}", name=self._say(self._rules[id])[:60])
            self._session.keep_draft(f"rules.{id}", Draft(text, refusal(error), name))
            set_property(self.lines[id], "invalid", True)
            return
        set_property(self.lines[id], "invalid", False)
        self._session.drop_draft(f"rules.{id}")
        self._put(id, value, key=f"rules.{id}")

    def _put(self, id: str, value: Fraction | int, key: str | None = None) -> None:
        rules = {**self._session.project.rules, id: _plain(value)}
        self._session.change(answered(self._session.project, "rules", rules), Text("Rule changed"), key)


def _plain(value: Fraction | int) -> int | float:
    """Convert a rule value to the number stored in the project file."""
    return int(value) if Fraction(value).denominator == 1 else float(value)
