"""Build the Debian package: the program and its libraries, run by the system Python.

That Python gets its security fixes from Debian. Native modules are included for every supported Python version, so one
package fits Debian 12 and 13.
"""

from __future__ import annotations

import shutil
import tomllib
from pathlib import Path
from typing import Final

from installer.bootstrap import PYTHON, QT_LIBRARIES, run_logged
from installer.packages import contents

_FILES: Final = Path(__file__).parent / "files"
_INSTALL_DIR: Final = "usr/lib/rackwright"
_LAUNCHER_SCRIPT: Final = f"""#!/{_INSTALL_DIR}/bin/python3 -I
import sys

from wizard.cli import main

if __name__ == "__main__":
    sys.exit(main())
"""
_POSTINST_SCRIPT: Final = '#!/bin/sh\nset -e\n[ "$1" != configure ] || py3compile -p rackwright /usr/lib/rackwright\n'
_PRERM_SCRIPT: Final = "#!/bin/sh\nset -e\npy3clean -p rackwright\n"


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
    home = root / _INSTALL_DIR
    library = root / _INSTALL_DIR / "lib" / "python3" / "site-packages"
    library.mkdir(parents=True)
    pythons = [f"{PYTHON[0]}.{minor}" for minor in range(PYTHON[1], PYTHON[1] + 1)]
    for python in pythons:
        contents.unpack_wheels(
            contents.fetch_wheels(contents.runtime_package_names(), contents.LINUX_PLATFORMS, python), library
        )
        # Make the environment work with any supported version of the system Python.
        (home / "lib" / f"python{python}").symlink_to("python3")
    contents.unpack_wheels([contents.build_wheel()], library)
    (home / "bin").mkdir()
    (home / "bin" / "python3").symlink_to("/usr/bin/python3")
    (home / "pyvenv.cfg").write_text("home = /usr/bin\ninclude-system-site-packages = false\n", encoding="utf-8")
    _write_file(root / "usr/bin/rackwright", _LAUNCHER_SCRIPT, executable=True)
    share = root / "usr/share"
    for entry in _FILES.glob("*.desktop"):
        _copy_into(entry, share / "applications")
    _copy_into(_FILES / "rackwright.xml", share / "mime/packages")
    _copy_into(contents.ROOT / "resources/icons/rackwright.svg", share / "icons/hicolor/scalable/apps")
    _copy_into(contents.ROOT / "LICENSE", share / "doc/rackwright").rename(share / "doc/rackwright/copyright")
    size = sum(path.lstat().st_size for path in root.rglob("*")) // 1024
    _write_file(root / "DEBIAN/control", _control_file_text(size))
    _write_file(root / "DEBIAN/postinst", _POSTINST_SCRIPT, executable=True)
    _write_file(root / "DEBIAN/prerm", _PRERM_SCRIPT, executable=True)
    contents.normalise_metadata(root)
    return root


def _control_file_text(size_kib: int) -> str:
    first_unsupported = f"{PYTHON[0]}.{PYTHON[1] + 1}"
    libraries = [f"{name}t64 | {name}" if name == "libglib2.0-0" else name for name in QT_LIBRARIES.values()]
    depends = ["python3 (>= {}.{})".format(*PYTHON), f"python3 (<< {first_unsupported})", *libraries]
    fields = {
        "Package": "rackwright",
        "Version": contents.program_version(),
        "Section": "misc",
        "Priority": "optional",
        "Architecture": "amd64",
        "Installed-Size": str(size_kib),
        "Maintainer": _maintainer(),
        "Depends": ", ".join(depends),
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
