"""The unit prices of a schedule, and that they add up to the bid."""

import random
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.property_runs import example_count
from tests.support.tender.schedules import (
    HEADER,
    PROJECT,
    TOWN_POSITIONS,
    block_named,
    offer_of,
    priced,
    read_form,
    row_named,
    write_form,
    write_town_form,
)
from wizard.model.inputs.answers import with_answer
from wizard.model.values.faults import InputFault
from wizard.model.values.money import to_cents
from wizard.offer.items.position_edits import change_group, change_position, change_terms
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import describe_problem, rounding_note, schedule_blockers, schedule_tasks

YEARLY_ROWS = [
    ["Ref", "Cost element", "One-off", "Annual cost", "Total over 5 years"],
    *(
        [number, text, None, None, "=C{r}+5*D{r}"]
        for number, text in enumerate(("Hardware", "Software", "Services", "Other costs"), 1)
    ),
    [None, "Whole-life cost", None, None, "=SUM(E2:E5)"],
]


@pytest.fixture(scope="module")
def town(tmp_path_factory):
    return read_form(write_town_form(tmp_path_factory.mktemp("town") / "form.xlsx"))


@pytest.fixture(scope="module")
def yearly(tmp_path_factory):
    return read_form(write_form(tmp_path_factory.mktemp("yearly") / "form.xlsx", {"Form": YEARLY_ROWS}))


def keys_by_position(schedule):
    return {row.position.name: [block.key for block in row.blocks] for row in schedule.rows if row.blocks}


def unit_price(schedule, name):
    (price,) = row_named(schedule, name).prices
    return price.price


def heading_net(offer, heading):
    return next(group.once_net for group in offer.groups if group.key == heading)


def change(form, project, function, name, *arguments):
    schedule = priced(form, project)
    return function(project, schedule, row_named(schedule, name), *arguments)


def completed(form, project=PROJECT):
    schedule = priced(form, project)
    project = choices.assign_block(
        project, schedule, block_named(schedule, "freight"), row_named(schedule, "1.1").position
    )
    project = change(form, project, choices.type_price, "3.2", Decimal(900))
    project = change(form, project, choices.offer_unit_of, "4.1", block_named(schedule, "nodes"))
    project = change(form, project, choices.type_price, "4.2", Decimal(140))
    return choices.confirm_prices(project, priced(form, project))


def test_the_proposal_and_its_worked_example(town):
    schedule = priced(town)
    assert keys_by_position(schedule) == {
        "1.1": ["nodes"],
        "1.2": ["switches", "cables"],
        "1.3": ["backup-server"],
        "1.4": ["ups"],
        "2.1": ["pve"],
        "2.2": ["pbs"],
        "3.1": ["setup"],
    }
    assert unit_price(schedule, "1.1") == to_cents(heading_net(schedule.offer, "nodes") / 3)
    # 1,120 a year for five years is 93.333 a month; sixty times 93.33 lacks 20 cents.
    assert (unit_price(schedule, "2.2"), schedule.rounding, schedule.unassigned_net) == (
        Decimal("93.33"),
        Decimal("0.20"),
        280,
    )
    assert schedule.total == schedule.offer.total_net - Decimal("280.20")
    assert not row_named(schedule, "3.2").prices, "no silent 0"
    assert len(list(schedule_blockers(schedule))) == 3


def test_a_completed_schedule_follows_a_price_and_asks_about_a_further_node(town):
    project = completed(town)
    schedule = priced(town, project)
    assert not list(schedule_blockers(schedule))
    assert schedule.offer.total_net == offer_of(PROJECT).total_net + 2 * 900, "the options are not in the total"
    assert f"{schedule.total:,.2f} EUR net, which is the binding amount" in str(rounding_note(schedule))
    chassis = schedule.offer.lines[0]
    dearer = change_position(project, chassis, unit_net=chassis.unit_net + 100)
    repriced = priced(town, dearer)
    assert [unit_price(repriced, name) - unit_price(schedule, name) for name in ("1.1", "4.1")] == [100, 100]
    option = next(line for line in offer_of(dearer).lines if "wie Pos" in str(line.text))
    assert (option.kind, option.unit_net) == ("optional", unit_price(repriced, "4.1"))

    larger = with_answer(project, "preferences.nodes_per_site", 4)
    row = row_named(priced(town, larger), "1.1")
    assert (row.prices, str(describe_problem(row))) == ((), "The buyer asks for 3, and your bid has 4.")
    divided = change(town, larger, choices.use_buyers_quantity, "1.1")
    assert any("You chose to divide" in str(task) for task in schedule_tasks(priced(town, divided)))
    assert row_named(priced(town, with_answer(divided, "preferences.nodes_per_site", 5)), "1.1").state == "differs"


def test_an_option_follows_its_block_in_every_offer_until_its_price_is_typed(town):
    def option_of(project):
        return next(line for line in offer_of(project).lines if "wie Pos" in str(line.text))

    project = completed(town)
    chassis = offer_of(project).lines[0]
    dearer = change_position(project, chassis, unit_net=chassis.unit_net + 100)
    assert option_of(dearer).unit_net == option_of(project).unit_net + 100
    typed = change_position(dearer, option_of(dearer), unit_net=Decimal(9000), price_date=DAY)
    assert option_of(typed).unit_net == 9000
    # Release 0.10.0 did not store the buyer's unit.
    entries = tuple(entry.model_copy(update={"unit": None}) for entry in dearer.tender_schedule.entries)
    assert option_of(choices.change_choices(dearer, entries=entries)).unit_net == option_of(dearer).unit_net


def test_a_button_adopts_the_buyers_term_or_days(tmp_path):
    rows = [
        HEADER,
        ["1", "Subskription Virtualisierung", 36, "Monate"],
        ["2", "Installation", 5, "Tage"],
        ["3", "Backup-Software, 3 Jahre", 1, "psch"],
    ]
    form = read_form(write_form(tmp_path / "form.xlsx", {"Form": rows}))
    schedule = priced(form)
    assert [str(describe_problem(row)) for row in schedule.rows] == [
        "The buyer asks for 3 years, and your bid has 5 years.",
        "The buyer asks for 5 days, and your bid has 4 days.",
        "The buyer asks for 3 years, and your bid has 5 years.",
    ]
    project = PROJECT
    for row in schedule.rows:
        project = choices.adopt_buyers_figure(project, row.differences[0])
    adopted = priced(form, project)
    assert (adopted.offer.years, unit_price(adopted, "2"), unit_price(adopted, "3")) == (3, 1200, 3 * 1120)


def test_one_off_and_yearly_costs_get_their_own_cells_and_their_share_of_the_discount(yearly):
    schedule = priced(yearly, change_terms(PROJECT, discount_percent=Decimal(10)))
    prices = {cell.name: price for cell, price in schedule.prices.items()}
    assert prices.keys() == {"C2", "D3", "C4", "C5"}
    assert (prices["D3"], prices["C4"], prices["C5"]) == (schedule.offer.per_year_net, 4320, 252)
    assert schedule.total == schedule.offer.total_net


def test_a_yearly_price_that_the_form_counts_once_is_not_multiplied_by_the_term(tmp_path):
    rows = [HEADER, ["1", "Subskription Datensicherung pro Jahr", 1, "Stück"], ["2", "Hardware", 1, "Los"]]
    schedule = priced(read_form(write_form(tmp_path / "form.xlsx", {"Form": rows})))
    assert (unit_price(schedule, "1"), row_named(schedule, "1").amount) == (1120, 5600)
    assert any("does not multiply these recurring prices" in str(task) for task in schedule_tasks(schedule))


def test_a_typed_price_is_the_one_after_the_discount(town):
    project = change(
        town, change_terms(PROJECT, discount_percent=Decimal("3.33")), choices.type_price, "3.2", Decimal(500)
    )
    assert unit_price(priced(town, project), "3.2") == 500


def test_no_charge_and_leave_empty_are_recorded_and_remove_a_typed_item(town):
    project = change(town, completed(town), choices.type_price, "3.2", Decimal(0))
    project = change(town, project, choices.clear_position, "4.2", "empty")
    schedule = priced(town, project)
    assert schedule.offer.total_net == offer_of(PROJECT).total_net
    assert (unit_price(schedule, "3.2"), row_named(schedule, "4.2").prices) == (0, ())
    assert [str(task)[-4:] for task in schedule_tasks(schedule) if "can exclude a bid" in str(task)] == ["3.2.", "4.2."]
    with pytest.raises(InputFault, match="gets its price from your bid"):
        change(town, project, choices.type_price, "1.1", Decimal(5))


def test_an_amended_form_keeps_the_assignments(town, tmp_path):
    project = completed(town)
    renumbered = [
        ["0.1", "Rack", 1, "Stück"],
        *([f"9.{number}", *row[1:]] for number, row in enumerate(TOWN_POSITIONS)),
    ]
    amended = priced(read_form(write_town_form(tmp_path / "amended.xlsx", renumbered)), project)
    assert [row.position.name for row in amended.rows if row.is_open] == ["0.1"]
    assert (amended.total, amended.is_confirmed) == (priced(town, project).total, True)


def test_an_unticked_block_is_not_proposed_again_and_a_new_one_needs_a_confirmation(town):
    without_ups = with_answer(PROJECT, "preferences.ups", value=False)
    confirmed = choices.confirm_prices(without_ups, priced(town, without_ups))
    with_ups = with_answer(confirmed, "preferences.ups", value=True)
    schedule = priced(town, with_ups)
    assert not schedule.is_confirmed
    unticked = priced(town, choices.unassign_blocks(with_ups, [block_named(schedule, "ups")]))
    assert [block.key for block in unticked.unassigned] == ["ups", "freight"]


def test_a_form_in_another_currency_gets_no_prices(tmp_path):
    form = read_form(write_form(tmp_path / "form.xlsx", {"Form": [["Pos.", "Leistung", "Preis (CHF)"], [1, "Alles"]]}))
    schedule = priced(form)
    assert not schedule.prices
    assert "asks for CHF" in str(next(schedule_blockers(schedule)))


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(example_count(12)))
def test_the_sum_holds_for_any_assignment_discount_and_term(town, yearly, seed):
    chance = random.Random(seed)
    form = (town, yearly)[seed % 2]
    project = with_answer(PROJECT, "budget.subscription_years", chance.randint(1, 5))
    project = change_terms(
        project, discount_percent=Decimal(chance.randrange(2000)) / 100, package_price=chance.random() < 0.3
    )
    project = change_group(
        project, chance.choice(("nodes", "subscriptions", "services")), discount_percent=Decimal(chance.randrange(30))
    )
    schedule = priced(form, project)
    counted = [position for position in form.positions if not position.is_option]
    for block in schedule.blocks:
        if chance.random() < 0.2:
            project = choices.unassign_blocks(project, [block])
        else:
            project = choices.assign_block(project, schedule, block, chance.choice(counted))
    for row in priced(form, project).rows:
        if row.differences and chance.random() < 0.8:
            project = choices.use_buyers_quantity(project, schedule, row)
    schedule = priced(form, project)
    placed = [block.key for row in schedule.rows for block in row.blocks]
    assert sorted((*placed, *(block.key for block in schedule.unassigned))) == sorted(
        block.key for block in schedule.blocks
    )
    assert sum(block.total(schedule.offer.years) for block in schedule.blocks) == Fraction(schedule.offer.total_net)
    # The rounding is what is left of the sum, so it must stay within half a cent for each unit that is paid.
    units = sum(price.payments for row in schedule.rows for price in row.prices)
    assert abs(Fraction(schedule.rounding)) <= (units + 2) / 200
    assert schedule.total == to_cents(
        sum(Fraction(price.price) * price.cell.factor for row in schedule.rows for price in row.prices)
    )
