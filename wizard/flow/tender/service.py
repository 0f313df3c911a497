"""The tender workflow: open the buyer's list, answer it from the design, and write the bid."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from wizard.flow.ordering import DEFAULT_ORDER, Order
from wizard.model.mappings import RequirementMapping
from wizard.model.understood import TableInterpretation
from wizard.process import TaskRunner, run_in_process

if TYPE_CHECKING:
    from wizard.flow.tender.bundle import BidBundle
    from wizard.model.assessment import Assessment
    from wizard.model.offer import Offer
    from wizard.model.project import Project
    from wizard.model.tender import Answer, RequirementField, RequirementList
    from wizard.model.text import Language


@dataclass(frozen=True, slots=True)
class OpenedRequirementList:
    """A buyer's list: its table, its column mapping, and its requirements if the mapping is sufficient."""

    path: Path
    table: TableInterpretation
    columns: Mapping[RequirementField, str]
    requirement_list: RequirementList | None
    uses_saved_mapping: bool

    @property
    def headings(self) -> tuple[str, ...]:
        """The headings, which identify later lists from the same buyer."""
        return _table_headings(self.table)


@dataclass(frozen=True, slots=True)
class BidDraft:
    """The proposed answers to a list before the documents are rendered, and so without page references."""

    offer: Offer
    proposed: tuple[Answer, ...]


class TenderService:
    """Connects the list reader, the answers and the documents. Slow modules are imported on first use."""

    def __init__(self, size: Callable[[Project, date], Assessment], run: TaskRunner = run_in_process) -> None:
        self._size, self._run = size, run

    def open_list(self, path: Path, columns: Mapping[RequirementField, str] | None = None) -> OpenedRequirementList:
        """Open a buyer's list with the given column mapping, or the one saved for the same headings.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        from wizard.importers.tender.read import open_requirements
        from wizard.persistence.settings import read_settings

        table, requirement_list = open_requirements(path, _columns_by_name(columns))
        saved = next(
            (mapping for mapping in read_settings().requirement_lists if mapping.headings == _table_headings(table)),
            None,
        )
        if columns is None and saved is not None:
            columns = saved.columns
            table, requirement_list = open_requirements(path, _columns_by_name(columns))
        effective: Mapping[RequirementField, str] = (
            requirement_list.headings if requirement_list is not None else columns
        ) or {}
        return OpenedRequirementList(
            path, table, effective, requirement_list, uses_saved_mapping=saved is not None and columns == saved.columns
        )

    def open_with_overrides(self, path: Path, overrides: Mapping[RequirementField, str]) -> OpenedRequirementList:
        """Open a buyer's list with some columns specified; they take precedence over the saved mapping.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        opened = self.open_list(path)
        if not overrides:
            return opened
        taken = set(overrides.values())
        kept = {
            field: heading
            for field, heading in opened.columns.items()
            if opened.uses_saved_mapping and heading not in taken
        }
        return self.open_list(path, {**kept, **overrides})

    def save_mapping(self, opened: OpenedRequirementList) -> None:
        """Save a list's column mapping.

        Raises
        ------
        SaveFault
            If the settings cannot be written.
        """
        from wizard.persistence.settings import update_settings

        mapping = RequirementMapping(headings=opened.headings, columns=dict(opened.columns))
        update_settings(lambda settings: settings.with_mapping(mapping))

    def draft_answers(self, project: Project, requirement_list: RequirementList, on: date) -> BidDraft:
        """Propose answers to a list from the design.

        Raises
        ------
        InputFault
            If there is no design to offer.
        """
        from wizard.flow.offer.positions import change_terms
        from wizard.flow.offers import make_offer
        from wizard.flow.results.drill import offer_with_drill_results
        from wizard.flow.tender.answers import propose_answers

        bid = change_terms(project, mode="tender")
        offer = offer_with_drill_results(make_offer(bid, self._size(bid, on), on=on, size=self._size))
        return BidDraft(offer, propose_answers(requirement_list, offer))

    def refresh_answers(self, project: Project, draft: BidDraft) -> tuple[Answer, ...]:
        """Return the answers after the bidder has edited one, without sizing again."""
        from wizard.flow.tender.answers import apply_bidder_answers

        return apply_bidder_answers(draft.proposed, project)

    def build_bundle(
        self,
        project: Project,
        opened: OpenedRequirementList,
        on: date,
        language: Language,
        progress: Callable[[int], None] = lambda percent: None,
        order: Order = DEFAULT_ORDER,
    ) -> BidBundle:
        """Build the bid and its documents, branded like an offer; only the branding of ``order`` is used."""
        from wizard.flow.quoting import brand_of
        from wizard.flow.tender.bundle import build_bid_bundle

        columns = _columns_by_name(opened.columns)
        return build_bid_bundle(
            project, opened.path, self._size, on, language, columns, progress, brand_of(order), self._run
        )

    def write_bundle(self, bundle: BidBundle, folder: Path, language: Language, *, draft: bool) -> tuple[Path, ...]:
        """Write the files of a bid; see :func:`wizard.flow.tender.bundle.write_bid_bundle`."""
        from wizard.flow.tender.bundle import write_bid_bundle

        return write_bid_bundle(bundle, folder, language, draft=draft)


def _columns_by_name(columns: Mapping[RequirementField, str] | None) -> dict[str, str]:
    return {str(field): heading for field, heading in (columns or {}).items()}


def _table_headings(table: TableInterpretation) -> tuple[str, ...]:
    return tuple(dict.fromkeys(column.heading for column in table.columns if column.heading))
