"""Contents of the distributable packages: the program and its dependencies, from wheels pinned by hash."""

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

from installer.bootstrap import run_logged

ROOT: Final = Path(__file__).resolve().parents[2]
LOCK: Final = ROOT / "requirements-packages.lock"
WORK_DIR: Final = ROOT / "build" / "packages"
DIST_DIR: Final = ROOT / "dist"

OLDEST_GLIBC_MINOR: Final = 36
"""Debian 12, the oldest supported release, has glibc 2.36."""
LINUX_PLATFORMS: Final = tuple(f"manylinux_2_{minor}_x86_64" for minor in range(OLDEST_GLIBC_MINOR, 4, -1))
WINDOWS_PLATFORMS: Final = ("win_amd64",)

# A line such as "pydantic==2.9.2 \", with the indented hashes below it.
_LOCK_ENTRY: Final = re.compile(r"^(?P<name>[\w.-]+)==.*\n(?:[ \t].*\n)*", re.MULTILINE)
_HASH: Final = re.compile(r"--hash=sha256:(\w+)")
_UNUSED_FILES: Final = re.compile(
    "|".join(
        (
            # The program uses only Qt Widgets; QML and the developer tools are half of PySide6.
            r"^PySide6/.*(qml|quick|designer|help|sql|test|concurrent|uitools|labs|uic|shadertools|opengl32sw|compositor)",
            r"^PySide6/(Qt/)?(metatypes|typesystems|include|glue|doc|support|scripts|libexec|resources)/",
            r"^PySide6/(assistant|linguist|lrelease|lupdate|balsam\w*|qsb|rcc)(\.exe)?$",
            r"^PySide6/(Qt/)?translations/(?!qtbase_)",
            # Python ships a newer C++ runtime.
            r"^(PySide6|shiboken6)/(concrt|msvcp|vc\w+)140\w*\.dll$",
            r"(^|/)(tests?|__pycache__)/|\.(pyi|lib|h|pxd|pyx)$|\.dist-info/(RECORD$|WHEEL$|sboms/)",
        )
    ),
    re.IGNORECASE,
)


def read_lock_entries() -> dict[str, str]:
    """Return the lock file's entry for each package, without environment markers."""
    # The markers only exclude harmless packages, and pip would evaluate them for the build machine.
    text = re.sub(r" ;[^\\\n]*", " ", LOCK.read_text(encoding="utf-8"))
    return {entry["name"]: entry[0] for entry in _LOCK_ENTRY.finditer(text)}


def runtime_package_names() -> list[str]:
    """Return the names of the runtime dependencies."""
    return list(read_lock_entries())


def fetch_wheels(names: Iterable[str], platforms: Sequence[str], python: str) -> list[Path]:
    """Download the wheels for a platform and a Python version such as 3.15; pip verifies their hashes."""
    options = ["--only-binary=:all:", "--python-version", python, *(f"--platform={platform}" for platform in platforms)]
    folder = WORK_DIR / "files" / f"{platforms[0]}-{python}"
    entries = [read_lock_entries()[name] for name in names]
    if len(_cached_wheels(folder, entries)) < len(entries):
        folder.mkdir(parents=True, exist_ok=True)
        requirements = folder / "wanted.txt"
        requirements.write_text("".join(entries), encoding="utf-8")
        pip = [sys.executable, "-I", "-m", "pip", "download", "--no-deps", "--require-hashes", *options]
        run_logged(
            f"Fetching packages for {folder.name}", [*pip, "--dest", str(folder), "--requirement", str(requirements)]
        )
    return _cached_wheels(folder, entries)


def _cached_wheels(folder: Path, entries: Sequence[str]) -> list[Path]:
    """Return the files in a folder whose hashes are in the lock entries, in lock order."""
    files = {sha256(path.read_bytes()).hexdigest(): path for path in folder.glob("*")}
    return [files[digest] for entry in entries for digest in _HASH.findall(entry) if digest in files]


def unpack_wheels(wheels: Iterable[Path], destination: Path) -> None:
    """Extract wheels into one folder, skipping files that the program never uses."""
    for wheel in wheels:
        with zipfile.ZipFile(wheel) as archive:
            for member in archive.infolist():
                name = re.sub(r"^[^/]+\.data/(purelib|platlib)/", "", member.filename)
                if member.is_dir() or ".data/" in name or _UNUSED_FILES.search(name):
                    continue
                target = destination / PurePosixPath(name)
                target.parent.mkdir(parents=True, exist_ok=True)
                target.write_bytes(archive.read(member))


def build_wheel() -> Path:
    """Build the program's wheel and return its path."""
    command = [sys.executable, "-m", "hatchling", "build", "--target", "wheel", "--directory", str(DIST_DIR)]
    run_logged("Building the wheel", command)
    return DIST_DIR / f"rackwright-{program_version()}-py3-none-any.whl"


def program_version() -> str:
    """Return the version of the program."""
    from wizard import __version__

    return __version__


def commit_timestamp() -> int:
    """Return the commit time in seconds; packaged files use it, so that builds are reproducible."""
    command = ["git", "log", "-1", "--format=%ct"]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return int(result.stdout) if result.returncode == 0 and result.stdout.strip() else 1_600_000_000


def normalise_metadata(folder: Path) -> None:
    """Give everything in a folder the commit time and standard permissions."""
    for path in (folder, *folder.rglob("*")):
        if not path.is_symlink():
            path.chmod(0o755 if path.is_dir() or path.stat().st_mode & 0o100 else 0o644)
            os.utime(path, (commit_timestamp(), commit_timestamp()))
