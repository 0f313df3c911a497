"""Sent revisions are immutable; the next revision lists its changes, which add up to the cent."""

from decimal import Decimal
from typing import get_args

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.days import DAY
from tests.support.offers.revisions import PROJECT, SIZER
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project
from wizard.model.labels.field_table import FIELDS
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.offer.items.position_numbers import assign_position_numbers
from wizard.persistence.projects import read_project, write_project
from wizard.sending.changes.answer_changes import _COMPARED_PER_FIELD, _IGNORED_FIELDS
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import (
    freeze_revision,
)


def build_internal_offer(project):
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY, view="internal")


@pytest.fixture(scope="module")
def sent():
    project = position_edits.add_position(
        PROJECT, "Installation", unit="day", quantity=Decimal(3), unit_net=Decimal(900)
    )
    return freeze_revision(project, build_internal_offer(project), ENGLISH)


@pytest.mark.slow
def test_a_sent_revision_is_kept_and_the_next_gets_a_letter(sent, tmp_path):
    assert build_internal_offer(PROJECT).revision == "A"
    assert [revision.label for revision in sent.revisions] == ["A"]
    assert build_internal_offer(sent).revision == "A"
    write_project(sent, tmp_path / "p.json")
    assert read_project(tmp_path / "p.json") == sent
    changed = position_edits.change_terms(sent, discount_percent=Decimal(2))
    assert build_internal_offer(changed).revision == "B"
    assert changed.revisions == sent.revisions
    assert build_internal_offer(changed).number == sent.revisions[0].number
    with pytest.raises(InputFault, match="nothing has changed"):
        freeze_revision(sent, build_internal_offer(sent), ENGLISH)


def test_an_offer_that_is_not_sendable_is_not_frozen():
    binding_project = position_edits.change_terms(PROJECT, mode="binding")
    with pytest.raises(InputFault, match="the price is an example"):
        freeze_revision(binding_project, build_internal_offer(binding_project), ENGLISH)


@pytest.mark.slow
def test_position_numbers_are_stable_and_dropped_lines_stay_visible(sent):
    before = {line.key: line.position for line in build_internal_offer(sent).lines}
    first = build_internal_offer(sent).lines[0]
    changed = position_edits.remove_position(sent, build_internal_offer(sent).lines[1])
    changed = position_edits.add_position(changed, "Inserted", group="nodes", unit_net=Decimal(1), after=first.key)
    after = {line.key: line for line in build_internal_offer(changed).lines}
    removed = build_internal_offer(sent).lines[1]
    assert after[removed.key].dropped
    assert after[removed.key].net == 0
    assert all(after[key].position == number for key, number in before.items())
    assert after["own-2"].position in ("01.0015", "01.0025")


@pytest.mark.slow
def test_offer_lists_changes_only_if_it_differs_from_the_last_revision(sent):
    def change_summary(project):
        offer = build_full_offer(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, on=DAY)
        return offer.changes_since, len(offer.changes)

    assert change_summary(PROJECT) == change_summary(sent) == ("", 0)
    assert change_summary(position_edits.change_terms(sent, discount_percent=Decimal(4))) == ("A", 1)


@pytest.mark.slow
@given(
    known=st.dictionaries(st.integers(0, 30), st.integers(1, 40), max_size=20).map(
        lambda drawn: {str(key): number for number, key in enumerate(sorted(drawn), start=1)}
    ),
    data=st.data(),
)
def test_position_numbers_are_unique_and_known_ones_are_kept(known, data):
    known = {key: number * 10 for key, number in known.items()}
    keys = data.draw(st.lists(st.integers(0, 60).map(str), unique=True, max_size=40))
    numbers = assign_position_numbers(keys, known)
    assert set(numbers) == set(keys)
    assert all(numbers[key] == known[key] for key in keys if key in known)
    retired = [number for key, number in known.items() if key not in keys]
    assert len({*numbers.values(), *retired}) == len(keys) + len(retired)


@pytest.mark.parametrize("part", _COMPARED_PER_FIELD)
def test_every_answer_has_a_label_for_the_change_list(part: str) -> None:
    model = (get_args(Project.model_fields[part].annotation) or (Project.model_fields[part].annotation,))[0]
    assert {f"{part}.{field}" for field in model.model_fields} <= FIELDS.keys()


def test_every_project_section_has_a_label_for_the_change_list() -> None:
    assert Project.model_fields.keys() - {*_COMPARED_PER_FIELD, *_IGNORED_FIELDS} <= FIELDS.keys()
