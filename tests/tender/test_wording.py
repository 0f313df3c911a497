"""Requirements in many wordings, written and labelled by a language model, against one design.

It has 4 rack servers of 1 U, each with one EPYC of 64 cores at 2.3 GHz, 768 GiB, 5 SATA SSDs of 7.68 TB, 2 M.2 boot
drives and 4 × 25 GbE. Ceph keeps 3 replicas. The warranty is 5 years on site.
"""

from __future__ import annotations

import pytest

from tests.support.tender.answers import answer, read_rows

ROWS = read_rows("requirements.csv")


@pytest.mark.slow
@pytest.mark.parametrize(("label", "feature", "value"), ROWS)
def test_only_met_requirements_are_fulfilled_and_only_unmet_ones_missed(label: str, feature: str, value: str) -> None:
    result = answer(feature, value)
    assert result.status == ("fulfilled" if label == "met" else None)
    assert not result.is_missed or label == "not met"


@pytest.mark.parametrize(
    ("text", "is_missed"),
    [
        ("At least 6 servers", True),
        ("mind. 4 TB Arbeitsspeicher", True),
        ("mind. 1 TB Arbeitsspeicher", False),
        ("At least 4 NVMe SSDs per server", True),
        ("2 x 100 GbE per node", True),
        ("At most 32 cores per server", True),
        ("Backup on tape", True),
        ("Premium subscription", True),
        ("512 GB RAM per server", False),
        ("Each server supports 2 TB RAM", False),
        ("At most 5 servers", False),
        ("48 SSDs", False),
    ],
)
def test_a_miss_needs_a_figure_that_contradicts_the_requirement(text: str, is_missed: bool) -> None:
    result = answer(text)
    assert (result.status, result.is_missed) == (None, is_missed)


@pytest.mark.parametrize(
    ("warranty", "status"),
    [("60 Monate vor Ort", "fulfilled"), ("5 years", None), ("5 years on site, except drives", None), ("", None)],
)
def test_the_offers_warranty_counts_only_if_all_of_it_is_understood(warranty: str, status: str | None) -> None:
    assert answer("3 years on-site warranty", warranty=warranty).status == status
