"""Crash reports show code locations but contain no customer data."""

from __future__ import annotations

from functools import partial

import pytest

from wizard.process import WorkerProcess
from wizard.traces import format_trace

SECRET = "Musterwerk GmbH"
PRICE = 4711


def stumble(over: str) -> None:
    {}[over]


def capture_exception(function: partial[None]) -> Exception:
    with pytest.raises(Exception) as caught:  # noqa: PT011 - of whichever kind it is
        function()
    return caught.value


def raise_chained_error() -> None:
    try:
        stumble(SECRET)
    except KeyError as error:
        raise ValueError(f"{SECRET} costs {PRICE}") from error


def test_trace_omits_values_and_shows_code_locations() -> None:
    trace = format_trace(capture_exception(partial(raise_chained_error)))
    assert SECRET not in trace
    assert str(PRICE) not in trace
    first, second = trace.split("\n\n")
    assert first.endswith("KeyError")
    assert "in stumble\n    {}[over]\n" in first
    assert second.endswith("ValueError")
    assert "/home/" not in trace
    assert "tests/test_traces.py:" in trace


def test_trace_keeps_messages_that_mention_only_code() -> None:
    assert format_trace(capture_exception(partial(stumble))).endswith("missing 1 required positional argument: 'over'")


@pytest.mark.slow
def test_trace_includes_the_worker_process_traceback() -> None:
    trace = format_trace(capture_exception(partial(WorkerProcess().run, partial(stumble, SECRET))))
    assert "In another process:\n" in trace
    assert "in stumble" in trace
    assert SECRET not in trace
