"""Growth counts from the date of the workload figures, whatever day the project is assessed."""

from datetime import date
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.documents.reading import pdf_text
from tests.support.offers.revisions import PROJECT, SIZER, offer_on
from wizard import cli
from wizard.flow.quoting import Paper, file_content
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project
from wizard.project.answers import with_answer
from wizard.sending.changes.answer_changes import describe_project_changes
from wizard.sending.copies import copy_for_new_customer
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
SERVERS = read_project(Path("tests/data/deals/server-check.json"))
LATER = date(2028, 2, 1)


def test_existing_servers_last_until_the_same_date_whenever_one_asks():
    first, later = (SIZER.size(SERVERS.with_workload_date(DAY), on, depth="offered") for on in (DAY, LATER))
    assert (
        later.existing.lasts_until
        == first.existing.lasts_until
        == SIZER.size(SERVERS, DAY, depth="offered").existing.lasts_until
    )
    assert later.existing.lasting == first.existing.lasting
    assert [way.lasts_until for way in later.existing.ways] == [way.lasts_until for way in first.existing.ways]
    assert SIZER.size(SERVERS, LATER, depth="offered").existing.lasts_until > first.existing.lasts_until


def test_runway_that_has_ended_is_stated_in_the_past():
    dated = SERVERS.with_workload_date(DAY)
    until = SIZER.size(dated, DAY, depth="offered").existing.lasts_until
    assert str(SIZER.size(dated, until, depth="offered").existing.answer).startswith("Yes, until")
    assert str(SIZER.size(dated, date(until.year + 1, 1, 1), depth="offered").existing.answer).startswith("No longer")
    offer = offer_on(PROJECT.with_workload_date(date(2010, 1, 1)), DAY)
    text = " ".join(pdf_text(file_content(offer, "pdf", ENGLISH, paper=Paper("complete"))).split())
    assert "Already exhausted at the planned growth" in text
    assert "capacity is sufficient until" not in text


def test_date_changes_the_forecast_but_not_design_price_or_number():
    undated = offer_on(PROJECT, LATER)
    dated = offer_on(PROJECT.with_workload_date(DAY), LATER)
    assert (dated.number, dated.total_net, dated.sized.bill) == (undated.number, undated.total_net, undated.sized.bill)
    assert dated.expansion.until == offer_on(PROJECT, DAY).expansion.until < undated.expansion.until


@pytest.mark.parametrize("project", [PROJECT, SERVERS], ids=["new", "existing"])
@pytest.mark.parametrize(
    ("on", "named", "warned"),
    [(DAY, False, False), (date(2027, 11, 22), True, False), (date(2027, 11, 23), True, True)],
)
def test_earlier_figures_are_named_and_old_ones_get_a_warning(project, on, named, warned):
    offer = offer_on(project.with_workload_date(DAY), on)
    assert ("workload.as_of" in {assumption.key for assumption in offer.assessment.assumptions}) == named
    assert [finding.rule for finding in offer.findings].count("workload.age_months") == warned


def test_first_revision_dates_the_figures_and_a_copy_drops_the_date():
    sent = freeze_revision(PROJECT, offer_on(PROJECT, DAY), ENGLISH)
    assert offer_on(with_answer(sent, "title", "Changed"), LATER).assessment.growth_start == DAY
    assert copy_for_new_customer(sent.with_workload_date(LATER), ENGLISH).workload_date is None
    (change,) = describe_project_changes(PROJECT, PROJECT.with_workload_date(DAY))
    assert str(change) == "Date of the workload figures: 22 November 2026 (previously not specified)"


def test_import_command_dates_the_figures(tmp_path, monkeypatch):
    monkeypatch.setattr("wizard.cli.inventory.today", lambda: DAY)
    (tmp_path / "vms.csv").write_text("Name,vCPU,Memory GiB,Disk GiB\nweb,2,4,40\n", encoding="utf-8")
    command = ["import", str(tmp_path / "vms.csv"), "--out", str(tmp_path / "p.json")]
    assert cli.main(command) == 0
    assert read_project(tmp_path / "p.json").workload.as_of == DAY
    assert cli.main([*command, "--as-of", "2026-01-05"]) == 0
    assert read_project(tmp_path / "p.json").workload.as_of == date(2026, 1, 5)
    with pytest.raises(SystemExit, match="2"):
        cli.main([*command, "--as-of", "9999-01-05"])
