"""Explanations name every input in words and state sizes in readable units."""

import re
from datetime import date
from functools import cache
from pathlib import Path

import pytest

from wizard.choices.results.explaining import explain_figure, explanation_step
from wizard.documents.wording.formatting import Formatter
from wizard.documents.wording.input_labels import input_label
from wizard.flow.sizing import bundled_sizer
from wizard.model.values.text import Language
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow

EXAMPLES = sorted((Path(__file__).parents[3] / "templates" / "examples").glob("*.json"))
RAW_BYTE_COUNT = re.compile(r"\d(,\d{3}){3}")


@cache
def assess(path):
    return bundled_sizer().size(read_project(path), date(2026, 11, 22))


def all_steps(assessment):
    designs = [judged.design for judged in assessment.topologies]
    for owner in filter(None, (*designs, assessment.chosen, assessment.existing)):
        related = (*assessment.calculations, *owner.calculations)
        yield from (explanation_step(calculation, assessment, related) for calculation in related)


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_no_input_is_an_identifier_or_a_raw_byte_count(path):
    assessment = assess(path)
    formatter = Formatter(Language(), assessment.currency)
    unreadable = {
        (step.calculation.key, entry.name, entry.value)
        for step in all_steps(assessment)
        for entry in formatter.labelled_inputs(step.calculation, step.titles)
        if input_label(step.calculation, entry.name, step.titles) is None or RAW_BYTE_COUNT.search(entry.value)
    }
    assert sorted(unreadable) == []


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_capacity_is_explained_from_raw_to_usable(path):
    assessment = assess(path)
    explanation = explain_figure(assessment, "storage")
    if not explanation.steps:
        return
    keys = [step.calculation.key for step in explanation.steps]
    usable = next(number for number, key in enumerate(keys) if key.endswith("usable_bytes"))
    assert "is usable." in str(explanation.sentence)
    assert not any(key.endswith("raw_bytes") for key in keys[1:])
    for number, step in enumerate(explanation.steps[: usable + 1]):
        assert set(step.titles) <= set(keys[:number])
