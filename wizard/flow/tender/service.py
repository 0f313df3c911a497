"""The tender workflow: open the buyer's list, answer it from the design, and write the bid."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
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
    from wizard.model.commercial import Particulars
    from wizard.model.offer import Offer
    from wizard.model.project import Project
    from wizard.model.tender import Answer, EarlierAnswer, Proof, RequirementField, RequirementList
    from wizard.model.text import Language


@dataclass(frozen=True, slots=True)
class OpenedRequirementList:
    """A buyer's list: its table, its column mapping, and its requirements if the mapping is sufficient."""

    path: Path
    table: TableInterpretation
    columns: Mapping[RequirementField, str]
    requirement_list: RequirementList | None
    uses_saved_mapping: bool
    is_pasted: bool = False
    overrides: Mapping[RequirementField, str] | None = None
    """The mapping that it was read with; the bid reads it in the same way."""

    @property
    def headings(self) -> tuple[str, ...]:
        """The headings, which identify later lists from the same buyer."""
        return _table_headings(self.table)


@dataclass(frozen=True, slots=True)
class BidDraft:
    """The proposed answers to a list before the documents are rendered, and so without page references."""

    offer: Offer
    proposed: tuple[Answer, ...]
    proofs: tuple[Proof, ...]
    project: Project
    """The project that was sized."""
    hardware: str
    """Digest of the offered hardware."""

    def is_current(self, project: Project) -> bool:
        """Return whether a project differs from the sized one in nothing but its answers and offer number."""
        terms = project.offer.model_copy(update={"number": self.project.offer.number})
        return project.model_copy(update={"tender": self.project.tender, "offer": terms}) == self.project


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
        from wizard.persistence.tender_history import is_pasted_list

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
        uses_saved_mapping = saved is not None and columns == saved.columns
        return OpenedRequirementList(
            path, table, effective, requirement_list, uses_saved_mapping, is_pasted_list(path), columns
        )

    def open_text(self, text: str) -> OpenedRequirementList:
        """Open pasted text as a buyer's list.

        Raises
        ------
        InputFault
            If it is too large or holds no requirements.
        """
        from wizard.importers.files import limits
        from wizard.model.faults import InputFault
        from wizard.model.text import Text
        from wizard.persistence.tender_history import store_pasted_list

        if not text.strip():
            raise InputFault(Text("The clipboard holds no text. Copy the requirements first."))
        if len(text) > limits.PASTED_CHARACTERS:
            raise InputFault(Text("The text is too long: paste only the requirements."))
        return self.open_list(store_pasted_list(text))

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
        """Save a list's column mapping; running text has no headings to recognise it by.

        Raises
        ------
        SaveFault
            If the settings cannot be written.
        """
        from wizard.persistence.settings import update_settings

        mapping = RequirementMapping(headings=opened.headings, columns=dict(opened.columns))
        if mapping.headings:
            update_settings(lambda settings: settings.with_mapping(mapping))

    def draft_answers(self, project: Project, requirement_list: RequirementList, on: date) -> BidDraft:
        """Propose answers to a list from the design.

        Raises
        ------
        InputFault
            If there is no design to offer.
        """
        from wizard.documents.proofs.collect import collect_proofs
        from wizard.flow.offer.positions import change_terms
        from wizard.flow.offers import make_offer
        from wizard.flow.results.drill import offer_with_drill_results
        from wizard.flow.tender.answers import propose_answers
        from wizard.flow.tender.confirmation import design_digest

        bid, usual = change_terms(project, mode="tender"), usual_particulars(project.customer.language)
        offer = offer_with_drill_results(make_offer(bid, self._size(bid, on), on=on, usual=usual, size=self._size))
        proposed = propose_answers(requirement_list, offer)
        return BidDraft(offer, proposed, collect_proofs(offer), project, design_digest(offer.design))

    def refresh_answers(self, project: Project, draft: BidDraft) -> tuple[Answer, ...]:
        """Return the answers after the bidder has edited one; the draft of another design proves nothing."""
        from wizard.flow.tender.answers import apply_bidder_answers
        from wizard.model.tender import Answer

        if not draft.is_current(project):
            return apply_bidder_answers([Answer(answer.requirement, None) for answer in draft.proposed], project)
        return apply_bidder_answers(draft.proposed, project, draft.proofs, draft.hardware)

    def earlier_answers(self) -> tuple[EarlierAnswer, ...]:
        """Return the manual answers of earlier tenders, newest first."""
        from wizard.persistence.tender_history import read_answer_history

        return read_answer_history()

    def remember_answers(self, project: Project) -> None:
        """Keep a project's manual answers as suggestions for later tenders; a bid does not fail because of this."""
        from wizard.model.tender import EarlierAnswer
        from wizard.persistence.faults import SaveFault
        from wizard.persistence.tender_history import add_to_answer_history

        source = (project.customer.name or project.title or "–")[:200]
        answers = [
            EarlierAnswer(
                answer=answer.model_copy(update=dict.fromkeys(("evidence", "scope", "hardware"))), source=source
            )
            for answer in project.tender
            if answer.status or answer.link
        ]
        if answers:
            with suppress(SaveFault):
                add_to_answer_history(answers)

    def forget_answers(self) -> None:
        """Delete the answers of earlier tenders; projects keep their own.

        Raises
        ------
        SaveFault
            If they cannot be deleted.
        """
        from wizard.persistence.tender_history import forget_answer_history

        forget_answer_history()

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

        columns = _columns_by_name(opened.overrides)
        return build_bid_bundle(
            project, opened.path, self._size, on, language, columns, progress, brand_of(order), self._run
        )

    def write_bundle(self, bundle: BidBundle, folder: Path, language: Language, *, draft: bool) -> tuple[Path, ...]:
        """Write the files of a bid; see :func:`wizard.flow.tender.bundle.write_bid_bundle`."""
        from wizard.flow.tender.bundle import write_bid_bundle

        return write_bid_bundle(bundle, folder, language, draft=draft)


def usual_particulars(language: str, order: Order = DEFAULT_ORDER) -> Particulars:
    """Return the branding's vendor details and terms, whose warranty may answer a requirement."""
    from wizard.flow.quoting import brand_of
    from wizard.model.commercial import EMPTY_PARTICULARS

    brand = brand_of(order)
    return EMPTY_PARTICULARS if brand is None else brand.particulars(language)


def _columns_by_name(columns: Mapping[RequirementField, str] | None) -> dict[str, str]:
    return {str(field): heading for field, heading in (columns or {}).items()}


def _table_headings(table: TableInterpretation) -> tuple[str, ...]:
    return tuple(dict.fromkeys(column.heading for column in table.columns if column.heading))
