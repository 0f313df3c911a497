"""A deal with a standby site and a branch: the second backup server's ports, and what the Sites step says."""

import pytest

from tests.support.deals import Deal
from tests.support.engine import sites
from tests.support.engine.projects import make_context
from tests.support.features import SIZER
from wizard.choices.sites.site_choices import layout_change
from wizard.choices.sites.site_loss import describe_layout_problems, layout_obstacle
from wizard.engine.hardware_changes.quoted import with_quoted_backup
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


def standby_deal(**fields):
    roles = {"Main": "data", "Reserve": "standby", "Shop": "branch"}
    groups = [sites.servers(40), sites.servers(3, site="Shop", standby=False, ha=False)]
    return Deal(sites.project_with_sites(roles, groups, {"site_rpo_minutes": 60}, **fields))


def speeds(hardware):
    return [machine.build.connections[0].gbps for machine in hardware.backup.machines()]


def test_the_second_backup_server_takes_free_ports_of_the_new_switches():
    deal = standby_deal(existing={})
    plan = build_handover_plan(deal.offer, deal.project.handover, SIZER)
    (server,) = (machine for machine in plan.machines if machine.device == "backup-2")
    assert [port.cable.end.device for port in server.ports] == ["sw-s5224f-1", "sw-s5224f-2"]
    ports = [end for run in deal.design.per_site[-1].design.cabling for end in (run.start, run.end) if end.port]
    assert len(ports) == len(set(ports))
    free = {location.name: location.switch_ports for location in deal.design.locations}
    assert free["Reserve"] == free["Main"]


def test_each_backup_server_has_the_ports_of_its_site_and_is_otherwise_the_same():
    deal = standby_deal(existing={"switch_gbps": 10}, preferences={"subscription": "standard"})
    deal.apply(deal.editor("Main").set("vm_gbps", 25).project)
    assert speeds(deal.hardware) == [25, 10]
    deal.apply(deal.editor("Main").set("backup_drive", "hdd-20tb").project)
    first, second = deal.hardware.backup.new_servers_by_location()
    assert first.with_ports_of(second) == second != first
    quoted = with_quoted_backup(deal.hardware, first.changed(count=2), make_context(deal.project))
    assert quoted.backup.server_count == 2
    deal.apply(deal.editor("Reserve").set("vm_gbps", 25).project)
    assert speeds(deal.hardware) == [25, 25]


@pytest.mark.parametrize(("rtt_ms", "gbps", "expected"), [(12, 25, "12 ms apart"), (1, 1, "1 Gbit/s"), (1, 25, None)])
def test_sites_names_the_obstacle_to_one_cluster(rtt_ms, gbps, expected):
    deal = standby_deal(rtt_ms=rtt_ms, gbps=gbps)
    assert describe_layout_problems(deal.project, deal.assessment) is None
    obstacle = layout_obstacle(deal.pricer.price(layout_change("rooms", ENGLISH)))
    if expected is None:
        assert obstacle is None
    else:
        assert expected in str(obstacle)
