"""The result of a self-assessment, as the result page and the PDF both show it."""

from __future__ import annotations

from dataclasses import dataclass, field
from decimal import Decimal
from typing import Literal

from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
from wizard.model.values.money import round_to_digits
from wizard.model.values.text import Text

_PRICE_DIGITS = 3


@dataclass(frozen=True, slots=True)
class PriceEstimate:
    """A net total over the term, compared with the budget."""

    total_net: Decimal
    currency: str
    budget_net: Decimal | None = None

    @property
    def fits(self) -> bool:
        """Whether the budget is enough; true without one."""
        return self.budget_net is None or self.total_net <= self.budget_net

    @property
    def rounded(self) -> Decimal:
        """The total in three significant digits, or in as many as it takes to stay on its side of the budget.

        >>> [int(PriceEstimate(Decimal(net), "EUR", Decimal(40_000)).rounded) for net in (39_333, 39_981, 40_020)]
        [39300, 39980, 40020]
        """
        total = self.total_net
        budget = self.budget_net
        for digits in range(_PRICE_DIGITS, total.adjusted() + 2):
            amount = round_to_digits(total, digits)
            if budget is None or amount.compare(budget) == total.compare(budget):
                return amount
        return total

    @property
    def price(self) -> Text:
        """The rounded total with its currency."""
        if not self.total_net:
            return Text("nothing to buy")
        return Text("about {amount:number} {currency}", amount=self.rounded, currency=self.currency)

    @property
    def budget_note(self) -> Text | None:
        """The verdict in a few words; None without a budget."""
        if self.budget_net is None:
            return None
        text = Text("within your budget") if self.fits else Text("{gap:number} {currency} over your budget")
        return text.filled(gap=self.rounded - self.budget_net, currency=self.currency)

    @property
    def verdict(self) -> Text:
        """Whether the budget is enough, in a sentence."""
        if self.budget_net is None:
            return Text("You have not set a budget.")
        text = Text("Your budget of {budget:number} {currency} is enough.")
        if not self.fits:
            text = Text("Your budget of {budget:number} {currency} is about {gap:number} {currency} short.")
        return text.filled(budget=self.budget_net, gap=self.rounded - self.budget_net, currency=self.currency)


@dataclass(frozen=True, slots=True)
class Machines:
    """Machines with a common purpose; the ``main`` ones are what the offer is about."""

    count: int
    name: Text
    purpose: Text
    main: bool


@dataclass(frozen=True, slots=True)
class FailureOutcome:
    """What happens after a failure, in plain language."""

    kind: Literal["server", "site"]
    event: Text
    consequence: Text


@dataclass(frozen=True, slots=True)
class DesignChoice:
    """A design that the customer can select."""

    key: str
    title: Text
    note: Text | None
    estimate: PriceEstimate
    machines: tuple[Machines, ...]
    failures: tuple[FailureOutcome, ...]
    design: Design | None = field(default=None, compare=False)
    vms: int = 0

    @property
    def machine_list(self) -> Text:
        """What the picture of the design shows, in plain words."""
        return join_texts((join_texts((group.name, group.purpose), ": ") for group in self.machines), "; ")


@dataclass(frozen=True, slots=True)
class Concession:
    """A changed requirement, with the price that follows it."""

    key: str
    text: Text
    estimate: PriceEstimate
    consequence: Text | None = None


@dataclass(frozen=True, slots=True)
class SelfAssessment:
    """The project's design among its alternatives, and what lowers the price if the budget is not enough."""

    selected: DesignChoice
    choices: tuple[DesignChoice, ...]
    """Includes ``selected``."""
    concessions: tuple[Concession, ...] = ()
    budget_effect: Text | None = None
    """How the budget changed the design, or how much of the workload it covers."""
    extras: tuple[Concession, ...] = ()
    """Further protection that no choice has, with the price that follows it."""
    cheapest: PriceEstimate | None = None
    """If the budget is too low: the price of the cheapest design for the same answers."""

    @property
    def verdict(self) -> Text:
        """Whether the budget is enough for the answers, in a sentence."""
        cheapest = self.cheapest
        if cheapest is None or cheapest.budget_net is None:
            return self.selected.estimate.verdict
        text = Text("Your answers need about {gap:number} {currency} more than your budget of {budget:number}.")
        gap = cheapest.rounded - cheapest.budget_net
        return text.filled(gap=gap, budget=cheapest.budget_net, currency=cheapest.currency)

    @property
    def explanation(self) -> Text:
        """The sentences that follow the verdict."""
        selected = self.selected
        sentences = [Text("“{title}”: {price}.", title=selected.title, price=selected.estimate.price)]
        if self.cheapest is not None and self.cheapest.total_net < selected.estimate.total_net:
            text = Text("The cheapest design for them costs {cheapest}, the recommended one {price}.")
            sentences = [text.filled(cheapest=self.cheapest.price, price=selected.estimate.price)]
        sentences += filter(None, (self.budget_effect,))
        if not selected.estimate.fits:
            fitting = (choice for choice in self.choices if choice.estimate.fits)
            sentences += (Text("“{title}” is within your budget.", title=choice.title) for choice in fitting)
            titles = [choice.title for choice in self.choices]
            if self.concessions and self.concessions[0].text not in titles:
                mildest = self.concessions[0]
                text = Text("You give up least with “{title}”, for {price}; see below.")
                sentences.append(text.filled(title=mildest.text, price=mildest.estimate.price))
        return join_texts(sentences, " ")
