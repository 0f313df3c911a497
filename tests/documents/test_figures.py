"""Figures of the example projects have a unit and a provenance."""

from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.examples import EXAMPLES, assess_example
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import Formatter
from wizard.flow.offers import make_offer
from wizard.model.values.calculation import Calculation, TracedNumber
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.languages import language

UNITLESS_INPUTS = {
    *("bits", "gb", "giga", "kilo", "mega", "tb", "tib"),  # unit conversion factors
    *("fewest_groups", "groups_per_osd"),  # placement groups
    *("compression", "dedup", "factor", "peak", "pue", "rise"),  # multipliers
    *(
        "deviation",
        "domains",
        "groups",
        "intervals",
        "snapshots",
        "vdevs",
        "volumes",
    ),  # counts named by their unit
}
"""Names of the formula inputs that have no unit."""


def example_calculations() -> Iterator[Calculation]:
    for path in EXAMPLES:
        project, assessment = assess_example(path)
        yield from assessment.calculations
        yield from (
            calculation
            for topology in assessment.topologies
            if topology.design
            for calculation in topology.design.calculations
        )
        offer = make_offer(project, assessment, on=DAY)
        yield from () if offer.costs is None else offer.costs.calculations


@pytest.mark.slow
def test_every_example_input_has_a_unit() -> None:
    without_unit = {
        (name, calculation.formula)
        for calculation in example_calculations()
        for name in calculation.inputs
        if calculation.units[name] in ("", "count", "ratio") and name not in UNITLESS_INPUTS
    }
    assert without_unit == set()


@pytest.mark.slow
def test_every_input_unit_has_a_german_translation() -> None:
    symbols = {"", "BTU/Wh", "MB/s", "Mbit/s", "bytes", "s", "EUR", "EUR/kWh"}
    formatter = Formatter(language("de"), "EUR")
    units = {unit for calculation in example_calculations() for unit in calculation.units.values()} - symbols
    assert {unit for unit in units if formatter.unit_label(unit) == unit and not unit.startswith("bytes/")} == set()


@pytest.mark.sweep
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_traced_input_matches_its_source_calculation(path: Path) -> None:
    project, assessment = assess_example(path)
    offers = [
        make_offer(project, assessment, on=DAY, topology=topology.id)
        for topology in assessment.topologies
        if topology.design
    ]
    for offer in offers:
        calculations = DocumentSource(offer, Formatter(ENGLISH, "EUR"), lambda *_: 0.0).calculations
        by_key = {calculation.key: calculation for calculation in reversed(calculations)}
        inputs = [
            (calculation, name, value) for calculation in calculations for name, value in calculation.inputs.items()
        ]
        scalars = [
            (calculation, name, value)
            for calculation, name, values in inputs
            for value in (values if isinstance(values, list) else [values])
        ]
        traced = [entry for entry in scalars if isinstance(entry[2], TracedNumber)]
        mismatches = [
            (calculation.key, name, value.key)
            for calculation, name, value in traced
            if (origin := by_key.get(value.key)) is not None
            and (origin is calculation or (origin.result, origin.unit) != (value, calculation.units[name]))
        ]
        assert (mismatches, len(traced) > len(calculations) / 4) == ([], True)
        # Per-site demand and the price totals of other topologies are not documented; given values have no calculation.
        undocumented = {
            value.key.partition(".")[2]
            for _, _, value in traced
            if value.key not in by_key and "given." not in value.key
        }
        assert {key.partition(".")[0] for key in undocumented} <= {"demand", "price"}


@pytest.mark.parametrize(
    ("value", "unit", "words"),
    [
        (2_600_000_000, "bytes/s", "2.42 GiB/s"),
        (400_000_000, "bytes/s", "381.46 MiB/s"),
        (2**30, "bytes/TiB", "1 GiB/TiB"),
        (Fraction(1, 8), "s/node", "0.125 s per node"),
        (4, "nodes", "4"),
        (1, "drives", "1 drive"),
        (10**9, "", "1,000,000,000"),
        ([14, 8], "backups", "14; 8 backups"),
        ([1] * 13 + [7] * 2 + [30], "days", "13 × 1; 2 × 7; 30 days"),
        (list(range(14)), "days", "0; 1; 2; 3; 4; 5; 6; 7; 8; 9; 10; 11; … days"),
    ],
)
def test_input_is_formatted_with_its_unit(value: object, unit: str, words: str) -> None:
    calculation = Calculation("key", Text("Title"), "nodes", {"nodes": value}, 1, "", units={"nodes": unit})
    assert [
        text.replace("\u202f", " ").replace("\u00a0", " ")
        for _, text in Formatter(ENGLISH, "EUR").calculation_inputs(calculation)
    ] == [words]
