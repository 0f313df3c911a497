"""What the bidder checks before submitting: the bid's limits, which no figure checks, and what its price lacks."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from wizard.documents.blocks import Paragraph, Table
from wizard.documents.offer.commercial.scope import excluded_items
from wizard.documents.offer.commercial.server_contents import shorter_warranties
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.technical.prerequisites import prerequisite_blocks
from wizard.engine.requirements.defaults import resolve_answers
from wizard.model.inputs.offer_terms import OPTIONAL_TERMS
from wizard.model.inputs.tender import MET_STATUSES, Answer, Requirement
from wizard.model.labels.names import join_texts, name_requirements
from wizard.model.results.backup import RAIDZ_RESTORE
from wizard.model.sales.offer import Offer
from wizard.model.values.judgement import Level
from wizard.model.values.text import Language, Text
from wizard.offer.checks.order_checks import row_name
from wizard.offer.checks.send_checks import describe_binding_examples
from wizard.offer.scope.services import offer_rules
from wizard.tender.answering.feature_statements import matching_features, statement_of
from wizard.tender.answering.items import bid_facts, describe_item_question, is_absent, unproven_work
from wizard.tender.answering.shortfalls import doubtful_figures

_GROWTH = re.compile("growth|wachstum|zuwachs", re.IGNORECASE)
TaskPlace = Literal["support", "backup", "design", "prices"]


class BidTask(NamedTuple):
    """A line of the checklist that blocks nothing."""

    card: Literal["compare", "price", "schedule", "files", "terms", "enclosed"]
    text: Text
    title: Text | None = None
    place: TaskPlace | None = None
    """Where it is changed."""
    row: Requirement | None = None

    @property
    def line(self) -> Text:
        """The task as the checklist's file words it."""
        if self.card == "enclosed":
            return Text("To enclose: {name}", name=self.text)
        if self.card == "schedule":
            return Text("{label}: {text}", label=Text("Price schedule"), text=self.text)
        text = self.text if self.title is None else Text("{label}: {text}", label=self.title, text=self.text)
        return Text("Compare with your answers: {text}", text=text) if self.card == "compare" else text


def limit_tasks(offer: Offer, language: Language) -> Iterator[BidTask]:
    """Yield the response times, the design's limits and deviations, what the buyer provides, and the changes."""
    yield from (BidTask("compare", text, Text("Support"), "support") for text in _response_times(offer))
    limits = dict.fromkeys(offer.design.missed_requirements, "")
    for finding in (*offer.findings, *(acceptance.finding for acceptance in offer.accepted)):
        if finding.role == "limit" or finding.level is Level.WARNING:
            limits[finding.text] = finding.key
    for text, key in limits.items():
        if key.startswith("backup."):
            yield BidTask("compare", text, Text("Backup"), "backup")
        else:
            yield BidTask("compare", text, Text("Design"), "design")
    if provided := " ".join(_provided_by_buyer(offer, language)):
        yield BidTask("compare", Text("“{words}”", words=provided), Text("The buyer provides"))
    if offer.project.offer.payment or offer.project.offer.delivery:
        text = Text("The bid leaves out your delivery time and payment terms. Those of the tender apply.")
        yield BidTask("compare", text, Text("Terms"))
    if any(getattr(offer.project.offer, name) for name in OPTIONAL_TERMS):
        text = Text("The bid leaves out your terms for freight, billing and subscriptions. Those of the tender apply.")
        yield BidTask("compare", text, Text("Terms"))
    for deviation in offer.sized.deviations:
        yield BidTask("compare", deviation.text, Text("Deviation"), "design")
    changes = [*offer.changed_answers]
    changes += (Text("{label}: {text}", label=change.cause, text=change.effect) for change in offer.changes)
    if changes:
        title = Text("Changes since revision {label}", label=offer.changes_since)
        yield BidTask("compare", join_texts(changes, "; "), title)


def answer_tasks(answers: Sequence[Answer]) -> Iterator[BidTask]:
    """Yield each yes that is against a figure or rests on an unmarked item, and the scored rows without a yes."""
    without_yes = defaultdict[Text, list[Requirement]](list)
    for answer in answers:
        row = answer.requirement
        if answer.status in MET_STATUSES and answer.is_explained and (answer.is_missed or answer.falls_short):
            text = Text("In {name}, the bid has “{figure}”.", name=row.name, figure=answer.hint or "")
            yield BidTask("compare", text, Text("You explained a yes"), row=row)
        if answer.status in MET_STATUSES and answer.is_about_other_machine and not answer.falls_short:
            text = Text("Requirement {name} states figures for a device that Rackwright does not compare. Check them.")
            yield BidTask("compare", text.filled(name=row.name), Text("You answered yes"), row=row)
        if answer.status in MET_STATUSES and answer.doubted:
            yield BidTask(
                "compare", describe_item_question(row.name, answer.doubted), Text("You answered yes"), row=row
            )
        if answer.status in MET_STATUSES and (unmarked := unproven_work(answer)):
            text = Text("Your yes to {name} may rest on {items}. Check that, and set “Service” in the item’s Details.")
            items = join_texts([Text("“{words}”", words=fact.value) for fact in unmarked])
            yield BidTask("compare", text.filled(name=row.name, items=items), Text("You answered yes"), row=row)
        if row.klass not in ("evaluated", "unknown"):
            continue
        if answer.status in ("not", "partly"):
            without_yes[Text("You answered no or partly")].append(row)
        elif answer.status is None and "answer" not in answer.kept:
            without_yes[Text("Still open")].append(row)
    for title, rows in without_yes.items():
        text = Text("{rows:title}. A scored row does not exclude the bid.")
        yield BidTask("compare", text.filled(rows=name_requirements([row.name for row in rows])), title, row=rows[0])


def statement_tasks(answers: Sequence[Answer], offer: Offer) -> Iterator[BidTask]:
    """Yield each yes that a statement on its subject puts in doubt, and one line for those that rest on statements."""
    unexplained = [
        answer for answer in answers if answer.own and answer.status in MET_STATUSES and not answer.is_explained
    ]
    proofs = bid_facts(offer) if unexplained else ()
    resting = []
    for answer in unexplained:
        row = answer.requirement
        cited = list(filter(None, map(statement_of, answer.proofs)))
        best = next(map(statement_of, matching_features(row, proofs)), None)
        if any(statement.verdict == "partly" for statement in cited):
            text = Text("Your yes to {name} cites a statement that says “partly”.", name=row.name)
            yield BidTask("compare", text, Text("You answered yes"), row=row)
        elif best is not None and best.verdict != "yes" and best not in cited:
            text = Text("Compare your yes to {name} with this statement: {text}", name=row.name, text=best.text)
            yield BidTask("compare", text, Text("You answered yes"), row=row)
        elif cited:
            resting.append(row)
    if resting:
        text = Text("{rows:title}: check that the cited statement covers all that the row asks for.")
        names = name_requirements([row.name for row in resting])
        yield BidTask("compare", text.filled(rows=names), Text("You answered yes"), row=resting[0])


def amount_tasks(answers: Sequence[Answer]) -> Iterator[BidTask]:
    """Yield each yes to a row with a further amount or an upper limit that the bid's figures may miss."""
    for answer in answers:
        is_own_yes = answer.own and answer.status in MET_STATUSES and answer.link is None
        if not is_own_yes or answer.is_missed or answer.falls_short:  # Those block the bid, or are explained.
            continue
        row = answer.requirement
        if doubtful := doubtful_figures(row.full_text, answer.hinted):
            figures = (Text("{label}: {text}", label=proof.label, text=proof.value) for proof in doubtful)
            text = Text("Requirement {name} states an amount that the bid may not meet. The bid has “{figure}”.")
            text = text.filled(name=row.name, figure=join_texts(figures, "; "))
            yield BidTask("compare", text, Text("You answered yes"), row=row)


def backup_tasks(answers: Sequence[Answer], offer: Offer) -> Iterator[BidTask]:
    """Yield each yes to a retention that was not sized, or to a restore time that rests on the rate of mirrors."""
    backup = offer.design.backup
    if backup is None:
        return
    for answer in answers:
        if answer.status not in MET_STATUSES:
            continue
        row = answer.requirement
        subjects = {proof.subject for proof in (*answer.proofs, *answer.hinted)}
        if subjects & {"kept", "oldest"} and not offer.assessment.demand.guests:
            text = Text(
                "Requirement {name} asks for a retention, but the bid has no VMs to size it for. Check that the "
                "backup capacity is enough for the buyer’s data."
            )
            yield BidTask("compare", text.filled(name=row.name), Text("Backup"), row=row)
        if subjects & {"restore one", "restore all"} and backup.has_raidz_hard_disks:
            text = Text("Requirement {name} asks for a restore time. {caveat}", name=row.name, caveat=RAIDZ_RESTORE)
            yield BidTask("compare", text, Text("Backup"), row=row)


def growth_tasks(answers: Sequence[Answer], offer: Offer) -> Iterator[BidTask]:
    """Yield each yes to a row on growth, if the bid says that it plans none."""
    answered = (answer.requirement for answer in answers if answer.own and answer.status in MET_STATUSES)
    rows = [row for row in answered if _GROWTH.search(row.full_text)]
    if not rows or not offer.project.workload.groups or resolve_answers(offer.project, offer_rules(offer)).grows:
        return
    for row in rows:
        text = Text("Requirement {name} speaks of growth, but the bid plans none. Enter it under Workload.")
        yield BidTask("compare", text.filled(name=row.name), Text("You answered yes"), row=row)


def price_tasks(offer: Offer, language: Language) -> Iterator[BidTask]:
    """Yield what other offers print and a bid does not, because a buyer could read it as a reservation."""
    source = offer_source(offer, language)
    for item in excluded_items(source):
        yield BidTask("price", item, Text("Not included"), "prices")
    work = [fact for fact in bid_facts(offer) if fact.subject in ("installation", "migration")]
    if source.facts.has_unnamed_work:  # The exclusions then name neither.
        is_needed = {"installation": True, "migration": bool(offer.assessment.demand.guests)}
        absent = (fact for fact in work if is_absent(fact) and is_needed[fact.subject])
        yield from (BidTask("price", fact.label, Text("Not included"), "prices") for fact in absent)
    for line in offer.lines:
        for row in shorter_warranties(line, offer):
            text = Text("{item}: your supplier quotes “{stated}”. Check that your price covers the promised warranty.")
            yield BidTask("price", text.filled(item=row_name(line), stated=row), Text("Warranty"), "prices")
    for text in describe_binding_examples(offer):
        yield BidTask("price", text, Text("Example prices"), "prices")


def _provided_by_buyer(offer: Offer, language: Language) -> Iterator[str]:
    for block in prerequisite_blocks(offer_source(offer, language)):
        if isinstance(block, Paragraph):
            yield block.text
        elif isinstance(block, Table):
            for row in block.rows:
                label, *needs = row.cells
                yield f"{label}: {'; '.join(map(str, needs)).removesuffix('.')}."


def _response_times(offer: Offer) -> Iterator[Text]:
    items = defaultdict[Text, list[Text]](list)
    for line in offer.lines:
        if line.counted and line.article.response and line.article.promise is not None:
            items[line.article.promise].append(line.text)
    for promise, names in items.items():
        if len(items) == 1:
            yield promise
        else:
            yield Text("{promise} ({items}).", promise=promise, items=join_texts(dict.fromkeys(names), "; "))
