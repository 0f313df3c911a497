"""Differences of two recommended designs, with their signs."""

from dataclasses import replace
from decimal import Decimal

from tests.documents import sample
from tests.documents.test_examples import EXAMPLES, assessed
from wizard.flow.results.changes import announce_result, figure_changes
from wizard.flow.results.explaining import explain_figure
from wizard.model.assessment import Assessment, Design
from wizard.model.units import GIB


def judged(design: Design) -> Assessment:
    return sample.assessment(design)


def words(before: Assessment, after: Assessment) -> dict[str, str]:
    return {key: str(text) for key, text in figure_changes(before, after).items()}


def test_nothing_changed_is_nothing() -> None:
    assert words(judged(sample.design()), judged(sample.design())) == {}


def test_every_figure_has_its_difference_and_sign() -> None:
    old = sample.design(4)
    new = replace(
        old,
        nodes=tuple(replace(one, count=one.count + 1) if one.role == "compute" else one for one in old.nodes),
        compute=replace(
            old.compute,
            cores_after_failure=old.compute.cores_after_failure + 32,
            memory_needed_after_failure_bytes=old.compute.memory_needed_after_failure_bytes - 8 * GIB,
        ),
        price=replace(old.price, total_net=old.price.total_net + Decimal("3410.40")),
        power=replace(old.power, typical_watts=old.power.typical_watts - 50),
    )
    assert words(judged(old), judged(new)) == {
        "nodes": "+1 node",
        "cores": "+32",
        "memory": "−8 GiB required",
        "price": "+3,410 EUR",
        "power": "−50 W",
    }
    back = words(judged(new), judged(old))
    assert (back["nodes"], back["price"]) == ("−1 node", "−3,410 EUR")


def test_a_result_is_said_in_one_sentence() -> None:
    """Four nodes carry guests; 1,500.60 are rounded to 1,501, and a difference as the amounts that it is of."""
    old = judged(sample.design(4))
    assert str(announce_result(old, Decimal("1500.60"))) == "1,501 EUR; 4 nodes"
    assert str(announce_result(old, Decimal(1500), (old, Decimal(1200)))) == "1,500 EUR, 300 more; 4 nodes"
    assert str(announce_result(old, Decimal(1200), (old, Decimal(1500)))) == "1,200 EUR, 300 less; 4 nodes"
    none = replace(old, recommended=None)
    assert str(announce_result(none, Decimal(0))) == f"No topology fits. {old.recommendation}"


def test_where_nothing_is_recommended_nothing_is_compared() -> None:
    good = judged(sample.design())
    assert figure_changes(replace(good, recommended=None), good) == {}


def test_an_explanation_has_the_source_of_every_rule() -> None:
    assessment = judged(sample.design())
    assert assessment.best is not None
    for figure in ("nodes", "cores", "memory", "storage", "price"):
        found = explain_figure(assessment, assessment.best, figure)
        for one in found.steps:
            assert [rule for rule, _ in one.rules] == list(dict.fromkeys(one.calculation.rules))


def test_an_explanation_begins_with_the_figure_and_goes_on_with_what_it_is_made_of() -> None:
    assessment = assessed(next(path for path in EXAMPLES if path.stem == "vmware-replacement"))[1]
    assert assessment.best is not None
    keys = [one.calculation.key for one in explain_figure(assessment, assessment.best, "memory").steps]
    assert keys == [
        "compute.memory_needed_after_failure_bytes",
        "compute.memory_after_failure_bytes",
        "demand.memory_bytes",
        "compute.guest_memory_per_node",
        "compute.reserved_memory",
    ]
