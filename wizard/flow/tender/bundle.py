"""Write a tender bid: offer, price sheet and the buyer's answered list, with portal-safe file names.

Nothing is released while an exclusion criterion is open or the offer has blockers. The bidder's own terms are left out,
because they would make the bid deviate from the tender.
"""

from __future__ import annotations

import tomllib
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, partial
from pathlib import Path
from typing import Any

from wizard.assets import Assets, folder
from wizard.documents.blocks import Document
from wizard.documents.buyers.file import Filled
from wizard.documents.files import ascii_name
from wizard.documents.offer.branding import dress
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.drill import DRILL
from wizard.documents.offer.technical_data import proof_anchor
from wizard.documents.pdf.document import document_pdf
from wizard.documents.pdf.places import chapter_pages
from wizard.documents.workbook.document import workbook
from wizard.flow.export.preparing import whole_offer
from wizard.flow.offer.positions import change_terms
from wizard.flow.offer.remarks import by_reason
from wizard.flow.quoting import regional
from wizard.flow.results.drill import drilled_offer
from wizard.flow.tender.answers import CLASSES, answers, blocking, status_words
from wizard.flow.tender.sheet import fill_list
from wizard.importers.tender.read import read_requirements
from wizard.model.assessment import Assessment
from wizard.model.brand import Brand
from wizard.model.commercial import UNSAID
from wizard.model.names import joined
from wizard.model.offer import Offer
from wizard.model.project import Project
from wizard.model.tender import Answer, RequirementList
from wizard.model.text import Language, Text
from wizard.model.units import MB
from wizard.persistence.reproducible import write_reproducible
from wizard.process import Run, here


@dataclass(frozen=True, slots=True)
class BundleFile:
    """One file of a bid."""

    name: str
    content: bytes


@dataclass(frozen=True, slots=True)
class Bundle:
    """A bid: its files, answers, blockers and remaining tasks."""

    offer: Offer
    answers: tuple[Answer, ...]
    files: tuple[BundleFile, ...]
    blockers: tuple[Text, ...]
    missing: tuple[Text, ...]

    @property
    def releasable(self) -> bool:
        """Whether the bid can be submitted."""
        return not self.blockers


@cache
def portal_rules() -> Mapping[str, Any]:
    """Return the portals' upload limits and the documents that buyers usually require with a bid."""
    return tomllib.loads((folder(Assets.TEMPLATES) / "offer" / "portals.toml").read_text(encoding="utf-8"))


def make_bundle(
    project: Project,
    requirements: Path,
    size: Callable[[Project, date], Assessment],
    on: date,
    language: Language,
    columns: Mapping[str, str] | None = None,
    progress: Callable[[int], None] = lambda percent: None,
    brand: Brand | None = None,
    run: Run = here,
) -> Bundle:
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

    Raises
    ------
    FileFault
        If the branding cannot be used.
    FileFault
        If the list cannot be read.
    InputFault
        If there is no design to offer, or the buyer's file cannot be filled.
    """
    listed = read_requirements(requirements, columns)
    progress(10)
    bid = change_terms(project, mode="tender")
    offer = whole_offer(
        bid, size(bid, on), size, on=on, usual=UNSAID if brand is None else brand.particulars(language.code)
    )
    progress(40)
    return run(partial(_documents, offer, bid, requirements, listed, language, brand), progress)


def _documents(
    offer: Offer,
    bid: Project,
    requirements: Path,
    listed: RequirementList,
    language: Language,
    brand: Brand | None,
    progress: Callable[[int], None],
) -> Bundle:
    """Render the files of a bid."""
    offer, speech = drilled_offer(offer), regional(offer, language)
    document, content = _branded(offer, speech, brand, lambda share: progress(40 + round(40 * share)))
    stem = f"{ascii_name(offer.number, 40) or 'bid'}_Rev{offer.revision}"
    pdf_name = f"{stem}_01_{_file_word('offer', language)}.pdf"
    found = _with_evidence(answers(listed, offer, bid), chapter_pages(document, content), pdf_name, language)
    progress(80)
    filled = fill_list(requirements, listed, found, language)
    progress(90)
    files = (
        BundleFile(pdf_name, content),
        BundleFile(
            f"{stem}_02_{_file_word('prices', language)}.xlsx",
            workbook(offer, speech, lambda share: progress(90 + round(5 * share))),
        ),
        BundleFile(_buyer_name(stem, requirements, language), filled.content),
    )
    against = by_reason(remark for remark in offer.remarks if remark.level == "blocker")
    blockers = (*against, *blocking(found), *other_sheets(listed))
    missing = tuple(_missing(offer, listed, found, filled, files, language))
    return Bundle(offer, found, files, blockers, missing)


def other_sheets(listed: RequirementList) -> Iterator[Text]:
    """Yield a blocker for each other sheet whose unanswered requirements could exclude the bid."""
    for other in listed.others:
        if any(one.klass in ("exclusion", "unknown") for one in other.requirements):
            yield Text(
                "Not answered with this list: {n:requirement|requirements} on sheet {sheet}",
                sheet=other.sheet,
                n=len(other.requirements),
            )


def _branded(
    offer: Offer, speech: Language, brand: Brand | None, tell: Callable[[float], None]
) -> tuple[Document, bytes]:
    """Return the offer's document and its PDF."""
    dressed = dress(brand)
    document = offer_document(offer, speech, dressed.look.measure, brand=brand)
    return document, document_pdf(document, dressed=dressed, tell=tell)


def _file_word(kind: str, language: Language) -> str:
    words = {
        "offer": Text("Offer"),
        "prices": Text("Price sheet"),
        "checklist": Text("checklist"),
        "list": Text("list"),
    }
    return ascii_name(words[kind].render(language), 30)


def _buyer_name(stem: str, requirements: Path, language: Language) -> str:
    longest = int(portal_rules()["default"]["name_length"])
    suffix = requirements.suffix.lower()
    own = ascii_name(requirements.stem, longest - len(stem) - 4 - len(suffix))
    return f"{stem}_03_{own or _file_word('list', language)}{suffix}"


def _with_evidence(
    found: tuple[Answer, ...], pages: Mapping[str, tuple[str, int]], name: str, language: Language
) -> tuple[Answer, ...]:
    """Add references to the pages on which each answer's figures are printed."""

    def proven(one: Answer) -> Answer:
        places = dict.fromkeys(proof_anchor(proof.chapter) for proof in one.proofs)
        if one.evidence or not places or not pages.keys() >= places.keys():
            return one
        if proof_anchor("failure") in places and DRILL in pages:
            places[DRILL] = None
        printed = (
            Text("p. {page}: {title}", page=page, title=" ".join(title.split()))
            for title, page in (pages[place] for place in places)
        )
        return replace(one, evidence=Text("{file}, {pages}", file=name, pages=joined(printed)).render(language))

    return tuple(proven(one) for one in found)


def _missing(
    offer: Offer,
    listed: RequirementList,
    found: tuple[Answer, ...],
    filled: Filled,
    files: tuple[BundleFile, ...],
    language: Language,
) -> Iterator[Text]:
    """Yield the tasks that the bidder still has to complete."""
    for one in found:
        lacking = one.status in ("not", "partly") or (one.status is None and "answer" not in one.kept)
        if lacking and one.requirement.klass in ("evaluated", "unknown"):
            name = one.requirement.id or str(one.requirement.row)
            yield Text("Requirement {name}: {status}", name=name, status=status_words(one))
    yield from (Text("Buyer’s file, {text}", text=reason) for reason in filled.refused)
    if filled.recalculated:
        yield Text(
            "{n:formula in the buyer’s file depends on the answers and is|formulas in the buyer’s file depend on the "
            "answers and are} only calculated when the file is opened: open it, check the results and save it before "
            "submitting.",
            n=filled.recalculated,
        )
    if not offer.vendor:
        yield Text("The bidder’s name is missing.")
    if offer.project.offer.binding_until is None:
        yield Text("The bid validity date is missing.")
    yield from _against_rules(files)
    documents = portal_rules()["documents"]
    for name in documents.get(language.code, documents["en"]):
        yield Text("To enclose: {name}", name=name)


def _against_rules(files: tuple[BundleFile, ...]) -> Iterator[Text]:
    rules = portal_rules()["default"]
    for file in files:
        if len(file.name) > rules["name_length"] or not file.name.isascii():
            yield Text("{file}: the name is too long or contains special characters", file=file.name)
        if len(file.content) > rules["file_megabytes"] * MB:
            yield Text("{file}: larger than {n} MB", file=file.name, n=rules["file_megabytes"])
        if file.name.rpartition(".")[2].lower() not in rules["types"]:
            yield Text("{file}: many portals do not accept this file type", file=file.name)


def write_bundle(bundle: Bundle, directory: Path, language: Language, *, draft: bool = False) -> tuple[Path, ...]:
    """Write a bid's files to ``upload``, with a checklist next to that folder.

    A blocked bid is written to ``draft`` if a draft is requested; otherwise only its checklist is written.

    Raises
    ------
    SaveFault
        If a file cannot be written.
    OSError
        If a folder cannot be created.
    """
    contents = {}
    if bundle.releasable or draft:
        place = directory / ("upload" if bundle.releasable else "draft")
        contents = {place / file.name: file.content for file in bundle.files}
    checklist = directory / f"{_file_word('checklist', language)}.txt"
    lines = "\r\n".join(checklist_lines(bundle, language))
    contents[checklist] = lines.encode("utf-8-sig")
    # Backups of earlier files are kept outside the upload folder.
    write_reproducible(contents, directory)
    return tuple(contents)


def checklist_lines(bundle: Bundle, language: Language) -> Iterator[str]:
    """Yield the checklist: blockers, remaining tasks, files and answers."""

    def say(text: Text) -> str:
        return text.render(language)

    offer = bundle.offer
    yield say(Text("Bid {number}, revision {revision}", number=offer.number, revision=offer.revision))
    yield say(
        Text(
            "Total over {years:year|years}, net: {total:money} {currency}",
            years=offer.years,
            total=offer.total_net,
            currency=offer.currency,
        )
    )
    yield ""
    yield say(Text("Blocks submission:"))
    yield from (f"  [!] {text.render(language)}" for text in bundle.blockers)
    if not bundle.blockers:
        yield f"  {say(Text('nothing'))}"
    yield ""
    yield say(Text("Still to do:"))
    yield from (f"  [ ] {text.render(language)}" for text in bundle.missing)
    yield ""
    yield say(Text("Files (without your own terms):"))
    yield from (f"  {file.name}  {language.sold_size(len(file.content))}" for file in bundle.files)
    yield ""
    yield say(Text("Answers:"))
    for one in bundle.answers:
        status = say(Text("{status} (manual answer)", status=status_words(one)) if one.own else status_words(one))
        name, klass = one.requirement.id or str(one.requirement.row), CLASSES[one.requirement.klass].render(language)
        told = one.comment or one.value
        value = "" if told is None else told.render(language)
        near = (
            ""
            if one.status is not None or one.hint is None
            else say(Text("the design provides: {hint}", hint=one.hint))
        )
        yield " · ".join(part for part in (f"  {name} ({klass}): {status}", value or near, one.evidence) if part)
