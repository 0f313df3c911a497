"""The terminal and the API give a saved draft the window's design, and write nothing final while it has a question."""

import json
from decimal import Decimal

import pytest

from tests.support.changing_prices import sizer_of
from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.drafts import record_of, save_draft, small_deal, with_dearer_processor, with_other_own_processors
from tests.support.tender.schedules import write_town_form
from wizard.api import read_project, size_draft, write_project
from wizard.documents.pdf.attachment import embedded_project
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.projects import read_project_file

pytestmark = pytest.mark.slow

QUESTION = "Answer with --keep-hardware"


@pytest.fixture
def deal():
    return deal_of(24).terms(vendor="Example Systems Ltd")


@pytest.fixture
def run(deal, tmp_path):
    """Return a function that runs a command on the saved deal, with a list that lacks its processor."""
    save_draft(deal, tmp_path / "draft.rackwright")
    write_catalogue(with_other_own_processors(deal), tmp_path / "catalogue.json")

    def run_on_draft(command, *flags):
        common = ("--catalogue", tmp_path / "catalogue.json", "--on", DAY)
        result = run_command(command, tmp_path / "draft.rackwright", *flags, *common)
        result.stderr = " ".join(result.stderr.split())
        return result

    return run_on_draft


def total_of(result):
    return Decimal(json.loads(result.stdout)["chosen"]["price"]["total_net"])


def test_size_asks_and_both_flags_give_the_totals_that_it_names(run, deal):
    asked = run("size", "--json")
    kept = run("size", "--json", "--keep-hardware")
    new = run("size", "--json", "--new-design")
    assert total_of(asked) == total_of(kept) == deal.total != total_of(new)
    assert f"--keep-hardware ({deal.total:,.0f} EUR) or --new-design ({total_of(new):,.0f} EUR)" in asked.stderr
    assert (asked.returncode, kept.stderr, new.stderr) == (0, "", "")


def test_only_a_requirement_on_the_command_line_ends_the_record(run):
    assert QUESTION not in run("size", "--brief", "--set", "workload.groups.0.count=25").stderr
    for answer in ("title=Platform", "offer.discount_percent=2", "customer.country=DE"):
        assert QUESTION in run("size", "--brief", "--set", answer).stderr


def test_an_offer_is_sent_only_with_an_answer(run, deal, tmp_path):
    flags = ("--send", "--formats", "csv", "--out", tmp_path / "out")
    refused = run("quote", *flags)
    assert (refused.returncode, QUESTION in refused.stderr, (tmp_path / "out").exists()) == (2, True, False)
    assert run("quote", *flags, "--keep-hardware").returncode == 0
    project, shown = read_project_file(tmp_path / "draft.rackwright")
    assert (project.revisions[-1].total_net, shown) == (deal.total, None)


def test_a_final_bid_needs_an_answer_and_a_draft_of_it_keeps_the_question(run, deal, tmp_path):
    flags = ("--schedule", write_town_form(tmp_path / "form.xlsx"), "--out", tmp_path / "out", "--price", "3.2=900")
    refused = run("tender", *flags)
    assert (refused.returncode, QUESTION in refused.stderr, (tmp_path / "out").exists()) == (2, True, False)
    assert QUESTION in run("tender", *flags, "--draft").stderr
    project, shown = read_project_file(tmp_path / "draft.rackwright")
    assert (len(project.offer.positions), shown) == (1, record_of(deal))


@pytest.mark.parametrize(
    ("flags", "asks_again"), [((), True), (("--new-design",), False), (("--keep-hardware",), False)]
)
def test_a_command_that_saves_the_project_keeps_its_record_valid(run, tmp_path, flags, asks_again):
    saving = run("handover", "--set", "prefix=10.20.0.0/16", *flags)
    project, shown = read_project_file(tmp_path / "draft.rackwright")
    assert (saving.returncode, project.handover, shown is None) == (0, {"prefix": "10.20.0.0/16"}, False)
    assert (QUESTION in saving.stderr, QUESTION in run("size", "--brief").stderr) == (asks_again, asks_again)


@pytest.mark.parametrize("has_record", [False, True])
def test_fitting_renews_a_record_but_creates_none(deal, tmp_path, has_record):
    path = tmp_path / "draft.rackwright"
    deal.answer({"budget.net": int(deal.total) + 100}).propose_services()
    if has_record:
        save_draft(deal, path)
    else:
        write_project(deal.project, path)
    assert (
        run_command("quote", path, "--fit-budget", "--formats", "csv", "--out", tmp_path, "--on", DAY).returncode == 0
    )
    shown = read_project_file(path).shown
    assert (shown is not None) == has_record
    assert shown is None or shown.total_net == deal.fit().total


def test_the_record_reaches_no_copy(run, tmp_path):
    run("quote", "--formats", "pdf", "--out", tmp_path / "out")
    run_command("names", tmp_path / "draft.rackwright", "--out", tmp_path / "copy.json", "--key", tmp_path / "key.json")
    (pdf,) = (tmp_path / "out").glob("*.pdf")
    for content in (embedded_project(pdf.read_bytes()), (tmp_path / "copy.json").read_bytes()):
        assert "shown" not in json.loads(content)


def test_a_script_gets_the_windows_total_only_from_size_draft(tmp_path):
    deal = small_deal()
    path = save_draft(deal, tmp_path / "draft.rackwright")
    sizer = sizer_of(with_dearer_processor(deal, 500))
    draft = size_draft(str(path), sizer, DAY)
    assert (draft.assessment.offer_total_net, draft.question) == (deal.total + deal.design.node_count * 500, None)
    assert sizer.size(read_project(path), DAY).offer_total_net < draft.assessment.offer_total_net
    sizer = sizer_of(with_other_own_processors(deal))
    assert "no prices" in str(size_draft(path, sizer, DAY).question)
    assert size_draft(path, sizer, DAY, keep_hardware=True).assessment.offer_total_net == deal.total
