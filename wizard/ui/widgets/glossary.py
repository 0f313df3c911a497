"""A small button beside a label or text that explains the glossary terms in it."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QFrame, QToolButton, QVBoxLayout, QWidget

from wizard.model.values.text import Text
from wizard.ui.text import i18n
from wizard.ui.text.glossary import GlossaryTerm, terms_in_texts
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_label

_POPUP_WIDTH = 340
GLOSSARY_BUTTON_SIZE = 18
_MAX_TERMS = 5
"""Maximum number of terms per popup; users would not read more."""


class HelpPopup(QFrame):
    """A popup with texts, each below its name. Escape or a click elsewhere closes it."""

    def __init__(self, texts: Mapping[str, str], parent: QWidget) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setProperty("role", "term")
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setFixedWidth(_POPUP_WIDTH)
        column = QVBoxLayout(self)
        column.setContentsMargins(14, 12, 14, 12)
        column.setSpacing(3)
        definitions = []
        for number, (name, text) in enumerate(texts.items()):
            if number:
                column.addSpacing(8)
            column.addWidget(create_label(name, "label", wrap=True))
            column.addWidget(create_label(text, wrap=True))
            definitions.append(f"{name}: {text}")
        self.setAccessibleName(" ".join(definitions))

    def open_below(self, widget: QWidget) -> None:
        """Show the popup below ``widget``, keeping it on the screen."""
        self.ensurePolished()
        layout = self.layout()
        assert layout is not None
        layout.activate()
        # The height of wrapped text depends on the width; without this the last line would be clipped.
        self.resize(_POPUP_WIDTH, layout.totalHeightForWidth(_POPUP_WIDTH))
        anchor = widget.mapToGlobal(QPoint(0, widget.height() + 4))
        area = widget.screen().availableGeometry()
        x = min(anchor.x(), area.right() - self.width())
        y = (
            anchor.y()
            if anchor.y() + self.height() <= area.bottom()
            else anchor.y() - self.height() - widget.height() - 8
        )
        self.move(max(x, area.left()), max(y, area.top()))
        self.show()
        # The focus stays on the button, so announce the text explicitly.
        announce(self.accessibleName())


class GlossaryPopup(HelpPopup):
    """The definitions of glossary terms."""

    def __init__(self, terms: tuple[GlossaryTerm, ...], parent: QWidget) -> None:
        language = i18n.current_language()
        super().__init__({term.name(language): term.definition(language) for term in terms}, parent)


class HelpButton(QToolButton):
    """A small, round question mark."""

    def __init__(self) -> None:
        super().__init__()
        self.setText("?")
        self.setFixedSize(GLOSSARY_BUTTON_SIZE, GLOSSARY_BUTTON_SIZE)
        self.setProperty("role", "term")
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setCursor(Qt.CursorShape.WhatsThisCursor)


class ExplanationButton(HelpButton):
    """Opens a fixed explanation, which is also its tooltip."""

    def __init__(self, title: Text, explanation: Text) -> None:
        super().__init__()
        self._texts = {localise(title): localise(explanation)}
        self.setAccessibleName(localise(title))
        self.setToolTip(localise(explanation))
        self.clicked.connect(self._on_clicked)

    def _on_clicked(self) -> None:
        HelpPopup(self._texts, self).open_below(self)


class GlossaryButton(HelpButton):
    """Opens the definitions of the glossary terms in some texts; hidden if they contain none."""

    def __init__(self, *texts: Text | None) -> None:
        super().__init__()
        self.terms: tuple[GlossaryTerm, ...] = ()
        self.clicked.connect(self._on_clicked)
        self.set_texts(*texts)

    def set_texts(self, *texts: Text | None) -> None:
        """Set the texts whose glossary terms the button explains."""
        self.terms = terms_in_texts(*texts)[:_MAX_TERMS]
        names = ", ".join(term.name(i18n.current_language()) for term in self.terms)
        self.setAccessibleName(tr("Definitions: {names}", names=names))
        self.setToolTip(tr("Definitions: {names}", names=names))
        if self.parentWidget() is not None or not self.terms:  # without a parent it would open as a window
            self.setVisible(bool(self.terms))

    def _on_clicked(self) -> None:
        GlossaryPopup(self.terms, self).open_below(self)


def create_glossary_button(*texts: Text | None) -> GlossaryButton | None:
    """Create a button for the glossary terms in ``texts``, or return None if they contain none."""
    return GlossaryButton(*texts) if terms_in_texts(*texts) else None
