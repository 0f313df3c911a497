"""The ``prices`` and ``tender`` commands. :mod:`wizard.cli` handles errors and the exit status."""

from __future__ import annotations

import argparse
import sys
from operator import attrgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any, get_args

from wizard.cli.terminal import Command, Common, naming_kept, say, say_kept

if TYPE_CHECKING:
    from wizard.model.catalogue import Catalogue
    from wizard.model.text import Language

_OF_ARTICLES = ("sold_as", "number", "ean", "warranty", "includes")


def pair(word: str) -> tuple[str, str]:
    name, sign, value = word.partition("=")
    if not sign or not name or not value:
        raise argparse.ArgumentTypeError(f"{word} is not of the form NAME=VALUE")
    return name, value


def _column(word: str) -> tuple[str, str]:
    """Parse ``FIELD=HEADING``; an empty heading marks the column as absent."""
    field, sign, heading = word.partition("=")
    return (field, "") if sign and field and not heading else pair(word)


def _add_prices(commands: Any, common: Common) -> None:
    from wizard.model.mappings import PriceField

    prices = commands.add_parser(
        "prices",
        help="put a supplier's price list into a catalogue",
        description="Read a price list (CSV or xlsx), check it row by row, and write a catalogue with its prices. "
        "How its columns are read is remembered for the next list with the same headings.",
    )
    fields = ", ".join(get_args(PriceField))
    prices.add_argument("list", type=Path, metavar="LIST", help="the price list")
    prices.add_argument("--out", type=Path, required=True, metavar="CATALOGUE", help="catalogue file to write")
    prices.add_argument(
        "--map",
        type=pair,
        action="append",
        default=[],
        metavar="FIELD=HEADING",
        help=f"which column holds what; fields are {fields}",
    )
    prices.add_argument(
        "--alias", type=pair, action="append", default=[], metavar="THEIRS=OURS", help="their number of our part"
    )
    prices.add_argument(
        "--set",
        type=pair,
        action="append",
        default=[],
        metavar="OURS.FIELD=VALUE",
        help=f"what the list does not say of our part: {', '.join(_OF_ARTICLES)}; includes takes all, or some of "
        "supplies,cords,rails,heat-sinks,management,sas-cable",
    )
    prices.add_argument("--currency", metavar="EUR", help="currency where the list does not say")
    prices.add_argument("--valid-days", type=int, metavar="N", help="days that a price holds where the list is silent")
    prices.add_argument("--markup", metavar="PERCENT", help="makes selling prices of purchase prices")
    prices.add_argument("--use", action="store_true", help="make it the default for the window and all commands")
    common(prices, default_language="en")


def _prices(options: argparse.Namespace) -> int:
    from pydantic import ValidationError

    from wizard.flow.prices.lists import report_lines, take_price_list
    from wizard.model.faults import InputFault
    from wizard.model.mappings import PriceMapping
    from wizard.persistence.catalogues import catalogue_of, write_catalogue
    from wizard.persistence.faults import faults_of
    from wizard.persistence.languages import language
    from wizard.persistence.settings import Settings, change_settings, read_settings
    from wizard.persistence.versions import replacing

    try:
        given = PriceMapping(
            columns=dict(options.map),
            currency=options.currency,
            valid_days=options.valid_days,
            markup_percent=options.markup,
            aliases=dict(options.alias),
        )
    except ValidationError as error:
        raise InputFault(*faults_of(error, PriceMapping)) from None
    chosen, catalogue, known = language(options.language), catalogue_of(options.catalogue), read_settings().price_lists
    made, report, mapping = take_price_list(options.list, catalogue, options.on, known, given)
    made = _stated(made, options, chosen)
    say(report_lines(report, chosen))
    if not report.taken:
        print(f"{options.list}: no price was taken", file=sys.stderr)
        return 2
    say_kept(options.out, replacing(options.out, lambda: write_catalogue(made, options.out)), chosen)

    def remembered(settings: Settings) -> Settings:
        used = {"catalogue": str(options.out.absolute())} if options.use else {}
        return settings.with_list(mapping).model_copy(update=used)

    change_settings(remembered)
    return 0


def _stated(catalogue: Catalogue, options: argparse.Namespace, chosen: Language) -> Catalogue:
    """Return the catalogue with the ``--set`` values applied."""
    from wizard.flow.prices.edits import edited
    from wizard.model.faults import InputFault
    from wizard.model.text import Text

    for place, said in options.set:
        id, _, field = place.rpartition(".")
        if id not in catalogue.parts:
            raise InputFault(Text("the catalogue has no part “{part}”", part=id or place))
        needs, value = catalogue.parts[id].needs, said
        wrong = Text("--set {place}: choose from {known}", place=place)
        if field not in _OF_ARTICLES:
            raise InputFault(wrong.filled(known=", ".join(_OF_ARTICLES)))
        if field == "includes":
            value = needs if said == "all" else tuple(dict.fromkeys(map(str.strip, said.split(","))))
            if not set(value) <= set(needs):
                raise InputFault(wrong.filled(known=", ".join(("all", *needs))))
        catalogue = edited(catalogue, id, field, value, options.on, chosen)
    return catalogue


def _add_tender(commands: Any, common: Common) -> None:
    from wizard.model.tender import RequirementField

    tender = commands.add_parser(
        "tender",
        help="write a tender bid with the buyer's requirement list answered",
        description="Size a project, answer a buyer's requirement list from the design, and write the bid: offer, "
        "price sheet, the buyer's own file with its answers, and a checklist. Nothing is written for upload while an "
        "exclusion criterion is open.",
    )
    fields = ", ".join(get_args(RequirementField))
    tender.set_defaults(subject=attrgetter("project"))
    tender.add_argument("project", type=Path, help="project file")
    tender.add_argument("--requirements", type=Path, required=True, metavar="FILE", help="the buyer's list")
    tender.add_argument("--out", type=Path, required=True, metavar="DIR", help="folder for the bid")
    tender.add_argument("--draft", action="store_true", help="write the files even where the bid may not go out yet")
    tender.add_argument(
        "--map",
        type=_column,
        action="append",
        default=[],
        metavar="FIELD=HEADING",
        help=f"which column of the list holds what, none where HEADING is empty; fields are {fields} "
        "(default: as last said for these headings)",
    )
    common(tender, default_language=None, branded=True)


def _tender(options: argparse.Namespace) -> int:
    from wizard.flow.ordering import Order
    from wizard.flow.project.opening import open_project
    from wizard.flow.sizing import bundled_sizer
    from wizard.flow.tender.service import TenderDesk
    from wizard.persistence.languages import language

    project = open_project(options.project)
    chosen = language(options.language or project.customer.language)
    desk = TenderDesk(bundled_sizer(options.catalogue).size)
    opened = desk.open_named(options.requirements, dict(options.map))
    look = Order(brand=options.brand, plain=options.plain)
    bundle = desk.bundle(project, opened, options.on, chosen, look=look)
    with naming_kept(options.out, chosen):
        paths = desk.write(bundle, options.out, chosen, draft=options.draft)
    for path in paths:
        print(path)
    for blocker in bundle.blockers:
        print(f"{options.project}: {blocker.render(chosen)}", file=sys.stderr)
    return 0 if bundle.releasable else 2


COMMANDS = {"prices": Command(_add_prices, _prices), "tender": Command(_add_tender, _tender)}
