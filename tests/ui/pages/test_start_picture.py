"""The stored picture of the first launch shows what its example opens. Run this module to draw it again."""

import json
from dataclasses import astuple

import pytest

from tests.support.days import DAY
from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.system.picture import View, design_picture
from wizard.documents.fonts import measure_label
from wizard.documents.wording.formatting import Formatter
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.sales.quantity_rules import count_vms
from wizard.persistence.languages import LANGUAGES, language
from wizard.project.examples import PROJECT_TEMPLATES, project_from_template
from wizard.ui.start.example_picture import PICTURE_FILE

PATH = asset_folder(AssetKind.RESOURCES) / PICTURE_FILE
EXAMPLE = "vmware-replacement"


def drawn_picture():
    template = next(template for template in PROJECT_TEMPLATES if template.id == EXAMPLE)
    scenes = {}
    for code in LANGUAGES:
        project = project_from_template(template, language(code))
        design = offer_with_drill_results(make_offer(project, bundled_sizer().size(project, DAY), on=DAY)).sized
        view = View("page", state=design.failures[0], has_captions=False)
        scene = design_picture(design, Formatter(language(code), "EUR"), measure_label, view).scene
        scenes[code] = [scene.width, scene.height, [[type(shape).__name__, *astuple(shape)] for shape in scene.shapes]]
    exact = json.dumps({"example": EXAMPLE, "vms": count_vms(project), "scenes": scenes})
    return json.loads(exact, parse_float=lambda text: round(float(text), 1))


@pytest.mark.slow
def test_the_stored_picture_is_that_of_its_example():
    assert json.loads(PATH.read_bytes()) == drawn_picture(), f"run python -m {__name__}"


if __name__ == "__main__":
    PATH.write_text(json.dumps(drawn_picture(), separators=(",", ":"), ensure_ascii=False) + "\n", encoding="utf-8")
