"""Time until the start page is painted, against an empty Qt window, in alternating processes.

``RACKWRIGHT_STARTS=15 pytest tests/benchmarks/test_start.py -s`` prints the ratios of the medians. No timing is
asserted.
"""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from statistics import median
from time import perf_counter

import pytest

STARTS = int(os.environ.get("RACKWRIGHT_STARTS", "3"))
_EXIT_ON_PAINT = """
import os
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QMainWindow
def drawn(window, event):
    QTimer.singleShot(0, lambda: os._exit(0))
"""
"""Exits the process once the window and its contents are painted."""
_EMPTY_WINDOW = """
class Bare(QMainWindow):
    paintEvent = drawn
app = QApplication([])
window = Bare()
window.resize(1440, 900)
window.show()
app.exec()
"""
_START_PAGE = """
from wizard.cli import main
QMainWindow.paintEvent = drawn
main([])
"""
_FULL_WINDOW = """
from wizard.cli import main
from wizard.ui.shell.content import WindowContent
WindowContent.attach = drawn
main([])
"""


def _measure_startup_ms(code: str, folder: Path) -> float:
    environment = os.environ | {"QT_QPA_PLATFORM": "offscreen", "RACKWRIGHT_CONFIG": str(folder)}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)  # users have compiled bytecode
    start = perf_counter()
    # Without pipes to wait on, the exit would be polled only every 50 ms.
    subprocess.run([sys.executable, "-c", code], check=True, env=environment, timeout=60, capture_output=True)
    return (perf_counter() - start) * 1000


@pytest.mark.benchmark(group="first window")
def test_first_window(benchmark, tmp_path):  # type: ignore[no-untyped-def]
    scripts = {
        "bare": _EXIT_ON_PAINT + _EMPTY_WINDOW,
        "start page": _EXIT_ON_PAINT + _START_PAGE,
        "the rest": _EXIT_ON_PAINT + _FULL_WINDOW,
    }
    times: dict[str, list[float]] = {name: [] for name in scripts}

    def run_round() -> None:
        for name, code in scripts.items():
            times[name].append(_measure_startup_ms(code, tmp_path))

    run_round()
    for samples in times.values():
        samples.clear()
    benchmark.pedantic(run_round, rounds=STARTS)
    figures = {f"{name} [ms]": round(median(samples)) for name, samples in times.items()}
    ratios = {
        name: round(median(samples) / median(times["bare"]), 2) for name, samples in times.items() if name != "bare"
    }
    benchmark.extra_info.update(figures, **{f"{name} to bare": ratio for name, ratio in ratios.items()})
    print(f"\n{figures}, to the bare window: {ratios}")
    assert all(len(samples) == STARTS for samples in times.values())
