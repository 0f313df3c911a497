"""Load, preview, save and select the branding used for offers."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial
from pathlib import Path
from typing import Final

from wizard.assets import Assets, folder
from wizard.documents.offer.branding import BrandProblem, problems
from wizard.documents.offer.document import offer_source
from wizard.flow.offers import made_by, make_offer
from wizard.flow.quoting import Paper, file_content, regional
from wizard.flow.sizing import bundled_sizer
from wizard.model.brand import Brand, BrandFile
from wizard.model.offer import Offer
from wizard.model.text import Language
from wizard.persistence.brands import own_brand, read_brand, read_file, write_brand
from wizard.persistence.projects import read_project
from wizard.persistence.settings import change_settings, read_settings, settings_path
from wizard.process import Run, here

OWN_BRAND: Final = "brand"
_EXAMPLE_PROJECT: Final = "small-company-ha.json"


class BrandDesk:
    """Branding operations for the user interface."""

    def __init__(self, run: Run = here, on_change: Callable[[], None] = lambda: None) -> None:
        """``on_change`` is called when the active branding changes."""
        self._run, self._on_change = run, on_change

    @property
    def path(self) -> Path | None:
        """Folder of the active branding, or None if offers are unbranded."""
        named = read_settings().brand
        return None if named is None else Path(named)

    @property
    def proposal(self) -> Path:
        """Default folder for the user's branding, next to the settings file."""
        return settings_path().with_name(OWN_BRAND)

    def current(self) -> Brand:
        """Return the active branding, or an empty one if there is none.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        return own_brand() or Brand()

    def example(self) -> Brand:
        """Return the starter branding, with a cover letter and terms in both languages."""
        return read_brand(folder(Assets.TEMPLATES) / "brand")

    def read(self, path: Path) -> Brand:
        """Load the branding from a folder.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        return read_brand(path)

    def read_file(self, path: Path) -> BrandFile:
        """Load a logo or font file.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        return read_file(path)

    def keep(self, brand: Brand, path: Path | None, *, use: bool) -> Path:
        """Save a branding and return its folder; with ``activate``, also make it the active one.

        Raises
        ------
        FileFault
            If a name or a letterhead is too long.
        SaveFault
            If it could not be written; existing files are unchanged.
        """
        target = path or self.path or self.proposal
        write_brand(brand, target)
        if use:
            self.use(target)
        return target

    def use(self, path: Path | None) -> None:
        """Use the branding in ``path`` for future offers; None turns branding off. No files are deleted."""
        named = None if path is None else str(path.absolute())
        change_settings(lambda settings: settings.model_copy(update={"brand": named}))
        self._on_change()

    # --- preview ---------------------------------------------------------------------------------------------------

    def example_offer(self, on: date) -> Offer:
        """Return an offer for the bundled example, to preview when the user has no offer."""
        project = read_project(folder(Assets.TEMPLATES) / "examples" / _EXAMPLE_PROJECT)
        return make_offer(project, bundled_sizer().size(project, on), on=on)

    def problems(self, brand: Brand, offer: Offer, languages: Sequence[Language]) -> tuple[BrandProblem, ...]:
        """Return all problems of a branding, with its placeholders filled from ``offer``."""
        offer = made_by(offer, brand.particulars(offer.project.customer.language))
        return tuple(problems(brand, [offer_source(offer, regional(offer, speech)) for speech in languages]))

    def pages(self, brand: Brand, offer: Offer, language: Language) -> bytes:
        """Render the customer's offer as a PDF in the given branding.

        Raises
        ------
        FileFault
            If the branding cannot be used.
        """
        offer = made_by(offer, brand.particulars(language.code))
        return self._run(partial(file_content, offer, "pdf", language, tender=True, paper=Paper("offer", brand)))
