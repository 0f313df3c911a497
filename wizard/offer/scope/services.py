"""Propose the days of installation, migration and training as ordinary custom positions."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Final

from wizard.model.delivery.handover import RunningCluster
from wizard.model.inputs.answers import validated_copy
from wizard.model.inputs.offer_terms import COUNTED_KINDS, DAY_RATE_PATTERN, KEPT_HEADING, OwnPosition, ServiceProposal
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count, with_site_settings_in_groups
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.catalogue import TapeDrive
from wizard.model.parts.configuration import BackupConfiguration, ClusterConfiguration, Configuration, storage_family
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.site_facts import Guests
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.sales.quantity_rules import with_current_quantities
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Language
from wizard.model.values.units import floor_exact
from wizard.offer.currency import in_offer_currency
from wizard.offer.items.lines import PricedLine
from wizard.offer.items.position_edits import STANDARD_SERVICES, replace_offer_lists, standard_name_key
from wizard.persistence.rulebook import bundled_rulebook
from wizard.project.running_cluster import find_running_clusters

DAY_RATE_SETTING: Final = "day_rate"
DAY_RATE_CURRENCY_SETTING: Final = "day_rate_currency"
_WITNESSES = ("qdevice", "tie-breaker")
_PROPOSED_FIELDS = ("quantity", "unit_net")


@dataclass(frozen=True, slots=True)
class ProposedServices:
    """A project with proposed services."""

    project: Project
    kept_edits: tuple[str, ...]
    """Texts of the items whose days or rate the user has changed, and that therefore differ from the proposal."""


def estimate_service_days(project: Project, hardware: Configuration, rules: Rulebook) -> dict[str, Decimal]:
    """Return the days of work, rounded to half days, by key of ``STANDARD_SERVICES``; unneeded ones are left out.

    Nodes that already run Proxmox VE need neither installation nor migration, unless their cluster is converted. Parts
    alone need only their installation.
    """
    clusters = _with_running_clusters(project, hardware, rules)
    is_new_to_proxmox = any(running is None for _, running in clusters)
    installation = _installation_days(project, hardware, clusters, rules)
    has_other_backup = bool(project.backup_product) or (project.asks_for_backup and not project.allows_backup_server)
    if is_new_to_proxmox and has_other_backup and hardware.backup is None:
        installation += rules("services.backup_days")
    if not installation:
        return {}

    if _has_only_parts(project, hardware, clusters, rules):
        return {"installation": _round_to_half(installation)}

    moved = _groups_to_migrate(project, clusters)
    worked_on = (cluster for cluster, running in clusters if any(_cluster_days(cluster, running, rules)))
    further_tests = max(len(_count_alike(project, worked_on)) - 1, 0) * rules("services.acceptance_cluster_days")
    days = {
        "installation": _round_to_half(installation),
        "migration": _round_to_half(_migration_days(moved, rules)),
        "acceptance": _round_to_half(rules("services.acceptance_days") + further_tests),
    }
    if is_new_to_proxmox:
        days["training"] = _round_to_half(rules("services.training_days"))
    design = rules("services.design_days") + rules("services.design_days_per_vm") * sum(group.count for group in moved)
    management = (design + Fraction(sum(days.values()))) * rules("services.management_share")
    days = {"design": _round_to_half(design + management), **days}
    return {key: number for key, number in days.items() if number}


def _count_alike(project: Project, clusters: Iterable[ClusterConfiguration]) -> Counter[Hashable]:
    """Count the clusters of each kind. Only branches are alike, if they have the same servers."""
    branches = {site.name for site in project.sites if site.role == "branch"}
    counts = Counter[Hashable]()
    for cluster in clusters:
        kind: Hashable = cluster.key
        if cluster.site in branches:
            kind = cluster.topology, tuple(_parts_of(group) for group in cluster.groups)
        counts[kind] += branch_count(project, cluster.site)
    return counts


def _parts_of(group: NodeGroup) -> Hashable:
    return group.count, tuple((component.part.id, component.count) for component in group.components())


def has_identical_branches(offer: Offer) -> bool:
    """Return whether the acceptance tests take one branch as a sample for others."""
    return any(count > 1 for count in _count_alike(offer.project, offer.design.configuration.clusters).values())


def _has_only_parts(
    project: Project,
    hardware: Configuration,
    clusters: Sequence[tuple[ClusterConfiguration, RunningCluster | None]],
    rules: Rulebook,
) -> bool:
    """Return whether running clusters only get parts, and no server, switch, storage system, backup or UPS."""
    if project.preferences.ups or any(_backup_days(hardware.backup, project, rules)):
        return False
    for cluster, running in clusters:
        if running is None or running.converts:
            return False
        switches = [switch for switch_set in cluster.switch_sets for switch in switch_set.switches]
        has_new_array = cluster.array is not None and not cluster.array.chassis.owned
        has_new_nodes = not all(group.owned for group in cluster.groups)
        if has_new_nodes or has_new_array or not all(switch.owned for switch in switches):
            return False
    return True


def _with_running_clusters(
    project: Project, hardware: Configuration, rules: Rulebook
) -> list[tuple[ClusterConfiguration, RunningCluster | None]]:
    return list(zip(hardware.clusters, find_running_clusters(hardware, project, rules), strict=True))


def offer_rules(offer: Offer) -> Rulebook:
    """Return the rules by which the services of an offer are estimated."""
    return bundled_rulebook().with_changes(offer.project.rules)


def migrated_groups(offer: Offer) -> list[GuestGroup]:
    """Return the VMs that a migration in this offer covers, counting every branch."""
    project = offer.project
    clusters = _with_running_clusters(project, offer.design.configuration, offer_rules(offer))
    # If no cluster is built, a migration that the seller has added can only mean all VMs.
    return _groups_to_migrate(project, clusters) or list(with_site_settings_in_groups(project).workload.groups)


def count_guests(groups: Iterable[GuestGroup]) -> Guests:
    """Count the running VMs and containers of some groups."""
    counts = Counter[str]()
    for group in groups:
        counts[group.kind] += 0 if group.disks_only else group.count
    return Guests(counts["vm"], counts["container"])


def count_installed_equipment(offer: Offer) -> Counter[str]:
    """Count the main equipment that the days for the installation include, in all branches."""
    project = offer.project
    counts = Counter[str]()
    for cluster, running in _with_running_clusters(project, offer.design.configuration, offer_rules(offer)):
        branches = branch_count(project, cluster.site)
        builds_cluster = running is None or running.converts
        switches = (switch for switch_set in cluster.switch_sets for switch in switch_set.switches)
        counts["nodes"] += branches * sum(group.count for group in cluster.groups if builds_cluster or not group.owned)
        counts["ceph"] += branches if builds_cluster and storage_family(cluster.topology) == "ceph" else 0
        counts["arrays"] += branches if cluster.array is not None and not cluster.array.chassis.owned else 0
        counts["switches"] += branches * sum(switch.count for switch in switches if not switch.owned)
    design = offer.design
    counts["backup_servers"] = design.new_backup_servers
    counts["witnesses"] = sum(nodes.count for nodes in design.nodes if nodes.role in _WITNESSES and not nodes.owned)
    parts = design.configuration.parts()
    for line in (line for line in offer.lines if line.counted and line.group != KEPT_HEADING):
        counts["tape_drives"] += int(line.quantity) if isinstance(parts.get(line.part), TapeDrive) else 0
    counts["ups"] = sum(place.ups.units.count * place.ups.units.branches for place in design.locations if place.ups)
    if counts["nodes"]:
        counts["standby"] = int(bool(design.standby_nodes))
        sites = design.active_site_count + counts["standby"]
        counts["sites"] = sites if sites > 1 else 0
    return counts


def _installation_days(
    project: Project,
    hardware: Configuration,
    clusters: Sequence[tuple[ClusterConfiguration, RunningCluster | None]],
    rules: Rulebook,
) -> Fraction:
    """Return the days to install the clusters of all branches, the backup servers and the UPS."""
    days = Fraction(0)
    for cluster, running in clusters:
        days += sum(_cluster_days(cluster, running, rules)) * branch_count(project, cluster.site)
    days += sum(_backup_days(hardware.backup, project, rules))
    if project.preferences.ups:
        unnamed_clusters = [cluster for cluster in hardware.clusters if not cluster.name]
        rooms = sum(cluster.rooms * branch_count(project, cluster.site) for cluster in unnamed_clusters)
        days += rules("services.ups_days") * rooms
    return days


def _groups_to_migrate(
    project: Project, clusters: Sequence[tuple[ClusterConfiguration, RunningCluster | None]]
) -> list[GuestGroup]:
    """Return the VMs at the sites of the clusters that are built or converted."""
    rebuilt = [cluster for cluster, running in clusters if running is None or running.converts]
    sites: set[str | None] = set()
    for cluster in rebuilt:
        sites.add(cluster.site or None)
        if cluster.rooms > 1:
            sites.update(group.site for group in cluster.groups)
    groups = with_site_settings_in_groups(project).workload.groups
    if None in sites:  # hardware without a site takes the VMs of every site
        return list(groups)
    main_site = next((site.name for site in project.sites if site.role == "data"), None)
    return [group for group in groups if (group.site or main_site) in sites]


def _round_to_half(days: Fraction | int) -> Decimal:
    return Decimal(floor_exact(2 * days + Fraction(1, 2))) / 2


def _cluster_days(
    hardware: ClusterConfiguration, running: RunningCluster | None, rules: Rulebook
) -> Iterator[Fraction]:
    builds_cluster = running is None or running.converts
    nodes = sum(group.count for group in hardware.groups if builds_cluster or not group.owned)
    parts = [] if hardware.array is None else list(hardware.array.components())
    for group in hardware.groups:
        parts += [part for part in group.components() if part is not group.subscription]
    new_switch_sets = 0
    for switch_set in hardware.switch_sets:
        if any(not switch.owned for switch in switch_set.switches):
            new_switch_sets += 1
    if nodes or new_switch_sets or any(not part.owned for part in parts):
        yield rules("services.installation_days") + nodes * rules("services.node_days")
    has_shared_storage = storage_family(hardware.topology) in ("ceph", "external")
    has_new_array = hardware.array is not None and not hardware.array.chassis.owned
    if (builds_cluster and has_shared_storage) or has_new_array:
        yield rules("services.storage_days")
    yield new_switch_sets * rules("services.switch_days")
    if builds_cluster:
        yield (hardware.rooms - 1) * rules("services.second_site_days")
    if builds_cluster and hardware.replication is not None:
        yield rules("services.replication_days")


def _backup_days(backup: BackupConfiguration | None, project: Project, rules: Rulebook) -> Iterator[Fraction]:
    if backup is None or all(build.servers.owned and not build.added_servers for build in backup.builds):
        return
    has_object_store = project.backup is not None and project.backup.s3
    copies = (backup.locations > 1, backup.hosted, has_object_store, backup.tape, backup.removable)
    copy_count = sum(1 for copy in copies if copy)
    yield rules("services.backup_days") + copy_count * rules("services.backup_copy_days")


def _migration_days(groups: list[GuestGroup], rules: Rulebook) -> Fraction:
    def days_per_vm(group: GuestGroup) -> Fraction:
        if group.kind == "container":
            return rules("services.container_hours") / rules("services.day_hours")
        is_database = any(name.startswith("sql-server") for name in group.software)
        return rules("services.database_hours" if is_database else "services.vm_hours") / rules("services.day_hours")

    if not groups:
        return Fraction(0)
    return rules("services.migration_days") + sum(group.count * days_per_vm(group) for group in groups)


def has_proposed_services(project: Project) -> bool:
    """Return whether the offer has any of the services that Rackwright proposes."""
    return any(position.proposed for position in project.offer.positions)


def proposed_day_rate(project: Project) -> Decimal | None:
    """Return the day rate at which the project's services were proposed, if any were."""
    return next((position.proposed.unit_net for position in project.offer.positions if position.proposed), None)


def default_day_rate(offer: Offer, partner_rate: Decimal | None, rules: Rulebook, currency: str = "") -> Decimal | None:
    """Return the partner's day rate, else the rulebook's, in the currency of the offer; None without an exchange rate.

    ``currency`` is that of the partner's rate, by default the catalogue's.
    """
    rule = rules["services.day_rate"]
    usual = offer.assessment.catalogue_currency or offer.currency
    if partner_rate is not None:
        return in_offer_currency(offer, partner_rate, currency or usual)
    # The rule's unit is the currency of its bundled value; a changed value is in that of the catalogue.
    rule_currency = rule.unit if rule.changed_from is None else usual
    return in_offer_currency(offer, to_cents(rule.value), rule_currency)


def usual_day_rate(offer: Offer, rules: Rulebook, read_setting: Callable[[str], str | None]) -> Decimal:
    """Return the saved day rate, else the rulebook's; 0 if it is in another currency that no rate converts."""
    currency = read_setting(DAY_RATE_CURRENCY_SETTING) or ""
    return default_day_rate(offer, saved_day_rate(read_setting), rules, currency) or ZERO


def saved_day_rate(read_setting: Callable[[str], str | None]) -> Decimal | None:
    """Return the day rate that the seller typed last, if any."""
    saved = read_setting(DAY_RATE_SETTING) or ""
    return Decimal(saved) if re.fullmatch(DAY_RATE_PATTERN, saved) else None


def with_example_rate_marked(lines: Sequence[PricedLine], offer: Offer) -> tuple[PricedLine, ...]:
    """Return the lines with the services at our example day rate marked as example prices."""
    marked = []
    for priced in lines:
        if isinstance(priced.edit, OwnPosition) and priced.line.priced and _has_example_rate(priced.edit, offer):
            priced = replace(priced, line=replace(priced.line, price_indicative=True))
        marked.append(priced)
    return tuple(marked)


def _has_example_rate(position: OwnPosition, offer: Offer) -> bool:
    proposal = position.proposed
    if proposal is None or proposal.is_own_rate or position.unit_net != proposal.unit_net:
        return False
    return proposal.unit_net == (default_day_rate(offer, None, bundled_rulebook()) or ZERO)


def example_rate_lines(offer: Offer) -> list[OfferLine]:
    """Return the services that an offer sells at our example day rate."""
    return [line for line in offer.lines if line.has_example_rate]


def propose_services(project: Project, days: dict[str, Decimal], rate: Decimal, language: Language) -> ProposedServices:
    """Add, update and remove the proposed services; days and rates that the user has changed are kept.

    So that nothing is sold twice, an item that is marked as a service gets its days, or stays if it cannot take them.
    """
    positions = {position.id: position for position in project.offer.positions}
    own_rates = {old.proposed.unit_net for old in positions.values() if old.proposed and old.proposed.is_own_rate}
    kept_edits = []
    for key, (group, unit, label) in STANDARD_SERVICES.items():
        text = label.render(language)
        new_id = f"service.{key}"
        same_service = (other for other in positions.values() if _is_service(other, key))
        position = positions.get(new_id) or next(same_service, None)
        if position is None and any(_sells(other, key) for other in positions.values()):
            continue
        if key in days:
            proposal = ServiceProposal(quantity=days[key], unit_net=rate, is_own_rate=rate in own_rates)
            if position is None:
                position = OwnPosition(id=new_id, text=text, group=group, unit=unit)
            if position.marked_services is None:
                position = validated_copy(position, services=(key,))
            position = _with_proposal(position, proposal)
            positions[position.id] = position
        elif position is None or position.proposed is None:
            continue
        elif not is_edited(position):
            del positions[position.id]
            continue
        if is_edited(position):
            kept_edits.append(position.text)
    return ProposedServices(replace_offer_lists(project, positions=tuple(positions.values())), tuple(kept_edits))


def _is_service(position: OwnPosition, key: str) -> bool:
    _, unit, _ = STANDARD_SERVICES[key]
    if position.unit != unit:
        return False
    if position.marked_services is None:  # The proposal would otherwise add a second item of the same name.
        return standard_name_key(position) == key
    return service_key(position) == key


def _sells(position: OwnPosition, key: str) -> bool:
    is_counted = (position.kind or "normal") in COUNTED_KINDS
    return is_counted and key in (position.marked_services or ())


def without_proposed_services(project: Project) -> Project:
    """Return the project without the services that were proposed; other custom items stay."""
    others = tuple(position for position in project.offer.positions if position.proposed is None)
    return project if others == project.offer.positions else replace_offer_lists(project, positions=others)


def with_current_services(project: Project, hardware: Configuration) -> Project:
    """Return the project whose custom items fit this hardware: proposed services, and quantities that follow it."""
    if not project.existing.renewal_only:  # Otherwise the proposed services rest as they are.
        project = _with_current_days(project, hardware)
    return with_current_quantities(project, hardware)


def _with_current_days(project: Project, hardware: Configuration) -> Project:
    """Return the project with the days of its proposed services estimated anew; days that the user typed stay.

    A service that is no longer needed goes. None is added, because the user may have deleted it.
    """
    keys = {position.id: service_key(position) for position in project.offer.positions if position.proposed}
    if not any(keys.values()):
        return project
    days = estimate_service_days(project, hardware, bundled_rulebook().with_changes(project.rules))
    positions = []
    for position in project.offer.positions:
        key = keys.get(position.id)
        if key is None or position.proposed is None or days.get(key) == position.proposed.quantity:
            positions.append(position)
        elif key in days:
            positions.append(_with_proposal(position, validated_copy(position.proposed, quantity=days[key])))
        elif is_edited(position):
            positions.append(position)
    if tuple(positions) == project.offer.positions:
        return project
    return project.model_copy(update={"offer": project.offer.model_copy(update={"positions": tuple(positions)})})


def service_key(position: OwnPosition) -> str | None:
    """Return the key of the standard service that a position is, if it is exactly one."""
    services = position.marked_services or ()
    return services[0] if len(services) == 1 else None


def with_service(
    project: Project, key: str, days: Decimal, rate: Decimal, language: Language, least_days: Decimal = ZERO
) -> Project:
    """Return the project with one proposed service in its total. ``least_days`` stay, whatever the estimate becomes."""
    group, unit, label = STANDARD_SERVICES[key]
    positions = {position.id: position for position in project.offer.positions}
    new = OwnPosition(id=f"service.{key}", text=label.render(language), group=group, unit=unit)
    position = validated_copy(positions.get(new.id, new), kind=None)
    if days and position.quantity is None:
        is_own_rate = any(other.proposed and other.proposed.is_own_rate for other in positions.values())
        position = _with_proposal(position, ServiceProposal(quantity=days, unit_net=rate, is_own_rate=is_own_rate))
    if least_days > (position.quantity or ZERO) and position.unit == "day":
        position = validated_copy(position, quantity=least_days)
    if position.unit_net is None and not (position.list_net or position.purchase_net):
        position = validated_copy(position, unit_net=rate)
    return replace_offer_lists(project, positions=tuple({**positions, position.id: position}.values()))


def with_day_rate(project: Project, rate: Decimal, *, is_own: bool = False) -> Project:
    """Return the project with its proposed services at another day rate, except those that the user has priced.

    ``is_own`` says that the rate is the seller's, even if it equals our example.
    """
    positions = []
    for position in project.offer.positions:
        if position.proposed is not None:
            proposal = validated_copy(position.proposed, unit_net=rate, is_own_rate=is_own)
            position = _with_proposal(position, proposal)
        positions.append(position)
    return replace_offer_lists(project, positions=tuple(positions))


def _with_proposal(position: OwnPosition, proposal: ServiceProposal) -> OwnPosition:
    """Return a position that follows a new proposal in the fields that still have the previous one's values."""
    unedited = {}
    for name in _PROPOSED_FIELDS:
        if getattr(position, name) == getattr(position.proposed, name, None):
            unedited[name] = getattr(proposal, name)
    if position.unit_net is None and (position.list_net or position.purchase_net):  # The price is derived.
        unedited.pop("unit_net", None)
    return validated_copy(position, proposed=proposal, **unedited)


def is_edited(position: OwnPosition) -> bool:
    """Return whether the user has changed the days or the rate of a proposed service."""
    if position.proposed is None:
        return False
    return any(getattr(position, name) != getattr(position.proposed, name) for name in _PROPOSED_FIELDS)
