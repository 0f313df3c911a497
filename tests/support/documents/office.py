"""Recalculate workbooks with LibreOffice.

Each workbook gets its own process, because a long-running instance that is given many files can hang. The slow step,
creating the profile, happens once.
"""

import subprocess
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.heavy_tools import need_tool

_ALWAYS_RECALCULATE = """<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Calc/Formula/Load"><prop oor:name="OOXMLRecalcMode" oor:op="fuse">
<value>0</value></prop></item></oor:items>"""
_TIMEOUT_SECONDS = 180


@cache
def _profile_directory() -> TemporaryDirectory[str]:
    home = TemporaryDirectory(prefix="office-")
    user = Path(home.name) / "user"
    user.mkdir()
    (user / "registrymodifications.xcu").write_text(_ALWAYS_RECALCULATE, encoding="utf-8")
    return home


def recalculate_workbook(content: bytes, folder: Path) -> bytes:
    """Return the workbook after LibreOffice has recalculated every formula."""
    (folder / "offer.xlsx").write_bytes(content)
    office = [need_tool("soffice"), f"-env:UserInstallation={Path(_profile_directory().name).as_uri()}", "--headless"]
    command = [*office, "--norestore", "--convert-to", "xlsx", "--outdir", folder / "out", folder / "offer.xlsx"]
    subprocess.run(command, check=True, stdin=subprocess.DEVNULL, capture_output=True, timeout=_TIMEOUT_SECONDS)
    return (folder / "out" / "offer.xlsx").read_bytes()


def remove_profile() -> None:
    """Remove the LibreOffice profile, if one was created."""
    if _profile_directory.cache_info().currsize:
        _profile_directory().cleanup()
        _profile_directory.cache_clear()
