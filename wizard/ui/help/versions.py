"""What the log and the report of a bug begin with."""

import platform
import sys

from PySide6.QtCore import qVersion

from wizard import __version__


def versions() -> str:
    """Return what runs here, in one line."""
    return f"Rackwright {__version__} · Python {platform.python_version()} · Qt {qVersion()} · {sys.platform}"
