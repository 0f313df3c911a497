"""The tender workflow: open the buyer's list, answer it from the design, and write the bid."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, get_args

from wizard.flow.export_options import BID_KINDS, DEFAULT_ORDER, Order
from wizard.model.imported.column_mappings import RequirementMapping
from wizard.model.imported.column_meanings import TableInterpretation
from wizard.model.inputs.tender import SHEET_SEPARATOR, RequirementField
from wizard.process import TaskRunner, run_in_process

if TYPE_CHECKING:
    from wizard.model.inputs.offer_terms import Particulars
    from wizard.model.inputs.project import Project
    from wizard.model.inputs.tender import Answer, EarlierAnswer, Proof, RequirementList
    from wizard.model.results.change_pricing import SizeFunction
    from wizard.model.sales.offer import Offer
    from wizard.model.values.text import Language
    from wizard.tender.bid.bid_files import BidBundle
    from wizard.tender.listed_vms import VmSheets
    from wizard.tender.schedule.form import ScheduleForm
    from wizard.tender.schedule.use import Unconfirmed


@dataclass(frozen=True, slots=True)
class OpenedRequirementList:
    """A buyer's file: the column mapping of each sheet, and its requirements if a mapping is sufficient."""

    path: Path
    tables: tuple[TableInterpretation, ...]
    requirement_list: RequirementList | None
    chosen: Mapping[str, str]
    """The user's heading for each field, or for ``Sheet/field``."""
    saved: Mapping[str, str]
    """The same from the mappings that were saved for these headings."""
    is_pasted: bool = False
    vm_sheets: VmSheets | None = None
    schedule: ScheduleForm | None = None
    """The price schedule in this file or in another; it has no sheets if none was found."""

    @property
    def schedule_path(self) -> Path | None:
        """The file of the price schedule, if that is not this one."""
        return None if self.schedule is None or self.schedule.path == self.path else self.schedule.path

    @property
    def has_requirements(self) -> bool:
        return self.requirement_list is not None and bool(self.requirement_list.all_requirements)

    @property
    def has_only_schedule(self) -> bool:
        return self.requirement_list is not None and not self.has_requirements

    @property
    def overrides(self) -> dict[str, str]:
        """The mapping that it was read with; the bid reads it in the same way."""
        return {**self.saved, **self.chosen}

    def list_on(self, table: TableInterpretation) -> RequirementList | None:
        """Return the list on a sheet, if it is answered."""
        sheets = () if self.requirement_list is None or self.has_only_schedule else self.requirement_list.sheets
        return next((sheet for sheet in sheets if len(self.tables) == 1 or sheet.sheet == table.name), None)

    def columns_of(self, table: TableInterpretation) -> Mapping[RequirementField, str]:
        """Return the heading of each field on a sheet."""
        if (listed := self.list_on(table)) is not None:
            return listed.headings
        keys = {field: _field_key(self.tables, table, field) for field in get_args(RequirementField)}
        return {field: self.overrides[key] for field, key in keys.items() if key in self.overrides}


@dataclass(frozen=True, slots=True)
class PreparedBid:
    """An answered list that is sent with the offer."""

    opened: OpenedRequirementList
    with_annex: bool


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
    internal: Offer | None = None
    """The bidder's view of the offer."""

    def answers(self, project: Project) -> tuple[Answer, ...]:
        """Return the proposed answers, replaced by the bidder's own where a project has any."""
        from wizard.tender.answering.answers import apply_bidder_answers

        lacks_backup = self.offer.design.lacks_backup
        return apply_bidder_answers(self.proposed, project, self.proofs, self.hardware, lacks_backup=lacks_backup)

    def is_current(self, project: Project) -> bool:
        """Return whether a project differs from the sized one in nothing but its answers and offer number."""
        sized = self.project.offer
        terms = project.offer.model_copy(update={"number": sized.number, "draft_number": sized.draft_number})
        return with_answers_of(self.project, project).model_copy(update={"offer": terms}) == self.project


_OF_ONE_BID = ("evidence", "scope", "hardware", "sheet", "statement", "asks_item")
"""The fields of an answer that mean nothing in another tender."""


class TenderService:
    """Connects the list reader, the answers and the documents. Slow modules are imported on first use."""

    def __init__(
        self,
        size: SizeFunction,
        run: TaskRunner = run_in_process,
        with_branding: Callable[[Order], Order] = lambda order: order,
    ) -> None:
        """``with_branding`` gives an order the branding that the window has read."""
        self._with_branding = with_branding
        self._size = size
        self._run = run

    def open_list(
        self,
        path: Path,
        chosen: Mapping[str, str] | None = None,
        schedule: Path | None = None,
        schedule_columns: Mapping[str, str] | None = None,
    ) -> OpenedRequirementList:
        """Open a buyer's list, and the price schedule in it or in the file ``schedule``.

        The chosen columns take precedence over the mapping saved for a sheet's headings.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        from wizard.persistence.tender_history import is_pasted_list
        from wizard.tender.listed_vms import find_vm_sheets
        from wizard.tender.opening import with_schedule
        from wizard.tender.reading.read import file_sheets, open_requirements

        chosen = chosen or {}
        sheets = file_sheets(path)
        tables, requirement_list = open_requirements(path, sheets=sheets)
        saved = _saved_columns(tables, chosen)
        if saved or chosen:
            tables, requirement_list = open_requirements(path, {**saved, **chosen}, sheets)
        requirement_list, form = with_schedule(path, sheets, requirement_list, schedule, schedule_columns or {})
        vm_sheets = find_vm_sheets(path, requirement_list)
        is_pasted = is_pasted_list(path)
        return OpenedRequirementList(path, tables, requirement_list, chosen, saved, is_pasted, vm_sheets, form)

    def reopen(self, opened: OpenedRequirementList, chosen: Mapping[str, str]) -> OpenedRequirementList:
        """Open a list again with other columns, and with the same schedule."""
        columns = None if opened.schedule is None else opened.schedule.columns
        return self.open_list(opened.path, chosen, opened.schedule_path, columns)

    def add_file(
        self, opened: OpenedRequirementList | None, path: Path, schedule_columns: Mapping[str, str]
    ) -> OpenedRequirementList:
        """Open a further file. A list replaces the open list and a schedule the open schedule, and the other stays.

        Raises
        ------
        FileFault
            If it cannot be read.
        """
        added = self.open_list(path, None, None, schedule_columns)
        if opened is None or opened.schedule is None or added.schedule is None:
            return added
        if added.has_only_schedule and opened.has_requirements and path != opened.path:
            return self.open_list(opened.path, opened.chosen, path, schedule_columns)
        is_own_file = opened.has_only_schedule or opened.schedule_path is not None
        if is_own_file and opened.schedule.sheets and not added.schedule.sheets:
            return self.open_list(path, None, opened.schedule.path, schedule_columns)
        return added

    def open_text(self, text: str, opened: OpenedRequirementList | None = None) -> OpenedRequirementList:
        """Open pasted text as a buyer's list. The schedule of ``opened`` stays if it has a file of its own.

        Raises
        ------
        InputFault
            If it is too large or holds no requirements.
        """
        from wizard.model.values.faults import InputFault
        from wizard.model.values.text import Text
        from wizard.persistence.tender_history import store_pasted_list
        from wizard.tables.files import limits

        if not text.strip():
            raise InputFault(Text("The clipboard holds no text. Copy the requirements first."))
        if len(text) > limits.PASTED_CHARACTERS:
            raise InputFault(Text("The text is too long: paste only the requirements."))
        columns = {} if opened is None or opened.schedule is None else opened.schedule.columns
        return self.add_file(opened, store_pasted_list(text), columns)

    def map_columns(
        self, opened: OpenedRequirementList, sheet: int, columns: Mapping[RequirementField, str]
    ) -> OpenedRequirementList:
        """Open a list again with other columns on one sheet, and save them for sheets with the same headings.

        Raises
        ------
        FileFault
            If it cannot be read.
        SaveFault
            If the settings cannot be written.
        """
        from wizard.persistence.settings import update_settings

        keyed = {_field_key(opened.tables, opened.tables[sheet], field): title for field, title in columns.items()}
        opened = self.reopen(opened, {**opened.chosen, **keyed})
        table = opened.tables[sheet]
        mapping = RequirementMapping(headings=_table_headings(table), columns=dict(opened.columns_of(table)))
        if not mapping.headings or opened.list_on(table) is None:
            return opened
        update_settings(lambda settings: settings.with_mapping(mapping))
        is_shared = list(map(_table_headings, opened.tables)).count(mapping.headings) > 1
        return self.reopen(opened, opened.chosen) if is_shared else opened

    def draft_answers(
        self, project: Project, requirement_list: RequirementList, on: date, order: Order = DEFAULT_ORDER
    ) -> BidDraft:
        """Propose answers to a list from the design, with the terms of the branding of ``order``.

        Raises
        ------
        InputFault
            If there is no design to offer.
        """
        from wizard.flow.drill import offer_with_drill_results
        from wizard.flow.offers import make_offer
        from wizard.offer.items.position_edits import change_terms
        from wizard.tender.answering.answers import propose_answers
        from wizard.tender.answering.confirmation import design_digest
        from wizard.tender.answering.items import bid_facts

        bid = change_terms(project, mode="tender")
        usual = usual_particulars(project.customer.language, self._with_branding(order))
        assessment = self._size(bid, on)
        offer = offer_with_drill_results(make_offer(bid, assessment, on=on, usual=usual, size=self._size))
        internal = make_offer(bid, assessment, on=on, view="internal", usual=usual)
        proposed = propose_answers(requirement_list, offer)
        return BidDraft(offer, proposed, bid_facts(offer), project, design_digest(offer.design), internal)

    def refresh_answers(self, project: Project, draft: BidDraft) -> tuple[Answer, ...]:
        """Return the answers after the bidder has edited one; the draft of another design proves nothing."""
        from wizard.model.inputs.tender import Answer
        from wizard.tender.answering.answers import apply_bidder_answers

        if not draft.is_current(project):
            return apply_bidder_answers([Answer(answer.requirement, None) for answer in draft.proposed], project)
        return draft.answers(project)

    def remember_list(self, project: Path, requirements: Path, schedule: Path | None = None) -> None:
        """Note a saved project's list and schedule in the settings; the project itself goes to other computers."""
        from wizard.persistence.faults import SaveFault
        from wizard.persistence.settings import update_settings

        with suppress(SaveFault):
            update_settings(lambda settings: settings.with_tender_list(project, requirements, schedule))

    def remembered_list(self, project: Path) -> Path | None:
        """Return the list that was last open with a saved project."""
        from wizard.persistence.settings import read_settings

        name = dict(read_settings().tender_lists).get(str(project.absolute()))
        return None if name is None else Path(name)

    def remembered_schedule(self, project: Path) -> Path | None:
        """Return the separate price schedule that was last open with a saved project."""
        from wizard.persistence.settings import read_settings

        name = dict(read_settings().tender_schedules).get(str(project.absolute()))
        return None if name is None else Path(name)

    def earlier_answers(self) -> tuple[EarlierAnswer, ...]:
        """Return the manual answers of earlier tenders, newest first."""
        from wizard.persistence.tender_history import read_answer_history

        return read_answer_history()

    def remember_answers(self, project: Project) -> None:
        """Keep a project's manual answers as suggestions for later tenders; a bid does not fail because of this."""
        from wizard.model.inputs.tender import EarlierAnswer
        from wizard.persistence.faults import SaveFault
        from wizard.persistence.tender_history import add_to_answer_history
        from wizard.tender.answering.feature_statements import STATEMENT_KEY_PREFIX

        source = (project.customer.name or project.title or "–")[:200]
        answers = []
        for answer in project.tender:
            if answer.status:
                statements = tuple(cited for cited in answer.copied if cited.key.startswith(STATEMENT_KEY_PREFIX))
                general = answer.model_copy(update={**dict.fromkeys(_OF_ONE_BID), "figures": (), "copied": statements})
                answers.append(EarlierAnswer(answer=general, source=source))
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
        *,
        with_annex: bool = False,
        unconfirmed: Unconfirmed = "blocks",
    ) -> BidBundle:
        """Build the bid and its documents, in the branding and the further formats of ``order``."""
        from wizard.flow.quoting import brand_of
        from wizard.tender.bid.bid_files import build_bid_bundle
        from wizard.tender.schedule.use import ScheduleSource

        order = self._with_branding(order)
        further_kinds = tuple(kind for kind in order.kinds if kind not in BID_KINDS)
        return build_bid_bundle(
            project,
            opened.path,
            self._size,
            on,
            language,
            opened.overrides,
            progress,
            brand_of(order),
            self._run,
            with_annex=with_annex,
            further_files=replace(order, kinds=further_kinds, columns=""),
            schedule=ScheduleSource(opened.schedule_path, unconfirmed),
        )

    def write_bundle(
        self, bundle: BidBundle, folder: Path, language: Language, *, draft: bool, is_final: bool = True
    ) -> tuple[Path, ...]:
        """Write the files of a bid; see :func:`wizard.tender.bid.bid_files.write_bid_bundle`."""
        from wizard.tender.bid.bid_files import write_bid_bundle

        return write_bid_bundle(bundle, folder, language, draft=draft, is_final=is_final)


def with_answers_of(source: Project, project: Project) -> Project:
    """Return a project with the tender answers, sections, marks and price schedule of another."""
    names = ("tender", "tender_sections", "tender_marks", "tender_schedule")
    return project.model_copy(update={name: getattr(source, name) for name in names})


def usual_particulars(language: str, order: Order = DEFAULT_ORDER) -> Particulars:
    """Return the branding's vendor details and terms, whose warranty may answer a requirement."""
    from wizard.flow.quoting import brand_of
    from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS

    brand = brand_of(order)
    return EMPTY_PARTICULARS if brand is None else brand.particulars(language)


def _saved_columns(tables: Sequence[TableInterpretation], chosen: Mapping[str, str]) -> dict[str, str]:
    """Return the columns saved for each sheet's headings, except for the fields and headings that are chosen."""
    from wizard.persistence.settings import read_settings

    mappings = {mapping.headings: mapping.columns for mapping in reversed(read_settings().requirement_lists)}
    saved: dict[str, str] = {}
    for table in tables:
        headings = _table_headings(table)
        known = {"", *(heading.casefold() for heading in headings)}
        own = {
            key.rpartition(SHEET_SEPARATOR)[2]: title
            for key, title in chosen.items()
            if key.rpartition(SHEET_SEPARATOR)[0] in ("", table.name) and title.casefold() in known
        }
        saved |= {
            _field_key(tables, table, field): title
            for field, title in mappings.get(headings, {}).items()
            if field not in own and not (title and title in own.values())
        }
    return saved


def _field_key(tables: Sequence[TableInterpretation], table: TableInterpretation, field: str) -> str:
    return f"{table.name}{SHEET_SEPARATOR}{field}" if len(tables) > 1 else field


def _table_headings(table: TableInterpretation) -> tuple[str, ...]:
    return tuple(dict.fromkeys(column.heading for column in table.columns if column.heading))
