"""Licences beside an offer and as its items, also after sending."""

from contextlib import closing
from dataclasses import replace
from decimal import Decimal

import openpyxl
import pypdfium2
import pytest

from tests.support.days import DAY
from tests.support.engine.projects import group, make_project
from wizard.cli import main
from wizard.cli.summary import build_summary
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.results.licence_notes import licence_note
from wizard.model.results.promised_figures import RACK_UNITS_PATH
from wizard.model.values.text import ENGLISH
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
SIZER = bundled_sizer()
COST = 40 * (Decimal("140.46") + 3 * Decimal("35.12"))


def windows_project(**licences):
    workload = {"groups": [group(software=["windows-server"])]}
    return make_project(workload=workload, licences={"windows": "per-vm", **licences}, offer={"vendor": "Beispiel"})


def offer_of(project, sizer=SIZER):
    return make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY, size=sizer.size)


def sent(project):
    return freeze_revision(project, replace(offer_of(project), sendable=True), ENGLISH)


def test_licences_add_to_the_total_only_as_items():
    beside = offer_of(windows_project())
    billed = offer_of(windows_project(in_offer=True))
    assert billed.total_net == beside.total_net + COST
    assert [(line.position, line.quantity, line.per) for line in billed.lines if line.group == "licences"] == [
        ("04.0010", 40, "once"),
        ("04.0020", 40, "year"),
    ]
    caveat = " SQL Server is not counted."
    caveat += " The licence count is subject to confirmation, and leaves out client access licences (CALs)."
    caveat += " Licensing per VM needs Software Assurance, also for the CALs."
    per_host = beside.sized.windows_licensing.per_host_net
    assert str(licence_note(beside.sized, str)) == (
        f"Plus an estimated {COST} for Microsoft licences over 3 years. Windows Server is licensed per VM, "
        f"for {COST} in all; "
        f"per host, it would cost {per_host}.{caveat}"
    )
    assert str(licence_note(billed.sized, str)) == (
        "Microsoft licences are listed as items. Windows Server is licensed per VM; per host, it would cost an "
        f"estimated {per_host}.{caveat}"
    )
    terminal = " ".join(line.strip() for line in build_summary(beside.project, beside.assessment, ENGLISH).lines)
    assert "Plus an estimated 9,833 EUR for Microsoft licences over 3 years." in terminal
    assert f"per VM, for 9,833 EUR in all; per host, it would cost {per_host:,.0f} EUR." in terminal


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
    note = "Plus an estimated 9,833 EUR for Microsoft licences over 3 years. Windows Server is licensed per VM"
    cells = openpyxl.load_workbook(next(tmp_path.glob("*.xlsx"))).worksheets[0].iter_rows(values_only=True)
    assert any(note in " ".join(str(value).split()) for row in cells for value in row)
    with closing(pypdfium2.PdfDocument(next(tmp_path.glob("*.pdf")))) as pdf:
        first, *others = (" ".join(page.get_textpage().get_text_range().split()) for page in pdf)
    assert first.count("9,833") == 1
    assert "Windows Server is licensed per VM" in " ".join(others)


def licence_items(offer):
    return {line.part: (line.quantity, str(line.because)) for line in offer.sized.bill if line.group == "licences"}


def test_a_new_offer_for_sent_hardware_keeps_the_method_of_its_items():
    project = sent(windows_project(windows="cheapest", in_offer=True))
    assert set(licence_items(offer_of(project))) == {"windows-standard", "windows-standard-assurance"}
    dear = Sizer(SIZER.catalogue, SIZER.rulebook.with_changes({"licence.assurance_share": 1}))
    assert offer_of(windows_project(windows="cheapest"), dear).sized.windows_licensing.method == "per-host"
    again = offer_of(with_answers(project, {"title": "Again"}), dear)
    assert (again.sized.windows_licensing.method, licence_items(again)) == ("per-vm", licence_items(offer_of(project)))


@pytest.mark.parametrize("changes", [{}, {"title": "Again"}])
def test_a_revision_of_an_earlier_release_keeps_its_count_for_evenly_spread_vms(changes):
    """Two VMs need one set on each node by either count, so four VMs were sold with the items of two."""

    def project_with(count, windows):
        groups = [group(count=count, software=["windows-server"]), group(count=10 - count)]
        pins = {"topology": "hci-ceph", "nodes_per_site": 3, "cpu": "epyc-9124"}
        return make_project(
            workload={"groups": groups}, licences={"windows": windows, "in_offer": True}, preferences=pins
        )

    revision = sent(project_with(2, "per-host")).revisions[0]
    asked = project_with(4, None)
    asked = asked.model_copy(update={"offer": revision.asked.offer})
    promised = {path: value for path, value in revision.promised.items() if path != RACK_UNITS_PATH}
    earlier = revision.model_copy(update={"asked": asked, "promised": promised, "result": None})
    offer = offer_of(with_answers(asked.model_copy(update={"revisions": (earlier,)}), changes))
    assert licence_items(offer) == {"windows-standard": (24, "48 cores, licensed per host")}
    assert (offer.total_net, offer.sized.windows_licensing) == (revision.total_net, None)
    assert any("evenly spread" in str(finding.text) for finding in offer.sized.findings)
