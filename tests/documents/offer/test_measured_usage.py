"""An offer states whether it was sized by measured VM usage, and with how much headroom."""

from __future__ import annotations

import pytest

from tests.support.days import DAY
from tests.support.documents.small_offers import offer_for
from wizard.documents.blocks import NoteBlock, Paragraph, Table
from wizard.documents.offer.document import offer_document, offer_source
from wizard.documents.offer.editions import Edition
from wizard.documents.offer.technical.requirements import workload_table
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language

GROUP = {"name": "all", "count": 20, "vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}


def usage_texts(edition: Edition, **answers: object) -> tuple[str, str]:
    """Return a document's sentences about measured usage and the text of its table cells."""
    usage = {"cpu_percent": 20, "memory": "6 GiB", "days": 30}
    workload = {"groups": [{**GROUP, "measured": usage, "network_mbps": 17}], **answers}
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


@pytest.mark.slow
@pytest.mark.parametrize(("measured", "printed"), [(16.2, 16), (16.7, 17)])
def test_a_group_rounds_its_cpu_load_like_the_total(measured: float, printed: int) -> None:
    text, cells = usage_texts("annex", groups=[GROUP | {"measured": {"cpu_percent": measured}}], size_by="measured")
    assert f"{printed} % of 80 vCPUs" in text
    assert f"CPU {printed} %" in cells


@pytest.mark.slow
def test_used_disk_space_is_listed_without_a_measured_load() -> None:
    _, cells = usage_texts("annex", groups=[GROUP | {"disk_used": "40 GiB"}])
    assert "disk 40 GiB" in cells


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "code", "printed"),
    [
        ("4 vCPU, 16 GiB, powered off", "de", "4 vCPU, 16 GiB, ausgeschaltet"),
        ("4 vCPU, 16 GiB, ausgeschaltet", "en", "4 vCPU, 16 GiB, powered off"),
        ("Archive, powered off", "de", "Archive, powered off"),
    ],
)
def test_only_a_generated_group_name_is_translated(name: str, code: str, printed: str) -> None:
    offer = offer_for(workload={"groups": [GROUP | {"name": name}]})
    assert workload_table(offer_source(offer, language(code))).rows[0].cells[0] == printed
