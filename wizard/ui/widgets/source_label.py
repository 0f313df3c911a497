"""A label that cites the sources of a figure or finding and links to their web pages."""

from __future__ import annotations

from html import escape

from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QDesktopServices

from wizard.documents.offer.source_urls import source_url
from wizard.documents.wording.formatting import Formatter
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import WrappedLabel, create_label

_LINK_FLAGS = Qt.TextInteractionFlag.LinksAccessibleByMouse | Qt.TextInteractionFlag.LinksAccessibleByKeyboard


def open_in_browser(url: str) -> None:
    """Open a URL in the system browser. This is the window's only route to the web."""
    QDesktopServices.openUrl(QUrl(url))


class SourceLabel(WrappedLabel):
    """Lists sources in the current language. Those with a URL are links, usable by mouse and keyboard."""

    def __init__(self) -> None:
        super().__init__()
        create_label("", "caption", wrap=True, widget=self)
        self.linkActivated.connect(_on_link_activated)

    def show_sources(self, *sources: tuple[str, str]) -> None:
        """List (rule id, source) pairs, where the id may be empty; hide the label if there is no source."""
        urls = [url for _, source in sources if (url := source_url(source))]
        # Without links the label does not need keyboard focus.
        self.setTextInteractionFlags(_LINK_FLAGS if urls else Qt.TextInteractionFlag.NoTextInteraction)
        self.setTextFormat(Qt.TextFormat.RichText)
        self.setText("<br>".join(_source_html(rule, source) for rule, source in sources))
        self.setToolTip("\n".join(dict.fromkeys(urls)))
        self.setVisible(any(source for _, source in sources))


def format_source_name(source: str) -> str:
    """Return a source in the current language; titles are not translated."""
    return Formatter(i18n.current_language(), "").rule_source(source)


def _source_html(rule: str, source: str) -> str:
    name = format_source_name(source)
    line = escape(tr("rule {id}: {source}", id=rule, source=name) if rule else name)
    escaped_name = escape(name)
    url = source_url(source)
    return line if url is None else line.replace(escaped_name, f'<a href="{escape(url)}">{escaped_name}</a>')


def _on_link_activated(url: str) -> None:
    open_in_browser(url)
