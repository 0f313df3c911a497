"""The failures in offer, workbook and bid."""

from __future__ import annotations

from pathlib import Path

import pypdfium2
import pytest

from tests.documents.helpers import cells, pdf_text
from tests.documents.offer.signed import LETTERHEAD
from tests.documents.office import recalculated
from tests.documents.test_examples import DAY, EXAMPLES
from wizard.documents.offer.failure_table import WORK_CONTINUES, failure_scenarios
from wizard.documents.pdf.document import pdf
from wizard.documents.workbook.document import workbook
from wizard.flow.offers import make_offer
from wizard.flow.results.drill import offer_with_drill_results
from wizard.flow.sizing import bundled_sizer
from wizard.flow.tender.bundle import build_bid_bundle
from wizard.model.offer import Offer
from wizard.model.text import ENGLISH
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project

NEW = {path.stem: path for path in EXAMPLES if path.stem != "server-check"}


def played(name: str) -> Offer:
    project = read_project(NEW[name])
    return offer_with_drill_results(make_offer(project, bundled_sizer().size(project, DAY), on=DAY))


@pytest.mark.parametrize("name", NEW)
def test_page_one_says_what_the_matrix_says(name: str) -> None:
    offer = played(name)
    for what, events in (("drive", "A drive"), ("node", "A server"), ("site", ("Fire", "A whole site"))):
        told = {one.outcome == WORK_CONTINUES for one in failure_scenarios(offer) if str(one.event).startswith(events)}
        assert told == {one.state != "stops" for one in offer.design.failures if one.what == what}, what


@pytest.mark.parametrize("name", ["two-sites", "fleet"])
def test_the_matrix_stands_on_one_page(name: str) -> None:
    content = pdf(played(name), language("de"), None, "short", LETTERHEAD, None, frozenset(["drill"]))
    pages = [page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(content)]
    assert ["wenn etwas ausfällt?" in page for page in pages if "Was zu tun ist" in page] == [True]


def test_the_table_names_what_an_administrator_has_to_do() -> None:
    offer = played("two-sites")
    said = " ".join(pdf_text(pdf(offer, ENGLISH, None, "short", LETTERHEAD, None, frozenset(["drill"]))).split())
    assert "Needs an administrator" in said
    assert "Corosync" in said[said.index("Needs an administrator") : said.index("Down until repaired")]
    sheet = cells(workbook(offer, ENGLISH))["Failures"]
    assert any(str(one).startswith("If Corosync and Ceph choose different sites") for one in sheet.values())


def test_the_workbook_has_each_failure_and_live_minutes(tmp_path: Path) -> None:
    offer = played("small-company-ha")
    content = workbook(offer, ENGLISH)
    sheets = cells(content, values=False)
    assert {str(one.text) for one in offer.design.failures} <= set(sheets["Failures"].values())
    assert str(sheets["Downtime per year"]["B4"]).startswith("='Calculations'!")
    assert cells(recalculated(content, tmp_path))["Downtime per year"] == pytest.approx(
        cells(content)["Downtime per year"], abs=1e-6
    )


def test_a_bid_cites_the_matrix_and_names_nothing_else(tmp_path: Path) -> None:
    asked = tmp_path / "list.csv"
    asked.write_text("No.;Requirement;Answer\n1;The failure of a drive must be tolerated.;\n", encoding="utf-8")
    bundle = build_bid_bundle(read_project(NEW["small-company-ha"]), asked, bundled_sizer().size, DAY, ENGLISH)
    assert "What happens when something fails?" in bundle.answers[0].evidence
    said = pdf_text(bundle.files[0].content) + str(cells(bundle.files[1].content))
    for words in ("Reasons for choosing", "ext expansion", "Hyper-converged", "minutes per year"):
        assert words not in said, said[said.index(words) - 100 :][:200]
