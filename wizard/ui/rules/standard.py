"""Controls for the design standard: waivers of its rules, and the house standard."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.standard import STANDARD_RULE_LABELS, STANDARD_RULES, StandardRule
from wizard.model.values.text import Text
from wizard.project.house_standard import (
    HOUSE_STANDARD_SETTING,
    HouseStandard,
    house_standard_of,
    read_house_standard,
    with_house_standard,
)
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label, set_checked_silently


class RuleWaivers(QWidget):
    """The rules of the standard, each with a check box that waives it when cleared."""

    path = "preferences.waived"

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.body = QVBoxLayout(self)
        self.body.setContentsMargins(0, 0, 0, 0)
        self._session = session
        self.boxes = {rule: QCheckBox(localise(STANDARD_RULE_LABELS[rule])) for rule in STANDARD_RULES}
        self.body.setSpacing(2)
        self.body.addWidget(create_label(tr("Untick where Economy is enough."), "caption", wrap=True))
        for rule, box in self.boxes.items():
            box.setObjectName(f"keep-{rule}")
            box.setAccessibleName(box.text())
            box.toggled.connect(partial(self._on_toggled, rule))
            self.body.addWidget(box)

    def refresh(self) -> None:
        """Show which rules the project keeps."""
        preferences = self._session.project.preferences
        waived = (*preferences.waived, *preferences.reduced)
        for rule, box in self.boxes.items():
            set_checked_silently(box, rule not in waived)

    def _on_toggled(self, rule: StandardRule, is_kept: bool) -> None:
        preferences = self._session.project.preferences
        waived = (other for other in STANDARD_RULES if (not is_kept if other == rule else other in preferences.waived))
        reduced = (other for other in preferences.reduced if other != rule)
        changes = {self.path: tuple(waived) or None, "preferences.reduced": tuple(reduced) or None}
        self._session.apply_change(with_answers(self._session.project, changes), Text("Rule changed"))


class HouseStandardButtons(QWidget):
    """Saves the project's standard for new projects, applies the saved one, or forgets it."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        hint = tr("New projects start with this standard, its waivers and its changed design limits.")
        self.save_button = create_button(tr("Save as house standard"), name="save-house-standard", hint=hint)
        self.use_button = create_button(tr("Use house standard"), name="use-house-standard")
        self.forget_button = create_button(tr("Forget house standard"), "link", name="forget-house-standard")
        self.state = create_label(tr("This is your house standard."), "caption")
        self.save_button.clicked.connect(self._on_save)
        self.use_button.clicked.connect(self._on_use)
        self.forget_button.clicked.connect(self._on_forget)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        for widget in (self.save_button, self.use_button, self.state, self.forget_button):
            row.addWidget(widget)
        row.addStretch(1)

    @property
    def _saved(self) -> HouseStandard | None:
        return read_house_standard(self._session.services.preferences.get(HOUSE_STANDARD_SETTING))

    def refresh(self) -> None:
        """Show the actions that apply to the project's standard."""
        saved = self._saved
        is_in_use = saved == house_standard_of(self._session.project)
        self.save_button.setVisible(not is_in_use)
        self.use_button.setVisible(saved is not None and not is_in_use)
        for widget in (self.state, self.forget_button):
            widget.setVisible(is_in_use)

    def _on_save(self) -> None:
        self._store(house_standard_of(self._session.project).model_dump_json())

    def _on_forget(self) -> None:
        self._store("")

    def _store(self, setting: str) -> None:
        self._session.services.preferences.set(HOUSE_STANDARD_SETTING, setting)
        self.refresh()

    def _on_use(self) -> None:
        self._session.apply_change(with_house_standard(self._session.project, self._saved), Text("Use house standard"))
