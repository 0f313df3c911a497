"""The subscriptions in a ``pvereport``, without their secrets."""

import re

import pytest

from tests.support.renewals import BACKUP_KEY, SECRET_ID, SECRET_KEY, write_report
from wizard.cli import main
from wizard.inventory.importing import merge_existing_servers, read_inventory
from wizard.model.inputs.project import Existing
from wizard.persistence.projects import read_project


def imported(existing, *paths):
    return merge_existing_servers(existing, read_inventory(paths))


def rows(existing):
    return [(row.count, str(row.due), row.assumed) for row in existing.subscriptions]


def test_equal_keys_share_a_row_with_the_paid_sockets_and_other_nodes_get_the_earliest_date(tmp_path):
    paths = [write_report(tmp_path, 1, "2027-06-01"), write_report(tmp_path, 2), write_report(tmp_path, 3)]
    existing = imported(Existing(), *paths)
    assert rows(existing) == [(2, "2027-03-01", False), (1, "2027-03-01", True), (1, "2027-06-01", False)]
    assert {(row.product, row.level, row.sockets) for row in existing.subscriptions} == {("pve", "standard", 2)}


def test_later_reports_keep_other_nodes_and_products_and_replace_last_years_date(tmp_path):
    existing = imported(Existing(subscriptions=[BACKUP_KEY]), write_report(tmp_path, 1))
    existing = imported(existing, write_report(tmp_path, 2, "2027-06-01"))
    others = [(1, "2027-06-01", False), (1, "2027-09-15", False)]
    assert rows(existing) == [(1, "2027-03-01", False), (2, "2027-03-01", True), *others]
    existing = imported(existing, write_report(tmp_path, 1, "2028-03-01"))
    assert rows(existing)[:3] == [(1, "2027-06-01", False), (2, "2027-06-01", True), (1, "2028-03-01", False)]


@pytest.mark.parametrize("due", ["soon", "0000-00-00", "9999-01-01"])
def test_an_unreadable_date_is_named_and_the_other_rows_stay(tmp_path, due):
    inventory = read_inventory(
        [write_report(tmp_path, number, due if number == 4 else "2027-03-01") for number in range(1, 5)]
    )
    assert rows(merge_existing_servers(Existing(), inventory)) == [(3, "2027-03-01", False), (1, "None", False)]
    assert any("cannot be read for pve4" in entry.text for entry in inventory.audit)


def test_a_node_without_a_key_gives_no_row(tmp_path):
    path = write_report(tmp_path, 1)
    text = re.sub(r"checktime.*?status: active", "status: notfound", path.read_text(encoding="utf-8"), flags=re.DOTALL)
    path.write_text(text.replace("level: s", "level: ''"), encoding="utf-8")
    assert imported(Existing(), path).subscriptions == ()


@pytest.mark.slow
@pytest.mark.parametrize("part", [slice(None), slice(3, 14), slice(6, 14), slice(0, 8)], ids=str)
@pytest.mark.parametrize("suffix", [".txt", ".csv"])
def test_no_secret_reaches_a_project_or_a_message_even_from_a_part_of_a_report(tmp_path, capsys, part, suffix):
    lines = write_report(tmp_path, 1).read_text(encoding="utf-8").splitlines()
    path = tmp_path / f"part{suffix}"
    path.write_text("\n".join(lines[part]), encoding="utf-8")
    project = tmp_path / "project.rackwright"
    status = main(["import", str(path), "--out", str(project), "--json"])
    assert status == (0 if part == slice(None) else 2)
    written = "".join(capsys.readouterr())
    if status == 0:
        written += project.read_text(encoding="utf-8")
        assert None not in [row.renew for row in read_project(project).existing.subscriptions]
    assert SECRET_KEY not in written
    assert SECRET_ID not in written


@pytest.mark.parametrize(("plain", "copied"), [("\n", "  \n"), ("\n", "\r"), (": ", ":\N{NO-BREAK SPACE}")])
def test_a_report_that_was_copied_from_a_terminal_gives_the_same_keys(tmp_path, plain, copied):
    path = write_report(tmp_path, 1)
    path.write_text(path.read_text(encoding="utf-8").replace(plain, copied), encoding="utf-8", newline="")
    assert rows(imported(Existing(), path)) == [(1, "2027-03-01", False), (3, "2027-03-01", True)]


def test_reports_with_one_date_settle_it_one_by_one_but_not_by_repeating(tmp_path):
    existing = imported(Existing(), write_report(tmp_path, 1))
    again = merge_existing_servers(existing, read_inventory([write_report(tmp_path, 1)]), known_hosts={"pve1"})
    assert rows(again) == rows(existing)
    for number in (2, 3, 4, 1):
        existing = imported(existing, write_report(tmp_path, number))
    assert rows(existing) == [(4, "2027-03-01", False)]


def test_a_typed_row_that_no_node_has_stays_without_being_renewed(tmp_path):
    typed = {"level": "standard", "count": 3, "due": "2026-12-15", "renew": True}
    existing = imported(Existing(subscriptions=[typed]), *(write_report(tmp_path, number) for number in range(1, 5)))
    assert rows(existing) == [(3, "2026-12-15", False), (4, "2027-03-01", False)]
    assert existing.subscriptions[0].renew is False
