"""What the description of a product says about it."""

from __future__ import annotations

from dataclasses import dataclass
from fractions import Fraction
from typing import Literal

DescribedKind = Literal[
    "server", "switch", "cable", "cpu", "memory", "host-adapter", "controller", "nic", "boot-mirror", "hdd", "ssd"
]
DescribedAccessory = Literal["supplies", "cords", "rails", "heat-sinks", "management", "drive-cage", "warranty"]
Unsuitability = Literal["used", "consumer", "device", "accessory", "service"]


@dataclass(frozen=True, slots=True)
class PartDescription:
    """The kind and attributes of a product; what is not stated is None.

    The values of the text attributes are the keys in ``resources/part_vocabulary.toml``.
    """

    kind: DescribedKind | None = None
    unsuitable: Unsuitability | None = None
    """Why the product is no part of a new server, if it is none."""
    words: tuple[str, ...] = ()
    """The words of the description as lower-case letters and digits, to compare model names."""
    pieces: int = 1
    """Number of pieces in a kit or pack."""
    model: str | None = None
    """A processor's family and number, such as ``epyc 8224p``."""
    cores: int | None = None
    gigabytes: Fraction | None = None
    """Capacity of one piece as printed on it, with 1 TB = 1000 GB."""
    generation: str | None = None
    module: str | None = None
    interface: str | None = None
    form: str | None = None
    """Form factor of a drive, or of a server's bays."""
    endurance: str | None = None
    bus: str | None = None
    duty: str | None = None
    """Set if the description of a hard disk or an SSD shows that it is made for servers."""
    ports: int | None = None
    """Number of ports of an adapter, of drives of a controller, or of a switch's main ports."""
    gbps: int | None = None
    connector: str | None = None
    slot: str | None = None
    cable: str | None = None
    metres: Fraction | None = None
    mode: str | None = None
    cache: str | None = None
    """Whether a RAID controller has a protected write cache."""
    socket: str | None = None
    sockets: int | None = None
    rack_units: int | None = None
    bays: int | None = None
    is_configured: bool = False
    """Whether a server comes with a processor or memory."""
    is_built_to_order: bool = False
    """Whether a server is a base unit that its maker configures to order (CTO)."""
    mts: int | None = None
    """Transfer rate of a memory module in MT/s."""
    accessory: DescribedAccessory | None = None
    """What the product is to a server, if it is one of its accessories; ``kind`` is None then."""
    may_be_server: bool = False
    """Whether the description of an accessory could also be that of a server which comes with it."""
    watts: int | None = None
    """Output of a power supply."""
    server_maker: str | None = None
    """The maker of a server, or of the servers that an option is sold for; None for a neutral part."""
    server_models: tuple[str, ...] = ()
    """The server models or generations that an option is limited to, such as ``DL380 Gen12``."""
    inferred: frozenset[str] = frozenset()
    """The attributes that the description does not state, and that have their usual value."""
    uplinks: tuple[int, int, str | None] | None = None
    """Number, speed and connector of a switch's faster ports."""
