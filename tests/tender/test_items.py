"""A bid contains the VMs and the items that its tender asks for."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.inventory.books import write_workbook
from tests.support.requirement_lists import read_requirements
from tests.support.tender.fitting import EMPTY, offer_of, write_list
from wizard.cli import main
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project, write_project
from wizard.tender.answering.answers import answer_requirements, change_bidder_answer, check_answers
from wizard.tender.answering.citing import toggle_fact
from wizard.tender.answering.items import bid_facts
from wizard.tender.answering.row_states import row_state
from wizard.tender.bid.tasks import amount_tasks, answer_tasks, backup_tasks, growth_tasks, price_tasks
from wizard.tender.fitting.advice_text import describe_fix
from wizard.tender.fitting.fit_design import DesignFitter, apply_fix

pytestmark = pytest.mark.slow

SWITCHES = "Two top-of-rack switches must be supplied."
UPS = "Eine USV mit mindestens 25 Minuten Überbrückungszeit ist zu liefern."
VM_ROWS = [("VM name", "vCPU", "RAM (GB)", "Disk (GB)"), *((f"APP{n}", 4, 32, 200) for n in range(12))]


@pytest.fixture(scope="module")
def project():
    project = deal_of(8).project
    return with_answer(project, "workload.groups.0.software", ("windows-server",))


def listed(folder, *texts):
    return read_requirements(write_list(folder, *texts))


def answers_of(rows, project):
    return answer_requirements(rows, offer_of(project), project)


def advice_of(rows, project):
    return DesignFitter(project, bundled_sizer(), DAY).advise(rows, states_standard=True)


def with_yes(project, rows, **fields):
    return change_bidder_answer(project, rows.requirements[0], status="fulfilled", **fields)


@pytest.mark.parametrize(
    ("text", "change", "included"),
    [
        (SWITCHES, "new switches", "2 × "),
        (UPS, "a UPS for at least 25 minutes", "for an estimated"),
        ("A second copy of the backups must be held off site.", "off-site backup copy", "included"),
        ("A tape library must be supplied.", "a tape library", "LTO"),
        ("Die Installation vor Ort ist anzubieten.", "Installation and commissioning", "days"),
        ("The supplier must migrate all existing virtual machines.", "VM migration", "days"),
        ("Schulung von 3 Administratoren (4 Tage)", "Administrator training (4 days)", "4 days"),
        ("Windows Server licences must be included.", "new Windows Server licences", "Windows Server"),
    ],
)
def test_a_yes_without_its_item_blocks_until_the_fix_adds_it(tmp_path, project, text, change, included):
    rows = listed(tmp_path, text)
    project = with_yes(project, rows)
    (answer,) = answers_of(rows, project)
    assert row_state(answer) == "missed"
    assert "not included" in str(next(check_answers((answer,))))
    (missed,) = advice_of(rows, project).missed.values()
    assert str(describe_fix(missed.fix, bundled_sizer().catalogue.parts)).startswith(change)
    fixed = apply_fix(project, missed.fix, rows)
    (answer,) = answers_of(rows, fixed)
    assert not answer.is_contradicted
    assert included in str(answer.hint or answer.comment)
    assert offer_of(fixed).total_net == missed.fix.total_net > offer_of(project).total_net


def proposal_text(rows, project):
    return str(describe_fix(advice_of(rows, project).proposal, bundled_sizer().catalogue.parts))


def test_the_proposal_names_the_rows_behind_each_item(tmp_path, project):
    texts = (
        SWITCHES,
        UPS,
        "Two days of administrator training.",
        "The bidder shall train three administrators.",
        "A tape library must be supplied.",
        "A second copy of the backups must be held off site.",
        "Windows Server licences must be included.",
        "VM migration without downtime.",
    )
    text = proposal_text(listed(tmp_path, *texts), project)
    for words in (
        "new switches for requirement 1",
        "25 minutes for requirement 2",
        "(2 days) for requirements 3 and 4",
        "a tape library for requirement 5",
        "off-site backup copy for requirement 6",
        "that need them for requirement 7",
        "Nothing is added for requirement 8 until",
    ):
        assert words in text
    assert "migration" not in text


def test_the_proposal_names_the_row_behind_a_backup(tmp_path):
    rows = listed(tmp_path, "At least 3 nodes", "One backup server with at least 60 TB usable capacity.")
    assert "of backup capacity for requirement 2" in proposal_text(rows, EMPTY)


def test_the_proposal_names_every_row_whose_yes_it_would_block(tmp_path):
    sizes = (f"Usable storage shall be at least {size} TB, all NVMe." for size in range(30, 43))
    rows = listed(tmp_path, "At least 4 nodes", *sizes)
    nodes, *scored, refused, explained, confirmed = rows.requirements
    scored = [replace(row, klass="evaluated") for row in scored]
    rows = replace(rows, requirements=(nodes, *scored, refused, explained, confirmed))
    project = change_bidder_answer(EMPTY, refused, status="not")
    project = change_bidder_answer(project, explained, status="fulfilled", comment="On the existing array")
    project = change_bidder_answer(project, confirmed, status="fulfilled")
    text = proposal_text(rows, project)
    assert "a yes would block the bid: requirements 14, 2, 3, 4, 5, 6, 7, 8, 9, 10 and 11." in text
    assert "Requirement 14 says “Usable storage shall be at least 42 TB, all NVMe”, but the proposal has “Usab" in text


def test_an_item_in_the_bid_proves_no_row(tmp_path, project):
    rows = listed(tmp_path, "Two switches with deep buffers must be supplied.", "4 switches must be supplied.")
    answers = answers_of(rows, with_answer(project, "preferences.new_switches", True))
    assert list(map(row_state, answers)) == ["open", "missed"]


def test_another_edition_meets_no_row(tmp_path, project):
    rows = listed(tmp_path, "Windows Server Datacenter licences must be included.", "100 Windows Server CALs")
    answers = answers_of(rows, with_answers(project, {"licences.in_offer": True, "licences.windows": "per-vm"}))
    assert list(map(row_state, answers)) == ["missed", "missed"]


def test_a_sold_migration_does_not_hide_the_missing_installation(project):
    migration = {"id": "service.migration", "text": "VM migration", "unit_net": 900}
    tasks = price_tasks(offer_of(with_answer(project, "offer.positions", [migration])), ENGLISH)
    assert [str(task.text) for task in tasks if "Installation" in str(task.text) or "migr" in str(task.text)] == [
        "Installation"
    ]


def test_a_yes_to_growth_is_named_until_growth_is_planned(tmp_path, project):
    rows = listed(tmp_path, "The solution must allow for 20 % growth over the contract term.")
    for percent, count in ((None, 1), (7, 0)):
        answered = with_yes(with_answer(project, "workload.growth_percent_per_year", percent), rows)
        assert len(list(growth_tasks(answers_of(rows, answered), offer_of(answered)))) == count


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("Warranty: 3 years for switches and 5 years for servers", 1),
        ("Warranty: 2 years for switches and 3 years for servers", 0),
        ("After a node failure the ERP system must restart within at most 1 minute according to annex 3", 1),
        ("After a node failure the ERP system must restart within at most 10 minutes according to annex 3", 0),
        ("The solution must be easy to use", 0),
    ],
)
def test_a_yes_is_named_if_the_bid_may_miss_a_further_amount(tmp_path, project, text, count):
    rows = listed(tmp_path, text)
    project = with_answer(project, "offer.warranty", "3 years on site")
    assert not list(amount_tasks(answers_of(rows, project)))
    assert len(list(amount_tasks(answers_of(rows, with_yes(project, rows))))) == count


def test_a_retention_is_named_only_in_a_bid_without_vms(tmp_path, project):
    rows = listed(tmp_path, "Backups must be kept for 7 days")
    without_vms = with_answers(EMPTY, {"preferences.nodes_per_site": 3, "backup.min_capacity": "20 TB"})
    for bid, count in ((project, 0), (without_vms, 1)):
        assert len(list(backup_tasks(answers_of(rows, with_yes(bid, rows)), offer_of(bid)))) == count


def test_a_restore_time_is_named_only_with_a_raidz_pool(tmp_path, project):
    rows = listed(tmp_path, "A full restore must take at most 10 days")
    large = with_answer(project, "workload.groups.0.disk", "10 TiB")
    for bid, count in ((project, 0), (large, 1)):
        assert len(list(backup_tasks(answers_of(rows, with_yes(bid, rows)), offer_of(bid)))) == count


def test_an_optional_item_is_not_in_the_bid(tmp_path, project):
    rows = listed(tmp_path, "Two days of administrator training.")
    training = {"id": "a", "text": "Training on site", "unit": "day", "quantity": 2, "unit_net": 900}
    for kind, state in (("normal", "open"), ("optional", "missed")):
        (answer,) = answers_of(rows, with_answer(project, "offer.positions", [training | {"kind": kind}]))
        assert row_state(answer) == state


@pytest.mark.parametrize("name", ["Migration workshop", "Move 60 VMs to Proxmox"])
@pytest.mark.parametrize(
    ("services", "blocks", "is_named"), [(None, False, True), ((), True, False), (("migration",), False, False)]
)
def test_only_its_mark_says_whether_an_item_is_the_work_that_a_row_asks_for(
    tmp_path, project, name, services, blocks, is_named
):
    rows = listed(tmp_path, "The supplier must migrate all existing virtual machines.")
    item = {"id": "a", "text": name, "unit_net": 900, "services": services}
    project = with_yes(with_answer(project, "offer.positions", [item]), rows)
    answers = answers_of(rows, project)
    assert bool(list(check_answers(answers))) == blocks
    assert any(name in str(task.text) for task in answer_tasks(answers)) == is_named
    assert bool(advice_of(rows, project).missed) == blocks


def test_a_yes_that_cites_an_unmarked_service_is_named(tmp_path, project):
    rows = listed(tmp_path, "The supplier must migrate all existing virtual machines.")
    project = with_yes(with_answer(project, "offer.positions", [{"id": "a", "text": "Workshop", "unit_net": 9}]), rows)
    (answer,) = answers_of(rows, project)
    project = toggle_fact(project, answer, next(fact for fact in bid_facts(offer_of(project)) if fact.is_own_item))
    (task,) = answer_tasks(answers_of(rows, project))
    assert "Workshop" in str(task.text)


def test_an_own_item_meets_a_row_while_the_bid_has_it(tmp_path, project):
    rows = listed(tmp_path, UPS)
    own = {"id": "a", "text": "Example UPS 5000", "group": "other", "unit_net": Decimal(3000)}
    project = with_yes(with_answer(project, "offer.positions", [own]), rows)
    (answer,) = answers_of(rows, project)
    assert answer.is_contradicted
    project = toggle_fact(project, answer, next(fact for fact in bid_facts(offer_of(project)) if fact.is_own_item))
    (answer,) = answers_of(rows, project)
    assert not answer.is_contradicted
    assert "Example UPS 5000" in answer.comment.render(ENGLISH)
    assert advice_of(rows, project).proposal is None
    assert answers_of(rows, with_answer(project, "offer.positions", []))[0].is_contradicted


def test_a_doubt_is_asked_and_buys_nothing(tmp_path, project):
    rows = listed(tmp_path, "The UPS must be rack-mounted.")
    advice = advice_of(rows, project)
    assert (advice.proposal, len(advice.doubts)) == (None, 1)
    (task,) = answer_tasks(answers_of(rows, with_yes(project, rows)))
    assert str(task.text) == "Does requirement 1 ask you to supply this? UPS: not included."
    assert answers_of(rows, with_yes(project, rows, asks_item=True))[0].is_contradicted
    assert not list(answer_tasks(answers_of(rows, with_yes(project, rows, asks_item=False))))


@pytest.mark.parametrize(
    ("text", "figure"), [("Each node must have at least 1024 GB of memory.", " GiB”."), (UPS, "UPS: not included”.")]
)
def test_no_comment_hides_a_figure(tmp_path, project, text, figure):
    rows = listed(tmp_path, text)
    (answer,) = answers_of(rows, with_yes(project, rows, comment="ok"))
    comment = answer.comment.render(ENGLISH)
    assert comment.startswith("ok. The bid has “")
    assert comment.endswith(figure)


@pytest.mark.parametrize("nodes", [3, 4])
def test_proposed_switches_and_ups_survive_another_standard_and_budget(tmp_path, nodes):
    rows = listed(tmp_path, f"At least {nodes} nodes", "At least 256 GB of memory per node", SWITCHES, UPS)
    project = apply_fix(EMPTY, advice_of(rows, EMPTY).proposal, rows)
    for changes in ({}, {"preferences.standard": "economy"}, {"budget.net": 30_000}):
        assert not any(answer.lacking for answer in answers_of(rows, with_answers(project, changes)))


@pytest.mark.parametrize(
    "text",
    [
        "The subscription must run for 5 years.",
        "Software subscription and support for 5 years.",
        "Subskription und Support für 60 Monate",
        "A five-year subscription must be included.",
        "Die Laufzeit der Subskription beträgt fünf Jahre.",
        "5-year software support",
    ],
)
def test_a_required_term_is_proposed_in_any_wording(tmp_path, project, text):
    advice = advice_of(listed(tmp_path, text), project)
    (missed,) = advice.missed.values()
    assert missed.fix.scenario.changes == advice.proposal.scenario.changes == {"budget.subscription_years": 5}


def test_nothing_is_proposed_for_vms_in_another_file(tmp_path):
    texts = ("The cluster must run all VMs listed in Appendix B.", "The cluster must have at least 3 nodes.", SWITCHES)
    advice = advice_of(listed(tmp_path, *texts), EMPTY)
    assert (advice.proposal, advice.row_with_vms.name) == (None, "1")
    assert advice_of(listed(tmp_path, *texts, "At least 512 GB of memory per node"), EMPTY).proposal is not None


def test_the_command_imports_the_vm_sheet_and_stores_only_the_decisions(tmp_path, capsys):
    requirements = [("No.", "Requirement", "Type", "Answer"), (1, "At least 3 nodes", "M"), (2, SWITCHES, "M")]
    write_workbook(tmp_path / "list.xlsx", {"Requirements": requirements, "Annex B": VM_ROWS})
    write_project(EMPTY, path := tmp_path / "bid.rackwright")
    command = ["tender", str(path), "--requirements", str(tmp_path / "list.xlsx"), "--out", str(tmp_path / "out")]
    main([*command, "--on", DAY.isoformat()])
    errors = capsys.readouterr().err
    assert "The sheet “Annex B” lists 12 VMs, but the project has none. Add --fit" in errors
    assert "Proposed from the list" not in errors
    main([*command, "--on", DAY.isoformat(), "--fit", "--draft", "--item", "2=no"])
    errors = capsys.readouterr().err
    assert "They are imported for this bid." in errors
    assert "switches" not in errors
    assert "Annex B" not in (tmp_path / "out" / "checklist.txt").read_text(encoding="utf-8")
    stored = read_project(path)
    assert (stored.workload.groups, stored.tender[0].asks_item) == ((), False)
