"""Where a figure or a finding comes from, with the way to its page on the web."""

from __future__ import annotations

from html import escape

from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QDesktopServices

from wizard.documents.offer.addresses import address_of
from wizard.documents.words import Voice
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Wrapped, label

_LINKS = Qt.TextInteractionFlag.LinksAccessibleByMouse | Qt.TextInteractionFlag.LinksAccessibleByKeyboard


def open_page(address: str) -> None:
    """Open a page of the web in the browser of the system: the only way out of the window."""
    QDesktopServices.openUrl(QUrl(address))


class Origin(Wrapped):
    """Names sources in the current language. One that has an address is a link, for the mouse and the keyboard."""

    def __init__(self) -> None:
        super().__init__()
        label("", "caption", wrap=True, made=self)
        self.linkActivated.connect(_on_link)

    def tell(self, *sources: tuple[str, str]) -> None:
        """Name each source, after the id of its rule if it has one; without any the label is left away."""
        addresses = [address for _, source in sources if (address := address_of(source))]
        # Without a link the keyboard has nothing to do here.
        self.setTextInteractionFlags(_LINKS if addresses else Qt.TextInteractionFlag.NoTextInteraction)
        self.setTextFormat(Qt.TextFormat.RichText)
        self.setText("<br>".join(_line(rule, source) for rule, source in sources))
        self.setToolTip("\n".join(dict.fromkeys(addresses)))
        self.setVisible(any(source for _, source in sources))


def named(source: str) -> str:
    """Return a source in the current language: titles as they are."""
    return Voice(i18n.current(), "").origin(source)


def _line(rule: str, source: str) -> str:
    own = named(source)
    line, words = escape(tr("rule {id}: {source}", id=rule, source=own) if rule else own), escape(own)
    address = address_of(source)
    return line if address is None else line.replace(words, f'<a href="{escape(address)}">{words}</a>')


def _on_link(address: str) -> None:
    open_page(address)
