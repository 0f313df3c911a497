"""Mixed flash and hard-disk storage: the offer and the workbook show each pool and its demand."""

from __future__ import annotations

import pytest

from tests.support.days import DAY
from tests.support.documents.reading import workbook_cells
from wizard.documents.blocks import Paragraph, Table
from wizard.documents.offer.document import offer_document
from wizard.documents.workbook.document import workbook
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH

SERVERS = {"name": "servers", "count": 10, "vcpus": 4, "memory": "16 GiB", "disk": "200 GiB", "storage": "flash"}
PLANS = {"name": "plans", "vcpus": 4, "memory": "16 GiB", "disk": "60 TiB", "storage": "disk"}


@pytest.fixture(scope="module")
def offer() -> Offer:
    data = {
        "format": "rackwright-project/1",
        "workload": {"groups": [SERVERS, PLANS], "years": 0},
        "availability": {"ha": False},
        "backup": {"wanted": False},
    }
    project = Project.model_validate(data)
    return make_offer(project, bundled_sizer().size(project, DAY), on=DAY, view="customer")


@pytest.mark.slow
def test_an_offer_lists_the_pools(offer: Offer) -> None:
    blocks = offer_document(offer, ENGLISH, edition="complete").blocks
    bars = [block for block in blocks if isinstance(block, Table) and block.columns[-1].kind == "bar"]
    assert [bar.columns[0].title for bar in bars] == ["Flash, TiB", "Hard disks, TiB"]
    assert any(
        "Hard disks are fast enough for the data of: plans." in block.text
        for block in blocks
        if isinstance(block, Paragraph)
    )


@pytest.mark.slow
def test_a_workbook_calculates_how_full_each_pool_is(offer: Offer) -> None:
    content = workbook(offer, ENGLISH, edition="complete")
    cached, formulas = (workbook_cells(content, values=values)["Capacity"] for values in (True, False))
    row, bar_row = (address[1:] for address, value in cached.items() if value == "Hard disks")
    available, needed, used = (cached[f"{column}{row}"] for column in "BCD")
    assert needed == 60
    assert cached[f"E{bar_row}"] == pytest.approx(float(str(available)) - 60)
    exact = offer.design.storage.pools[1].usable_bytes / 2**40
    assert 0 <= exact - float(str(available)) < 0.01
    assert used == pytest.approx(60 / exact)
    assert str(formulas[f"B{row}"]).startswith("=ROUNDDOWN(ROUND('Calculations'!")
    assert str(formulas[f"D{row}"]).startswith("=IF(")
