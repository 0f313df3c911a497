"""Sentences that are true in one deal, and must not be printed in another."""

import pytest
from docx import Document

from tests.support.deals import deal_of
from tests.support.documents.ordinary_deals import customer_offer
from tests.support.documents.passages import customer_files
from wizard.api import write_project
from wizard.cli import main as rackwright
from wizard.flow.offer.position_edits import replace_offer_lists
from wizard.model.inputs.offer_terms import SizedEdit
from wizard.model.inputs.project import Server
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow
HOSTS = (Server.model_validate({"name": "Host", "count": 3, "cores": 64, "memory": "1 TiB", "year": 2026}),)


def printed(deal):
    """Return the text of all of a deal's customer files."""
    files = customer_files(customer_offer(deal), ENGLISH)
    return " ".join(f"{passage.label} {passage.text}" for passages in files.values() for passage in passages)


@pytest.mark.parametrize("guests", [9, 22, 30])
def test_rented_space_does_not_limit_the_headroom_of_the_hardware(guests):
    local, hosted = (deal_of(guests, backup__offsite=offsite) for offsite in ("none", "hosted"))
    assert customer_offer(hosted).spare_growth_percent == customer_offer(local).spare_growth_percent


def test_a_tape_drive_with_its_cable_asks_for_none():
    deal = deal_of(12, backup__tape=True)
    assert "needs an external SAS cable" in printed(deal)
    drive = next(line for line in deal.offer.lines if "Quantum" in str(line.text))
    edit = SizedEdit(key=drive.key, unit_net=drive.unit_net, includes=("sas-cable",))
    assert "needs an external SAS cable" not in printed(deal.apply(replace_offer_lists(deal.project, edits=(edit,))))


def test_servers_of_one_site_are_not_said_to_suffice_for_several():
    assert "enough" in str(deal_of(12, existing__servers=HOSTS).offer.server_decision)
    assert str(deal_of(12, "branches", existing__servers=HOSTS).offer.server_decision) == "We replace your 3 servers."


def test_the_backup_is_not_unchanged_if_its_server_is_another():
    deal = deal_of(12).send().answer({"workload.groups.0.disk": 2 * 1024**4})
    changes = customer_offer(deal).revision_changes
    assert "Backup server" in [str(row.label) for row in changes.details]
    assert "Backup" not in map(str, changes.unchanged)


def test_the_backup_server_gets_the_speed_of_the_reused_servers():
    ports = HOSTS[0].model_validate({**HOSTS[0].model_dump(), "ports": [{"count": 4, "gbps": 10}]})
    offer = deal_of(4, existing__servers=(ports,), existing__keep_nodes=True).offer
    speeds = {run.gbps for run in offer.design.cabling if run.network == "backup"}
    assert (offer.design.backup.gbps, speeds) == (10, {10})


def test_nodes_on_new_switches_do_not_ask_for_two_of_the_customer():
    deal = deal_of(8, "rooms", availability__rpo_minutes=15)
    assert deal.design.networks[0].scheme == "active-backup"
    assert "Your switches" not in printed(deal)


def test_containers_are_not_counted_as_vms():
    deal = deal_of(45, workload__groups__0__kind="container")
    assert "45 VMs fit" not in printed(deal)


def test_small_print_stays_on_the_page_of_its_table_in_word(tmp_path):
    write_project(deal_of(12).project, tmp_path / "deal.rackwright")
    assert rackwright(["quote", str(tmp_path / "deal.rackwright"), "--out", str(tmp_path), "--formats", "docx"]) == 0
    tables = Document(next(tmp_path.glob("*.docx"))).tables
    capacity = next(table for table in tables if table.rows[-1].cells[0].text.startswith("Backup, "))
    assert capacity.rows[-1].cells[0].paragraphs[0].paragraph_format.keep_with_next
