"""Usable amounts, failures, sums and scopes, against the design of ``test_wording``. The rows are model-labelled.

Its VMs get 228 of 256 cores and 2.72 of 3 TiB, or 171 cores and 2.04 TiB after a failure. 29 TB of storage are usable.
"""

from __future__ import annotations

import pytest

from tests.support.tender.answers import answer, proofs, read_rows
from wizard.model.inputs.tender import Requirement
from wizard.tender.answering.answers import propose_answer

ROWS = read_rows("qualified_requirements.csv")


@pytest.mark.slow
@pytest.mark.parametrize(("label", "feature", "value"), ROWS)
def test_no_row_gets_an_untrue_verdict(label: str, feature: str, value: str) -> None:
    result = answer(feature, value)
    assert not result.is_missed if label == "met" else result.status is None


def test_most_met_rows_are_still_answered() -> None:
    statuses = [answer(feature, value).status for label, feature, value in ROWS if label == "met"]
    assert (statuses.count("fulfilled"), len(statuses)) == (19, 25)


@pytest.mark.parametrize(
    ("text", "limit"),
    [
        ("At least {} usable cores in total", 228),
        ("Im Cluster müssen mindestens {} Kerne verfügbar sein.", 228),
        ("Insgesamt mindestens {} Kerne, N+1", 171),
        ("At least {} nodes (N+1)", 3),
    ],
)
def test_the_qualified_figure_is_the_limit(text: str, limit: int) -> None:
    assert [answer(text.format(number)).status for number in (limit, limit + 1)] == ["fulfilled", None]


@pytest.mark.parametrize(
    ("headings", "cores", "verdict"),
    [
        ((), 64, "fulfilled"),
        ((), 100, "question"),
        (("Hardware",), 100, "question"),
        (("Cluster and nodes",), 100, "question"),
        (("1 Cluster",), 256, "fulfilled"),
        (("Gesamtsystem", "Rechenleistung"), 257, "missed"),
        (("Cluster", "Nodes"), 100, "missed"),
        (("Cluster", "CPU"), 100, "missed"),
        (("Cluster", "VMs"), 228, "fulfilled"),
        (("Cluster", "VMs"), 229, "open"),
        (("Cluster", "Hochverfügbarkeit"), 171, "fulfilled"),
        (("Cluster", "Hochverfügbarkeit"), 172, "open"),
    ],
)
def test_headings_decide_the_scope(headings: tuple[str, ...], cores: int, verdict: str) -> None:
    result = propose_answer(Requirement(1, "1", f"At least {cores} cores.", "exclusion", beside=headings), proofs(""))
    assert (result.status or ("question" if result.asks_scope else "missed" if result.is_missed else "open")) == verdict


@pytest.mark.parametrize(
    "text", ["Servers with at least 100 cores", "At least 4 nodes, at least 1 TB RAM", "At least 100 cores, 2 GHz"]
)
def test_a_sentence_about_a_server_overrules_its_heading(text: str) -> None:
    assert propose_answer(Requirement(1, "1", text, "exclusion", beside=("Cluster",)), proofs("")).is_missed
