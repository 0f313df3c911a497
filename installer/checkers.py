#!/usr/bin/env python3
"""Unpack Debian's ifupdown2 and corosync into ``build/checkers``, to validate hand-over files in tests.

They are never installed, since they would take over this machine's network. No package script runs.
"""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

HOME = Path(__file__).resolve().parent.parent / "build" / "checkers"
PACKAGES = ("corosync", "ifupdown2", "python3-six")


def _run(folder: Path, *command: str) -> str:
    return subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, text=True, check=True, timeout=300).stdout


def _download(folder: Path, *options: str) -> None:
    """Download the packages and any of their libraries that this machine lacks."""
    apt = ("apt-get", "-o", "Acquire::Retries=3", *options)
    planned = _run(folder, *apt, "--simulate", "--no-install-recommends", "install", *PACKAGES)
    libraries = [line.split()[1] for line in planned.splitlines() if line.startswith("Inst lib")]
    _run(folder, *apt, "download", *PACKAGES, *libraries)


def unpack() -> None:
    """Create the checkers folder atomically."""
    HOME.parent.mkdir(exist_ok=True)
    with TemporaryDirectory(dir=HOME.parent) as name:
        folder = Path(name)
        try:
            _download(folder)
        except subprocess.CalledProcessError:  # the machine's package lists are stale or missing: use private ones
            (folder / "lists" / "partial").mkdir(parents=True)
            own = ("-o", f"Dir::State::Lists={folder / 'lists'}", "-o", f"Dir::Cache={folder}")
            _run(folder, "apt-get", *own, "update")
            _download(folder, *own)
        for package in folder.glob("*.deb"):
            _run(folder, "dpkg-deb", "--extract", package.name, "root")
        (folder / "root").rename(HOME)


if __name__ == "__main__" and shutil.which("apt-get") and not HOME.exists():
    try:
        unpack()
    except (OSError, subprocess.SubprocessError) as fault:
        sys.exit(f"error: {fault}")
