"""Charts are true to scale, and what is said beside them has the same figures."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.documents import sample
from tests.documents.drawings.test_scene import VOICE, check
from tests.documents.offer.test_kinds_of_positions import COSTS, TERMS
from tests.documents.offer.test_known_offer import plain, under_headings
from tests.flow.offer.test_sendable import offered, project
from wizard.documents import fonts
from wizard.documents.blocks import Paragraph, Table
from wizard.documents.drawings.charts import GrowthSeries, cost_breakdown_scene, growth_scene
from wizard.documents.drawings.costs import cumulative_cost_scene
from wizard.documents.drawings.scene import Label, Line, Rect, Scene
from wizard.model.calculation import Calculation
from wizard.model.running import Expansion, ExpansionPart, Runway
from wizard.model.text import Text
from wizard.model.units import GIB, TIB

D = Decimal
HALF = Fraction(1, 2)


def label(scene: Scene, words: str) -> Label:
    return next(shape for shape in scene.shapes if isinstance(shape, Label) and plain(shape.text) == words)


def test_growth_is_drawn_between_nothing_and_what_there_is() -> None:
    """A demand of a half that doubles in two years; the horizon is the year after today."""
    scene = growth_scene([GrowthSeries("Cores", (HALF, Fraction(3, 4), Fraction(1)))], 1, VOICE, fonts.measure_label)
    check(scene)
    lines = [shape for shape in scene.shapes if isinstance(shape, Line)]
    across = {line.points[0][1]: line.role for line in lines if line.points[0][1] == line.points[-1][1]}
    full, *_, nothing = sorted(across)
    assert [role for _, role in sorted(across.items())] == ["red", "line", "line", "line", "line"]
    curve = next(line for line in lines if line.role == "accent")
    assert [(nothing - y) / (nothing - full) for _, y in curve.points] == pytest.approx([0.5, 0.75, 1])
    years = [label(scene, words).x for words in ("today", "year 1", "year 2")]
    assert [x for x, _ in curve.points] == pytest.approx(years)
    horizon = next(line for line in lines if line.dash == (3, 2))
    assert {x for x, _ in horizon.points} == {years[1]}
    assert sorted(y for _, y in horizon.points) == pytest.approx([full, nothing])


def test_parts_of_the_price_are_as_long_as_they_are_dear() -> None:
    scene = cost_breakdown_scene([("Nodes", D(300)), ("Backup", D(100))], VOICE, fonts.measure_label)
    long, short = (shape for shape in scene.shapes if isinstance(shape, Rect))
    assert long.width == pytest.approx(3 * short.width)
    assert label(scene, "300.00 EUR · 75 %").y < label(scene, "100.00 EUR · 25 %").y


def test_costs_are_added_up_from_year_to_year() -> None:
    costs = offered(project(**TERMS, costs=COSTS)).costs
    assert costs is not None
    scene = cumulative_cost_scene(costs, VOICE, fonts.measure_label)
    bars = [shape for shape in scene.shapes if isinstance(shape, Rect) and shape.width > 8]
    high: dict[float, float] = {}
    for bar in bars:
        high[bar.x] = high.get(bar.x, 0) + bar.height
    # Until the end of year 1 and 2, beside staying as it is: the sums of test_kinds_of_positions.
    amounts = [21_046.5, 1_000, 42_141.6, 2_600]
    assert [each / max(high.values()) for _, each in sorted(high.items())] == pytest.approx(
        [each / 42_141.6 for each in amounts]
    )
    assert label(scene, "21").x < label(scene, "42").x, "in thousands, above the bars"


def grown() -> dict[str, list[object]]:
    """Return an offer of a design that is full after two years and a half, and of the step that follows."""
    runways = (
        Runway("cores", Text("Cores"), 84, 96, 30),
        Runway("memory", Text("Memory"), 1100 * GIB, 1488 * GIB, 36),
        Runway("storage", Text("Storage"), 25 * TIB, 32 * TIB, None),
    )
    parts = (
        ExpansionPart(Text("Server"), 2, D(100), D(200), "once"),
        ExpansionPart(Text("Care"), 2, D(10), D(20), "year"),
    )
    found = Expansion(D(10), runways, runways[0], date(2029, 5, 1), parts, Text("The step to 4 years."))
    offer = sample.offer()
    inputs = {"growth": Fraction(1, 10), "years": 3}
    rate = Calculation("demand.memory_bytes", Text("Memory"), "growth", inputs, 1, "bytes", ())
    demand = replace(offer.assessment.demand, memory_bytes=rate.figure)
    assessment = replace(offer.assessment, demand=demand, calculations=(rate,))
    return under_headings(replace(offer, expansion=found, assessment=assessment))  # type: ignore[return-value]


def test_it_says_how_long_the_design_lasts_and_what_comes_then() -> None:
    under = grown()
    words = next(block.text for block in under["growth"] if isinstance(block, Paragraph))
    assert plain(words).startswith(
        "Demand grows by 10 % a year; the design is sized for 3 years. First to run out: Cores, in May 2029."
    )
    growth, expansion = (
        [tuple(map(plain, row.cells)) for block in under[anchor] if isinstance(block, Table) for row in block.rows]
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
