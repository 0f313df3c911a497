"""Offers of one part, for the rules about sending."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

from tests.support.documents import sample
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project
from wizard.model.parts.article import Article
from wizard.model.sales.offer import Offer, OfferView
from wizard.offer.items import position_edits

D = Decimal
EXAMPLE_TERMS_WARNING = "These terms are an example. Replace them by your own before you send anything."


def single_part_assessment(**price: object) -> object:
    """Return an assessment with a single bill line that has the given price fields."""
    design = sample.design(2)
    line = replace(
        design.bill[0],
        quantity=10,
        price_valid_until=date(2027, 12, 31),
        price_indicative=False,
        article=Article("EX-1"),
        price_estimated=False,
        price_confidence="A",
        **price,
    )
    return replace(sample.assessment(replace(design, bill=(line,))), catalogue_indicative=False)


SELLING_PRICE_ASSESSMENT = single_part_assessment(unit_net=D(120), net=D(1200), list_net=D(120), purchase_net=D(100))
AT_COST_ASSESSMENT = single_part_assessment(unit_net=D(100), net=D(1000), purchase_net=D(100), at_cost=True)


def binding_project_with(**terms: object) -> Project:
    return position_edits.change_terms(sample.project(), **{"vendor": "Beispiel GmbH", "mode": "binding", **terms})


def build_single_part_offer(
    project: Project, assessment: object = SELLING_PRICE_ASSESSMENT, view: OfferView = "internal", **options: object
) -> Offer:
    return make_offer(project, assessment, on=sample.DAY, view=view, **options)  # type: ignore[arg-type]
