"""Entry point for the build with a bundled Python; run by ``starter.c``."""

import sys

# Set before any import: a child process must be this program again, because sys.executable is the starter.
sys.frozen = True  # type: ignore[attr-defined]

from wizard.cli import main  # noqa: E402

if __name__ == "__main__":
    sys.exit(main())
