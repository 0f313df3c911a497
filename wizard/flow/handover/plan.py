"""Build the handover plan (names and addresses for an offer) and write the installation files."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Final

from wizard.engine.demand.defaults import resolve
from wizard.engine.demand.horizon import demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.drill.plant import Plant
from wizard.flow.handover.addresses import GENERAL, Entries, valid
from wizard.flow.handover.guests import pools, targets, with_guests
from wizard.flow.handover.machines import Machines
from wizard.flow.offers import usual_country
from wizard.flow.sizing import Sizer
from wizard.model.faults import InputFault, cleaned
from wizard.model.handover import Entry, Plan
from wizard.model.offer import Offer
from wizard.model.project import Project
from wizard.model.text import Language, Text

NO_HANDOVER: Final = Text(
    "Handover files are not available for an extension: the names, addresses and cabling of the existing servers are "
    "unknown."
)
_LOCAL: Final = {
    "de": ("de", "Europe/Berlin"),
    "at": ("de", "Europe/Vienna"),
    "ch": ("de-ch", "Europe/Zurich"),
    "li": ("de-ch", "Europe/Vaduz"),
    "gb": ("en-gb", "Europe/London"),
}


def plan_of(offer: Offer, changes: Mapping[str, str], sizer: Sizer) -> Plan:
    """Return the handover plan for an offer with overrides applied; conflicts are reported on its entries.

    Raises
    ------
    InputFault
        If the offer is for an extension.
    """
    if offer.extension is not None:
        raise InputFault(NO_HANDOVER)
    rules = sizer.rulebook.with_changes(offer.project.rules)
    answers = resolve(offer.project, rules)
    machines = Machines(offer.design, answers, changes)
    entries, bare = machines.entries, machines.installations()
    _general(entries, offer.project, machines.all[0].gateway)
    servers = [one for one in machines.all if one.role == "backup"]
    number, clusters = int(entries.values["first-id"]), []
    whole = Plant(offer.design, answers, demand(answers, Ledger(rules)), answers.groups, rules)
    for one in bare:
        one = replace(one, pools=tuple(pools(one)), targets=tuple(targets(one, servers, offer.design.backup)))
        clusters.append(with_guests(one, whole, number))
        number += len(clusters[-1].guests)
    return Plan(
        offer=offer,
        rules=rules,
        catalogue=sizer.catalogue,
        keep=answers.keep,
        entries=_in_order(entries),
        values=entries.values,
        unused=tuple(key for key in changes if key not in entries.rows),
        subnets=tuple(entries.subnets.values()),
        machines=tuple(machines.all),
        installations=tuple(clusters),
    )


def _general(entries: Entries, project: Project, gateway: str) -> None:
    domain = entries.value("domain", GENERAL, Text("DNS domain"), "domain", "example.internal")
    entries.value("dns", GENERAL, Text("DNS server"), "address", gateway)
    entries.value("ntp", GENERAL, Text("Time server"), "domain", gateway)
    entries.value("mailto", GENERAL, Text("Notification address"), "mail", f"root@{domain}")
    usual = (project.customer.country or usual_country()).lower()
    keyboard, zone = _LOCAL.get(entries.value("country", GENERAL, Text("Country"), "country", usual), ("en-us", "UTC"))
    entries.value("keyboard", GENERAL, Text("Keyboard"), "keyboard", keyboard)
    entries.value("timezone", GENERAL, Text("Time zone"), "zone", zone)
    entries.value("realm", GENERAL, Text("Login directory service"), "realm", "none")
    entries.value("first-id", GENERAL, Text("First VM ID"), "id", "100")


def _in_order(entries: Entries) -> tuple[Entry, ...]:
    """Return the general entries, then the networks, then the machines."""
    groups: dict[str, list[Entry]] = {key: [] for key in ("", *entries.subnets)}
    for key, row in entries.rows.items():
        groups.setdefault(key.rpartition(".")[0], []).append(row)
    return tuple(row for rows in groups.values() for row in rows)


def with_value(project: Project, plan: Plan, key: str, typed: str) -> Project:
    """Return the project with one entry overridden; empty text restores the proposed value.

    A colliding value is accepted so that two values can be swapped; the next plan reports the collision.

    Raises
    ------
    InputFault
        If there is no such entry, or the value is invalid for it.
    """
    entry = next((one for one in plan.entries if one.key == key), None)
    changes = dict(project.handover)
    if entry is None and (typed.strip() or key not in changes):
        raise InputFault(Text("this design has no entry “{key}”", key=cleaned(key, 80)))
    if entry is not None and typed.strip():
        changes[key] = valid(entry.kind, typed)
    else:
        changes.pop(key, None)
    return project.model_copy(update={"handover": changes})


def write_handover(plan: Plan, folder: Path, language: Language) -> tuple[Path, ...]:
    """Write all files or none and return their paths, runbook first. Files edited by the user are kept.

    Raises
    ------
    InputFault
        If names or addresses conflict, or the folder holds the handover of another offer.
    SaveFault
        If a file cannot be written.
    """
    from wizard.documents.handover.folder import contents
    from wizard.persistence.reproducible import write_reproducible

    if plan.faults:
        raise InputFault(*plan.faults)
    files = {folder / name: content for name, content in contents(plan, language).items()}
    runbook = folder / "runbook.md"
    if runbook.is_file() and not _is_same_offer(runbook.read_bytes(), files[runbook], plan.offer):
        reason = Text(
            "{folder} contains the handover files for another offer. Choose an empty folder.", folder=str(folder)
        )
        raise InputFault(reason)
    write_reproducible(files, None)
    return tuple(files)


def _is_same_offer(old_runbook: bytes, new_runbook: bytes, offer: Offer) -> bool:
    """Compare the subtitles of two runbooks: "Offer NUMBER · customer · title".

    A draft's automatic number depends on its content, so the number is compared only if no customer is named.
    """
    subtitle = [line for line in new_runbook.splitlines() if line][1]
    identity = subtitle[subtitle.index(" · ".encode() if offer.project.customer.name.strip() else b" ") :]
    return any(line.endswith(identity) for line in old_runbook.splitlines())


def remarks(plan: Plan, folder: Path) -> Iterator[Text]:
    """Yield a warning for each unused override and each leftover of an earlier plan, which may hold user edits."""
    for key in plan.unused:
        yield Text("this design has no entry “{key}”", key=cleaned(key, 80))
    for kind, present in (("machines", plan.machines), ("clusters", plan.installations)):
        for path in sorted({*folder.glob(f"{kind}/*")} - {folder / kind / one.name for one in present}):
            yield Text("{path} is left over from an earlier plan; do not hand it over", path=str(path))
