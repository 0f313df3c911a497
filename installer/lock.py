#!/usr/bin/env python3
"""Regenerate the lock files from ``pyproject.toml``; needs ``uv`` (``pip install uv``) and network access.

Locked versions are kept unless ``--upgrade`` is given. The files contain hashes but no index URL, and apply to every
operating system.
"""

import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
COMPILE_COMMAND = ("uv", "pip", "compile", "--quiet", "--generate-hashes", "--universal", "--python-version", "3.15")
# Wheels only, as bootstrap.py installs them; no header, which would quote the machine's own command line.
COMMON_OPTIONS = ("--only-binary", ":all:", "--no-header", "--no-emit-index-url", "--no-emit-find-links")
# The distributable packages include everything, including the signature extra.
PACKAGES_OPTIONS = ("-c", "requirements.lock", "-c", "requirements-dev.lock", "--extra", "sign")
LOCKS = {
    "requirements.lock": ("--group", "build"),
    "requirements-dev.lock": ("--group", "dev", "-c", "requirements.lock"),
    "requirements-packages.lock": PACKAGES_OPTIONS,
}


def main(options: list[str]) -> int:
    """Compile the runtime lock, then the others with the same versions."""
    for lock, selection in LOCKS.items():
        command = [*COMPILE_COMMAND, *COMMON_OPTIONS, *options, "pyproject.toml", *selection, "-o", lock]
        try:
            status = subprocess.call(command, cwd=ROOT)
        except FileNotFoundError:
            print("lock: uv is not installed; pip install uv", file=sys.stderr)
            return 1
        if status != 0:
            print(f"lock: {lock} was not written", file=sys.stderr)
            return status
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
