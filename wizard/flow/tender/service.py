"""The tender workflow: open the buyer's list, answer it from the design, and write the bid."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from wizard.flow.ordering import USUAL, Order
from wizard.model.mappings import RequirementMapping
from wizard.model.understood import Understood
from wizard.process import Run, here

if TYPE_CHECKING:
    from wizard.flow.tender.bundle import Bundle
    from wizard.model.assessment import Assessment
    from wizard.model.offer import Offer
    from wizard.model.project import Project
    from wizard.model.tender import Answer, RequirementField, RequirementList
    from wizard.model.text import Language


@dataclass(frozen=True, slots=True)
class OpenedList:
    """A buyer's list: its table, its column mapping, and its requirements if the mapping is sufficient."""

    path: Path
    table: Understood
    columns: Mapping[RequirementField, str]
    listed: RequirementList | None
    remembered: bool

    @property
    def headings(self) -> tuple[str, ...]:
        """The headings, which identify later lists from the same buyer."""
        return _headings(self.table)


@dataclass(frozen=True, slots=True)
class Draft:
    """The proposed answers to a list before the documents are rendered, and so without page references."""

    offer: Offer
    proposed: tuple[Answer, ...]


class TenderDesk:
    """Connects the list reader, the answers and the documents. Slow modules are imported on first use."""

    def __init__(self, size: Callable[[Project, date], Assessment], run: Run = here) -> None:
        self._size, self._run = size, run

    def open(self, path: Path, columns: Mapping[RequirementField, str] | None = None) -> OpenedList:
        """Open a buyer's list with the given column mapping, or the one saved for the same headings.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        from wizard.importers.tender.read import open_requirements
        from wizard.persistence.settings import read_settings

        table, listed = open_requirements(path, _by_name(columns))
        known = next((one for one in read_settings().requirement_lists if one.headings == _headings(table)), None)
        if columns is None and known is not None:
            columns = known.columns
            table, listed = open_requirements(path, _by_name(columns))
        read: Mapping[RequirementField, str] = (listed.headings if listed is not None else columns) or {}
        return OpenedList(path, table, read, listed, remembered=known is not None and columns == known.columns)

    def open_named(self, path: Path, named: Mapping[RequirementField, str]) -> OpenedList:
        """Open a buyer's list with some columns specified; they take precedence over the saved mapping.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        opened = self.open(path)
        if not named:
            return opened
        taken = set(named.values())
        kept = {field: words for field, words in opened.columns.items() if opened.remembered and words not in taken}
        return self.open(path, {**kept, **named})

    def remember(self, opened: OpenedList) -> None:
        """Save a list's column mapping.

        Raises
        ------
        SaveFault
            If the settings cannot be written.
        """
        from wizard.persistence.settings import change_settings

        mapping = RequirementMapping(headings=opened.headings, columns=dict(opened.columns))
        change_settings(lambda settings: settings.with_list(mapping))

    def draft(self, project: Project, listed: RequirementList, on: date) -> Draft:
        """Propose answers to a list from the design.

        Raises
        ------
        InputFault
            If there is no design to offer.
        """
        from wizard.flow.offer.positions import change_terms
        from wizard.flow.offers import make_offer
        from wizard.flow.results.drill import drilled_offer
        from wizard.flow.tender.answers import proposals

        bid = change_terms(project, mode="tender")
        offer = drilled_offer(make_offer(bid, self._size(bid, on), on=on))
        return Draft(offer, proposals(listed, offer))

    def again(self, project: Project, draft: Draft) -> tuple[Answer, ...]:
        """Return the answers after the bidder has edited one, without sizing again."""
        from wizard.flow.tender.answers import with_own

        return with_own(draft.proposed, project)

    def bundle(
        self,
        project: Project,
        opened: OpenedList,
        on: date,
        language: Language,
        progress: Callable[[int], None] = lambda percent: None,
        look: Order = USUAL,
    ) -> Bundle:
        """Build the bid and its documents, branded like an offer; only the branding of ``order`` is used."""
        from wizard.flow.quoting import brand_of
        from wizard.flow.tender.bundle import make_bundle

        columns = _by_name(opened.columns)
        return make_bundle(project, opened.path, self._size, on, language, columns, progress, brand_of(look), self._run)

    def write(self, bundle: Bundle, folder: Path, language: Language, *, draft: bool) -> tuple[Path, ...]:
        """Write the files of a bid; see :func:`wizard.flow.tender.bundle.write_bundle`."""
        from wizard.flow.tender.bundle import write_bundle

        return write_bundle(bundle, folder, language, draft=draft)


def _by_name(columns: Mapping[RequirementField, str] | None) -> dict[str, str]:
    return {str(field): heading for field, heading in (columns or {}).items()}


def _headings(table: Understood) -> tuple[str, ...]:
    return tuple(dict.fromkeys(column.heading for column in table.columns if column.heading))
