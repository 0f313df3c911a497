"""Run generated scripts."""

import subprocess
import sys

import pytest

from tests.support.heavy_tools import need_tool


def run_command(*command, **options):
    return subprocess.run(command, input="", capture_output=True, encoding="utf-8", timeout=120, check=False, **options)


def run_bash(script, folder):
    if sys.platform != "linux":
        pytest.skip("the commands are for Linux")
    return run_command(need_tool("bash"), "-c", script, cwd=folder)
