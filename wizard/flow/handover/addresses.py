"""The table of names and addresses: proposed values, user overrides and conflicts."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import cache
from ipaddress import IPv4Address, IPv4Network
from typing import Final
from zoneinfo import available_timezones

from wizard.model.faults import InputFault, cleaned
from wizard.model.handover import Entry, Kind, Subnet
from wizard.model.names import NETWORKS, joined
from wizard.model.text import Text

GENERAL: Final = Text("General")
CHOICES: Final[Mapping[Kind, tuple[str, ...]]] = {
    "bond": ("802.3ad", "active-backup"),
    "realm": ("none", "ad", "ldap", "openid"),
    "keyboard": (
        *("de", "de-ch", "dk", "en-gb", "en-us", "es", "fi", "fr", "fr-be", "fr-ca", "fr-ch", "hu", "is", "it", "jp"),
        *("lt", "mk", "nl", "no", "pl", "pt", "pt-br", "se", "si", "tr"),
    ),
}
_RANGES: Final[Mapping[Kind, tuple[int, int]]] = {"vlan": (1, 4094), "mtu": (1280, 65520), "id": (100, 900_000_000)}
_LABEL: Final = r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
_DOMAIN: Final = rf"(?=.{{1,200}}$){_LABEL}(\.{_LABEL})*"
_WINDOWS_DEVICES: Final = re.compile(r"con|prn|aux|nul|(com|lpt)\d")
"""Names are used for files and folders, and Windows reserves these (Microsoft, "Naming Files, Paths, and Namespaces").
"""
_LETTERS: Final = Text("3 to {most} lower-case letters, digits or hyphens, starting with a letter")
_LIKE: Final = Text("a value such as {example}")
_SHAPES: Final[Mapping[Kind, tuple[str, Text]]] = {
    # Corosync limits cluster names to 15 characters.
    "word": (r"[a-z][a-z0-9-]{1,13}[a-z0-9]", _LETTERS.filled(most=15)),
    "name": (r"[a-z][a-z0-9-]{1,24}[a-z0-9]", _LETTERS.filled(most=26)),
    "domain": (_DOMAIN, _LIKE.filled(example="lan.example.com")),
    "mail": (rf"(?!mail@example\.invalid)\w[\w.+-]{{0,63}}@{_DOMAIN}", _LIKE.filled(example="it@example.com")),
    "country": (r"[a-z]{2}", _LIKE.filled(example="de")),
    "zone": (r"UTC|(?!Etc|US)[A-Z]\w+(/[\w-]+){1,2}", _LIKE.filled(example="Europe/Berlin")),
    "prefix": (r"[\d.]+/([89]|[12]\d)", _LIKE.filled(example="10.10.0.0/16")),
    "address": (r"[\d.]+", _LIKE.filled(example="10.10.0.11")),
}
_SLOTS: Final = {"production": 0, "corosync": 1, "storage-b": 3, "management": 4, "backup": 5, "bmc": 6}
"""Fixed subnet index of each network within its location, regardless of which other networks exist."""
_DATA: Final = 2
"""Subnet index of the Ceph, replication or storage network; a design has only one of them."""
_PER_PLACE: Final = 8
_ROOMY: Final = 24
_FREE: Final = 10
"""Addresses reserved for routers and switches at each end of a /24 or larger subnet."""
_TITLES: Final = {
    **NETWORKS,
    "storage-a": Text("iSCSI path {n}", n=1),
    "storage-b": Text("iSCSI path {n}", n=2),
}
_zones = cache(available_timezones)


def valid(kind: Kind, typed: str) -> str:
    """Validate user input and return it normalised.

    Raises
    ------
    InputFault
        If the value is not valid for ``kind``.
    """
    value = typed.strip() if kind == "zone" else typed.strip().lower()
    if kind in ("word", "name") and _WINDOWS_DEVICES.fullmatch(value):
        fits, wanted = False, Text("a name that Windows does not reserve for a device")
    elif kind in CHOICES:
        fits, wanted = value in CHOICES[kind], Text("{text}", text=", ".join(CHOICES[kind]))
    elif kind in _RANGES:
        low, high = _RANGES[kind]
        fits = re.fullmatch(r"[1-9][0-9]{0,9}", value) is not None and low <= int(value) <= high
        wanted = Text("a number from {low} to {high}", low=str(low), high=str(high))
    else:
        shape, wanted = _SHAPES[kind]
        fits = re.fullmatch(shape, value, re.ASCII) is not None and _exists(kind, value)
    if not fits:
        raise InputFault(Text("“{value}” is not valid. Expected: {wanted}", value=cleaned(typed, 40), wanted=wanted))
    return value


def _exists(kind: Kind, value: str) -> bool:
    if kind not in ("prefix", "address"):
        return kind != "zone" or not _zones() or value in _zones()  # Windows has no time zone database
    with suppress(ValueError):
        one = IPv4Network(value).network_address
        return not (one.is_loopback or one.is_multicast or one.is_reserved or one.is_unspecified or one.is_link_local)
    return False


class Entries:
    """Allocates names, subnets and addresses, and records a table row for each."""

    def __init__(self, changes: Mapping[str, str], places: Mapping[str, Text | None]) -> None:
        self.rows: dict[str, Entry] = {}
        self.values: dict[str, str] = {}
        self.subnets: dict[str, Subnet] = {}
        self._changes, self._places = changes, places
        self._taken: dict[str, str] = {}
        bits = (len(places) * _PER_PLACE - 1).bit_length()
        usual = "10.10.0.0/16" if 16 + bits <= _ROOMY else "10.0.0.0/8"
        self._prefix = IPv4Network(self.value("prefix", GENERAL, Text("Address range"), "prefix", usual))
        if self._prefix.prefixlen + bits > 29:
            self._refuse("prefix", Text("{prefix} has too few addresses", prefix=str(self._prefix)))
            self._prefix = IPv4Network(usual)
        self._length = max(_ROOMY, self._prefix.prefixlen + bits)

    def value(self, key: str, group: Text, label: Text, kind: Kind, proposed: str) -> str:
        """Register an entry and return its override if there is a valid one, else the proposed value."""
        if key not in self.rows:
            own = key in self._changes
            shown = self._changes.get(key, proposed)
            self.rows[key] = Entry(key, group, label, kind, shown, proposed, own, CHOICES.get(kind, ()))
            try:
                self.values[key] = valid(kind, shown) if own else proposed
            except InputFault as fault:
                self.values[key] = proposed
                self._refuse(key, fault.fault)
        return self.values[key]

    def name(self, key: str, group: Text, kind: Kind, proposed: str) -> str:
        """Register a name and check that it is unique within its kind."""
        name = self.value(key, group, Text("Name"), kind, proposed)
        self._once(key, kind)
        return name

    def at(self, place: str, title: Text) -> Text:
        """Return the title, prefixed with its location if there are several."""
        where = self._places[place]
        return title if where is None else joined((where, title), ": ")

    def subnet(self, place: str, network: str, *, switched: bool = True, jumbo: bool = False) -> Subnet:
        """Return a location's subnet for a network; with ``jumbo`` its MTU is editable."""
        key = f"{place}{network}"
        if key in self.subnets:
            return self.subnets[key]
        slot, title = _SLOTS.get(network, _DATA), self.at(place, _TITLES[network])
        number = list(self._places).index(place) * _PER_PLACE + slot
        proposed = f"{self._prefix.network_address + (number << 32 - self._length)}/{self._length}"
        prefix = IPv4Network(self.value(f"{key}.subnet", title, Text("Subnet"), "prefix", proposed))
        for other in self.subnets.values():
            if other.prefix.overlaps(prefix):
                self._clash(f"{key}.subnet", f"{other.key}.subnet")
        vlan = self.value(f"{key}.vlan", title, Text("VLAN"), "vlan", str(100 + slot)) if switched else ""
        if vlan:
            self._once(f"{key}.vlan", f"{place}vlan")
        mtu = self.value(f"{key}.mtu", title, Text("MTU"), "mtu", "1500") if jumbo else "1500"
        self.subnets[key] = Subnet(key, network, title, prefix, vlan, mtu)
        return self.subnets[key]

    def gateway(self, subnet: Subnet) -> str:
        """Return the gateway address of a subnet."""
        return self._address(f"{subnet.key}.gateway", subnet.title, Text("Gateway"), subnet, 1)

    def address(self, owner: str, group: Text, subnet: Subnet, number: int) -> str:
        """Return a host address. Nodes count up from 1, other machines down from −1, so adding a node moves none."""
        roomy = subnet.prefix.prefixlen <= _ROOMY
        last = min(subnet.prefix.num_addresses, 256) - 1
        offset = (_FREE if roomy else 1) + number if number > 0 else last - _FREE * roomy + number
        return self._address(f"{owner}.{subnet.network}", group, _TITLES[subnet.network], subnet, offset)

    def _address(self, key: str, group: Text, label: Text, subnet: Subnet, offset: int) -> str:
        prefix = subnet.prefix
        address = self.value(key, group, label, "address", str(prefix.network_address + offset))
        if prefix.network_address < IPv4Address(address) < prefix.broadcast_address:
            self._once(key, subnet.key)
        elif self.rows[key].own:
            self._refuse(
                key, Text("{address} is not a valid host address in {prefix}", address=address, prefix=str(prefix))
            )
        else:
            self._refuse(f"{subnet.key}.subnet", Text("{prefix} has too few addresses", prefix=str(prefix)))
        return address

    def _once(self, key: str, among: str) -> None:
        other = self._taken.setdefault(f"{among} {self.values[key]}", key)
        if other != key:
            self._clash(key, other)

    def _clash(self, key: str, other: str) -> None:
        """Report a collision on the row that the user overrode."""
        mine, theirs = sorted((self.rows[key], self.rows[other]), key=lambda row: not row.own)
        said = Text(
            "{value} conflicts with {group}, {label}",
            value=self.values[mine.key],
            group=theirs.group,
            label=theirs.label,
        )
        self._refuse(mine.key, said)

    def _refuse(self, key: str, fault: Text) -> None:
        self.rows[key] = replace(self.rows[key], fault=self.rows[key].fault or fault)
