"""The user guide window. F1 opens it at the page for the current view."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QFont, QKeySequence, QShortcut, QTextCharFormat, QTextCursor, QTextFormat
from PySide6.QtWidgets import QDialog, QHBoxLayout, QListWidget, QListWidgetItem, QTextBrowser, QVBoxLayout, QWidget

from wizard.assets import Assets, folder
from wizard.flow.guided.glossary import glossary
from wizard.flow.guided.guide_search import Place, anchor, places, search
from wizard.model.text import Text
from wizard.ui.shell.actions import Actions
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.theme import HEADING_PIXELS, TITLE_PIXELS, dress
from wizard.ui.widgets.base import button
from wizard.ui.widgets.fields.form import Line

_DISTANCE: Final = 7
_LIST_WIDTH: Final = 214
PAGES: Final = {
    "first": Text("Your first offer"),
    "tasks": Text("How do I …?"),
    "start": Text("Start page"),
    "customer": Text("Customer"),
    "workload": Text("Workload"),
    "sites": Text("Sites"),
    "availability": Text("Availability"),
    "storage": Text("Existing hardware"),
    "backup": Text("Backup"),
    "budget": Text("Budget"),
    "recommendation": Text("Recommendation"),
    "drill": Text("Failure drill"),
    "offer": Text("Offer"),
    "prices": Text("Prices and parts"),
    "branding": Text("Branding"),
    "tender": Text("Tender"),
    "handover": Text("Hand-over"),
    "plain": Text("Guided mode"),
    "files": Text("Files and security"),
    "keys": Text("Keyboard"),
    "glossary": Text("Glossary"),
}
"""Page titles by key; the last two pages are generated."""


class Guide(QDialog):
    """Non-modal guide window: page list on the left, content on the right."""

    def __init__(self, actions: Actions, parent: QWidget) -> None:
        super().__init__(parent)
        dress(self)
        self._actions = actions
        self._page = ""
        self.setWindowTitle(tr("User guide"))
        self.resize(1000, 760)
        self.text = QTextBrowser()
        self.text.setObjectName("guide")
        self.text.setAccessibleName(tr("User guide"))
        self.text.setOpenLinks(False)
        self.text.anchorClicked.connect(self._on_link)
        self.text.document().setDocumentMargin(18)
        close = button(tr("Close"), name="close-guide")
        close.clicked.connect(self.close)
        # Enter in the search field must not close the dialog.
        close.setAutoDefault(False)
        left = QVBoxLayout()
        left.addWidget(self._search_line())
        left.addWidget(self._pages())
        body = QHBoxLayout()
        body.addLayout(left)
        body.addWidget(self.text, 1)
        column = QVBoxLayout(self)
        column.addLayout(body, 1)
        column.addWidget(close, 0, Qt.AlignmentFlag.AlignRight)
        self._fill(self._titles())

    def _search_line(self) -> Line:
        self.search = Line()
        self.search.setObjectName("search-guide")
        self.search.setPlaceholderText(tr("Search"))
        self.search.setAccessibleName(tr("Search the guide"))
        self.search.setClearButtonEnabled(True)
        self.search.setFixedWidth(_LIST_WIDTH)
        self.search.textChanged.connect(self._on_typed)
        self.search.returnPressed.connect(self._on_return)
        QShortcut(QKeySequence(QKeySequence.StandardKey.Find), self, self._begin_search)
        down = QShortcut(QKeySequence("Down"), self.search, self._into_list)
        down.setContext(Qt.ShortcutContext.WidgetShortcut)
        return self.search

    def _pages(self) -> QListWidget:
        self.list = QListWidget()
        self.list.setAccessibleName(tr("Guide pages"))
        self.list.setFixedWidth(_LIST_WIDTH)
        self.list.setWordWrap(True)
        self.list.ensurePolished()
        self.list.setSpacing(2)
        self.list.currentItemChanged.connect(self._on_item)
        return self.list

    def open_at(self, page: str, heading: str = "") -> None:
        """Open a page, optionally scrolled to a heading."""
        self.search.clear()
        self._choose(page)
        self._show_page(page, heading)
        self.show()
        self.raise_()
        self.activateWindow()

    # --- page list and search results -------------------------------------------------------------------------------

    def _titles(self) -> list[Place]:
        return [Place(page, shown(title), "") for page, title in PAGES.items()]

    def _fill(self, rows: Iterable[Place]) -> None:
        self.list.blockSignals(True)
        self.list.clear()
        for place in rows:
            title = shown(PAGES[place.page])
            entry = QListWidgetItem(place.heading if place.heading == title else f"{place.heading}\n{title}", self.list)
            entry.setData(Qt.ItemDataRole.UserRole, place)
        if not self.list.count():
            QListWidgetItem(tr("No results"), self.list).setFlags(Qt.ItemFlag.NoItemFlags)
        self.list.blockSignals(False)

    def _choose(self, page: str) -> None:
        self.list.blockSignals(True)
        self.list.setCurrentRow(list(PAGES).index(page))
        self.list.blockSignals(False)

    def _on_item(self, entry: QListWidgetItem | None) -> None:
        if entry is None:
            return
        place: Place = entry.data(Qt.ItemDataRole.UserRole)
        words = self.search.text().split()
        self._show_page(place.page, place.anchor if words else "")
        if words:
            self.text.find(words[0])

    def _on_typed(self) -> None:
        words = self.search.text()
        if words.strip():
            self._fill(search((place for page in PAGES for place in places(page, self._markdown(page))), words))
        else:
            self._fill(self._titles())
            if self._page:
                self._choose(self._page)

    def _on_return(self) -> None:
        """Go to the first search result."""
        if self.search.text().strip() and self._into_list():
            self.text.setFocus(Qt.FocusReason.OtherFocusReason)

    def _into_list(self) -> bool:
        """Focus the selected row, or else the first; return whether the list has any."""
        if self.list.item(0).flags() == Qt.ItemFlag.NoItemFlags:
            return False
        if self.list.currentRow() < 0:
            self.list.setCurrentRow(0)
        self.list.setFocus(Qt.FocusReason.OtherFocusReason)
        return True

    def _begin_search(self) -> None:
        self.search.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self.search.selectAll()

    # --- the page ---------------------------------------------------------------------------------------------------

    def _markdown(self, page: str) -> str:
        if page == "keys":
            return self._keys()
        if page == "glossary":
            return _terms()
        home = folder(Assets.RESOURCES) / "guide"
        path = home / i18n.current().code / f"{page}.md"
        path = path if path.exists() else home / "en" / f"{page}.md"
        return path.read_text(encoding="utf-8")

    def _show_page(self, page: str, heading: str) -> None:
        self._page = page
        self.text.setSearchPaths([str(folder(Assets.RESOURCES) / "guide" / "pictures")])
        self.text.setMarkdown(self._markdown(page))
        self._space(terms=page == "glossary")
        self._go_to(heading)

    def _go_to(self, heading: str) -> None:
        """Scroll a heading to the top of the view."""
        block = self.text.document().begin()
        while block.isValid():
            if block.blockFormat().headingLevel() and anchor(block.text()) == heading:
                self.text.setTextCursor(QTextCursor(block))
                top = self.text.document().documentLayout().blockBoundingRect(block).top()
                self.text.verticalScrollBar().setValue(round(top) - _DISTANCE)
                return
            block = block.next()

    def _space(self, *, terms: bool) -> None:
        """Add paragraph spacing, which Markdown import omits. A glossary term stays close to its definition.

        Uses one edit block, because every separate edit would trigger a full layout.
        """
        cursor = QTextCursor(self.text.document())
        cursor.beginEditBlock()
        block = self.text.document().begin()
        while block.isValid():
            form = block.blockFormat()
            is_term = terms and not form.headingLevel() and block.charFormat().fontWeight() >= QFont.Weight.Bold
            form.setBottomMargin(1 if is_term else _DISTANCE)
            cursor.setPosition(block.position())
            cursor.setBlockFormat(form)
            if form.headingLevel():
                cursor.select(QTextCursor.SelectionType.BlockUnderCursor)
                cursor.setCharFormat(_heading(form.headingLevel()))
            block = block.next()
        cursor.endEditBlock()

    def _on_link(self, url: QUrl) -> None:
        page = url.path().removesuffix(".md")
        if page in PAGES:
            self.open_at(page, url.fragment())

    def _keys(self) -> str:
        rows = [f"| {words} | {keys} |" for words, keys in self._actions.shortcuts()]
        rows += [f"| {shown(words)} | {i18n.keys(*names)} |" for words, names in _TABLE_KEYS]
        head = f"# {tr('Keyboard')}\n\n{tr('Everything can be done without a mouse.')}\n\n"
        return head + f"| {tr('Description')} | {tr('Shortcuts')} |\n|---|---|\n" + "\n".join(rows)


def _heading(level: int) -> QTextCharFormat:
    """Return the heading format used in the main window; Markdown's default is larger."""
    form = QTextCharFormat()
    form.setProperty(QTextFormat.Property.FontPixelSize, TITLE_PIXELS if level == 1 else HEADING_PIXELS)
    form.setFontWeight(QFont.Weight.DemiBold)
    return form


_TABLE_KEYS: Final = (
    (Text("In a table: edit the cell"), ("F2",)),
    (Text("In a table: paste cells"), ("Ctrl+V",)),
    (Text("In a table: copy cells"), ("Ctrl+C",)),
    (Text("In a table: fill down"), ("Ctrl+D",)),
    (Text("In a table: delete rows"), ("Del",)),
    (Text("Next field, previous field"), ("Tab", "Shift+Tab")),
    (Text("In the step list: move, open"), ("Up", "Down", "Return")),
    (Text("In a tool: save and use"), ("Ctrl+S",)),
    (Text("In a tool: undo, redo"), ("Ctrl+Z", "Ctrl+Y")),
    (Text("In prices and parts: search for a part"), ("Ctrl+F",)),
    (Text("In a tool: open its guide page, close"), ("F1", "Esc")),
    (Text("In this guide: search"), ("Ctrl+F",)),
)


def _terms() -> str:
    language = i18n.current()
    terms = sorted(glossary(), key=lambda term: term.name(language).casefold())
    return f"# {tr('Glossary')}\n\n" + "\n\n".join(
        f"**{term.name(language)}**  \n{term.text(language)}" for term in terms
    )
