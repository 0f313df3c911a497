"""The laws of a price list's rows.

- A row becomes the right part, or is visibly doubted. What it does not state is marked as assumed.
- A price with a slipped digit starts unticked, in the first list and in a later one, and no true price does.
"""

import random
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.prices.generated_rows import STYLES, generate_rows, part_number, write_rows
from wizard.model.parts.price_mapping import PriceMapping
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.catalogue.part_edits import part_group_name
from wizard.prices.parts.new_parts import sketch_row
from wizard.prices.price_lists.price_list_import import import_price_list

pytestmark = pytest.mark.slow
LISTS = [(style, seed) for seed in range(4) for style in STYLES]


def load(tmp_path, rows, seed, catalogue=None):
    path = write_rows(tmp_path / "list.csv", rows, "USD" if seed == 2 else "EUR")
    mapping = PriceMapping(supplier="A", markup_percent=15)
    return import_price_list(path, catalogue or bundled_catalogue(), DAY, (), mapping, accept=True)


def check_server(row, values):
    bays = {}
    for bay in map(dict, values["bays"]):
        kind = (bay["form"], frozenset(bay["interfaces"]))
        bays[kind] = bays.get(kind, 0) + bay["count"]
    assert row.facts["role"] in values["roles"], row.text
    if "bays" not in values.get("assumed", ()):
        assert bays == row.facts["bays"], row.text


@pytest.mark.parametrize(("style", "seed"), LISTS)
def test_a_row_becomes_the_right_part_or_asks_for_its_data(tmp_path, style, seed):
    rows = generate_rows(style, seed)
    catalogue, report, _ = load(tmp_path, rows, seed)
    parts = {part.number: part for part in catalogue.parts.values()}
    questions = {question.row.part: question for question in report.questions}
    for index, row in enumerate(rows):
        part = parts.get(part_number(index))
        if part is None:
            assert part_number(index) in questions, row.text
            sketch = sketch_row(questions[part_number(index)].row, catalogue)
            group, values = sketch.group, sketch.values
        else:
            group, values = part_group_name(catalogue, part.id), dict(part)
        assert group == row.group, row.text
        if group == "platforms":
            check_server(row, values)
        else:
            assert {name: values[name] for name in row.facts} == row.facts, row.text
    assert len(report.taken_for) == len(rows)
    assert {problem.kind for problem in report.problems} <= {"incomplete"}


@pytest.mark.parametrize(("style", "seed"), LISTS)
def test_a_slipped_digit_is_left_out(tmp_path, style, seed):
    rng = random.Random(seed)
    # Accessories have no example price with which their first price could be compared.
    rows = [row for row in generate_rows(style, seed) if row.group != "accessories"]
    own, report, _ = load(tmp_path, rows, seed)
    usable = {price.part for price in report.prices}
    slipped = set()
    for index in rng.sample(range(len(rows)), (len(rows) + 1) // 2):
        rows[index] = rows[index]._replace(price=rows[index].price * rng.choice((Decimal("0.1"), 10)))
        slipped.add(part_number(index))
    for catalogue in (bundled_catalogue(), own):
        assert {price.part for price in load(tmp_path, rows, seed, catalogue).report.prices} == usable - slipped
