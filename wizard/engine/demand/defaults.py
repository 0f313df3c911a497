"""Applies defaults to a project's unspecified answers and records each one as an assumption."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

from wizard.engine.demand.answers import Answers
from wizard.engine.demand.as_today import as_today
from wizard.engine.demand.guests import guests_of
from wizard.engine.demand.media import media, write_share
from wizard.engine.demand.use import by_use
from wizard.model.assessment import Assumption
from wizard.model.measured import measured_use
from wizard.model.money import to_cents
from wizard.model.project import (
    Availability,
    Backup,
    Existing,
    GuestGroup,
    Keep,
    Project,
    Site,
    Workload,
)
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text
from wizard.model.units import share


class _Defaults:
    """Resolves answers against the rulebook and records each default used."""

    def __init__(self, rules: Rulebook) -> None:
        self.rules = rules
        self.used: list[Assumption] = []

    def note(self, key: str, value: object, text: Text) -> None:
        self.used.append(Assumption(key, str(value), text))

    def rule(self, key: str, given: Fraction | int | None, rule_id: str, text: Text) -> Fraction:
        if given is not None:
            return Fraction(given)
        value = self.rules(rule_id)
        self.note(key, value, text.filled(value=value))
        return value

    def counted(self, key: str, given: int | None, rule_id: str, text: Text) -> int:
        return int(self.rule(key, given, rule_id, text))


def resolve(project: Project, rules: Rulebook) -> Answers:
    """Fill in every default of the project.

    Parameters
    ----------
    project
        The project to resolve.
    rules
        The rulebook, with the project's overrides.

    Returns
    -------
    Answers
        With one assumption for each default.
    """
    defaults = _Defaults(rules)
    availability = _availability(project, defaults)
    backup = _backup(project, defaults)
    workload = project.workload
    if not project.sites:
        defaults.note("sites", 1, Text("No site specified: everything is planned at a single site."))
    sites, occupied = _sites(project)
    reserve = _reserve(workload, defaults)
    growth = Text("No growth specified: {value} % per year is assumed.")
    _note_media(workload.groups, defaults)
    given = workload.growth_percent_per_year
    answers = Answers(
        groups=workload.groups if reserve is None else by_use(workload.groups, share(reserve)),
        reserve_percent=reserve,
        obstacles=workload.obstacles,
        growth=share(defaults.rule("workload.growth_percent_per_year", given, "default.growth_percent", growth)),
        years=defaults.counted(
            "workload.years",
            workload.years,
            "default.years",
            Text("No planning period specified: {value:year is|years are} assumed."),
        ),
        vcpus_per_core=defaults.rule(
            "workload.vcpus_per_core",
            workload.vcpus_per_core,
            "default.vcpus_per_core",
            _no_ratio(workload.groups),
        ),
        sites=sites,
        occupied=occupied,
        witnesses=tuple(site for site in project.sites if site.role == "witness"),
        links=project.site_links,
        backup_wanted=bool(backup.wanted),
        keep=backup.keep or Keep(),
        daily_change=share(Fraction(backup.daily_change_percent or 0)),
        offsite=backup.offsite,
        backup=backup,
        air_gapped=project.air_gapped,
        management_network=project.preferences.management_network,
        mail_gateways=project.mail_gateways,
        write_share=_write_share(workload.groups, defaults),
        **_existing(project.existing, backup, defaults),
        **_limits(project, defaults),
        **availability,
        assumptions=tuple(defaults.used),
    )
    return answers.without_idle_ha()


def _no_ratio(groups: tuple[GuestGroup, ...]) -> Text:
    """Return the assumption text for a missing project-wide vCPU ratio; groups may have their own."""
    if any(group.vcpus_per_core is not None for group in groups):
        return Text(
            "No overall vCPU-to-core ratio specified: for groups without their own ratio, {value:vCPU per physical "
            "core is|vCPUs per physical core are} assumed."
        )
    return Text(
        "No vCPU-to-core ratio specified: {value:vCPU per physical core is|vCPUs per physical core are} assumed."
    )


def _reserve(workload: Workload, defaults: _Defaults) -> Fraction | None:
    """Return the reserve on measured usage in percent, or None if guests are sized by allocation."""
    if workload.size_by != "measured":
        return None
    if measured_use(workload.groups) is None:
        text = Text("Sizing by usage was requested, but there is no usage data: VMs are sized by their allocation.")
        defaults.note("workload.size_by", "allocated", text)
        return None
    reserve = defaults.rule(
        "workload.reserve_percent",
        workload.reserve_percent,
        "default.reserve_percent",
        Text("No headroom on measured usage specified: {value} % is assumed."),
    )
    text = Text(
        "VMs are sized by their CPU and memory usage plus {reserve} % headroom, not by their allocation. Unmeasured "
        "VMs are treated like others of their size, or counted in full.",
        reserve=reserve,
    )
    defaults.note("workload.size_by", "measured", text)
    return reserve


def _sites(project: Project) -> tuple[tuple[Site, ...], int]:
    """Return the guest sites and how many have guests; guests without a site count at the first data site."""
    sites = tuple(site for site in project.sites if site.role != "witness") or (Site(name="", role="data"),)
    if len(sites) == 1:
        return sites, 1
    first = next((site for site in sites if site.role == "data"), sites[0]).name
    names = {first if group.site is None else group.site for group in project.workload.groups}
    if len(names) == 1:
        sites = tuple(sorted(sites, key=lambda site: site.name not in names))
    return sites, len(names)


def _availability(project: Project, defaults: _Defaults) -> dict[str, Any]:
    given, assumed = as_today(project, defaults.rules)
    defaults.used += assumed
    if given.ha is None:
        defaults.note("availability.ha", "true", _why_ha(given))
    everyone = given.ha is not False
    ha = everyone or any(group.ha for group in project.workload.groups)
    if ha and not everyone:
        defaults.note(
            "workload.groups.ha",
            "true",
            Text("The project does not require HA, but some VMs do: HA is planned for these only."),
        )
    node_failures = 0
    if ha:
        node_failures = defaults.counted(
            "availability.node_failures",
            given.node_failures,
            "default.node_failures",
            Text("Number of node failures not specified: the design allows for {value}."),
        )
    rpo = given.rpo_minutes
    if rpo is None:
        text = Text(
            "Acceptable data loss not specified: without HA, restoring from backup is assumed to be sufficient."
        )
        if ha:
            rpo, text = Fraction(0), Text("Acceptable data loss not specified: with HA, none is assumed (RPO 0).")
        elif project.backup is not None and project.backup.wanted is False:
            text = Text("Acceptable data loss not specified, and no backup requested: all data may be lost.")
        defaults.note("availability.rpo_minutes", "restore" if rpo is None else 0, text)
    return {
        "ha": ha,
        "ha_assumed": given.ha is None,
        "ha_unset": everyone,
        "node_failures": node_failures,
        "disk_failures": defaults.counted(
            "availability.disk_failures",
            given.disk_failures,
            "default.disk_failures",
            Text("Number of drive failures not specified: the design allows for {value} per node."),
        ),
        "survive_site_loss": _site_loss(project, given, defaults),
        "survive_rack_loss": given.survive_rack_loss,
        "rpo_minutes": rpo,
        "rpo_stated": given.rpo_minutes,
        "rto_minutes": given.rto_minutes,
    }


def _why_ha(given: Availability) -> Text:
    """Return the explanation for assuming HA, which another requirement may imply."""
    if given.node_failures:
        return Text("HA was neither requested nor declined: it is assumed because node failures must be tolerated.")
    if given != Availability():
        return Text("HA was neither requested nor declined: it is assumed.")
    return Text("Availability not specified: HA is assumed.")


def _site_loss(project: Project, given: Availability, defaults: _Defaults) -> bool:
    """Return whether guests must survive a site loss; a single site needs no assumption."""
    if given.survive_site_loss is None and sum(site.role != "witness" for site in project.sites) > 1:
        defaults.note(
            "availability.survive_site_loss",
            "false",
            Text("No requirement specified for the loss of a site: restoring from backup is assumed to be sufficient."),
        )
    return bool(given.survive_site_loss)


def _backup(project: Project, defaults: _Defaults) -> Backup:
    given = project.backup or Backup()
    if given.wanted is None:
        text = Text("Backup not specified: a backup server is included.")
        if given != Backup():
            text = Text("Backup details were given, but not whether backup is required: a backup server is included.")
        if project.existing.keep_nodes and project.existing.servers:
            text = Text("No backup server requested: a new design includes one, an extension does not.")
        given = given.model_copy(update={"wanted": True})
        defaults.note("backup.wanted", "true", text)
    if given.wanted and given.keep is None:
        daily, weekly = (defaults.rules.whole(f"default.keep_{period}") for period in ("daily", "weekly"))
        given = given.model_copy(update={"keep": Keep(daily=daily, weekly=weekly)})
        defaults.note(
            "backup.keep",
            f"{daily} daily, {weekly} weekly",
            Text(
                "No retention specified: {daily} daily and {weekly:weekly backup|weekly backups} are kept.",
                daily=daily,
                weekly=weekly,
            ),
        )
    text = Text("No daily change rate specified: {value} % is assumed for the replication snapshots.")
    if given.wanted:
        text = Text(
            "No daily change rate specified: {value} % is assumed. Measure it, as it determines the datastore size."
        )
    change = defaults.rule("backup.daily_change_percent", given.daily_change_percent, "default.change_percent", text)
    return _media(given.model_copy(update={"daily_change_percent": change}), defaults)


def _media(given: Backup, defaults: _Defaults) -> Backup:
    """Apply the defaults for backup copies, recording assumptions only for requested features."""
    used: dict[str, Any] = {}
    if given.wanted:
        used["streams"] = defaults.counted(
            "backup.streams",
            given.streams,
            "default.backup_streams",
            Text("Number of concurrent backups not specified: {value} is assumed."),
        )
    if given.wanted and (given.offsite != "none" or given.s3):
        used["offsite_window_hours"] = defaults.rule(
            "backup.offsite_window_hours",
            given.offsite_window_hours,
            "default.offsite_window_hours",
            Text("No window specified for the off-site copy: {value:hour a day is|hours a day are} assumed."),
        )
    if given.wanted and given.tape:
        used["tape_sets"] = defaults.counted(
            "backup.tape_sets",
            given.tape_sets,
            "default.tape_sets",
            Text("Number of tape sets not specified: a rotation of {value} is assumed."),
        )
    if given.wanted and given.removable:
        used["removable_sets"] = defaults.counted(
            "backup.removable_sets",
            given.removable_sets,
            "default.removable_sets",
            Text("Number of removable disk sets not specified: a rotation of {value} is assumed."),
        )
    return given.model_copy(update=used)


def _existing(existing: Existing, backup: Backup, defaults: _Defaults) -> dict[str, Any]:
    if not existing.storage and not existing.keep_nodes:
        text = Text("No existing storage specified: VM disks are planned on new drives.")
        defaults.note("existing.storage", "none", text)
    on_backup = bool(backup.wanted) and backup.qdevice
    if existing.quorum_host is None and not on_backup:
        defaults.note(
            "existing.quorum_host",
            "false",
            Text("No QDevice machine specified: one is included if needed."),
        )
    switches = Text(
        "The speed of the existing switches is unknown: {value} Gbit/s is assumed. Faster switches shorten backups, "
        "restores and migrations."
    )
    return {
        "storage": existing.storage,
        "quorum_host": bool(existing.quorum_host) or on_backup,
        "switch_gbps": defaults.rule("existing.switch_gbps", existing.switch_gbps, "default.switch_gbps", switches),
    }


def _subscription(project: Project, defaults: _Defaults) -> str:
    stated = project.preferences.subscription or project.existing.subscription
    if stated is not None:
        return stated
    if project.air_gapped:
        defaults.note(
            "preferences.subscription",
            "standard",
            Text(
                "No subscription level specified: for an air-gapped system, Standard is assumed, the lowest level "
                "with an offline key."
            ),
        )
        return "standard"
    defaults.note(
        "preferences.subscription",
        "basic",
        Text("No subscription level specified: Basic is assumed, the lowest level with support tickets."),
    )
    return "basic"


def _budget(project: Project) -> dict[str, Any]:
    """Return the budget in the offer's currency, in which it is compared with prices."""
    budget, foreign = project.budget, project.offer.currency
    if foreign is None:
        return {"budget_net": budget.net, "currency": budget.currency}
    amount = budget.net
    if amount is not None and budget.currency != foreign.code:
        amount = to_cents(amount * foreign.rate)
    return {"budget_net": amount, "currency": foreign.code}


def _limits(project: Project, defaults: _Defaults) -> dict[str, Any]:
    budget, preferences = project.budget, project.preferences
    if budget.net is None:
        defaults.note("budget.net", "none", Text("No budget specified: the cheapest design is recommended."))
    return {
        **_budget(project),
        "subscription_years": defaults.counted(
            "budget.subscription_years",
            budget.subscription_years,
            "default.subscription_years",
            Text("No subscription term specified: {value:year is|years are} assumed."),
        ),
        "subscription": _subscription(project, defaults),
        "cpu_vendor": preferences.cpu_vendor,
        "platform": preferences.platform,
        "nodes_maximum": min(
            preferences.max_nodes_per_site or defaults.rules.whole("cluster.nodes_reported"),
            defaults.rules.whole("cluster.nodes_reported"),
        ),
        "pinned": preferences.topology,
        "rebuild_hours": preferences.rebuild_hours,
        "nodes_per_site": preferences.nodes_per_site,
        "cpu": preferences.cpu,
        "drive": preferences.drive,
        "copies": preferences.copies,
        "array": preferences.array,
    }


def _write_share(groups: tuple[GuestGroup, ...], defaults: _Defaults) -> Fraction:
    """Return the share of writes in all stated IOPS, recording any defaults used."""
    guests = guests_of(groups)
    if guests.iops is None:
        text = Text("No IOPS specified: drives are selected by capacity. Measure the load.")
        defaults.note("workload.groups.iops", "unknown", text)
    elif any(group.iops is None for group in groups):
        text = Text("Some groups have no IOPS specified and count as zero: measure their load.")
        defaults.note("workload.groups.iops", "unknown", text)
    if None in guests.operations:
        defaults.rule(
            "workload.groups.write_percent",
            None,
            "default.write_percent",
            Text("Some groups have no write ratio specified: {value} % is assumed."),
        )
    return write_share(guests, defaults.rules)


def _note_media(groups: tuple[GuestGroup, ...], defaults: _Defaults) -> None:
    """Record the storage medium assumed for groups that do not specify one."""
    found = media(groups, defaults.rules)
    if found.assumed:
        text = Text(
            "Storage performance not specified for {names}: with {size:size} or more per VM, hard disks are assumed "
            "to be fast enough, as for files, archives and video.",
            names=", ".join(dict.fromkeys(group.name or "–" for group in found.assumed[:3])),
            size=defaults.rules("storage.disk_from"),
        )
        defaults.note("workload.groups.storage", "disk", text)
    elif found.unsaid:
        text = Text("Storage performance not specified: flash is assumed.")
        if any(group.storage is not None for group in groups):
            text = Text("Some groups have no storage performance specified: flash is assumed for these.")
        defaults.note("workload.groups.storage", "flash", text)
