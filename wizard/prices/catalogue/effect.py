"""What other catalogue prices would do to the open offer."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import Final

from wizard.choices.configurator.part_summary import describe_hardware_changes
from wizard.flow.drafts.continuation import ContinuedDraft, size_and_continue
from wizard.flow.drafts.record import has_recorded_hardware, record_design
from wizard.flow.outcome import budget_shortfall
from wizard.flow.sizing import Sizer
from wizard.model.imported.price_list import PriceList
from wizard.model.inputs.shown_design import ProjectFile, ShownDesign
from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import Catalogue
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.design_names import design_headline
from wizard.model.values.exchange import MissingRateFault
from wizard.model.values.text import Text
from wizard.offer.currency import entered_currency, with_entered_currency
from wizard.persistence.catalogues import with_price_levels
from wizard.prices.price_lists.price_list_import import apply_price_list


@dataclass(frozen=True, slots=True)
class ShownOffer:
    """The open project with its result on screen, and the sizer and the day that gave this result."""

    stored: ProjectFile
    assessment: Assessment
    sizer: Sizer
    on: date


@dataclass(frozen=True, slots=True)
class PriceEffect:
    """The statement beside the button that applies new prices."""

    text: Text
    is_warning: bool = False
    new_design: ShownDesign | None = None
    """Set if the text announces other hardware."""
    changes: Text | None = None
    """How that hardware differs."""
    total_before: Text | None = None
    total_after: Text | None = None
    design: Text | None = None
    """The design at the new prices, for a view that shows the totals separately."""


_MAX_NAMED_CHANGES: Final = 6
"""The changes of many sites would push the rows of the list off a laptop's screen."""
_NO_RATE: Final = PriceEffect(Text("With these prices, this offer needs an exchange rate."), True)
_ALREADY_SENT: Final = PriceEffect(Text("This offer has been sent and keeps its prices."))


def price_list_effect(
    catalogue: Catalogue, prices: PriceList, on: date, offer: ShownOffer | None
) -> PriceEffect | None:
    """Return what importing a list would do. Without a markup, the offer would have no total."""
    updated, report = apply_price_list(catalogue, prices, on)
    if report.lacks is not None and not _has_own_margin(offer):
        return None
    return catalogue_effect(updated, offer)


def _has_own_margin(offer: ShownOffer | None) -> bool:
    if offer is None:
        return False
    terms = offer.stored.project.offer
    return terms.markup_percent is not None or terms.margin_percent is not None


def catalogue_effect(catalogue: Catalogue, offer: ShownOffer | None) -> PriceEffect | None:
    """Return what using a catalogue would do to the offer; None unless it has a design before and afterwards."""
    if offer is None or offer.assessment.chosen is None:
        return None
    before = offer.assessment
    shown = record_design(offer.stored.project, before)
    if shown is None:
        return _ALREADY_SENT
    try:
        draft = _continue_with(catalogue, offer)
    except MissingRateFault:
        return _NO_RATE
    after = draft.assessment
    if after.chosen is None:
        return None
    totals = _describe_totals(before, after)
    is_same = has_recorded_hardware(after, shown)
    effect = PriceEffect(
        _with_excess(Text("This offer: {totals}, with the same hardware", totals=totals), after),
        total_before=_describe_total(before, names_currency=before.currency != after.currency),
        total_after=_describe_total(after, names_currency=True),
        design=_with_excess(_describe_design(offer.assessment.chosen, after.chosen, is_same=is_same), after),
    )
    if is_same:
        return effect
    text = _with_excess(Text("This offer: {totals}, with other hardware", totals=totals), after)
    changes = describe_hardware_changes(offer.assessment.chosen, after.chosen)
    if len(changes) > _MAX_NAMED_CHANGES:
        changes[_MAX_NAMED_CHANGES:] = [Text("and {n} more", n=len(changes) - _MAX_NAMED_CHANGES)]
    listed = join_texts(changes, "; ") if changes else None
    return replace(effect, text=text, is_warning=True, new_design=record_design(draft.project, after), changes=listed)


def _describe_total(assessment: Assessment, *, names_currency: bool) -> Text:
    text = Text("{amount:estimate} {currency}") if names_currency else Text("{amount:estimate}")
    return text.filled(amount=assessment.offer_total_net, currency=assessment.currency)


def _describe_design(before: Design, after: Design, *, is_same: bool) -> Text:
    headline = design_headline(after)
    if headline != design_headline(before):
        text = Text("Now {design}", design=headline)
    elif is_same:
        text = Text("Still {design}", design=headline)
    else:
        text = Text("Still {design}, but other parts", design=headline)
    if any(line.price_indicative for line in after.bill):
        return Text("{design}, with some example prices", design=text)
    return text


def _continue_with(catalogue: Catalogue, offer: ShownOffer) -> ContinuedDraft:
    """Size the draft as the window does once the catalogue is in use."""
    sizer = replace(offer.sizer, catalogue=with_price_levels(catalogue).on_sale)
    project, shown = offer.stored
    previous_currency = offer.sizer.catalogue.currency
    if catalogue.currency != previous_currency:
        project = with_entered_currency(project, entered_currency(project) or previous_currency)
        project = sizer.with_converted_amounts(project)
    # Whoever loads prices into the open project wants the design that they lead to.
    return size_and_continue(ProjectFile(project, shown), sizer.size, offer.on).answered(keeps_hardware=False)


def _describe_totals(before: Assessment, after: Assessment) -> Text:
    text = Text("{before:estimate} → {after:estimate} {currency}")
    if before.currency != after.currency:
        text = Text("{before:estimate} {previous} → {after:estimate} {currency}").filled(previous=before.currency)
    return text.filled(before=before.offer_total_net, after=after.offer_total_net, currency=after.currency)


def _with_excess(text: Text, after: Assessment) -> Text:
    excess = budget_shortfall(after)
    if excess is None:
        return text
    return Text("{text} · {excess:estimate} over the budget", text=text, excess=excess)
