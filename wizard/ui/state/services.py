"""What the window asks of the rest of the program. ``app.py`` fills it; a test fills it with fakes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from wizard.flow.project.field_paths import spoken
from wizard.model.faults import Fault, system_fault

if TYPE_CHECKING:
    from wizard.engine.explore.fitting import PartKind
    from wizard.flow.export.branding import BrandDesk
    from wizard.flow.inventory.importing import Draft, Reading
    from wizard.flow.inventory.machine_lists import ReadInventory
    from wizard.flow.ordering import Order
    from wizard.flow.prices.service import PriceDesk
    from wizard.flow.sizing import Sizer
    from wizard.flow.tender.service import TenderDesk
    from wizard.model.assessment import Assessment
    from wizard.model.catalogue import Part
    from wizard.model.commercial import Particulars
    from wizard.model.inventory import Inventory
    from wizard.model.offer import Offer, OfferChange, View
    from wizard.model.project import Project, Revision
    from wizard.model.rulebook import Rulebook
    from wizard.model.text import Language, Text
    from wizard.process import Run


class MakeOffer(Protocol):
    """Turns an assessment into what a document is made of."""

    def __call__(self, project: Project, assessment: Assessment, *, on: date, view: View) -> Offer:
        """Return the offer of the recommended topology."""


class WriteOrder(Protocol):
    """Writes the documents of an offer."""

    def __call__(
        self, offer: Offer, directory: Path, language: Language, order: Order, progress: Callable[[int], None]
    ) -> tuple[Path, ...]:
        """Return the files; ``progress`` is told the percentage."""


class SendOrder(Protocol):
    """Writes an offer that goes out, and the project that records it: both or none."""

    def __call__(
        self,
        frozen: Project,
        offer: Offer,
        path: Path,
        directory: Path,
        language: Language,
        order: Order,
        progress: Callable[[int], None],
        instead_of: str | None,
    ) -> tuple[Project, tuple[Path, ...]]:
        """Return the project as it was written to ``path``, and the files; only that version of it is replaced."""


class RecentFiles(Protocol):
    """The project files that were opened last, newest first."""

    def paths(self) -> list[Path]:
        """Return them; some may be gone by now."""

    def remember(self, path: Path) -> None:
        """Put a file first."""

    def forget(self, path: Path) -> None:
        """Leave a file away that is gone."""


class Choices(Protocol):
    """What the window remembers between two starts."""

    def get(self, name: str) -> str | None:
        """Return what was chosen."""

    def set(self, name: str, value: str) -> None:
        """Remember a choice."""


class Explore(Protocol):
    """Looks around an assessment: what other answers would change."""

    def __call__(self, project: Project, assessment: Assessment, tell: Callable[[], None] = ...) -> Assessment:
        """Return the assessment with what was found; ``tell`` is called before every trial."""


class Outset(Protocol):
    """The little that the start page needs, and the way to the rest."""

    @property
    def recent(self) -> RecentFiles:
        """The projects that were open last."""

    @property
    def choices(self) -> Choices:
        """What is remembered."""

    @property
    def languages(self) -> dict[str, str]:
        """The languages by their own names."""

    def whole(self) -> Services:
        """Return every way out of the window; that may read much of the program."""


@dataclass(frozen=True)
class Services:
    """Every way out of the window. ``faults`` are the exceptions that say what is wrong with an input."""

    size: Callable[[Project, date], Assessment]
    explore: Explore
    particulars: Callable[[str], Particulars]
    """Who makes the offers and on which conditions, by language: those of the branding."""
    make_offer: MakeOffer
    complete: Callable[[Offer, Project], Offer]
    """Adds what takes further assessments: what changed since the last revision, worked out from the vendor's own
    project, and the next expansion."""
    begin: Callable[[], None]
    """Begins what writes documents, which takes a while, before the first is wanted."""
    write_order: WriteOrder
    send_order: SendOrder
    write_again: Callable[[Path, Revision, Path], tuple[Path, ...]]
    """Writes the files of a sent revision once more, as they went out: from the file of the project into a folder."""
    write_pdf: Callable[[Offer, Language, Order], bytes]
    changes: Callable[[Project, date], tuple[OfferChange, ...]]
    """What changed since the last revision that was sent, by cause."""
    read_project: Callable[[Path], Project]
    write_project: Callable[[Project, Path, str | None], str]
    """Writes a project instead of a known version of its file, and returns the new version."""
    read_inventory: ReadInventory
    draft: Callable[[Inventory, Language, Reading], Draft]
    rulebook: Callable[[], Rulebook]
    parts: Callable[[], Mapping[str, Mapping[str, str]]]
    """What the catalogue offers, by kind (platform, cpu, drive) and id."""
    offered: Callable[[Project, PartKind], Sequence[Part]]
    """The parts of a kind that a project may ask for, at the prices of its offer."""
    unfit: Callable[[Project, date, PartKind], Iterator[tuple[str, Text | None]]]
    """Tries each of them: why no design can have it, or None."""
    currency: Callable[[], str]
    """The one of the prices in the catalogue."""
    prices: PriceDesk
    brands: Callable[[], BrandDesk]
    """Asked for when it is needed: what draws documents is slow to load."""
    tender: TenderDesk
    sizer: Callable[[], Sizer]
    """Catalogue and rulebook together: what was sold is sized again with them."""
    run: Run
    """Does work where the documents are made."""
    language: Callable[[str], Language]
    languages: dict[str, str]
    recent: RecentFiles
    choices: Choices
    today: Callable[[], date]
    faults: tuple[type[Fault | OSError], ...]

    def whole(self) -> Services:
        """Return these: they are their own outset."""
        return self


def fault_lines(
    error: Fault | OSError, language: Language, heading: str = "", *, exact: bool = False
) -> tuple[str, ...]:
    """Return what one of ``Services.faults`` says, one line for each reason; ``exact`` keeps the paths of fields."""
    fault = system_fault(error) if isinstance(error, OSError) else error
    return fault.lines_in(language, heading, str if exact else partial(spoken, language=language))
