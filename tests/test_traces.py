"""A report for those who mend the program: it says where, and nothing of what a customer has."""

from __future__ import annotations

from functools import partial

import pytest

from wizard.process import WorkerProcess
from wizard.traces import format_trace

SECRET, PRICE = "Musterwerk GmbH", 4711


def stumble(over: str) -> None:
    {}[over]


def fault_of(function: partial[None]) -> Exception:
    with pytest.raises(Exception) as caught:  # noqa: PT011 - of whichever kind it is
        function()
    return caught.value


def again() -> None:
    try:
        stumble(SECRET)
    except KeyError as error:
        raise ValueError(f"{SECRET} costs {PRICE}") from error


def test_values_are_left_out_and_places_are_named() -> None:
    said = format_trace(fault_of(partial(again)))
    assert SECRET not in said
    assert str(PRICE) not in said
    first, second = said.split("\n\n")
    assert first.endswith("KeyError")
    assert "in stumble\n    {}[over]\n" in first
    assert second.endswith("ValueError")
    assert "/home/" not in said
    assert "tests/test_traces.py:" in said


def test_words_that_name_only_code_stay() -> None:
    assert format_trace(fault_of(partial(stumble))).endswith("missing 1 required positional argument: 'over'")


def test_a_fault_of_the_other_process_says_where_it_was_there() -> None:
    said = format_trace(fault_of(partial(WorkerProcess().run, partial(stumble, SECRET))))
    assert "In another process:\n" in said
    assert "in stumble" in said
    assert SECRET not in said
