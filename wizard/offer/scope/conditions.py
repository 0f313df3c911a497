"""Build the list of what a new offer's price is based on. No condition needs a further sizing."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from fractions import Fraction
from typing import Final

from wizard.documents.offer.summary.limits import limit_conditions
from wizard.documents.offer.summary.short_conditions import encryption_conditions, short_conditions
from wizard.model.labels.names import join_with_and
from wizard.model.parts.port_types import TWO_CONNECTOR_GBPS
from wizard.model.results.assessment import Assumption
from wizard.model.results.backup import describe_long_transfer
from wizard.model.results.backup_facts import longest_site_restore_minutes
from wizard.model.results.sizing_basis import CoreBasis, core_basis, describe_growth
from wizard.model.sales.conditions import Condition
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.durations import approximate_duration
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.offer.scope.licence_conditions import licence_conditions
from wizard.offer.scope.services import offer_rules
from wizard.offer.scope.trade_offs import trade_off_conditions

GROWTH_KEY: Final = "workload/growth"
LOAD_KEY: Final = "workload/load"
RETENTION_KEY: Final = "backup/retention"

_Assumed = Mapping[str, Assumption]


def with_conditions(offer: Offer) -> Offer:
    """Return a summed offer, before the customer's view is taken, with its conditions."""
    if offer.is_renewal_only:
        return replace(offer, conditions=())
    if offer.mode == "tender" or offer.self_assessment or offer.check_only:
        # An assumption of ours can exclude a bid, and the other two sell nothing.
        return replace(offer, conditions=short_conditions(offer))
    assumed = {assumption.key: assumption for assumption in offer.assessment.assumptions}
    # A deviation in the words of a warning is named once, among the trade-offs.
    deviations = {str(deviation.text) for deviation in offer.design.deviations}
    conditions = (
        *licence_conditions(offer),
        *_workload(offer, assumed),
        *_backup(offer, assumed),
        *_rented_space(offer),
        *_provider(offer),
        *encryption_conditions(offer),
        *_first_copy(offer),
        *_backup_places(offer),
        *_network(offer),
        *trade_off_conditions(offer),
        *(limit for limit in limit_conditions(offer) if str(limit.statement) not in deviations),
        *_standby_reserve(offer),
        *_kept_hardware(offer),
    )
    return replace(offer, conditions=conditions)


def _workload(offer: Offer, assumed: _Assumed) -> Iterator[Condition]:
    if not (offer.assessment.demand.guests and offer.design.has_nodes):
        return
    if "workload.growth_percent_per_year" in assumed:
        statement = describe_growth(offer.assessment) or Text("The sizing covers today’s VMs.")
        yield Condition(GROWTH_KEY, "workload", statement, Text("Growth beyond the headroom may need more hardware."))
    cores = core_basis(offer.assessment, offer.design)
    if cores is not None and cores.is_measured:
        statement = Text("The cores are sized for the measured CPU load, which gives {ratio}.", ratio=cores.text)
        yield Condition("workload/measured-load", "workload", statement, Text("A higher load may need more cores."))
    if loads := list(_assumed_loads(offer, cores, assumed)):
        statement = Text("We assume {loads}.", loads=join_with_and(loads))
        yield Condition(LOAD_KEY, "workload", statement, Text("Busy databases may need more."))


def _assumed_loads(offer: Offer, cores: CoreBasis | None, assumed: _Assumed) -> Iterator[Text]:
    """Yield the default loads, each with the VMs that it applies to unless these are all."""
    if cores is not None and cores.default is not None:
        ratio = Text("{n:vCPU|vCPUs} per core", n=cores.default)
        if cores.is_measured:
            ratio = Text("{ratio} for the VMs without a measurement", ratio=ratio)
        elif cores.has_own_ratios:
            ratio = Text("{ratio} for the VMs without a ratio of their own", ratio=ratio)
        yield ratio
    if (iops := assumed.get("workload.groups.iops")) is not None and iops.value != "unknown":
        text = Text("{n:number} IOPS per VM")
        if any(group.iops is not None for group in offer.project.workload.groups):
            text = Text("{n:number} IOPS per VM where none are stated")
        yield text.filled(n=Fraction(iops.value))


def _backup(offer: Offer, assumed: _Assumed) -> Iterator[Condition]:
    if not (offer_facts(offer).backup.is_sold and offer.assessment.demand.guests):
        return
    if (keep := assumed.get("backup.keep")) is not None:
        yield Condition(RETENTION_KEY, "backup", keep.text, Text("Keeping more may cost extra."))
    rates = []
    ratio = offer_rules(offer)("backup.compression")
    if ratio > 1 and "backup.compression" not in offer.project.rules:
        rates.append(Text("{n:number}:1 compression", n=ratio))
    if (change := assumed.get("backup.daily_change_percent")) is not None:
        rates.append(Text("{n:number} % daily change", n=Fraction(change.value)))
    if rates:
        statement = Text("We assume {loads}.", loads=join_with_and(rates))
        consequence = Text("Worse rates need more space and bandwidth.")
        yield Condition("backup/compression", "backup", statement, consequence)


def _rented_space(offer: Offer) -> Iterator[Condition]:
    backup = offer.design.configuration.backup
    if backup is None:
        return
    rented = {units.part.id: units for units in backup.hosted if not units.owned}
    line = next((line for line in offer.lines if line.counted and line.part in rented), None)
    if line is None:
        return
    unit_bytes = rented[line.part].part.bytes
    months = sum(other.quantity for other in offer.lines if other.counted and other.part == line.part)
    size = int(months * unit_bytes / MONTHS_PER_YEAR)
    statement = Text("The price includes {size:sold} at the provider, and the rent grows with your data.", size=size)
    held = sum(units.count * units.part.bytes for units in backup.hosted) - size
    if held > 0 and any(row.part == line.part for row in offer.project.existing.contracts):
        statement = Text(
            "The price includes {size:sold} at the provider, in addition to {held:sold} under contract. The rent grows "
            "with your data.",
            size=size,
            held=held,
        )
    if offer.packaged or not line.unit_net:
        yield Condition("backup/rent", "backup", statement)
        return
    net = line.unit_net * MONTHS_PER_YEAR
    amount = Text("Each further {size:sold} costs {net:estimate} {currency} a year.")
    amount = amount.filled(size=unit_bytes, net=net, currency=offer.currency)
    yield Condition("backup/rent", "backup", statement, amount=amount, net=net)


def _provider(offer: Offer) -> Iterator[Condition]:
    backup = offer_facts(offer).backup
    if backup.kind == "provider" or backup.remote_copy is not None:
        statement = Text("Any fees of the provider for a restore are extra.")
        consequence = Text("Agree these fees and the data protection terms with the provider.")
        yield Condition("backup/provider-terms", "backup", statement, consequence)


def _first_copy(offer: Offer) -> Iterator[Condition]:
    backup = offer_facts(offer).backup
    statement = describe_long_transfer(backup.link)
    # The rooms of a cluster have a fast link, whatever the backups alone would need.
    if statement is not None and not backup.copies_to_other_room:
        yield Condition("backup/first-copy", "backup", statement)


def _standby_reserve(offer: Offer) -> Iterator[Condition]:
    standby = [cluster.design for cluster in offer.design.clusters if cluster.role == "standby"]
    if any(design.node_count > 1 and not design.compute.plans_failure for design in standby):
        statement = Text("After a failover, the standby site has no reserve for the failure of a node.")
        yield Condition("standby/reserve", "limits", statement)


def _backup_places(offer: Offer) -> Iterator[Condition]:
    """Yield what depends on where the backups are."""
    facts = offer_facts(offer)
    if facts.backup.kind == "server" and not all(site.has_backup_server for site in facts.sites):
        statement = Text("Other sites are backed up over their links.")
        consequence = None
        minutes = longest_site_restore_minutes(offer.design)
        if minutes is not None and _has_unknown_link(offer):
            consequence = Text("At the minimum bandwidth, a site’s first backup and its restore can each take {time}.")
            consequence = consequence.filled(time=approximate_duration(minutes))
        yield Condition("backup/links", "backup", statement, consequence)
    if facts.backup.copies_to_other_room and facts.backup.remote_copy is None:
        statement = Text("Both backup servers stand in the cluster’s rooms.")
        consequence = Text("A copy survives a fire only if these are in different buildings or fire compartments.")
        yield Condition("backup/rooms", "backup", statement, consequence)


def _has_unknown_link(offer: Offer) -> bool:
    """Return whether a site without a backup server has no link of a stated speed."""
    linked = {name for link in offer.project.site_links if link.gbps is not None for name in link.between}
    return any(site.cluster.site not in linked for site in offer_facts(offer).sites if not site.has_backup_server)


def _kept_hardware(offer: Offer) -> Iterator[Condition]:
    storages = [cluster.design.storage for cluster in offer.design.clusters]
    if any(storage.kind == "external" and not storage.specified for storage in storages):
        statement = Text("We assume that the servers reach the shared storage through the ports of the VM network.")
        yield Condition("servers/storage-ports", "servers", statement, Text("Cards and cables for it cost extra."))
    names_warranty = offer.particulars.warranty or any(line.counted and line.article.warranty for line in offer.lines)
    if names_warranty and offer_facts(offer).reused_servers:
        yield Condition("servers/warranty", "servers", Text("The warranty does not cover the servers that you keep."))


def _network(offer: Offer) -> Iterator[Condition]:
    existing = offer.project.existing
    needed = {(free.gbps, free.connector) for place in offer.design.locations for free in place.switch_ports}
    assumed = [(gbps, connector) for gbps, connector in sorted(needed) if gbps > 1]
    if existing.switch_gbps is not None:
        is_connector_open = existing.switch_connector is None
        assumed = [(gbps, connector) for gbps, connector in assumed if gbps == TWO_CONNECTOR_GBPS and is_connector_open]
    if not assumed:
        return
    ports = [Text("{gbps:number} Gbit/s {connector}", gbps=gbps, connector=connector) for gbps, connector in assumed]
    statement = Text("The price assumes the ports and links under “What you provide”, with {ports} on your switches.")
    statement = statement.filled(ports=join_with_and(ports))
    yield Condition("network", "network", statement, Text("We quote any changes separately."))
