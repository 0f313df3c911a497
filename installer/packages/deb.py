"""Build the Debian package: the program, its libraries and a Python, because Debian 12 and 13 have an older one."""

from __future__ import annotations

import shutil
import tomllib
from pathlib import Path
from typing import Final

from installer.bootstrap import QT_LIBRARIES, run_logged
from installer.packages import contents
from installer.packages.runtime import LINUX, unpack_runtime

_FILES: Final = Path(__file__).parent / "files"
PYTHON_VERSION: Final = LINUX.python_version()
# Up to version 0.12, rackwright/lib/python3.15 was a link, which dpkg would not replace with a folder in an upgrade.
INSTALL_DIR: Final = "usr/lib/rackwright/program"
INTERPRETER: Final = f"{INSTALL_DIR}/bin/python{PYTHON_VERSION}"
STANDARD_LIBRARY: Final = f"{INSTALL_DIR}/lib/python{PYTHON_VERSION}"
SITE_PACKAGES: Final = f"{STANDARD_LIBRARY}/site-packages"
_MODULE_FOLDERS: Final = (STANDARD_LIBRARY, f"{STANDARD_LIBRARY}/lib-dynload", SITE_PACKAGES)
_LAUNCHER_SCRIPT: Final = f"""#!/{INTERPRETER}
import sys

from wizard.cli import main

if __name__ == "__main__":
    sys.exit(main())
"""
# The C and C++ runtimes stay Debian's, because the graphics drivers that Qt loads are built against them.
_SYSTEM_RUNTIMES: Final = (f"libc6 (>= 2.{contents.OLDEST_GLIBC_MINOR})", "libgcc-s1", "libstdc++6")


def build_package() -> Path:
    """Build the package and return its path."""
    root = stage_files()
    target = contents.DIST_DIR / f"rackwright_{contents.program_version()}_amd64.deb"
    contents.DIST_DIR.mkdir(exist_ok=True)
    command = ["dpkg-deb", "--root-owner-group", "-Zxz", "--build", str(root), str(target)]
    run_logged("Packing the .deb", command)
    return target


def stage_files() -> Path:
    """Create and return a folder with all files as they will be installed."""
    root = contents.WORK_DIR / "deb"
    shutil.rmtree(root, ignore_errors=True)
    unpack_runtime(LINUX, root / INSTALL_DIR, installed_at=f"/{INSTALL_DIR}")
    _strip_debug_symbols(root)
    wheels = contents.fetch_wheels(contents.runtime_package_names(), contents.LINUX_PLATFORMS, PYTHON_VERSION)
    contents.unpack_wheels([*wheels, contents.build_wheel()], root / SITE_PACKAGES)
    _isolate_interpreter(root)
    _compile_modules(root)
    _write_file(root / "usr/bin/rackwright", _LAUNCHER_SCRIPT, executable=True)
    share = root / "usr/share"
    for entry in _FILES.glob("*.desktop"):
        _copy_into(entry, share / "applications")
    _copy_into(_FILES / "rackwright.xml", share / "mime/packages")
    _copy_into(contents.ROOT / "resources/icons/rackwright.svg", share / "icons/hicolor/scalable/apps")
    _copy_into(contents.ROOT / "LICENSE", share / "doc/rackwright").rename(share / "doc/rackwright/copyright")
    size = sum(path.lstat().st_size for path in root.rglob("*")) // 1024
    _write_file(root / "DEBIAN/control", _control_file_text(size))
    contents.normalise_metadata(root)
    return root


def _strip_debug_symbols(root: Path) -> None:
    """Remove the debug symbols, which are four fifths of Python's binaries."""
    binaries = [root / INTERPRETER, *(root / STANDARD_LIBRARY).glob("lib-dynload/*.so")]
    run_logged("Removing debug symbols", ["strip", "--strip-debug", *map(str, binaries)])


def _isolate_interpreter(root: Path) -> None:
    """Fix the module path, so that the program and its child processes ignore the user's own Python settings."""
    interpreter = root / INTERPRETER
    folders = [(root / folder).relative_to(interpreter.parent, walk_up=True) for folder in _MODULE_FOLDERS]
    _write_file(root / f"{INTERPRETER}._pth", "".join(f"{folder}\n" for folder in folders))


def _compile_modules(root: Path) -> None:
    """Compile every module into the package: a user cannot write to its folder, and dpkg removes only its own files."""
    # With hashes instead of times, and with the installed paths, each build gives the same bytes.
    options = ["-q", "--invalidation-mode=checked-hash", "-s", str(root), "-p", "/"]
    compiler = [str(root / INTERPRETER), "-B", "-m", "compileall"]
    run_logged("Compiling the modules", [*compiler, *options, str(root / STANDARD_LIBRARY)])


def _control_file_text(size_kib: int) -> str:
    libraries = [f"{name}t64 | {name}" if name == "libglib2.0-0" else name for name in QT_LIBRARIES.values()]
    fields = {
        "Package": "rackwright",
        "Version": contents.program_version(),
        "Section": "misc",
        "Priority": "optional",
        "Architecture": "amd64",
        "Installed-Size": str(size_kib),
        "Maintainer": _maintainer(),
        "Depends": ", ".join([*_SYSTEM_RUNTIMES, *libraries]),
        "Description": "sizes, explains and prices Proxmox infrastructure\n"
        " Turns a list of virtual machines into an offer as a PDF and a workbook, without a network.",
    }
    return "".join(f"{name}: {value}\n" for name, value in fields.items())


def _maintainer() -> str:
    (author, *_) = tomllib.loads((contents.ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["authors"]
    return f"{author['name']} <{author['email']}>" if "email" in author else str(author["name"])


def _copy_into(source: Path, folder: Path) -> Path:
    folder.mkdir(parents=True, exist_ok=True)
    return Path(shutil.copyfile(source, folder / source.name))


def _write_file(path: Path, text: str, *, executable: bool = False) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(0o755 if executable else 0o644)
