"""What a seller's next offers take over from this one: details, terms, the margin and leasing terms."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from pydantic import ValidationError

from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.brand import COMMERCIAL_TERM_KINDS, USUAL_TERMS
from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS, OfferTerms, Particulars, Pricing
from wizard.model.inputs.project import Project

USUAL_MARGIN_SETTING: Final = "usual_margin"
USUAL_LEASING_SETTING: Final = "usual_leasing"
COMPANY_DETAILS: Final = ("vendor", "tax_number", "address", "contact")


def read_usual_margin(setting: str | None) -> Decimal | None:
    """Return the saved margin in percent; None if there is no valid one."""
    try:
        return Pricing.model_validate({"margin_percent": setting or None}).margin_percent
    except ValidationError:
        return None


def with_usual_margin(project: Project, setting: str | None) -> Project:
    """Return a new project with a copy of the saved margin, so that its prices do not depend on the settings."""
    percent = read_usual_margin(setting)
    if percent is None or project.offer.usual_margin_percent is not None:
        return project
    return with_answer(project, "offer.usual_margin_percent", percent)


def leasing_setting(terms: OfferTerms) -> str:
    """Return an offer's leasing factor and term as they are saved; empty unless it has both."""
    if terms.leasing_factor_percent is None or terms.leasing_months is None:
        return ""
    return f"{terms.leasing_factor_percent:f}/{terms.leasing_months}"


def with_usual_leasing(project: Project, setting: str | None) -> Project:
    """Return a new project with the saved leasing terms, if there are valid ones."""
    factor, _, months = (setting or "").partition("/")
    if not months.isdecimal() or project.offer.leasing_factor_percent is not None:
        return project
    try:
        return with_answers(project, {"offer.leasing_factor_percent": factor, "offer.leasing_months": int(months)})
    except ValidationError:
        return project


def lacking_details(details: Particulars) -> set[str]:
    """Return the names of the company details and terms that are not stated."""
    stated = details.over(EMPTY_PARTICULARS)
    names = (*COMPANY_DETAILS, *COMMERCIAL_TERM_KINDS)
    return {name for name in names if getattr(stated, name) == getattr(EMPTY_PARTICULARS, name)}


def details_to_remember(terms: OfferTerms, names: set[str]) -> Particulars:
    """Return the named details of an offer, without the terms of a bid: the buyer has set those."""
    if terms.mode == "tender":
        names = names.difference(USUAL_TERMS)
    return Particulars(**{name: getattr(terms, name) for name in names})
