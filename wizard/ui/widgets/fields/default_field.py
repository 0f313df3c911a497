"""A form field that shows its default value as placeholder text."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.project.defaults import RETENTION_PREFIX, add_assumed_retention, default_answers
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.fields.form import LineField


class DefaultValueField(LineField):
    """An optional field whose placeholder shows the value the sizing uses while it is empty."""

    def _default(self) -> str:
        return default_answers(self.session.project, self.session.services.rulebook()).get(self.path, "0")

    def is_set(self) -> bool:
        """Return whether the value is other than the assumed one. A stated retention has no assumed periods."""
        if self.path in self.session.rejected_inputs or self.path.startswith(RETENTION_PREFIX):
            return super().is_set()
        return super().is_set() and (self._default() == "restore" or Fraction(self._default()) != self.value())

    def project_with_value(self, value: Any) -> Project:
        """Return the project with a value. The other periods of a retention keep the figures that they show."""
        if value is None or not self.path.startswith(RETENTION_PREFIX):
            return super().project_with_value(value)
        project = self.session.project
        changes = add_assumed_retention(project, self.session.services.rulebook(), {self.path: value})
        return with_answers(project, changes)

    def refresh(self) -> None:
        """Show the project's value, with this project's default as the placeholder."""
        value = self._default()
        default_text = (
            tr("a restore from backup") if value == "restore" else i18n.current_language().number(Fraction(value))
        )
        self.edit.setPlaceholderText(default_text)
        super().refresh()
