"""Offline Mirror, Mail Gateway and Datacenter Manager in the bill, the offer and sent revisions."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.handover.designs import PROJECT_DATA, cached_plan, handover_files
from tests.support.offers.sent_examples import SIZER, offer_of, without_parts
from wizard.documents.blocks import Heading, Paragraph, Table
from wizard.documents.offer.document import offer_document
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_position, change_terms
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.earlier_projects import update_fields
from wizard.persistence.projects import project_text
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
MIRROR_HARDWARE = {"network/mirror-mini-pc", "network/portable-ssd-1tb"}


def project_of(name="disk", **fields):
    project = Project.model_validate({**PROJECT_DATA[name], "air_gapped": True, **fields})
    return change_terms(project, vendor="Systemhaus Beispiel GmbH")


def lines_of(offer):
    return {line.key: line for line in offer.lines}


def blocks_of(offer, edition="offer"):
    return offer_document(offer, ENGLISH, edition=edition).blocks


def prose_of(offer):
    return " ".join(block.text for block in blocks_of(offer) if isinstance(block, Paragraph))


@pytest.mark.parametrize(
    ("name", "fields", "size"),
    [("disk", {}, "225 GiB"), ("disk", {"mail_gateways": 1}, "255 GiB"), ("mesh", {}, "285 GiB")],
)
def test_mirror_is_sized_for_the_products_in_use(name, fields, size):
    offer = offer_of(project_of(name, **fields))
    lines = {line.part: line for line in offer.design.bill}
    assert size in lines["mirror-mini-pc"].because.render().replace("\xa0", " ")
    assert [(lines[part].quantity, lines[part].net) for part in ("mirror-mini-pc", "portable-ssd-1tb")] == [
        (1, 450),
        (1, 160),
    ]
    assert lines["pom-key"].on_request


def test_fleet_has_one_mirror():
    lines = lines_of(offer_of(project_of("sites")))
    assert [lines[key].quantity for key in (*MIRROR_HARDWARE, "subscriptions/pom-key")] == [1, 1, 1]


def test_customers_machine_is_a_prerequisite_with_its_size():
    billed = offer_of(project_of())
    provided = offer_of(project_of(own_mirror_host=True))
    assert lines_of(billed).keys() - lines_of(provided).keys() == MIRROR_HARDWARE
    assert billed.total_net - provided.total_net == 610
    assert "2 cores and 225 GiB" in prose_of(provided).replace("\xa0", " ")
    assert "Debian machine or VM" not in prose_of(billed)


def test_removed_machine_becomes_a_prerequisite():
    project = project_of()
    edited = change_position(project, lines_of(offer_of(project))["network/mirror-mini-pc"], removed=True)
    assert "Debian machine or VM" in prose_of(offer_of(edited))


def test_hardware_is_on_request_if_the_catalogue_has_none_that_fits():
    for offer in (
        offer_of(project_of(), without_parts("mirror-mini-pc", "portable-ssd-1tb")),
        offer_of(
            project_of(rules={"mirror.snapshot_reserve": 1, "mirror.repository_storage": "1 TiB"}, mail_gateways=1)
        ),
    ):
        assert [line.on_request for line in offer.lines if line.key.endswith("-on-request")] == [True, True]


def test_stored_hardware_without_a_mirror_keeps_its_total():
    before = offer_of(project_of(own_mirror_host=True))
    after = offer_of(project_of(configuration=before.design.configuration))
    assert after.total_net == before.total_net
    assert "Debian machine or VM" in prose_of(after)


@pytest.mark.parametrize(("name", "has_configuration"), [("disk", True), ("disk", False), ("sites", False)])
def test_revision_sent_without_these_items_keeps_its_total(name, has_configuration):
    provided = project_of(name, own_mirror_host=True, mail_gateways=2)
    offer = offer_of(provided, SIZER, DAY)
    sold = [line.key for line in offer.lines if not line.on_request]
    data = freeze_revision(provided, offer, ENGLISH).model_dump(mode="json")
    data["revisions"][0]["positions"] = [item for item in data["revisions"][0]["positions"] if item["key"] in sold]
    del data["own_mirror_host"], data["revisions"][0]["asked"]["own_mirror_host"], data["revisions"][0]["result"]
    if not has_configuration:
        del data["revisions"][0]["configuration"]
    update_fields(data)
    sent = Project.model_validate(data)
    reopened = offer_of(sent)
    assert (list(lines_of(reopened)), reopened.total_net) == (sold, offer.total_net)
    assert reopened.design.configuration == offer.design.configuration
    assert offer_of(with_next_revision(sent, "reprice")).total_net == offer.total_net


def test_sent_revision_keeps_its_mirror_and_an_entered_price():
    project = project_of()
    project = change_position(project, lines_of(offer_of(project))["subscriptions/pom-key"], unit_net=Decimal(100))
    offer = offer_of(project, SIZER, DAY)
    sent = Project.model_validate_json(project_text(freeze_revision(project, offer, ENGLISH)))
    reopened = offer_of(sent, without_parts("mirror-mini-pc"))
    assert reopened.total_net == offer.total_net
    assert lines_of(reopened)["subscriptions/pom-key"].net == 100


@pytest.mark.parametrize("level", ["community", "basic", "standard", "premium"])
def test_mail_gateway_is_an_item_at_every_level(level):
    preferences = {"topology": "single-disk", "subscription": level}
    offer = offer_of(project_of(air_gapped=False, mail_gateways=2, preferences=preferences))
    line = lines_of(offer)[f"subscriptions/pmg-{level}"]
    assert (line.quantity, line.per, line.on_request) == (2, "year", level != "community")
    assert level.capitalize() in line.text.render()


def manager_table(offer, edition):
    blocks = blocks_of(offer, edition)
    (start,) = (
        n for n, block in enumerate(blocks) if isinstance(block, Heading) and block.anchor == "datacenter-manager"
    )
    assert isinstance(blocks[start + 1], Table)
    return blocks[start + 1]


def test_fleet_offer_states_the_managers_network_requirements_once():
    rows = manager_table(cached_plan("sites").offer, "complete").rows
    ports = ("8007", "no access to the Ceph network", "8006", "8443", "4789")
    assert all(port in row.cells[1] for port, row in zip(ports, rows, strict=True))
    assert all(row.links[0].startswith("https://") for row in rows)
    assert "Offline Mirror" not in rows[0].cells[1]


def test_air_gap_limits_the_manager():
    assert "cannot activate keys" in manager_table(offer_of(project_of("sites")), "complete").rows[0].cells[1]


def test_single_cluster_has_no_manager_section():
    headings = (block for block in blocks_of(cached_plan("disk").offer, "complete") if isinstance(block, Heading))
    assert "datacenter-manager" not in {heading.anchor for heading in headings}


@pytest.mark.parametrize(
    ("name", "pages"),
    [
        ("mesh", ["Full_Mesh_Network_for_Ceph_Server"]),
        ("far", ["Stretch_Cluster"]),
        ("disk", []),
    ],
)
def test_runbook_links_the_guides_that_the_design_uses(name, pages):
    links = [line for line in handover_files(name)["runbook.md"].splitlines() if line.startswith("Proxmox guide")]
    links = [link for link in links if "/wiki/" in link]
    assert links == [f"Proxmox guide: <https://pve.proxmox.com/wiki/{page}>" for page in pages]
