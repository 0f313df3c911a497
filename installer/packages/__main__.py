"""Build one packaging target; run by ``installer/build.py`` in the checkout's environment."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable
from hashlib import sha256
from pathlib import Path

from installer.bootstrap import SetupError
from installer.packages import contents, deb, trial, windows


def _check() -> list[Path]:
    setup, portable = windows.built()
    package, wheel = deb.built(), contents.built_wheel()
    with trial.screen() as display:
        trial.windows(setup, portable, display)
        for suite in trial.DEBIAN:
            trial.debian(package, suite, display)
    return [setup, portable, package, wheel]


TARGETS: dict[str, Callable[[], list[Path]]] = {
    "windows": windows.built,
    "deb": lambda: [deb.built()],
    "wheel": lambda: [contents.built_wheel()],
    "check": _check,
}


def main(target: str) -> int:
    """Build a target and print each file with its hash, for the release notes."""
    os.environ["SOURCE_DATE_EPOCH"] = str(contents.moment())
    try:
        for path in TARGETS[target]():
            print(f"{sha256(path.read_bytes()).hexdigest()}  {path.relative_to(contents.ROOT)}")
    except (SetupError, OSError, ValueError) as fault:
        print(f"build: {fault}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
