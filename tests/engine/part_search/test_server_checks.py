"""The seller learns which server values are estimated, and which stored hardware the corrected data rules out."""

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_with_replicating_branches
from tests.support.offers.sent_examples import RELEASES
from wizard.choices.fixes.remedies import find_remedies
from wizard.choices.purchases import keeps_nodes
from wizard.documents.offer.supplier_request import supplier_request
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.accepted_warnings import accept_warning
from wizard.offer.checks.open_points import advice_notes, open_points, unconfirmed_servers
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow
SMALL_VMS = {"name": "Small", "count": 3, "vcpus": 2, "memory": "4 GiB", "disk": "60 GiB"}
RECORDERS = {"name": "Video", "count": 8, "vcpus": 32, "memory": "16 GiB", "disk": "40 TiB", "storage": "disk"}


def deal_with(group, *, ha=False, **preferences):
    data = {"workload": {"groups": [group]}, "availability": {"ha": ha}, "preferences": preferences}
    return Deal(Project.model_validate({"format": "rackwright-project/1", **data}))


def checks_of(findings):
    return [str(finding.text) for finding in findings if finding.role == "check"]


def nodes_of(deal):
    return deal.hardware.clusters[0].groups[0]


@pytest.fixture
def fixed():
    """Three DL145 Gen11 with four 2.5-inch drives each, whose memory was changed by hand."""
    return Deal(read_project(RELEASES / "f94c7046" / "fixed-servers.rackwright"))


def test_only_the_seller_and_the_supplier_read_the_note():
    deal = deal_with(SMALL_VMS, platform="r360", drive_kind="nvme")
    (note,) = checks_of(deal.offer.findings)
    assert "PowerEdge R360: NVMe bays." in note
    customers = make_offer(deal.project, deal.assessment, on=DAY)
    assert not checks_of(customers.findings)
    assert note in map(str, advice_notes(customers))
    assert checks_of(supplier_request(deal.offer, ENGLISH).sized.findings) == [note]


def test_an_estimate_that_the_design_does_not_use_is_not_named():
    deal = deal_with(SMALL_VMS, platform="r360", drive_kind="sata-ssd")
    assert nodes_of(deal).chassis_id == "r360"
    assert "R360" not in " ".join(checks_of(deal.design.findings))


def test_several_sites_share_one_note():
    deal = deal_with_replicating_branches().answer({"preferences.vendor": "Lenovo"})
    (note,) = checks_of(deal.design.findings)
    assert note.startswith("Check these estimated values")


def test_the_note_names_the_assumed_cooling_of_a_server_for_hard_disks():
    deal = deal_with(RECORDERS, ha=True, platform="backup-4u-36lff")
    nodes = nodes_of(deal)
    (note,) = checks_of(deal.design.findings)
    assert f"cooling for a processor of {nodes.cpus.part.tdp_watts} W" in note
    assert note.endswith("cools processors of 300 W in all.") == (nodes.cpus.count * nodes.cpus.part.tdp_watts <= 300)
    assert not [warning for warning in deal.design.warnings if "catalogue" in str(warning.text)]


def test_fixed_servers_stay_and_the_seller_is_asked_for_the_suppliers_word(fixed):
    assert (nodes_of(fixed).chassis_id, fixed.total) == ("dl145-g11", 72_214)
    assert not fixed.design.blockers
    warning = unconfirmed_servers(fixed.offer)
    assert "ProLiant DL145 Gen11: 4 drives for 2 suitable bays" in str(warning.text)
    assert warning.seller_only
    assert "Confirm the server" in [str(point.action) for point in open_points(fixed.offer)]
    fixed.apply(accept_warning(fixed.project, warning, "Confirmed by the supplier."))
    assert "Confirm the server" not in [str(point.action) for point in open_points(fixed.offer)]


def test_the_bill_of_fixed_servers_does_not_print_the_corrected_bays(fixed):
    (server,) = (line for line in fixed.design.bill if line.part == "dl145-g11")
    assert "2 NVMe" in SIZER.catalogue.parts["dl145-g11"].short_name
    assert not server.article.short_name


def test_only_an_addition_that_the_corrected_model_rules_out_changes_the_server(fixed):
    assert nodes_of(fixed.plus("memory_per_node")).chassis_id == "dl145-g11"
    assert nodes_of(fixed.plus("drives_per_node")).chassis_id != "dl145-g11"
    assert unconfirmed_servers(fixed.offer) is None


def test_a_pin_names_the_value_that_excludes_its_server():
    deal = deal_with({**SMALL_VMS, "count": 16}, ha=True, platform="dl145-g11", drives_per_node=4)
    assert "ProLiant DL145 Gen11: 4 drives for 2 suitable bays." in [str(one.text) for one in deal.design.blockers]


def test_upgrades_of_fixed_servers_keep_them_or_obey_the_corrected_data(fixed):
    trials = find_remedies(fixed.project, fixed.offer.topology, SIZER.size, DAY)
    after = {trial.remedy.key: trial.after.sized for trial in trials}
    assert keeps_nodes(fixed.design, after["switches"])
    assert keeps_nodes(fixed.design, after["healing"])
    assert after["nvme"].configuration.clusters[0].groups[0].chassis_id != "dl145-g11"
