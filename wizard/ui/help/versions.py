"""The version line that starts the log and every bug report."""

import platform
import sys

from PySide6.QtCore import qVersion

from wizard import __version__


def version_line() -> str:
    """Return the versions of Rackwright, Python and Qt and the platform, in one line."""
    return f"Rackwright {__version__} · Python {platform.python_version()} · Qt {qVersion()} · {sys.platform}"
