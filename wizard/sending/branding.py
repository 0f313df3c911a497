"""Load, preview, save and select the branding used for offers."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial
from pathlib import Path
from typing import Final

from wizard.assets import AssetKind, asset_folder
from wizard.documents.offer.branding import BrandProblem, check_brand
from wizard.documents.offer.document import offer_source
from wizard.flow.offers import make_offer
from wizard.flow.quoting import Paper, file_content, regional
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.brand import Brand, BrandFile
from wizard.model.inputs.offer_terms import Particulars
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.offer.building import made_by
from wizard.paths import check_path
from wizard.persistence.brands import (
    brand_version,
    read_brand,
    read_brand_file,
    replace_brand,
)
from wizard.persistence.home import settings_path
from wizard.persistence.projects import read_project
from wizard.persistence.settings import read_settings, update_settings
from wizard.persistence.versions import StoredVersion, unused_path
from wizard.process import TaskRunner, run_in_process

BRAND_FOLDER_NAME: Final = "brand"
_EXAMPLE_PROJECT: Final = "small-company-ha.json"


class BrandingService:
    """Branding operations for the user interface."""

    def __init__(self, run: TaskRunner = run_in_process, on_change: Callable[[], None] = lambda: None) -> None:
        """``on_change`` is called when the active branding changes."""
        self._run = run
        self._on_change = on_change

    @property
    def active_path(self) -> Path | None:
        """Folder of the active branding, or None if offers are unbranded."""
        configured = read_settings().brand
        return None if configured is None else Path(configured)

    @property
    def default_path(self) -> Path:
        """Default folder for the user's branding, next to the settings file."""
        return settings_path().with_name(BRAND_FOLDER_NAME)

    def read_active(self) -> tuple[Brand, StoredVersion | None]:
        """Return the active branding, or an empty one if there is none, and the version that was read.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        folder = self.active_path
        if folder is None:
            return Brand(), None
        return self.read_for_editing(folder)

    def read_for_editing(self, folder: Path) -> tuple[Brand, StoredVersion]:
        """Return the branding in a folder, and the version that was read."""
        # The version comes first, so that a save by someone else in between is detected as a conflict later.
        origin = StoredVersion(folder, brand_version(folder))
        return read_brand(folder), origin

    def example_brand(self) -> Brand:
        """Return the starter branding, with a cover letter and terms in both languages."""
        return read_brand(asset_folder(AssetKind.TEMPLATES) / "brand")

    def load_asset(self, path: Path) -> BrandFile:
        """Load a logo or font file.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        return read_brand_file(path)

    def save_edits(self, brand: Brand, origin: StoredVersion | None) -> StoredVersion:
        """Save a branding in place of the version that was read, or else to a new folder, and use it.

        Raises
        ------
        Fault
            If a name is too long, or the folder is missing, has changed or cannot be written. No file is changed then.
        OSError
            If the folder refuses access.
        """
        if origin is None:
            origin = StoredVersion(unused_path(self.default_path).absolute(), "")
        elif check_path(origin.path).readable().is_missing:
            raise InputFault(Text("Your branding was not found: {path}", path=str(origin.path)))
        version = replace_brand(brand, origin.path, origin.version)
        self.activate_brand(origin.path)
        return StoredVersion(origin.path, version)

    def save_copy(self, brand: Brand, folder: Path) -> Path:
        """Save a branding without using it, and return its folder. A folder with files gets a new subfolder."""
        if any(folder.glob("*")):
            folder = unused_path(folder / BRAND_FOLDER_NAME)
        replace_brand(brand, folder, "")
        return folder

    def remember_particulars(self, details: Particulars, language: str) -> None:
        """Add vendor details to the active branding, or to a new one that becomes active.

        Raises
        ------
        FileFault
            If the active branding cannot be read or written, or the name is too long.
        """
        brand, origin = self.read_active()
        self.save_edits(brand.with_particulars(details, language), origin)

    def activate_brand(self, path: Path | None) -> None:
        """Use the branding in ``active_path`` for future offers; None turns branding off. No files are deleted."""
        configured = None if path is None else str(path.absolute())
        update_settings(lambda settings: settings.model_copy(update={"brand": configured}))
        self._on_change()

    # --- preview ---------------------------------------------------------------------------------------------------

    def example_offer(self, on: date) -> Offer:
        """Return an offer for the bundled example, to preview when the user has no offer."""
        project = read_project(asset_folder(AssetKind.TEMPLATES) / "examples" / _EXAMPLE_PROJECT)
        return make_offer(project, bundled_sizer().size(project, on), on=on)

    def find_problems(self, brand: Brand, offer: Offer, languages: Sequence[Language]) -> tuple[BrandProblem, ...]:
        """Return all problems of a branding, with its placeholders filled from ``offer``."""
        offer = made_by(offer, brand.particulars(offer.project.customer.language))
        return tuple(check_brand(brand, [offer_source(offer, regional(offer, language)) for language in languages]))

    def render_preview(self, brand: Brand, offer: Offer, language: Language) -> bytes:
        """Render the customer's offer as a PDF in the given branding.

        Raises
        ------
        FileFault
            If the branding cannot be used.
        """
        offer = made_by(offer, brand.particulars(language.code))
        return self._run(partial(file_content, offer, "pdf", language, tender=True, paper=Paper("offer", brand)))
