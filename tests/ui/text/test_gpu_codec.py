"""The GPU column of the workload table."""

import pytest

from wizard.model.inputs.workload import GpuNeed
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.ui.text.equipment import GpuCodec
from wizard.ui.widgets.tables.row_operations import sorted_row_indices

NEEDS = {
    "": None,
    "2 GB": GpuNeed(memory=2 * GIB),
    "2 x 48 GiB": GpuNeed(cards=2, memory=48 * GIB),
    "1 Karte": GpuNeed(cards=1),
}


@pytest.mark.parametrize(("text", "need"), NEEDS.items())
def test_a_gpu_is_read_and_written(text, need):
    codec = GpuCodec()
    assert codec.parse(text, ENGLISH) == need == codec.parse(codec.to_text(need, ENGLISH), ENGLISH)


@pytest.mark.parametrize("text", ["2", "yes", "L4"])
def test_text_that_is_neither_a_share_nor_cards_is_refused(text):
    with pytest.raises(InputFault, match="a share such as"):
        GpuCodec().parse(text, ENGLISH)


def test_the_column_sorts_shares_before_whole_cards():
    assert sorted_row_indices(list(NEEDS.values()), lambda need: need, descending=False) == [1, 3, 2, 0]
