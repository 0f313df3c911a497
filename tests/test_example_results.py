"""The recorded design and bill of each example. After an intended sizing change, run this file to record them again."""

import json
from pathlib import Path

import pytest

from tests.support.days import DAY
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.persistence.projects import read_project

EXAMPLES = sorted((Path(__file__).parents[1] / "templates" / "examples").glob("*.json"))
RECORDED = Path(__file__).parent / "data" / "example-results.json"


def summarise(path):
    project = read_project(path)
    assessment = bundled_sizer().size(project, DAY)
    offer = make_offer(project, assessment, on=DAY)
    designs = {judged.id: judged.design for judged in assessment.topologies if judged.design}
    return {
        "offered": f"{offer.topology} {offer.total_net}",
        "designs": [
            f"{topology}: {design.storage.raw_bytes} raw, {design.storage.usable_bytes} usable, "
            f"{design.ports_per_node} ports, {design.price.total_net}"
            for topology, design in designs.items()
        ],
        "bill": [
            f"{line.quantity} x {line.part} = {line.net}" + (f" at {line.location}" if line.location else "")
            for line in offer.sized.bill
        ],
    }


@pytest.mark.sweep
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_example_gives_the_recorded_result(path):
    assert summarise(path) == json.loads(RECORDED.read_bytes())[path.stem]


if __name__ == "__main__":
    RECORDED.write_text(
        json.dumps({path.stem: summarise(path) for path in EXAMPLES}, indent=1) + "\n", encoding="utf-8"
    )
