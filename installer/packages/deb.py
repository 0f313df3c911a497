"""Build the Debian package: the program and its libraries, run by the system Python.

That Python gets its security fixes from Debian. Native modules are included for every supported Python version, so one
package fits Debian 12 and 13.
"""

from __future__ import annotations

import shutil
import tomllib
from pathlib import Path
from typing import Final

from installer.bootstrap import NEWEST, OLDEST, QT_LIBRARIES, logged
from installer.packages import contents

_FILES: Final = Path(__file__).parent / "files"
_HOME: Final = "usr/lib/rackwright"
_COMMAND: Final = f"""#!/{_HOME}/bin/python3 -I
import sys

from wizard.cli import main

if __name__ == "__main__":
    sys.exit(main())
"""
_COMPILE: Final = '#!/bin/sh\nset -e\n[ "$1" != configure ] || py3compile -p rackwright /usr/lib/rackwright\n'
_CLEAN: Final = "#!/bin/sh\nset -e\npy3clean -p rackwright\n"


def built() -> Path:
    """Build the package and return its path."""
    root = laid_out()
    target = contents.DIST / f"rackwright_{contents.version()}_amd64.deb"
    contents.DIST.mkdir(exist_ok=True)
    packer = ["dpkg-deb", "--root-owner-group", "-Zxz", "--build", str(root), str(target)]
    logged("Packing the .deb", packer)
    return target


def laid_out() -> Path:
    """Create and return a folder with all files as they will be installed."""
    root = contents.WORK / "deb"
    shutil.rmtree(root, ignore_errors=True)
    home, library = root / _HOME, root / _HOME / "lib" / "python3" / "site-packages"
    library.mkdir(parents=True)
    pythons = [f"{OLDEST[0]}.{minor}" for minor in range(OLDEST[1], NEWEST[1] + 1)]
    for python in pythons:
        contents.unpack(contents.fetched(contents.program_packages(), contents.LINUX, python), library)
        # Make the environment work with any supported version of the system Python.
        (home / "lib" / f"python{python}").symlink_to("python3")
    contents.unpack([contents.built_wheel()], library)
    (home / "bin").mkdir()
    (home / "bin" / "python3").symlink_to("/usr/bin/python3")
    (home / "pyvenv.cfg").write_text("home = /usr/bin\ninclude-system-site-packages = false\n", encoding="utf-8")
    _write(root / "usr/bin/rackwright", _COMMAND, runs=True)
    share = root / "usr/share"
    for entry in _FILES.glob("*.desktop"):
        _copy(entry, share / "applications")
    _copy(_FILES / "rackwright.xml", share / "mime/packages")
    _copy(contents.ROOT / "resources/icons/rackwright.svg", share / "icons/hicolor/scalable/apps")
    _copy(contents.ROOT / "LICENSE", share / "doc/rackwright").rename(share / "doc/rackwright/copyright")
    size = sum(path.lstat().st_size for path in root.rglob("*")) // 1024
    _write(root / "DEBIAN/control", _control(size))
    _write(root / "DEBIAN/postinst", _COMPILE, runs=True)
    _write(root / "DEBIAN/prerm", _CLEAN, runs=True)
    contents.settle(root)
    return root


def _control(size: int) -> str:
    after = f"{NEWEST[0]}.{NEWEST[1] + 1}"
    libraries = [f"{name}t64 | {name}" if name == "libglib2.0-0" else name for name in QT_LIBRARIES.values()]
    depends = ["python3 (>= {}.{})".format(*OLDEST), f"python3 (<< {after})", *libraries]
    fields = {
        "Package": "rackwright",
        "Version": contents.version(),
        "Section": "misc",
        "Priority": "optional",
        "Architecture": "amd64",
        "Installed-Size": str(size),
        "Maintainer": _maintainer(),
        "Depends": ", ".join(depends),
        "Description": "sizes, explains and prices Proxmox infrastructure\n"
        " Turns a list of virtual machines into an offer as a PDF and a workbook, without a network.",
    }
    return "".join(f"{name}: {value}\n" for name, value in fields.items())


def _maintainer() -> str:
    (author, *_) = tomllib.loads((contents.ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["authors"]
    return f"{author['name']} <{author['email']}>" if "email" in author else str(author["name"])


def _copy(source: Path, folder: Path) -> Path:
    folder.mkdir(parents=True, exist_ok=True)
    return Path(shutil.copyfile(source, folder / source.name))


def _write(path: Path, text: str, *, runs: bool = False) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(0o755 if runs else 0o644)
