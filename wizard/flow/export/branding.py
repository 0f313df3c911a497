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
from wizard.flow.offers import made_by, make_offer
from wizard.flow.quoting import Paper, file_content, regional
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.brand import Brand, BrandFile
from wizard.model.inputs.offer_terms import Particulars
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language
from wizard.persistence.brands import configured_brand, read_brand, read_brand_file, write_brand
from wizard.persistence.home import settings_path
from wizard.persistence.projects import read_project
from wizard.persistence.settings import read_settings, update_settings
from wizard.persistence.versions import unused_path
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

    def active_brand(self) -> Brand:
        """Return the active branding, or an empty one if there is none.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        return configured_brand() or Brand()

    def example_brand(self) -> Brand:
        """Return the starter branding, with a cover letter and terms in both languages."""
        return read_brand(asset_folder(AssetKind.TEMPLATES) / "brand")

    def load_brand(self, path: Path) -> Brand:
        """Load the branding from a folder.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        return read_brand(path)

    def load_asset(self, path: Path) -> BrandFile:
        """Load a logo or font file.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        return read_brand_file(path)

    def save_brand(self, brand: Brand, path: Path | None, *, activate: bool) -> Path:
        """Save a branding and return its folder; with ``activate``, also make it the active one.

        Raises
        ------
        FileFault
            If a name or a letterhead is too long.
        SaveFault
            If it could not be written; existing files are unchanged.
        """
        # A branding that was turned off stays in its folder and must not be overwritten.
        target = path or self.active_path or unused_path(self.default_path)
        write_brand(brand, target)
        if activate:
            self.activate_brand(target)
        return target

    def remember_particulars(self, details: Particulars, language: str) -> None:
        """Add vendor details to the active branding, or to a new one that becomes active.

        Raises
        ------
        FileFault
            If the active branding cannot be read or written, or the name is too long.
        """
        brand = self.active_brand().with_particulars(details, language)
        self.save_brand(brand, None, activate=True)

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
