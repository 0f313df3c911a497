"""Write a tender bid: offer, price sheet and the buyer's answered list, with portal-safe file names.

Nothing is released while an exclusion criterion is open, a manual answer is unconfirmed or the offer has blockers.
The bidder's own terms are left out, because they would make the bid deviate from the tender.
"""

from __future__ import annotations

import tomllib
from collections.abc import Callable, Collection, Container, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, partial
from pathlib import Path
from typing import Any, NamedTuple

from wizard.assets import AssetKind, asset_folder
from wizard.documents.blocks import Document
from wizard.documents.files import ascii_name
from wizard.documents.offer.branding import load_brand_style
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.technical.technical_data import technical_data_anchor
from wizard.documents.pdf.chapter_pages import chapter_pages
from wizard.documents.pdf.document import pdf, render_pdf
from wizard.documents.workbook.document import price_sheet
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.export_options import Order
from wizard.flow.quoting import order_contents, regional
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import ANSWER_FIELDS, Answer, Proof, RequirementList
from wizard.model.labels.names import abbreviate_names, join_texts, name_requirements
from wizard.model.results.change_pricing import SizeFunction
from wizard.model.sales.offer import Offer, Remark
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.model.values.units import MB
from wizard.offer.checks.send_checks import group_remarks_by_reason
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.reproducible import retire_files, write_reproducible
from wizard.persistence.sent_files import write_sent_revision
from wizard.persistence.tender_history import is_pasted_list
from wizard.process import TaskRunner, run_in_process
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision
from wizard.tender.answering.answers import (
    REQUIREMENT_CLASS_LABELS,
    answer_requirements,
    check_answers,
    describe_answer_status,
    describe_unread_parts,
)
from wizard.tender.answering.confirmation import needs_hardware, recorded_hardware
from wizard.tender.answering.sections import describe_section, find_sections
from wizard.tender.bid.answered_list import answers_on, fill_requirement_list, write_answer_sheet
from wizard.tender.bid.tasks import (
    BidTask,
    amount_tasks,
    answer_tasks,
    backup_tasks,
    growth_tasks,
    limit_tasks,
    price_tasks,
    statement_tasks,
)
from wizard.tender.buyer_files.workbook_writer import FilledFile
from wizard.tender.opening import with_schedule
from wizard.tender.reading.marks import open_mark_questions
from wizard.tender.reading.read import file_sheets, missing_list_fault, open_requirements
from wizard.tender.schedule.checks import schedule_lines
from wizard.tender.schedule.form import ScheduleForm
from wizard.tender.schedule.pricing import PricedSchedule
from wizard.tender.schedule.use import ScheduleSource, ScheduleUse, Unconfirmed, use_schedule
from wizard.tender.schedule.writer import schedule_numbers

_SMALLEST_SHOWN_BYTES = MB // 10
"""A smaller file would be listed with 0 MB, as if it were empty."""
_ITEMS_ANCHOR = "bill"
_SCHEDULE_IN_LIST = ScheduleSource()
_NO_SCHEDULE = ScheduleUse()
NO_BINDING_DATE = Text("The bid validity date is missing, so the bid is binding as the tender documents require.")


@dataclass(frozen=True, slots=True)
class BidFile:
    """One file of a bid."""

    name: str
    content: bytes
    title: Text | None = None
    """What the checklist calls it; None for a file that the bidder has added."""


@dataclass(frozen=True, slots=True)
class BidBundle:
    """A bid: its files, answers, blockers and remaining tasks."""

    offer: Offer
    answers: tuple[Answer, ...]
    files: tuple[BidFile, ...]
    blockers: tuple[Text, ...]
    tasks: tuple[BidTask, ...]
    schedule: ScheduleUse = _NO_SCHEDULE
    proposal: BidFile | None = None
    """The buyer's file with the proposed prices, if a draft was asked for and the final bid has none."""

    @property
    def missing(self) -> tuple[Text, ...]:
        """The remaining tasks as text."""
        return tuple(task.line for task in self.tasks)

    @property
    def releasable(self) -> bool:
        """Whether the bid can be submitted."""
        return not self.blockers


@cache
def portal_rules() -> Mapping[str, Any]:
    """Return the portals' upload limits and the documents that buyers usually require with a bid."""
    return tomllib.loads((asset_folder(AssetKind.TEMPLATES) / "offer" / "portals.toml").read_text(encoding="utf-8"))


def build_bid_bundle(
    project: Project,
    requirements: Path,
    size: SizeFunction,
    on: date,
    language: Language,
    columns: Mapping[str, str] | None = None,
    progress: Callable[[int], None] = lambda percent: None,
    brand: Brand | None = None,
    run: TaskRunner = run_in_process,
    *,
    with_annex: bool = False,
    further_files: Order | None = None,
    schedule: ScheduleSource = _SCHEDULE_IN_LIST,
) -> BidBundle:
    """Build a bid from a project and a buyer's requirement list.

    Parameters
    ----------
    project
        The project, including any answers by the bidder.
    requirements
        The buyer's file; it is never modified.
    size
        Assesses a project as of a date.
    on
        Date of the bid.
    language
        Language of the documents and the answers.
    columns
        Headings of the buyer's columns that cannot be guessed, by field.
    progress
        Called with the percentage done.
    brand
        Branding of the documents; its terms are left out.
    run
        Runs the rendering of the documents.
    with_annex
        Whether the technical annex is added as a file of its own.
    further_files
        The formats in which the bid is added, beside its PDF and its price sheet.
    schedule
        Where the buyer's price schedule is, and whether it is filled in before the bidder has confirmed it.

    Raises
    ------
    FileFault
        If the branding cannot be used.
    FileFault
        If the list cannot be read.
    InputFault
        If there is no design to offer, or the buyer's file cannot be filled.
    """
    requirement_list, form = _read_buyer_files(requirements, columns, schedule.path, project)
    progress(10)
    defaults = EMPTY_PARTICULARS if brand is None else brand.particulars(language.code)
    bid = change_terms(project, mode="tender")
    offer = build_full_offer(bid, size(bid, on), size, on=on, defaults=defaults)
    progress(40)
    buyer = _BuyerFiles(requirements, requirement_list, form, schedule.unconfirmed)
    render = partial(_render_bid, offer, bid, buyer, language, brand)
    return run(partial(render, with_annex=with_annex, further_files=further_files), progress)


class _BuyerFiles(NamedTuple):
    path: Path
    listed: RequirementList
    form: ScheduleForm
    unconfirmed: Unconfirmed


def _read_buyer_files(
    path: Path, columns: Mapping[str, str] | None, schedule: Path | None, project: Project
) -> tuple[RequirementList, ScheduleForm]:
    sheets = file_sheets(path)
    _, listed = open_requirements(path, columns, sheets)
    listed, form = with_schedule(path, sheets, listed, schedule, project.tender_schedule.columns)
    if listed is None:
        raise missing_list_fault(path)
    return listed.unfillable() if is_pasted_list(path) else listed, form


def _render_bid(
    offer: Offer,
    bid: Project,
    buyer: _BuyerFiles,
    language: Language,
    brand: Brand | None,
    progress: Callable[[int], None],
    *,
    with_annex: bool,
    further_files: Order | None,
) -> BidBundle:
    """Render the files of a bid."""
    requirement_list = buyer.listed
    # The folder, not a stamp, tells a draft from the bid.
    offer, locale = offer_with_drill_results(replace(offer, draft=False)), regional(offer, language)
    answers = answer_requirements(requirement_list, offer, bid)
    offer_blockers = group_remarks_by_reason(remark for remark in offer.remarks if remark.level == "blocker")
    answer_blockers = tuple(check_answers(answers))
    is_blocked = bool(offer_blockers or answer_blockers)
    schedule = use_schedule(buyer.form, offer, bid.tender_schedule, buyer.unconfirmed, is_blocked=is_blocked)
    tender_blockers = (*answer_blockers, *schedule.blockers)
    # A bid that its answers block is a draft, and so keeps the note on example prices.
    remarks = (*offer.remarks, *(Remark("blocker", text, subject="tender") for text in tender_blockers))
    offer = replace(offer, remarks=remarks, total_note=schedule.total_note)
    document, content = _render_offer_pdf(offer, locale, brand, lambda share: progress(40 + round(40 * share)))
    stem = _file_stem(offer)
    pdf_name = f"{stem}_01_{_file_label('offer', language)}.pdf"
    bid_answers = _with_evidence(answers, chapter_pages(document, content), pdf_name, language)
    progress(80)
    files: tuple[BidFile, ...] = (BidFile(pdf_name, content, Text("Offer")),)
    if not schedule.replaces_price_sheet:
        name = f"{stem}_02_{_file_label('prices', language)}.xlsx"
        files += (BidFile(name, price_sheet(offer, locale), Text("Price sheet")),)
    lists, filled = _buyer_files(offer, buyer, schedule.filled, bid_answers, stem, len(files) + 1, language)
    files += tuple(lists)
    progress(90)
    if with_annex:
        name = f"{stem}_{len(files) + 1:02}_{_file_label('annex', language)}.pdf"
        files += (BidFile(name, pdf(offer, locale, None, "annex", brand)),)
    if further_files is not None:
        for name, further_content in order_contents(offer, language, further_files).items():
            portal_name = f"{stem}_{len(files) + 1:02}_{_file_label('offer', language)}{Path(name).suffix}"
            files += (BidFile(portal_name, further_content),)
    blockers = (*offer_blockers, *tender_blockers)
    questions = open_mark_questions(requirement_list.all_requirements, bid).values()
    on_files = (
        *(question for question in questions if question not in blockers),
        *_check_unrecorded(requirement_list, bid),
        *(describe_section(section) for section in find_sections(requirement_list, bid) if section.is_open),
        *_check_files(requirement_list, bid_answers, filled, files),
    )
    tasks = (
        *limit_tasks(offer, language),
        *answer_tasks(bid_answers),
        *statement_tasks(bid_answers, offer),
        *amount_tasks(bid_answers),
        *backup_tasks(bid_answers, offer),
        *growth_tasks(bid_answers, offer),
        *price_tasks(offer, language),
        *(BidTask("schedule", text) for text in schedule.tasks),
        *(BidTask("files", text) for text in on_files),
        *_formal_tasks(offer, language),
    )
    proposal = None
    if buyer.unconfirmed == "draft" and schedule.priced is not None and not schedule.is_filled:
        proposal, _ = _filled_schedule(schedule.priced, stem, 2, language)
    return BidBundle(offer, bid_answers, files, blockers, tasks, schedule, proposal)


def _filled_schedule(
    schedule: PricedSchedule, stem: str, number: int, language: Language
) -> tuple[BidFile, FilledFile]:
    path = schedule.form.path
    filled = fill_requirement_list(path, None, (), language, schedule_numbers(schedule))
    name = _buyer_file_name(f"{stem}_{number:02}_", path, language)
    return BidFile(name, filled.content, Text("The buyer’s price schedule")), filled


def _buyer_files(
    offer: Offer,
    buyer: _BuyerFiles,
    schedule: PricedSchedule | None,
    answers: tuple[Answer, ...],
    stem: str,
    first_number: int,
    language: Language,
) -> tuple[list[BidFile], FilledFile]:
    """Return the buyer's filled files, an answer sheet for what cannot be filled in, and the result of filling."""
    listed = buyer.listed
    files = list[BidFile]()
    filled = FilledFile(b"")
    takes_answers = any(sheet.is_fillable for sheet in listed.sheets)
    numbers = None
    title = Text("The buyer’s list with your answers")
    if schedule is not None and takes_answers and schedule.form.path == buyer.path:
        numbers = schedule_numbers(schedule)
        title = Text("The buyer’s file with your answers and prices")
    elif schedule is not None:
        schedule_file, filled = _filled_schedule(schedule, stem, first_number, language)
        files.append(schedule_file)
    if takes_answers:
        answered = fill_requirement_list(buyer.path, listed, answers, language, numbers)
        name = _buyer_file_name(f"{stem}_{first_number + len(files):02}_", buyer.path, language)
        files.append(BidFile(name, answered.content, title))
        filled.refused += answered.refused
        filled.recalculated += answered.recalculated
    others = answers_on((sheet for sheet in listed.sheets if not sheet.is_fillable), answers)
    if any(_lacks_comment_column(answer, listed) for answer in answers):
        others = answers
    if others:
        name = f"{stem}_{first_number + len(files):02}_{_file_label('answers', language)}.xlsx"
        sheet = write_answer_sheet(offer, others, regional(offer, language))
        files.append(BidFile(name, sheet.content, Text("Answer sheet")))
    return files, filled


def _lacks_comment_column(answer: Answer, listed: RequirementList) -> bool:
    needs_comment = answer.has_copy or (answer.is_explained and (answer.is_missed or answer.falls_short))
    return needs_comment and "comment" not in _columns_for(answer, listed)


def _check_unrecorded(requirement_list: RequirementList, project: Project) -> Iterator[Text]:
    """Yield a task for the manual answers whose hardware is unknown, so that a change would go unnoticed."""
    pairs = ((requirement, requirement.own_answer(project.tender)) for requirement in requirement_list.all_requirements)
    names = [
        requirement.name
        for requirement, stored in pairs
        if needs_hardware(requirement, stored) and recorded_hardware(stored, project) is None
    ]
    if names:
        yield Text("Check that your answers apply to this hardware: {rows}.", rows=name_requirements(names))


def _render_offer_pdf(
    offer: Offer, language: Language, brand: Brand | None, on_progress: Callable[[float], None]
) -> tuple[Document, bytes]:
    """Return the offer's document and its PDF."""
    style = load_brand_style(brand)
    document = offer_document(offer, language, style.look.measure, "offer", brand)
    return document, render_pdf(document, brand_style=style, on_progress=on_progress)


def _file_label(kind: str, language: Language) -> str:
    labels = {
        "offer": Text("Offer"),
        "prices": Text("Price sheet"),
        "checklist": Text("checklist"),
        "list": Text("list"),
        "answers": Text("Answer sheet"),
        "annex": Text("annex"),
    }
    return ascii_name(labels[kind].render(language), 30)


def _buyer_file_name(prefix: str, requirements: Path, language: Language) -> str:
    max_length = int(portal_rules()["default"]["name_length"])
    suffix = requirements.suffix.lower()
    original = ascii_name(requirements.stem, max_length - len(prefix) - len(suffix))
    return f"{prefix}{original or _file_label('list', language)}{suffix}"


def _with_evidence(
    bid_answers: tuple[Answer, ...], pages: Mapping[str, tuple[str, int]], name: str, language: Language
) -> tuple[Answer, ...]:
    """Add references to the pages on which each answer's figures are printed."""

    def add_evidence(answer: Answer) -> Answer:
        anchors = dict.fromkeys(anchor for proof in answer.proofs for anchor in _anchors_of(proof))
        if answer.evidence or not answer.proofs or not pages.keys() >= anchors.keys():
            return answer
        sources = [proof.label for proof in answer.proofs if proof.is_statement]
        printed = []
        for anchor in anchors:
            title, page = pages[anchor]
            text = Text("from p. {page}: {title}") if anchor == _ITEMS_ANCHOR else Text("p. {page}: {title}")
            printed.append(text.filled(page=page, title=" ".join(title.split())))
        if printed:
            sources.append(Text("{file}, {pages}", file=name, pages=join_texts(printed)))
        return replace(answer, evidence=join_texts(sources, "; ").render(language))

    return tuple(add_evidence(answer) for answer in bid_answers)


def _anchors_of(fact: Proof) -> tuple[str, ...]:
    """Return the sections that show a fact. One without a chapter is an item, and stands in the list of items."""
    if fact.is_statement:
        return ()
    if fact.chapter:
        return (technical_data_anchor(fact.chapter),)
    has_runtime = fact.subject == "ups" and fact.amount is not None
    return (_ITEMS_ANCHOR, technical_data_anchor("running")) if has_runtime else (_ITEMS_ANCHOR,)


def _check_files(
    requirement_list: RequirementList, bid_answers: tuple[Answer, ...], filled: FilledFile, files: tuple[BidFile, ...]
) -> Iterator[Text]:
    """Yield what the bidder still has to do about the files."""
    if names := [answer.requirement.name for answer in bid_answers if _lacks_comment_column(answer, requirement_list)]:
        yield Text(
            "Requirement {name}: the buyer’s file has no column for your explanation. Submit the answer sheet too.",
            name=abbreviate_names(names),
        )
    yield from (Text("Buyer’s file, {text}", text=reason) for reason in filled.refused)
    if bid_answers and not all(sheet.is_fillable for sheet in requirement_list.sheets):
        yield Text("If the buyer requires their own form, copy the answers into it from the answer sheet.")
    yield from describe_unread_parts(requirement_list)
    if filled.recalculated:
        yield Text(
            "{n:formula in the buyer’s file depends on your entries and is|formulas in the buyer’s file depend on your "
            "entries and are} only calculated when the file is opened: open it, check the results and save it before "
            "submitting.",
            n=filled.recalculated,
        )
    yield from _check_portal_limits(files)


def _formal_tasks(offer: Offer, language: Language) -> Iterator[BidTask]:
    if not offer.vendor:
        yield BidTask("terms", Text("The bidder’s name is missing."))
    if offer.stated_validity is None:
        yield BidTask("terms", NO_BINDING_DATE)
    documents = portal_rules()["documents"]
    for name in documents.get(language.code, documents["en"]):
        yield BidTask("enclosed", Text("{name}", name=name))


def _columns_for(answer: Answer, requirement_list: RequirementList) -> Container[str]:
    """Return the fields of an answer that reach the buyer."""
    sheet = next(sheet for sheet in requirement_list.sheets if answers_on([sheet], [answer]))
    return sheet.columns if sheet.is_fillable else ANSWER_FIELDS


def _check_portal_limits(files: tuple[BidFile, ...]) -> Iterator[Text]:
    rules = portal_rules()["default"]
    for file in files:
        if len(file.name) > rules["name_length"] or not file.name.isascii():
            yield Text("{file}: the name is too long or contains special characters", file=file.name)
        if len(file.content) > rules["file_megabytes"] * MB:
            yield Text("{file}: larger than {n} MB", file=file.name, n=rules["file_megabytes"])
        if file.name.rpartition(".")[2].lower() not in rules["types"]:
            yield Text("{file}: many portals do not accept this file type", file=file.name)


def write_bid_bundle(
    bundle: BidBundle, directory: Path, language: Language, *, draft: bool = False, is_final: bool = True
) -> tuple[Path, ...]:
    """Write a bid's files to ``upload``, with a checklist next to that folder.

    A blocked bid is written to ``draft`` if a draft is requested; otherwise only its checklist is written.
    Without ``is_final``, a bid that could be submitted is a draft too.

    Raises
    ------
    SaveFault
        If a file cannot be written.
    OSError
        If a folder cannot be created.
    """
    contents = {}
    if bundle.releasable or draft:
        target = directory / ("upload" if bundle.releasable and is_final else "draft")
        contents = {target / file.name: file.content for file in bundle.files}
    if draft and bundle.proposal is not None:
        contents[directory / "draft" / bundle.proposal.name] = bundle.proposal.content
    contents |= _checklist_file(bundle, directory, language)
    # Backups of earlier files are kept outside the upload folder.
    write_reproducible(contents, directory)
    if bundle.schedule.priced is not None or bundle.schedule.tasks:
        retire_files(_superseded_files(bundle.offer, contents, directory), directory)
    return tuple(contents)


def _superseded_files(offer: Offer, written: Collection[Path], directory: Path) -> list[Path]:
    """Return this bid's files of an earlier run, such as the price sheet that the buyer's schedule now replaces."""
    folders = {path.parent for path in written} - {directory}
    found = (path for folder in folders for path in folder.glob(f"{_file_stem(offer)}_[0-9][0-9]_*"))
    return sorted(path for path in found if path not in written)


def _file_stem(offer: Offer) -> str:
    return f"{ascii_name(offer.number, 40) or 'bid'}_Rev{offer.revision}"


def _checklist_file(bundle: BidBundle, directory: Path, language: Language) -> dict[Path, bytes]:
    lines = "\r\n".join(checklist_lines(bundle, language))
    return {directory / f"{_file_label('checklist', language)}.txt": lines.encode("utf-8-sig")}


def write_sent_bid(
    project: Project,
    offer: Offer,
    bundle: BidBundle,
    path: Path,
    directory: Path,
    language: Language,
    expected_version: str | None,
) -> tuple[Project, tuple[Path, ...]]:
    """Record a bid as the project's next revision, like any offer; ``offer`` is its internal view.

    Returns the project as it was saved at ``path``, and the checklist followed by the files in ``upload``.

    Raises
    ------
    InputFault
        If the bid has blockers.
    SaveFault
        If writing fails.
    """
    if not bundle.releasable:
        raise InputFault(*bundle.blockers)
    frozen = freeze_revision(project, replace(offer, total_note=bundle.offer.total_note), language)
    # A shared folder would let one buyer get another's prices.
    names = (ascii_name(project.customer.name, 30), ascii_name(offer.number, 40), f"Rev{offer.revision}")
    directory /= "_".join(filter(None, names))
    checklist = _checklist_file(bundle, directory, language)
    write_reproducible(checklist, directory)
    contents = {file.name: file.content for file in bundle.files}
    saved, folder = write_sent_revision(frozen, contents, path, directory / "upload", expected_version)
    return saved, (*checklist, *(folder / name for name in contents))


def checklist_lines(bundle: BidBundle, language: Language) -> Iterator[str]:
    """Yield the checklist: blockers, remaining tasks, files and answers."""

    def render(text: Text) -> str:
        return text.render(language)

    offer = bundle.offer
    yield render(Text("Bid {number}, revision {revision}", number=offer.number, revision=offer.revision))
    yield render(
        Text(
            "Total over {years:year|years}, net: {total:money} {currency}",
            years=offer.years,
            total=offer.total_net,
            currency=offer.currency,
        )
    )
    yield ""
    yield render(Text("Blocks submission:"))
    yield from (f"  [!] {text.render(language)}" for text in bundle.blockers)
    if not bundle.blockers:
        yield f"  {render(Text('nothing'))}"
    yield ""
    yield render(Text("Still to do:"))
    yield from (f"  [ ] {text.render(language)}" for text in bundle.missing)
    yield ""
    yield render(Text("Files (without your own terms):"))
    for file in bundle.files:
        shown_bytes = max(len(file.content), _SMALLEST_SHOWN_BYTES)
        yield f"  {file.name}  {language.sold_size(shown_bytes)}"
    if bundle.schedule.priced is not None:
        yield ""
        yield render(Text("Price schedule:") if bundle.schedule.is_filled else Text("Price schedule, as proposed:"))
        yield from (f"  {render(line)}" for line in schedule_lines(bundle.schedule.priced))
    if bundle.answers:
        yield ""
        yield render(Text("Answers:"))
    for answer in bundle.answers:
        status = render(
            Text("{status} (manual answer)", status=describe_answer_status(answer))
            if answer.own
            else describe_answer_status(answer)
        )
        name = answer.requirement.name
        klass = REQUIREMENT_CLASS_LABELS[answer.requirement.klass].render(language)
        detail = answer.comment or answer.value
        value = "" if detail is None else detail.render(language)
        hint = (
            ""
            if answer.status is not None or answer.hint is None
            else render(Text("the design provides: {hint}", hint=answer.hint))
        )
        yield " · ".join(part for part in (f"  {name} ({klass}): {status}", value or hint, answer.evidence) if part)
