"""The bundled catalogue is complete, consistent, and has the researched prices."""

import json
from collections import Counter
from datetime import date, timedelta
from decimal import Decimal

import pytest

from tests.support.drives import drive_bytes
from wizard.assets import AssetKind, asset_folder
from wizard.model.parts.catalogue import Catalogue, Part
from wizard.model.values.units import GIB
from wizard.persistence.catalogues import BUNDLED_CATALOGUE_FILE, bundled_catalogue

LABEL = (
    "Indicative example catalogue, net prices as of autumn 2026, not an offer. "
    "Replace by the partner's own price list before quoting."
)


@pytest.fixture(scope="module")
def catalogue() -> Catalogue:
    return bundled_catalogue()


def part_groups(catalogue: Catalogue) -> dict[str, tuple[Part, ...]]:
    return {name: value for name in Catalogue.model_fields if isinstance(value := getattr(catalogue, name), tuple)}


def test_catalogue_is_labelled_as_indicative(catalogue: Catalogue) -> None:
    assert catalogue.label == LABEL
    assert catalogue.indicative
    assert catalogue.currency == "EUR"


def test_enough_parts_of_every_group(catalogue: Catalogue) -> None:
    minimums = {
        "platforms": 12,
        "cpus": 56,
        "memory": 10,
        "drives": 21,
        "boot_devices": 3,
        "adapters": 13,
        "controllers": 3,
        "gpus": 5,
        "switches": 9,
        "cables": 6,
        "quorum_hosts": 1,
        "subscriptions": 21,
        "tape_drives": 4,
        "tape_media": 3,
        "arrays": 4,
        "array_drives": 4,
        "hosted_backups": 1,
        "mirror_hosts": 1,
        "battery_packs": 1,
        "portable_drives": 1,
        "ups": 4,
        "accessories": 0,
        "licences": 0,
    }
    counts = {name: len(parts) for name, parts in part_groups(catalogue).items()}
    assert counts.keys() == minimums.keys()
    assert all(counts[name] >= count for name, count in minimums.items()), counts


def test_ids_are_unique_and_short(catalogue: Catalogue) -> None:
    id_counts = Counter(part.id for parts in part_groups(catalogue).values() for part in parts)
    assert [id for id, count in id_counts.items() if count > 1] == []
    assert all(id == id.lower() and " " not in id and len(id) <= 24 for id in id_counts)
    assert len(catalogue.parts) == id_counts.total()


def test_every_price_has_a_source() -> None:
    raw = json.loads(
        (asset_folder(AssetKind.RESOURCES) / "catalogue" / BUNDLED_CATALOGUE_FILE).read_text(encoding="utf-8")
    )
    parts = [part for group in raw.values() if isinstance(group, list) for part in group]
    for part in parts:
        assert part["price"].keys() == {"net", "source", "date", "valid_until", "confidence"}, part["id"]
        assert part["price"]["source"].strip(), part["id"]


def test_price_validity_depends_on_the_part_group(catalogue: Catalogue) -> None:
    days = {"memory": 7, "drives": 7, "boot_devices": 7, "cpus": 30}
    for name, parts in part_groups(catalogue).items():
        for part in parts:
            if name == "subscriptions":
                assert (part.price.date, part.price.valid_until) == (date(2026, 1, 12), date(2027, 1, 10))
            else:
                assert part.price.valid_until - part.price.date == timedelta(days.get(name, 60)), part.id


@pytest.mark.parametrize(
    ("id", "net", "confidence"),
    [
        ("epyc-9355p", "2891", "B"),
        ("epyc-4245p", "225", "C"),
        ("epyc-9965", "6300", "B"),
        ("xeon-6787p", "9360", "C"),
        ("ram-rdimm-64", "2000", "B"),
        ("ram-udimm-48", "950", "C"),
        ("ssd-nvme-ri-7.68tb", "3915", "B"),
        ("ssd-nvme-ri-1.92tb", "1600", "C"),
        ("ssd-sata-mu-3.84tb", "2400", "C"),
        ("hdd-24tb", "860", "C"),
        ("boot-mirror-480gb", "1100", "C"),
        ("as-1115cs", "4585", "B"),
        ("dl380-g12", "5000", "C"),
        ("backup-4u-36lff", "4750", "C"),
        ("nic-25g-2-bcm", "330", "C"),
        ("fc-32g-2", "1350", "C"),
        ("hba-9500-16i", "620", "C"),
        ("raid-9560-8i", "650", "C"),
        ("sw-crs518", "1450", "C"),
        ("sw-crs504", "720", "B"),
        ("cable-dac-25g-3m", "50", "C"),
        ("quorum-mini", "590", "C"),
        ("pve-community-1", "120", "A"),
        ("pve-premium-8", "8800", "B"),
        ("pbs-standard", "2240", "B"),
        ("pmg-community", "190", "A"),
        ("tape-lto9-desktop", "7491", "A"),
        ("tape-lto9-autoloader", "12500", "C"),
        ("tape-media-lto9", "80", "A"),
        ("hba-9500-8e", "480", "C"),
    ],
)
def test_prices_are_the_researched_ones(catalogue: Catalogue, id: str, net: str, confidence: str) -> None:
    price = catalogue.parts[id].price
    assert (price.net, price.confidence) == (Decimal(net), confidence)


def test_drive_capacities_follow_the_idema_formula(catalogue: Catalogue) -> None:
    for drive in catalogue.drives:
        amount, unit = drive.label.split()
        terabytes = Decimal(amount) / (1000 if unit == "GB" else 1)
        assert drive.bytes == drive_bytes(terabytes), drive.id
    assert {drive.bytes for drive in catalogue.boot_devices} == {drive_bytes("0.48"), drive_bytes("0.96")}


def test_platforms_that_have_a_processor_can_be_built(catalogue: Catalogue) -> None:
    families = {cpu.family for cpu in catalogue.cpus}
    usable = [platform for platform in catalogue.platforms if families & set(platform.cpu_families)]
    assert len(usable) >= 12
    for platform in usable:
        assert any(module.type == platform.memory_type for module in catalogue.memory), platform.id
        assert platform.boot == "none" or catalogue.boot_devices, platform.id
        assert platform.dimm_slots % (platform.sockets * platform.channels_per_socket) == 0, platform.id
        assert any(bay.count for bay in platform.bays), platform.id
        assert platform.board_watts > 0, platform.id


def test_every_cpu_has_a_platform_with_matching_memory_channels(catalogue: Catalogue) -> None:
    for cpu in catalogue.cpus:
        platforms = [platform for platform in catalogue.platforms if cpu.family in platform.cpu_families]
        assert any("compute" in platform.roles for platform in platforms), cpu.id
        assert all(platform.channels_per_socket == cpu.memory_channels for platform in platforms), cpu.id


def test_single_socket_cpus_are_limited_to_one_socket(catalogue: Catalogue) -> None:
    for cpu in catalogue.cpus:
        single = (cpu.vendor == "AMD" and cpu.name.endswith("P")) or cpu.name in {
            "Xeon 6353P",
            "Xeon 6521P",
            "Xeon 6731P",
        }
        assert cpu.maximum_sockets == (1 if single else 2), cpu.id


def test_backup_servers_have_large_sata_bays(catalogue: Catalogue) -> None:
    servers = [platform for platform in catalogue.platforms if platform.roles == ("backup",)]
    assert {platform.id for platform in servers} == {
        "backup-2u-8lff",
        "backup-2u-12lff",
        "sr655-v3-12lff",
        "r7615-12lff",
        "dl380-g12-12lff",
        "as-2015cs",
        "backup-4u-36lff",
        "r760xd2",
        "alletra-4120",
        "asg-2015s",
    }
    assert all(any(bay.form == "3.5in" and "sata" in bay.interfaces for bay in server.bays) for server in servers)


def test_everything_with_ports_can_be_cabled(catalogue: Catalogue) -> None:
    cables = {(cable.connector, cable.gbps) for cable in catalogue.cables}
    for adapter in catalogue.adapters:
        assert (adapter.ports.connector, adapter.ports.gbps) in cables, adapter.id
    for switch in catalogue.switches:
        assert all((ports.connector, ports.gbps) in cables for ports in switch.ports), switch.id
        assert (switch.role == "fc") == any(ports.connector == "FC" for ports in switch.ports), switch.id


def test_controllers_include_hba_and_raid_for_8_and_16_drives(catalogue: Catalogue) -> None:
    assert {controller.drives for controller in catalogue.controllers if controller.mode == "raid"} == {8, 16}
    assert any(controller.mode == "hba" for controller in catalogue.controllers)


def test_subscriptions_are_priced_per_socket(catalogue: Catalogue) -> None:
    per_socket = {"community": 120, "basic": 370, "standard": 550, "premium": 1100}
    keys = {(entry.level, entry.sockets): entry for entry in catalogue.subscriptions if entry.product == "pve"}
    assert keys.keys() == {(level, sockets) for level in per_socket for sockets in (1, 2, 4, 8)}
    for (level, sockets), entry in keys.items():
        assert entry.price.net == sockets * per_socket[level]
        assert entry.id == f"pve-{level}-{sockets}"
    assert {entry.level for entry in catalogue.subscriptions if entry.product == "pbs"} == per_socket.keys()


def test_memory_is_counted_in_gib(catalogue: Catalogue) -> None:
    for module in catalogue.memory:
        assert module.size == int(module.id.rpartition("-")[2]) * GIB
        assert 0 < module.typical_watts < module.maximum_watts


def test_a_tape_drive_has_its_cartridges_and_a_card(catalogue: Catalogue) -> None:
    capacities = {media.generation: media.native_bytes for media in catalogue.tape_media if media.use == "data"}
    assert capacities["LTO-9"] == 18 * 10**12  # native capacity: backups are already compressed
    assert all(drive.generation in capacities and drive.slots >= drive.drives for drive in catalogue.tape_drives)
    assert [media.id for media in catalogue.tape_media if media.use == "cleaning"] == ["tape-cleaning"]
    assert [card.id for card in catalogue.adapters if card.ports.connector == "SAS"] == ["hba-9500-8e"]
