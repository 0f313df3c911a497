"""The Word file says what the blocks say, and stays a file that can be edited."""

import io
from dataclasses import replace
from zipfile import ZipFile

import docx
import pytest
from PIL import Image
from reportlab.lib.utils import ImageReader

from tests.documents.offer.test_reading import example, said
from wizard.documents.blocks import Figure, Heading, Paragraph, Table, format_cell
from wizard.documents.offer.branding import BrandStyle
from wizard.documents.word import render_docx


@pytest.mark.parametrize("name", ["branch-shop", "server-check"])
def test_no_word_figure_or_drawing_is_lost(name: str) -> None:
    document = example(name, "de")
    file = docx.Document(io.BytesIO(render_docx(document)))
    found = {"", *(one.text for one in file.element.xpath("//w:p")), *file.element.xpath("//wp:docPr/@descr")}
    amounts = [
        format_cell(cell, "money", document.language)
        for block in document.blocks
        if isinstance(block, Table)
        for row in block.rows
        if row.role != "group"
        for cell, column in zip(row.cells, block.columns, strict=True)
        if column.kind == "money"
    ]
    assert amounts
    assert {*said(document), *amounts} - found == set()
    assert len(file.inline_shapes) == sum(isinstance(one, Figure) for one in document.blocks)
    headings = [one.text for one in document.blocks if isinstance(one, Heading) and not one.front_matter]
    assert [one.text for one in file.paragraphs if one.style.name.startswith("Heading")] == headings
    assert set(file.element.xpath("//w:pStyle/@w:val")) <= {one.style_id for one in file.styles}
    assert set(file.element.xpath("//w:hyperlink/@w:anchor")) <= set(file.element.xpath("//w:bookmarkStart/@w:name"))


def test_a_branding_and_any_name_are_kept_and_no_clock_is_read() -> None:
    name = "<w:p> & \x00{page}"
    document = replace(example("branch-shop"), title=name * 40, footer=name, blocks=(Paragraph(name),))
    content = render_docx(
        document, BrandStyle(logo=ImageReader(Image.new("RGB", (40, 10))), letterhead=("Musterweg 1",))
    )
    file = docx.Document(io.BytesIO(content))
    assert file.paragraphs[0].text == "<w:p> &  {page}"
    assert file.sections[0].first_page_footer.paragraphs[0].text.startswith("Musterweg 1\n<w:p> &  {page}")
    with ZipFile(io.BytesIO(content)) as packed:
        assert "word/media/image1.png" in packed.namelist()
        assert {one.date_time[0] for one in packed.infolist()} == {1980}
