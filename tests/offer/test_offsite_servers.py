"""Off-site servers that are sized for holding the copy, in the design, the bill, the drill and the handover."""

from collections import Counter

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import make_context
from tests.support.features import SIZER, project_data
from tests.support.offers.cached_offers import offer_for
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.technical.backup import backup_server_facts
from wizard.engine.bill_edits.quantity import set_quantity
from wizard.flow.drill import build_drill
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.results.line_keys import base_key
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits

pytestmark = pytest.mark.slow


def large_project(*features, **backup):
    """Return a project with 100 TB, which one server holds but does not restore within a day."""
    data = project_data([*features, "site name", "topology pin"], 20)
    data["workload"] = {"groups": [{**data["workload"]["groups"][0], "disk": "5 TB"}], "years": 0}
    return Project.model_validate(data | {"backup": {"wanted": True, "offsite": "one-way", **backup}})


def servers_by_site(design):
    return dict(Counter(nodes.site for nodes in design.nodes if nodes.role == "backup"))


def test_one_server_holds_the_copies_of_two():
    offer = offer_for(large_project())
    design = offer.design
    offsite = offer.design.backup.offsite_servers
    assert (servers_by_site(design), design.backup.servers, design.blockers) == ({"Works": 2, "off-site": 1}, 3, ())
    assert offsite.stored_bytes == design.backup.stored.typical_bytes <= 0.85 * offsite.usable_bytes
    for location, build in zip(("Works", "off-site"), design.configuration.backup.builds, strict=True):
        (drives,) = build.servers.pools[0].drives
        sold = [line.quantity for line in design.bill if (line.part, line.location) == (drives.part.id, location)]
        assert sold == [drives.count * build.count]
    subscriptions = [line for line in design.bill if line.part.startswith("pbs")]
    assert [line.quantity for line in subscriptions] == [2, 1]
    assert len({base_key(line.key) for line in subscriptions}) == 1
    facts = {fact.label: fact.value for fact in backup_server_facts(design.backup, offer_source(offer, ENGLISH))}
    assert facts["Off-site servers"] == "1, sized to hold the copy"


@pytest.mark.parametrize(
    ("features", "backup"),
    [((), {"offsite": "two-way"}), (("rooms",), {}), (("standby",), {}), ((), {"offsite_mbps": 10_000})],
)
def test_a_second_location_that_restores_quickly_keeps_its_speed(features, backup):
    design = offer_for(large_project(*features, **backup)).design
    assert list(servers_by_site(design).values()) == [2, 2]


def test_the_stored_configuration_gives_the_same_design():
    project = large_project()
    design = offer_for(large_project()).design
    stored = project.model_copy(update={"configuration": design.configuration}).model_dump_json()
    again = SIZER.size(Project.model_validate_json(stored), DAY, depth="offered").chosen
    assert (again.nodes, again.price, again.backup) == (design.nodes, design.price, design.backup)


@pytest.mark.parametrize(
    ("location", "quantity", "expected"),
    [
        ("off-site", 0, {"Works": 2}),
        ("Works", 1, {"Works": 1, "off-site": 1}),
    ],
)
def test_a_quantity_changes_one_location(location, quantity, expected):
    project = large_project()
    design = offer_for(large_project()).design
    (line,) = (line for line in design.bill if line.part.startswith("backup-") and line.location == location)
    changed = set_quantity(design.configuration, line, quantity, make_context(project, SIZER.catalogue))
    assert Counter(("Works", "off-site")[one.location] for one in changed.backup.machines()) == expected


def test_fewer_off_site_drives_block_the_offer_for_that_location():
    project = large_project()
    offer = offer_for(project)
    (line,) = (line for line in offer.lines if line.key.startswith("backup/hdd") and line.location == "off-site")
    design = offer_for(position_edits.change_position(project, line, quantity=6)).design
    assert design.configuration.backup.servers == offer.design.configuration.backup.servers
    (blocker,) = design.blockers
    assert str(blocker.text).startswith("Off-site copy: The backup server is short of")


def test_either_location_alone_keeps_a_complete_copy():
    drill = build_drill(large_project(), offer_for(large_project()).design)
    assert drill._backups_survive(frozenset(["backup-1", "backup-2"]), loses_site=True)
    assert drill._backups_survive(frozenset(["backup-3"]), loses_site=True)
    assert not drill._backups_survive(frozenset(["backup-1", "backup-3"]), loses_site=True)


def test_the_handover_builds_each_pool_and_copies_both_servers_to_one():
    project = large_project()
    plan = build_handover_plan(offer_for(project), project.handover, SIZER)
    (cluster,) = plan.installations
    runbook = handover_text_files(plan, ENGLISH)["runbook.md"]
    assert [(target.server.device, target.copy.device) for target in cluster.targets] == [
        ("backup-1", "backup-3"),
        ("backup-2", "backup-3"),
    ]
    assert runbook.count("zfs create backup/store1") == runbook.count("sync-job create") == 2
    assert runbook.count("/admin/datastore/store1/namespace") == 3


def test_delivered_off_site_servers_grow_with_the_backups():
    project = large_project()
    delivered = offer_for(project).design.configuration
    project = with_answer(project, "workload.groups.0.disk", "7 TB")
    existing = project.existing.model_copy(update={"configuration": delivered, "keep_nodes": True})
    design = SIZER.size(project.model_copy(update={"existing": existing}), DAY, depth="offered").chosen
    offsite = design.backup.offsite_servers
    before = offer_for(large_project()).design.backup.offsite_servers
    assert design.configuration.backup.offsite.servers.owned
    assert offsite.count * offsite.usable_bytes > before.usable_bytes
    assert not design.blockers
