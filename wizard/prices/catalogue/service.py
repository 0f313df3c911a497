"""Load, update and save the catalogue used for sizing and pricing, or revert to the bundled one."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.paths import check_path
from wizard.persistence.home import settings_path
from wizard.persistence.settings import read_settings, update_settings
from wizard.persistence.versions import StoredVersion, unused_path

if TYPE_CHECKING:
    from datetime import date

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
        """Path of the selected catalogue, even if it is missing; None if the bundled one is selected."""
        configured = read_settings().catalogue
        return None if configured is None else Path(configured)

    @property
    def default_path(self) -> Path:
        """Default path for the user's catalogue, next to the settings file."""
        return settings_path().with_name(CUSTOM_CATALOGUE_FILE)

    def read_active(self) -> tuple[Catalogue, StoredVersion | None]:
        """Return the selected catalogue, including unavailable parts, and the version that was read.

        Raises
        ------
        Fault
            If it is missing or cannot be read.
        """
        from wizard.persistence.catalogues import read_catalogue_for_editing

        _require_reachable(self.active_path)
        return read_catalogue_for_editing(self.active_path)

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
        from wizard.prices.reading.server_quote import open_quote  # slow to import and often not needed

        return open_quote(path, (*catalogue.price_lists, *read_settings().price_lists), sheet)

    def open_all_sheets(self, path: Path, catalogue: Catalogue) -> PriceTable:
        """Open a workbook that is no quote, and read each sheet with its own headings.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        from wizard.prices.reading.price_list import open_price_list

        return open_price_list(path, (*catalogue.price_lists, *read_settings().price_lists))

    def read_list(self, table: PriceTable, mapping: PriceMapping, catalogue: Catalogue, on: date) -> PriceList:
        """Parse the rows of an opened price list that concern a catalogue.

        Raises
        ------
        FileFault
            If no column identifies the parts, or none holds a price.
        """
        from wizard.prices.price_lists.price_list_import import read_relevant_prices

        return read_relevant_prices(table, mapping, catalogue, on)

    def save_mapping(self, mapping: PriceMapping) -> None:
        """Save a column mapping for future lists with the same headings."""
        update_settings(lambda settings: settings.with_mapping(mapping))

    def save_edits(self, catalogue: Catalogue, origin: StoredVersion | None) -> StoredVersion:
        """Save a catalogue in place of the version that was read, and use it. The bundled one goes to a new file.

        Raises
        ------
        Fault
            If the user's catalogue is missing, has changed or cannot be written. It then stays selected and unchanged.
        """
        if origin is not None:
            _require_reachable(origin.path)
            return self.save_as(catalogue, origin.path, origin.version)
        if (selected := self.active_path) is not None:
            _require_reachable(selected)
            raise InputFault(
                Text("You have edited the bundled catalogue, but your own is selected: {path}", path=str(selected))
            )
        return self.save_as(catalogue, unused_path(self.default_path), "")

    def change_active(self, change: Callable[[Catalogue], Catalogue]) -> StoredVersion:
        """Read the selected catalogue as it is now, change it and save it; see :meth:`save_edits`."""
        catalogue, origin = self.read_active()
        return self.save_edits(change(catalogue), origin)

    def save_as(self, catalogue: Catalogue, path: Path, instead_of: str | None = None) -> StoredVersion:
        """Save a catalogue to a file and use it. Without ``instead_of``, any version of that file is replaced.

        Raises
        ------
        SaveFault
            If it could not be written or is the bundled one; the previous catalogue stays active.
        """
        from wizard.persistence.catalogues import write_catalogue

        path.parent.mkdir(parents=True, exist_ok=True)
        version = write_catalogue(catalogue, path, instead_of)
        self._set_active_path(path)
        return StoredVersion(path.absolute(), version)

    def activate_catalogue(self, path: Path | None) -> tuple[Catalogue, StoredVersion | None]:
        """Activate another catalogue; None selects the bundled one. The current catalogue's file is kept.

        Raises
        ------
        FileFault
            If it cannot be read; the previous catalogue stays active.
        """
        from wizard.persistence.catalogues import read_catalogue_for_editing

        opened = read_catalogue_for_editing(path)
        self._set_active_path(path)
        return opened

    def _set_active_path(self, path: Path | None) -> None:
        configured = None if path is None else str(path.absolute())
        update_settings(lambda settings: settings.model_copy(update={"catalogue": configured}))
        self._on_change()


def _require_reachable(path: Path | None) -> None:
    if path is not None and check_path(path).readable().is_missing:
        raise InputFault(Text("Your catalogue was not found: {path}", path=str(path)))
