"""What the import of a price list has found so far."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from functools import cached_property, lru_cache

from wizard.model.imported.price_list import (
    PartQuestion,
    PriceList,
    PriceRow,
    ProblemKind,
    RowProblem,
    TakenFor,
    TakenPrice,
)
from wizard.model.labels.names import PART_GROUP_LABELS
from wizard.model.parts.catalogue import Catalogue, Licence, Part, Platform, Price, Ups
from wizard.model.values.text import Text
from wizard.prices.parts.field_labels import value_label
from wizard.prices.parts.part_sketches import PART_MODELS, PartSketch
from wizard.prices.parts.products import ClassMatcher
from wizard.prices.parts.servers import describe_server
from wizard.prices.parts.ups_products import stated_ups_fields

_GROUP_OF_MODEL = {model: group for group, model in PART_MODELS.items()}


@dataclass
class ImportState:
    """The state of a price list import."""

    catalogue: Catalogue
    prices: PriceList
    on: date
    new_prices: dict[str, Price] = field(default_factory=dict)
    articles: dict[str, dict[str, object]] = field(default_factory=dict)
    products: dict[str, Part] = field(default_factory=dict)
    """The parts that rows became, by id."""
    new_lists: dict[str, str] = field(default_factory=dict)
    """The catalogue list of each of those parts that has no class."""
    questions: list[PartQuestion] = field(default_factory=list)
    aliases: dict[str, str] = field(default_factory=dict)
    """The accepted rows that took the place of their class."""
    rows: list[TakenPrice] = field(default_factory=list)
    problems: list[RowProblem] = field(default_factory=list)
    taken_for: dict[int, TakenFor] = field(default_factory=dict)

    @cached_property
    def matcher(self) -> ClassMatcher:
        return ClassMatcher(self.catalogue)

    def take_for(self, row: PriceRow, part: Part) -> None:
        """Record the part that a row is taken for."""
        if isinstance(part, Platform):
            text = describe_server(part.roles, [dict(bay) for bay in part.bays])
            if "bays" in part.assumed:
                text = Text("{field} (assumed)", field=text)
            self.taken_for[row.number] = TakenFor(text, part)
            return
        if isinstance(part, Licence):
            text = Text("{n:core|cores} of {edition}", edition=value_label(part.edition), n=part.cores)
            self.taken_for[row.number] = TakenFor(text)
            return
        if isinstance(part, Ups):
            ups = part if part.class_id else part.model_copy(update=stated_ups_fields(part, row.text))
            self.taken_for[row.number] = TakenFor(Text("UPS, {va} VA and {watts} W", va=ups.va, watts=ups.watts))
            return
        of_class = self.matcher.classes.parts.get(part.class_id, part)
        self.taken_for[row.number] = _taken_for_kind(_GROUP_OF_MODEL[type(part)], of_class.name)

    def take_for_sketch(self, row: PriceRow, sketch: PartSketch) -> None:
        """Record the new part that a row is taken for, while it still lacks data."""
        if sketch.group == "platforms":
            text = describe_server(sketch.values.get("roles", ()), sketch.values.get("bays", ()))
            self.taken_for[row.number] = TakenFor(text)
        else:
            self.taken_for[row.number] = _taken_for_kind(sketch.group, sketch.values.get("name", row.text))

    def add_problem(self, row: PriceRow, kind: ProblemKind, text: Text, *, taken: bool = False) -> None:
        """Record a problem with a row."""
        self.problems.append(RowProblem(row.number, row.part, kind, text, taken))


@lru_cache(maxsize=256)  # a long list has thousands of products of a few classes
def _taken_for_kind(group: str, name: str) -> TakenFor:
    return TakenFor(Text("{kind}: {name:part}", kind=PART_GROUP_LABELS[group], name=name))
