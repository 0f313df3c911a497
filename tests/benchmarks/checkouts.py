"""Run a benchmark script with the code of any checkout, and compare the results."""

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
BASELINE_COMMIT = "ca9aae99"
"""Version 0.12.0: the baseline unless ``--against`` names a checkout."""


def start_script(checkout, settings_folder, name, *arguments):
    """Start a checkout's own copy of a script of this folder, which knows where that checkout has its modules."""
    return _start(checkout, settings_folder, checkout / "tests" / "benchmarks" / name, arguments)


def start_shared_script(checkout, settings_folder, name, *arguments):
    """Start this folder's copy of a script with the code of a checkout, whose own copy cannot measure the same."""
    return _start(checkout, settings_folder, Path(__file__).with_name(name), arguments)


def _start(checkout, settings_folder, script, arguments):
    environment = os.environ | {"PYTHONPATH": str(checkout), "RACKWRIGHT_CONFIG": str(settings_folder)}
    command = [sys.executable, script, *arguments]
    return subprocess.Popen(
        command, cwd=checkout, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8"
    )


def print_ratios(title, measured, reference):
    """Print two sets of durations in seconds, by name, and their ratios."""
    print(f"\n{title}")
    for name, seconds in measured.items():
        print(f"{name:28} {seconds * 1000:7.1f} ms {reference[name] * 1000:7.1f} ms {seconds / reference[name]:5.2f}")


def command_seconds(checkout, settings_folder, *arguments):
    """Return the CPU time of a command of a checkout, with that of the processes it starts."""
    environment = os.environ | {"PYTHONPATH": str(checkout), "RACKWRIGHT_CONFIG": str(settings_folder)}
    command = [sys.executable, "-m", "wizard.cli", *arguments]
    before = sum(os.times()[2:4])
    subprocess.run(command, cwd=checkout, env=environment, check=True, capture_output=True)
    return sum(os.times()[2:4]) - before
