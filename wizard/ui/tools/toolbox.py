"""Open a window's tools; each is imported and built on demand."""

from __future__ import annotations

from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Final, cast

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from wizard.ui.help.guide import Guide
from wizard.ui.runtime.worker import Worker

if TYPE_CHECKING:
    from wizard.model.project import Topology
    from wizard.ui.files.dialogs import Dialogs
    from wizard.ui.shell.actions import Actions
    from wizard.ui.state.session import Session
    from wizard.ui.tools.tool import Tool

_MODULES: Final = (
    "wizard.importers.sniffing",
    "wizard.ui.tools.prices",
    "wizard.ui.tools.branding",
    "wizard.flow.export.branding",
    "wizard.ui.tools.tender",
    "wizard.ui.tools.drill",
    "wizard.ui.tools.handover",
)
"""Modules of the importers and tools, preloaded in the background."""


class Tools(QObject):
    """Opens the tools of a window, one at a time."""

    catalogue_changed = Signal()
    """The active catalogue or its prices changed."""
    brand_changed = Signal()
    """The active branding changed."""

    def __init__(self, session: Session, dialogs: Dialogs, actions: Actions, window: QWidget) -> None:
        super().__init__(window)
        self._session, self._dialogs, self._actions, self._window = session, dialogs, actions, window
        self.current: Tool | None = None
        self._reader = Worker((), session)
        session.drill_wanted.connect(self.open_drill)
        session.products_wanted.connect(lambda: self.open_prices(of_offer=True))

    def read_ahead(self) -> None:
        """Import the importer and tool modules in the background, before they are needed."""
        begin = self._session.services.begin

        def read() -> None:
            from wizard.flow.inventory.importing import inventory_endings

            begin()
            for name in _MODULES:
                import_module(name)
            inventory_endings()  # imports the modules of all formats

        self._reader.ask(read)

    def open_prices(self, *, of_offer: bool = False) -> None:
        """Open the prices tool; ``offer_only`` shows the ordering data of the offer's parts."""
        from wizard.ui.tools.prices import PricesTool

        tool = PricesTool(self._session, self._dialogs, self._window, of_offer=of_offer)
        tool.kept.connect(self.catalogue_changed)
        self._open(tool)

    def read_prices(self, path: Path) -> None:
        """Open the prices tool and load a supplier's list."""
        self.open_prices()
        if self.current is not None:
            self.current.take([path])

    def open_drill(self, topology: Topology | None = None) -> None:
        """Open the failure drill, over the whole window."""
        from wizard.ui.tools.drill import DrillTool

        tool = DrillTool(self._session, self._dialogs, self._window, topology)
        self._open(tool)
        tool.setGeometry(self._window.geometry())

    def open_branding(self) -> None:
        """Open the branding tool."""
        from wizard.ui.tools.branding import BrandingTool

        tool = BrandingTool(self._session, self._dialogs, self._window)
        tool.kept.connect(self.brand_changed)
        self._open(tool)

    def open_tender(self) -> None:
        """Open the tender tool."""
        from wizard.ui.tools.tender import TenderTool

        self._open(TenderTool(self._session, self._dialogs, self._window))

    def read_requirements(self, path: Path) -> None:
        """Open the tender tool and load a buyer's list."""
        self.open_tender()
        if self.current is not None:
            self.current.take([path])

    def open_handover(self) -> None:
        """Open the hand-over tool."""
        from wizard.ui.tools.handover import HandoverTool

        self._open(HandoverTool(self._session, self._dialogs, self._window))

    def finish(self) -> None:
        """Stop the open tool and wait for all tool jobs, before the window closes."""
        if self.current is not None:
            self.current.finish()
        for worker in cast("list[Worker]", self._session.findChildren(Worker)):
            worker.finish()

    def _open(self, tool: Tool) -> None:
        self.current = tool
        tool.finished.connect(self._on_finished)
        tool.guide_requested.connect(self._on_guide)
        tool.resize(min(1240, self._window.width() - 40), min(800, self._window.height() - 40))
        tool.open()

    def _on_guide(self, page: str) -> None:
        # Parent the guide to the tool: the main window is blocked while the tool is open.
        if self.current is not None:
            Guide(self._actions, self.current).open_at(page)

    def _on_finished(self) -> None:
        tool, self.current = self.current, None
        if tool is not None:
            tool.deleteLater()
