"""The licences of an evaluated design: their recorded calculations, bill items and findings."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from wizard.engine.bill_item import BillItem
from wizard.engine.cluster import ResolvedCluster
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import BoundFormula
from wizard.engine.demand.ledger import Ledger
from wizard.engine.licences.calculator import (
    EDITIONS,
    WINDOWS_STANDARD,
    ClusterCores,
    Edition,
    Hosts,
    LicenceCalculator,
    RequiredCores,
)
from wizard.model.assessment import Finding, Level, SiteDesign
from wizard.model.calculation import Calculation, with_site_prefix
from wizard.model.catalogue import Part, Price
from wizard.model.commercial import LICENCE_HEADING
from wizard.model.licence_notes import LICENCE_CAVEAT
from wizard.model.promised import LICENCE_COST_PATH
from wizard.model.text import Text

WINDOWS_RULE, SQL_RULE, PRICE_RULE = "windows.host_cores", "sql.guest_cores", "licence.assurance_share"
LICENCE_FINDING_RULES = (WINDOWS_RULE, SQL_RULE, PRICE_RULE)
"""The rules of the licence findings, which a fleet states once for all sites."""
_PACKS_KEY = "licences.packs"


def _cores_key(edition: Edition) -> str:
    return f"licences.cores.{edition.key}"


def is_purchase_calculation(calculation: Calculation) -> bool:
    """Return whether a calculation gives the licences to buy or their cost, which a fleet has only for all sites."""
    return calculation.key.startswith((_PACKS_KEY, LICENCE_COST_PATH))


def _record_cores(edition: Edition, amounts: Sequence[BoundFormula], ledger: Ledger) -> int:
    key, title = _cores_key(edition), Text("Cores to license for {edition}", edition=edition.name)
    if len(amounts) == 1:
        total: int = ledger.record_amount(key, title, amounts[0], "cores")
        return total
    cores = [ledger.record_amount(f"{key}.{n}", title, amount, "cores") for n, amount in enumerate(amounts, start=1)]
    return ledger.record_figure(key, title, "sum(groups)", "cores", {"groups": (cores, "cores")})


def record_host_licences(cluster: ResolvedCluster, context: Context, ledger: Ledger) -> None:
    """Record the cores that a cluster needs of each edition that can be licensed per host."""
    if not context.demand.licensed:
        return
    calculator, survivors = LicenceCalculator(context), cluster.shape.survivors
    for edition in calculator.host_editions:
        amounts = [calculator.host_formula(edition, Hosts.of(group), survivors) for group, _ in cluster.kinds]
        _record_cores(edition, amounts, ledger)


def _recorded_cores(calculations: Iterable[Calculation], editions: Iterable[Edition]) -> ClusterCores:
    by_key = {_cores_key(edition): edition for edition in editions}
    return {by_key[calculation.key]: calculation.figure for calculation in calculations if calculation.key in by_key}


def plan_licences(
    sites: Sequence[SiteDesign], context: Context, ledger: Ledger
) -> tuple[list[BillItem], tuple[Finding, ...]]:
    """Return the licences to buy, and the findings that explain them.

    Parameters
    ----------
    sites
        The sites of a fleet. If there are none, the ledger has the cluster's :func:`record_host_licences`.
    context
        The project's answers and demand, and the rules with the prices.
    ledger
        Records the calculations.
    """
    if not context.demand.licensed:
        return [], ()
    calculator = LicenceCalculator(context)
    clusters: list[ClusterCores] = [
        {
            edition: with_site_prefix(cores, number)
            for edition, cores in _recorded_cores(site.design.calculations, calculator.host_editions).items()
        }
        for number, site in enumerate(sites, start=1)
        for _ in range(site.count)
    ] or [_recorded_cores(ledger.calculations, calculator.host_editions)]
    required = calculator.required_cores(clusters)
    for edition in calculator.vm_editions:
        required[edition] = [_record_cores(edition, calculator.vm_formulas(edition), ledger)]
    required = {edition: required[edition] for edition in EDITIONS if required.get(edition)}
    items = [
        item for edition, cores in required.items() for item in _items(edition, cores, calculator, context, ledger)
    ]
    findings = (
        *(_describe_edition(edition, sum(cores), calculator, context) for edition, cores in required.items()),
        *_check_per_vm_saving(required, calculator, context),
        *_check_price_currency(required, context),
    )
    return items, findings


def _items(
    edition: Edition, cores: Sequence[int], calculator: LicenceCalculator, context: Context, ledger: Ledger
) -> Iterator[BillItem]:
    """Yield the packs of an edition and, if it needs that, their Software Assurance."""
    title = Text("Licence packs to buy for {edition}", edition=edition.name)
    packs = ledger.record_amount(f"{_PACKS_KEY}.{edition.key}", title, calculator.packs_formula(edition, cores), "")
    rule, pack_cores = context.rules[edition.price_rule], context.rules.whole(edition.pack_rule)
    is_default = rule.changed_from is None

    def part(suffix: str, net: Decimal) -> Part:
        price = Price(
            net=net,
            source=rule.source if is_default else "",
            date=context.on,
            valid_until=date.max,
            confidence="C" if is_default else "A",
            indicative=is_default,
        )
        return Part(id=edition.key.replace("_", "-") + suffix, vendor="Microsoft", name=edition.name, price=price)

    once, yearly = calculator.pack_prices(edition)
    text = Text("{edition}, licence for {n:core|cores}", edition=edition.name, n=pack_cores)
    yield BillItem(LICENCE_HEADING, part("", once), packs, _describe_cores(edition, sum(cores), calculator), text=text)
    if calculator.needs_assurance(edition):
        text = Text("{edition}, Software Assurance for {n:core|cores}", edition=edition.name, n=pack_cores)
        purpose = Text("Lets the licences move with the VMs")
        yield BillItem(LICENCE_HEADING, part("-assurance", yearly), packs, purpose, "year", text=text)


def _describe_cores(edition: Edition, cores: int, calculator: LicenceCalculator) -> Text:
    text = Text("{n:core|cores}, licensed per host", n=cores)
    if edition in calculator.vm_editions:
        text = Text("{n:core|cores}, licensed per VM", n=cores)
    owned = min(cores, calculator.owned_cores(edition))
    return Text("{cores}, {n} already owned", cores=text, n=owned) if owned else text


def _describe_edition(edition: Edition, cores: int, calculator: LicenceCalculator, context: Context) -> Finding:
    text = Text(
        "{edition} for the current VMs: {cores}. {caveat}",
        caveat=LICENCE_CAVEAT,
        edition=Text("{edition} with Software Assurance", edition=edition.name)
        if calculator.needs_assurance(edition)
        else edition.name,
        cores=_describe_cores(edition, cores, calculator),
    )
    return context.finding(Level.ADVICE, WINDOWS_RULE if edition.software == "windows-server" else SQL_RULE, text)


def _check_per_vm_saving(required: RequiredCores, calculator: LicenceCalculator, context: Context) -> Iterator[Finding]:
    if WINDOWS_STANDARD not in calculator.host_editions:
        return
    terms = context.answers.licences.model_copy(update={"windows": "per-vm"})
    per_vm = LicenceCalculator(replace(context, answers=replace(context.answers, licences=terms)))
    cores = [amount.value(context.rules) for amount in per_vm.vm_formulas(WINDOWS_STANDARD)]
    per_host = {edition: amounts for edition, amounts in required.items() if edition.software == "windows-server"}
    if per_vm.cents({WINDOWS_STANDARD: cores}) < calculator.cents(per_host):
        text = Text("Windows Server would cost less per VM; that needs Software Assurance, also for the CALs.")
        yield context.finding(Level.ADVICE, WINDOWS_RULE, text)


def _check_price_currency(editions: Iterable[Edition], context: Context) -> Iterator[Finding]:
    currency, prices = context.catalogue.currency, (context.rules[edition.price_rule] for edition in editions)
    if foreign := [rule for rule in prices if rule.changed_from is None and rule.unit != currency]:
        text = Text(
            "The default licence prices are in {default} and were not converted. Enter prices in {currency} for the "
            "rules {rules}.",
            default=foreign[0].unit,
            currency=currency,
            rules=", ".join(rule.id for rule in foreign),
        )
        yield context.seller_warning(PRICE_RULE, text)
