"""How long until the start page is drawn, beside a bare window of Qt, in processes of their own and in turn.

Until the rest is read too, a click waits for it. Both times are told.
``RACKWRIGHT_STARTS=15 pytest tests/benchmarks/test_start.py -s`` prints the ratios of the medians; nothing is asserted
about seconds.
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
_DRAWN = """
import os
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QMainWindow
def drawn(window, event):
    QTimer.singleShot(0, lambda: os._exit(0))
"""
"""The process ends when the window and all in it have been drawn."""
_BARE = """
class Bare(QMainWindow):
    paintEvent = drawn
app = QApplication([])
window = Bare()
window.resize(1440, 900)
window.show()
app.exec()
"""
_PAGE = """
from wizard.cli import main
QMainWindow.paintEvent = drawn
main([])
"""
_REST = """
from wizard.cli import main
from wizard.ui.shell.content import WindowContent
WindowContent.attach = drawn
main([])
"""


def _start(code: str, folder: Path) -> float:
    environment = os.environ | {"QT_QPA_PLATFORM": "offscreen", "RACKWRIGHT_CONFIG": str(folder)}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)  # users have compiled bytecode
    began = perf_counter()
    # Without pipes to wait on, the end would be looked for every 50 ms only.
    subprocess.run([sys.executable, "-c", code], check=True, env=environment, timeout=60, capture_output=True)
    return (perf_counter() - began) * 1000


@pytest.mark.benchmark(group="first window")
def test_first_window(benchmark, tmp_path):  # type: ignore[no-untyped-def]
    ways = {"bare": _DRAWN + _BARE, "start page": _DRAWN + _PAGE, "the rest": _DRAWN + _REST}
    times: dict[str, list[float]] = {name: [] for name in ways}

    def each() -> None:
        for name, code in ways.items():
            times[name].append(_start(code, tmp_path))

    each()
    for taken in times.values():
        taken.clear()
    benchmark.pedantic(each, rounds=STARTS)
    figures = {f"{name} [ms]": round(median(taken)) for name, taken in times.items()}
    ratios = {name: round(median(taken) / median(times["bare"]), 2) for name, taken in times.items() if name != "bare"}
    benchmark.extra_info.update(figures, **{f"{name} to bare": ratio for name, ratio in ratios.items()})
    print(f"\n{figures}, to the bare window: {ratios}")
    assert all(len(taken) == STARTS for taken in times.values())
