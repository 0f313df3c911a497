"""Content of the About box: versions of the program and its dependencies, and the age of its prices."""

from __future__ import annotations

import platform
from collections.abc import Iterator
from hashlib import sha256

from PySide6.QtCore import qVersion

from wizard import __version__
from wizard.assets import Assets, folder
from wizard.ui.state.services import Services, fault_lines
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr

_SHOWN = 8
"""Number of hex digits shown; enough to distinguish two rulebooks."""


def about(services: Services) -> Iterator[str]:
    """Yield the lines of the About box, including the error if the catalogue cannot be read."""
    yield tr("Version {version}", version=__version__)
    yield f"Python {platform.python_version()} · Qt {qVersion()}"
    written = (folder(Assets.RESOURCES) / "rulebook.toml").read_bytes().replace(b"\r\n", b"\n")
    rules, digest = len(services.rulebook()), sha256(written).hexdigest()[:_SHOWN]
    yield tr("Rulebook {version}: {n:rule|rules}", version=digest, n=rules)
    yield ""
    yield from _prices(services)
    yield ""
    yield tr(
        "Get newer versions from the same source as this one. Install over this version: settings and projects are "
        "kept."
    )
    yield tr("The program never connects to the Internet, not even to check for updates.")


def _prices(services: Services) -> Iterator[str]:
    try:
        catalogue = services.prices.catalogue()
    except services.faults as fault:
        yield from fault_lines(fault, i18n.current())
        return
    yield i18n.current().translate(catalogue.title)
    days = [part.price.date for part in catalogue.parts.values()]
    if days:
        age = max((services.today() - max(days)).days, 0)
        yield tr("Latest price: {day}, {n:day|days} old", day=max(days), n=age)
    yield tr("Import a newer price list under “Prices and parts”.")
