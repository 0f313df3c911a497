"""The bars have the figures of the bill, and each has the calculation of its own cluster."""

from fractions import Fraction

import pytest

from tests.support.examples import EXAMPLES, assess_example
from wizard.choices.results.explaining import explain_capacity, explain_need
from wizard.choices.results.sizing_bars import column_heading, is_overloaded, sizing_bars
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.results.sizing_table import SizingColumn, StepList
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import GIB


def test_the_overhead_joins_the_need_and_an_overload_is_the_longest_bar():
    steps = StepList()
    steps.start("installed", Text("Installed"), 300 * GIB)
    steps.multiply("node failure", Text("1 node fails"), 2, 3)
    steps.conclude("available", Text("Available"), steps.value)
    steps.start("today", Text("VMs today"), 390 * GIB)
    steps.change_to("overhead", Text("Overhead"), 400 * GIB)
    steps.conclude("required", Text("Required"), steps.value)
    column = SizingColumn("memory", Text("Memory"), tuple(steps.steps))
    _, failure, _, need = sizing_bars(column, ENGLISH)
    assert (failure.length_before, failure.length) == (Fraction(3, 4), Fraction(1, 2))
    assert (need.operation, need.value, need.length, need.corrections) == ("390 + 10", "400", 1, ("Overhead: + 10",))
    assert is_overloaded(column)


@pytest.mark.parametrize(("required", "is_too_much"), [(200, False), (201, True)])
def test_growth_alone_can_overload(required, is_too_much):
    steps = StepList()
    steps.start("available", Text("Available"), 200)
    steps.start("today", Text("VMs today"), 150)
    steps.change_to("growth", Text("Growth"), required)
    steps.conclude("required", Text("Required"), required)
    assert is_overloaded(SizingColumn("cores", Text("Cores"), tuple(steps.steps))) == is_too_much


@pytest.mark.slow
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_the_bars_end_at_the_figures_that_their_calculations_give(path):
    _, assessment = assess_example(path)
    for cluster in (cluster.design for cluster in assessment.chosen.clusters):
        for column in (column for table in sizing_tables(cluster, assessment) for column in table.columns):
            steps = {step.key: step for step in column.steps}
            values = {bar.kind: bar.value for bar in sizing_bars(column, ENGLISH)}
            for key, kind, explain in (
                ("available", "available", explain_capacity),
                ("required", "need", explain_need),
            ):
                assert values[kind] == column.format_value(steps[key], ENGLISH)
                assert steps[key].value in [
                    step.calculation.figure for step in explain(assessment, cluster, column).steps
                ]
            has_raw = column.resource == "storage" and path.stem != "san-reuse"
            assert str(column_heading(column)).endswith("raw") == has_raw
