"""A part that is sold at several locations: its price is edited for all of them, and its quantity for one."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER, project_with
from wizard.flow.offers import make_offer
from wizard.model.results.line_keys import base_key
from wizard.model.sales.selling_price import with_renamed_location
from wizard.offer.items import position_edits

PROJECT = project_with("branch")
BOOT = "nodes/boot-m2-480gb"


def offer_for(project):
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)


def shares(project):
    offer = offer_for(project)
    return {line.key.removeprefix(BOOT): line for line in offer.lines if base_key(line.key).startswith(BOOT)}


def quantities(project):
    return {key: line.quantity for key, line in shares(project).items()}


def prices(project):
    return {key: line.unit_net for key, line in shares(project).items()}


SIZED = shares(PROJECT)
WORKS = SIZED["@Works"].quantity


def test_a_price_applies_everywhere_unless_a_location_has_its_own():
    project = position_edits.change_position(PROJECT, SIZED["@Shop"], unit_net=Decimal(200))
    assert prices(project) == {"@Works": 200, "@Shop": 200}
    project = position_edits.change_local_price(project, SIZED["@Shop"], Decimal(150))
    assert prices(project) == {"@Works": 200, "@Shop": 150}
    assert prices(position_edits.change_local_price(project, SIZED["@Shop"], None)) == {"@Works": 200, "@Shop": 200}


def test_a_spare_is_added_at_one_location():
    project = position_edits.add_spare(PROJECT, SIZED["@Shop"])
    assert quantities(project) == {"@Works": WORKS, "@Shop": 2, "@Shop#spares": 1}


def test_a_quantity_changes_the_hardware_of_one_location():
    project = position_edits.change_position(PROJECT, SIZED["@Shop"], quantity=Decimal(1))
    assert quantities(project) == {"@Works": WORKS, "@Shop": 1}
    clusters = offer_for(project).design.configuration.clusters
    assert [cluster.groups[0].boot.count for cluster in clusters] == [2, 1]


@pytest.mark.parametrize("edit", [{"quantity": WORKS + 5}, {"spares": Decimal(3)}])
def test_an_edit_from_before_lines_had_locations_keeps_its_total(edit):
    project = position_edits.change_edit(PROJECT, BOOT, **edit)
    assert sum(quantities(project).values()) == WORKS + 5
    assert quantities(project)["@Shop"] == 2


def test_edits_follow_a_renamed_site():
    project = position_edits.change_local_price(PROJECT, SIZED["@Shop"], Decimal(150))
    assert [edit.key for edit in with_renamed_location(project.offer, "Shop", "Mall #1").edits] == [f"{BOOT}@Mall %231"]
