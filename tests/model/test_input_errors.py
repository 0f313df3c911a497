"""The model's errors are translated, and name their field in a file but not beside an input."""

import ast
from datetime import date
from pathlib import Path

import pytest
from pydantic import ValidationError

from wizard.api import InputFault, Project, bundled_sizer, change_project, language
from wizard.model.inputs.answers import with_answers
from wizard.model.values.units import parse_size
from wizard.model.values.validation import describe_rejection

GERMAN = language("de")
GROUP = {"count": 6, "vcpus": 2, "memory": "8 GiB", "disk": "50 GiB"}
PROJECT = Project.model_validate(
    {"format": "rackwright-project/1", "workload": {"groups": [GROUP]}, "sites": [{"name": "A"}, {"name": "B"}]}
)
_NEVER_SHOWN = {"stored/snapshot.py"}
"""A damaged stored result has one message of its own, whatever the cause."""


def _untranslated_checks(path: Path) -> list[int]:
    """Return the lines that raise an error whose English words pydantic would pass on to the user."""
    raised = (node.exc for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))) if isinstance(node, ast.Raise))
    untranslated = ("ValueError", "AssertionError", "PydanticCustomError")
    return [error.lineno for error in raised if error is not None and ast.unparse(error).startswith(untranslated)]


@pytest.mark.slow
def test_no_check_of_the_model_raises_a_plain_value_error() -> None:
    model = Path("wizard/model")
    found = {path.relative_to(model).as_posix(): _untranslated_checks(path) for path in model.rglob("*.py")}
    assert {name for name, lines in found.items() if lines} == _NEVER_SHOWN, "raise InputFault or FieldFault"


@pytest.mark.parametrize(
    ("changes", "field", "reason"),
    [
        ({"sites.0.count": 2}, "sites.0.count", "nur eine Filiale kann für mehrere gleiche Standorte stehen"),
        ({"sites.1.name": "A"}, "sites", "zwei Standorte haben denselben Namen"),
        ({"workload.groups.0.site": "same name"}, "workload.groups.0.site", '"same name" ist keiner der Standorte'),
        (
            {"offer.discount_percent": "1.2345"},
            "offer.discount_percent",
            "höchstens zwei Nachkommastellen sind erlaubt",
        ),
        (
            {"offer.markup_percent": 10, "offer.margin_percent": 10},
            "offer.margin_percent",
            "geben Sie entweder einen Aufschlag oder eine Marge an",
        ),
        ({"workload.groups.0.memory": -1}, "workload.groups.0.memory", "eine Größe kann nicht negativ sein"),
    ],
)
def test_a_file_names_the_field_and_an_input_gives_only_the_reason(changes, field, reason) -> None:
    with pytest.raises(InputFault) as in_file:
        change_project(PROJECT, changes)
    assert in_file.value.lines_in(GERMAN) == (f"{field}: {reason}",)
    with pytest.raises(ValidationError) as in_input:
        with_answers(PROJECT, changes)
    assert describe_rejection(in_input.value.errors()[0]).render(GERMAN) == reason


def test_an_error_without_a_sentence_of_its_own_is_not_left_in_english() -> None:
    with pytest.raises(ValidationError) as raised:
        with_answers(PROJECT, {"sites.0.role": "shop"})
    assert describe_rejection(raised.value.errors()[0]).render(GERMAN) == "dieser Wert ist nicht zulässig"


def test_callers_still_catch_a_value_error() -> None:
    with pytest.raises(ValueError, match=r'^"1,500 GB" could mean 1500 GB or 1.5 GB: enter one of them$'):
        parse_size("1,500 GB")


@pytest.mark.parametrize(
    ("value", "reason"), [("many", "ist keine gültige Größe"), (2.5, "hat den Wert 2,5; das ist keine ganze Zahl")]
)
def test_an_unusable_rule_is_reported_in_german(value, reason) -> None:
    with pytest.raises(InputFault) as raised:
        bundled_sizer().size(
            change_project(PROJECT, {"rules": {"placement.steps": value}}), date(2026, 11, 22), depth="offered"
        )
    assert reason in raised.value.lines_in(GERMAN)[0]
