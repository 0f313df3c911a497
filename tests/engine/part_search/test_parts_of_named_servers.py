"""The parts of a design are those that its server is sold with."""

import random

import pytest

from tests.support.deals import SIZER, deal_of
from tests.support.documents.reading import pdf_pages
from tests.support.prices.makers import import_rows
from tests.support.property_runs import example_count
from wizard.documents.pdf.document import pdf
from wizard.engine.compute.chassis import drives_in_trays
from wizard.model.parts.catalogue import Drive, MemoryModule
from wizard.model.parts.node_group import Chassis, Drives
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.persistence.catalogues import catalogue_of, write_catalogue

PARTS = SIZER.catalogue.parts
COPPER = {"existing__switch_gbps": 10, "existing__switch_connector": "RJ45"}


def nodes_of(deal):
    return deal.hardware.clusters[0].groups[0]


def bill_text(deal):
    return " ".join(" ".join(pdf_pages(pdf(deal.offer, ENGLISH, edition="bill"))).split())


def test_a_server_takes_only_the_module_sizes_that_it_lists():
    module = PARTS["ram-rdimm-48"]
    assert PARTS["sr650-v4"].takes_module(module)
    assert not PARTS["dl380-g12"].takes_module(module)
    assert PARTS["dl380-g12"].takes_module(PARTS["ram-rdimm-64"])


def test_a_module_that_is_sold_for_the_model_counts_although_its_size_is_not_listed():
    module = PARTS["ram-rdimm-48"].model_copy(update={"server_maker": "HPE", "server_models": ("Gen12",)})
    assert PARTS["dl380-g12"].takes_module(module)


@pytest.mark.slow
@pytest.mark.parametrize("guests", [40, 60, 90])
def test_no_design_on_a_gen12_server_has_modules_of_48_gib(guests):
    deal = deal_of(guests, preferences__platform="dl380-g12")
    assert not deal.design.blockers
    assert 48 * GIB not in {modules.part.size for modules in nodes_of(deal).memory}


def test_only_the_parts_of_a_class_have_retail_examples():
    def examples(deal):
        lines = (line for line in deal.offer.lines if isinstance(PARTS.get(line.part), MemoryModule | Drive))
        return [line.article.example for line in lines if line.article.example]

    assert examples(deal_of(8, preferences__platform="sp6-1u-10n"))
    assert not examples(deal_of(8, preferences__vendor="Dell"))


def test_small_drives_in_large_bays_are_listed_with_their_trays():
    deal = deal_of(30, preferences__backup_platform="backup-2u-8lff")
    with_trays = [line for line in deal.offer.lines if line.tray_quantity]
    assert [(line.group, PARTS[line.part].form, line.tray_quantity) for line in with_trays] == [("backup", "2.5in", 2)]
    assert "2 per server with a tray for a 3.5-inch bay" in bill_text(deal)


def test_a_class_is_ordered_with_its_onboard_ports():
    assert "with 2 × 10 Gbit/s RJ45 onboard" in bill_text(deal_of(8, preferences__platform="sp6-1u-10n"))


def test_drives_that_have_bays_of_their_size_get_no_tray():
    (server,) = (build.servers for build in deal_of(30).hardware.backup.builds)
    (pool,) = server.pools

    def trays(drive, count):
        special = (Drives(part=PARTS[drive], count=count),)
        chassis = Chassis(part=PARTS["backup-2u-12lff"])
        return drives_in_trays(
            server.changed(chassis=chassis, pools=(pool.model_copy(update={"special": special}),))
        ).total()

    nvme = next(drive.id for drive in SIZER.catalogue.drives if drive.kind == "nvme" and drive.form == "2.5in")
    # The four small bays of this server take only NVMe drives.
    assert (trays(nvme, 4), trays(pool.special[0].part.id, 3)) == (0, 3)


def test_a_witness_has_no_fast_ports():
    witness = (
        deal_of(45, "rooms", existing__switch_gbps=25, availability__rpo_minutes=0).hardware.clusters[0].tie_breaker
    )
    assert {ports.gbps for ports in witness.connections} == {1}


def test_a_product_of_a_class_is_not_taken_to_have_its_onboard_ports(tmp_path):
    assert PARTS["sp6-1u-10n"].onboard_ports
    row = ("Exempla", "EX-1", "Barebone 1U server, one EPYC 8004/8005, 10x 2.5in NVMe, 2x PSU", 2790)
    named = import_rows([row]).catalogue
    write_catalogue(named, tmp_path / "own.json")
    for catalogue in (named, catalogue_of(tmp_path / "own.json")):
        (product,) = (server for server in catalogue.platforms if server.number == "EX-1")
        assert ((product.class_id or product.id), product.onboard_ports) == ("sp6-1u-10n", ())
        assert catalogue.parts["am5-1u"].onboard_ports


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(example_count(6)))
def test_naming_no_manufacturer_is_never_dearer(seed):
    dice = random.Random(seed)
    guests = dice.randint(2, 40)
    switches = dice.choice((COPPER, COPPER, {"existing__switch_gbps": 1}, {}))
    total = deal_of(guests, **switches).total
    for maker in ("Supermicro", "Dell", "HPE", "Lenovo"):
        named = deal_of(guests, preferences__vendor=maker, **switches)
        # A design that misses the standard is cheaper for that reason.
        assert total <= named.total or named.design.deviations, maker
