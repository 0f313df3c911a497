"""A form gets only the amounts that have one reading, and every other empty cell is named."""

import io
import random
import re
from decimal import Decimal

import openpyxl
import pytest

from tests.support.documents.office import recalculate_workbook
from tests.support.property_runs import example_count
from tests.support.tender.generated_forms import STATEMENTS, add_statement, add_units, generated_form
from tests.support.tender.schedules import PROJECT, filled_content, priced, read_form, stored_values, write_form
from wizard.documents.in_place.formulas import parse_range
from wizard.documents.in_place.sheet_xml import cell_name
from wizard.offer.items.position_edits import change_terms
from wizard.tender.opening import with_schedule
from wizard.tender.reading.read import file_sheets, open_requirements
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import schedule_blockers, schedule_tasks
from wizard.tender.schedule.empty_cells import describe_empty_cells
from wizard.tender.schedule.use import use_schedule
from wizard.tender.schedule.writer import written_cells

HEAD = ["Item", "Description", "Qty", "Unit price"]
SERVERS = ["1.1", "Virtualisation host", 3]
SWITCHES = ["1.2", "Switch, including cables", 2]
SETUP = ["2.1", "Installation", 1]


def schedule_of(tmp_path, rows, project=PROJECT):
    return priced(read_form(write_form(tmp_path / "form.xlsx", {"Form": rows})), project)


def written(schedule):
    return {cell.name: amount for cell, amount in written_cells(schedule).items()}


def named(schedule):
    """Return the addresses that the checklist leaves to the bidder."""
    ranges = re.findall(r"\b[A-Z]\d+(?::[A-Z]\d+)?\b", str(describe_empty_cells(schedule) or ""))
    return {cell_name(*position) for area in ranges for position in parse_range(area, "").positions()}


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("headings", "amount"),
    [
        (["Amount", "Levy amount", "Total"], "E2"),
        (["Total without VAT", "VAT %", "Total with VAT"], "E2"),
        (["Levy amount", "Total"], None),
        (["Levy %", "Total"], None),
        (["Levy %", "Total net"], "F2"),
        (["Total with levy"], None),
        ([None, "Line total (EUR)"], "F2"),
    ],
)
def test_a_row_has_one_amount_whatever_the_tax_is_called(tmp_path, headings, amount):
    schedule = schedule_of(tmp_path, [[*HEAD, *headings], SERVERS])
    cells = written(schedule)
    price = cells.pop("D2")
    assert price == round(schedule.net_of(schedule.rows[0].blocks) / 3, 2)
    assert cells == ({amount: 3 * price} if amount else {})
    assert named(schedule) == {cell_name(2, 4 + n) for n, heading in enumerate(headings) if heading} - {amount}


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("headings", "formulas"),
    [
        (["Levy amount", "Delivery charge", "Total net", "Total"], [None, None, "=C2*D2", "=G2+E2+F2"]),
        (["Levy amount", "Total net", "Total"], ["=C2*D2*0.18", "=C2*D2", "=E2+F2"]),
        (["Total", "Levy amount"], ["=C2*D2", "=VLOOKUP(E2,H1:I9,2)"]),
    ],
)
def test_further_columns_never_change_a_unit_price(tmp_path, headings, formulas):
    plain = written(schedule_of(tmp_path, [[*HEAD, "Total"], SERVERS]))
    assert written(schedule_of(tmp_path, [[*HEAD, *headings], [*SERVERS, None, *formulas]])) == {"D2": plain["D2"]}


def test_an_unknown_formula_below_the_total_refuses_nothing(tmp_path):
    rows = [[*HEAD, "Total"], [*SERVERS, None, "=C2*D2"], [None, "Total", None, None, "=SUM(E2:E2)"]]
    assert "D2" in written(schedule_of(tmp_path, [*rows, [None, "Points", None, None, "=LOG(E3)"]]))


def test_a_formula_that_only_gives_a_gross_amount_is_named(tmp_path):
    form = read_form(write_form(tmp_path / "form.xlsx", {"Form": [[*HEAD, "Total"], [*SERVERS, None, "=C2*D2*1.18"]]}))
    assert "by its quantity alone" in str(form.refusals["Form"])


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("rows", "totals"),
    [
        ([SERVERS, SWITCHES, "Total hardware", SETUP, "Total services"], {4: [2, 3], 6: [5]}),
        ([SERVERS, SETUP, "Total net", "Levy 18 %", "Total"], {4: [2, 3]}),
        ([SERVERS, SETUP, "Levy 18 %", "Total"], {}),
        ([SERVERS, SETUP, "Total with levy"], {}),
        ([SERVERS, SETUP, "Total services"], {}),
        (
            [
                SERVERS,
                "Summe Titel 1",
                SETUP,
                "Summe Titel 2",
                "Zusammenstellung",
                "Summe Titel 1",
                "Summe Titel 2",
                "Angebotssumme",
            ],
            {3: [2], 5: [4], 7: [2], 8: [4], 9: [2, 4]},
        ),
        ([SERVERS, SWITCHES, SETUP, "Summe Titel 2"], {5: [4]}),
        ([SERVERS, SETUP, "Summe netto", "Nachlass", "Gesamtsumme netto"], {4: [2, 3]}),
    ],
)
def test_a_total_is_written_only_if_its_positions_are_certain(tmp_path, rows, totals):
    labels = {number: row for number, row in enumerate(rows, 2) if isinstance(row, str) and row != "Zusammenstellung"}
    schedule = schedule_of(
        tmp_path, [[*HEAD, "Total"], *([None, row] if isinstance(row, str) else row for row in rows)]
    )
    cells = written(schedule)
    expected = {row: sum(cells[f"E{added}"] for added in positions) for row, positions in totals.items()}
    assert {row: cells[f"E{row}"] for row in labels if f"E{row}" in cells} == expected
    assert named(schedule) == {f"E{row}" for row in labels if row not in totals}


def test_a_hidden_position_gets_no_proposal_and_is_named(tmp_path):
    path = write_form(tmp_path / "form.xlsx", {"Form": [[*HEAD, "Total"], SERVERS, SWITCHES, SETUP]}, hidden_rows=[3])
    schedule = priced(read_form(path))
    assert written(schedule).keys() == {"D2", "E2", "D4", "E4"}
    assert "switches" in [block.key for block in schedule.unassigned]
    assert "Position 1.2 is in a hidden row, so cell D3" in " ".join(map(str, schedule_tasks(schedule)))


def _completed(tmp_path, seed, statement=None, hosts=3):
    """Return a generated form, and its schedule with the bidder's few decisions."""
    dice = random.Random(seed)
    generated = generated_form(dice)
    if hosts != 3 or dice.random() < 0.5:
        add_units(generated, dice, hosts)
    if statement is not None:
        add_statement(generated, dice, *statement)
    path = tmp_path / "form.xlsx"
    form = read_form(write_form(path, generated.sheets, hidden_rows=generated.hidden_rows, formats=generated.formats))
    project = change_terms(PROJECT, warranty="5 years")
    if "Summary" in generated.sheets:
        project = choices.mark_summary(project, priced(form, project), "Summary")
    for row in priced(form, project).rows:
        if row.position.is_option:
            schedule = priced(form, project)
            project = choices.offer_unit_of(project, schedule, row, schedule.blocks[0])
    return generated, priced(form, project)


@pytest.mark.sweep
@pytest.mark.thinned(first=20)
@pytest.mark.parametrize("seed", range(example_count(40)))
def test_any_form_gets_right_amounts_and_names_the_others(tmp_path, seed):
    generated, schedule = _completed(tmp_path, seed)
    assert schedule.is_complete
    sheet = stored_values(filled_content(schedule))["Form"]

    def amount(address):
        return Decimal(str(sheet[address].value)).quantize(Decimal("0.01"))

    nets = {row: quantity * amount(f"D{row}") for row, quantity in generated.quantities.items()}
    firm_net = sum(net for row, net in nets.items() if row not in generated.options)
    assert firm_net == schedule.total == schedule.offer.total_net - schedule.rounding
    assert abs(schedule.rounding) < 1
    cells = written(schedule)
    for address, rows in generated.net_cells.items():
        if sheet[address].value is None:
            assert address in named(schedule)
        else:
            assert amount(address) == sum(nets[row] for row in rows), address
    assert cells.keys() <= {*generated.net_cells, *(f"D{row}" for row in nets)}
    assert generated.other_cells <= named(schedule)
    if generated.is_plain:
        assert all(sheet[address].value is not None for address in generated.net_cells)


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(example_count(2 * len(STATEMENTS))))
def test_any_form_is_followed_wherever_it_states_its_terms(tmp_path, seed):
    kind, place = STATEMENTS[seed % len(STATEMENTS)]
    generated, schedule = _completed(tmp_path, seed, (kind, place))
    if kind == "term":  # The positions name a term of their own, which comes first.
        assert {row.position.form_months for row in schedule.rows} == {48}
    project = choices.confirm_prices(schedule.offer.project, schedule)
    use = use_schedule(schedule.form, schedule.offer, project.tender_schedule, "empty", is_blocked=False)
    assert bool(use.blockers) == (kind in ("currency", "warranty"))
    assert bool(written(schedule)) == (kind not in ("currency", "gross"))
    if kind != "nothing" or place in ("above", "below", "instructions"):
        assert generated.statement.removesuffix(".") in " ".join(map(str, use.tasks))
    for line in schedule.form.lines:
        project = choices.mark_misread(project, line, is_misread=True)
    assert priced(schedule.form, project).is_complete


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(example_count(12)))
def test_any_form_with_more_hosts_is_blocked_whatever_their_unit(tmp_path, seed):
    _, schedule = _completed(tmp_path, seed, hosts=5)
    assert "The buyer asks for 5, and your bid has 3." in " ".join(map(str, schedule_blockers(schedule)))


@pytest.mark.slow
def test_libreoffice_agrees_with_the_stored_results_of_a_generated_form(tmp_path):
    seed = next(
        seed for seed in range(99) if (form := generated_form(random.Random(seed))).has_formulas and form.options
    )
    content = filled_content(_completed(tmp_path, seed)[1])
    without_results = io.BytesIO()
    openpyxl.load_workbook(io.BytesIO(content)).save(without_results)
    ours = stored_values(content)["Form"]
    for row in stored_values(recalculate_workbook(without_results.getvalue(), tmp_path))["Form"]:
        for cell in row:
            if cell.value and isinstance(cell.value, int | float):
                assert ours[cell.coordinate].value == pytest.approx(cell.value), cell.coordinate


@pytest.mark.parametrize(("percent", "differs"), [(20, False), (23, True)])
def test_a_form_with_another_rate_of_tax_than_the_bid_is_named(tmp_path, percent, differs):
    rows = [
        [*HEAD, "Total"],
        *([*position, None, "=C{r}*D{r}"] for position in (SERVERS, SWITCHES)),
        [None, "Total, net", None, None, "=SUM(E2:E3)"],
        [None, "VAT", None, None, "=E4*0.2"],
        [None, "Total including VAT", None, None, "=E4+E5"],
    ]
    schedule = schedule_of(tmp_path, rows, change_terms(PROJECT, vat_percent=Decimal(percent)))
    notes = [str(task) for task in schedule_tasks(schedule) if "tax" in str(task)]
    assert notes == ["Cell E5 of the form does not calculate with your bid’s tax of 23 %. Check it."] * differs


def test_items_that_are_numbered_with_letters_are_no_exclusion_criteria(tmp_path):
    rows = [[*HEAD, "Amount"], ["A1", *SERVERS[1:]], ["A2", *SWITCHES[1:]], ["B1", *SETUP[1:]]]
    summary = [["Item", "Description", "Amount"], ["A", "Hardware"], ["B", "Services"]]
    path = write_form(tmp_path / "form.xlsx", {"Summary": summary, "Form": rows})
    sheets = file_sheets(path)
    listed, form = with_schedule(path, sheets, open_requirements(path, sheets=sheets)[1], None, {})
    assert not listed.requirements
    assert not listed.others
    assert {"A1", "A2", "B1"} <= {position.number for position in form.positions}
