"""Licences beside an offer and as its items, also after sending."""

from contextlib import closing
from dataclasses import replace
from decimal import Decimal

import openpyxl
import pypdfium2
import pytest

from tests.engine.conftest import DAY, group, make_project
from wizard.cli import main
from wizard.cli.summary import build_summary
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.licence_notes import licence_note
from wizard.model.text import ENGLISH

pytestmark = pytest.mark.slow
SIZER = bundled_sizer()
COST = 40 * (Decimal("140.46") + 3 * Decimal("35.12"))


def windows_project(**licences):
    workload = {"groups": [group(software=["windows-server"])]}
    return make_project(workload=workload, licences={"windows": "per-vm", **licences}, offer={"vendor": "Beispiel"})


def offer_of(project, sizer=SIZER):
    return make_offer(project, sizer.size(project, DAY), on=DAY, size=sizer.size)


def sent(project):
    return freeze_revision(project, replace(offer_of(project), sendable=True), ENGLISH)


def test_licences_add_to_the_total_only_as_items():
    beside, billed = offer_of(windows_project()), offer_of(windows_project(in_offer=True))
    assert billed.total_net == beside.total_net + COST
    assert [(line.position, line.quantity, line.per) for line in billed.lines if line.group == "licences"] == [
        ("11.0010", 40, "once"),
        ("11.0020", 40, "year"),
    ]
    caveat = " The licence desk confirms the count; client access licences (CALs) are extra."
    assert str(licence_note(beside.sized, str)) == f"Plus an estimated {COST} for Microsoft licences.{caveat}"
    assert str(licence_note(billed.sized, str)) == f"Microsoft licences are listed as items.{caveat}"
    terminal = " ".join(line.strip() for line in build_summary(beside.project, beside.assessment, ENGLISH).lines)
    assert "Plus an estimated 9,833 EUR for Microsoft licences." in terminal


@pytest.mark.parametrize("in_offer", [False, True])
def test_a_sent_offer_keeps_its_licence_cost_when_prices_change(in_offer):
    project = sent(windows_project(in_offer=in_offer))
    dearer = Sizer(SIZER.catalogue, SIZER.rulebook.with_changes({"windows.standard_price": 200}))
    offer = offer_of(project, dearer)
    assert (offer.sized.licence_cost_net, offer.total_net) == (COST, project.revisions[0].total_net)
    assert offer_of(windows_project(in_offer=in_offer), dearer).sized.licence_cost_net > COST


def test_an_offer_sent_without_a_licence_cost_gets_none():
    project = sent(windows_project())
    promised = {path: value for path, value in project.revisions[0].promised.items() if path != "licence_cost_net"}
    revision = project.revisions[0].model_copy(update={"promised": promised, "result": ""})
    older = project.model_copy(update={"revisions": (revision,)})
    assert licence_note(offer_of(older).sized, str) is None


def test_pdf_and_workbook_state_the_cost_beside_the_offer(tmp_path):
    path = tmp_path / "project.json"
    path.write_text(windows_project().model_dump_json(exclude_defaults=True), encoding="utf-8")
    assert main(["quote", str(path), "--out", str(tmp_path)]) == 0
    note = "Plus an estimated 9,832.80 EUR for Microsoft licences. The licence desk confirms the count"
    cells = openpyxl.load_workbook(next(tmp_path.glob("*.xlsx"))).worksheets[0].iter_rows(values_only=True)
    assert any(note in " ".join(str(value).split()) for row in cells for value in row)
    with closing(pypdfium2.PdfDocument(next(tmp_path.glob("*.pdf")))) as pdf:
        assert note.replace("9,832.80", "9,833") in " ".join(pdf[0].get_textpage().get_text_range().split())
