"""What an architect checks in a design with a second site."""

import pytest

from tests.support.days import DAY
from tests.support.engine import sites
from wizard.flow.sizing import bundled_sizer

pytestmark = pytest.mark.slow


def design_of(project):
    return bundled_sizer().size(project, DAY).chosen


@pytest.mark.parametrize("count", [12, 60, 115, 150])
def test_standby_nodes_have_the_main_sites_make_of_processor(count):
    clusters = design_of(sites.standby(count)).configuration.clusters
    assert len(clusters) == 2
    assert len({group.cpus.part.vendor for cluster in clusters for group in cluster.groups}) == 1


@pytest.mark.parametrize(("minutes", "is_missed"), [(None, True), (1440, False), (30, True)])
def test_distant_sites_meet_a_stated_recovery_time_by_manual_failover(minutes, is_missed):
    groups = [sites.servers(10, site="East"), sites.servers(8, name="Others", site="West")]
    availability = {"survive_site_loss": True, "site_rto_minutes": minutes}
    project = sites.project_with_sites({"East": "data", "West": "data"}, groups, availability, rtt_ms=20, gbps=1)
    design = design_of(project)
    assert (design is None or bool(design.missed_requirements)) == is_missed
    assert design is None or "standby site" not in str(design.explanation)
