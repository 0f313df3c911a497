"""Today's datastores become arrays: only those with VMs, block and file apart, and shared between clusters."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.estates import estate_of_clusters, example_estate, inventory_of, vm
from tests.support.estates import hosts as example_hosts
from tests.support.features import SIZER
from tests.support.inventory.imported_projects import draft_project
from wizard.choices.current_setup.array_outlook import clusters_to_decide
from wizard.choices.current_setup.arrays import imported_arrays
from wizard.choices.current_setup.choices import with_basis
from wizard.choices.current_setup.cluster_places import ClusterPlaces
from wizard.choices.current_setup.hardware_ways import planned_clusters, reusable_clusters, with_ways
from wizard.choices.current_setup.plan import with_proposed_targets, with_proposed_ways, with_targets
from wizard.choices.current_setup.way_facts import describe_way, unlisted_datastores, way_title
from wizard.choices.current_setup.way_prices import price_way
from wizard.choices.current_setup.way_proposals import propose_ways
from wizard.documents.offer.document import offer_document
from wizard.inventory.places import MAIN_PLACE
from wizard.inventory.reading.datastore_sheets import DATASTORE_COLUMNS, read_datastores
from wizard.inventory.reading.datastores import ImportedDatastore, sum_datastores
from wizard.inventory.reading.merging import ImportAudit
from wizard.inventory.regrouping import with_inventory
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import ExternalStorage
from wizard.model.inputs.stored_inventory import Location
from wizard.model.parts.servers import Datastore
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import TIB
from wizard.tables.columns.cells import FieldSheet
from wizard.tables.files.tables import build_table

PROD = Location("HQ", "Prod")
DMZ = Location("HQ", "DMZ")


def datastore(name, tib, vms, *clusters, access=None):
    hosts = frozenset(f"{cluster.cluster}{n}".casefold() for cluster in clusters for n in range(2))
    return ImportedDatastore(name, True, "shared", tib * TIB, None, hosts, clusters[0], access, name, vms)


def project_on(*datastores, year=2024):
    """Return Prod and DMZ of the estate with five clusters, on these datastores."""
    project = draft_project(estate_of_clusters(year))
    stored = project.inventory.model_copy(update={"datastores": sum_datastores(datastores)})
    project = with_proposed_targets(with_inventory(project, stored, ENGLISH), ENGLISH)
    others = {Location("Riverside", "Recovery"): "exclude", Location("Plant", "Line"): "exclude"}
    return with_targets(project, others, ENGLISH)


def shared_san(tib):
    return project_on(replace(datastore("san", tib, 70, PROD), other_clusters=("DMZ",)))


def test_block_and_file_storage_are_never_added():
    project = project_on(
        datastore("san1", 6, 30, PROD), datastore("san2", 6, 30, PROD), datastore("nas", 40, 1, PROD, access="nfs")
    )
    assert [(array.kind, array.usable) for array in imported_arrays(project)] == [("iscsi", 12 * TIB)]
    assert imported_arrays(project)[0].is_kind_assumed
    rows = [(str(text), place) for text, place in unlisted_datastores(project)]
    assert [place for _, place in rows] == [MAIN_PLACE, None]
    assert ("san1, san2" in rows[0][0], "nas" in rows[1][0]) == (True, True)


def test_a_datastore_without_vms_is_left_out_and_named():
    rows = [
        ("Name", "Type", "# VMs", "Capacity MiB", "# Hosts"),
        ("san", "VMFS", 9, 2**20, 3),
        ("iso", "NFS", 0, 2**21, 3),
    ]
    audit = ImportAudit("export")
    sheet = FieldSheet(build_table("vDatastore", enumerate(map(list, rows), 1)), DATASTORE_COLUMNS, "")
    assert [found.name for found in read_datastores(sheet, audit)] == ["san"]
    assert "without VMs, left out: iso" in str(audit.notes[0].text)


@pytest.mark.slow
def test_an_array_serves_every_cluster_that_mounts_it():
    project = with_proposed_ways(shared_san(60), SIZER.size, DAY)
    assert [cluster.way for cluster in planned_clusters(project)] == ["keep", "keep"]
    clusters = [cluster.design for cluster in SIZER.size(project, DAY, depth="design").chosen.clusters]
    assert all(cluster.storage.existing for cluster in clusters)
    assert sum(cluster.storage.nominal_bytes for cluster in clusters) <= 60 * TIB
    assert all("its own LUN or export" in str([str(found.text) for found in cluster.findings]) for cluster in clusters)


@pytest.mark.slow
def test_the_data_of_all_clusters_must_fit_together():
    def disks(cluster):
        places = ClusterPlaces(tight)
        return sum(group.count * group.disk for group in tight.workload.groups if places.of(group) == cluster.place)

    main, dmz = planned_clusters(shared_san(60))
    tight = shared_san(60)
    only_one = Datastore(kind="shared", capacity=disks(main) + disks(dmz) // 2, other_clusters=("DMZ",))
    tight = with_answers(tight, {"existing.datastores": (only_one,), "workload.growth_percent_per_year": 0})
    kept = with_ways(tight, {main.place: "new-servers", dmz.place: "new-servers"})
    imported = SIZER.size(kept, DAY, depth="design").chosen
    assert all(cluster.design.storage.existing for cluster in imported.clusters)
    assert imported.array_expansion_bytes >= disks(dmz) // 2
    typed = with_answers(kept, {f"existing.storage.{row}.imported_size": None for row in range(2)})
    design = SIZER.size(typed, DAY, depth="design").chosen
    assert [cluster.design.storage.existing for cluster in design.clusters] == [True, False]


@pytest.mark.slow
def test_a_full_array_does_not_discard_young_hosts():
    project = project_on(datastore("san", 1, 70, PROD))
    assert propose_ways(project, SIZER.size, DAY)[MAIN_PLACE].way == "keep"
    cluster = planned_clusters(project)[0]
    price = price_way(project, cluster, "keep", SIZER.size, DAY)
    assert str(way_title(cluster, "keep", price)) == "Keep servers"
    assert "your 1" not in str(describe_way(cluster, "keep", price))
    assert propose_ways(project_on(datastore("san", 1, 70, PROD), year=2020), SIZER.size, DAY)[MAIN_PLACE].way == "new"


@pytest.mark.slow
@pytest.mark.parametrize(("tib", "is_thin"), [(18, True), (40, False)])
def test_the_offer_says_if_the_array_holds_the_vms_only_with_thin_volumes(tib, is_thin):
    project = with_basis(draft_project(example_estate()), ENGLISH, "measured")
    array = ExternalStorage(kind="iscsi", usable=tib * TIB, redundant=True)
    offer = Deal(with_answers(project, {"existing.storage": (array,), "workload.growth_percent_per_year": 0})).offer
    first_page = str(offer_document(offer, ENGLISH).blocks).partition("PageBreak")[0]
    assert (offer.design.storage.existing, "only with thin provisioning" in first_page) == (True, is_thin)


def growing_on(tib):
    """Return young hosts whose 10 TiB of disks grow to 11 in a year, and to 13.31 in three."""
    project = draft_project(inventory_of([vm("app")], example_hosts(count=3).model_copy(update={"year": 2024})))
    answers = {
        "workload.groups.0.count": 10,
        "workload.groups.0.disk": TIB,
        "workload.groups.0.disk_used": None,
        "workload.growth_percent_per_year": 10,
        "workload.years": 3,
        "existing.datastores": (Datastore(kind="shared", capacity=int(tib * TIB)),),
    }
    return with_answers(project, answers)


@pytest.mark.slow
@pytest.mark.parametrize(("tib", "way", "choices"), [(14, "keep", 3), (11, "keep", 4), (10.9, "new-storage", 4)])
def test_an_array_is_preselected_if_it_lasts_a_year(tib, way, choices):
    project = with_proposed_ways(growing_on(tib), SIZER.size, DAY)
    [cluster] = clusters_to_decide(project)
    assert (cluster.way, len(cluster.ways)) == (way, choices)
    design = price_way(project, cluster, way, SIZER.size, DAY).design
    assert (design.keeps_servers, design.storage.specified, design.storage.existing) == (True, True, way == "keep")


@pytest.mark.slow
@pytest.mark.parametrize("way", ["keep", "new-servers"])
def test_the_offer_excludes_what_an_imported_array_lacks_but_a_typed_size_is_a_limit(way):
    project = with_ways(growing_on(12), {MAIN_PLACE: way})
    offer = Deal(project).offer
    assert (offer.design.storage.usable_bytes, offer.design.blockers) == (12 * TIB, ())
    (lacking,) = (" ".join(str(text).split()) for text in offer.exclusions if "capacity" in str(text))
    assert lacking.startswith("2 TiB more capacity on your storage system"), "1.31 TiB are missing"
    assert f"until {offer.lasts_until:%B %Y}" in lacking
    assert "reserve" in lacking
    assert offer.design.array_expansion_bytes == 2 * TIB
    assert not any(" free, " in str(finding.text) for finding in offer.design.findings)
    typed = with_answers(project, {"existing.storage.0.usable": 13 * TIB})
    assert not SIZER.size(typed, DAY, depth="design").chosen.uses_owned_storage


@pytest.mark.slow
def test_rack_hosts_get_a_rack_server():
    hosts = {"count": 2, "sockets": 2, "cores": 24, "memory": "256 GiB", "drives": [{"count": 4, "size": "1.92 TB"}]}
    existing = {"servers": [{**hosts, "name": "PowerEdge R740"}], "keep_nodes": True, "hypervisor": "vmware"}
    groups = [{"name": "Apps", "count": 14, "vcpus": 4, "memory": "16 GiB", "disk": "200 GiB"}]
    deal = deal_of(14, existing=existing, workload={"groups": groups}, availability={"rpo_minutes": 0})
    assert [group.chassis.part.form for group in deal.hardware.clusters[0].groups if not group.owned] == ["rack"]
    assert not any("never be used" in str(finding.text) for finding in deal.design.findings)


@pytest.mark.slow
def test_an_array_that_loses_on_price_is_not_called_impossible():
    project = with_ways(growing_on(30), {MAIN_PLACE: "new-servers"})
    project = with_answers(project, {"existing.storage.0.kind": "fc"})
    catalogue = SIZER.catalogue
    dear_cards = tuple(
        card.model_copy(update={"price": card.price.model_copy(update={"net": Decimal(90_000)})})
        if "fc" in card.id
        else card
        for card in catalogue.adapters
    )
    sizer = replace(SIZER, catalogue=catalogue.replaced({"adapters": dear_cards}))
    [cluster] = clusters_to_decide(project)
    price = price_way(project, cluster, "new-servers", sizer.size, DAY)
    assert price.is_alternative
    assert str(price.obstacle).startswith("New storage costs less")
    assert not price_way(project, cluster, "new-servers", SIZER.size, DAY).is_alternative


@pytest.mark.slow
def test_servers_that_lose_to_cheaper_new_ones_say_so():
    existing = {
        "keep_nodes": True,
        "servers": [{"name": "R740", "count": 6, "sockets": 2, "cores": 32, "memory": "48 GiB"}],
        "storage": [{"kind": "iscsi", "usable": "40 TiB", "redundant": True}],
    }
    deal = deal_of(
        20,
        workload__groups__0__memory="16 GiB",
        existing=existing,
        availability__ha=False,
        preferences__subscription="premium",
    )
    [cluster] = reusable_clusters(deal.project)
    assert not deal.design.keeps_servers
    assert "new ones cost less" in str(price_way(deal.project, cluster, "keep", SIZER.size, DAY).obstacle)
