"""The seller's answers to an offer's open assumptions. A customer sees their prices only with ``--explore``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.choices.current_setup.switches import USUAL_PORTS, SwitchPorts
from wizard.flow.offers import make_offer
from wizard.flow.outcome import count_new_switches
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.licence_moves import open_licence_questions
from wizard.model.labels.field_table import FIELDS
from wizard.model.parts.port_types import TWO_CONNECTOR_GBPS
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.sales.offer import Offer, default_solution
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.scope.conditions import GROWTH_KEY, LOAD_KEY, NETWORK_KEY, RETENTION_KEY
from wizard.offer.scope.licence_conditions import LICENCES_KEY
from wizard.offer.scope.services import offer_rules

_NEW_SWITCHES_KEY: Final = "new-switches"
_NOTABLE_LICENCE_SHARE: Final = Decimal("0.1")
_GROWTH_PATH: Final = "workload.growth_percent_per_year"
_RATIO_PATH: Final = "workload.vcpus_per_core"


class OpenAssumption(NamedTuple):
    """A question whose first answer confirms what the offer assumes."""

    question: Text
    answers: tuple[Change, ...]
    """The ``details`` of each are the answer's words, and its ``title`` names the undo step."""


AnswerPrices = Mapping[str, PricedChange]


def open_assumptions(offer: Offer) -> list[OpenAssumption]:
    """Return a question for each condition of an offer that an answer ends. This needs no sizing."""
    keys = {condition.key for condition in offer.conditions or ()}
    assumed = {assumption.key: assumption.value for assumption in offer.assessment.assumptions}
    questions: list[OpenAssumption] = []
    if _licences_at_risk(offer) is not None:
        questions += _ask_licences(offer)
    if GROWTH_KEY in keys:
        questions.append(_ask_growth(offer, Fraction(assumed[_GROWTH_PATH])))
    if LOAD_KEY in keys and _RATIO_PATH in assumed:
        questions.append(_ask_load(offer, Fraction(assumed[_RATIO_PATH])))
    if RETENTION_KEY in keys:
        questions.append(_ask_retention(offer))
    if NETWORK_KEY in keys:
        questions.append(_ask_ports(offer))
    return questions


def has_notable_licence_risk(offer: Offer) -> bool:
    """Return whether the licences that are only assumed to move exceed a tenth of the total."""
    at_risk = _licences_at_risk(offer)
    return at_risk is not None and at_risk > _NOTABLE_LICENCE_SHARE * offer.total_net


def assumptions_to_price(pricer: ChangePricer) -> list[OpenAssumption]:
    """Return the questions of the offer for a pricer's project; none if it has no offer with assumptions."""
    if default_solution(pricer.assessment) is None or pricer.project.offer.mode == "tender":
        return []
    offer = make_offer(pricer.project, pricer.assessment, on=pricer.on, view="internal", size=pricer.size)
    return open_assumptions(offer)


def price_answers(pricer: ChangePricer) -> Iterator[AnswerPrices]:
    """Yield ever more prices, question by question. Even a confirmation can change the design, so it is priced too."""
    prices: AnswerPrices = {}
    for assumption in assumptions_to_price(pricer):
        prices = {**prices, **{answer.key: pricer.price(answer) for answer in assumption.answers}}
        yield prices


def labelled_answers(assumption: OpenAssumption, prices: AnswerPrices) -> Iterator[tuple[Change, Text]]:
    """Yield each answer with its words, and with its price once that is known."""
    for answer in assumption.answers:
        words = answer.details or answer.title
        priced = prices.get(answer.key)
        if priced is None:
            yield answer, words
        elif not _is_ignored(priced):
            yield answer, Text("{answer} ({price})", answer=words, price=_describe_price(priced))


def extra_cost_net(priced: PricedChange) -> Decimal | None:
    """Return what an answer adds to the total and to the licences beside it; None if it gives no design."""
    before, after = _designs(priced)
    if before is None or after is None or priced.difference_net is None:
        return None
    return priced.difference_net + _licences_beside_total(after) - _licences_beside_total(before)


def _describe_price(priced: PricedChange) -> Text:
    before, after = _designs(priced)
    net = extra_cost_net(priced)
    if net is None or priced.assessment is None or before is None or after is None:
        return Text("no design")
    if after.blockers and not before.blockers:
        return Text("needs other hardware")
    if not net:
        return Text("same price")
    return Text("{amount:+estimate} {currency}", amount=net, currency=priced.assessment.currency)


def _designs(priced: PricedChange) -> tuple[Design | None, Design | None]:
    """Return the design before an answer and after it."""
    if priced.basis is None or priced.assessment is None:
        return None, None
    return priced.basis.assessment.chosen, priced.assessment.chosen


def _licences_beside_total(design: Design) -> Decimal:
    return design.licences_to_buy_net if design.separate_licences else ZERO


def _is_ignored(priced: PricedChange) -> bool:
    """Return whether new switches are asked for, but fixed or sent hardware gets none."""
    before, after = _designs(priced)
    if priced.key != _NEW_SWITCHES_KEY or before is None or after is None:
        return False
    return after.configuration == before.configuration or not count_new_switches(after)


def _licences_at_risk(offer: Offer) -> Decimal | None:
    return next((condition.net for condition in offer.conditions or () if condition.key == LICENCES_KEY), None)


def _answer(key: str, words: Text, answers: AnswerChanges) -> Change:
    first_path = next(iter(answers))
    return Change.of_answers(key, FIELDS[first_path].name, answers, words)


def _ask_licences(offer: Offer) -> Iterator[OpenAssumption]:
    products = open_licence_questions(offer.project)
    if "windows" in products:
        moves = {"licences.windows_moves": "yes"}
        methods = [
            _answer("windows-per-vm", Text("Per VM with Software Assurance"), moves | {"licences.windows": "per-vm"}),
            _answer("windows-per-host", Text("Per host"), moves | {"licences.windows": "per-host"}),
        ]
        licensing = offer.design.windows_licensing
        if licensing is not None and licensing.method != "per-vm":
            methods.reverse()
        buy = _answer("windows-new", Text("Buy new licences"), {"licences.windows_moves": "no"})
        yield OpenAssumption(Text("How is Windows Server licensed today?"), (*methods, buy))
    if "sql" in products:
        move = _answer("sql-moves", Text("Yes, with Software Assurance"), {"licences.sql_moves": "yes"})
        buy = _answer("sql-new", Text("Buy new licences"), {"licences.sql_moves": "no"})
        yield OpenAssumption(Text("Can today’s SQL Server licences be transferred?"), (move, buy))


def _ask_growth(offer: Offer, assumed: Fraction) -> OpenAssumption:
    answers = []
    for percent in dict.fromkeys((assumed, offer_rules(offer)("question.growth_percent"))):
        words = Text("{n:number} % a year", n=percent) if percent else Text("No growth")
        answers.append(_answer(f"growth-{percent}", words, {_GROWTH_PATH: percent}))
    return OpenAssumption(Text("How much will the workload grow?"), tuple(answers))


def _ask_load(offer: Offer, assumed: Fraction) -> OpenAssumption:
    answers = []
    for ratio in dict.fromkeys((assumed, offer_rules(offer)("question.vcpus_per_core"))):
        answers.append(
            _answer(f"vcpus-{ratio}", Text("{n:vCPU per core|vCPUs per core}", n=ratio), {_RATIO_PATH: ratio})
        )
    return OpenAssumption(Text("How busy are the VMs?"), tuple(answers))


def _ask_retention(offer: Offer) -> OpenAssumption:
    rules = offer_rules(offer)
    usual = {"daily": rules.whole("default.keep_daily"), "weekly": rules.whole("default.keep_weekly")}
    monthly = rules.whole("question.keep_monthly")
    answers = (
        _answer("keep-usual", Text("{daily} daily and {weekly} weekly", **usual), {"backup.keep": usual}),
        _answer("keep-longer", Text("Also {n} monthly", n=monthly), {"backup.keep": usual | {"monthly": monthly}}),
    )
    return OpenAssumption(Text("How many backups are kept?"), answers)


def _ask_ports(offer: Offer) -> OpenAssumption:
    answers = [
        replace(ports.as_change(), key=f"ports-{ports.gbps}-{ports.connector or 'any'}", details=ports.label)
        for ports in _possible_ports(offer)
    ]
    # Reused servers stay on the customer's switches, whatever this preference says.
    if not (offer.project.preferences.new_switches or offer.design.configuration.has_owned_nodes):
        answers.append(_answer(_NEW_SWITCHES_KEY, Text("Buy new switches"), {"preferences.new_switches": True}))
    return OpenAssumption(Text("Which ports do the existing switches have?"), tuple(answers))


def _possible_ports(offer: Offer) -> list[SwitchPorts]:
    """Return the assumed ports, then the others that agree with what the project says already."""
    stated = SwitchPorts.of(offer.project)
    needed = [ports for location in offer.design.locations for ports in location.switch_ports]
    connectors = {ports.connector for ports in needed if ports.gbps == TWO_CONNECTOR_GBPS}
    assumed = stated._replace(gbps=stated.gbps or max(ports.gbps for ports in needed))
    if connectors and stated.connector is None:
        assumed = assumed._replace(connector="RJ45" if connectors == {"RJ45"} else "SFP+")
    if stated.gbps is not None:
        others = [stated._replace(connector="SFP+"), stated._replace(connector="RJ45")]
    else:
        # The assumed speed without its connector would be the same answer again.
        others = [ports for ports in USUAL_PORTS if ports not in (SwitchPorts(None), SwitchPorts(assumed.gbps))]
    return list(dict.fromkeys((assumed, *others)))
