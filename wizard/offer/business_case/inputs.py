"""The named inputs of a business case, with the dates that all its lines share."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from math import ceil
from typing import Any, Final

from wizard.engine.evaluation.runway import runway_end_date
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.offer_terms import RunningCosts
from wizard.model.inputs.project import Hypervisor, Project
from wizard.model.results.current_clusters import current_clusters
from wizard.model.sales.offer import Offer
from wizard.model.sales.running_costs import CostInput
from wizard.model.values.money import ZERO, round_to_whole, to_cents
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.offer.business_case.current_hosts import hosts_of, months_until, months_until_due

_SUBJECT_WORDS: Final = {
    "backup": re.compile("backup|sicherung|veeam|nakivo|commvault", re.IGNORECASE),
    "support": re.compile("support|maintenance|wartung", re.IGNORECASE),
    "energy": re.compile("energ|electricity|strom", re.IGNORECASE),
}
"""A row of the customer's own list with such a word is compared with the offer's cost of that subject."""


def month_date(start: date, month: Decimal | int) -> date:
    """Return a day in a month of the calculation, which starts with month 1."""
    return runway_end_date(start, max(int(month), 1) - 1) or start


def describe_yearly(months: int, per_year: Decimal | int) -> Text:
    """Return the calculation of a yearly amount, such as "4 years at 54,000"."""
    years, rest = divmod(months, MONTHS_PER_YEAR)
    amount = round_to_whole(Decimal(per_year))
    if rest:
        return Text("{n:month|months} at {amount:number} a year", n=months, amount=amount)
    return Text("{n:year|years} at {amount:number}", n=years, amount=amount)


def current_platform(project: Project, costs: RunningCosts) -> Hypervisor | None:
    """Return today's platform. An unknown one counts as VMware if an edition or cores are entered."""
    existing = project.existing
    if existing.runs_proxmox or existing.configuration:
        return "proxmox"
    if existing.hypervisor is None and (costs.vmware_edition or costs.licensed_cores):
        return "vmware"
    return existing.hypervisor


class CaseInputs:
    """Collects the inputs of the lines' formulas by name, and the sentences that explain them."""

    def __init__(
        self, offer: Offer, costs: RunningCosts, defaults: Mapping[str, Any], offered: Mapping[str, CostInput]
    ) -> None:
        self.offer = offer
        self.costs = costs
        self.defaults = defaults
        self.values = dict(offered)
        self.notes: list[Text] = []
        self.exclusions: list[Text] = []
        """What the saving does not include."""
        self.platform = current_platform(offer.project, costs)
        self.clusters = current_clusters(offer.project)
        self.hosts = [host for cluster in self.clusters for host in hosts_of(cluster)]
        self.purchases = [item for item in costs.today if item.once_net > 0]
        """The one-off amounts in the customer's own list, which stand for a refresh."""
        self.has_yearly_rows = any(item.per_year_net for item in costs.today)
        self.set("contract_months", self._months_until(costs.contract_until), defaults["contract_months"])
        self.set("refresh_month", self._months_until(costs.refresh_on), self._estimate_months_until_due())
        self._set_parallel_months()

    def value(self, name: str) -> Decimal | int:
        """Return an input, or 0 if it is not set."""
        return self.values[name].value if name in self.values else 0

    def whole(self, name: str) -> int:
        """Return an input that counts months or cores."""
        return int(self.value(name))

    def rounded(self, name: str) -> int:
        """Return an amount as the table prints it."""
        return round_to_whole(Decimal(self.value(name)))

    def is_listed(self, subject: str) -> bool:
        """Return whether the customer's own list has a yearly amount for backup, support or energy."""
        return any(item.per_year_net and _SUBJECT_WORDS[subject].search(item.name) for item in self.costs.today)

    @property
    def has_backup_cost(self) -> bool:
        """Whether the cost of today's backup is known."""
        return self.costs.backup_net is not None or self.is_listed("backup")

    @property
    def has_support_cost(self) -> bool:
        """Whether the support of today's hosts is entered in its fields."""
        return self.costs.host_support_net is not None or self.costs.kept_support_net is not None

    def set(self, name: str, entered: Decimal | int | None, estimate: Decimal | int | None = None) -> None:
        """Set an input to the entered value, else to the estimate, else mark it as missing."""
        if entered is not None:
            self.values[name] = CostInput(entered)
        elif estimate is not None:
            self.values[name] = CostInput(estimate, "estimated")
        else:
            self.values[name] = CostInput(ZERO, "missing")

    def set_sold(self, name: str, net: Decimal, positions: tuple[str, ...] = ()) -> None:
        """Set an input to a part of the offer's price."""
        self.values[name] = CostInput(to_cents(net), is_sold=True, positions=positions)

    def set_share(self, name: str, part: Decimal | int, whole: Decimal | int) -> None:
        """Set an input to a share between 0 and 1."""
        share = round(Decimal(part) / Decimal(whole), 4) if whole else ZERO
        self.set(name, min(share, Decimal(1)))

    @property
    def early_months(self) -> int:
        """The months of the period that pass before today's hardware is due."""
        return min(self.whole("refresh_month"), self.whole("months"))

    @property
    def contract_end(self) -> date:
        """The entered or assumed end of today's contract."""
        return self.costs.contract_until or month_date(self.offer.date, self.value("contract_months"))

    @property
    def refresh_date(self) -> date:
        """The entered or assumed day on which today's hardware is due."""
        return self.costs.refresh_on or month_date(self.offer.date, self.value("refresh_month"))

    def _months_until(self, day: date | None) -> int | None:
        return None if day is None else months_until(self.offer.date, day)

    def _estimate_months_until_due(self) -> int:
        servers = [
            server.model_copy(update={"count": server.count * cluster.count})
            for cluster in self.clusters
            for server in cluster.servers
        ]
        # A customer's view of the project lacks costs that are not confirmed.
        project = with_answer(self.offer.project, "offer.costs", self.costs)
        months = months_until_due(servers, project, self.offer.date)
        if months and self.costs.refresh_on is None and not self.purchases:
            self.notes.append(self._describe_age(is_stated=all(server.year for server in servers)))
        return months

    def _describe_age(self, *, is_stated: bool) -> Text:
        life = self.whole("life")
        years = [host.year for host in self.hosts if host.year]
        if len(years) < len(self.hosts) or not years:
            text = Text("Hosts are replaced after {n:year|years}; those of unknown age count as {age:year|years} old.")
            return text.filled(n=life, age=self.defaults["host_age_years"])
        text = Text("Hosts are replaced after {n:year|years}; the oldest are from {year}.")
        if not is_stated:
            text = Text("The age of today’s servers is estimated from their model.")
        return text.filled(n=life, year=str(min(years)))

    def _set_parallel_months(self) -> None:
        defaults = self.defaults
        months = defaults["setup_months"] + ceil(self.offer.assessment.demand.guests / defaults["vms_per_month"])
        self.set("parallel_months", self.costs.parallel_months, min(months, defaults["max_parallel_months"]))
