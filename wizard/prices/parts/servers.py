"""The bays and roles of a server in a price list: its bays come from its row, and its roles from its bays."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any, Final

from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import Bay, Catalogue, Platform
from wizard.model.values.text import Text
from wizard.prices.parts.field_labels import value_label
from wizard.prices.reading.part_descriptions import model_words
from wizard.prices.reading.part_vocabulary import normalise_description
from wizard.prices.reading.server_bays import read_bay_groups

BayValues = Mapping[str, Any]
"""The fields of a ``Bay``, which may still lack its interfaces."""

_ROLE_LABELS: Final = {
    frozenset({"compute"}): Text("Node"),
    frozenset({"backup"}): Text("Backup server"),
    frozenset({"compute", "backup"}): Text("Node or backup server"),
}
_BAY_TEXTS: Final[Mapping[tuple[str, ...], Text]] = {
    (): Text("{n:bay|bays}"),
    ("nvme",): Text("{n:NVMe bay|NVMe bays}"),
    ("sas",): Text("{n:SAS bay|SAS bays}"),
    ("sata",): Text("{n:SATA bay|SATA bays}"),
    ("nvme", "sas"): Text("{n:NVMe/SAS bay|NVMe/SAS bays}"),
    ("nvme", "sata"): Text("{n:NVMe/SATA bay|NVMe/SATA bays}"),
    ("sas", "sata"): Text("{n:SAS/SATA bay|SAS/SATA bays}"),
    ("nvme", "sas", "sata"): Text("{n:NVMe/SAS/SATA bay|NVMe/SAS/SATA bays}"),
}
_HARD_DISK_FORM: Final = "3.5in"


def stated_bays(text: str) -> tuple[tuple[BayValues, ...], bool]:
    """Return the bays in a description, and whether it leaves nothing about them open."""
    groups = read_bay_groups(normalise_description(text))
    bays = tuple({"form": group.form, "count": group.number, "interfaces": group.interfaces} for group in groups)
    return bays, bool(groups) and all(group.is_certain for group in groups)


def bays_of_product(server: Platform, text: str) -> tuple[tuple[Bay, ...], bool]:
    """Return the bays of a described product of a server's class, and whether the description states all of them."""
    stated, is_certain = stated_bays(text)
    if not any(bay["interfaces"] for bay in stated):
        return server.bays, False
    of_class = {bay.form: bay.interfaces for bay in server.bays}
    bays = []
    for bay in stated:
        interfaces = bay["interfaces"] or of_class.get(bay["form"], ("sata",))
        bays.append(Bay.model_validate({**bay, "interfaces": interfaces}))
    if count_bays(bays) == count_bays(server.bays):
        return server.bays, is_certain
    return tuple(bays), is_certain


def count_bays(bays: Sequence[Bay]) -> Counter[object]:
    """Return the number of bays of each kind, in whatever order and groups they are listed."""
    counts = Counter[object]()
    for bay in bays:
        counts[bay.form, frozenset(bay.interfaces)] += bay.count
    return counts


def main_role(bays: Sequence[BayValues]) -> str:
    """Return the role that a server with these bays must have. Hard disks hold backups, and flash holds VMs."""
    largest = max(bays, key=lambda bay: bay["count"])
    return "backup" if largest["form"] == _HARD_DISK_FORM else "compute"


def roles_from_bays(values: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the roles of a server with these fields. A small server with bays for hard disks is also a node."""
    is_small = values.get("form") == "tower" or values.get("rack_units") == 1
    if main_role(values["bays"]) == "backup" and not is_small:
        return ("backup",)
    return ("compute", "backup")


def variants_of_model(words: Sequence[str], catalogue: Catalogue) -> list[Platform]:
    """Return the catalogue's servers of the model that the words of a description name."""
    return [
        server
        for server in catalogue.platforms
        if not server.generic and set(model_words(server.name.partition(",")[0])) <= set(words)
    ]


def describe_server(roles: Sequence[str], bays: Sequence[BayValues]) -> Text:
    """Return what a server is taken for, such as “Node, 16 NVMe bays”."""
    return join_texts((_ROLE_LABELS.get(frozenset(roles), Text("Server")), *map(_describe_bays, bays)))


def _describe_bays(bay: BayValues) -> Text:
    text = _BAY_TEXTS[tuple(sorted(set(bay["interfaces"])))].filled(n=bay["count"])
    if bay["form"] == "2.5in":
        return text
    return Text("{words} ({text})", words=text, text=value_label(bay["form"]))
