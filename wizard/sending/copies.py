"""New drafts that start from an offer.

A copy for another customer has only the fields that are named here, so that a new field stays with its customer.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from typing import Any, Final

from pydantic import BaseModel

from wizard.choices.configurator.keeping import keeping_design
from wizard.model.inputs.answers import validated_copy, with_answers
from wizard.model.inputs.offer_terms import GroupTerms, OfferTerms, OwnPosition, Particulars, Pricing, SizedEdit
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import TradeOffs
from wizard.model.labels.customer_name import without_customer_name
from wizard.model.parts.configuration import Configuration, components_of, storage_family
from wizard.model.results.change_pricing import SizeFunction
from wizard.model.results.line_keys import base_key
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.offer.currency import entered_currency
from wizard.offer.offer_number import with_final_number
from wizard.project.house_standard import house_standard_of, with_house_standard
from wizard.project.stored_hardware import with_kept_hardware, without_stored_hardware
from wizard.sending.pseudonyms import rename_all

_VENDOR_FIELDS: Final = ("vendor", "contact", "address", "tax_number", "tax_name", "paper_size", "vat_percent")
_DESIGN_FIELDS: Final = (
    "sites",
    "clusters",
    "site_links",
    "availability",
    "backup",
    "preferences",
    "rules",
    "air_gapped",
    "mail_gateways",
    "comparison",
)
_PLANNING_FIELDS: Final = ("vcpus_per_core", "growth_percent_per_year", "data_growth_percent_per_year", "years")
_VM_FIELDS: Final = (
    "name",
    "count",
    "vcpus",
    "vcpus_per_core",
    "memory",
    "disk",
    "iops",
    "write_percent",
    "network_mbps",
    "storage",
    "protection",
    "kind",
    "ha",
    "site",
    "cluster",
    "standby",
    "backup",
    "apart",
    "migratable",
    "software",
    "gpu",
    "disks_only",
)
_TERMS_FIELDS: Final = (
    *Particulars.model_fields,
    *Pricing.model_fields,
    "usual_margin_percent",
    "margin_floor_percent",
    "valid_days",
    "show_discounts",
    "package_price",
    "currency",
)
_SHARED_ITEM_FIELDS: Final = (*Pricing.model_fields, "vat_percent", "support", "support_years")
_PRICE_FIELDS: Final = (
    *_SHARED_ITEM_FIELDS,
    "number",
    "list_net",
    "purchase_net",
    "unit_net",
    "lead_weeks",
    "price_source",
    "supplier_remark",
    "price_date",
    "valid_until",
)
_CUSTOM_ITEM_FIELDS: Final = (
    *_PRICE_FIELDS,
    "id",
    "text",
    "group",
    "kind",
    "quantity",
    "per",
    "unit",
    "follows",
    "accessory",
    "services",
)
_NEUTRAL_NAMES: Final = {"site": Text("Site {n}"), "cluster": Text("Cluster {n}"), "option": Text("Option {n}")}


@dataclass(frozen=True, slots=True)
class CopyChoice:
    """What a new offer takes over, besides the vendor's details and design standard."""

    design: bool = True
    """VM sizes, sites, requirements and the hardware if it is all new."""
    prices: bool = True
    """Entered prices, margins, custom items and terms."""
    same_customer: bool = False
    """Everything but the number and the revisions, whatever the other two say."""
    after_sale: bool = False
    """The follow-up for the same customer, whatever the others say; see ``follow_up.py``."""


_EVERYTHING: Final = CopyChoice()


def copy_offer(project: Project, language: Language, choice: CopyChoice, size: SizeFunction, on: date) -> Project:
    """Return a draft without number and revisions, which starts from the hardware that the project offers."""
    # Without its revisions or its budget, a project would be sized anew.
    needs_hardware = bool(project.revisions) if choice.same_customer else choice.design
    if needs_hardware:
        with suppress(InputFault):  # a project that cannot be sized has no hardware to keep
            project = keeping_design(project, size(project, on, depth="offered"))
    project = project.model_copy(update={"catalogue_currency": entered_currency(project)})
    if choice.same_customer:
        return _copy_for_same_customer(project)
    return copy_for_new_customer(project, language, choice)


def _copy_for_same_customer(project: Project) -> Project:
    dated = project.with_workload_date(project.workload_date)
    return with_final_number(dated, None).model_copy(update={"revisions": (), "next_revision": None})


def copy_for_new_customer(project: Project, language: Language, choice: CopyChoice = _EVERYTHING) -> Project:
    """Return a draft without the previous customer's names, equipment, measurements, budget and discounts."""
    draft = _copy_fields(
        project,
        ("format", "catalogue_currency"),
        customer=_copy_fields(project.customer, ("language", "country")),
        budget=_copy_fields(project.budget, ("currency", "subscription_years")),
        offer=_prices_and_terms(project.offer) if choice.prices else _copy_fields(project.offer, _VENDOR_FIELDS),
    )
    draft = _without_name_in_items(draft, project.customer.name, language)
    if not choice.design:
        return with_house_standard(draft, house_standard_of(project))
    return _following_answers(_with_neutral_names(_with_design_of(draft, project), language))


def _without_name_in_items(draft: Project, name: str, language: Language) -> Project:
    """Take the previous customer's name out of items such as “Freight to Example Works”."""
    neutral = Text("Customer").render(language)
    items = tuple(
        item.model_copy(update={"text": without_customer_name(item.text, name, neutral)})
        for item in draft.offer.positions
    )
    return draft.model_copy(update={"offer": draft.offer.model_copy(update={"positions": items})})


def _following_answers(draft: Project) -> Project:
    """Return the draft in which no part is fixed: each keeps its hardware until its requirements change."""
    hardware = draft.configuration
    if hardware is None or not draft.workload.groups:
        return draft
    trade_offs = TradeOffs() if draft.kept_for is None else draft.kept_for.trade_offs
    return with_kept_hardware(without_stored_hardware(draft), hardware, trade_offs)


def _stated_values(model: BaseModel, names: Iterable[str]) -> dict[str, Any]:
    fields = type(model).model_fields
    return {name: getattr(model, name) for name in names if getattr(model, name) != fields[name].default}


def _copy_fields[Model: BaseModel](model: Model, names: Iterable[str], **values: Any) -> Model:
    return type(model).model_validate(_stated_values(model, names) | values)


def _with_design_of(draft: Project, project: Project) -> Project:
    groups = tuple(_copy_fields(group, _VM_FIELDS) for group in project.workload.groups)
    hardware = project.configuration
    if hardware is not None and _is_all_new(hardware):
        draft = validated_copy(draft, **_stated_values(project, ("configuration", "automatic", "kept_for")))
    draft = validated_copy(
        draft,
        **_stated_values(project, _DESIGN_FIELDS),
        workload=_copy_fields(project.workload, _PLANNING_FIELDS, groups=groups),
        licences=_copy_fields(project.licences, ("windows", "sql_enterprise", "in_offer")),
        options=tuple(
            option.model_copy(update={"answers": None})
            for option in project.options
            if _is_all_new(option.configuration)
        ),
    )
    return with_answers(draft, {"backup.product": None})


def _is_all_new(hardware: Configuration) -> bool:
    """Return whether the hardware needs none of the previous customer's servers, parts or storage."""
    if not hardware.clusters or hardware.has_owned_nodes or any(part.owned for part in components_of(hardware)):
        return False
    if any(cluster.tie_breaker and cluster.tie_breaker.owned for cluster in hardware.clusters):
        return False
    return all(cluster.array or storage_family(cluster.topology) != "external" for cluster in hardware.clusters)


def _with_neutral_names(project: Project, language: Language) -> Project:
    numbers: defaultdict[str, dict[str, int]] = defaultdict(dict)
    numbers["site"] = {site.name: number for number, site in enumerate(project.sites, start=1)}
    numbers["cluster"] = {"": 1}  # the main cluster has no name

    def rename(kind: str, name: str) -> str:
        if not name:
            return name
        number = numbers[kind].setdefault(name, len(numbers[kind]) + 1)
        return _NEUTRAL_NAMES.get(kind, Text("Group {n}")).filled(n=number).render(language)

    return rename_all(project, rename)


def terms_without_items(terms: OfferTerms) -> OfferTerms:
    """Return the seller's details, terms and margins for the same customer, without any item or discount."""
    fields = (*_VENDOR_FIELDS, *_TERMS_FIELDS, "reverse_charge")
    return _copy_fields(terms, fields, groups=_groups_without_discounts(terms))


def _groups_without_discounts(terms: OfferTerms) -> tuple[GroupTerms, ...]:
    return tuple(_copy_fields(group, ("group", "title", *_SHARED_ITEM_FIELDS)) for group in terms.groups)


def _prices_and_terms(terms: OfferTerms) -> OfferTerms:
    # A key with a location names one of the previous customer's sites. A price for all locations takes precedence.
    edits: dict[str, SizedEdit] = {}
    for edit in sorted(terms.edits, key=lambda edit: edit.key != base_key(edit.key)):
        if not edit.divided and (prices := _stated_values(edit, _PRICE_FIELDS)):
            edits.setdefault(base_key(edit.key), SizedEdit(key=base_key(edit.key), **prices))
    return _copy_fields(
        terms,
        (*_VENDOR_FIELDS, *_TERMS_FIELDS),
        groups=_groups_without_discounts(terms),
        edits=tuple(edits.values()),
        # For another customer, the price of a server holds only for the same build.
        server_prices=tuple(price.model_copy(update={"rows": 0}) for price in terms.server_prices),
        positions=tuple(_custom_item(position) for position in terms.positions if _is_reusable(position)),
    )


def _is_reusable(position: OwnPosition) -> bool:
    return not position.is_generated


def _custom_item(position: OwnPosition) -> OwnPosition:
    keys = {name: base_key(key) for name, key in _stated_values(position, ("after", "base")).items()}
    return _copy_fields(position, (*_CUSTOM_ITEM_FIELDS, "proposed"), **keys)
