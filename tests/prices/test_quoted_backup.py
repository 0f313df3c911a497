"""A quote for the backup servers of both locations."""

from tests.support.days import DAY
from tests.support.deals import deal_of
from wizard.engine.hardware_changes.quoted import with_quoted_backup


def test_two_quoted_servers_replace_the_local_and_the_off_site_one():
    deal = deal_of(100, backup__offsite="one-way")
    designed = deal.hardware.backup
    assert (designed.count, designed.offsite.count) == (1, 1)
    context = deal.sizer.change_context(deal.project, DAY)
    quoted = with_quoted_backup(deal.hardware, designed.servers.changed(count=2), context).backup
    assert quoted.server_count == 2
    assert quoted.offsite.servers.chassis == designed.servers.chassis
    assert quoted.offsite.servers.subscription == designed.offsite.servers.subscription
