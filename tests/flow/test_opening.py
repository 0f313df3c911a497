"""Opening the project embedded in the PDF of an offer."""

import zlib
from pathlib import Path

import pikepdf
import pytest

from tests.support.days import DAY
from wizard import cli
from wizard.documents.pdf.attachment import PROJECT_FILE_NAME
from wizard.flow.opening import open_project
from wizard.flow.quoting import write_quote
from wizard.flow.sizing import bundled_sizer
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.faults import FileFault
from wizard.persistence.projects import read_project
from wizard.sending.preparing import build_full_offer

SHOP = Path("tests/data/deals/branch-shop.json")


@pytest.fixture(scope="module")
def offer():
    project = change_terms(read_project(SHOP), show_budget=True)
    sizer = bundled_sizer()
    return build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY)


@pytest.fixture
def offered(offer, tmp_path):
    return write_quote(offer, tmp_path, ENGLISH)[0]


@pytest.mark.slow
def test_offer_pdf_opens_as_its_project(offer, offered):
    assert open_project(offered) == offer.project == change_terms(read_project(SHOP), show_budget=True)


@pytest.mark.slow
def test_pdf_is_recognised_regardless_of_its_extension(offer, offered):
    assert open_project(offered.rename(offered.with_suffix(".json"))) == offer.project


@pytest.mark.slow
def test_quote_command_reproduces_the_pdf_from_itself(offered, tmp_path, capfdbinary):
    options = ["--out", str(tmp_path / "again"), "--on", "2026-11-22", "--language", "en"]
    assert cli.main(["quote", str(offered), *options]) == 0
    reproduced = next((tmp_path / "again").glob("*.pdf"))
    assert reproduced.read_bytes() == offered.read_bytes()


@pytest.mark.slow
def test_a_tender_pdf_embeds_no_project(offer, tmp_path):
    path = write_quote(offer, tmp_path, ENGLISH, tender=True)[0]
    with pytest.raises(FileFault, match="is a PDF without a readable project"):
        open_project(path)
    with pikepdf.open(path) as file:
        assert "/AF" not in file.Root
        assert b"<pdfaid:part>2</pdfaid:part>" in file.Root.Metadata.read_bytes()


@pytest.mark.slow
def test_error_in_the_embedded_project_is_reported(offered):
    with pikepdf.open(offered, allow_overwriting_input=True) as file:
        file.Root.AF[0].EF.F.write(b'{"format": "rackwright-project/1", "workloads": {}}')
        file.save()
    with pytest.raises(FileFault, match="workload"):
        open_project(offered)


@pytest.mark.slow
def test_a_decompression_bomb_is_refused(offered):
    with pikepdf.open(offered, allow_overwriting_input=True) as file:
        file.Root.AF[0].EF.F.write(zlib.compress(bytes(60_000_000), 9), filter=pikepdf.Name.FlateDecode)
        file.save()
    with pytest.raises(FileFault, match="too large"):
        open_project(offered)


@pytest.mark.parametrize("content", [b"%PDF-1.7\n", b"%PDF-1.4\n%%EOF", b"%PDF-" + bytes(2000)])
def test_a_broken_pdf_is_refused(tmp_path, content):
    path = tmp_path / "broken.pdf"
    path.write_bytes(content)
    with pytest.raises(FileFault, match=r"broken\.pdf: the PDF is damaged or incomplete: download it again$"):
        open_project(path)


@pytest.mark.slow
def test_attachment_with_another_name_is_ignored(offered):
    with pikepdf.open(offered, allow_overwriting_input=True) as file:
        assert str(file.Root.AF[0].UF) == PROJECT_FILE_NAME
        file.Root.AF[0].UF = "other.json"
        file.save()
    with pytest.raises(FileFault, match=r"without a readable project$"):
        open_project(offered)
