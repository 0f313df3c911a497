"""What the Sites step, the offer and its next revision say about a deal with two kinds of branch."""

import pytest

from tests.support.deals import deal_of
from tests.support.documents.blocks import with_plain_spaces
from tests.support.documents.reading import pdf_pages
from tests.support.engine.sites import servers
from wizard.choices.sites.site_choices import RowPrice, row_change
from wizard.choices.sites.site_rows import describe_other_changes, site_row
from wizard.documents.offer.phrases.site_names import at_any_cluster
from wizard.documents.pdf.document import pdf
from wizard.model.labels.names import abbreviate_names
from wizard.model.results.location import mbps_between
from wizard.model.values.text import ENGLISH
from wizard.project.branch_standby import with_branches_covered
from wizard.sending.changes.revision_changes import with_changes_since_revision

pytestmark = pytest.mark.slow


@pytest.fixture
def deal():
    sites = [
        {"name": "Works"},
        {"name": "Shop", "role": "branch", "count": 8, "ha": False},
        {"name": "Depot", "role": "branch", "count": 2, "ha": False},
    ]
    groups = [
        servers(24),
        servers(3, name="Tills", site="Shop", disk="150 GiB"),
        servers(6, name="Stock", site="Depot", disk="300 GiB"),
    ]
    return deal_of(24).answer({"sites": sites, "workload.groups": groups})


def priced_row(deal, key):
    change = deal.pricer.price(row_change(key, ENGLISH))
    return RowPrice(change.project, change)


def branch_mbps(design):
    return [mbps_between(design.locations, site, "Works") for site in ("Shop", "Depot")]


def test_each_kind_of_branch_has_its_own_bandwidth(deal):
    assert branch_mbps(deal.design) == [[3], [12]]
    assert deal.design.backup.offsite_copy.mbps_needed == 12
    line = site_row("single", priced_row(deal, "single")).line
    assert with_plain_spaces(str(line.text)) == "3–12 Mbit/s per branch"


def test_abbreviations_count_identical_branches(deal):
    assert with_plain_spaces(str(at_any_cluster(deal.design.active_sites))) == "at Works or one of 10 other sites"
    assert str(abbreviate_names(["A", "B", "8 × C"], [1, 1, 8])) == "A, B and 8 more"


def test_a_revision_with_hourly_backups_says_only_what_changed(deal):
    deal.send()
    deal.apply(priced_row(deal, "hourly").project)
    assert branch_mbps(deal.design) == [[4], [16]]
    offer = with_changes_since_revision(deal.offer, deal.project)
    text = " ".join(" ".join(pdf_pages(pdf(offer, ENGLISH, edition="offer"))).split())
    for true in (
        "The standby site takes over 24 of 60 VMs.",
        "Backup Daily, without a copy Hourly, with a copy on a second server",
        "At least 4 Mbit/s for backups",
        "If a branch server fails",
    ):
        assert true in text
    for untrue in ("VMs changed", "new price", "(standby)", "A connection for backups"):
        assert untrue not in text


def test_a_row_names_the_new_servers_of_branches_but_not_those_of_the_standby_site(deal):
    daily = priced_row(deal, "daily").project
    deal.apply(priced_row(deal, "mirror").project)
    assert describe_other_changes("daily", priced_row(deal, "daily")) is None
    deal.apply(with_branches_covered(daily, is_covered=True))
    note = with_plain_spaces(str(describe_other_changes("mirror", priced_row(deal, "mirror"))))
    assert note == "This uses 3 nodes with Ceph instead of 1 node with ZFS at each of 10 branches."
