"""What a bill must say, so that it can be ordered and installed as listed."""

import io
import math
import re
from pathlib import Path

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.documents.reading import pdf_pages
from tests.support.examples import EXAMPLES
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.outcome import main_site_design
from wizard.flow.quoting import order_contents
from wizard.model.inputs.project import Project
from wizard.model.results.design_names import design_headline
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow


def file_of(deal, kind, edition="bill"):
    offer = make_offer(deal.project, deal.assessment, on=DAY)
    (content,) = order_contents(offer, ENGLISH, Order(kinds=(kind,), edition=edition)).values()
    return content


def pages_of(deal, edition="bill"):
    return [" ".join(page.split()) for page in pdf_pages(file_of(deal, "pdf", edition))]


def workbook_of(deal, edition="bill"):
    return openpyxl.load_workbook(io.BytesIO(file_of(deal, "xlsx", edition)))


def office_and_shop(order):
    sites = [{"name": "Office"}, {"name": "Shop", "role": "branch", "ha": False}]
    vm = {"vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
    groups = [vm | {"count": 40, "site": "Office"}, vm | {"count": 3, "site": "Shop"}]
    data = {"format": "rackwright-project/1", "sites": sites[::order], "workload": {"groups": groups}}
    return Deal(Project.model_validate(data | {"availability": {"ha": True}}))


@pytest.mark.parametrize("order", [1, -1])
def test_the_main_cluster_need_not_be_the_first(order):
    design = office_and_shop(order).design
    assert str(design_headline(design)) == "3 nodes with Ceph, plus 1 more site"
    assert main_site_design(design).node_count == design.main_configuration.nodes == 3


def test_a_third_card_in_two_pcie_slots_says_ocp_in_every_file_of_an_earlier_draft():
    deal = Deal(read_project(Path("tests/data/releases/baed8b10/ocp-cards.rackwright")))
    nodes = deal.design.node_count
    for edition in ("bill", "offer", "request"):
        assert "1 per server in OCP 3.0 form" in " ".join(pages_of(deal, edition))
        assert b"1 per server in OCP 3.0 form" in file_of(deal, "csv", edition)
    assert f'"ocp_quantity": {nodes}'.encode() in file_of(deal, "json")
    rows = list(workbook_of(deal)["Order list"].values)
    (ocp,) = (row for row in rows if "OCP 3.0 form" in str(row[4]))
    (pcie,) = (row for row in rows if "PCIe form" in str(row[4]))
    assert ocp[3] == pcie[3]
    assert not ocp[10]
    assert b"OCP 3.0 form" not in file_of(deal_of(5), "csv")


@pytest.mark.parametrize("guests", [8, 30, 150])
def test_the_parts_begin_on_page_two_and_the_sizing_has_one_page(guests):
    pages = pages_of(deal_of(guests, backup__offsite="one-way"))
    assert "Parts and services" in pages[1]
    (sizing,) = (page for page in pages if "From raw to usable storage" in page)
    assert all(words in sizing for words in ("Sizing", "Network ports of each node", "remote management"))
    assert "What you provide" in pages[-1]
    assert "3 × 1 Gbit/s RJ45 (including 1" in pages[-1]
    assert 1 not in [len(re.findall(r"\b\d\d\.\d{4}\b", page)) for page in pages]


def test_a_crowded_first_page_keeps_the_key_facts_and_the_picture():
    deal = deal_of(150, "licences", backup__offsite="one-way", backup__tape=True, workload__growth_percent_per_year=5)
    deal.answer({"customer.name": "Imaginary Instruments Ltd"}).propose_services()
    deal.terms(vendor="Fictional Systems Ltd", address="2 Sample Road\nSampletown", tax_number="DE000000000")
    deal.answer({"offer.contact.name": "Alex Sample"})
    first, *_ = pages_of(deal)
    for words in ("150 VMs", "TiB usable", "If a node fails", "Total, gross", "with backup"):
        assert words in first


@pytest.mark.parametrize("guests", [3, 12, 40, 150])
def test_the_stated_spare_growth_is_the_most_without_a_blocker(guests):
    deal = deal_of(guests, workload__growth_percent_per_year=0)
    percent = int(re.search(r"headroom for (\d+) % more", " ".join(pages_of(deal)))[1])
    deal.answer({"configuration": deal.hardware, "workload.years": 1})
    assert not deal.answer({"workload.growth_percent_per_year": percent}).design.blockers
    assert deal.answer({"workload.growth_percent_per_year": percent + 2}).design.blockers


def test_the_cores_last_as_their_exact_need_grows():
    design = deal_of(7, workload__growth_percent_per_year=20, workload__groups__0__vcpus=2).design
    cores = max((row for row in design.runway if row.resource == "cores"), key=lambda row: row.failures)
    assert cores.months == int(12 * math.log(cores.available / 3.5, 1.2))


def test_a_stretch_clusters_bill_has_the_risk_of_a_cut_and_the_ports_of_the_line():
    bill = " ".join(pages_of(Deal(read_project(next(path for path in EXAMPLES if path.stem == "two-sites")))))
    assert "All routes between the" in bill
    assert re.search(r"Ports of your site link .*?: \d × \d+ Gbit/s", bill)


@pytest.mark.parametrize("answers", [{}, {"backup__target": "existing"}])
def test_a_bill_with_tape_says_that_its_cable_is_missing(answers):
    pages = pages_of(deal_of(12, backup__tape=True, **answers))
    assert "Each tape drive needs an external SAS cable" in pages[-1]


def test_only_lists_have_filters_and_nothing_refers_to_their_rows():
    book = workbook_of(deal_of(30), "complete")
    lists = {sheet.title for sheet in book if sheet.auto_filter.ref}
    assert {"Order list", "Cabling"} <= lists
    assert lists.isdisjoint({"Bill of materials", "Sizing", "Network", "Calculations"})
    assert not any(book[title].protection.sheet for title in lists)
    assert all(book[title].protection.sheet for title in ("Sizing", "Network", "Calculations"))
    formulas = " ".join(str(cell.value) for sheet in book for row in sheet for cell in row if cell.data_type == "f")
    assert not [title for title in lists if re.search(rf"{title}'?!", formulas)]
