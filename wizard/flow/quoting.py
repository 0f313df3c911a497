"""Write the documents of an offer."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from wizard.documents.bill_files import bill_csv, bill_json
from wizard.documents.files import file_name
from wizard.documents.offer.branding import dress
from wizard.documents.offer.document import offer_document, offer_source
from wizard.documents.offer.editions import Edition
from wizard.documents.package import packaged
from wizard.documents.pdf.attachment import PROJECT, Attachment
from wizard.documents.pdf.document import pdf
from wizard.documents.progress import Tell
from wizard.documents.signing import Certificate, signed
from wizard.documents.workbook.document import workbook
from wizard.flow.ordering import FileKind, Order
from wizard.flow.readers import chosen, chosen_columns
from wizard.flow.results.drill import drilled_offer
from wizard.model.brand import Brand
from wizard.model.faults import naming
from wizard.model.offer import Offer
from wizard.model.text import Language, Text
from wizard.persistence.brands import own_brand, read_brand
from wizard.persistence.files import read_bytes
from wizard.persistence.languages import language as language_of
from wizard.persistence.projects import project_text
from wizard.persistence.reproducible import write_reproducible


@dataclass(frozen=True)
class Paper:
    """The edition, branding, signing certificate and chapters of a PDF."""

    edition: Edition = "complete"
    brand: Brand | None = None
    certificate: Certificate | None = None
    chapters: frozenset[str] | None = None


PLAIN_PAPER = Paper()
_WEIGHTS: Mapping[FileKind, int] = {"pdf": 10, "xlsx": 5, "csv": 1, "json": 1, "docx": 5}
"""Relative time needed to render each kind of file."""
_NEARLY = 99
"""Progress once all files are rendered but not yet written."""

Contents = dict[str, bytes]
"""File contents by file name."""


def write_order(
    offer: Offer, directory: Path, language: Language, order: Order, progress: Callable[[int], None] | None = None
) -> tuple[Path, ...]:
    """Write all files requested by ``order``; see :func:`write_files`.

    Raises
    ------
    FileFault
        If the branding, the certificate or the partner's workbook template cannot be used.
    InputFault
        If a customer would see the vendor's purchase prices.
    SaveFault
        If a file cannot be written.
    """
    return _written(order_contents(offer, language, order, progress), directory, progress)


def order_contents(
    offer: Offer, language: Language, order: Order, progress: Callable[[int], None] | None = None, *, sent: bool = False
) -> Contents:
    """Render all files requested by ``order``; with ``sent``, the file names include the revision.

    Raises
    ------
    FileFault
        If the branding, the certificate or the partner's workbook template cannot be used.
    InputFault
        If a customer would see the vendor's purchase prices.
    """
    own = None if order.template is None else _filled(offer, order.template, language)
    tender = not order.attaches(offer.mode)
    made = _contents(offer, language, order.kinds, progress, tender=tender, paper=_paper(order, offer), sent=sent)
    if own is not None:
        made[file_name(offer, "xlsx", language=language, sent=sent, own=True)] = own
    if columns := chosen_columns(order):
        name = file_name(offer, "csv", language=language, sent=sent, layout=Path(columns).stem)
        made[name] = _lines(offer, columns, language)
    return made


def order_pdf(offer: Offer, language: Language, order: Order) -> bytes:
    """Render the requested PDF unsigned, for a preview."""
    paper = _paper(replace(order, certificate=None), offer)
    return file_content(offer, "pdf", language, tender=not order.attaches(offer.mode), paper=paper)


def brand_of(order: Order) -> Brand | None:
    """Return the branding specified by the order, or else the one in the settings.

    Raises
    ------
    FileFault
        If it cannot be read.
    """
    return None if order.plain else own_brand() if order.brand is None else read_brand(order.brand)


def _paper(order: Order, offer: Offer) -> Paper:
    edition, chapters = chosen(order, offer.mode)
    brand, path = brand_of(order), order.certificate
    certificate = None if path is None else Certificate(str(path), read_bytes(path), order.passphrase)
    return Paper(edition, brand, certificate, chapters)


def write_quote(
    offer: Offer,
    directory: Path,
    language: Language,
    progress: Callable[[int], None] | None = None,
    *,
    tender: bool = False,
    paper: Paper = PLAIN_PAPER,
) -> tuple[Path, Path]:
    """Write the PDF and the workbook of an offer; see :func:`write_files`."""
    document, book = write_files(offer, directory, language, ("pdf", "xlsx"), progress, tender=tender, paper=paper)
    return document, book


def write_files(
    offer: Offer,
    directory: Path,
    language: Language,
    kinds: Sequence[FileKind],
    progress: Callable[[int], None] | None = None,
    *,
    tender: bool = False,
    paper: Paper = PLAIN_PAPER,
) -> tuple[Path, ...]:
    """Write an offer in several file formats.

    Existing files are replaced only after all new ones are completely written to disk.

    Parameters
    ----------
    offer
        The offer to write.
    directory
        Destination folder; created if it does not exist.
    language
        Language of the documents.
    kinds
        The file formats, in the order of the returned paths.
    progress
        Called with the percentage done, at least once per page and sheet.
    tender
        Do not embed the project. The PDF is then PDF/A-2a, which every portal accepts. Otherwise it is PDF/A-3a and can
        be opened in the program as a project.
    paper
        Edition and branding of the PDF.

    Returns
    -------
    tuple of Path
        One path per format.

    Raises
    ------
    SaveFault
        If a file cannot be written; existing files are unchanged.
    InputFault
        If a customer would see the vendor's purchase prices.
    """
    made = _contents(offer, language, kinds, progress, tender=tender, paper=paper)
    return _written(made, directory, progress)


def _written(contents: Contents, directory: Path, progress: Callable[[int], None] | None) -> tuple[Path, ...]:
    places = {directory / name: content for name, content in contents.items()}
    write_reproducible(places, directory)
    if progress is not None:
        progress(100)
    return tuple(places)


def _contents(
    offer: Offer,
    language: Language,
    kinds: Sequence[FileKind],
    progress: Callable[[int], None] | None,
    *,
    tender: bool,
    paper: Paper,
    sent: bool = False,
) -> Contents:
    report = progress or (lambda percent: None)
    report(0)
    made = {}
    for kind, tell in zip(kinds, _tells(kinds, report), strict=True):
        name = file_name(offer, kind, paper.edition if kind in ("pdf", "docx") else "short", language, sent=sent)
        made[name] = file_content(offer, kind, language, tender=tender, paper=paper, tell=tell)
        tell(1.0)
    return made


def _tells(kinds: Sequence[FileKind], report: Callable[[int], None]) -> Iterator[Tell]:
    """Yield a callback per file that converts its progress into an overall percentage."""
    whole = sum(_WEIGHTS[kind] for kind in kinds)
    before = 0
    for kind in kinds:
        yield _telling(before, _WEIGHTS[kind], whole, report)
        before += _WEIGHTS[kind]


def _telling(before: int, weight: int, whole: int, report: Callable[[int], None]) -> Tell:
    """Return a callback that reports one file's completed fraction as an overall percentage."""
    return lambda share: report(int((before + share * weight) * _NEARLY / whole))


def file_content(
    offer: Offer,
    kind: FileKind,
    language: Language,
    *,
    tender: bool = False,
    paper: Paper = PLAIN_PAPER,
    tell: Tell | None = None,
) -> bytes:
    """Render one file, using the number and date formats of the customer's country.

    ``tell`` is called with the completed fraction.

    Raises
    ------
    FileFault
        If the branding cannot be used.
    """
    if kind not in ("csv", "json"):
        offer = drilled_offer(offer)
    match kind:
        case "pdf":
            return _document(offer, regional(offer, language), paper, tender=tender, tell=tell)
        case "xlsx":
            return workbook(offer, regional(offer, language), tell)
        case "csv":
            return bill_csv(offer, language)
        case "json":
            return bill_json(offer, language)
        case "docx":
            return _word(offer, regional(offer, language), paper)


def regional(offer: Offer, speech: Language) -> Language:
    """Return the regional variant of a language for the customer's country."""
    return language_of(speech.code, offer.project.customer.country or "")


def _document(offer: Offer, speech: Language, paper: Paper, *, tender: bool, tell: Tell | None) -> bytes:
    attachment = None if tender else project_attachment(offer, speech)
    content = pdf(offer, speech, attachment, paper.edition, paper.brand, tell, paper.chapters)
    return content if paper.certificate is None else signed(content, paper.certificate)


def _word(offer: Offer, speech: Language, paper: Paper) -> bytes:
    from wizard.documents.word.document import document_word

    dressed = dress(paper.brand)
    document = offer_document(offer, speech, dressed.look.measure, paper.edition, paper.brand, paper.chapters)
    return document_word(document, dressed)


def _lines(offer: Offer, columns: str, language: Language) -> bytes:
    from wizard.documents.line_layouts import bundled_layouts, lines_csv

    path = bundled_layouts().get(columns, Path(columns))
    with naming(path):
        return lines_csv(offer, language, read_bytes(path))


def _filled(offer: Offer, template: Path, language: Language) -> bytes:
    """Fill a partner's workbook template."""
    from wizard.documents.workbook.own_template import fill_template

    source = offer_source(offer, regional(offer, language))
    with naming(template):
        return fill_template(read_bytes(template), source)


def project_attachment(offer: Offer, language: Language) -> Attachment:
    """Return the offer's project as a PDF attachment; a customer's offer holds only the customer view of it."""
    words = Text("The source project for this document; open it with Rackwright").render(language)
    return Attachment(PROJECT, words, project_text(packaged(offer).project).encode("utf-8"))
