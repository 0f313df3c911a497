"""Size a fleet: the cheapest node or cluster per site, under Datacenter Manager, with central backup."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, fields, replace
from typing import TypeVar

from wizard.engine import bill as billing
from wizard.engine.backup.design import backup_design, meeting_gbps
from wizard.engine.backup.extras import BackupPlan, quorum_host
from wizard.engine.backup.findings import backup_findings
from wizard.engine.backup.offsite import line_mbps
from wizard.engine.checks import by_gravity
from wizard.engine.choice.ranking import judge, rank
from wizard.engine.choice.workshop import Workshop
from wizard.engine.companion_products import companion_findings, companion_items
from wizard.engine.compute.figures import ALL_PLACED, HA_PLACED
from wizard.engine.compute.moving import moving
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.design import backup_nodes, quorum_nodes
from wizard.engine.fleet.findings import at_sites, between_sites
from wizard.engine.network.links import links
from wizard.engine.network.patching import backup_runs, numbered, quorum_runs
from wizard.engine.network.plugs import plug_findings
from wizard.engine.power import power
from wizard.engine.pricing import price
from wizard.engine.sizing import Sized, anew, expanded
from wizard.engine.stages import Stage, becomes, in_stages, stages
from wizard.engine.topologies import ALL
from wizard.engine.topologies.stretch import against as against_stretch
from wizard.model.assessment import (
    BillLine,
    Compute,
    Design,
    JudgedTopology,
    Quorum,
    Reason,
    Recovery,
    SiteDesign,
    Storage,
    Verdict,
)
from wizard.model.calculation import at_site
from wizard.model.catalogue import QuorumHost
from wizard.model.project import GuestGroup, Site, Topology
from wizard.model.text import Text

_Told = TypeVar("_Told", Quorum, Recovery)


@dataclass(frozen=True, slots=True)
class _Sized:
    site: Site
    judged: JudgedTopology

    @property
    def design(self) -> Design:
        """The design, with its nodes assigned to the site."""
        if self.judged.design is None:
            raise ValueError(f"{self.site.name} has no design")
        nodes = tuple(replace(one, site=self.site.name) for one in self.judged.design.nodes)
        return replace(self.judged.design, nodes=nodes)


def size_fleet(context: Context, backup: BackupPlan | None) -> JudgedTopology:
    """Size a fleet and return its verdict.

    Guests without a site are assigned to headquarters, the first data site.
    """
    staged = context.answers.pinned is Topology.FLEET and in_stages(context.rules)
    planned = _against(context) or (stages(context) if staged else [Stage(context, backup)])
    if isinstance(planned, Reason):
        return JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, (planned,), None)
    sized: list[_Sized] = []
    known: dict[object, JudgedTopology] = {}
    for site, groups in guests_by_site(context.answers):
        if not groups:
            continue
        alike = (groups_alike(groups), site is context.answers.headquarters)
        if alike not in known:
            first, *later = (_at_site(stage, site, groups) for stage in planned)
            found = _size_site(first)
            for stage in later:
                found = expanded(found, becomes(found.judged.id), stage)
            known[alike] = found.judged
        if known[alike].design is None:
            return replace(known[alike], id=Topology.FLEET, reasons=_named(site, known[alike].reasons))
        sized.append(_Sized(site, known[alike]))
    candidates = sum(one.candidates for one in known.values())
    judged = judge(Topology.FLEET, _combine(sized, context, _backup_of(planned[-1])), candidates)
    return _by_hand(judged, context) if context.answers.survive_site_loss else judged


def _by_hand(judged: JudgedTopology, context: Context) -> JudgedTopology:
    """Exclude a fleet that must survive a site loss, because its failover is manual; the design is kept."""
    reason = context.reason(
        "cluster.stretch_nodes_per_site",
        Text("The loss of a site must be tolerated; its VMs are restored manually at another site."),
    )
    return replace(judged, verdict=Verdict.EXCLUDED, reasons=(*judged.reasons, reason))


def _backup_of(stage: Stage) -> BackupPlan | None:
    """Return the stage's backup plan with the number of backup locations that the fleet needs."""
    backup, answers = stage.backup, stage.context.answers
    if backup is None:
        return None
    # Branches already back up to headquarters, which is the single location that all sites copy to.
    places = 1 if answers.offsite == "many-to-one" else backup.places
    # To restore at the other site, that site needs its own backup with room for everything.
    return replace(backup, places=max(2, places) if answers.survive_site_loss else places)


def groups_alike(groups: tuple[GuestGroup, ...]) -> tuple[GuestGroup, ...]:
    """Strip the name and site from groups, so that sites with equal workloads can share a design."""
    return tuple(group.model_copy(update={"site": None, "name": ""}) for group in groups)


def _against(context: Context) -> Reason | None:
    answers = context.answers
    sites = len(answers.sites)
    if sites < 2:
        return context.reason(
            "fleet.enterprise_share", Text("A fleet needs at least 2 sites; the project has {n}.", n=sites)
        )
    if answers.survive_site_loss and not answers.backup_wanted:
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text("The loss of one site must be tolerated; without a backup at the other site, no VM can be restored."),
        )
    if answers.survive_site_loss and not against_stretch(context):
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text(
                "The loss of one site must be tolerated; VMs do not fail over automatically between independent "
                "clusters."
            ),
        )
    return None


def guests_by_site(answers: Answers) -> list[tuple[Site, tuple[GuestGroup, ...]]]:
    """Return the guests that each site must be able to run.

    Guests without a site run at headquarters. If a site loss must be survived, every data site needs room for all
    guests.
    """
    headquarters = answers.headquarters
    found = []
    for site in answers.sites:
        own = tuple(
            group
            for group in answers.groups
            if group.site == site.name or (group.site is None and site is headquarters)
        )
        everything = answers.survive_site_loss and site.role == "data"
        found.append((site, answers.groups if everything else own))
    return found


def site_context(site: Site, groups: tuple[GuestGroup, ...], context: Context) -> Context:
    """Return the sizing context of one site. Only headquarters has the existing storage."""
    answers = context.answers
    at_headquarters = site is answers.headquarters
    own = replace(
        answers.of_site(Site.model_construct(name="", role=site.role), groups),
        storage=answers.storage if at_headquarters else (),
        # One QDevice host serves all clusters and appears in the bill once.
        quorum_host=True,
        survive_site_loss=False,
        pinned=None,
        air_gapped=False,
        mail_gateways=0,
    )
    return replace(context, answers=own, demand=demand(own, Ledger(context.rules)) if groups else context.demand)


def _at_site(stage: Stage, site: Site, groups: tuple[GuestGroup, ...]) -> Stage:
    """Return the stage for one site; it restores from the backup servers at headquarters, billed only once."""
    context, plan = stage.context, _backup_of(stage)
    if plan is not None:
        remote = site is not context.answers.headquarters
        plan = replace(plan, elsewhere=True, remote=remote, line_mbps=line_mbps("many-to-one", context))
    return replace(stage, context=site_context(site, groups, context), backup=plan)


def _size_site(stage: Stage) -> Sized:
    """Return the cheapest topology of one site, or the first exclusion reason of each topology."""
    workshop = Workshop(stage.context)
    found = {kind.id: anew(kind, workshop, stage.backup) for kind in ALL}
    judged = rank(one.judged for one in found.values())
    best = min((one for one in judged if one.design is not None), key=lambda one: one.rank or 0, default=None)
    if best is not None:
        return Sized(replace(best, candidates=sum(one.candidates for one in judged)), found[best.id].candidate)
    reasons = tuple(reason for one in judged for reason in one.reasons[:1])
    return Sized(JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, reasons, None))


def _named(site: Site, reasons: tuple[Reason, ...]) -> tuple[Reason, ...]:
    return tuple(
        Reason(reason.rule, Text("{site}: {reason}", site=site.name, reason=reason.text), reason.source)
        for reason in reasons
    )


def _combine(sized: list[_Sized], context: Context, backup: BackupPlan | None) -> Design:
    ledger = Ledger(context.rules)
    designs = [one.design for one in sized]
    per_site = tuple(SiteDesign(one.site.name, one.judged.id, one.design) for one in sized)
    # One QDevice host for all clusters, if any cluster needs one and the customer has no suitable machine.
    host = quorum_host(context) if any(design.quorum.qdevice for design in designs) else None
    lines = _bill(designs, host, context, backup)
    gbps = min(meeting_gbps({one.name: one.gbps for one in design.networks}, context) for design in designs)
    laid = (run for design in designs for run in design.cabling)
    kept = None if backup is None else backup_design(backup, context, ledger, gbps, fleet=True)
    servers = () if backup is None else backup_nodes(backup, _backup_sites(context.answers))
    runs = numbered([*(quorum_runs(context) if host else ()), *(backup_runs(backup, context, laid) if backup else ())])
    idle = [site.name for site, groups in guests_by_site(context.answers) if not groups]
    return Design(
        nodes=(*(node for design in designs for node in design.nodes), *quorum_nodes(host), *servers),
        compute=_sum_compute(designs, ledger),
        storage=_sum_storage(designs, ledger),
        quorum=_said_of(1, designs[0].quorum),
        networks=designs[0].networks,
        ports_per_node=max(at_site(design.ports_per_node, number) for number, design in enumerate(designs, start=1)),
        backup=kept,
        recovery=_recovery(designs),
        power=power(lines, context.catalogue, ledger),
        price=price(lines, context.catalogue.currency, context.answers.subscription_years, ledger),
        bill=lines,
        findings=by_gravity(
            (
                *between_sites(per_site, idle, host, lines, context, ledger),
                *backup_findings(backup, kept, 0, context),
                *companion_findings(context),
                *moving(context),
                *plug_findings(runs, servers, context),
                *at_sites(per_site, host),
            )
        ),
        cabling=runs,
        calculations=(
            *ledger.calculations,
            *(
                one.renamed(f"{number}.{{}}".format)
                for number, design in enumerate(designs, start=1)
                for one in design.calculations
            ),
        ),
        links=links(runs),
        per_site=per_site,
    )


def _bill(
    designs: list[Design], host: QuorumHost | None, context: Context, backup: BackupPlan | None
) -> tuple[BillLine, ...]:
    """Merge the bills of all sites; equal parts with the same purpose become one line."""
    alike = Counter((line.group, line.part, line.per, line.because) for design in designs for line in design.bill)
    items = [
        billing.Item(
            line.group,
            context.catalogue.parts[line.part],
            line.quantity,
            _because(line, alike[line.group, line.part, line.per, line.because]),
            line.per,
        )
        for design in designs
        for line in design.bill
    ]
    if host is not None:
        items += billing.quorum_host_items(host, context)
    if backup is not None and backup.server is not None:
        items += billing.backup_items(backup, context)
    items += companion_items(context)
    return billing.bill(items, context)


def _because(line: BillLine, sites: int) -> Text:
    """Return the purpose of a bill line, prefixed with the number of sites that need it."""
    if sites == 1:
        return Text("At one site: {because}", because=line.because)
    return Text("At each of {sites:site|sites}: {because}", sites=sites, because=line.because)


def _backup_sites(answers: Answers) -> list[str | None]:
    """Return the backup server locations in order: headquarters, then the other data sites.

    Branches are excluded: they have neither the bandwidth nor the space for the fleet's backups.
    """
    first = answers.headquarters
    return [first.name, *(site.name for site in answers.sites if site is not first and site.role == "data")]


def _sum_compute(designs: list[Design], ledger: Ledger) -> Compute:
    def total(name: str, title: Text, counted: Callable[[Compute], bool] = lambda _: True) -> int:
        values = [
            at_site(getattr(design.compute, name), number) if counted(design.compute) else 0
            for number, design in enumerate(designs, start=1)
        ]
        unit = "bytes" if name.endswith("_bytes") else "cores"
        return ledger.figure(f"compute.{name}", title, "sum(sites)", unit, {"sites": (values, unit)})

    def left(name: str, title: Text) -> int:
        # Available and required capacity are compared, so sites that plan for no failure count in neither.
        return total(name, title, lambda compute: compute.plans_failure)

    return Compute(
        failures_tolerated=min(design.compute.failures_tolerated for design in designs),
        cores_needed=total("cores_needed", Text("Cores required by all VMs")),
        cores_available=total("cores_available", Text("Cores for VMs")),
        cores_after_failure=left(
            "cores_after_failure", Text("Cores after the planned failure, at sites with a failover reserve")
        ),
        memory_needed_bytes=total("memory_needed_bytes", Text("Memory required by all VMs")),
        memory_available_bytes=total("memory_available_bytes", Text("Memory for VMs")),
        memory_after_failure_bytes=left(
            "memory_after_failure_bytes", Text("Memory after the planned failure, at sites with a failover reserve")
        ),
        cores_needed_after_failure=left("cores_needed_after_failure", Text("Cores required by the surviving VMs")),
        memory_needed_after_failure_bytes=left(
            "memory_needed_after_failure_bytes", Text("Memory required by the surviving VMs")
        ),
        placement_after_failure=(
            HA_PLACED if any(one.compute.placement_after_failure == HA_PLACED for one in designs) else ALL_PLACED
        ),
    )


def _sum_storage(designs: list[Design], ledger: Ledger) -> Storage:
    def total(name: str, title: Text) -> int:
        values = [at_site(getattr(design.storage, name), number) for number, design in enumerate(designs, start=1)]
        return ledger.figure(f"storage.{name}", title, "sum(sites)", "bytes", {"sites": (values, "bytes")})

    kinds = sorted({design.storage.kind for design in designs})
    return Storage(
        kind=kinds[0] if len(kinds) == 1 else "mixed",
        copies=min(design.storage.copies for design in designs),
        min_size=None,
        layout=f"{len(designs)} ×",
        raw_bytes=total("raw_bytes", Text("Raw capacity of all nodes")),
        nominal_bytes=total("nominal_bytes", Text("Raw capacity divided by the replica count")),
        usable_bytes=total("usable_bytes", Text("Usable capacity for VM data")),
        needed_bytes=total("needed_bytes", Text("VM data to be stored")),
        limited_by=Text("each site has its own storage"),
    )


def _said_of(number: int, told: _Told) -> _Told:
    """Return a site's record with the site number prefixed to the calculation key of each figure."""
    return replace(told, **{field.name: at_site(getattr(told, field.name), number) for field in fields(told)})


def _recovery(designs: list[Design]) -> Recovery:
    """Return the worst recovery of any site; a value unknown at one site is unknown for the fleet."""
    sites = [_said_of(number, design.recovery) for number, design in enumerate(designs, start=1)]
    losses = [one.rpo_minutes for one in sites]
    times = [one.rto_minutes for one in sites]
    known_losses = [one for one in losses if one is not None]
    known_times = [one for one in times if one is not None]
    return Recovery(
        max(known_losses) if len(known_losses) == len(losses) else None,
        max(known_times) if len(known_times) == len(times) else None,
        False,
        Text("Each site recovers independently; the worst case is shown."),
    )
