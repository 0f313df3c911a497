"""The ``quote`` command: write an offer. :mod:`wizard.cli` handles errors and the exit status."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Collection
from dataclasses import replace
from functools import partial
from operator import attrgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any

from wizard.cli.terminal import Command, Common, naming_kept, warn

if TYPE_CHECKING:
    from wizard.flow.ordering import Order
    from wizard.model.offer import Offer
    from wizard.model.project import Project
    from wizard.model.text import Language


def _add(commands: Any, common: Common) -> None:
    quote = commands.add_parser(
        "quote",
        help="write the offer of a project as PDF and workbook",
        description="Size a project and write its offer: a PDF to send and a workbook with live formulas.",
    )
    quote.set_defaults(subject=attrgetter("project"))
    quote.add_argument("project", type=Path, help="project file")
    quote.add_argument("--out", type=Path, required=True, metavar="DIR", help="folder for the two files")
    _add_content(quote)
    _add_reader(quote)
    _add_look(quote)
    kept = quote.add_mutually_exclusive_group()
    kept.add_argument(
        "--send", action="store_true", help="freeze what is written as a sent revision, in the project file"
    )
    kept.add_argument(
        "--revision", metavar="LETTER", help="write the files of a sent revision again, unchanged, instead of new ones"
    )
    common(quote, default_language=None, branded=True)


def _add_content(quote: argparse.ArgumentParser) -> None:
    """Add the arguments that select the offer and its audience."""
    from wizard.model.project import Topology

    quote.add_argument(
        "--view", choices=("customer", "internal"), default="customer", help="who will read it (default: customer)"
    )
    quote.add_argument(
        "--topology",
        type=Topology,
        choices=list(Topology),
        metavar="ID",
        help="offer this one, all new, instead of the recommended one or an extension",
    )
    quote.add_argument(
        "--explore", action="store_true", help="add variants, relaxed requirements and what moves the price"
    )


def _add_reader(quote: argparse.ArgumentParser) -> None:
    """Add the arguments that select the edition and its chapters."""
    from wizard.documents.offer.editions import CHAPTERS, EDITIONS

    quote.add_argument(
        "--document",
        choices=list(EDITIONS),
        help="the offer for management (short), for purchasing, for IT (offer) or with all calculations (complete); "
        "the annex alone, or a report that binds nobody (default: as remembered, else short; a bid is complete)",
    )
    for flag, name, words in (
        ("--chapters", "more", f"add chapters: {', '.join(CHAPTERS)}"),
        ("--no-chapters", "fewer", "leave chapters out"),
    ):
        quote.add_argument(flag, dest=name, type=partial(_some, CHAPTERS), default=(), metavar="NAME,…", help=words)
    quote.add_argument(
        "--as-default", action="store_true", help="remember document, chapters and columns for the next offers"
    )


def _add_look(quote: argparse.ArgumentParser) -> None:
    """Add the arguments that select the output files and their format."""
    quote.add_argument(
        "--formats",
        type=_file_kinds,
        default=("pdf", "xlsx"),
        metavar="KIND,…",
        help="which files: pdf, xlsx, csv, json, docx (default: pdf,xlsx)",
    )
    quote.add_argument(
        "--columns",
        type=_layout,
        metavar="LAYOUT",
        help="write the lines for your ERP too: odoo, dolibarr, your own FILE.csv, or none",
    )
    quote.add_argument(
        "--tender", action="store_true", help="leave the project file out of the PDF (PDF/A-2a instead of PDF/A-3a)"
    )
    quote.add_argument(
        "--sign",
        type=Path,
        metavar="FILE.p12",
        help="sign the PDF; the passphrase is asked for, or RACKWRIGHT_PASSPHRASE",
    )
    quote.add_argument(
        "--workbook", type=Path, metavar="TEMPLATE.xlsx", help="fill your own workbook too: named cells, a table Bill"
    )


def _quote(options: argparse.Namespace) -> int:
    from wizard.flow.export.preparing import whole_offer
    from wizard.flow.export.sending import send_order
    from wizard.flow.offer.missing_glyphs import check_glyphs
    from wizard.flow.project.opening import open_project
    from wizard.flow.quoting import brand_of, write_order
    from wizard.flow.sizing import bundled_sizer
    from wizard.model.commercial import UNSAID
    from wizard.persistence.languages import language
    from wizard.persistence.versions import version_of

    project = open_project(options.project)
    version = version_of(options.project)
    if options.revision is not None:
        return _again(project, options)
    order = _for_reader(_order(options), project, options)
    brand = brand_of(order)
    sizer = bundled_sizer(options.catalogue)
    assessment = sizer.size(project, options.on)
    if options.explore:
        assessment = sizer.explore(project, assessment)
    chosen = language(options.language or project.customer.language)
    offer = whole_offer(
        project,
        assessment,
        sizer.size,
        on=options.on,
        view=options.view,
        topology=options.topology,
        usual=UNSAID if brand is None else brand.particulars(chosen.code),
        words=() if brand is None else brand.words(chosen.code),
    )
    if options.send:
        frozen = _sent(project, offer, options, chosen)
        _, paths = send_order(frozen, offer, options.project, options.out, chosen, order, instead_of=version)
    else:
        with naming_kept(options.out, chosen):
            paths = write_order(offer, options.out, chosen, order)
    for path in paths:
        print(path)
    if "pdf" in order.kinds:
        warn(remark.text.render(chosen) for remark in check_glyphs(offer))
    if options.as_default:
        _remember(order, project)
    return 0


def _remember(order: Order, project: Project) -> None:
    from wizard.flow.readers import chosen, chosen_columns, remember, remember_columns

    remember(*chosen(order, project.offer.mode))
    remember_columns(chosen_columns(order))


def _again(project: Project, options: argparse.Namespace) -> int:
    """Write the files of a sent revision again."""
    from wizard.model.faults import InputFault
    from wizard.model.text import Text
    from wizard.persistence.sent_files import write_again

    sent = {one.label: one for one in project.revisions}
    revision = sent.get(options.revision.upper())
    if revision is None:
        known = ", ".join(sent) or "–"
        raise InputFault(
            Text("--revision {label}: not sent; sent revisions: {known}", label=options.revision, known=known)
        )
    for path in write_again(options.project, revision, options.out):
        print(path)
    return 0


def _order(options: argparse.Namespace) -> Order:
    from wizard.flow.ordering import Order

    return Order(
        kinds=options.formats,
        edition=options.document,
        attach=not options.tender,
        brand=options.brand,
        plain=options.plain,
        columns=options.columns,
        template=options.workbook,
        certificate=options.sign,
        passphrase="" if options.sign is None else _passphrase(options.sign),
    )


def _for_reader(order: Order, project: Project, options: argparse.Namespace) -> Order:
    """Return the order with its edition and chapters resolved."""
    from wizard.documents.offer.editions import READERS
    from wizard.flow.readers import chosen
    from wizard.model.faults import InputFault
    from wizard.model.text import Text

    edition, chapters = chosen(order, project.offer.mode)
    if (options.more or options.fewer) and edition not in READERS:
        raise InputFault(Text("chapters can be selected with --document {names}", names=", ".join(READERS)))
    chapters = chapters.union(options.more).difference(options.fewer)
    return replace(order, edition=edition, chapters=chapters)


def _passphrase(path: Path) -> str:
    """Read a certificate's passphrase from the environment or a prompt, never from an argument."""
    import os
    from getpass import getpass

    phrase = os.environ.get("RACKWRIGHT_PASSPHRASE")
    if phrase is None:
        phrase = getpass(f"Passphrase of {path.name}: ") if sys.stdin.isatty() else ""
    return phrase


def _sent(project: Project, offer: Offer, options: argparse.Namespace, chosen: Language) -> Project:
    """Return the project with this offer frozen as a revision.

    Raises
    ------
    InputFault
        If it may not be sent, or there is no project file to store it in.
    """
    from wizard.flow.export.revisions import send
    from wizard.model.faults import InputFault
    from wizard.model.text import Text

    if options.view != "customer":
        raise InputFault(Text("--send freezes a customer's offer, not the internal view"))
    if options.project.suffix.casefold() == ".pdf":
        raise InputFault(
            Text("--send writes to the project file: open the PDF in the wizard and save its project first")
        )
    return send(project, offer, chosen)


def _layout(name: str) -> str:
    """Return a bundled layout's name, a layout file's absolute path, or an empty string for ``none``."""
    from wizard.documents.line_layouts import bundled_layouts

    return "" if name == "none" else name if name in bundled_layouts() else str(Path(name).absolute())


def _file_kinds(words: str) -> tuple[str, ...]:
    from wizard.flow.ordering import FILE_KINDS

    return _some(FILE_KINDS, words)


def _some(known: Collection[str], words: str) -> tuple[str, ...]:
    names = tuple(dict.fromkeys(word.strip() for word in words.split(",")))
    for name in names:
        if name not in known:
            raise argparse.ArgumentTypeError(f"{name} is none of {', '.join(known)}")
    return names


COMMANDS = {"quote": Command(_add, _quote)}
