"""A revision keeps the optional additions that still fit its hardware, and names those that it drops."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import SIZER, VMS, tiny_project
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import ENGLISH
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision

APPS = {**VMS, "count": 40, "vcpus": 4, "memory": "12 GiB", "disk": "150 GiB"}
WEB = {"name": "Web", "count": 14, "vcpus": 2, "memory": "8 GiB", "disk": "80 GiB"}
SQL = {"name": "SQL", "count": 6, "vcpus": 8, "memory": "48 GiB", "disk": "500 GiB"}


def full_offer(project):
    return build_full_offer(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, on=DAY, view="internal")


@pytest.mark.slow
def test_a_full_backup_server_keeps_the_copy_at_a_provider_and_drops_the_removable_disks():
    first = tiny_project(workload={"groups": [APPS, WEB, SQL]}, availability={"node_failures": 1, "rpo_minutes": 0})
    sent = freeze_revision(first, replace(full_offer(first), sendable=True), ENGLISH)
    offer = full_offer(with_answer(sent, "workload.groups", [{**APPS, "count": 55}, WEB, SQL]))
    assert [remedy.key for remedy in offer.remedies] == ["offsite", "ups"]
    (row,) = (row for row in offer.revision_changes.details if str(row.label) == "Optional additions")
    assert (str(row.before), str(row.after)) == ("Offline copy on removable disks", "No longer listed")
