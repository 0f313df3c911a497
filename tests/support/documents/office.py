"""Recalculate workbooks with LibreOffice.

Each workbook gets its own process, because a long-running instance that is given many files can hang. The profile is
created once.
"""

import subprocess
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.heavy_tools import need_tool

_SETTINGS = """<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Calc/Formula/Load"><prop oor:name="OOXMLRecalcMode" oor:op="fuse">
<value>0</value></prop></item>
<item oor:path="/org.openoffice.Setup/Product"><prop oor:name="ooSetupLastVersion" oor:op="fuse">
<value>999.0</value></prop></item></oor:items>"""
"""Recalculate on loading, and claim that a later version has run.

After an upgrade, LibreOffice tests its graphics, which takes two thirds of a start. Without a window it never records
its version, so it would do that every time.
"""
_MACROS = """<?xml version="1.0" encoding="UTF-8"?>
<script:module xmlns:script="http://openoffice.org/2000/script" script:name="Module1" script:language="StarBasic">
Sub EditRows(source, target, title, steps)
    Dim hidden(0) As New com.sun.star.beans.PropertyValue
    hidden(0).Name = "Hidden"
    hidden(0).Value = True
    book = StarDesktop.loadComponentFromURL(source, "_blank", 0, hidden())
    sheet = book.Sheets.getByName(title)
    sheet.unprotect("")
    For Each entry In Split(steps, ";")
        words = Split(entry, " ")
        If words(0) = "delete" Then sheet.Rows.removeByIndex(CLng(words(1)) - 1, 1)
        If words(0) = "insert" Then sheet.Rows.insertByIndex(CLng(words(1)) - 1, 1)
        If words(0) = "enter" Then sheet.getCellRangeByName(words(1)).Formula = words(2)
    Next
    Dim format(0) As New com.sun.star.beans.PropertyValue
    format(0).Name = "FilterName"
    format(0).Value = "Calc MS Excel 2007 XML"
    book.storeToURL(target, format())
    book.close(True)
End Sub
</script:module>"""
_TIMEOUT_SECONDS = 180


@cache
def _profile_directory() -> TemporaryDirectory[str]:
    home = TemporaryDirectory(prefix="office-")
    user = Path(home.name) / "user"
    user.mkdir()
    (user / "registrymodifications.xcu").write_text(_SETTINGS, encoding="utf-8")
    return home


def recalculate_workbook(content: bytes, folder: Path) -> bytes:
    """Return the workbook after LibreOffice has recalculated every formula."""
    (folder / "offer.xlsx").write_bytes(content)
    _run_office("--convert-to", "xlsx", "--outdir", folder / "out", folder / "offer.xlsx")
    return (folder / "out" / "offer.xlsx").read_bytes()


def edit_rows(content: bytes, title: str, steps: Iterable[str], folder: Path) -> bytes:
    """Return the workbook after LibreOffice has taken steps such as "delete 7", "insert 5" and "enter J5 100"."""
    source = folder / "before.xlsx"
    target = folder / "after.xlsx"
    source.write_bytes(content)
    module = Path(_profile_directory().name) / "user" / "basic" / "Standard" / "Module1.xba"
    if not module.exists():  # The first start creates the library, and would overwrite the macro.
        _run_office("--terminate_after_init")
    module.write_text(_MACROS, encoding="utf-8")
    arguments = (source.as_uri(), target.as_uri(), title, ";".join(steps))
    quoted = ",".join(f'"{argument}"' for argument in arguments)
    _run_office(f"macro:///Standard.Module1.EditRows({quoted})")
    return target.read_bytes()


def _run_office(*arguments: str | Path) -> None:
    profile = f"-env:UserInstallation={Path(_profile_directory().name).as_uri()}"
    command = [need_tool("soffice"), profile, "--headless", "--norestore", *arguments]
    subprocess.run(command, check=True, stdin=subprocess.DEVNULL, capture_output=True, timeout=_TIMEOUT_SECONDS)


def remove_profile() -> None:
    """Remove the LibreOffice profile, if one was created."""
    if _profile_directory.cache_info().currsize:
        _profile_directory().cleanup()
        _profile_directory.cache_clear()
