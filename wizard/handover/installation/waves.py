"""Propose a cluster's migration waves: a small pilot, then the other running guests, then those that stay off."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from wizard.handover.installation.addresses import AddressAllocator
from wizard.model.delivery.handover import Guest
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_HOUR, ceil_div


@dataclass
class _Wave:
    guests: list[Guest] = field(default_factory=list)
    minutes_by_host: Counter[str] = field(default_factory=Counter)
    """The copy time at each source host; hosts copy in parallel."""


def assign_waves(guests: Sequence[Guest], rules: Rulebook, allocator: AddressAllocator) -> list[Guest]:
    """Return the guests with their waves: the user's choice, else the proposal, which no such choice changes."""
    waves = _propose_waves([guest for guest in guests if not guest.is_mail_gateway], rules)
    proposed = {guest.id: number for number, wave in enumerate(waves, 1) for guest in wave}
    label = Text("Wave")
    assigned = []
    for guest in guests:
        if guest.is_mail_gateway:
            assigned.append(replace(guest, copy_minutes=0))
            continue
        owner = Text("{text}", text=guest.name)
        wave = allocator.resolve_value(guest.wave_key, owner, label, "wave", str(proposed[guest.id]))
        exceeds_wave = guest.copy_minutes > _wave_minutes(rules) and not guest.stays_off
        assigned.append(replace(guest, wave=int(wave), exceeds_wave=exceeds_wave))
    return assigned


def _wave_minutes(rules: Rulebook) -> int:
    return int(rules("moving.wave_hours") * MINUTES_PER_HOUR)


def _propose_waves(guests: Sequence[Guest], rules: Rulebook) -> list[list[Guest]]:
    running = [guest for guest in guests if not guest.stays_off]
    pilot_size = min(rules.whole("moving.pilot_guests"), ceil_div(len(running), 2))
    # Of the candidates, the pilot takes only those that fit into one wave.
    pilot = _fill_waves(sorted(running, key=_risk)[:pilot_size], rules)[:1]
    piloted = {guest.id for wave in pilot for guest in wave}
    others = sorted((guest for guest in running if guest.id not in piloted), key=_migration_order)
    stopped = sorted((guest for guest in guests if guest.stays_off), key=_migration_order)
    return [*pilot, *_fill_waves(others, rules), *_fill_waves(stopped, rules)]


def _risk(guest: Guest) -> tuple[bool, bool, bool, int]:
    """Rank the candidates for the pilot. Anti-affinity and licensed software suggest an important VM."""
    return bool(guest.obstacles), guest.group.apart is not None, bool(guest.group.software), guest.copy_minutes


def _migration_order(guest: Guest) -> tuple[object, ...]:
    """Put guests with obstacles last and anti-affinity first; keep those of one source cluster and network together."""
    source = guest.source
    origin = (source.site, source.cluster, source.networks, source.name) if source else ()
    return guest.obstacles, guest.group.apart is None, origin


def _fill_waves(guests: Sequence[Guest], rules: Rulebook) -> list[list[Guest]]:
    """Fill waves in order. Guests with one anti-affinity label get different waves, so that one of them stays up."""
    max_guests = rules.whole("moving.wave_guests")
    max_minutes = _wave_minutes(rules)

    def fits(guest: Guest, host: str, wave: _Wave) -> bool:
        busy = wave.minutes_by_host[host]
        return len(wave.guests) < max_guests and (not busy or busy + guest.copy_minutes <= max_minutes)

    waves: list[_Wave] = []
    current = 0
    next_by_label = Counter[str | None]()
    for guest in guests:
        host = guest.source.host if guest.source else ""
        label = guest.group.apart
        index = max(current, next_by_label[label])
        while index < len(waves) and not fits(guest, host, waves[index]):
            index += 1
        if index == len(waves):
            waves.append(_Wave())
        waves[index].guests.append(guest)
        waves[index].minutes_by_host[host] += guest.copy_minutes
        if label is None:
            current = index
        else:
            next_by_label[label] = index + 1
    return [wave.guests for wave in waves]
