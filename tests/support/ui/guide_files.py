"""Write the pictures and the sample documents of the manual and the README."""

from __future__ import annotations

import tempfile
from pathlib import Path
from typing import Final

import pypdfium2
from PIL import Image, ImageOps
from PIL.PngImagePlugin import PngInfo
from PySide6.QtGui import QImage, QPixmap
from PySide6.QtWidgets import QApplication

from tests.support import tutorial
from tests.support.deals import Deal
from tests.support.documents import sample
from tests.support.documents.reading import pdf_pages
from tests.support.ui.guide_pictures import GUIDE_PICTURES_FOLDER, guide_pictures
from wizard.assets import AssetKind, asset_folder
from wizard.flow.quoting import Paper, file_content
from wizard.flow.sizing import bundled_sizer
from wizard.persistence.languages import language
from wizard.self_assessment.result import with_self_assessment
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision
from wizard.ui.theme import Theme

SAMPLES_FOLDER: Final = asset_folder(AssetKind.MANUAL) / "samples"
_FOOTER_HEIGHT = 52
_TOP_BAND_HEIGHT = 12


def render_pictures(qapp: QApplication, theme: Theme) -> None:
    """Write all pictures, with their visible text as PNG metadata."""
    for code in ("en", "de"):
        for picture in guide_pictures(qapp, theme, code):
            path = GUIDE_PICTURES_FOLDER / f"{picture.name}-{code}.png"
            _save_png(picture.widget.grab(picture.area), path, picture.words)
    for code in ("en", "de"):
        _save_documents(code)


def _save_documents(code: str) -> None:
    """Write the pages of the manual's offer and bill and, in English, the README's sample documents."""
    locale = language(code)
    with tempfile.TemporaryDirectory() as folder:
        sizer = bundled_sizer(tutorial.load_prices(Path(folder)))
    project = tutorial.completed(tutorial.with_further_answers(tutorial.after_today(locale), sizer), sizer, locale)
    assessment = sizer.size(project, sample.DAY)
    draft = build_full_offer(project, assessment, sizer.size, on=sample.DAY, view="internal")
    sent = freeze_revision(project, draft, locale)
    offer = build_full_offer(sent, sizer.size(sent, sample.DAY), sizer.size, on=sample.DAY)
    content = file_content(offer, "pdf", locale, paper=Paper(edition="offer"))
    deal = Deal(tutorial.typed_deal(locale))
    typed = build_full_offer(deal.project, deal.complete, deal.sizer.size, on=sample.DAY)
    bill = file_content(typed, "pdf", locale, paper=Paper(edition="bill"))
    _save_page(content, 0, f"page-1-{code}.png")
    _save_page(bill, 0, f"bill-{code}.png")
    if code == "en":
        sizing = next(index for index, text in enumerate(pdf_pages(bill)) if "From raw to usable storage" in text)
        _save_page(bill, sizing, "bill-sizing-en.png")
        for edition, kind in (
            ("bill", "pdf"),
            ("bill", "xlsx"),
            ("offer", "pdf"),
            ("annex", "pdf"),
            ("slides", "pptx"),
        ):
            sample_file = file_content(typed, kind, locale, paper=Paper(edition=edition))
            (SAMPLES_FOLDER / f"{edition}.{kind}").write_bytes(sample_file)
        _save_report()


def _save_report() -> None:
    deal = Deal(tutorial.self_assessment(language("en")))
    offer = build_full_offer(deal.project, deal.complete, deal.sizer.size, on=sample.DAY)
    offer = with_self_assessment(offer, deal.project, deal.complete, deal.sizer.size)
    content = file_content(offer, "pdf", language("en"), paper=Paper(edition="self-assessment"))
    (SAMPLES_FOLDER / "self-assessment.pdf").write_bytes(content)


def _save_page(content: bytes, index: int, name: str) -> None:
    """Save a page without its footer and its empty space."""
    document = pypdfium2.PdfDocument(content)
    page = document[index].render(scale=1.3, crop=(0, _FOOTER_HEIGHT, 0, _TOP_BAND_HEIGHT)).to_pil().convert("RGB")
    document.close()
    cropped = ImageOps.expand(page.crop(ImageOps.invert(page).getbbox()), border=20, fill="white")
    _with_palette(cropped).save(GUIDE_PICTURES_FOLDER / name, optimize=True)


def _save_png(pixmap: QPixmap, path: Path, text: str) -> None:
    image = pixmap.toImage().convertToFormat(QImage.Format.Format_RGB888)
    size = image.width(), image.height()
    picture = Image.frombuffer("RGB", size, bytes(image.constBits()), "raw", "RGB", image.bytesPerLine(), 1)
    metadata = PngInfo()
    metadata.add_itxt("words", text)
    _with_palette(picture).save(path, optimize=True, pnginfo=metadata)


def _with_palette(picture: Image.Image) -> Image.Image:
    """Return a picture with 256 colours, for a small file. The default method turns a small red or amber mark grey."""
    return picture.quantize(method=Image.Quantize.MAXCOVERAGE)
