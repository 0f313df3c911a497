"""Formulas evaluate exactly, and any other Python expression is rejected."""

from decimal import Decimal
from fractions import Fraction

import pytest

from wizard.engine.calculation.formula import Formula, compile_formula

HALF = Fraction(1, 2)
THIRD = Fraction(1, 3)


@pytest.mark.parametrize(
    ("text", "inputs", "result"),
    [
        ("ceil(vcpus / ratio)", {"vcpus": 440, "ratio": 4}, 110),
        ("ceil(vcpus / ratio)", {"vcpus": 441, "ratio": 4}, 111),
        ("ceil(vcpus / ratio)", {"vcpus": 441, "ratio": Fraction(9, 2)}, 98),
        ("ceil(vcpus / (ratio * nodes))", {"vcpus": 10**30 + 1, "ratio": THIRD, "nodes": 3}, 10**30 + 1),
        ("ceil(share * memory)", {"share": Fraction(1, 10), "memory": 2**40}, 109951162778),
        ("ceil(a / b)", {"a": -7, "b": 2}, -3),
        ("ceil(today * (1 + growth) ** years)", {"today": 400, "growth": Fraction(1, 10), "years": 1}, 440),
        ("a ** b", {"a": 2, "b": -1}, HALF),
        ("floor(a / b)", {"a": 7, "b": 2}, 3),
        ("floor(a / b)", {"a": -7, "b": 2}, -4),
        ("floor(a / b / c * d)", {"a": 7, "b": HALF, "c": 3, "d": 2}, 9),
        ("floor(a - b)", {"a": 7, "b": THIRD}, 6),
        ("round(a / b)", {"a": 5, "b": 2}, 3),
        ("round(a)", {"a": Fraction(249, 100)}, 2),
        ("a / b", {"a": 1, "b": 3}, THIRD),
        ("a // b", {"a": 7, "b": 2}, 3),
        ("max(a, -b)", {"a": -3, "b": 2}, -2),
        ("sum(lines)", {"lines": []}, 0),
    ],
)
def test_formulas_are_exact(text, inputs, result):
    assert Formula(text)(**inputs) == result
    assert Formula(text).evaluate({**inputs, "besides": None}) == result


def test_recorded_inputs_may_be_decimals():
    assert compile_formula("sum(lines) / n").evaluate(
        {"lines": [Decimal("0.10"), Decimal("0.20")], "n": Decimal(3)}
    ) == Fraction(1, 10)


def test_float_inputs_are_rejected():
    with pytest.raises(AttributeError):
        Formula("ceil(a / b)")(a=0.1, b=3)


@pytest.mark.parametrize(
    "text",
    [
        "__import__('os')",
        "a.b",
        "a[0]",
        "[x for x in a]",
        "a if a else b",
        "'text'",
        "1.5 * a",
        "a % b",
        "a == b",
        "not a",
        "lambda: a",
        "f(a)",
        "min",
        "Fraction(a, b)",
        "max(a, key=b)",
        "min(*a)",
        "ceil(a, b)",
        "(a := 1)",
    ],
)
def test_unsupported_syntax_is_rejected(text):
    with pytest.raises(ValueError, match="a formula cannot contain"):
        Formula(text)


def test_long_sum_is_supported():
    """A yearly total is written out term by term, however many lines it has."""
    names = [f"line_{number}" for number in range(300)]
    assert Formula(" + ".join(names))(**dict.fromkeys(names, 2)) == 600
