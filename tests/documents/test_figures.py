"""Figures of the example projects know their unit and where they come from."""

from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path

import pytest

from tests.documents.test_examples import DAY, EXAMPLES, assessed
from wizard.documents.formatting import Formatter
from wizard.documents.offer.source import DocumentSource
from wizard.flow.offers import make_offer
from wizard.model.calculation import Calculation, TracedNumber
from wizard.model.text import ENGLISH, Text
from wizard.persistence.languages import language

PURE = {
    *("bits", "gb", "giga", "kilo", "mega", "tb", "tib"),  # factors between units
    *("compression", "dedup", "factor", "peak", "pue", "rise"),  # how many times as much
    *("deviation", "domains", "groups", "snapshots", "vdevs", "volumes"),  # counts that their names say
}
"""Inputs that have no unit, of all formulas."""


def calculations() -> Iterator[Calculation]:
    for path in EXAMPLES:
        project, assessment = assessed(path)
        yield from assessment.calculations
        yield from (each for one in assessment.topologies if one.design for each in one.design.calculations)
        offer = make_offer(project, assessment, on=DAY)
        yield from () if offer.costs is None else offer.costs.calculations


def test_every_input_of_the_examples_says_its_unit() -> None:
    found = {
        (name, each.formula)
        for each in calculations()
        for name in each.inputs
        if each.units[name] in ("", "count", "ratio") and name not in PURE
    }
    assert found == set()


def test_no_input_of_the_examples_has_a_unit_without_german() -> None:
    symbols = {"", "BTU/Wh", "MB/s", "Mbit/s", "bytes", "s", "EUR", "EUR/kWh"}
    voice = Formatter(language("de"), "EUR")
    units = {unit for each in calculations() for unit in each.units.values()} - symbols
    assert {unit for unit in units if voice.unit_label(unit) == unit and not unit.startswith("bytes/")} == set()


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_an_input_that_is_a_result_is_that_of_the_calculation_it_names(path: Path) -> None:
    project, assessment = assessed(path)
    offers = [make_offer(project, assessment, on=DAY, topology=one.id) for one in assessment.topologies if one.design]
    for offer in offers:
        every = DocumentSource(offer, Formatter(ENGLISH, "EUR"), lambda *_: 0.0).calculations
        by_key = {each.key: each for each in reversed(every)}
        inputs = [(each, name, one) for each in every for name, one in each.inputs.items()]
        single = [
            (each, name, one) for each, name, some in inputs for one in (some if isinstance(some, list) else [some])
        ]
        known = [entry for entry in single if isinstance(entry[2], TracedNumber)]
        wrong = [
            (each.key, name, one.key)
            for each, name, one in known
            if (found := by_key.get(one.key)) is not None
            and (found is each or (found.result, found.unit) != (one, each.units[name]))
        ]
        assert (wrong, len(known) > len(every) / 4) == ([], True)
        # What a site asks for, and how the prices of other topologies add up, is not told; what is given has no more.
        untold = {one.key.partition(".")[2] for _, _, one in known if one.key not in by_key and "given." not in one.key}
        assert {key.partition(".")[0] for key in untold} <= {"demand", "price"}


@pytest.mark.parametrize(
    ("value", "unit", "words"),
    [
        (2_600_000_000, "bytes/s", "2.42 GiB/s"),
        (400_000_000, "bytes/s", "381.47 MiB/s"),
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
def test_an_input_is_written_in_its_unit(value: object, unit: str, words: str) -> None:
    made = Calculation("key", Text("Title"), "nodes", {"nodes": value}, 1, "", units={"nodes": unit})
    assert [
        text.replace("\u202f", " ").replace("\u00a0", " ")
        for _, text in Formatter(ENGLISH, "EUR").calculation_inputs(made)
    ] == [words]
