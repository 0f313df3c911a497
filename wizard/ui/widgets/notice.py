"""A message on a tinted background, such as a finding or a request for input."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QHBoxLayout, QVBoxLayout

from wizard.model.values.text import Text
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.glossary import GlossaryButton
from wizard.ui.widgets.source_label import SourceLabel


class Notice(QFrame):
    """A message box that also states its level in text, with a button explaining glossary words in ``terms``."""

    def __init__(
        self, level: str = "", heading: str = "", text: str = "", source: str = "", terms: Sequence[Text] = ()
    ) -> None:
        super().__init__()
        self.setProperty("role", "notice")
        self.body = layout = QVBoxLayout(self)
        layout.setContentsMargins(12, 8, 12, 8)
        layout.setSpacing(2)
        self._heading = create_label("", "label", wrap=True)
        self._text = create_label("", wrap=True)
        self._source = SourceLabel()
        row = QHBoxLayout()
        row.addWidget(self._heading, 1)
        self.glossary_button = GlossaryButton()
        row.addWidget(self.glossary_button, 0, Qt.AlignmentFlag.AlignTop)
        layout.addLayout(row)
        for widget in (self._text, self._source):
            layout.addWidget(widget)
        self.set_message(level, heading, text, source, terms)

    def set_message(self, level: str, heading: str, text: str, source: str = "", terms: Sequence[Text] = ()) -> None:
        """Replace the level, heading, text, source and glossary terms."""
        self.setAccessibleName(f"{heading} {text}")
        set_style_property(self, "level", level)
        set_style_property(self._heading, "level", level if level != "advice" else "good")
        for widget, content in ((self._heading, heading), (self._text, text)):
            widget.setText(content)
            widget.setVisible(bool(content))
        self._source.show_sources(("", source))
        self.glossary_button.set_texts(*terms)

    def show_warning(self, heading: str, text: str) -> None:
        """Show a warning, or hide the notice if the text is empty."""
        if text:
            self.set_message("warning", heading, text)
        self.setVisible(bool(text))
