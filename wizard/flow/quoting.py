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
    """Which document a PDF is, in whose branding, and with whose signature."""

    edition: Edition = "complete"
    brand: Brand | None = None
    certificate: Certificate | None = None
    chapters: frozenset[str] | None = None


PLAIN_PAPER = Paper()
_WEIGHTS: Mapping[FileKind, int] = {"pdf": 10, "xlsx": 5, "csv": 1, "json": 1, "docx": 5}
"""How long the files take, one beside the other."""
_NEARLY = 99
"""Percentage when all files are made and not yet in their places."""

Contents = dict[str, bytes]
"""What files hold, by their names."""


def write_order(
    offer: Offer, directory: Path, language: Language, order: Order, progress: Callable[[int], None] | None = None
) -> tuple[Path, ...]:
    """Write everything that was ordered of an offer; see :func:`write_files`.

    Raises
    ------
    FileFault
        If the branding, the certificate or the partner's own workbook cannot be used.
    InputFault
        If a customer would read what a part costs the vendor.
    SaveFault
        If a file cannot be written.
    """
    return _written(order_contents(offer, language, order, progress), directory, progress)


def order_contents(
    offer: Offer, language: Language, order: Order, progress: Callable[[int], None] | None = None, *, sent: bool = False
) -> Contents:
    """Make everything that was ordered of an offer; ``sent`` files name their revision.

    Raises
    ------
    FileFault
        If the branding, the certificate or the partner's own workbook cannot be used.
    InputFault
        If a customer would read what a part costs the vendor.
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
    """Return the PDF that is ordered, without its signature: for those who want to see it first."""
    paper = _paper(replace(order, certificate=None), offer)
    return file_content(offer, "pdf", language, tender=not order.attaches(offer.mode), paper=paper)


def brand_of(order: Order) -> Brand | None:
    """Return the branding of what is ordered: the one it names, else the one that the settings name.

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
    """Write an offer in several kinds of file.

    Files of the same names are replaced only when all new ones are complete and on the disk.

    Parameters
    ----------
    offer
        What is offered.
    directory
        Where to write; it is made if it does not exist.
    language
        Language of the documents.
    kinds
        Which files, in the order of the answer.
    progress
        Called with the percentage that is done, at every page and sheet and often between.
    tender
        Leave the project out of the PDF: it is then PDF/A-2a, which every portal takes. Otherwise it is PDF/A-3a, and
        opening it in the program opens the project.
    paper
        Which document the PDF is, and in whose branding.

    Returns
    -------
    tuple of Path
        One for each kind.

    Raises
    ------
    SaveFault
        If a file cannot be written; what was there is unchanged.
    InputFault
        If a customer would read what a part costs the vendor.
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
    """Yield for each file what turns its share into a percentage of all files."""
    whole = sum(_WEIGHTS[kind] for kind in kinds)
    before = 0
    for kind in kinds:
        yield _telling(before, _WEIGHTS[kind], whole, report)
        before += _WEIGHTS[kind]


def _telling(before: int, weight: int, whole: int, report: Callable[[int], None]) -> Tell:
    """Return what tells the percentage of all from the share of a part."""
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
    """Return what a file of one kind holds, as the customer's country writes it.

    ``tell`` is told the share that is done.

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
    """Return the language as it is written in the customer's country."""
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
    """Fill a partner's own workbook."""
    from wizard.documents.workbook.own_template import fill_template

    source = offer_source(offer, regional(offer, language))
    with naming(template):
        return fill_template(read_bytes(template), source)


def project_attachment(offer: Offer, language: Language) -> Attachment:
    """Return the project of an offer as a file to embed. The customer's offer holds the project as he may see it."""
    words = Text("The source project for this document; open it with Rackwright").render(language)
    return Attachment(PROJECT, words, project_text(packaged(offer).project).encode("utf-8"))
