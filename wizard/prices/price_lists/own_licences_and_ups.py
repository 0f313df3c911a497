"""Offer a picked row of a price list as the Microsoft licence or the UPS, whose quantity follows from the design."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import NamedTuple

from wizard.engine.licences.cores_to_license import CHOSEN_EDITIONS, EDITIONS
from wizard.model.imported.price_list import PriceList, PriceRow
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue, Licence, Ups
from wizard.model.parts.price_mapping import PriceMapping
from wizard.prices.parts.articles import row_key, with_part_fields
from wizard.prices.parts.new_parts import NEW_PART
from wizard.prices.parts.products import product_classes
from wizard.prices.parts.ups_products import nearest_ups
from wizard.prices.price_lists.price_list_import import apply_price_list, with_assigned
from wizard.prices.reading.licences_and_ups import describe_licence


class PickedPart(NamedTuple):
    """A row as a part of the catalogue."""

    catalogue: Catalogue
    project: Project
    """The project, with the answers that put this part into the offer."""
    part_id: str


def with_licence_or_ups(
    row: PriceRow, mapping: PriceMapping, catalogue: Catalogue, project: Project, on: date, *, file: str = ""
) -> PickedPart | None:
    """Return the catalogue in which a row is the licence or a UPS, and the project that offers it.

    The result is None for an ordinary article. That includes a licence for software that no VM runs, and a row that an
    import would query, such as used stock. ``file`` is the name of the price list, which becomes the price's source.
    """
    answers: dict[str, object]
    if (licence := describe_licence(row.text)) is not None:
        software = next(edition.software for edition in EDITIONS if edition.key == licence.edition)
        if not any(software in group.software and not group.disks_only for group in project.workload.groups):
            return None
        class_id = NEW_PART
        answers = {"licences.in_offer": True}
        for method, edition in CHOSEN_EDITIONS.items():
            if edition.key == licence.edition:
                answers["licences.windows"] = method
    elif (ups := nearest_ups(row.text, product_classes(catalogue))) is not None:
        class_id = ups.id
        answers = {"preferences.ups": True}
    else:
        return None
    updated, report = apply_price_list(catalogue, _list_of_one(row, class_id, mapping, file), on)
    if not report.prices:
        return None
    part = updated.parts[report.prices[0].id]
    if not isinstance(part, Licence | Ups):
        return None
    if isinstance(part, Ups):
        answers["preferences.ups_model"] = part.id
    if not catalogue.indicative:
        updated = updated.model_copy(update={"label": catalogue.label})  # It names the last whole list.
    return PickedPart(_with_part_on_sale(updated, part), with_answers(project, answers), part.id)


def _list_of_one(row: PriceRow, class_id: str, mapping: PriceMapping, file: str) -> PriceList:
    """Return a list with one accepted row. It is not complete, so it withdraws no other part."""
    mapping = mapping.model_copy(update={"is_complete": False, "confirmed": ()})
    if row_key(row) not in mapping.aliases:
        mapping = with_assigned(mapping, {row_key(row): class_id})
    return PriceList(file, mapping, (replace(row, currency=row.currency or mapping.currency),))


def _with_part_on_sale(catalogue: Catalogue, picked: Licence | Ups) -> Catalogue:
    """Return a catalogue in which a part is available, and a licence is the only available one of its edition."""
    if isinstance(picked, Ups):
        models = (with_part_fields(ups, available=True) if ups.id == picked.id else ups for ups in catalogue.ups)
        return catalogue.replaced({"ups": tuple(models)})
    licences = (
        with_part_fields(licence, available=licence.id == picked.id) if licence.edition == picked.edition else licence
        for licence in catalogue.licences
    )
    return catalogue.replaced({"licences": tuple(licences)})
