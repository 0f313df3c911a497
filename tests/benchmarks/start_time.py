"""Time the start of the window in a process of its own."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from time import perf_counter

from tests.benchmarks.runs import RUNS

STARTS = int(os.environ.get("RACKWRIGHT_STARTS", RUNS))
EXIT_ON_PAINT = """
import os
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QMainWindow
def drawn(window, event):
    QTimer.singleShot(0, lambda: os._exit(0))
"""
"""Exits the process once the window and its contents are painted."""
START_PAGE = """
from wizard.cli import main
QMainWindow.paintEvent = drawn
main([])
"""


def measure_startup_ms(code: str, folder: Path) -> float:
    environment = os.environ | {"QT_QPA_PLATFORM": "offscreen", "RACKWRIGHT_CONFIG": str(folder)}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)  # users have compiled bytecode
    start = perf_counter()
    # Without pipes to wait on, the exit would be polled only every 50 ms.
    subprocess.run([sys.executable, "-c", code], check=True, env=environment, timeout=60, capture_output=True)
    return (perf_counter() - start) * 1000
