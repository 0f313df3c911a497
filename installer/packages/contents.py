"""What the packages for users hold: the program and all that it needs, from files that the lock names by hash."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import zipfile
from collections.abc import Iterable, Sequence
from hashlib import sha256
from pathlib import Path, PurePosixPath
from typing import Final

from installer.bootstrap import logged

ROOT: Final = Path(__file__).resolve().parents[2]
LOCK: Final = ROOT / "requirements-packages.lock"
WORK: Final = ROOT / "build" / "packages"
DIST: Final = ROOT / "dist"

LINUX: Final = tuple(f"manylinux_2_{minor}_x86_64" for minor in range(36, 4, -1))
"""Down from the C library of the oldest Debian that the program runs on."""
WINDOWS: Final = ("win_amd64",)

_ENTRY: Final = re.compile(r"^(?P<name>[\w.-]+)==.*\n(?:[ \t].*\n)*", re.MULTILINE)
_HASH: Final = re.compile(r"--hash=sha256:(\w+)")
_UNUSED: Final = re.compile(
    "|".join(
        (
            # The program is made of widgets: Qt's other way to build windows, and its tools, are half of it.
            r"^PySide6/.*(qml|quick|designer|help|sql|test|concurrent|uitools|labs|uic|shadertools|opengl32sw|compositor)",
            r"^PySide6/(Qt/)?(metatypes|typesystems|include|glue|doc|support|scripts|libexec|resources)/",
            r"^PySide6/(assistant|linguist|lrelease|lupdate|balsam\w*|qsb|rcc)(\.exe)?$",
            r"^PySide6/(Qt/)?translations/(?!qtbase_)",
            # A newer one comes with Python.
            r"^(PySide6|shiboken6)/(concrt|msvcp|vc\w+)140\w*\.dll$",
            r"(^|/)(tests?|__pycache__)/|\.(pyi|lib|h|pxd|pyx)$|\.dist-info/(RECORD$|WHEEL$|sboms/)",
        )
    ),
    re.IGNORECASE,
)


def locked() -> dict[str, str]:
    """Return what the lock says of each package, for every system at once."""
    # Its conditions only leave out what harms nobody; pip would judge them by the machine that builds.
    text = re.sub(r" ;[^\\\n]*", " ", LOCK.read_text(encoding="utf-8"))
    return {entry["name"]: entry[0] for entry in _ENTRY.finditer(text)}


def program_packages() -> list[str]:
    """Return the names of what the program needs while it runs."""
    return list(locked())


def fetched(names: Iterable[str], platforms: Sequence[str], python: str) -> list[Path]:
    """Return the wheels of packages for a system and a Python such as 3.13; pip compares their hashes."""
    options = ["--only-binary=:all:", "--python-version", python, *(f"--platform={each}" for each in platforms)]
    place, entries = WORK / "files" / f"{platforms[0]}-{python}", [locked()[name] for name in names]
    if len(_present(place, entries)) < len(entries):
        place.mkdir(parents=True, exist_ok=True)
        wanted = place / "wanted.txt"
        wanted.write_text("".join(entries), encoding="utf-8")
        pip = [sys.executable, "-I", "-m", "pip", "download", "--no-deps", "--require-hashes", *options]
        logged(f"Fetching packages for {place.name}", [*pip, "--dest", str(place), "--requirement", str(wanted)])
    return _present(place, entries)


def _present(place: Path, entries: Sequence[str]) -> list[Path]:
    """Return the files of a folder whose hashes the lock names, in its order."""
    files = {sha256(path.read_bytes()).hexdigest(): path for path in place.glob("*")}
    return [files[each] for entry in entries for each in _HASH.findall(entry) if each in files]


def unpack(wheels: Iterable[Path], into: Path) -> None:
    """Lay the content of wheels into one folder, without what the program never uses.

    Wheels of one package for several Pythons may lie in one another: only their native modules differ, by name.

    Raises
    ------
    ValueError
        If two of them have another content for one file.
    """
    for wheel in wheels:
        with zipfile.ZipFile(wheel) as archive:
            for member in archive.infolist():
                name = re.sub(r"^[^/]+\.data/(purelib|platlib)/", "", member.filename)
                if member.is_dir() or ".data/" in name or _UNUSED.search(name):
                    continue
                target, content = into / PurePosixPath(name), archive.read(member)
                if target.exists() and target.read_bytes() != content:
                    raise ValueError(f"{name} of {wheel.name} differs from what another package has there")
                target.parent.mkdir(parents=True, exist_ok=True)
                target.write_bytes(content)


def built_wheel() -> Path:
    """Build the wheel of the program, and return it."""
    command = [sys.executable, "-m", "hatchling", "build", "--target", "wheel", "--directory", str(DIST)]
    logged("Building the wheel", command)
    return DIST / f"rackwright-{version()}-py3-none-any.whl"


def version() -> str:
    """Return the version of the program."""
    from wizard import __version__

    return __version__


def moment() -> int:
    """Return the time of the commit in seconds: what is packed carries it, so that it comes out the same again."""
    command = ["git", "log", "-1", "--format=%ct"]
    said = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return int(said.stdout) if said.returncode == 0 and said.stdout.strip() else 1_600_000_000


def settle(folder: Path) -> None:
    """Give everything in a folder the time of the commit and the usual rights."""
    for path in (folder, *folder.rglob("*")):
        if not path.is_symlink():
            path.chmod(0o755 if path.is_dir() or path.stat().st_mode & 0o100 else 0o644)
            os.utime(path, (moment(), moment()))
