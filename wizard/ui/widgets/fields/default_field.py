"""A field that says what is assumed while it is empty."""

from __future__ import annotations

from fractions import Fraction

from wizard.flow.project.defaults import defaults
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.fields.form import LineField


class DefaultField(LineField):
    """An answer that may be left open: its empty line shows the value that the sizing then takes."""

    def refresh(self) -> None:
        """Show the answer, or what is usual in this project."""
        value = defaults(self.session.project, self.session.services.rulebook()).get(self.path, "0")
        written = tr("a restore from backup") if value == "restore" else i18n.current().number(Fraction(value))
        self.edit.setPlaceholderText(tr("default: {answer}", answer=written))
        super().refresh()
