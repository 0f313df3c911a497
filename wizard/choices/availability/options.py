"""The options of each backup row, and their prices."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final, NamedTuple

from wizard.choices.availability.backup_choices import (
    DISKS,
    NEW_SERVER,
    NO_BACKUP,
    NO_OFFLINE,
    NO_OFFSITE,
    ONE_MONTH,
    ONE_YEAR,
    ONLY_PROVIDER,
    OWN_MACHINE,
    OWN_PRODUCT,
    PROVIDER_COPY,
    SECOND_SERVER,
    SIX_MONTHS,
    TAPE,
    WITHOUT_BACKUP,
    BackupPurchase,
    price_choice,
)
from wizard.choices.availability.state import BackupState
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.values.text import Text

TARGET_LABELS: Final = {
    NEW_SERVER: Text("On a new Proxmox Backup Server"),
    OWN_MACHINE: Text("On the customer’s machine, with Proxmox Backup Server"),
    ONLY_PROVIDER: Text("Only at a provider"),
    OWN_PRODUCT: OWN_PRODUCT.title,
    NO_BACKUP: NO_BACKUP.title,
}
RETENTION_LABELS: Final = {ONE_MONTH: Text("1 month"), SIX_MONTHS: Text("6 months"), ONE_YEAR: Text("1 year")}
OFFSITE_LABELS: Final = {
    NO_OFFSITE: Text("None"),
    SECOND_SERVER: Text("Second server"),
    PROVIDER_COPY: Text("Provider"),
}
OFFLINE_LABELS: Final = {NO_OFFLINE: Text("None"), DISKS: Text("Removable disks"), TAPE: Text("Tape")}
_NAMED_PRODUCT: Final = replace(OWN_PRODUCT, answers=lambda *_: {**WITHOUT_BACKUP, "backup.product": "any"})
"""Gives the price of the customer's product before its name is entered. The price is the same for every name."""
_OFFLINE: Final = Text("A provider cannot be reached without Internet access.")
_OMITTED: Final = Text("A copy requires a backup, which this design does not include.")


class BackupOption(NamedTuple):
    """A segment, or an entry of the Backup list."""

    purchase: BackupPurchase
    label: Text
    is_chosen: bool
    obstacle: Text | None
    """Why it cannot be chosen."""

    @property
    def has_price(self) -> bool:
        """Whether a click changes the selection."""
        return not self.is_chosen and self.obstacle is None


def _options(
    labels: Mapping[BackupPurchase, Text], chosen: BackupPurchase | None, obstacles: Mapping[BackupPurchase, Text]
) -> list[BackupOption]:
    return [
        BackupOption(purchase, label, purchase is chosen, obstacles.get(purchase)) for purchase, label in labels.items()
    ]


def target_options(state: BackupState) -> list[BackupOption]:
    """Return the entries of the Backup list."""
    labels = dict(TARGET_LABELS)
    if state.reuses_servers:
        del labels[NO_BACKUP]
    obstacles = {ONLY_PROVIDER: _OFFLINE} if state.project.air_gapped else {}
    return _options(labels, state.target, obstacles)


def retention_options(state: BackupState) -> list[BackupOption]:
    """Return the presets of the retention; none if the row does not apply."""
    return _options(RETENTION_LABELS, state.retention, {}) if state.shows_retention else []


def offsite_options(state: BackupState) -> list[BackupOption]:
    """Return the kinds of off-site copy; none if the row does not apply."""
    if not state.shows_copies:
        return []
    labels = dict(OFFSITE_LABELS)
    obstacles = {}
    if state.feeds_standby:
        labels[PROVIDER_COPY] = Text("Provider too")
        if state.has_partial_standby:
            labels[NO_OFFSITE] = Text("Standby VMs only")
        else:
            obstacles[NO_OFFSITE] = describe_standby_copy(state)
    if state.assumes_copy:
        labels[SECOND_SERVER] = Text("Second server · assumed")
    if state.is_omitted:
        obstacles |= dict.fromkeys((SECOND_SERVER, PROVIDER_COPY), _OMITTED)
    if state.target is OWN_MACHINE:
        obstacles[SECOND_SERVER] = Text("A second server can only be added to a new backup server.")
    if state.project.air_gapped:
        obstacles[PROVIDER_COPY] = _OFFLINE
    return _options(labels, state.offsite, obstacles)


def describe_standby_copy(state: BackupState) -> Text:
    """Return why a standby site that is fed by backups needs a second server."""
    if state.offsite is PROVIDER_COPY:
        return Text("The standby site restores from the second server.")
    return Text("The standby site restores from this copy.")


def offline_options(state: BackupState) -> list[BackupOption]:
    """Return the kinds of offline copy; none if the row does not apply."""
    if not state.shows_copies:
        return []
    obstacles = dict.fromkeys((DISKS, TAPE), _OMITTED) if state.is_omitted else {}
    return _options(OFFLINE_LABELS, state.offline, obstacles)


def price_segments(pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield the prices that are always in view: that of each segment, and that of the whole backup."""
    state = BackupState(pricer.project, pricer.assessment.chosen)
    if state.design is None or not state.wants_backup:
        return
    for option in (*retention_options(state), *offsite_options(state), *offline_options(state)):
        if option.has_price:
            yield price_choice(option.purchase, pricer)
    if state.has_own_price:
        yield price_choice(NO_BACKUP, pricer)


def price_targets(pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield the prices of the Backup list."""
    state = BackupState(pricer.project, pricer.assessment.chosen)
    if state.design is None:
        return
    for option in target_options(state):
        if option.has_price:
            needs_name = option.purchase is OWN_PRODUCT and not state.reuses_servers
            yield price_choice(_NAMED_PRODUCT if needs_name else option.purchase, pricer)
