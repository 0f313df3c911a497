"""The Python of the Windows packages: conda-forge's win-64 build with the libraries that it links."""

from __future__ import annotations

import io
import os
import re
import subprocess
import tarfile
import zipfile
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path, PurePosixPath
from typing import Final
from urllib.request import urlopen

from installer.bootstrap import SetupError
from installer.packages import contents

LOCK: Final = contents.ROOT / "installer" / "packages" / "windows-runtime.lock"
STANDARD_LIBRARY: Final = "stdlib"
_CHANNEL: Final = ""
"""The public channel; the variable ``CONDA_FORGE_URL`` names a mirror."""
_TIMEOUT_SECONDS: Final = 180
_UNUSED_FILES: Final = re.compile(
    r"^Lib/(test|idlelib|tkinter|turtledemo|ensurepip|venv|pydoc_data|sqlite3|site-packages)/"
    r"|^DLLs/(_test|_ctypes_test|xxlimited|_tkinter|_sqlite3)|(vcamp|vccorlib)140"
    # With it, the preview of an offer crashes under Wine 8; Python identifies the system without it too.
    r"|^DLLs/_wmi"
)


def runtime_files() -> Iterator[tuple[str, bytes]]:
    """Yield the runtime's files by their paths in the program folder, with each package's licence."""
    for line in LOCK.read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            digest, name = line.split()
            for member, content in _package_members(_download_package(name, digest)):
                if target := target_path(name.rsplit("-", 2)[0], member):
                    yield target, content


def target_path(package: str, member: str) -> str | None:
    """Return where a file of a conda package goes in the program folder; None if the program does not need it."""
    path = PurePosixPath(member)
    if _UNUSED_FILES.search(member):
        return None
    if member.startswith("info/licenses/"):
        return f"licenses/{package}/{path.name}"
    if path.parts[0] == "Lib":
        return str(STANDARD_LIBRARY / path.relative_to("Lib")) if path.suffix == ".py" else None
    is_binary = path.suffix in (".dll", ".pyd") and str(path.parent) in (".", "DLLs", "Library/bin")
    return path.name if is_binary else None


def _download_package(name: str, digest: str) -> Path:
    path = contents.WORK_DIR / "files" / "conda" / name
    if not (path.is_file() and sha256(path.read_bytes()).hexdigest() == digest):
        url = f"{os.environ.get('CONDA_FORGE_URL', _CHANNEL)}/win-64/{name}"
        with urlopen(url, timeout=_TIMEOUT_SECONDS) as response:
            content = response.read()
        if sha256(content).hexdigest() != digest:
            raise SetupError(f"{name} does not have the hash in {LOCK.name}.")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
    return path


def _package_members(package: Path) -> Iterator[tuple[str, bytes]]:
    """Yield the files of a ``.conda`` package: a zip archive of two zstd-compressed tar archives."""
    with zipfile.ZipFile(package) as outer:
        for name in (name for name in outer.namelist() if name.endswith(".tar.zst")):
            tar = subprocess.run(["zstd", "-dc"], input=outer.read(name), capture_output=True, check=True).stdout
            with tarfile.open(fileobj=io.BytesIO(tar)) as inner:
                for member in inner:
                    if file := inner.extractfile(member):
                        yield member.name, file.read()
