"""The labels of the fields of parts, and of their values."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Final

from wizard.engine.licences.cores_to_license import EDITIONS
from wizard.model.labels.names import join_texts
from wizard.model.parts.article import ACCESSORY_LABELS
from wizard.model.parts.catalogue import Gpu, Part, ServerAccessory
from wizard.model.values.text import Text

FIELD_LABELS: Final[Mapping[str, Text]] = {
    "vendor": Text("Manufacturer"),
    "name": Text("Name"),
    "number": Text("Manufacturer’s number"),
    "ean": Text("EAN"),
    "sold_as": Text("Actual product"),
    "warranty": Text("Warranty, response time"),
    "includes": Text("Comes with"),
    "typical_watts": Text("Typical power in W"),
    "maximum_watts": Text("Maximum power in W"),
    "rack_units": Text("Height in U"),
    "sockets": Text("Sockets"),
    "cpu_families": Text("Processor families"),
    "memory_type": Text("Memory type"),
    "dimm_slots": Text("Memory slots"),
    "channels_per_socket": Text("Memory channels per socket"),
    "maximum_memory": Text("Maximum memory"),
    "largest_module": Text("Largest memory module"),
    "module_sizes": Text("Memory module sizes"),
    "bays": Text("Drive bays"),
    "nvme_lanes": Text("PCIe lanes for drives and cards"),
    "pcie_slots": Text("PCIe slots"),
    "ocp_slots": Text("OCP slots"),
    "board_watts": Text("Power without parts in W"),
    "pcie_slots_one_cpu": Text("PCIe slots with one processor"),
    "ocp_slots_one_cpu": Text("OCP slots with one processor"),
    "maximum_cpu_watts": Text("Highest processor TDP in W"),
    "sata_ports": Text("Onboard SATA ports"),
    "supply_watts": Text("Power supplies in W"),
    "form": Text("Form factor"),
    "edge": Text("Edge server"),
    "controller_slot": Text("Further slot for the storage controller"),
    "maker_only": Text("Only if its manufacturer is chosen"),
    "boot": Text("Boot drive slots"),
    "roles": Text("Used for"),
    "family": Text("Family"),
    "cores": Text("Cores"),
    "threads": Text("Threads"),
    "base_ghz": Text("Base clock in GHz"),
    "maximum_sockets": Text("Most processors per server"),
    "memory_channels": Text("Memory channels"),
    "tdp_watts": Text("TDP in W"),
    "core_share": Text("Performance per core (1 = full)"),
    "type": Text("Memory type"),
    "size": Text("Capacity"),
    "mts": Text("Speed in MT/s"),
    "kind": Text("Drive type"),
    "bytes": Text("Capacity"),
    "dwpd": Text("Endurance in DWPD"),
    "power_loss_protection": Text("Power-loss protection"),
    "read_iops": Text("Read IOPS"),
    "write_iops": Text("Write IOPS"),
    "read_mb_s": Text("Read rate in MB/s"),
    "write_mb_s": Text("Write rate in MB/s"),
    "sas": Text("SAS instead of SATA"),
    "protocol": Text("Storage protocol"),
    "ports": Text("Ports"),
    "iops": Text("IOPS with one controller"),
    "grade": Text("Product grade"),
    "mirrored": Text("Contains a mirror"),
    "slots": Text("Slots"),
    "lanes": Text("PCIe lanes"),
    "one_speed": Text("One speed for all ports"),
    "mode": Text("Controller type"),
    "drives": Text("Drives"),
    "interfaces": Text("Interfaces"),
    "mlag": Text("Supports MLAG"),
    "role": Text("Network type"),
    "connector": Text("Connector"),
    "gbps": Text("Speed in Gbit/s"),
    "metres": Text("Length in m"),
    "count": Text("Quantity"),
    "generation": Text("Tape generation"),
    "mb_s": Text("Data rate in MB/s"),
    "mount": Text("Form factor"),
    "native_bytes": Text("Capacity"),
    "use": Text("Used for"),
    "product": Text("Product"),
    "level": Text("Subscription level"),
    "per": Text("Licensed per"),
    "response": Text("Response time"),
    "tickets": Text("Support tickets per year"),
    "server_maker": Text("Only for servers from"),
    "server_models": Text("Only for these servers"),
    "needs_drive_cage": Text("Drive cage is ordered separately"),
    "onboard_ports": Text("Onboard network ports"),
    "estimated": Text("Estimated values"),
    "gpu_limits": Text("Graphics cards that fit"),
    "width": Text("Width in slots"),
    "card_watts": Text("W per card"),
    "cpus": Text("Processors needed"),
    "cpu_watts": Text("Highest TDP"),
    "chips": Text("GPUs on the card"),
    "profiles_gib": Text("vGPU profiles in GiB"),
    "most_shares": Text("Most VMs per GPU"),
    "pieces": Text("Pieces per unit"),
    "watts": Text("Output in W"),
    "va": Text("Rating in VA"),
    "half_load_minutes": Text("Minutes at half load"),
    "full_load_minutes": Text("Minutes at full load"),
    "ups_ids": Text("IDs of its UPS models"),
    "watt_hours": Text("Added energy in Wh"),
    "most_per_ups": Text("Most packs per UPS"),
    "edition": Text("Edition"),
}
_ASSUMED_LABELS: Final[Mapping[str, Text]] = {
    "mts": Text("speed"),
    "slots": Text("slot"),
    "form": Text("form factor"),
    "bays": Text("drive bays"),
    "watts": Text("output"),
    "rack_units": Text("height"),
    **dict.fromkeys(("half_load_minutes", "full_load_minutes"), Text("runtime")),
    "mlag": Text("MLAG"),
    "cpu_families": Text("processor families"),
    "memory_type": Text("memory type"),
    "interfaces": Text("interfaces"),
    **dict.fromkeys(("dwpd", "power_loss_protection"), Text("endurance class")),
    **dict.fromkeys(("read_iops", "write_iops", "read_mb_s", "write_mb_s", "lanes"), Text("performance")),
    **dict.fromkeys(("typical_watts", "maximum_watts", "board_watts"), Text("power draw")),
}
_VALUE_LABELS: Final[Mapping[str, Text]] = {
    **{str(name): label for name, label in ACCESSORY_LABELS.items()},
    "2.5in": Text("2.5 inch"),
    "3.5in": Text("3.5 inch"),
    "rack": Text("rack-mounted"),
    "tower": Text("tower"),
    "none": Text("none"),
    "compute": Text("cluster nodes"),
    "backup": Text("backup servers"),
    "sata-ssd": Text("SATA or SAS SSD"),
    "entry": Text("entry level"),
    "data-centre": Text("data centre"),
    "internal": Text("built-in"),
    "desktop": Text("desktop unit"),
    "data": Text("data"),
    "cleaning": Text("cleaning"),
    "socket": Text("socket"),
    "server": Text("server"),
    "host": Text("host"),
    "bays": Text("drive bays"),
    "nvme_bays": Text("NVMe bays"),
    "boot": Text("boot device"),
    "slots": Text("card slots"),
    "memory": Text("memory limits"),
    "cooling": Text("cooling"),
}
_SPELLINGS: Final = {
    "nvme": "NVMe",
    "pcie": "PCIe",
    "iscsi": "iSCSI",
    **{edition.key: edition.name for edition in EDITIONS},
}
_MAX_ACRONYM_LENGTH: Final = 4


def value_label(value: str) -> Text | str:
    """Return the display text of a value of a field with fixed choices."""
    is_acronym = len(value) <= _MAX_ACRONYM_LENGTH or not value.isalpha()
    return _VALUE_LABELS.get(value) or _SPELLINGS.get(value) or (value.upper() if is_acronym else value.capitalize())


def field_label(name: str, model: type[Part]) -> Text:
    """Return the label of a part's field."""
    if name == "size" and model is Gpu:
        return Text("Memory per GPU")
    if name == "kind" and model is ServerAccessory:
        return Text("Part type")
    # ``prices --data`` can also set fields that no form shows.
    return FIELD_LABELS.get(name) or Text("“{key}”", key=name)


def describe_assumed(fields: Iterable[str]) -> Text | None:
    """Return what a product has from its class; None if nothing."""
    labels = dict.fromkeys(_ASSUMED_LABELS.get(name, Text("slots and limits")) for name in fields)
    return Text("assumed: {things}", things=join_texts(labels)) if labels else None
