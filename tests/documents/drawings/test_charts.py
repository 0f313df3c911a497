"""Charts are drawn to scale, and the accompanying text has the same figures."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.support.documents import sample
from tests.support.documents.blocks import blocks_by_heading, with_plain_spaces
from tests.support.documents.item_kinds import COSTS, TERMS
from tests.support.documents.scenes import FORMATTER, assert_valid_layout
from tests.support.offers.single_part import binding_project_with, build_single_part_offer
from wizard.documents import fonts
from wizard.documents.blocks import Paragraph, Table
from wizard.documents.drawings.charts import GrowthSeries, cost_breakdown_scene, growth_scene
from wizard.documents.drawings.costs import cumulative_cost_scene
from wizard.documents.drawings.scene import Label, Line, Rect, Scene
from wizard.model.sales.running_costs import Expansion, ExpansionPart, Runway
from wizard.model.values.calculation import Calculation
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, TIB

D = Decimal
HALF = Fraction(1, 2)


def find_label(scene: Scene, text: str) -> Label:
    return next(shape for shape in scene.shapes if isinstance(shape, Label) and with_plain_spaces(shape.text) == text)


@pytest.mark.slow
def test_growth_curve_is_scaled_from_zero_to_full_capacity() -> None:
    """Demand starts at 50 % and doubles in two years; the planning horizon is year 1."""
    scene = growth_scene(
        [GrowthSeries("Cores", (HALF, Fraction(3, 4), Fraction(1)))], 1, FORMATTER, fonts.measure_label
    )
    assert_valid_layout(scene)
    lines = [shape for shape in scene.shapes if isinstance(shape, Line)]
    horizontal_roles = {line.points[0][1]: line.role for line in lines if line.points[0][1] == line.points[-1][1]}
    full_y, *_, zero_y = sorted(horizontal_roles)
    assert [role for _, role in sorted(horizontal_roles.items())] == ["red", "line", "line", "line", "line"]
    curve = next(line for line in lines if line.role == "accent")
    assert [(zero_y - y) / (zero_y - full_y) for _, y in curve.points] == pytest.approx([0.5, 0.75, 1])
    years = [find_label(scene, text).x for text in ("today", "year 1", "year 2")]
    assert [x for x, _ in curve.points] == pytest.approx(years)
    horizon = next(line for line in lines if line.dash == (3, 2))
    assert {x for x, _ in horizon.points} == {years[1]}
    assert sorted(y for _, y in horizon.points) == pytest.approx([full_y, zero_y])


def test_cost_bars_are_proportional_to_their_amounts() -> None:
    scene = cost_breakdown_scene([("Nodes", D(300)), ("Backup", D(100))], FORMATTER, fonts.measure_label)
    long, short = (shape for shape in scene.shapes if isinstance(shape, Rect))
    assert long.width == pytest.approx(3 * short.width)
    assert find_label(scene, "300.00 EUR · 75 %").y < find_label(scene, "100.00 EUR · 25 %").y


def test_cost_chart_is_cumulative() -> None:
    costs = build_single_part_offer(binding_project_with(**TERMS, costs=COSTS)).costs
    assert costs is not None
    scene = cumulative_cost_scene(costs, FORMATTER, fonts.measure_label)
    bars = [shape for shape in scene.shapes if isinstance(shape, Rect) and shape.width > 8]
    heights: dict[float, float] = {}
    for bar in bars:
        heights[bar.x] = heights.get(bar.x, 0) + bar.height
    # Cumulative costs after years 1 and 2; totals from test_kinds_of_positions.
    amounts = [21_046.5, 42_141.6]
    assert [height / max(heights.values()) for _, height in sorted(heights.items())] == pytest.approx(
        [amount / 42_141.6 for amount in amounts]
    )
    assert find_label(scene, "21").x < find_label(scene, "42").x, "in thousands, above the bars"


def expansion_offer_blocks() -> dict[str, list[object]]:
    """Return the blocks by heading for a design with a runway of 30 months and a planned expansion."""
    runways = (
        Runway("cores", Text("Cores"), 84, 96, 30),
        Runway("memory", Text("Memory"), 1100 * GIB, 1488 * GIB, 36),
        Runway("storage", Text("Storage"), 25 * TIB, 32 * TIB, None),
    )
    parts = (
        ExpansionPart(Text("Server"), 2, D(100), D(200), "once"),
        ExpansionPart(Text("Care"), 2, D(10), D(20), "year"),
    )
    expansion = Expansion(D(10), runways, runways[0], date(2029, 5, 1), parts, Text("The step to 4 years."))
    offer = sample.offer()
    inputs = {"growth": Fraction(1, 10), "years": 3}
    rate = Calculation("demand.memory_bytes", Text("Memory"), "growth", inputs, 1, "bytes", ())
    demand = replace(offer.assessment.demand, memory_bytes=rate.figure)
    assessment = replace(offer.assessment, demand=demand, calculations=(rate,))
    return blocks_by_heading(replace(offer, expansion=expansion, assessment=assessment))  # type: ignore[return-value]


def test_offer_states_runway_and_next_expansion() -> None:
    sections = expansion_offer_blocks()
    text = next(block.text for block in sections["growth"] if isinstance(block, Paragraph))
    assert with_plain_spaces(text).startswith(
        "Demand grows by 10 % a year; the design is sized for 3 years. First to run out: Cores, in May 2029."
    )
    growth, expansion = (
        [
            tuple(map(with_plain_spaces, row.cells))
            for block in sections[anchor]
            if isinstance(block, Table)
            for row in block.rows
        ]
        for anchor in ("growth", "expansion")
    )
    assert growth == [
        ("Cores", "84", "96", "2 years and 6 months"),
        ("Memory", "1.07 TiB", "1.45 TiB", "3 years"),
        ("Storage", "25 TiB", "32 TiB", "more than 20 years"),
    ]
    assert expansion == [
        ("Server", "2", "one-off", "100", "200"),
        ("Care", "2", "per year", "10", "20"),
        ("Total", "", "one-off", "", "200.00"),
        ("Total", "", "per year", "", "20.00"),
    ]
