"""Findings on the licences of a design: how they are counted, and the conditions that the count depends on."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.licences.cores_to_license import (
    WINDOWS_METHODS,
    WINDOWS_PER_VM,
    WINDOWS_STANDARD,
    Edition,
    LicenceCalculator,
    RequiredCores,
)
from wizard.engine.requirements.context import Context
from wizard.model.labels.names import join_texts
from wizard.model.results.findings import Finding
from wizard.model.results.licence_notes import LICENCE_CAVEAT
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

WINDOWS_RULE = "windows.host_cores"
SQL_RULE = "sql.guest_cores"
LICENCE_FINDING_RULES = (WINDOWS_RULE, SQL_RULE)
"""The rules of the licence findings, which a fleet states once for all sites."""


def check_licences(required: RequiredCores, calculator: LicenceCalculator, context: Context) -> Iterator[Finding]:
    """Yield the count of each edition and its conditions."""
    # Standard is bought twice if the hosts get the vendor's packs, and other clusters license it per VM.
    purchases = {purchase.edition: purchase for purchase in calculator.purchases(required)}
    for edition, purchase in purchases.items():
        name = Text("{edition} with Software Assurance", edition=edition.name)
        # Standard that is licensed per host needs no assurance, even if other clusters license it per VM.
        has_standard_hosts = edition is WINDOWS_STANDARD and edition in required
        is_assured = purchase.assured_packs is not None and not has_standard_hosts
        text = Text(
            "{edition} for the current VMs: {cores}. {caveat}",
            caveat=LICENCE_CAVEAT,
            edition=name if is_assured else edition.name,
            cores=describe_cores(edition, required, calculator),
        )
        yield context.finding(Level.ADVICE, WINDOWS_RULE if edition.software == "windows-server" else SQL_RULE, text)
    if calculator.has_windows:
        yield from _check_windows(required, calculator, context)


def describe_cores(edition: Edition, required: RequiredCores, calculator: LicenceCalculator) -> Text:
    """Return how many cores of an edition are licensed by each method, and how many of them are owned."""
    cores = sum(required.get(edition, ()))
    per_host = 0
    per_vm = 0
    if edition in calculator.sql_vm_editions:
        per_vm = cores
    else:
        per_host = cores
    if edition is WINDOWS_STANDARD:
        per_vm = sum(required.get(WINDOWS_PER_VM, ()))
    counts = []
    if per_host:
        counts.append(Text("{n:core|cores}, licensed per host", n=per_host))
    if per_vm:
        counts.append(Text("{n:core|cores}, licensed per VM", n=per_vm))
    text = join_texts(counts, "; ")
    owned = min(per_host + per_vm, calculator.owned_cores(edition))
    return Text("{cores}, {n} counted as owned", cores=text, n=owned) if owned else text


def _check_windows(required: RequiredCores, calculator: LicenceCalculator, context: Context) -> Iterator[Finding]:
    if WINDOWS_PER_VM in required:
        yield from _check_assurance(required, calculator, context)
    bought = {purchase.edition for purchase in calculator.purchases(required)}
    for edition in WINDOWS_METHODS["per-host"]:
        owned = calculator.owned_cores(edition)
        if owned and edition not in bought:
            text = Text("This licensing does not use the {n:owned core|owned cores} of {edition}.")
            yield context.finding(Level.ADVICE, WINDOWS_RULE, text.filled(n=owned, edition=edition.name))


def _check_assurance(required: RequiredCores, calculator: LicenceCalculator, context: Context) -> Iterator[Finding]:
    text = Text(
        "Licensing per VM holds on any node and for replicas in the same server farm, but only while the licences and "
        "the CALs have Software Assurance. That of the CALs is not included."
    )
    yield context.finding(Level.ADVICE, WINDOWS_RULE, text)
    left = calculator.owned_cores(WINDOWS_STANDARD) - sum(required.get(WINDOWS_STANDARD, ()))
    if left > 0 and context.answers.licences.windows == "cheapest":
        text = Text(
            "The existing Windows Server Standard licences are counted per VM, so their Software Assurance must be "
            "current. Without it, more licences are needed."
        )
        yield context.finding(Level.WARNING, f"{WINDOWS_RULE}/assurance", text)
