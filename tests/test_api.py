"""A script that uses only ``wizard.api`` changes a project, and gets an InputFault for unusable input."""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal

import pytest
from pydantic import BaseModel

from wizard.api import InputFault, Project, bundled_sizer, change_project, language, read_project, write_project
from wizard.model.inputs.answers import get_answer
from wizard.model.inputs.offer_terms import OfferTerms, OwnPosition
from wizard.model.parts.catalogue import Platform

DAY = date(2026, 11, 22)
GROUP = {"count": 6, "vcpus": 2, "memory": "8 GiB", "disk": "50 GiB"}
PROJECT = Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": [GROUP]}})


def test_paths_may_be_strings(tmp_path):
    path = str(tmp_path / "deal.rackwright")
    write_project(PROJECT, path)
    assert read_project(path) == PROJECT


def test_changes_are_written_as_in_a_file_or_as_python_values():
    changes = {"workload.years": 5, "workload.groups.0.memory": "16 GiB", "availability.ha": True}
    changed = change_project(PROJECT, {**changes, "budget.net": Decimal("50000.50")})
    assert (changed.workload.years, changed.workload.groups[0].memory) == (5, 16 * 2**30)
    assert (changed.availability.ha, changed.budget.net) == (True, Decimal("50000.50"))
    assert change_project(changed, {"workload.years": None}).workload.years == PROJECT.workload.years


def _fields_with_default(record: BaseModel, path: tuple[str, ...] = ()) -> Iterator[tuple[str, type, str]]:
    """Yield the path, the class and the name of every optional field in a record, at any depth."""
    for name, field in type(record).model_fields.items():
        if not field.is_required():
            yield ".".join((*path, name)), type(record), name
        value = getattr(record, name)
        if isinstance(value, BaseModel):
            yield from _fields_with_default(value, (*path, name))
        elif isinstance(value, tuple) and value and isinstance(value[0], BaseModel):
            yield from _fields_with_default(value[0], (*path, name, "0"))


def test_none_is_accepted_for_every_field_and_adds_no_section():
    paths = [
        path
        for path, _, _ in _fields_with_default(PROJECT)
        if path not in ("workload", "workload.groups", "workload.groups.0.count")
    ]
    paths += ["availability.ha", "offer.currency.rate", "backup.keep.daily", "survey.anything"]
    assert len(paths) > 150
    assert change_project(PROJECT, dict.fromkeys(paths)) == PROJECT


@pytest.mark.slow
def test_none_restores_the_default_of_every_field_that_a_deal_has_set():
    deal = read_project("tests/data/releases/babf0f50/sent-optional-items.rackwright")
    hardware = deal.revisions[0].configuration
    deal = change_project(deal, {"revisions": None, "configuration": hardware, "offer.goal": "Leave VMware"})
    restored = set()
    for path, record, name in _fields_with_default(deal):
        default = record.model_fields[name].get_default(call_default_factory=True)
        if get_answer(deal, path) == default or (record, name) in restored:
            continue
        try:
            changed = change_project(deal, {path: None})
        except InputFault as fault:
            assert "null" not in str(fault), "only another field may need this one"  # noqa: PT017
        else:
            assert get_answer(changed, path) == default, path
            restored.add((record, name))
    assert {OfferTerms, OwnPosition, Platform} <= {record for record, _ in restored}


def test_a_file_may_have_null_for_a_default_of_the_offer_and_the_tender():
    answer = {"row": 1, "requirement": "3 servers", "figures": None}
    project = change_project(PROJECT, {"offer": {"goal": None, "costs": {"years": None}}, "tender": [answer]})
    assert (project.offer, project.tender[0].figures) == (PROJECT.offer, ())


def test_changes_may_depend_on_each_other():
    changed = change_project(PROJECT, {"workload.groups.0.site": "North", "sites": [{"name": "North"}]})
    assert changed.workload.groups[0].site == changed.sites[0].name == "North"


def test_an_answer_closes_its_open_question():
    asked = change_project(PROJECT, {"unknown": ["availability.ha", "workload.years"]})
    assert change_project(asked, {"workload.years": 5}).unknown == ("availability.ha",)


@pytest.mark.parametrize(
    ("path", "value", "line"),
    [
        ("workload.growth_percent_per_year", -500, "workload.growth_percent_per_year: "),
        ("workload.yaers", 5, 'workload.yaers: unknown; did you mean "years"?'),
        ("workload.yaers", None, 'workload.yaers: unknown; did you mean "years"?'),
        ("workload.groups.0.vcpus", None, "workload.groups.0.vcpus: is missing"),
        ("sites.0.count", None, "sites.0: does not exist"),
        ("worklod.years", 5, 'worklod: unknown; did you mean "workload"?'),
        ("workload.years", True, "workload.years: "),
        ("workload.groups.0.memory", 16, "workload.groups.0.memory: "),
        ("workload.groups.1.count", 2, "workload.groups.1: does not exist; the list has 1 entry"),
        ("sites.0.name", "North", "sites.0: does not exist"),
        ("workload.groups.0.count.low", 2, "workload.groups.0.count: is a single value"),
        ("customer.language", "xx", "customer.language: "),
        ("customer.name", object(), "customer.name: "),
    ],
)
def test_an_invalid_change_names_its_field(path, value, line):
    with pytest.raises(InputFault) as raised:
        change_project(PROJECT, {path: value})
    assert raised.value.lines[0].startswith(line)


@pytest.mark.parametrize(
    ("update", "field"),
    [
        ({"availability": {"ha": True}}, "availability"),
        ({"workload": PROJECT.workload.model_copy(update={"groups": [GROUP]})}, "workload.groups.0"),
        (
            {"workload": PROJECT.workload.model_copy(update={"growth_percent_per_year": -500})},
            "workload.growth_percent_per_year",
        ),
    ],
)
def test_sizing_names_a_value_that_bypassed_validation(update, field):
    with pytest.raises(InputFault, match=f"^{field}: "):
        bundled_sizer().size(PROJECT.model_copy(update=update), DAY)


def test_an_unknown_language_lists_the_known_ones():
    with pytest.raises(InputFault, match="en, de"):
        language("fr")
