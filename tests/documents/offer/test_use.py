"""An offer says whether it was sized by what VMs use, and with which reserve."""

from __future__ import annotations

from datetime import date

import pytest

from wizard.documents.blocks import NoteBlock, Paragraph, Table
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.editions import Edition
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.project import Project
from wizard.model.text import ENGLISH

DAY = date(2026, 11, 22)


def words(edition: Edition, **answers: object) -> tuple[str, str]:
    """Return the sentences of a document that speak of use, and the cells about it."""
    group = {"name": "all", "count": 20, "vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}
    use = {"cpu_percent": 20, "memory": "6 GiB", "days": 30}
    workload = {"groups": [{**group, "measured": use}], **answers}
    project = Project.model_validate({"format": "rackwright-project/1", "workload": workload})
    offer = make_offer(project, bundled_sizer().size(project, DAY), on=DAY, view="customer")
    blocks = offer_document(offer, ENGLISH, edition=edition).blocks
    said = [one.text for one in blocks if isinstance(one, NoteBlock | Paragraph) and "In use:" in one.text]
    cells = [str(cell) for one in blocks if isinstance(one, Table) for row in one.rows for cell in row.cells]
    return " ".join(said).replace("\xa0", " "), " ".join(cells).replace("\xa0", " ")


@pytest.mark.parametrize("edition", ["offer", "annex", "complete"])
def test_sizing_by_use_is_never_silent(edition: Edition) -> None:
    said, cells = words(edition, size_by="measured", reserve_percent=40)
    assert "20 % of 80 vCPUs, 120 GiB of 320 GiB memory; measured over 30 days" in said
    assert "for this usage plus 40 % headroom" in said
    assert "20 %, 6 GiB" in cells


def test_what_was_measured_stands_beside_what_counts() -> None:
    said, _ = words("offer")
    assert "sized by their allocated resources" in said
