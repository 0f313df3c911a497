"""Optional products alongside the cluster: Offline Mirror for air-gapped sites, and Mail Gateway."""

from __future__ import annotations

from collections.abc import Iterator
from math import ceil

from wizard.engine.bill_item import BillItem
from wizard.engine.licences.subscriptions import cheapest_subscription
from wizard.engine.requirements.context import Context
from wizard.engine.topologies.site_pairs import backup_location
from wizard.model.inputs.held_subscriptions import count_keys
from wizard.model.inputs.mail_gateways import MailGatewayGroup
from wizard.model.labels.part_kinds import name_for_customers
from wizard.model.parts.catalogue import MirrorHost, Part, PortableDrive
from wizard.model.parts.configuration import Configuration, MirrorHosts, PortableDrives
from wizard.model.parts.topology import Topology
from wizard.model.results.bill import BillLine, PartSource
from wizard.model.results.findings import Finding
from wizard.model.results.location import MAIN_SITE
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

OFFLINE_LEVELS = ("standard", "premium")
"""Subscription levels with an offline key."""
_MIRROR_PURPOSES = {
    "mirror_host": Text("Runs Offline Mirror outside the closed network: {storage:size} for packages"),
    "mirror_medium": Text("Carries packages and keys into the closed network"),
}
"""The purpose of the mirror's hardware, by its field in a configuration."""


def mirror_storage_bytes(configuration: Configuration, context: Context) -> int:
    """Return the storage that Offline Mirror and its transfer medium each need [bytes].

    References
    ----------
    Proxmox Offline Mirror documentation, System Requirements, for Debian and Proxmox VE. The repositories of Ceph,
    Backup Server, Mail Gateway and Datacenter Manager, and the reserve for older snapshots, are planning values.
    """
    rules = context.rules
    further_products = (
        _has_osds(configuration),  # Ceph
        configuration.backup is not None,  # Backup Server
        context.answers.mail_gateways > 0,  # Mail Gateway
        configuration.topology is Topology.FLEET,  # Datacenter Manager
    )
    current = rules("mirror.storage") + further_products.count(True) * rules("mirror.repository_storage")
    return ceil(current * (1 + rules("mirror.snapshot_reserve")))


def _has_osds(configuration: Configuration) -> bool:
    for cluster in configuration.clusters:
        for group in cluster.groups:
            if any(pool.layout == "osd" for pool in group.pools):
                return True
    return False


def with_offline_mirror(configuration: Configuration, context: Context) -> Configuration:
    """Return a configuration with the cheapest machine and medium for Offline Mirror, if the project needs them.

    The mirror needs Internet access, so it cannot be a VM of the closed cluster. If the catalogue has no suitable
    part, a generic one is priced on request.
    """
    if not _needs_mirror_hardware(context):
        return configuration
    catalogue = context.catalogue
    cores = context.rules.whole("mirror.cores")
    storage = mirror_storage_bytes(configuration, context)
    host = min(
        (host for host in catalogue.mirror_hosts if host.cores >= cores and host.bytes >= storage),
        key=lambda part: (part.cents, part.id),
        default=MirrorHost(id="mirror-host-on-request", vendor="generic", name="Mini PC", cores=cores, bytes=storage),
    )
    medium = min(
        (drive for drive in catalogue.portable_drives if drive.bytes >= storage),
        key=lambda part: (part.cents, part.id),
        default=PortableDrive(id="portable-drive-on-request", vendor="generic", name="USB SSD", bytes=storage),
    )
    return configuration.changed(mirror_host=MirrorHosts(part=host), mirror_medium=PortableDrives(part=medium))


def _needs_mirror_hardware(context: Context) -> bool:
    return context.answers.air_gapped and not context.answers.own_mirror_host


def is_mirror_hardware(line: BillLine) -> bool:
    """Return whether a bill line is the machine or the transfer medium of Offline Mirror."""
    return any(source.path[0] in _MIRROR_PURPOSES for source in line.sources)


def companion_items(configuration: Configuration, context: Context) -> Iterator[BillItem]:
    """Yield the items of Mail Gateway and Offline Mirror; a subscription without a price is priced on request."""
    answers = context.answers
    hosts = answers.mail_gateways - count_keys(answers.held_subscriptions, "pmg")
    if hosts > 0:
        purpose = Text("One subscription per mail gateway")
        subscription = cheapest_subscription(context, "pmg")
        if subscription is not None:
            yield BillItem(group="subscriptions", part=subscription, quantity=hosts, purpose=purpose, per="year")
        else:
            name = Text("Proxmox Mail Gateway {level}, 1 year", level=answers.subscription.capitalize())
            yield _subscription_on_request(f"pmg-{answers.subscription}", name, hosts, purpose)
    if answers.air_gapped:
        purpose = Text("For the enterprise repositories and offline keys")
        yield _subscription_on_request("pom-key", Text("Proxmox Offline Mirror, 1 year"), 1, purpose)
    if _needs_mirror_hardware(context):
        yield from _mirror_hardware_items(configuration, context)


def _subscription_on_request(part_id: str, name: Text, quantity: int, purpose: Text) -> BillItem:
    part = Part(id=part_id, vendor="Proxmox Server Solutions", name=part_id)
    return BillItem(group="subscriptions", part=part, quantity=quantity, purpose=purpose, per="year", text=name)


def _mirror_hardware_items(configuration: Configuration, context: Context) -> Iterator[BillItem]:
    storage = mirror_storage_bytes(configuration, context)
    location = backup_location(0, context) or MAIN_SITE
    for field, purpose in _MIRROR_PURPOSES.items():
        component = getattr(configuration, field)
        if component is not None and not component.owned:
            source = PartSource((field,), machines=1, count=component.count)
            text = purpose.filled(storage=storage)
            yield BillItem(
                group="network",
                part=component.part,
                quantity=component.count,
                purpose=text,
                per="once",
                sources=(source,),
                location=location,
            )


def check_companion_products(configuration: Configuration, context: Context) -> tuple[Finding, ...]:
    """Return findings on the air gap and mail gateways."""
    return (*_check_offline_mirror(configuration, context), *_check_mail_gateway(context))


def _mirror_prerequisites(configuration: Configuration, storage: int, context: Context) -> Iterator[Text]:
    """Yield what the customer provides for the machine and the medium of Offline Mirror."""
    is_offered = _needs_mirror_hardware(context)
    if is_offered and configuration.mirror_host is not None:
        yield Text("The Offline Mirror machine needs Internet access and a place outside the closed network.")
    else:
        yield Text(
            "Offline Mirror needs a Debian machine or VM outside the closed network, with Internet access, "
            "{cores:core|cores} and {storage:size} of storage. Its file system must support hard links.",
            cores=context.rules("mirror.cores"),
            storage=storage,
        )
    if not is_offered or configuration.mirror_medium is None:
        yield Text(
            "The transfer medium for Offline Mirror needs {storage:size} and hard links (not FAT).", storage=storage
        )


def _check_offline_mirror(configuration: Configuration, context: Context) -> Iterator[Finding]:
    answers = context.answers
    rules = context.rules
    if not answers.air_gapped:
        return
    text = Text(
        "Air gap: Proxmox Offline Mirror delivers packages and keys to the machines. Its own key is priced on request "
        "by sales@proxmox.com; it may be free if most hosts have Standard or Premium."
    )
    yield context.finding(Level.ADVICE, "mirror.levels", text)
    storage = mirror_storage_bytes(configuration, context)
    for text in _mirror_prerequisites(configuration, storage, context):
        yield context.finding(Level.ADVICE, "mirror.storage", text)
    for component in (configuration.mirror_host, configuration.mirror_medium):
        if _needs_mirror_hardware(context) and component is not None and component.part.bytes < storage:
            text = Text(
                "{name} is too small for Offline Mirror, which needs {storage:size}.",
                name=name_for_customers(component.part),
                storage=storage,
            )
            yield context.finding(Level.WARNING, "mirror.repository_storage", text)
    text = Text("Offline keys must be refreshed at least every {days:day|days}.", days=rules("mirror.refresh_days"))
    yield context.finding(Level.ADVICE, "mirror.refresh_days", text)
    levels = {answers.subscription}
    if configuration.backup is not None:
        levels.add(answers.subscription_of("pbs"))
    if not levels.issubset(OFFLINE_LEVELS):
        text = Text(
            "Keys for machines without Internet access come with Standard and Premium: choose one of these levels, or "
            "ask Proxmox."
        )
        yield context.finding(Level.WARNING, "mirror.levels", text)


def _check_mail_gateway(context: Context) -> Iterator[Finding]:
    hosts = context.answers.mail_gateways
    rules = context.rules
    if not hosts:
        return
    text = Text(
        "No VM is added for the mail gateways. Each needs {vcpus:vCPU|vCPUs}, {memory:size} of memory and "
        "{disk:size} of redundant storage."
    )
    if any(isinstance(group, MailGatewayGroup) for group in context.answers.groups):
        text = Text(
            "The design includes a VM for each mail gateway, with {vcpus:vCPU|vCPUs}, {memory:size} of memory and a "
            "disk of {disk:size}."
        )
    text = text.filled(
        vcpus=rules.whole("mail.vcpus"), memory=rules.whole("mail.memory"), disk=rules.whole("mail.disk")
    )
    yield context.finding(Level.ADVICE, "mail.memory", text)
    if hosts == 1:
        text = Text(
            "Only one mail gateway: if it fails, mail is delayed until it is back. A second one in a cluster would "
            "provide failover."
        )
        yield context.finding(Level.ADVICE, "mail.keys_per_host", text)
