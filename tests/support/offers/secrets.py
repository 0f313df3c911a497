"""A project with confidential figures, and a search for them in files."""

import io
import re
import zipfile
from decimal import Decimal
from functools import cache, lru_cache
from pathlib import Path

import openpyxl
import pikepdf
import pypdfium2

from tests.support.days import DAY
from wizard.flow.export_options import FILE_KINDS, Order
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.offer.items import position_edits
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.price_lists.price_list_import import with_prices
from wizard.sending.finalising import write_sent_offer
from wizard.sending.preparing import build_full_offer, with_additions_of

D = Decimal
PURCHASE = D("7351.19")
MARKUP = D("17.31")
MARGIN_FLOOR = D("13.37")
CATALOGUE_COST = D("611.83")
SECRET_WORDS = ("SecretDistributor", "secret-reason", "geheimer-grund", "GeheimList")


def amount_spellings(*amounts):
    """Return every format in which a file might contain the amounts."""
    spellings = set()
    for amount in amounts:
        english = f"{amount:,.2f}"
        german = english.translate(str.maketrans(",.", ".,"))
        spellings |= {f"{amount:.2f}", f"{amount:.2f}".replace(".", ","), english, german}
    return spellings


SECRETS = {*SECRET_WORDS, *amount_spellings(PURCHASE, MARKUP, MARGIN_FLOOR, CATALOGUE_COST)}


@cache
def sizer_with_secrets():
    """Return a sizer whose catalogue has a supplier and a purchase price for every part."""
    catalogue = bundled_catalogue()
    prices = {
        id: part.price.model_copy(
            update={
                "purchase_net": CATALOGUE_COST,
                "list_net": part.price.net,
                "source": "SecretDistributor GeheimList",
            }
        )
        for id, part in catalogue.parts.items()
    }
    return Sizer(with_prices(catalogue, prices, "Preise Herbst"), bundled_rulebook())


@cache
def project_with_secrets():
    project = read_project(Path("tests/data/deals/small-company-ha.json"))
    first = make_offer(project, sizer_with_secrets().size(project, DAY), on=DAY).lines[0]
    project = position_edits.change_position(
        project, first, purchase_net=PURCHASE, markup_percent=MARKUP, price_source="SecretDistributor"
    )
    project = position_edits.add_position(
        project, "Installation", quantity=D(2), purchase_net=PURCHASE, markup_percent=MARKUP, price_source="GeheimList"
    )
    project = position_edits.change_group(project, "network", markup_percent=MARKUP)
    return position_edits.change_terms(
        project,
        vendor="Haus & Co",
        margin_floor_percent=MARGIN_FLOOR,
        margin_reason="secret-reason",
        validity_reason="geheimer-grund",
    )


def extract_all_texts(name: str, content: bytes) -> list[str]:
    """Return the entire content of a file as a list of strings."""
    return list(_extract_texts(content))


@lru_cache(maxsize=32)  # Tests search the same files for several words.
def _extract_texts(content: bytes) -> tuple[str, ...]:
    texts = [content.decode("latin-1")]
    if content[:2] == b"PK":
        texts += _extract_zip_texts(content)
    elif content[:4] == b"%PDF":
        texts += _extract_pdf_texts(content)
    else:
        texts.append(content.decode("utf-8", "replace"))
    return tuple(texts)


def _extract_zip_texts(content: bytes) -> list[str]:
    texts = []
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        for info in package.infolist():
            texts += [info.filename, str(info.comment), str(info.extra), package.read(info).decode("utf-8", "replace")]
            if info.filename.endswith(".xlsx"):  # the data of a slide's chart
                texts += _extract_zip_texts(package.read(info))
    if "word/document.xml" in texts or "ppt/presentation.xml" in texts:
        return texts
    book = openpyxl.load_workbook(io.BytesIO(content), read_only=True)
    texts += [str(vars(book.properties)), *(str(name.attr_text) for name in book.defined_names.values())]
    return texts


def _extract_pdf_texts(content: bytes) -> list[str]:
    texts = []
    with pikepdf.open(io.BytesIO(content)) as file:
        for pdf_object in file.objects:
            texts.append(repr(pdf_object)[:200_000])
            if isinstance(pdf_object, pikepdf.Stream):
                try:
                    texts.append(pdf_object.read_bytes().decode("utf-8", "replace"))
                except pikepdf.PdfError:
                    texts.append(pdf_object.read_raw_bytes().decode("latin-1"))
        for name, attached in file.attachments.items():
            texts += [name, attached.get_file().read_bytes().decode("utf-8", "replace")]
    document = pypdfium2.PdfDocument(content)
    texts += [page.get_textpage().get_text_range() for page in document]
    texts.append(str(document.get_metadata_dict()))
    document.close()
    return texts


def find_secrets(texts: list[str]) -> set[str]:
    return {
        secret
        for secret in SECRETS
        for text in texts
        # Most texts contain no secret, and a substring test is much faster than the regular expression.
        if secret in text and re.search(rf"(?<!\d){re.escape(secret)}(?!\d)", text)
    }


def send(project, sizer, folder, kinds=FILE_KINDS, code="en"):
    """Send a project as the command does; return it as saved, and the content of the sent files by name."""
    assessment = sizer.size(project, DAY)
    order = Order(kinds, "complete", plain=True, columns="odoo")
    internal = make_offer(project, assessment, on=DAY, view="internal")
    internal = with_additions_of(internal, build_full_offer(project, assessment, sizer.size, on=DAY))
    folder.mkdir(exist_ok=True)
    saved, paths = write_sent_offer(project, internal, folder / "p.rackwright", folder, language(code), order)
    return saved, {path.name: path.read_bytes() for path in paths}
