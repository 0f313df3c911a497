"""Entry point for assessing whether the existing servers are sufficient."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from itertools import islice

from wizard.engine.backup.extras import backup_plan
from wizard.engine.checks import by_gravity
from wizard.engine.choice.platforms import NEVER
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.existing.cluster import Cluster, lacking
from wizard.engine.existing.compatibility import meeting
from wizard.engine.existing.conditions import qualified
from wizard.engine.existing.extension import Setting, extension
from wizard.engine.existing.findings import depends_on
from wizard.engine.existing.lasting import after, day_after, lasting, months_enough
from wizard.engine.existing.plan import Plan
from wizard.engine.existing.rebuild import rebuild_reason
from wizard.engine.existing.search import Place
from wizard.engine.fleet.sites import guests_by_site, site_context
from wizard.engine.topologies.kind import StorageKind
from wizard.model.assessment import Finding, Level
from wizard.model.catalogue import Catalogue
from wizard.model.existing import Extension, Missing, Standing, Tried
from wizard.model.hardware import Hardware
from wizard.model.names import joined
from wizard.model.project import Existing, Server, Topology, Way
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class Owned:
    """The project's existing servers, and the backup and subscription explicitly requested for them."""

    existing: Existing
    hardware: Hardware
    backup: bool
    subscription: str | None


def standing(owned: Owned, context: Context, parts: Catalogue, new_cents: int | None) -> Standing:
    """Assess the existing servers and find extensions for them.

    Parameters
    ----------
    owned
        The existing servers and the additions requested for them.
    context
        The context of the new designs.
    parts
        The complete catalogue, since existing servers accept parts that no new one would use.
    new_cents
        Price of the cheapest new design, which no extension may exceed [cents].
    """
    existing = _staying(owned.existing, owned.hardware)
    backup = backup_plan(Workshop(context))
    keys = owned.subscription not in (None, existing.subscription)
    bought = backup if owned.backup or not owned.existing.servers else None
    setting = Setting(existing, owned.hardware, replace(context, catalogue=parts), bought, keys)
    if not owned.existing.servers:
        words = (
            Text("Your servers are retained"),
            Text("They have not been specified, so only the additions are sized."),
        )
        return Standing(
            "enough", *words, None, None, None, Missing(), (), extension("parts", {}, setting), (), (), (), ()
        )
    places = list(_places(existing, owned.hardware, context, parts))
    limit = NEVER if new_cents is None else new_cents - (0 if backup is None else backup.cents)
    found = {place.name: place.ways(limit) if existing.servers else {} for place in places}
    ways = [extension(way, plans, setting) for way, plans in _together(found)]
    return _judged(places, ways, setting)


def _staying(existing: Existing, hardware: Hardware) -> Existing:
    """Remove the servers to be retired: the oldest first and, among equally old ones, the smallest."""
    servers, going = list(existing.servers), existing.retire
    for n in sorted(range(len(servers)), key=lambda n: (hardware.completed(servers[n]).year or 0, servers[n].memory)):
        gone = min(going, servers[n].count)
        servers[n], going = servers[n].model_copy(update={"count": servers[n].count - gone}), going - gone
    return existing.model_copy(update={"servers": tuple(one for one in servers if one.count)})


def _places(existing: Existing, hardware: Hardware, context: Context, parts: Catalogue) -> Iterator[Place]:
    """Yield one search, or one per site of a fleet. Servers without a known site go to the main site."""
    answers = context.answers
    fleet = (
        answers.occupied > 1
        and not answers.survive_site_loss
        and Topology.STRETCH_CEPH not in (answers.pinned, existing.topology)
    )
    names = {site.name for site in (*answers.sites, *answers.witnesses)} - {""}
    home = (answers.headquarters if fleet else answers.sites[0]).name or None
    servers = [(one.site if one.site in names else home, hardware.completed(one)) for one in existing.servers]

    def place(name: str, here: Iterable[tuple[str | None, Server]], own: Context) -> Place:
        there = tuple(
            one.model_copy(update={"site": site, "core_share": hardware.core_share(one, parts.cpus)})
            for site, one in here
        )
        makers = Counter(maker for one in there if (maker := hardware.vendor(one)) is not None)
        vendor = own.answers.cpu_vendor or max(makers, key=makers.__getitem__, default=None)
        own = replace(own, answers=replace(own.answers, cpu_vendor=vendor))
        return Place(name, existing.model_copy(update={"servers": there}), replace(own, catalogue=parts), Workshop(own))

    if not fleet:
        yield place("", servers, context)
    for site, groups in guests_by_site(answers) if fleet else ():
        if groups:
            own = site_context(site, groups, context)
            own = replace(own, answers=replace(own.answers, quorum_host=answers.quorum_host))
            yield place(site.name, ((None, one) for at, one in servers if at == site.name), own)


def _together(found: dict[str, dict[Way, Plan]]) -> Iterator[tuple[Way, dict[str, Plan]]]:
    """Yield one cluster's plans by price, or for a fleet the combination of each site's cheapest plan."""
    ranked = {name: sorted(ways.values(), key=lambda plan: plan.cents) for name, ways in found.items()}
    if len(ranked) == 1:
        yield from ((plan.way, {name: plan}) for name, plans in ranked.items() for plan in plans)
    elif all(ranked.values()):
        ways = {plans[0].way for plans in ranked.values() if plans[0].items} or {"parts"}
        yield ways.pop() if len(ways) == 1 else "both", {name: plans[0] for name, plans in ranked.items()}


def _best(place: Place, extended: Topology | None) -> tuple[int, Cluster | None]:
    """Return the months and cluster with the longest runway or least shortfall; a rebuild has no runway."""
    drives = any(one.drives for one in place.existing.servers)
    # With local drives and no storage system, do not report the whole external capacity as missing.
    every = [
        one
        for one in place.as_they_are.values()
        if one.enough or not (drives and one.shape.storage is StorageKind.EXTERNAL and one.outside == 0)
    ]
    every = [one for one in every if not one.rebuild] or every
    found = [
        (-1 if one.rebuild else months_enough(one), one) for one in [one for one in every if one.enough][:1] or every
    ]
    return max(
        ((NEVER if months is None else months, one) for months, one in found),
        key=lambda pair: (pair[0], pair[1].shape.topology is extended, -pair[1].missing.usable_bytes),
        default=(-1, None),
    )


def _judged(places: Sequence[Place], ways: Sequence[Extension], setting: Setting) -> Standing:
    context, cheapest = setting.context, next(iter(ways), None)
    ledger = Ledger(context.rules)
    best = [(*_best(place, cheapest.topology if cheapest else None), place) for place in places]
    months, cluster, place = min(best, key=lambda one: one[0])
    enough = cluster is not None and cluster.enough and not cluster.rebuild
    until = day_after(context.on, None if months == NEVER else months)
    tried = tuple(place.tried())
    answer, because = _words(cluster, months, until) if cluster is not None else _unbuilt(place, tried)
    clusters = [one for _, one, _ in best if one is not None]
    lacks = [one.missing for one in clusters]
    findings = [found for one in clusters for found in depends_on(one)]
    return Standing(
        verdict="enough" if enough else "extend",
        answer=qualified(answer, clusters) if months >= 0 else answer,
        because=Text("{site}: {reason}", site=place.name, reason=because) if place.name and not enough else because,
        topology=Topology.FLEET if len(places) > 1 else None if cluster is None else cluster.shape.topology,
        failures_tolerated=min(_tolerated(one) for _, one, _ in best),
        lasts_until=until,
        missing=Missing(*(sum(getattr(one, name) for one in lacks) for name in Missing.__slots__)),
        lasting=() if cluster is None else tuple(lasting(cluster, "existing", ledger)),
        extension=cheapest,
        others=tuple(ways[1:]),
        tried=tried,
        findings=by_gravity(dict.fromkeys((*findings, *meeting(setting.existing, (), setting.hardware, context)))),
        calculations=tuple(ledger.calculations),
    )


def _tolerated(cluster: Cluster | None) -> int:
    """Return how many of the planned node failures the current guests survive."""
    if cluster is None or cluster.rebuild:
        return 0
    today, planned = after(cluster, 0), range(cluster.shape.failures, 0, -1)
    return next((n for n in planned if replace(today, shape=replace(today.shape, failures=n)).enough), 0)


def _words(cluster: Cluster, months: int, until: date | None) -> tuple[Text, Text]:
    """Return the headline of the verdict and its reasons."""
    reasons = [*_reasons(cluster), *_storage_in_use(cluster)]
    if cluster.rebuild:
        reasons.insert(0, rebuild_reason(cluster.existing, cluster.shape.topology))
    if months >= 0:
        answer = Text("Yes") if until is None else Text("Yes, until {day:month}", day=until)
    elif today := [words for _, words in lacking(after(cluster, 0).missing)]:
        answer = Text("No, short of {what}", what=joined(today))
    else:
        answer = Text("No, not as they are")
    return answer, joined(reasons, " ")


def _storage_in_use(cluster: Cluster) -> Iterator[Text]:
    """Yield notes on thin provisioning or other data that explain a storage shortfall."""
    if not cluster.missing.usable_bytes:
        return
    today = after(cluster, 0)
    used, disks = cluster.existing.storage_used, today.context.demand.disk_bytes
    if used is not None and disks - used >= (today.missing.usable_bytes or cluster.missing.usable_bytes):
        text = Text("VM disks are counted at their full size of {disks:size}; {used:size} is currently in use.")
        yield text.filled(disks=disks, used=used)
    for one in cluster.existing.storage if cluster.shape.storage is StorageKind.EXTERNAL else ():
        if one.other_data:
            text = Text(
                "Other data takes up {other:size} of the storage system’s {size:size}. If this is additional VM "
                "disks, add them to the VMs."
            )
            yield text.filled(size=one.usable, other=one.other_data)


def _reasons(cluster: Cluster) -> list[Text]:
    reasons = [one.text for one in cluster.against()]
    if not reasons:
        because = Text("They can run all VMs until the end of the planning period.")
        if failures := max(cluster.cases):
            because = Text(
                "They can run the VMs until the end of the planning period, even with {n:server|servers} down.",
                n=failures,
            )
        return [because]
    short = [words for _, words in lacking(cluster.missing)]
    if short:
        first = Text("At the end of the planning period, they are short of {what}.")
        if max(cluster.cases):
            first = Text(
                "At the end of the planning period, allowing for the planned failure, they are short of {what}."
            )
        if not cluster.context.answers.growth:
            first = Text("This applies to the current VMs, without growth.")
            if max(cluster.cases):
                first = Text("This applies to the current VMs, allowing for the planned failure but not for growth.")
        reasons[: len(short)] = [first.filled(what=joined(short))]
    return reasons


def _unbuilt(place: Place, tried: Sequence[Tried]) -> tuple[Text, Text]:
    """Return the headline and reason for servers that cannot form any suitable topology."""
    answers, there = place.context.answers, sum(one.count for one in place.existing.servers)
    more = min((plan.added for kind in place.kinds for plan in islice(place.plans(kind), 1)), default=None)
    if more is not None:
        because = Text("Meeting the requirements takes at least {n:more server|more servers}.", n=more)
    elif there > answers.nodes_maximum:
        because = Text(
            "Clusters are planned with up to {n:node|nodes}: assess each cluster in a separate project.",
            n=answers.nodes_maximum,
        )
    else:
        wanted = Topology.STRETCH_CEPH if answers.survive_site_loss else Topology.HCI_CEPH
        reasons = [reason.text for one in sorted(tried, key=lambda one: one.id is not wanted) for reason in one.reasons]
        because = next(iter(reasons), Text("They cannot form the topology specified in the project."))
    return Text("No, not as they are"), because


def decided(found: Standing, existing: Existing, new_net: Decimal | None, rules: Rulebook) -> Standing:
    """Drop extensions that cost more than a new design from a priced assessment, and mark the offered one."""
    ways = [one for one in found.ways if found.verdict == "enough" or new_net is None or one.price.total_net <= new_net]
    if not ways:
        text = Text(
            "{why} No upgrade was found that fixes this for less than the cost of new servers.", why=found.because
        )
        why = Finding(Level.WARNING, "existing.nodes_beyond", text, rules["existing.nodes_beyond"].source)
        return replace(found, verdict="replace", extension=None, others=(), findings=(why, *found.findings))
    wanted = next((one for one in ways if one.way == existing.way), ways[0])
    first, *others = (replace(one, chosen=existing.keep_nodes and one is wanted) for one in ways)
    return replace(found, extension=first, others=tuple(others))
