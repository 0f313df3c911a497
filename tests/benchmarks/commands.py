"""Time and peak memory of a command in a process of its own."""

import subprocess
import sys
from time import perf_counter
from typing import NamedTuple

import pytest

from tests.benchmarks.runs import RUNS, print_runs

_LONG_SECONDS = 20
needs_peak_memory = pytest.mark.skipif(sys.platform != "linux", reason="reads the peak memory from /proc")

# Linux carries ru_maxrss over from the parent through fork and exec; VmHWM starts anew with each program.
_RUN_AND_PRINT_PEAK = """
import sys
from pathlib import Path
from wizard.cli import main
try:
    sys.exit(main())
finally:
    print(Path("/proc/self/status").read_text().partition("VmHWM:")[2].split()[0], file=sys.stderr)
"""


class Usage(NamedTuple):
    """Wall-clock time and peak resident memory."""

    seconds: float
    megabytes: float


def run_command(*arguments):
    """Run a command of Rackwright; the memory excludes that of any process that it starts."""
    command = [sys.executable, "-c", _RUN_AND_PRINT_PEAK, *arguments]
    started = perf_counter()
    result = subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, encoding="utf-8", check=False)
    seconds = perf_counter() - started
    assert result.returncode == 0, result.stderr
    return Usage(seconds, int(result.stderr.split()[-1]) * 1024 / 1e6)


def measure_command(name, *arguments, out=None):
    """Print and return a command's median usage. Each run writes to a new path that begins with ``out``.

    A command that takes long runs only once.
    """
    runs = []
    for number in range(RUNS):
        output = () if out is None else ("--out", out.with_stem(f"{out.stem}-{number}"))
        runs.append(run_command(*arguments, *output))
        if runs[0].seconds > _LONG_SECONDS:
            break
    print_runs(name, *zip(*runs, strict=True))
    return sorted(runs)[len(runs) // 2]
