"""Sent revisions stay as they were; the next one says what changed and adds up to the cent."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from pathlib import Path
from typing import get_args

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.documents import sample
from tests.flow.offer.test_sendable import SOLD, project
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.export.revisions import (
    _COMPARED_PER_FIELD,
    _IGNORED_FIELDS,
    changes_since_last_revision,
    freeze_revision,
)
from wizard.flow.offer import positions
from wizard.flow.offer.position_numbers import assign_position_numbers
from wizard.flow.offer.revision_labels import offer_revision_letter
from wizard.flow.offers import make_offer
from wizard.flow.project.answer_names import ANSWER_NAMES
from wizard.flow.sizing import bundled_sizer
from wizard.model.faults import InputFault
from wizard.model.project import Project, Topology
from wizard.model.text import ENGLISH
from wizard.persistence.projects import read_project, write_project

DAY = date(2026, 11, 22)
SIZER = bundled_sizer()
PROJECT = positions.change_terms(read_project(Path("templates/examples/small-company-ha.json")), vendor="Haus & Co")


def offered(project):
    return make_offer(project, SIZER.size(project, DAY), on=DAY, view="internal")


@pytest.fixture(scope="module")
def sent():
    project = positions.add_position(PROJECT, "Installation", unit="day", quantity=Decimal(3), unit_net=Decimal(900))
    return freeze_revision(project, offered(project), ENGLISH)


def test_a_sent_revision_is_kept_and_the_next_gets_a_letter(sent, tmp_path):
    assert offer_revision_letter(PROJECT, offered(PROJECT)) == "A"
    assert [one.label for one in sent.revisions] == ["A"]
    assert offer_revision_letter(sent, offered(sent)) == "A"
    write_project(sent, tmp_path / "p.json")
    assert read_project(tmp_path / "p.json") == sent
    changed = positions.change_terms(sent, discount_percent=Decimal(2))
    assert offer_revision_letter(changed, offered(changed)) == "B"
    assert changed.revisions == sent.revisions
    assert offered(changed).number == sent.revisions[0].number
    with pytest.raises(InputFault, match="nothing has changed"):
        freeze_revision(sent, offered(sent), ENGLISH)


def test_the_same_answers_offered_otherwise_are_the_next_revision(sent):
    assessment = SIZER.size(sent, DAY)
    assert make_offer(sent, assessment, on=DAY).revision == "A"
    best = assessment.best
    part, *others = best.design.bill
    dearer = replace(part, unit_net=part.unit_net + 1, net=part.net + part.quantity)
    judged = replace(best, design=replace(best.design, bill=(dearer, *others)))
    listed = tuple(judged if one is best else one for one in assessment.topologies)
    changed = make_offer(sent, replace(assessment, topologies=listed), on=DAY)
    assert changed.revision == "B"
    assert [one.label for one in freeze_revision(sent, changed, ENGLISH).revisions] == ["A", "B"]


def test_an_offer_that_is_not_sendable_is_not_frozen():
    firm = positions.change_terms(PROJECT, mode="binding")
    with pytest.raises(InputFault, match="indicative"):
        freeze_revision(firm, offered(firm), ENGLISH)


def test_numbers_stay_and_what_is_dropped_stays_in_sight(sent):
    before = {line.key: line.position for line in offered(sent).lines}
    first = offered(sent).lines[0]
    changed = positions.remove_position(sent, offered(sent).lines[1])
    changed = positions.add_position(changed, "Inserted", group="nodes", unit_net=Decimal(1), after=first.key)
    after = {line.key: line for line in offered(changed).lines}
    gone = offered(sent).lines[1]
    assert after[gone.key].dropped
    assert after[gone.key].net == 0
    assert all(after[key].position == number for key, number in before.items())
    assert after["own-2"].position in ("01.0015", "01.0025")


def test_the_changes_name_their_causes_and_add_up(sent):
    workload = sent.workload.model_copy(update={"growth_percent_per_year": Fraction(60), "years": 5})
    changed = sent.model_copy(update={"workload": workload})
    changed = positions.change_terms(changed, discount_percent=Decimal(4))
    now = offered(changed)
    found = changes_since_last_revision(changed, SIZER.size, DAY)
    assert sum(one.net for one in found) == now.total_net - sent.revisions[0].total_net
    lines = [f"{one.cause}: {one.effect}; {ENGLISH.money(one.net, signed=True)}" for one in found]
    assert any(line.startswith("annual growth from") and "to 60" in line for line in lines), lines
    assert any(line.startswith("overall discount from the default to 4 %: hardware unchanged; −") for line in lines)
    assert changes_since_last_revision(sent, SIZER.size, DAY) == ()
    assert changes_since_last_revision(PROJECT, SIZER.size, DAY) == ()


def test_only_what_differs_from_the_last_revision_has_changes(sent):
    def whole(project):
        offer = build_full_offer(project, SIZER.size(project, DAY), SIZER.size, on=DAY)
        return offer.changes_since, len(offer.changes)

    assert whole(PROJECT) == whole(sent) == ("", 0)
    assert whole(positions.change_terms(sent, discount_percent=Decimal(4))) == ("A", 1)


@given(
    known=st.dictionaries(st.integers(0, 30), st.integers(1, 40), max_size=20).map(
        lambda found: {str(key): number for number, key in enumerate(sorted(found), start=1)}
    ),
    data=st.data(),
)
def test_numbers_are_never_given_twice_and_known_ones_stay(known, data):
    known = {key: number * 10 for key, number in known.items()}
    keys = data.draw(st.lists(st.integers(0, 60).map(str), unique=True, max_size=40))
    numbers = assign_position_numbers(keys, known)
    assert set(numbers) == set(keys)
    assert all(numbers[key] == known[key] for key in keys if key in known)
    gone = [number for key, number in known.items() if key not in keys]
    assert len({*numbers.values(), *gone}) == len(keys) + len(gone)


SHARED = Topology.HCI_CEPH_MESH


def sized(nodes, best=Topology.HCI_CEPH):
    """Return an assessment with one part of 120.00 in each node; each has 32 cores and 512 GiB, mesh takes one more."""

    def judged(one):
        if one.design is None:
            return one
        count = nodes + (one.id is SHARED)
        bill = (replace(one.design.bill[0], quantity=count, net=120 * count),)
        return replace(one, design=replace(sample.design(count), bill=bill))

    return replace(SOLD, recommended=best, topologies=tuple(judged(one) for one in SOLD.topologies))


@pytest.mark.parametrize(
    ("first", "chosen", "then", "expected"),
    [
        # 2 nodes more for 120.00 each
        (Topology.HCI_CEPH, None, Topology.HCI_CEPH, "nodes +2, cores +64, memory +1 TiB; +240.00"),
        (Topology.HCI_CEPH, None, SHARED, "Hyper-converged Ceph, full mesh instead of Hyper-converged Ceph; +360.00"),
        # Who chose by hand keeps it, whatever is recommended now.
        (Topology.HCI_CEPH, SHARED, Topology.HCI_CEPH, "nodes +2, cores +64, memory +1 TiB; +240.00"),
        (SHARED, Topology.HCI_CEPH, SHARED, "nodes +2, cores +64, memory +1 TiB; +240.00"),
    ],
)
def test_a_change_says_what_it_did_to_the_machines_and_to_the_price(first, chosen, then, expected):
    asked = project()
    sent = freeze_revision(asked, make_offer(asked, sized(3, first), on=sample.DAY, topology=chosen), ENGLISH)
    longer = sent.model_copy(update={"workload": sent.workload.model_copy(update={"years": 5})})

    def size(asked, day):
        return sized(3, first) if asked.workload.years == 3 else sized(5, then)

    found = changes_since_last_revision(longer, size, sample.DAY, chosen)
    assert [f"{one.cause}: {one.effect}; {ENGLISH.money(one.net, signed=True)}" for one in found] == [
        f"planning period in years from 3 to 5: {expected}"
    ]


@pytest.mark.parametrize("part", _COMPARED_PER_FIELD)
def test_every_answer_has_a_name_for_what_changed(part: str) -> None:
    """Without one its field would stand there, in English."""
    kinds = (get_args(Project.model_fields[part].annotation) or (Project.model_fields[part].annotation,))[0]
    assert {
        field for field in kinds.model_fields if field not in ANSWER_NAMES and f"{part}.{field}" not in ANSWER_NAMES
    } == set()


def test_every_part_of_a_project_has_a_name_for_what_changed() -> None:
    assert Project.model_fields.keys() - {*_COMPARED_PER_FIELD, *_IGNORED_FIELDS} <= ANSWER_NAMES.keys()
