"""Sources of rules are links to the web, on paper and in the workbook, where the source has an address."""

from __future__ import annotations

import io

import openpyxl
import pikepdf

from tests.documents import sample
from wizard.documents.offer.source_urls import source_url
from wizard.documents.pdf import pdf
from wizard.documents.workbook import workbook
from wizard.model.text import ENGLISH
from wizard.persistence.rulebook import bundled_rulebook


def test_the_most_special_title_counts():
    guide = "https://pve.proxmox.com/pve-docs/"
    assert source_url("Proxmox VE Administration Guide, ZFS on Linux") == f"{guide}pve-admin-guide.html"
    assert (
        source_url('Proxmox VE Administration Guide, "Cluster Manager", Requirements') == f"{guide}chapter-pvecm.html"
    )
    assert source_url("Planning value; no vendor source") is None


def test_every_manual_that_a_rule_names_has_an_address():
    sources = {rule.source for rule in bundled_rulebook().values()}
    assert [one for one in sources if one.startswith("Prox") and "ocumentation" in one and not source_url(one)] == []


def test_a_source_is_a_link_on_paper_and_in_the_workbook():
    offer = sample.offer()
    with pikepdf.open(io.BytesIO(pdf(offer, ENGLISH))) as file:
        links = [link for page in file.pages for link in page.get("/Annots", [])]
        outside = {str(link.A.URI) for link in links if "/A" in link and "/URI" in link.A}
    assert outside
    assert all(one.startswith("https://") for one in outside)
    sheet = openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH)))["Rules"]
    assert {cell.hyperlink.target for row in sheet for cell in row if cell.hyperlink} == outside
