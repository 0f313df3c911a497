"""Load, update and save the catalogue used for sizing and pricing, or revert to the bundled one."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from wizard.persistence.home import settings_path
from wizard.persistence.settings import read_settings, update_settings

if TYPE_CHECKING:
    from wizard.model.imported.price_list import PriceList, PriceTable
    from wizard.model.parts.catalogue import Catalogue
    from wizard.model.parts.price_mapping import PriceMapping

CUSTOM_CATALOGUE_FILE = "catalogue.json"


class CatalogueService:
    """Catalogue operations for the user interface. ``on_change`` is called when the active catalogue changes."""

    def __init__(self, on_change: Callable[[], object] = lambda: None) -> None:
        self._on_change = on_change

    @property
    def active_path(self) -> Path | None:
        """Path of the user's catalogue, or None if the bundled one is active."""
        configured = read_settings().catalogue
        path = None if configured is None else Path(configured)
        return path if path is not None and path.exists() else None

    @property
    def default_path(self) -> Path:
        """Default path for the user's catalogue, next to the settings file."""
        return settings_path().with_name(CUSTOM_CATALOGUE_FILE)

    def active_catalogue(self) -> Catalogue:
        """Return the active catalogue, including unavailable parts.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        from wizard.persistence.catalogues import catalogue_of

        return catalogue_of(self.active_path)

    def load_bundled(self) -> Catalogue:
        """Return the catalogue shipped with the program."""
        from wizard.persistence.catalogues import bundled_catalogue

        return bundled_catalogue()

    def open_list(self, path: Path, catalogue: Catalogue, sheet: str = "") -> PriceTable:
        """Open a supplier's file with the mapping that the catalogue or the settings hold for it, or a proposed one.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        from wizard.importers.server_quote import open_quote  # slow to import and often not needed

        return open_quote(path, (*catalogue.price_lists, *read_settings().price_lists), sheet)

    def read_list(self, table: PriceTable, mapping: PriceMapping, catalogue: Catalogue) -> PriceList:
        """Parse the rows of an opened price list that concern a catalogue.

        Raises
        ------
        FileFault
            If no column identifies the parts, or none holds a price.
        """
        from wizard.flow.prices.price_list_import import read_relevant_prices

        return read_relevant_prices(table, mapping, catalogue)

    def save_mapping(self, mapping: PriceMapping) -> None:
        """Save a column mapping for future lists with the same headings."""
        update_settings(lambda settings: settings.with_mapping(mapping))

    def save_catalogue(self, catalogue: Catalogue, path: Path | None) -> Path:
        """Save a catalogue and activate it. ``path`` defaults to the active file, or else to a new one.

        Raises
        ------
        SaveFault
            If it could not be written or is the bundled one; the previous catalogue stays active.
        """
        from wizard.persistence.catalogues import write_catalogue
        from wizard.persistence.versions import unused_path

        # A catalogue that was turned off stays in its file and must not be overwritten.
        target = path or self.active_path or unused_path(self.default_path)
        target.parent.mkdir(parents=True, exist_ok=True)
        write_catalogue(catalogue, target)
        self._set_active_path(target)
        return target

    def activate_catalogue(self, path: Path | None) -> Catalogue:
        """Activate another catalogue; None selects the bundled one. The current catalogue's file is kept.

        Raises
        ------
        FileFault
            If it cannot be read; the previous catalogue stays active.
        """
        from wizard.persistence.catalogues import catalogue_of

        catalogue = catalogue_of(path)
        self._set_active_path(path)
        return catalogue

    def _set_active_path(self, path: Path | None) -> None:
        configured = None if path is None else str(path.absolute())
        update_settings(lambda settings: settings.model_copy(update={"catalogue": configured}))
        self._on_change()
