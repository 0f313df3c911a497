"""What a customer reads in each file of an offer, as passages that know their section."""

import io
from dataclasses import fields, is_dataclass
from typing import NamedTuple

import openpyxl

from wizard.documents.blocks import Figure, Heading, KeyFigures, NoteBlock, Paragraph, SideBySide, Table
from wizard.documents.drawings.scene import Label
from wizard.documents.fonts import measure_label
from wizard.documents.offer.document import offer_document
from wizard.documents.slides.deck import Halves
from wizard.documents.slides.topics import offer_deck
from wizard.flow.quoting import Paper, file_content, regional


class Passage(NamedTuple):
    section: str
    """The anchor of the last heading, or the name of a sheet."""
    kind: str
    """``paragraph``, ``note``, ``fact``, ``row``, ``item``, ``caption`` or ``headline``."""
    label: str
    text: str


def customer_files(offer, language):
    """Return the passages of each file. The Word file has the blocks of the offer's PDF."""
    files = paged_files(offer, language)
    language = regional(offer, language)
    workbook = file_content(offer, "xlsx", language, paper=Paper("offer"))
    files["workbook"] = list(map(_plain, _sheet_passages(workbook)))
    files["slides"] = list(map(_plain, _slide_passages(offer_deck(offer, language, measure_label))))
    return files


def paged_files(offer, language):
    """Return the passages of the offer and of the bill of materials."""
    return {edition: offer_passages(offer, regional(offer, language), edition) for edition in ("offer", "bill")}


def offer_passages(offer, language, edition="offer"):
    """Return the passages of one PDF alone."""
    blocks = offer_document(offer, language, edition=edition).blocks
    return [_plain(passage) for passage in _block_passages(blocks, "front")]


def _plain(passage):
    text = passage.text.replace("\n", ". ")  # A cell has a key fact's value and its note on separate lines.
    return passage._replace(label=" ".join(passage.label.split()), text=" ".join(text.split()))


def _block_passages(blocks, section):
    for block in blocks:
        match block:
            case Heading():
                section = block.anchor
                yield Passage(section, "caption", "", block.text)
            case Paragraph():
                yield Passage(section, "note" if block.style == "note" else "paragraph", "", block.text)
            case NoteBlock():
                yield Passage(section, "paragraph", block.label, block.text)
            case KeyFigures():
                yield from (
                    Passage(section, "fact", fact.label, f"{fact.value}. {fact.note}") for fact in block.figures
                )
            case Table():
                yield from (_row_passage(section, (*row.cells, row.note, row.second_note)) for row in block.rows)
            case SideBySide():
                yield from (
                    Passage(section, "item", panel.title, item) for panel in block.panels for item in panel.items
                )
            case Figure():
                labels = [shape.text for shape in block.scene.shapes if isinstance(shape, Label)]
                yield Passage(section, "caption", "", " ".join(labels))
            case Halves():
                yield from _block_passages((*block.left, *block.right), section)
            case _:
                yield Passage(section, "caption", "", " | ".join(_strings(block)))


def _row_passage(section, cells):
    label, *others = [cell for cell in cells if isinstance(cell, str) and cell] or [""]
    if not others and not cells[0]:  # A further row of the label above it.
        return Passage(section, "row", "", label)
    return Passage(section, "row", label, " | ".join(others))


def _strings(value):
    if isinstance(value, str):
        yield value
    elif isinstance(value, tuple):
        yield from (text for item in value for text in _strings(item))
    elif is_dataclass(value):
        shown = (field.name for field in fields(value) if field.name != "link")
        yield from _strings(tuple(getattr(value, name) for name in shown))


def _sheet_passages(content):
    book = openpyxl.load_workbook(io.BytesIO(content), read_only=True, data_only=True)
    for sheet in book:
        if sheet.sheet_state == "visible":
            yield from (_row_passage(sheet.title, row) for row in sheet.values if any(row))


def _slide_passages(deck):
    for number, topic in enumerate(deck.topics):
        yield Passage(f"slide-{number}", "headline", "", topic.title)
        yield from _block_passages(topic.parts, f"slide-{number}")
