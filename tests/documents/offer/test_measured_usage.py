"""An offer states whether it was sized by measured VM usage, and with how much headroom."""

from __future__ import annotations

import pytest

from tests.support.days import DAY
from wizard.documents.blocks import NoteBlock, Paragraph, Table
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.editions import Edition
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH


def usage_texts(edition: Edition, **answers: object) -> tuple[str, str]:
    """Return a document's sentences about measured usage and the text of its table cells."""
    group = {"name": "all", "count": 20, "vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}
    usage = {"cpu_percent": 20, "memory": "6 GiB", "days": 30}
    workload = {"groups": [{**group, "measured": usage, "network_mbps": 17}], **answers}
    project = Project.model_validate({"format": "rackwright-project/1", "workload": workload})
    offer = make_offer(project, bundled_sizer().size(project, DAY), on=DAY, view="customer")
    blocks = offer_document(offer, ENGLISH, edition=edition).blocks
    sentences = [
        block.text for block in blocks if isinstance(block, NoteBlock | Paragraph) and "The VMs use" in block.text
    ]
    cells = [str(cell) for block in blocks if isinstance(block, Table) for row in block.rows for cell in row.cells]
    return " ".join(sentences).replace("\xa0", " "), " ".join(cells).replace("\xa0", " ")


@pytest.mark.slow
@pytest.mark.parametrize("edition", ["offer", "annex", "complete"])
def test_sizing_by_measured_usage_is_always_stated(edition: Edition) -> None:
    text, cells = usage_texts(edition, size_by="measured", reserve_percent=40)
    assert "20 % of 80 vCPUs and 120 GiB of 320 GiB memory, measured over 30 days" in text
    assert "measured over 30 days. Cores are sized for the CPU load plus 40 %" in text
    assert ("17 CPU 20 %, RAM 6 GiB" in cells) is (edition != "offer")


@pytest.mark.slow
def test_usage_note_states_when_sizing_is_by_allocation() -> None:
    text, _ = usage_texts("complete")
    assert "sized by their allocated resources" in text
