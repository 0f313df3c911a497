"""Sizing as used takes no memory from a database, and a revision that did so keeps its sizes."""

from datetime import date
from pathlib import Path

import pytest

from tests.support.inventory import books
from wizard import cli
from wizard.cli.summary import describe_quoted_total
from wizard.engine.requirements.defaults import resolve_answers
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.offer.checks.sent_sizes import describe_sent_sizes
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.projects import read_project, write_project
from wizard.sending.revisions import freeze_revision

SENT_PATH = Path(__file__).parent / "data" / "releases" / "ca9aae99" / "sent-as-used.rackwright"
SENT = read_project(SENT_PATH)
DRAFT = SENT.model_copy(update={"revisions": ()})
DAY = date(2027, 1, 5)
SIZER = bundled_sizer()
WARNING = "only 156 GiB instead of 384 GiB"


def planned_gib(project):
    """Return the memory of an SQL Server that uses 40 of 128 GiB, and of another VM that uses 12 of 16 GiB."""
    database, _, other = resolve_answers(project, SIZER.rulebook).groups
    return round(database.memory / GIB, 1), round(other.memory / GIB, 1)


def moved_total_warnings(project):
    findings = SIZER.size(project, DAY, depth="offered").chosen.findings
    return [finding for finding in findings if finding.key == "default.reserve_percent/databases"]


def handover_of(project, folder):
    """Return the list of VMs, and the text of the other files."""
    write_project(project, folder / "deal.rackwright")
    assert cli.main(["handover", str(folder / "deal.rackwright"), "--out", str(folder), "--language", "en"]) == 0
    return next(folder.rglob("guests.csv")).read_text("utf-8"), (folder / "runbook.md").read_text("utf-8")


def test_a_file_without_the_field_spares_only_databases():
    assert DRAFT.workload.shrink_memory is None
    assert planned_gib(DRAFT) == (128, 15.6)


def test_only_the_unchanged_revision_keeps_its_sizes():
    assert planned_gib(SENT) == (52, 15.6)
    assert WARNING in str(describe_sent_sizes(SENT))
    following = with_next_revision(SENT, "size-again")
    assert (planned_gib(following), describe_sent_sizes(following)) == ((128, 15.6), None)


@pytest.mark.parametrize(
    ("flags", "shrinks"), [([], False), (["--no-shrink-memory"], False), (["--shrink-memory"], True)]
)
def test_an_import_reduces_memory_only_on_request(tmp_path, flags, shrinks):
    export = books.write_rvtools_csv(tmp_path, "vInfo", [books.VINFO_HEADER, books.guest_row("web")])
    out = tmp_path / "deal.rackwright"
    assert cli.main(["import", str(export), "--size-by", "measured", "--out", str(out), *flags]) == 0
    assert read_project(out).workload.shrink_memory is shrinks


@pytest.mark.slow
def test_a_draft_tells_the_seller_that_its_total_has_moved():
    (warning,) = moved_total_warnings(DRAFT)
    total = SIZER.size(DRAFT, DAY, depth="offered").offer_total_net
    assert warning.seller_only
    assert f"to {total:,.0f} EUR" in str(warning.text)
    assert not moved_total_warnings(with_answers(DRAFT, {"workload.shrink_memory": True}))


@pytest.mark.slow
def test_a_quote_repeats_the_warning():
    assessment = SIZER.size(DRAFT, DAY, depth="offered")
    (text,) = describe_quoted_total(make_offer(DRAFT, assessment, on=DAY), assessment)
    assert "changes the total from" in str(text)


@pytest.mark.slow
def test_a_draft_whose_total_stays_has_no_warning():
    hardware = SIZER.size(DRAFT, DAY, depth="offered").chosen.configuration
    assert not moved_total_warnings(DRAFT.model_copy(update={"configuration": hardware}))


@pytest.mark.slow
@pytest.mark.parametrize("has_more_vms", [False, True])
def test_the_handover_keeps_the_sent_sizes_and_warns_only_the_seller(tmp_path, capsys, has_more_vms):
    project = SENT
    if has_more_vms:
        added = SENT.workload.groups[-1].model_copy(update={"name": "new", "count": 1, "members": ()})
        workload = SENT.workload.model_copy(update={"groups": (*SENT.workload.groups, added)})
        project = SENT.model_copy(update={"workload": workload})
    guests, runbook = handover_of(project, tmp_path)
    assert "sql01,vm,8,52 GiB" in guests
    assert WARNING in capsys.readouterr().err
    assert WARNING not in runbook


@pytest.mark.slow
def test_a_revision_that_is_sent_now_keeps_the_full_memory(tmp_path, capsys):
    offer = make_offer(DRAFT, SIZER.size(DRAFT, DAY), on=DAY, view="internal")
    guests, _ = handover_of(freeze_revision(DRAFT, offer, ENGLISH), tmp_path)
    assert "sql01,vm,8,128 GiB" in guests
    assert "instead of" not in capsys.readouterr().err


@pytest.mark.slow
def test_the_terminal_shows_a_sent_revision_with_its_total_and_the_warning(capsys):
    assert cli.main(["size", str(SENT_PATH), "--language", "en"]) == 0
    printed = capsys.readouterr()
    assert "115,864 EUR" in printed.out
    assert WARNING in printed.err
