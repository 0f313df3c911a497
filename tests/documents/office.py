"""LibreOffice computes a workbook anew.

Each workbook gets a process of its own: an office that stays and is handed one file after the other can stop answering.
What takes long, making the profile, happens once.
"""

import subprocess
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.heavy_tools import need_tool

_ALWAYS_RECALCULATE = """<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Calc/Formula/Load"><prop oor:name="OOXMLRecalcMode" oor:op="fuse">
<value>0</value></prop></item></oor:items>"""
_PATIENCE_SECONDS = 180


@cache
def _profile() -> TemporaryDirectory[str]:
    home = TemporaryDirectory(prefix="office-")
    user = Path(home.name) / "user"
    user.mkdir()
    (user / "registrymodifications.xcu").write_text(_ALWAYS_RECALCULATE)
    return home


def recalculated(content: bytes, folder: Path) -> bytes:
    """Return the workbook after LibreOffice has computed every formula anew."""
    (folder / "offer.xlsx").write_bytes(content)
    office = [need_tool("soffice"), f"-env:UserInstallation={Path(_profile().name).as_uri()}", "--headless"]
    command = [*office, "--norestore", "--convert-to", "xlsx", "--outdir", folder / "out", folder / "offer.xlsx"]
    subprocess.run(command, check=True, stdin=subprocess.DEVNULL, capture_output=True, timeout=_PATIENCE_SECONDS)
    return (folder / "out" / "offer.xlsx").read_bytes()


def remove_profile() -> None:
    """Remove what the office has stored, if it ran."""
    if _profile.cache_info().currsize:
        _profile().cleanup()
        _profile.cache_clear()
