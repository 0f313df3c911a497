"""The bundled example projects, each sized once."""

from functools import cache
from pathlib import Path

from tests.support.days import DAY
from wizard.assets import AssetKind, asset_folder
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.sales.offer import Offer
from wizard.sending.preparing import build_full_offer

EXAMPLES = sorted((asset_folder(AssetKind.TEMPLATES) / "examples").glob("*.json"))
FURTHER_PROJECTS = sorted((Path(__file__).parents[1] / "data" / "projects").glob("*.json"))
"""Deals of other kinds than the examples, with fewer answers."""


@cache
def assess_example(path: Path) -> tuple[Project, Assessment]:
    project = Project.model_validate_json(path.read_text(encoding="utf-8"))
    return project, bundled_sizer().size(project, DAY)


@cache
def example_offer(name: str) -> Offer:
    """Return an example's offer as it is exported, with its remedies and expansion."""
    project, assessment = assess_example(next(path for path in EXAMPLES if path.stem == name))
    return build_full_offer(project, assessment, bundled_sizer().size, on=DAY)
