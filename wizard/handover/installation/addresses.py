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

from wizard.model.delivery.handover import Entry, EntryKind, Subnet
from wizard.model.labels.names import NETWORK_LABELS, join_texts
from wizard.model.values.faults import InputFault, sanitise_line
from wizard.model.values.text import Text

GENERAL_GROUP: Final = Text("General")
_CHOICES: Final[Mapping[EntryKind, tuple[str, ...]]] = {
    "bond": ("802.3ad", "active-backup"),
    "release": ("squid", "tentacle"),
    "realm": ("none", "ad", "ldap", "openid"),
    "keyboard": (
        *("de", "de-ch", "dk", "en-gb", "en-us", "es", "fi", "fr", "fr-be", "fr-ca", "fr-ch", "hu", "is", "it", "jp"),
        *("lt", "mk", "nl", "no", "pl", "pt", "pt-br", "se", "si", "tr"),
    ),
}
_RANGES: Final[Mapping[EntryKind, tuple[int, int]]] = {
    "vlan": (1, 4094),
    "mtu": (1280, 65520),
    "id": (100, 900_000_000),
    "wave": (1, 999_999),
}
_LABEL: Final = r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
"""One part of a domain name, such as “pve-01”."""
_DOMAIN: Final = rf"(?=.{{1,200}}$){_LABEL}(\.{_LABEL})*"
"""A domain name of at most 200 characters, such as “lab.example.com”."""
_WINDOWS_DEVICES: Final = re.compile(r"con|prn|aux|nul|(com|lpt)\d")
"""Names are used for files and folders, and Windows reserves these (Microsoft, "Naming Files, Paths, and Namespaces").
"""
_NAME_HINT: Final = Text("3 to {most} lower-case letters, digits or hyphens, starting with a letter")
_EXAMPLE_HINT: Final = Text("a value such as {example}")
_PATTERNS: Final[Mapping[EntryKind, tuple[str, Text]]] = {
    # Corosync limits cluster names to 15 characters.
    "word": (r"[a-z][a-z0-9-]{1,13}[a-z0-9]", _NAME_HINT.filled(most=15)),
    "name": (r"[a-z][a-z0-9-]{1,24}[a-z0-9]", _NAME_HINT.filled(most=26)),
    "domain": (_DOMAIN, _EXAMPLE_HINT.filled(example="lan.example.com")),
    "mail": (rf"(?!mail@example\.invalid)\w[\w.+-]{{0,63}}@{_DOMAIN}", _EXAMPLE_HINT.filled(example="it@example.com")),
    "country": (r"[a-z]{2}", _EXAMPLE_HINT.filled(example="de")),
    "zone": (r"UTC|(?!Etc|US)[A-Z]\w+(/[\w-]+){1,2}", _EXAMPLE_HINT.filled(example="Europe/Berlin")),
    "prefix": (r"[\d.]+/([89]|[12]\d)", _EXAMPLE_HINT.filled(example="10.10.0.0/16")),
    "address": (r"[\d.]+", _EXAMPLE_HINT.filled(example="10.10.0.11")),
}
_SUBNET_SLOTS: Final = {"production": 0, "corosync": 1, "storage-b": 3, "management": 4, "backup": 5, "bmc": 6}
"""Fixed subnet index of each network within its location, regardless of which other networks exist."""
_DATA_SLOT: Final = 2
"""Subnet index of the Ceph, replication or storage network; a design has only one of them."""
_SUBNETS_PER_LOCATION: Final = 8
_FULL_PREFIX_LENGTH: Final = 24
_RESERVED_ADDRESSES: Final = 10
"""Addresses reserved for routers and switches at each end of a /24 or larger subnet."""
_NETWORK_TITLES: Final = {
    **NETWORK_LABELS,
    "storage-a": Text("iSCSI path {n}", n=1),
    "storage-b": Text("iSCSI path {n}", n=2),
}
_time_zones = cache(available_timezones)


def validate_entry(kind: EntryKind, text: str) -> str:
    """Validate user input and return it normalised.

    Raises
    ------
    InputFault
        If the value is not valid for ``kind``.
    """
    value = text.strip() if kind == "zone" else text.strip().lower()
    if kind in ("word", "name") and _WINDOWS_DEVICES.fullmatch(value):
        is_valid = False
        expected = Text("a name that Windows does not reserve for a device")
    elif kind in _CHOICES:
        is_valid = value in _CHOICES[kind]
        expected = Text("{text}", text=", ".join(_CHOICES[kind]))
    elif kind in _RANGES:
        low, high = _RANGES[kind]
        is_valid = re.fullmatch(r"[1-9][0-9]{0,9}", value) is not None and low <= int(value) <= high
        expected = Text("a number from {low} to {high}", low=str(low), high=str(high))
    else:
        pattern, expected = _PATTERNS[kind]
        is_valid = re.fullmatch(pattern, value, re.ASCII) is not None and _is_usable_value(kind, value)
    if not is_valid:
        raise InputFault(
            Text("“{value}” is not valid. Expected: {wanted}", value=sanitise_line(text, 40), wanted=expected)
        )
    return value


def _is_usable_value(kind: EntryKind, value: str) -> bool:
    if kind not in ("prefix", "address"):
        return kind != "zone" or not _time_zones() or value in _time_zones()  # Windows has no time zone database
    with suppress(ValueError):
        address = IPv4Network(value).network_address
        return not (
            address.is_loopback
            or address.is_multicast
            or address.is_reserved
            or address.is_unspecified
            or address.is_link_local
        )
    return False


class AddressAllocator:
    """Allocates names, subnets and addresses, and records a table row for each."""

    def __init__(self, overrides: Mapping[str, str], locations: Mapping[str, Text | None]) -> None:
        self.rows: dict[str, Entry] = {}
        self.values: dict[str, str] = {}
        self.subnets: dict[str, Subnet] = {}
        self._overrides = overrides
        self._locations = locations
        self._key_by_value: dict[str, str] = {}
        bits = (len(locations) * _SUBNETS_PER_LOCATION - 1).bit_length()
        default = "10.10.0.0/16" if 16 + bits <= _FULL_PREFIX_LENGTH else "10.0.0.0/8"
        self._prefix = IPv4Network(
            self.resolve_value("prefix", GENERAL_GROUP, Text("Address range"), "prefix", default)
        )
        if self._prefix.prefixlen + bits > 29:
            self._report_error("prefix", Text("{prefix} has too few addresses", prefix=str(self._prefix)))
            self._prefix = IPv4Network(default)
        self._subnet_length = max(_FULL_PREFIX_LENGTH, self._prefix.prefixlen + bits)

    def resolve_value(self, key: str, group: Text, label: Text, kind: EntryKind, proposed: str) -> str:
        """Register an entry and return its override if there is a valid one, else the proposed value."""
        if key not in self.rows:
            overridden = key in self._overrides
            shown = self._overrides.get(key, proposed)
            self.rows[key] = Entry(key, group, label, kind, shown, proposed, overridden, _CHOICES.get(kind, ()))
            try:
                self.values[key] = validate_entry(kind, shown) if overridden else proposed
            except InputFault as fault:
                self.values[key] = proposed
                self._report_error(key, fault.fault)
        return self.values[key]

    def unique_name(self, key: str, group: Text, kind: EntryKind, proposed: str) -> str:
        """Register a name and check that it is unique within its kind."""
        name = self.resolve_value(key, group, Text("Name"), kind, proposed)
        self._require_unique(key, kind)
        return name

    def located_title(self, location: str, title: Text) -> Text:
        """Return the title, prefixed with its location if there are several."""
        label = self._locations[location]
        return title if label is None else join_texts((label, title), ": ")

    def allocate_subnet(self, location: str, network: str, *, switched: bool = True, jumbo: bool = False) -> Subnet:
        """Return a location's subnet for a network; with ``jumbo`` its MTU is editable."""
        key = f"{location}{network}"
        if key in self.subnets:
            return self.subnets[key]
        slot = _SUBNET_SLOTS.get(network, _DATA_SLOT)
        title = self.located_title(location, _NETWORK_TITLES[network])
        index = list(self._locations).index(location) * _SUBNETS_PER_LOCATION + slot
        proposed = f"{self._prefix.network_address + (index << 32 - self._subnet_length)}/{self._subnet_length}"
        prefix = IPv4Network(self.resolve_value(f"{key}.subnet", title, Text("Subnet"), "prefix", proposed))
        for other in self.subnets.values():
            if other.prefix.overlaps(prefix):
                self._report_collision(f"{key}.subnet", f"{other.key}.subnet")
        vlan = self.resolve_value(f"{key}.vlan", title, Text("VLAN"), "vlan", str(100 + slot)) if switched else ""
        if vlan:
            self._require_unique(f"{key}.vlan", f"{location}vlan")
        mtu = self.resolve_value(f"{key}.mtu", title, Text("MTU"), "mtu", "1500") if jumbo else "1500"
        self.subnets[key] = Subnet(key, network, title, prefix, vlan, mtu)
        return self.subnets[key]

    def allocate_gateway(self, subnet: Subnet) -> str:
        """Return the gateway address of a subnet."""
        return self._register_address(f"{subnet.key}.gateway", subnet.title, Text("Gateway"), subnet, 1)

    def allocate_address(self, owner: str, group: Text, subnet: Subnet, number: int) -> str:
        """Return a host address. Nodes count up from 1, other machines down from −1, so adding a node moves none."""
        full_size = subnet.prefix.prefixlen <= _FULL_PREFIX_LENGTH
        last = min(subnet.prefix.num_addresses, 256) - 1
        if number > 0:
            start = _RESERVED_ADDRESSES if full_size else 1
        else:
            start = last - _RESERVED_ADDRESSES if full_size else last
        offset = start + number
        return self._register_address(
            f"{owner}.{subnet.network}", group, _NETWORK_TITLES[subnet.network], subnet, offset
        )

    def _register_address(self, key: str, group: Text, label: Text, subnet: Subnet, offset: int) -> str:
        prefix = subnet.prefix
        address = self.resolve_value(key, group, label, "address", str(prefix.network_address + offset))
        if prefix.network_address < IPv4Address(address) < prefix.broadcast_address:
            self._require_unique(key, subnet.key)
        elif self.rows[key].own:
            self._report_error(
                key, Text("{address} is not a valid host address in {prefix}", address=address, prefix=str(prefix))
            )
        else:
            self._report_error(f"{subnet.key}.subnet", Text("{prefix} has too few addresses", prefix=str(prefix)))
        return address

    def _require_unique(self, key: str, scope: str) -> None:
        other = self._key_by_value.setdefault(f"{scope} {self.values[key]}", key)
        if other != key:
            self._report_collision(key, other)

    def _report_collision(self, key: str, other: str) -> None:
        """Report a collision on the row that the user overrode."""
        row, other_row = sorted((self.rows[key], self.rows[other]), key=lambda row: not row.own)
        message = Text(
            "{value} conflicts with {group}, {label}",
            value=self.values[row.key],
            group=other_row.group,
            label=other_row.label,
        )
        self._report_error(row.key, message)

    def _report_error(self, key: str, fault: Text) -> None:
        self.rows[key] = replace(self.rows[key], fault=self.rows[key].fault or fault)
