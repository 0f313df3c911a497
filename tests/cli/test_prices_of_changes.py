"""Every price that the terminal prints for a change is the window's, and comes true when the change is applied."""

import shlex
from pathlib import Path
from random import Random

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, vm_groups
from wizard.choices.alternatives.alternative_rows import column_title
from wizard.choices.alternatives.designs import find_alternatives
from wizard.choices.alternatives.topology_prices import topology_prices
from wizard.choices.budget.budget_ways import describe_way, find_ways_out
from wizard.choices.design.assumption_choices import assumptions_to_price, labelled_answers
from wizard.cli import main
from wizard.cli.flag_hints import saving_flags
from wizard.engine.pipeline.saving_hints import saving_hints
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.projects import project_text
from wizard.project.planning_rules import project_rules


def unsaved_deal(seed: int) -> Deal:
    """Return a small deal. An odd seed has a short budget, whose trade-offs no edit has stored yet."""
    random = Random(seed)
    rows = [
        (random.randint(3, 20), random.choice((2, 4, 8)), random.choice((4, 8, 16)), random.choice((60, 200, 500)))
        for _ in range(random.randint(1, 2))
    ]
    project = Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": vm_groups(*rows)}})
    answers = {
        "availability.ha": random.choice((None, None, True, False)),
        "workload.growth_percent_per_year": random.choice((None, None, 5)),
        "offer.discount_percent": random.choice((None, None, 4)),
    }
    project = with_answers(project, {path: value for path, value in answers.items() if value is not None})
    if seed % 2:
        project = with_answers(project, {"budget.net": int(Deal(project).total * random.randint(70, 95) / 100)})
    return Deal(project)


def size_in_terminal(project: Project, folder: Path, capsys: pytest.CaptureFixture[str], *flags: str) -> str:
    path = folder / "deal.rackwright"
    path.write_text(project_text(project), encoding="utf-8")
    assert main(["size", str(path), "--on", DAY.isoformat(), "--bundled-catalogue", *flags]) == 0
    return capsys.readouterr().out


def words(text: object) -> str:
    """Return a text without the line breaks of the terminal."""
    return " ".join(str(text).split())


def amount(change: PricedChange) -> str:
    return words(Text("{total:estimate}", total=change.total_net))


def assert_comes_true(change: PricedChange, deal: Deal) -> None:
    assert Deal(deal.edited(change.project)).total == change.total_net, change.key


@pytest.mark.slow
@pytest.mark.thinned(first=3)
@pytest.mark.parametrize("seed", range(100))
def test_the_terminal_prints_the_prices_of_the_window(seed, tmp_path, capsys):
    deal = unsaved_deal(seed)
    pricer = deal.pricer
    output = size_in_terminal(deal.project, tmp_path, capsys, "--explore")
    printed = words(output)

    *_, alternatives = find_alternatives(pricer, deal.sizer, ENGLISH)
    columns = alternatives.designs[1:]
    section = output.partition("\nAlternatives:\n")[2].partition("\n\n")[0]
    headings = [words(line) for line in section.splitlines() if not line.startswith("    ")]
    for column, heading in zip(columns, headings, strict=True):
        assert heading.startswith(words(f"{column_title(column)}: {amount(column.change)} EUR"))
        assert_comes_true(column.change, deal)

    for assumption in assumptions_to_price(pricer):
        prices = {answer.key: pricer.price(answer) for answer in assumption.answers}
        for answer, label in labelled_answers(assumption, prices):
            assert words(label) in printed
            # The seller gives this answer in its field, not by clicking its price.
            assert Deal(deal.edited(answer.apply(deal.project))).total == prices[answer.key].total_net

    for way in find_ways_out(pricer):
        assert words(describe_way(way, "EUR")) in printed
        assert_comes_true(way, deal)

    for topology in topology_prices(pricer.completed(), deal.sizer):
        if topology.design is not None:
            assert amount(topology) in printed, topology.key
            assert_comes_true(topology, deal)

    flags = saving_flags(pricer.completed())
    for hint in saving_hints(pricer, project_rules(deal.project)):
        assert words(hint.title) in printed
        assert_comes_true(hint, deal)
        taken = size_in_terminal(deal.project, tmp_path, capsys, "--brief", *shlex.split(flags[hint.title]))
        label = "Offer" if deal.project.offer.discount_percent else "Price"
        assert f"{label}: {amount(hint)} EUR" in words(taken)


def short_budget_deal() -> Deal:
    """Return a deal of 215,415 EUR, in which a new search for the budget would hide what a change costs."""
    data = {
        "format": "rackwright-project/1",
        "workload": {"groups": vm_groups((75, 2, 4, 60), (60, 4, 16, 200), (15, 8, 32, 500))},
        "availability": {"ha": True, "rpo_minutes": 0},
        "budget": {"net": 220_000},
    }
    return Deal(Project.model_validate(data))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("flags", "difference"),
    [("--set availability.ha=false", -13_660), ("--set preferences.subscription=community", -5_430)],
)
def test_a_flag_keeps_the_trade_offs_of_a_short_budget(flags, difference, tmp_path, capsys):
    deal = short_budget_deal()
    printed = size_in_terminal(deal.project, tmp_path, capsys, "--brief", *flags.split())
    assert f"Price: {deal.total + difference:,.0f} EUR" in words(printed)


def test_the_pricer_holds_the_trade_offs_of_the_budget():
    deal = unsaved_deal(1)
    pricer = ChangePricer(deal.project, deal.assessment, deal.sizer.size, DAY)
    assert deal.project.budget.concessions is None
    assert pricer.project.budget.concessions is not None
    assert (pricer.project, pricer.given) == (deal.project_to_edit, deal.project)
    assert ChangePricer(pricer.project, deal.assessment, deal.sizer.size, DAY).project is pricer.project
