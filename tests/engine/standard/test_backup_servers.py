"""The backup servers that meet the standard's restore time."""

import pytest

from tests.engine.conftest import make_context
from tests.engine.standard.projects import plain_project
from wizard.engine.backup.plan import plan_backup
from wizard.engine.choice.search_cache import SearchCache
from wizard.persistence.catalogues import bundled_catalogue

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("terabytes", "extra_servers", "servers", "has_disks"),
    [(90, None, 3, True), (210, None, 3, False), (210, 3, 3, False), (210, 4, 7, True)],
)
def test_hard_disks_replace_flash_only_with_few_more_servers(terabytes, extra_servers, servers, has_disks):
    """In 24 hours, a server restores 34.6 TB from hard disks and 95 TB from flash."""
    project = plain_project(
        terabytes,
        vm={"disk": "1 TB"},
        workload={"years": 0},
        parts={"rules": {} if extra_servers is None else {"backup.extra_disk_servers": extra_servers}},
    )
    plan = plan_backup(SearchCache(make_context(project, bundled_catalogue())))
    assert (plan.servers_per_location, plan.server.store.drive.kind == "hdd") == (servers, has_disks)
