"""A label that cites the sources of a figure or finding and links to their web pages."""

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
    """Open a URL in the system browser. This is the window's only route to the web."""
    QDesktopServices.openUrl(QUrl(address))


class Origin(Wrapped):
    """Lists sources in the current language. Those with a URL are links, usable by mouse and keyboard."""

    def __init__(self) -> None:
        super().__init__()
        label("", "caption", wrap=True, made=self)
        self.linkActivated.connect(_on_link)

    def tell(self, *sources: tuple[str, str]) -> None:
        """List (rule id, source) pairs, where the id may be empty; hide the label if there is no source."""
        addresses = [address for _, source in sources if (address := address_of(source))]
        # Without links the label does not need keyboard focus.
        self.setTextInteractionFlags(_LINKS if addresses else Qt.TextInteractionFlag.NoTextInteraction)
        self.setTextFormat(Qt.TextFormat.RichText)
        self.setText("<br>".join(_line(rule, source) for rule, source in sources))
        self.setToolTip("\n".join(dict.fromkeys(addresses)))
        self.setVisible(any(source for _, source in sources))


def named(source: str) -> str:
    """Return a source in the current language; titles are not translated."""
    return Voice(i18n.current(), "").origin(source)


def _line(rule: str, source: str) -> str:
    own = named(source)
    line, words = escape(tr("rule {id}: {source}", id=rule, source=own) if rule else own), escape(own)
    address = address_of(source)
    return line if address is None else line.replace(words, f'<a href="{escape(address)}">{words}</a>')


def _on_link(address: str) -> None:
    open_page(address)
