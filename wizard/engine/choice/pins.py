"""Choices pinned by a project: the rest is sized around them, and impossible pins get a reason."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from difflib import get_close_matches
from operator import itemgetter

from wizard.engine.choice.platforms import Variant
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.context import Context
from wizard.engine.storage import options as storage
from wizard.engine.storage.options import StorageOption
from wizard.engine.storage.pools import Pool, most_drives
from wizard.engine.topologies.kind import Kind, Shape, StorageKind
from wizard.engine.topologies.requirements import collect
from wizard.model.assessment import Reason
from wizard.model.catalogue import Catalogue, Cpu, Drive, Part, Platform
from wizard.model.faults import InputFault
from wizard.model.project import Preferences
from wizard.model.text import Text


def refuse_unknown(preferences: Preferences, catalogue: Catalogue) -> None:
    """Reject pinned parts that are not in the catalogue.

    Raises
    ------
    InputFault
        With the field's path and the closest known id.
    """
    known: Mapping[str, tuple[Text, Sequence[Part]]] = {
        "platform": (Text("platform"), catalogue.platforms),
        "cpu": (Text("processor"), catalogue.cpus),
        "drive": (Text("drive"), catalogue.drives),
    }
    for field, (what, parts) in known.items():
        asked = getattr(preferences, field)
        ids = [part.id for part in parts]
        if asked is None or asked in ids:
            continue
        near = get_close_matches(asked[:100], ids, n=1)
        hint = Text("did you mean “{near}”?", near=near[0]) if near else Text("it lists {n} others", n=len(ids))
        raise InputFault(
            Text(
                "preferences.{field}: the catalogue has no {what} “{asked}”; {hint}",
                field=field,
                what=what,
                asked=asked[:40],
                hint=hint,
            )
        )


def against(kind: Kind, context: Context) -> tuple[Reason, ...]:
    """Return the reasons why the pinned node count or copies exclude a topology.

    Parameters
    ----------
    kind
        A topology that the requirements alone allow.
    context
        Answers with the pins.
    """
    answers = context.answers
    if answers.nodes_per_site is None and answers.copies is None:
        return ()
    every = list(kind.shapes(context))
    if not every:
        return ()
    return collect(_nodes(every, context), _copies(every, context)) or collect(_too_few_nodes(every, context))


def pinned_shapes(kind: Kind, context: Context) -> Iterator[Shape]:
    """Yield the shapes of a topology that have the pinned node count, with the pinned copies."""
    for shape in _with_nodes(kind.shapes(context), context):
        asked = context.answers.copies
        if asked is None or asked == shape.copies:
            yield shape
        elif asked <= shape.nodes and _keeps_copies(shape):
            yield replace(shape, copies=asked)


def _with_nodes(shapes: Iterable[Shape], context: Context) -> Iterator[Shape]:
    asked = context.answers.nodes_per_site
    return (shape for shape in shapes if asked is None or shape.nodes == asked * shape.sites)


def _keeps_copies(shape: Shape) -> bool:
    """Return whether a shape's copies can be pinned; stretch clusters and single nodes have a fixed number."""
    return shape.storage in (StorageKind.CEPH, StorageKind.ZFS) and shape.sites == 1 and shape.nodes > 1


def _nodes(every: Sequence[Shape], context: Context) -> Reason | None:
    if any(True for _ in _with_nodes(every, context)):
        return None
    numbers = [shape.nodes // shape.sites for shape in every]
    if min(numbers) == max(numbers):
        return context.reason(
            "cluster.nodes_minimum",
            Text(
                "{asked:node per site is|nodes per site are} specified; this topology uses {only}.",
                asked=context.answers.nodes_per_site,
                only=min(numbers),
            ),
        )
    return context.reason(
        "cluster.nodes_minimum",
        Text(
            "{asked:node per site is|nodes per site are} specified; in this project, the topology allows {fewest} to "
            "{most}.",
            asked=context.answers.nodes_per_site,
            fewest=min(numbers),
            most=max(numbers),
        ),
    )


def _copies(every: Sequence[Shape], context: Context) -> Reason | None:
    asked, rules = context.answers.copies, context.rules
    least = min(shape.copies for shape in every)
    if asked is None or asked == least:
        return None
    if not any(_keeps_copies(shape) for shape in every):
        text = Text("{asked:replica is|replicas are} specified; this topology keeps {least}.", asked=asked, least=least)
        return context.reason("cluster.stretch_copies" if every[0].sites > 1 else "choice.copies_fewer", text)
    if asked < least - rules("choice.copies_fewer"):
        return context.reason(
            "choice.copies_fewer",
            Text(
                "{asked:replica is|replicas are} specified; the planned failures require at least {least}.",
                asked=asked,
                least=least,
            ),
        )
    most = rules.whole("ceph.copies_maximum")
    if every[0].storage is StorageKind.CEPH and asked > most:
        return context.reason(
            "ceph.copies_maximum",
            Text("{asked:replica is|replicas are} specified; a pool keeps at most {most}.", asked=asked, most=most),
        )
    return None


def _too_few_nodes(every: Sequence[Shape], context: Context) -> Reason | None:
    asked, most = context.answers.copies, max(shape.nodes for shape in _with_nodes(every, context))
    if asked is None or asked <= most:
        return None
    return context.reason(
        "ceph.copies",
        Text(
            "{asked:replica needs|replicas need} one node each; in this project, the topology allows at most "
            "{most:node|nodes}.",
            asked=asked,
            most=most,
        ),
    )


def obstacle(last: Shape, workshop: Workshop) -> Reason | None:
    """Return the reason why the pinned parts yield no design, or None if the pins are not the cause.

    Parameters
    ----------
    last
        Largest shape that was tried.
    workshop
        Parts and rules.
    """
    answers, parts = workshop.context.answers, workshop.context.catalogue.parts
    cpu = parts.get(answers.cpu or "")
    drive = parts.get(answers.drive or "")
    if isinstance(cpu, Cpu) and not workshop.compute:
        return _no_socket(cpu, workshop.context)
    platform = parts.get(answers.platform or "")
    if isinstance(platform, Platform) and not workshop.compute:
        return _no_node(platform, workshop.context)
    if isinstance(drive, Drive) and last.storage is not StorageKind.EXTERNAL:
        unfit = _unfit(drive, workshop.context)
        if unfit is not None:
            return unfit
    if workshop.compute and (drive is not None or answers.platform is not None):
        return _too_few_bays(last, workshop)
    return None


def _no_socket(cpu: Cpu, context: Context) -> Reason:
    platform = context.catalogue.parts.get(context.answers.platform or "")
    if context.answers.cpu_vendor not in (None, cpu.vendor):
        text = Text(
            "{cpu} is made by {vendor}; only processors from {asked} are allowed.",
            cpu=cpu.name,
            vendor=cpu.vendor,
            asked=context.answers.cpu_vendor,
        )
    elif isinstance(platform, Platform):
        fitting = sum(one.family in platform.cpu_families for one in context.catalogue.cpus)
        text = Text(
            "{platform} supports {n:processor|processors} in the catalogue ({families}); {cpu} ({family}) is not "
            "among them.",
            platform=platform.name,
            n=fitting,
            families=", ".join(platform.cpu_families),
            cpu=cpu.name,
            family=cpu.family,
        )
    else:
        text = Text(
            "The catalogue has {n:platform|platforms}; none supports {cpu} ({family}).",
            n=len(context.catalogue.platforms),
            cpu=cpu.name,
            family=cpu.family,
        )
    return context.reason("host.threads", text)


def _no_node(platform: Platform, context: Context) -> Reason:
    """Return the reason why a platform cannot host guests in any configuration."""
    if "compute" not in platform.roles:
        text = Text("{platform} is built for hard disks; these VMs need flash storage.", platform=platform.name)
    else:
        asked = context.answers.cpu_vendor
        allowed = [one for one in context.catalogue.cpus if asked in (None, one.vendor)]
        text = Text(
            "{platform} ({families}) supports none of the available processors ({n}).",
            platform=platform.name,
            n=len(allowed),
            families=", ".join(platform.cpu_families),
        )
    return context.reason("host.threads", text)


def _unfit(drive: Drive, context: Context) -> Reason | None:
    if drive.power_loss_protection if drive.kind != "hdd" else context.demand.disk is not None:
        return None
    usable = sum(one.kind != "hdd" and one.power_loss_protection for one in context.catalogue.drives)
    return context.reason(
        "choice.guest_drives",
        Text(
            "{drive} is not one of the flash drives with power-loss protection used for VMs ({n} in the catalogue).",
            drive=drive.name,
            n=usable,
        ),
    )


def _too_few_bays(last: Shape, workshop: Workshop) -> Reason | None:
    """Return a reason if the largest shape needs more drives per node than any platform has bays."""
    context = workshop.context
    found = [
        max(((pool.drives - variant.bays(pool.drive), pool, variant) for pool in option.pools), key=itemgetter(0))
        for option in _any_number(last, context)
        for variant in workshop.compute
        if option.pools
    ]
    if not found:
        return None
    lacking, pool, variant = min(found, key=itemgetter(0))
    return _bays(last, pool, variant, context) if lacking > 0 else None


def _bays(last: Shape, pool: Pool, variant: Variant, context: Context) -> Reason:
    return context.reason(
        "default.disk_failures",
        Text(
            "{needed:size} on {nodes:node|nodes} requires {drives} × {drive} per node; {platform} has {bays:bay|bays} "
            "for them.",
            needed=storage.needed(last, storage.of_medium(pool.medium, context)),
            drives=pool.drives,
            drive=pool.drive.name,
            nodes=last.nodes,
            platform=variant.platform.name,
            bays=variant.bays(pool.drive),
        ),
    )


def _any_number(shape: Shape, context: Context) -> list[StorageOption]:
    """Return the drive sets that would suffice with unlimited bays; empty if even the search limit fails."""
    most, limit = most_drives(context.catalogue), context.rules("choice.bays_imagined")
    while most <= limit:
        found = storage.options(shape, context, most)
        if found:
            return found
        most *= 2
    return []
