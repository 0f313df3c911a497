"""What a bid has of the items that buyers ask for, such as switches or training, and the rows that it fails."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import Final

from wizard.documents.proofs.collect import collect_proofs
from wizard.documents.proofs.delivery import shortest_ups_runtime
from wizard.model.inputs.offer_terms import KEPT_HEADING, LICENCE_HEADING, ROUNDING_ID, WORK_HEADINGS
from wizard.model.inputs.tender import OWN_ITEM_SUBJECT, Amount, Answer, Proof, Requirement
from wizard.model.labels.names import abbreviate_names, join_texts, join_with_and
from wizard.model.parts.catalogue import Switch, TapeDrive
from wizard.model.parts.ups import UPS_HEADING
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_MINUTE
from wizard.tender.answering.condition_checks import proves_condition
from wizard.tender.answering.feature_statements import checked_statements
from wizard.tender.parsing.conditions import RequirementCondition
from wizard.tender.parsing.items import SERVICE_ITEMS, BidItem, named_service_when_sent, requested_items

ITEM_LABELS: Final[Mapping[str, Text]] = {
    "switches": Text("Switches"),
    "ups": Text("UPS"),
    "offsite copy": Text("Off-site backup"),
    "tape device": Text("Tape device"),
    "installation": Text("Installation"),
    "migration": Text("VM migration"),
    "training": Text("Training"),
    "licences": Text("Microsoft licences"),
}
_ABSENT: Final = "absent"
_UNMARKED: Final = "unmarked"


def bid_facts(offer: Offer) -> tuple[Proof, ...]:
    """Return the design's figures, a fact for each of ``ITEM_LABELS``, the bidder's items and the statements."""
    proofs = collect_proofs(offer)
    if not proofs:
        return ()
    lines = [line for line in offer.lines if line.counted and line.quantity and line.group != KEPT_HEADING]
    found = {fact.subject: fact for fact in _item_facts(offer, lines)}
    items = (found.get(item) or _fact(item, Text("not included"), kinds=(_ABSENT,)) for item in ITEM_LABELS)
    own = (_own_item_fact(line, offer) for line in lines if line.own and line.key != ROUNDING_ID)
    return (*proofs, *items, *own, *checked_statements(offer))


def _fact(item: str, value: Text, amount: Amount | None = None, kinds: Iterable[str] = ()) -> Proof:
    """Return a fact without a chapter: the list of items shows it, and the technical specifications do not."""
    return Proof(item, "", ITEM_LABELS[item], value, amount, kinds=frozenset(kinds), key=f"item/{item}")


def _line_fact(item: str, lines: Sequence[OfferLine], amount: Amount | None = None, kinds: Iterable[str] = ()) -> Proof:
    """Return the fact on an item that the bid has. Its label tells the buyer where it stands."""
    positions = [line.position for line in lines if line.position]
    fact = _fact(item, _describe_lines(lines), amount, kinds)
    if not positions:
        return fact
    text = Text("Item {position}") if len(positions) == 1 else Text("Items {position}")
    return replace(fact, label=text.filled(position=abbreviate_names(positions)))


def _own_item_fact(line: OfferLine, offer: Offer) -> Proof:
    label = Text("Item {position}", position=line.position)
    kinds = frozenset({_UNMARKED} if line in offer.unmarked_work else ())
    return Proof(OWN_ITEM_SUBJECT, "", label, _describe_lines([line]), kinds=kinds, key=own_item_key(line))


def unmarked_items(condition: RequirementCondition, facts: Sequence[Proof]) -> tuple[Proof, ...]:
    """Return the bidder's items that may be the service that a condition asks for. Only the bidder knows."""
    if condition.subject not in SERVICE_ITEMS:
        return ()
    return tuple(fact for fact in facts if _UNMARKED in fact.kinds)


def own_item_key(line: OfferLine) -> str:
    """Return the key of the fact for one of the bidder's own items."""
    return f"{OWN_ITEM_SUBJECT}/{line.key}"


def _describe_lines(lines: Sequence[OfferLine]) -> Text:
    quantities: dict[tuple[Text, str], Fraction] = {}
    for line in lines:
        quantities[line.text, line.unit] = quantities.get((line.text, line.unit), Fraction(0)) + Fraction(line.quantity)
    texts = []
    for (name, unit), quantity in quantities.items():
        text = Text("{name} ({n:day|days})") if unit == "day" else Text("{n:number} × {name}")
        texts.append(name if unit == "lump" else text.filled(n=quantity, name=name))
    return join_texts(texts, "; ")


def _item_facts(offer: Offer, lines: Sequence[OfferLine]) -> Iterator[Proof]:
    yield from _device_facts(offer, lines)
    copies = offer.design.copy_rule
    if copies is not None and copies.offsite and offer.design.includes_backup:
        yield _fact("offsite copy", Text("included"))
    for service in SERVICE_ITEMS:
        if work := [line for line in lines if _is_service(line, service, offer)]:
            days = Amount("count", sum(Fraction(line.quantity) for line in work))
            yield _line_fact(service, work, days if all(line.unit == "day" for line in work) else None)
    if licences := [line for line in lines if line.group == LICENCE_HEADING]:
        kinds = set()
        for line in licences:
            words = line.part.split("-")  # The id of a licence begins with its product and its edition.
            kinds |= {words[0], "-".join(words[:2])}
        yield _line_fact("licences", licences, kinds=kinds)


def _is_service(line: OfferLine, service: BidItem, offer: Offer) -> bool:
    if not offer.is_sent_without_marks:
        return line.includes(service)
    if not line.own or line.group not in WORK_HEADINGS:
        return False
    return line.key.removeprefix("service.") == service or named_service_when_sent(str(line.text), service)


def _device_facts(offer: Offer, lines: Sequence[OfferLine]) -> Iterator[Proof]:
    parts = offer.design.configuration.parts()
    switches = [(line, part) for line in lines if isinstance(part := parts.get(line.part), Switch)]
    if switches:
        count = Amount("count", sum(int(line.quantity) for line, _ in switches))
        speed = max((part.main_ports.gbps for _, part in switches if part.main_ports), default=None)
        yield replace(_line_fact("switches", [line for line, _ in switches], count), speed=speed)
    tapes = [(line, part) for line in lines if isinstance(part := parts.get(line.part), TapeDrive)]
    if tapes:
        kinds = ("library",) if any(part.slots > 1 for _, part in tapes) else ()
        yield _line_fact("tape device", [line for line, _ in tapes], kinds=kinds)
    minutes = shortest_ups_runtime(offer)
    if minutes is not None:
        units = [line for line in lines if line.group == UPS_HEADING]
        fact = _line_fact("ups", units, Amount("seconds", minutes * SECONDS_PER_MINUTE))
        text = Text("{units}, for an estimated {n:minute|minutes} at the typical load", units=fact.value, n=minutes)
        yield replace(fact, value=text)


def is_absent(fact: Proof) -> bool:
    """Return whether a fact says that the bid has nothing of an item."""
    return _ABSENT in fact.kinds


def item_fact(condition: RequirementCondition, facts: Sequence[Proof]) -> Proof | None:
    """Return the fact on a condition's item; None if the bid proves nothing."""
    return next((fact for fact in facts if fact.subject == condition.subject), None)


def meets_request(fact: Proof, condition: RequirementCondition) -> bool:
    """Return whether the bid has an item, and as much as the row asks for. A lump sum has no days to compare."""
    if fact.amount is None:
        condition = replace(condition, amount=None)
    return not is_absent(fact) and proves_condition(fact, condition)


def unproven_work(answer: Answer) -> tuple[Proof, ...]:
    """Return the unmarked services that an answer may rest on, including those that the bidder has cited."""
    if answer.unmarked:
        return answer.unmarked
    conditions = requested_items(answer.requirement)
    return tuple(dict.fromkeys(fact for condition in conditions for fact in unmarked_items(condition, answer.proofs)))


def asked_items(requirement: Requirement, asks_item: bool | None) -> tuple[RequirementCondition, ...]:
    """Return a row's items, after the bidder's decision on whether it asks for them."""
    conditions = requested_items(requirement)
    if asks_item is None:
        return conditions
    return tuple(replace(condition, is_certain=True) for condition in conditions) if asks_item else ()


def describe_item_question(name: str, doubted: Sequence[Proof]) -> Text:
    """Return the question whether a row asks for what the bid lacks."""
    return Text(
        "Does requirement {name} ask you to supply this? {facts}.",
        name=name,
        facts=join_with_and([Text("{name}: {value}", name=fact.label, value=fact.value) for fact in doubted]),
    )
