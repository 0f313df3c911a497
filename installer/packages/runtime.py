"""The Python inside the packages: conda-forge's build for each platform, with the libraries that it links."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path, PurePosixPath
from tempfile import TemporaryDirectory
from typing import Final

from installer.bootstrap import SetupError, run_logged
from installer.packages import contents

WINDOWS_STANDARD_LIBRARY: Final = "stdlib"
_UNUSED_FILES: Final = re.compile(
    r"^(Lib|lib/python[\d.]+)/(test|idlelib|tkinter|turtledemo|ensurepip|venv|pydoc_data|sqlite3|curses)/"
    r"|/(site-packages|config-[^/]+)/"
    r"|^(DLLs|.*/lib-dynload)/(_test|_ctypes_test|_?xx|_tkinter|_sqlite3|_curses|readline|_remote_debugging)"
    # The program makes only random UUIDs, which need no libuuid.
    r"|/lib-dynload/_uuid"
    r"|(vcamp|vccorlib)140|libzstd\.dll"
    # With it, the preview of an offer crashes under Wine 8; Python identifies the system without it too.
    r"|^DLLs/_wmi"
)
# Such as bin/python3.15, lib/python3.15/os.py and lib/libz.so.1. Of a library's names, only the one that is linked.
_LINUX_FILES: Final = re.compile(
    r"bin/python3\.\d\d|lib/python3\.\d\d/.+\.(py|so)|lib/lib\w+\.so\.\d+|lib/libbz2\.so\.1\.0"
)


@dataclass(frozen=True)
class Runtime:
    """The pinned conda-forge packages of one platform."""

    platform: str
    lock: Path
    layout: Callable[[PurePosixPath], str | None]
    """Returns where a package's file goes in the program folder, or None if it is left out."""

    def read_digests(self) -> dict[str, str]:
        """Return the SHA-256 of each package by its file name."""
        lines = self.lock.read_text(encoding="utf-8").splitlines()
        entries = (line.split() for line in lines if not line.startswith("#"))
        return {name: digest for digest, name in entries}

    def python_version(self) -> str:
        """Return the pinned Python's version without its patch number, such as 3.15."""
        (version,) = re.findall(r"\spython-(\d+\.\d+)\.", self.lock.read_text(encoding="utf-8"))
        return str(version)

    def target_path(self, package: str, member: str) -> str | None:
        """Return where a file of a conda package goes in the program folder; None if the program does not need it."""
        path = PurePosixPath(member)
        if _UNUSED_FILES.search(member):
            return None
        if member.startswith("info/licenses/"):
            return f"licenses/{package}/{path.name}"
        return self.layout(path)


def _windows_layout(path: PurePosixPath) -> str | None:
    if path.parts[0] == "Lib":
        return str(WINDOWS_STANDARD_LIBRARY / path.relative_to("Lib")) if path.suffix == ".py" else None
    if str(path) == "python.exe":  # the setup compiles the modules with it
        return path.name
    is_binary = path.suffix in (".dll", ".pyd") and str(path.parent) in (".", "DLLs", "Library/bin")
    return path.name if is_binary else None


def _linux_layout(path: PurePosixPath) -> str | None:
    # The binaries find their libraries by relative paths, so the folders stay as they are.
    return str(path) if _LINUX_FILES.fullmatch(str(path)) else None


WINDOWS: Final = Runtime("win-64", Path(__file__).with_name("windows-runtime.lock"), _windows_layout)
LINUX: Final = Runtime("linux-64", Path(__file__).with_name("linux-runtime.lock"), _linux_layout)


def unpack_runtime(runtime: Runtime, destination: Path, installed_at: str | None = None) -> None:
    """Copy the runtime into a program folder, with each package's licence.

    ``installed_at`` is that folder's path on the user's machine, if it is fixed.
    """
    if shutil.which("micromamba") is None:
        raise SetupError("The packages need micromamba, which fetches their Python from conda-forge.")
    folder = contents.WORK_DIR / "conda-package"
    for package in _fetch_packages(runtime):
        shutil.rmtree(folder, ignore_errors=True)
        run_logged(f"Unpacking {package.name}", ["micromamba", "package", "extract", str(package), str(folder)])
        if installed_at is not None:
            replace_build_prefix(folder, installed_at)
        package_name = package.name.rsplit("-", 2)[0]
        for path in folder.rglob("*"):
            target = runtime.target_path(package_name, path.relative_to(folder).as_posix())
            if target is not None and path.is_file():
                (destination / target).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(path, destination / target)


def replace_build_prefix(folder: Path, prefix: str) -> None:
    """Replace the path in which an unpacked package was built, as conda does when it installs one.

    Otherwise OpenSSL would read its settings, and Python its time zones, from the home folder of a user named conda.
    """
    for entry in json.loads((folder / "info/paths.json").read_bytes())["paths"]:
        if "prefix_placeholder" not in entry:
            continue
        path = folder / entry["_path"]
        old, new = entry["prefix_placeholder"].encode(), prefix.encode()
        content = path.read_bytes()
        if entry["file_mode"] == "binary":
            # Each C string is padded to its old length, so that nothing after it moves.
            for string in re.findall(re.escape(old) + rb"[^\0]*\0", content):
                content = content.replace(string, string.replace(old, new).ljust(len(string), b"\0"), 1)
        else:
            content = content.replace(old, new)
        path.write_bytes(content)


def _fetch_packages(runtime: Runtime) -> list[Path]:
    """Return the runtime's packages, downloading them unless they are cached with their pinned hashes."""
    digests = runtime.read_digests()
    cache = contents.WORK_DIR / "files" / "conda"
    if len(_verified_packages(cache, digests)) < len(digests):
        _download_packages(runtime, cache)
    packages = _verified_packages(cache, digests)
    for name in digests:
        if name not in packages:
            raise SetupError(f"{name} does not have the hash in {runtime.lock.name}.")
    return [packages[name] for name in digests]


def _verified_packages(cache: Path, digests: Mapping[str, str]) -> dict[str, Path]:
    """Return the cached packages that have their pinned hash, by file name."""
    cached = cache.rglob("*.conda")
    return {path.name: path for path in cached if sha256(path.read_bytes()).hexdigest() == digests.get(path.name)}


def _download_packages(runtime: Runtime, cache: Path) -> None:
    specs = ("=".join(name.removesuffix(".conda").rsplit("-", 2)) for name in runtime.read_digests())
    command = ["env", f"CONDA_PKGS_DIRS={cache}", "micromamba", "create", "--yes", "--download-only", "--no-deps"]
    source = [f"--platform={runtime.platform}", "--override-channels", "--channel=conda-forge"]
    # micromamba installs nothing there, but refuses a folder that an earlier download has left.
    with TemporaryDirectory() as unused:
        run_logged(f"Fetching Python for {runtime.platform}", [*command, *source, f"--prefix={unused}/unused", *specs])
