"""Examples with their extras and fixes."""

from pathlib import Path

from tests.support.days import DAY
from wizard.choices.fixes.remedies import find_remedies
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.offer.items.remedy_options import RemedyTrial
from wizard.persistence.projects import read_project
from wizard.project.answers import with_answer

SIZER = bundled_sizer()


def example_with_answers(name: str = "branch-shop", answers: dict[str, object] | None = None) -> Project:
    project = read_project(Path(f"tests/data/deals/{name}.json"))
    for path, value in {"offer.vendor": "Haus & Co", **(answers or {})}.items():
        project = with_answer(project, path, value)
    return project


def size_and_build_offer(project: Project, sizer: Sizer = SIZER) -> Offer:
    return make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY)


def remedies_by_key(project: Project, sizer: Sizer = SIZER) -> dict[str, RemedyTrial]:
    return {
        trial.remedy.key: trial
        for trial in find_remedies(project, size_and_build_offer(project, sizer).topology, sizer.size, DAY)
    }
