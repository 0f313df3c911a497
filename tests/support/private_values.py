"""Who may see which private value of a project, and a deal that has a marked value in each of those fields."""

import re
from decimal import Decimal
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple, get_args

from pydantic import BaseModel

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.offers.secrets import amount_spellings, extract_all_texts
from tests.support.paths import ROOT
from tests.support.prices.article_lists import catalogue_with, write_list
from wizard.choices.results.options import keep_option
from wizard.flow.sizing import Sizer
from wizard.inventory.regrouping import with_choices, with_vms_changed
from wizard.model.inputs.offer_terms import GroupTerms, SizedEdit
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import VmRule
from wizard.model.parts.catalogue import Price, SavedArticle
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_group, change_position
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.project_changes import change_project
from wizard.persistence.projects import read_project
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.catalogue.saved_articles import with_articles
from wizard.prices.price_lists.price_list_import import with_prices
from wizard.prices.search.hits import find_hits
from wizard.prices.search.picking import pick_hit

SELLER = "the seller's internal costing"
CUSTOMER = "the customer's documents"
EMBEDDED = "the project inside a PDF, which travels wherever that is forwarded"
REPORT = "the self-assessment, which its author hands to a partner"
BUYER = "a bid"
SUPPLIER = "the request for a quote"
ORDER = "an order, which has its own supplier's name and costs"
INSTALLER = "the handover"
COPY = "the pseudonymised project, which must give the same design"

COST = Decimal("611.83")
MARGIN = Decimal("17.31")
BUDGET = Decimal(187_654)
EARLIER_BUDGET = Decimal(176_543)
FALLBACK_PRICE = Decimal("14731.29")
FALLBACK_DISCOUNT = Decimal("41.77")


class PrivateValue(NamedTuple):
    marks: set[str]
    readers: set[str]
    fields: str


def _whole_spellings(amount):
    return {f"{amount}", f"{amount:,}", f"{amount:,}".replace(",", ".")}


PRIVATE_VALUES = {
    "cost": PrivateValue(
        amount_spellings(COST),
        {SELLER, ORDER},
        "Price.purchase_net PositionTerms.purchase_net ServerPrice.purchase_net ServerPrice.known_cost_net "
        "PricedPart.purchase_net Price.unconverted_cost",
    ),
    "margin": PrivateValue(
        amount_spellings(MARGIN),
        {SELLER},
        "Pricing.markup_percent Pricing.margin_percent OfferTerms.usual_margin_percent "
        "OfferTerms.margin_floor_percent ServerPrice.confirmed_margin_percent Price.discount_percent",
    ),
    "unshown option": PrivateValue(
        {"MarkedFallback"},
        {SELLER, REPORT},
        "DesignOption.name ComparedDesign.option PositionTerms.note SizedEdit.text GroupTerms.title "
        "WarningWaiver.reason",
    ),
    "unprinted price": PrivateValue(
        amount_spellings(FALLBACK_PRICE) | amount_spellings(FALLBACK_DISCOUNT),
        {SELLER, REPORT},
        "ServerPrice.unit_net ServerPrice.selling_discount_percent PricedPart.unit_net PositionTerms.unit_net "
        "PositionTerms.list_net PositionTerms.discount_percent SizedEdit.confirmed_net GroupTerms.discount_percent",
    ),
    "cheaper part": PrivateValue({"marked-cheaper"}, {SELLER}, "OfferTerms.accepted_parts OfferTerms.declined_parts"),
    "supplier": PrivateValue(
        {"MarkedSupplier"}, {SELLER, ORDER}, "Price.source PositionTerms.price_source PositionTerms.supplier_remark"
    ),
    "budget": PrivateValue(_whole_spellings(BUDGET), {SELLER, REPORT, COPY}, "Budget.net HeldTradeOffs.net"),
    "earlier budget": PrivateValue(_whole_spellings(EARLIER_BUDGET), {SELLER}, "Budget.net HeldTradeOffs.net"),
    "comment": PrivateValue(
        {"MarkedComment"},
        {SELLER},
        "OfferTerms.margin_reason OfferTerms.validity_reason CustomerAnswers.remarks DoubtfulAnswer.words",
    ),
    "tender answer": PrivateValue(
        {"MarkedAnswer"},
        {SELLER, BUYER},
        "TenderAnswer.comment TenderAnswer.value TenderAnswer.evidence TenderSection.headings ScheduleEntry.text",
    ),
    "answer to another tender": PrivateValue({"MarkedOtherTender"}, {SELLER}, "TenderAnswer.requirement"),
    "VM name": PrivateValue({"erp02"}, {SELLER, CUSTOMER, INSTALLER}, "SourceVm.name"),
    "rule name": PrivateValue({"MarkedRule"}, {SELLER}, "VmRule.name"),
    "host name": PrivateValue({"marked-node"}, {SELLER, INSTALLER}, "Project.handover"),
}
"""The fields of a project that are not listed here are in ``tests/data/public_fields.txt``.

An option, and an item's price and text, are private unless the pages print them. The tests of the embedded project
check what cannot hold a mark: the changes by hand, earlier hardware and ``only_own_parts``.
"""
REQUIREMENT = "ISO 27001"
UNOFFERED = "MarkedStock"
"""The mark of a stored row and of a saved article that no offer has. They stay in the catalogue, so no file has it."""


def field_name(record, name):
    """Return a field's name with the class that declares it."""
    owner = next(base for base in reversed(record.__mro__) if name in vars(base).get("__annotations__", {}))
    return f"{owner.__name__}.{name}"


def project_fields():
    """Return every field in which a project stores an input, and those of a price. Hardware is in every bill."""
    fields = set()
    seen = set()
    pending = [Project, Price]
    while pending:
        annotation = pending.pop()
        pending += get_args(annotation)
        is_record = isinstance(annotation, type) and issubclass(annotation, BaseModel)
        if is_record and annotation not in seen and (annotation is Price or ".inputs." in annotation.__module__):
            seen.add(annotation)
            fields |= {field_name(annotation, name) for name in annotation.model_fields}
            pending += (field.annotation for field in annotation.model_fields.values())
    return fields


def marks_in(texts):
    """Return the private values whose mark is in some texts."""
    found = set()
    for name, private in PRIVATE_VALUES.items():
        for mark in private.marks:
            pattern = re.compile(rf"(?<![\d.]){re.escape(mark)}(?!\d)")
            if any(mark in text and pattern.search(text) for text in texts):
                found.add(name)
    return found


def marks_in_file(path):
    """Return the private values anywhere in a file, with its attachments and hidden sheets."""
    texts = list(extract_all_texts(path.name, path.read_bytes()))
    assert not has_stored_stock(texts), path.name
    return marks_in(texts)


@cache
def marked_sizer():
    catalogue = bundled_catalogue()
    marks = {"purchase_net": COST, "unconverted_cost": COST, "source": "MarkedSupplier", "discount_percent": MARGIN}
    prices = {
        part.id: part.price.model_copy(update=marks | {"list_net": part.price.net}) for part in catalogue.parts.values()
    }
    catalogue = with_prices(catalogue, prices, "Autumn prices")
    with TemporaryDirectory() as folder:
        rows = [f"A-1;{UNOFFERED};{COST}", f"A-2;Rack;{COST}"]
        path = write_list(Path(folder), rows, "Part;Description;Cost", "MarkedSupplier.csv")
        catalogue = catalogue_with(path, catalogue, PriceMapping(supplier="MarkedSupplier", markup_percent=MARGIN))
    article = SavedArticle(item={"id": "article-1", "text": UNOFFERED, "purchase_net": str(COST)}, currency="EUR")
    return Sizer(with_articles(catalogue, [article]), bundled_rulebook())


def has_stored_stock(texts):
    """Return whether some texts have the catalogue's stored rows, packed or not, or its saved article."""
    (mapping,) = marked_sizer().catalogue.price_lists
    return any(UNOFFERED in text or mapping.rows[:40] in text for text in texts)


@cache
def marked_project():
    """Return the draft of revision B of an imported estate. Revision A had another budget."""
    with TemporaryDirectory() as folder:
        path = f"{folder}/imported.rackwright"
        run_command("import", ROOT / "templates/samples/sample-rvtools.xlsx", "--accept-plan", "--out", path)
        project = change_project(read_project(path), _MARKED_ANSWERS)
    rule = VmRule(kind="apart", name="MarkedRule")
    inventory = with_vms_changed(project.inventory, {"dc01", "dc02"}, rules=(rule,))
    project = with_choices(project.model_copy(update={"inventory": inventory}), ENGLISH, anti_affinity="keep")
    deal = Deal(project, marked_sizer()).type_server_price(21_000)
    sources = {"price_source": "MarkedSupplier", "supplier_remark": "MarkedSupplier"}
    switch = next(line for line in deal.offer.lines if line.group == "network")
    deal.apply(change_position(deal.project, switch, purchase_net=COST, markup_percent=MARGIN, **sources))
    deal.apply(change_group(deal.project, "backup", margin_percent=MARGIN))
    catalogue = marked_sizer().catalogue
    (rack,) = find_hits(catalogue, "rack", deal.project.offer, DAY).hits
    deal.apply(pick_hit(deal.project, catalogue, rack))
    (price,) = deal.project.offer.server_prices
    marked_price = price.model_copy(
        update={
            "purchase_net": COST,
            "known_cost_net": COST,
            "confirmed_margin_percent": MARGIN,
            "contents": tuple(part.model_copy(update={"purchase_net": COST}) for part in price.contents),
        }
    )
    deal.terms(server_prices=(marked_price,))
    _add_unshown_option(deal)
    deal.answer({"budget.net": EARLIER_BUDGET}).send()
    return deal.answer({"budget.net": BUDGET}).terms(discount_percent=Decimal(2)).project


def _add_unshown_option(deal):
    """Keep other hardware as an option that no page compares, with prices for its server and for a part."""
    other = deal_of(3, availability__ha=False, backup__wanted=False).type_server_price(FALLBACK_PRICE)
    (price,) = other.project.offer.server_prices
    contents = tuple(part.model_copy(update={"unit_net": FALLBACK_PRICE}) for part in price.contents)
    price = price.model_copy(update={"contents": contents, "selling_discount_percent": FALLBACK_DISCOUNT})
    edit = SizedEdit(
        key=other.line("nodes", "cpus").key,
        discount_percent=FALLBACK_DISCOUNT,
        **dict.fromkeys(("text", "note"), "MarkedFallback"),
        **dict.fromkeys(("unit_net", "list_net", "confirmed_net"), FALLBACK_PRICE),
    )
    heading = GroupTerms(group="ups", title="MarkedFallback", discount_percent=FALLBACK_DISCOUNT)
    terms = deal.project.offer
    deal.answer(
        {
            "options": keep_option(other.project, other.design, "MarkedFallback").options,
            "comparison": [{"option": "MarkedFallback, since renamed"}],
            "offer.server_prices": (*terms.server_prices, price),
            "offer.edits": (*terms.edits, edit),
            "offer.groups": (*terms.groups, heading),
            "offer.set_aside": [{"warning": "of/the/option", "reason": "MarkedFallback"}],
        }
    )


_MARKED_ANSWERS = {
    "offer.accepted_parts": ["marked-cheaper"],
    "offer.declined_parts": ["marked-cheaper"],
    "customer.name": "Imaginary Instruments Ltd",
    "offer.vendor": "Example Systems Ltd",
    "offer.usual_margin_percent": MARGIN,
    "offer.margin_floor_percent": MARGIN,
    "offer.margin_reason": "MarkedComment",
    "offer.validity_reason": "MarkedComment",
    "offer.binding_until": DAY.replace(year=DAY.year + 1),
    "offer.positions": [
        {"id": "own-1", "text": "Firewall", "quantity": 1, "purchase_net": COST, "margin_percent": MARGIN}
    ],
    "customer_answers": {
        "source": "questionnaire",
        "remarks": "MarkedComment",
        "doubts": [{"question": "budget", "kind": "not-understood", "words": "MarkedComment"}],
    },
    "tender": [
        {
            "row": 1,
            "requirement": REQUIREMENT,
            "status": "fulfilled",
            **dict.fromkeys(("comment", "value", "evidence"), "MarkedAnswer"),
        },
        {"row": 9, "requirement": "MarkedOtherTender", "status": "not", "comment": "MarkedOtherTender"},
    ],
    "tender_sections": [{"headings": ["MarkedAnswer"], "machine": "node"}],
    "tender_schedule": {"entries": [{"sheet": "Prices", "row": 2, "number": "1", "text": "MarkedAnswer"}]},
    "handover": {"node-1.name": "marked-node"},
}
