"""Signed differences between two recommended designs."""

from dataclasses import replace
from decimal import Decimal

from tests.support.documents import sample
from tests.support.examples import EXAMPLES, assess_example
from wizard.choices.results.changes import announce_result, price_change
from wizard.choices.results.explaining import explain_figure
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design


def assessment_for(design: Design) -> Assessment:
    return sample.assessment(design)


def test_a_changed_price_has_its_sign() -> None:
    old = replace(assessment_for(sample.design()), offer_total_net=Decimal(1000))
    new = replace(old, offer_total_net=Decimal("4410.40"))
    assert str(price_change(old, new)) == "+3,410 EUR"
    assert str(price_change(new, old)) == "−3,410 EUR"
    assert price_change(old, old) is None
    assert price_change(replace(old, offer_total_net=None), new) is None


def test_result_is_announced_in_one_sentence() -> None:
    """Four nodes host guests; 1,500.60 rounds to 1,501, and differences are rounded like the amounts."""
    old = replace(assessment_for(sample.design(4)), budget_net=None)
    assert str(announce_result(old, Decimal("1500.60"))) == "1,501 EUR; 4 nodes"
    assert str(announce_result(old, Decimal(1500), (old, Decimal(1200)))) == "1,500 EUR, 300 more; 4 nodes"
    assert str(announce_result(old, Decimal(1200), (old, Decimal(1500)))) == "1,200 EUR, 300 less; 4 nodes"
    no_recommendation = replace(old, recommended=None)
    assert str(announce_result(no_recommendation, Decimal(0))) == f"No topology fits. {old.recommendation}"


def test_an_explanation_has_the_source_of_every_rule() -> None:
    assessment = assessment_for(sample.design())
    assert assessment.best is not None
    for figure in ("cores", "memory", "storage"):
        explanation = explain_figure(assessment, figure)
        for step in explanation.steps:
            assert [rule for rule, _ in step.rules] == list(dict.fromkeys(step.calculation.rules))


def test_explanation_lists_the_figure_first_and_then_its_inputs() -> None:
    assessment = assess_example(next(path for path in EXAMPLES if path.stem == "vmware-replacement"))[1]
    assert assessment.best is not None
    keys = [step.calculation.key for step in explain_figure(assessment, "memory").steps]
    assert keys == [
        "compute.memory_needed_after_failure_bytes",
        "compute.memory_after_failure_bytes",
        "demand.memory_bytes",
        "demand.memory_overhead_bytes",
        "compute.guest_memory_per_node",
        "compute.kernel_memory",
        "compute.reserved_memory",
    ]
