"""The chapter “Scope of work”: the services with their texts, and the VMs with their fate."""

from __future__ import annotations

import io
from dataclasses import replace
from decimal import Decimal

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of, deal_with_partial_standby, vm_groups
from wizard.documents.blocks import Paragraph, Table
from wizard.documents.offer.commercial.work_scope import work_scope_chapter
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.editions import DEFAULT_CHAPTERS, WORK_SCOPE_CHAPTERS
from wizard.flow.document_defaults import resolve_edition, save_edition
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.offer_terms import Particulars, StandardServiceText
from wizard.model.inputs.project import Project
from wizard.model.sales.vm_counts import vm_counts
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import add_position, add_service, change_position
from wizard.offer.scope.service_scope import sold_services
from wizard.persistence.brands import read_brand, replace_brand
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text
from wizard.sending.copies import copy_for_new_customer
from wizard.sending.pseudonyms import pseudonymise_project
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
OWN_TEXT = "We migrate your VMs at the weekend."


def blocks_of(offer, code="en", chapters=None):
    source = offer_source(offer, language(code), edition="offer")
    return list(work_scope_chapter(replace(source, chapters=chapters)))


def rows_of(offer, code="en"):
    return [row for block in blocks_of(offer, code) if isinstance(block, Table) for row in block.rows]


def service_of(deal, key):
    return next(service for service in sold_services(deal.offer) if service.key == key)


def write_text(deal, key, text=OWN_TEXT):
    service = service_of(deal, key)
    return deal.apply(change_position(deal.project, service.line, we_do=service.written_now(text)))


def deal_with(groups):
    return Deal(Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": groups}}))


def test_vms_are_grouped_by_fate_and_migrated_only_if_that_is_sold():
    web, test, old = vm_groups((4, 2, 8, 100), (2, 2, 4, 50), (1, 8, 32, 400))
    singles = [{**web, "name": name, "count": 1} for name in ("dc2", "DC1")]
    deal = deal_with([web, {**test, "backup": False}, {**old, "disks_only": True}, *singles])
    assert [row.cells for row in rows_of(deal.offer)] == [
        ("Disks only: these VMs stay powered off", "", 1, None, None, 400),
        ("Group 3", "", 1, None, None, 400),
        ("Planned", "", 8, 16, 56, 700),
        ("DC1, dc2", "", 2, 2, 8, 100),
        ("Group 1", "", 4, 2, 8, 100),
        ("Group 2", "No backup", 2, 2, 4, 50),
    ]
    assert vm_counts(deal.offer) == vm_counts(replace(deal.offer, work_scope=None)) == (8, 1, 0)
    rows = {row.cells[0]: row for row in rows_of(deal.propose_services().offer)}
    assert "Migrated" in rows
    assert rows["VM migration"].second_note == "8 VMs, and the disks of 1 more"


@pytest.mark.parametrize("site_rpo_minutes", [15, 180])
def test_the_vms_with_failover_are_those_that_the_standby_site_is_sized_for(site_rpo_minutes):
    deal = deal_with_partial_standby()
    (till,) = vm_groups((2, 2, 4, 50))
    answers = {
        "sites": [*deal.project.sites, {"name": "Shop", "role": "branch", "count": 3}],
        "workload.groups": [*deal.project.workload.groups, {**till, "site": "Shop"}, {**till, "site": "Fulda"}],
        "availability.site_rpo_minutes": site_rpo_minutes,
    }
    sections = deal.answer(answers).offer.work_scope.vm_sections
    covered = sum(section.count for section in sections if "with failover" in section.title.render(ENGLISH))
    assert (covered, vm_counts(deal.offer).running) == (deal.design.standby.guests, 34)


def test_a_long_list_moves_to_the_workbook_where_names_stay_text():
    groups = vm_groups(*((1, 1, 2, 10 + number) for number in range(61)))
    groups[0]["name"] = "=1+1"
    offer = deal_with(groups).offer
    assert [row.cells[:3] for row in rows_of(offer)] == [("Planned", "", 61)]
    _, workbook = order_contents(offer, ENGLISH, Order(("docx",), "offer", plain=True)).values()
    cells = list(openpyxl.load_workbook(io.BytesIO(workbook))["VMs"]["A"])[5:]
    assert (len(cells), cells[0].value, cells[0].data_type) == (61, "=1+1", "s")


def test_an_edited_text_lapses_with_its_days_contents_or_language():
    deal = write_text(deal_of(12, offer__vendor="Example IT").propose_services(), "migration")
    written = deal.project

    def is_printed(code="en"):
        return any(OWN_TEXT in row.cells for row in rows_of(deal.offer, code))

    assert (is_printed(), is_printed("de"), deal.offer.sendable) == (True, False, True)
    with pytest.raises(InputFault, match="another language"):
        freeze_revision(deal.project, deal.offer, language("de"))
    for copy in (copy_for_new_customer(written, ENGLISH), pseudonymise_project(written)[0]):
        assert OWN_TEXT not in project_text(copy)

    deal.apply(change_position(written, service_of(deal, "migration").line, quantity=Decimal(20)))
    assert (is_printed(), deal.offer.sendable) == (False, False)
    write_text(deal, "migration")
    assert (is_printed(), deal.offer.sendable) == (True, True)
    deal.answer({"workload.groups": vm_groups((13, 2, 8, 100))})
    with pytest.raises(InputFault, match="VM migration, “What we do”"):
        freeze_revision(deal.project, deal.offer, ENGLISH)
    write_text(deal, "migration").send()
    assert (deal.offer.draft, is_printed()) == (False, True)


def test_custom_items_are_listed_and_a_long_text_is_complete():
    deal = deal_of(6)
    project = add_service(deal.project, "training", language("de"), unit_net=Decimal(900))
    deal.apply(add_position(project, "Freight", group="other", unit_net=Decimal(90)))
    (training,) = deal.offer.work_scope.services
    assert "not a certified" in training.we_do.wording("en").render(ENGLISH)
    text = "We carry it upstairs. " * 80 + "\nWe take the boxes away."
    (table, _) = (block for block in blocks_of(write_text(deal, None, text).offer) if isinstance(block, Table))
    assert " ".join(row.cells[1] for row in table.rows[1:]).split() == text.split()


def test_the_branding_supplies_terms_and_texts_in_their_language_only(tmp_path):
    saved = StandardServiceText(service="migration", part="we_do", text=OWN_TEXT)
    details = Particulars(service_terms="We work from 9 to 5.", service_texts=(saved,))
    replace_brand(Brand(name="Example IT").with_particulars(details, "en"), tmp_path / "brand", "")
    brand = read_brand(tmp_path / "brand")
    assert brand.particulars("de") == Particulars(vendor="Example IT")
    deal = deal_of(6).propose_services()
    offer = make_offer(deal.project, deal.assessment, on=DAY, usual=brand.particulars("en"))
    assert Paragraph("We work from 9 to 5.") in blocks_of(offer)
    assert any(OWN_TEXT in row.cells for row in rows_of(offer))


def test_a_bid_has_the_chapter_only_on_request_and_an_earlier_revision_has_none():
    deal = deal_of(6, offer__vendor="Example IT")
    bid = replace(deal.offer, mode="tender")
    assert not blocks_of(bid)
    assert blocks_of(bid, chapters=WORK_SCOPE_CHAPTERS)
    assert WORK_SCOPE_CHAPTERS.isdisjoint(resolve_edition(Order(), "tender")[1])
    earlier = freeze_revision(deal.project, replace(deal.offer, work_scope=None), ENGLISH)
    offer = make_offer(earlier, deal.assessment, on=DAY)
    assert (offer.draft, blocks_of(offer)) == (False, [])


def test_a_saved_choice_omits_the_table():
    without_table = DEFAULT_CHAPTERS["offer"] - {"vms"}
    save_edition("offer", without_table)
    assert resolve_edition(Order(), "binding")[1] == without_table
