"""The documents of the examples."""

from functools import cache
from pathlib import Path

from tests.support.days import DAY
from tests.support.documents.reading import flatten
from tests.support.examples import EXAMPLES, assess_example
from wizard.choices.exploration import with_exploration
from wizard.documents.blocks import (
    Derivation,
    Document,
    FactList,
    Figure,
    KeyFigures,
    NoteBlock,
    Paragraph,
    PriceBox,
    Table,
)
from wizard.documents.offer.document import offer_document
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.persistence.languages import language
from wizard.sending.preparing import build_full_offer

PATHS = {path.stem: path for path in EXAMPLES}


def example_document(name: str, code: str = "en") -> Document:
    project, assessment = assess_example(PATHS[name])
    return offer_document(make_offer(project, assessment, on=DAY), language(code))


def document_texts(document: Document) -> list[str]:
    """Return every sentence, label and cell of a document."""
    texts: list[str] = []
    for block in flatten(document.blocks):
        match block:
            case Paragraph(text) | NoteBlock(_, _, text):
                texts.append(text)
            case PriceBox(total, parts, taxes):
                texts += [part for figure in (total, *parts, *taxes) for part in (figure.label, figure.value)]
            case FactList(facts):
                texts += [part for fact in facts for part in (fact.label, fact.value)]
            case KeyFigures(figures):
                texts += [part for figure in figures for part in (figure.label, figure.value, figure.note)]
            case Table(_, rows):
                texts += [cell for row in rows for cell in row.cells if isinstance(cell, str)]
            case Derivation(result=result):
                texts.append(result)
            case Figure(caption=caption, alternative=alternative):
                texts += [caption, alternative]
    return texts


@cache
def detailed_offer(path: Path) -> Offer:
    base_project = Project.model_validate_json(path.read_text(encoding="utf-8"))
    backup = {"wanted": True, "offsite": "one-way", "offsite_mbps": 100, "tape": True, "removable": True, "s3": True}
    costs = {"years": 5, "today_watts": 900, "today": [{"name": "Maintenance", "per_year_net": "4000.00"}]}
    project = Project.model_validate(
        {**base_project.model_dump(mode="json"), "backup": backup, "offer": {"costs": costs, "discount_percent": 3}}
    )
    sizer = bundled_sizer()
    assessment = sizer.size(project, DAY)
    if path.stem == "small-company-ha":
        assessment = with_exploration(project, assessment, sizer)
    return offer_with_drill_results(build_full_offer(project, assessment, sizer.size, on=DAY))
