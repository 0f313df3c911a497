"""Proposed services: the days of a design, and how a second proposal treats the user's edits."""

from decimal import Decimal as D  # noqa: N817

import pytest

from tests.support.days import DAY
from tests.support.offers.services import MESH, SIZER, days_for, offer_for, project_with
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project
from wizard.model.results.findings import CONVERSION_WORK_KEY
from wizard.model.values.text import ENGLISH
from wizard.offer.customer_view import customer_project
from wizard.offer.items.position_edits import add_service, change_position, change_terms
from wizard.offer.scope.services import default_day_rate, estimate_service_days, propose_services, with_day_rate

RATE = D("1250.00")
SERVERS = {"count": 3, "cores": 32, "memory": "256 GiB", "drives": [{"count": 4, "size": "3.84 TB"}]}
pytestmark = pytest.mark.slow


def items(project: Project) -> dict[str, tuple[D | None, D | None]]:
    return {position.id: (position.quantity, position.unit_net) for position in project.offer.positions}


@pytest.mark.parametrize(
    ("vms", "preferences", "switch_sets", "expected"),
    [(10, MESH, 0, [2.5, 4.5, 3, 1, 2]), (100, {"topology": "hci-ceph", "nodes_per_site": 4}, 1, [5, 6, 20, 1, 2])],
)
def test_worked_examples_take_13_and_34_days(vms, preferences, switch_sets, expected) -> None:
    project = project_with(vms, preferences=preferences)
    before = offer_for(project)
    hardware = before.design.configuration
    cluster = hardware.clusters[0].changed(switch_sets=hardware.clusters[0].switch_sets[:switch_sets])
    days = estimate_service_days(project, hardware.changed(clusters=(cluster,)), SIZER.rulebook)
    assert list(days.values()) == expected
    after = offer_for(propose_services(project, days, RATE, ENGLISH).project)
    assert after.total_net - before.total_net == {10: 16_250, 100: 42_500}[vms]


def test_extension_counts_only_the_added_nodes() -> None:
    existing = {"servers": [SERVERS], "keep_nodes": True, "topology": "hci-ceph", "way": "nodes"}
    assert days_for(project_with(10, existing=existing)) == {}
    project = project_with(45, existing=existing)
    cluster = offer_for(project).design.configuration.clusters[0]
    days = days_for(project)
    assert cluster.nodes > 3
    assert set(days) == {"design", "installation", "acceptance"}
    assert days["installation"] == 1 + D(cluster.nodes - 3) / 2 + len(cluster.switch_sets)


def test_conversion_includes_its_work() -> None:
    existing = {"servers": [SERVERS], "keep_nodes": True, "topology": "cluster-replicated", "switch_gbps": 25}
    project = project_with(16, existing=existing, preferences={"topology": "hci-ceph"})
    days = days_for(project)
    assert (days["installation"], days["migration"], "training" in days) == (D("3.5"), 4, False)
    with_work = propose_services(project, days, RATE, ENGLISH).project
    warned = [
        CONVERSION_WORK_KEY in [f.key for f in offer_for(each, "internal").findings] for each in (project, with_work)
    ]
    assert warned == [True, False]


def test_second_proposal_updates_and_keeps_edits() -> None:
    days = {"installation": D(4), "migration": D(3), "acceptance": D(1), "training": D(2)}
    project = propose_services(project_with(10), days, RATE, ENGLISH).project
    assert propose_services(project, days, RATE, ENGLISH).project == project
    lines = {line.key: line for line in offer_for(project).lines}
    project = change_position(project, lines["service.migration"], quantity=D(7))
    project = change_position(project, lines["service.training"], unit_net=D(900))
    result = propose_services(project, {"installation": D(5), "migration": D(4)}, RATE, ENGLISH)
    assert result.kept_edits == ("VM migration", "Administrator training")
    assert items(with_day_rate(result.project, D(1000))) == {
        "service.installation": (5, 1000),
        "service.migration": (7, 1000),
        "service.training": (2, 900),
    }
    assert not any(position.proposed for position in customer_project(project).offer.positions)


def test_service_added_by_hand_is_not_sold_twice() -> None:
    project = add_service(project_with(10), "migration", ENGLISH, quantity=D(9))
    assert items(propose_services(project, {"migration": D(3)}, RATE, ENGLISH).project) == {"own-1": (9, RATE)}


def test_default_rate_is_converted_to_the_currency_of_the_offer() -> None:
    project = change_terms(project_with(10), currency={"code": "CHF", "rate": "0.9", "date": DAY})
    offer = make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)
    assert [default_day_rate(offer, saved, SIZER.rulebook) for saved in (None, D(1000))] == [1125, 900]
