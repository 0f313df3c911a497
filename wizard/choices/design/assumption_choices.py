"""The seller's answers to an offer's open assumptions. A customer sees their prices only with ``--explore``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from functools import partial
from typing import Final, NamedTuple

from wizard.choices.configurator.keeping import keeping_design
from wizard.engine.licences.cores_to_license import CHOSEN_EDITIONS
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.licence_moves import open_licence_questions
from wizard.model.inputs.project import Project
from wizard.model.labels.field_table import FIELDS
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.sizing_basis import core_basis
from wizard.model.sales.offer import Offer, default_solution
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.scope.conditions import GROWTH_KEY, LOAD_KEY, RETENTION_KEY
from wizard.offer.scope.licence_conditions import LICENCES_KEY
from wizard.offer.scope.services import offer_rules

CONFIRM_ALL: Final = Text("Confirm all")
_NOTABLE_LICENCE_SHARE: Final = Decimal("0.1")
_GROWTH_PATH: Final = "workload.growth_percent_per_year"
_RATIO_PATH: Final = "workload.vcpus_per_core"


class OpenAssumption(NamedTuple):
    """A question whose first answer confirms what the offer assumes."""

    subject: Text
    """The question in a word or two."""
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
    cores = core_basis(offer.assessment, offer.design)
    if LOAD_KEY in keys and cores is not None and cores.default is not None:
        questions.append(_ask_load(offer, cores.default))
    if RETENTION_KEY in keys:
        questions.append(_ask_retention(offer))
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
    """Yield ever more prices, question by question."""
    prices: AnswerPrices = {}
    for assumption in assumptions_to_price(pricer):
        prices = {**prices, **{answer.key: price_answer(assumption, answer, pricer) for answer in assumption.answers}}
        yield prices


def price_answer(assumption: OpenAssumption, answer: Change, pricer: ChangePricer) -> PricedChange:
    """Price an answer. The assumed one keeps the price; where it cannot, it is a choice like the others."""
    if answer is assumption.answers[0]:
        confirmed = _confirmed_at_same_price([answer], pricer.project, pricer)
        if confirmed is not None:
            return pricer.price(Change.to(confirmed, answer.key, answer.title, answer.details))
    return pricer.price(answer)


def confirm_all(pricer: ChangePricer) -> PricedChange:
    """Confirm the open assumptions. This never changes the price: an assumption for which it would stays open."""
    return pricer.price(Change("confirm-all", CONFIRM_ALL, partial(_with_assumptions_confirmed, pricer)))


def _with_assumptions_confirmed(pricer: ChangePricer, project: Project) -> Project:
    assumed = [assumption.answers[0] for assumption in assumptions_to_price(pricer)]
    # One sizing usually shows that all of them keep the price.
    if (confirmed := _confirmed_at_same_price(assumed, project, pricer)) is not None:
        return confirmed
    for answer in assumed:
        project = _confirmed_at_same_price([answer], project, pricer) or project
    return project


def _confirmed_at_same_price(assumed: Sequence[Change], project: Project, pricer: ChangePricer) -> Project | None:
    for answer in assumed:
        project = answer.apply(project)
    if _has_same_price(project, pricer):
        return project
    # A new answer starts a new search, which may find other hardware than the offer has kept so far.
    kept = keeping_design(project, pricer.assessment)
    return kept if _has_same_price(kept, pricer) else None


def _has_same_price(project: Project, pricer: ChangePricer) -> bool:
    priced = pricer.price(Change.to(project, "confirmed", CONFIRM_ALL))
    return keeps_price(priced)


def keeps_price(priced: PricedChange) -> bool:
    """Return whether an answer changes neither the total nor the licences beside it, and adds no blocker."""
    return priced.difference_net == 0 and extra_cost_net(priced) == 0 and not _adds_blocker(priced)


def labelled_answers(assumption: OpenAssumption, prices: AnswerPrices) -> Iterator[tuple[Change, Text]]:
    """Yield each answer with its words and its price."""
    for answer in assumption.answers:
        price = describe_price(prices[answer.key])
        yield answer, Text("{answer} ({price})", answer=answer.details or answer.title, price=price)


def extra_cost_net(priced: PricedChange) -> Decimal | None:
    """Return what an answer adds to the total and to the licences beside it; None if it gives no design."""
    before, after = _designs(priced)
    if before is None or after is None or priced.difference_net is None:
        return None
    return priced.difference_net + _licences_beside_total(after) - _licences_beside_total(before)


def describe_price(priced: PricedChange) -> Text:
    """Return what an answer costs, in a few words."""
    net = extra_cost_net(priced)
    if net is None or priced.assessment is None:
        return Text("no design")
    if _adds_blocker(priced):
        return Text("needs other hardware")
    if not net:
        return Text("same price")
    return Text("{amount:+estimate} {currency}", amount=net, currency=priced.assessment.currency)


def _adds_blocker(priced: PricedChange) -> bool:
    before, after = _designs(priced)
    return before is not None and after is not None and bool(after.blockers) and not before.blockers


def _designs(priced: PricedChange) -> tuple[Design | None, Design | None]:
    """Return the design before an answer and after it."""
    if priced.basis is None or priced.assessment is None:
        return None, None
    return priced.basis.assessment.chosen, priced.assessment.chosen


def _licences_beside_total(design: Design) -> Decimal:
    return design.licences_to_buy_net if design.separate_licences else ZERO


def _licences_at_risk(offer: Offer) -> Decimal | None:
    return next((condition.net for condition in offer.conditions or () if condition.key == LICENCES_KEY), None)


def _answer(key: str, words: Text, answers: AnswerChanges) -> Change:
    first_path = next(iter(answers))
    return Change.of_answers(key, FIELDS[first_path].name, answers, words)


def _ask_licences(offer: Offer) -> Iterator[OpenAssumption]:
    products = open_licence_questions(offer.project)
    if "windows" in products:
        moves = {"licences.windows_moves": "yes"}
        # A chosen edition is licensed per host already, and this answer must not replace it.
        has_edition = offer.project.licences.windows in CHOSEN_EDITIONS
        per_host = {} if has_edition else {"licences.windows": "per-host"}
        methods = [
            _answer("windows-per-vm", Text("Per VM with Software Assurance"), moves | {"licences.windows": "per-vm"}),
            _answer("windows-per-host", Text("Per host"), moves | per_host),
        ]
        licensing = offer.design.windows_licensing
        if licensing is not None and licensing.method != "per-vm":
            methods.reverse()
        buy = _answer("windows-new", Text("Buy new licences"), {"licences.windows_moves": "no"})
        yield OpenAssumption(Text("Windows licences"), Text("How is Windows Server licensed today?"), (*methods, buy))
    if "sql" in products:
        move = _answer("sql-moves", Text("Transfer with Software Assurance"), {"licences.sql_moves": "yes"})
        buy = _answer("sql-new", Text("Buy new licences"), {"licences.sql_moves": "no"})
        yield OpenAssumption(
            Text("SQL Server licences"), Text("Can today’s SQL Server licences be transferred?"), (move, buy)
        )


def _ask_growth(offer: Offer, assumed: Fraction) -> OpenAssumption:
    answers = []
    for percent in dict.fromkeys((assumed, offer_rules(offer)("question.growth_percent"))):
        words = Text("{n:number} % a year", n=percent) if percent else Text("No growth")
        answers.append(_answer(f"growth-{percent}", words, {_GROWTH_PATH: percent}))
    return OpenAssumption(Text("Growth"), Text("How much will the workload grow?"), tuple(answers))


def _ask_load(offer: Offer, assumed: Fraction) -> OpenAssumption:
    answers = []
    for ratio in dict.fromkeys((assumed, offer_rules(offer)("question.vcpus_per_core"))):
        answers.append(
            _answer(f"vcpus-{ratio}", Text("{n:vCPU per core|vCPUs per core}", n=ratio), {_RATIO_PATH: ratio})
        )
    return OpenAssumption(Text("Load"), Text("How busy are the VMs?"), tuple(answers))


def _ask_retention(offer: Offer) -> OpenAssumption:
    rules = offer_rules(offer)
    usual = {"daily": rules.whole("default.keep_daily"), "weekly": rules.whole("default.keep_weekly")}
    monthly = rules.whole("question.keep_monthly")
    answers = (
        _answer("keep-usual", Text("{daily} daily and {weekly} weekly", **usual), {"backup.keep": usual}),
        _answer("keep-longer", Text("Also {n} monthly", n=monthly), {"backup.keep": usual | {"monthly": monthly}}),
    )
    return OpenAssumption(Text("Backup retention"), Text("How many backups are kept?"), answers)
