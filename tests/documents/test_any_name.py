"""The PDF and the workbook are generated and readable for any customer name."""

import io

import openpyxl
import pikepdf
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.documents import sample
from wizard.documents.pdf.document import pdf
from wizard.documents.workbook.document import workbook
from wizard.model.values.text import ENGLISH

_CHARACTERS = st.one_of(
    st.characters(exclude_categories=["Cs"]),
    st.characters(min_codepoint=0x590, max_codepoint=0x77F),
    st.characters(min_codepoint=0x2000, max_codepoint=0x206F),
    st.characters(min_codepoint=0x1F300, max_codepoint=0x1FAFF),
)


@pytest.mark.slow
@settings(max_examples=12, deadline=None)
@given(st.text(_CHARACTERS, min_size=1, max_size=300))
def test_any_name_produces_readable_documents(name: str) -> None:
    offer = sample.offer(name, groups=2)
    with pikepdf.open(io.BytesIO(pdf(offer, ENGLISH, edition="complete"))) as file:
        assert file.open_metadata()["pdfaid:part"] == "2"
    assert openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH))).sheetnames[0] == "Summary"
