"""A catalogue with about one part of each kind, so that expected designs are easy to derive."""

from __future__ import annotations

from functools import cache

from wizard.model.parts.catalogue import Catalogue
from wizard.persistence.catalogues import bundled_catalogue

PART_IDS = {
    "platforms": ("sp6-1u-10n", "backup-2u-12lff"),
    "cpus": ("epyc-8124p",),
    "memory": ("ram-rdimm-32",),
    "drives": ("ssd-sata-ri-3.84tb", "hdd-20tb"),
    "boot_devices": ("boot-m2-480gb",),
    "controllers": ("hba-9500-16i", "raid-9560-8i"),
    "adapters": ("nic-25g-4", "nic-10g-2-t", "nic-1g-4-ocp", "nic-1g-4", "hba-9500-8e"),
    "switches": ("sw-crs518", "sw-1g-48"),
    "tape_drives": ("tape-lto9-autoloader",),
    "tape_media": ("tape-media-lto9", "tape-cleaning"),
}


@cache  # the engine keeps its searches by the identity of the catalogue
def without_onboard_ports(server):
    return server.model_copy(update={"onboard_ports": ()})


@cache
def catalogue_without_onboard_ports() -> Catalogue:
    """Return the bundled catalogue, in which every port takes a card."""
    full = bundled_catalogue()
    return full.replaced({"platforms": tuple(map(without_onboard_ports, full.platforms))})


def minimal_catalogue(**overrides: tuple[str, ...]) -> Catalogue:
    """Return the bundled catalogue reduced to `PART_IDS` or `overrides`, keeping cables and subscriptions."""
    full = bundled_catalogue()
    kept = {
        name: tuple(part for part in getattr(full, name) if part.id in ids)
        for name, ids in {**PART_IDS, **overrides}.items()
    }
    # The worked examples count a controller card, and a card for each network.
    kept["platforms"] = tuple(
        part.model_copy(update={"sata_ports": 0}) if part.id == "sp6-1u-10n" else part for part in kept["platforms"]
    )
    kept["platforms"] = tuple(map(without_onboard_ports, kept["platforms"]))
    # Without this cable, the 25 Gbit/s ports of the worked examples have only one speed.
    kept.setdefault("cables", tuple(cable for cable in full.cables if cable.connector != "SFP+"))
    return full.replaced({**full.groups, **kept})
