"""Time until the start page is painted, against an empty Qt window, in alternating processes.

``RACKWRIGHT_STARTS=15 pytest tests/benchmarks/test_start.py -s`` prints the ratios of the medians. No timing is
asserted.
"""

from __future__ import annotations

from statistics import median

import pytest

from tests.benchmarks.runs import print_runs
from tests.benchmarks.start_time import EXIT_ON_PAINT, START_PAGE, STARTS, measure_startup_ms

_EMPTY_WINDOW = """
class Bare(QMainWindow):
    paintEvent = drawn
app = QApplication([])
window = Bare()
window.resize(1440, 900)
window.show()
app.exec()
"""
_FULL_WINDOW = """
from wizard.cli import main
from wizard.ui.shell.content import WindowContent
WindowContent.attach = drawn
main([])
"""


@pytest.mark.benchmark(group="first window")
def test_first_window(benchmark, tmp_path):  # type: ignore[no-untyped-def]
    scripts = {
        "bare": EXIT_ON_PAINT + _EMPTY_WINDOW,
        "start page": EXIT_ON_PAINT + START_PAGE,
        "the rest": EXIT_ON_PAINT + _FULL_WINDOW,
    }
    times: dict[str, list[float]] = {name: [] for name in scripts}

    def run_round() -> None:
        for name, code in scripts.items():
            times[name].append(measure_startup_ms(code, tmp_path))

    run_round()
    for samples in times.values():
        samples.clear()
    benchmark.pedantic(run_round, rounds=STARTS)
    figures = {f"{name} [ms]": round(median(samples)) for name, samples in times.items()}
    ratios = {
        name: round(median(samples) / median(times["bare"]), 2) for name, samples in times.items() if name != "bare"
    }
    benchmark.extra_info.update(figures, **{f"{name} to bare": ratio for name, ratio in ratios.items()})
    for name, samples in times.items():
        print_runs(name, [milliseconds / 1000 for milliseconds in samples])
    print(f"Ratios to the bare window: {ratios}")
    assert all(len(samples) == STARTS for samples in times.values())
