"""The prices tool: edit the catalogue used for sizing and pricing, or update it from a supplier's list."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.catalogue import Catalogue
from wizard.model.mappings import PriceMapping
from wizard.model.text import Text
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.tools.catalogue_editor import CatalogueEditor
from wizard.ui.tools.editing import EditingTool
from wizard.ui.tools.parts import PartsPage
from wizard.ui.tools.price_list import PriceListPage
from wizard.ui.widgets.base import button, check, label
from wizard.ui.widgets.stack import PageStack

_SUFFIX: Final = ".json"


class PricesTool(EditingTool):
    """The parts page and the price list page for one catalogue."""

    guide_page = "prices"

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget, *, of_offer: bool = False) -> None:
        super().__init__(session, dialogs, parent, tr("Prices and parts"))
        self._of_offer = of_offer
        desk = session.services.prices
        # Start with the bundled catalogue, which remains if the active one cannot be loaded.
        self.editor = CatalogueEditor(session, desk.bundled(), None, self)
        self._price_list: PriceListPage | None = None
        self._reading, self._listing = self.job(), self.job()

    # --- building ----------------------------------------------------------------------------------------------------

    def build(self) -> Steps:
        """Build the parts page; the price list page is built when first shown."""
        self.add(self._head())
        self.add(self._tabs())
        yield
        self.parts, self.pages = PartsPage(self.session, self.editor), PageStack()
        self.add(self.pages, 1)
        self.pages.setCurrentIndex(self.pages.addWidget(self.parts))
        yield from self.parts.build()
        if self._of_offer:
            self.parts.show_offered()
        self.add(self._footer())
        yield
        self.editor.changed.connect(self._refresh)
        self._refresh()
        self._read()

    @property
    def first(self) -> QWidget:
        """The search field for parts."""
        return self.parts.search

    def _head(self) -> QHBoxLayout:
        words = QVBoxLayout()
        words.setSpacing(2)
        self.label, self.place = label("", "heading", wrap=True), label("", "caption", wrap=True)
        self.label.setObjectName("catalogue-label")
        self.place.setObjectName("catalogue-place")
        words.addWidget(self.label)
        words.addWidget(self.place)
        self.open_button = button(tr("Open another catalogue …"), name="open-catalogue")
        self.open_button.clicked.connect(self._on_open)
        self.bundled_button = button(
            tr("Use bundled catalogue"), name="use-bundled", hint=tr("Your own catalogue file is kept")
        )
        self.bundled_button.clicked.connect(self._on_bundled)
        row = QHBoxLayout()
        row.addLayout(words, 1)
        row.addWidget(self.open_button)
        row.addWidget(self.bundled_button)
        return row

    def _tabs(self) -> QHBoxLayout:
        row = QHBoxLayout()
        row.setSpacing(6)
        self.tabs = []
        for number, (text, name) in enumerate(((tr("Parts"), "tab-parts"), (tr("Price list"), "tab-list"))):
            made = button(text, "tab", name=name)
            made.setCheckable(True)
            made.setAutoExclusive(True)
            made.toggled.connect(partial(self._on_tab, number))
            row.addWidget(made)
            self.tabs.append(made)
        check(self.tabs[0], True)
        row.addStretch(1)
        return row

    def _footer(self) -> QHBoxLayout:
        self.save_as_button = button(tr("Save as …"), name="save-catalogue-as")
        self.save_as_button.clicked.connect(self._on_save_as)
        self.on_keys("Ctrl+F", self._on_find)
        return self.footer(button(tr("Save and use"), "primary", name="save-catalogue"), self.save_as_button)

    @property
    def workpiece(self) -> CatalogueEditor:
        """The editor that holds the catalogue."""
        return self.editor

    @property
    def price_list(self) -> PriceListPage:
        """The price list page; available only after it has been shown."""
        assert self._price_list is not None
        return self._price_list

    @property
    def waiting(self) -> bool:
        """Whether a price list report is pending."""
        return self._price_list is not None and self._price_list.waiting

    def _judge_again(self) -> None:
        """Check an open price list against the current state of the catalogue."""
        if self._price_list is not None:
            self._price_list.again()

    # --- showing -----------------------------------------------------------------------------------------------------

    def _on_tab(self, number: int, on: bool) -> None:
        if on:
            self.show_page(number)

    def show_page(self, number: int) -> None:
        """Show the parts, or the price list."""
        self.turns.run(self._showing(number))

    def _showing(self, number: int) -> Steps:
        """Show a page, building the price list page on first use."""
        check(self.tabs[number], True)
        if number and self._price_list is None:
            yield from self._make_list()
        self.pages.show_page(self.price_list if number else self.parts)
        # The price list page has its own save button.
        for made in (self.save_button, self.save_as_button):
            made.setVisible(number == 0)

    def _make_list(self) -> Steps:
        page = PriceListPage(self.session, self.editor, self._listing, partial(self.dialogs.price_list, self))
        yield from self.pages.making(page, page.build())
        page.take_requested.connect(self._on_take)
        self._price_list = page

    def read(self, path: Path) -> None:
        """Load a dropped price list."""
        self.turns.run(self._read_list(path))

    def _read_list(self, path: Path) -> Steps:
        yield from self._showing(1)
        self.price_list.open(path)

    def _refresh(self) -> None:
        editor, catalogue = self.editor, self.editor.catalogue
        own = editor.path is not None
        self.label.setText(i18n.current().translate(catalogue.label))
        self.place.setText(
            tr("In use: {path}. Net prices in {currency}.", path=str(editor.path), currency=catalogue.currency)
            if own
            else tr(
                "In use: the bundled catalogue. Net prices in {currency}. Your changes are saved to a copy.",
                currency=catalogue.currency,
            )
        )
        self.bundled_button.setVisible(own)

    # --- files -------------------------------------------------------------------------------------------------------

    def _read(self) -> None:
        desk = self.session.services.prices
        self._reading.run(
            tr("Reading …"),
            tr("Your catalogue cannot be read. The bundled one is shown."),
            lambda: (desk.catalogue(), desk.path),
            lambda found: self._on_read(*found),
            self.ready,
        )

    def _on_read(self, catalogue: Catalogue, path: Path | None) -> None:
        self.editor.open(catalogue, path)
        self.ready()

    def _on_open(self) -> None:
        self.leave(self._choose)

    def _choose(self) -> None:
        path = self.dialogs.catalogue(self)
        if path is None:
            return
        desk = self.session.services.prices
        self._keeping.run(
            tr("Reading …"),
            tr("The catalogue cannot be read."),
            lambda: (desk.use(path), path),
            lambda found: self._on_used(*found),
        )

    def _on_bundled(self) -> None:
        self.leave(self._use_bundled)

    def _use_bundled(self) -> None:
        desk = self.session.services.prices
        self._keeping.run(
            tr("Reading …"),
            tr("The catalogue cannot be read."),
            lambda: desk.use(None),
            lambda found: self._on_used(found, None),
        )

    def _on_used(self, catalogue: Catalogue, path: Path | None) -> None:
        self.editor.open(catalogue, path)
        self._judge_again()
        self.done_keeping(tr("Now in use. The project is being recalculated."))

    def _on_take(self, catalogue: Catalogue, mapping: PriceMapping, name: str) -> None:
        self.editor.take(catalogue, Text("Prices from {name}", name=name[:60]))
        self.keep(mapping=mapping)

    def keep(self, *_: object, path: Path | None = None, mapping: PriceMapping | None = None) -> None:
        """Save the catalogue and use it for all further sizing."""
        desk, catalogue = self.session.services.prices, self.editor.catalogue

        def write() -> Path:
            kept = desk.keep(catalogue, path)
            if mapping is not None:
                desk.remember(mapping)
            return kept

        self._keeping.run(tr("Writing …"), tr("The catalogue cannot be saved."), write, self._on_kept, self.not_kept)

    def _on_kept(self, path: Path) -> None:
        self.editor.mark_kept(path)
        self._judge_again()
        self.done_keeping(tr("Now in use. The project is being recalculated."))

    def _on_save_as(self) -> None:
        path = self.dialogs.save_catalogue(self, str(self.editor.path or self.session.services.prices.proposal))
        if path is not None:
            self.keep(path=path if path.suffix else path.with_name(path.name + _SUFFIX))

    def _on_find(self) -> None:
        self.show_page(0)
        self.parts.search.setFocus()

    def unreadable(self) -> Sequence[str]:
        """Return the invalid cell inputs."""
        return [f"{shown(draft.name)}: {draft.text[:80]}" for draft in self.editor.drafts.values()]

    def forget_unreadable(self) -> None:
        """Discard the invalid cell inputs."""
        self.editor.drafts.clear()
