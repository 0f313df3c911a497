#!/usr/bin/env python3
"""Build the distributable packages on a Debian machine, installing the build tools first.

    python3 installer/build.py windows    a setup for Windows, and the same program as a portable archive
    python3 installer/build.py deb        a package for Debian and its relatives
    python3 installer/build.py wheel      a package for pip
    python3 installer/build.py check      all of them, tried under Wine and in a fresh Debian 12 and 13

The output goes to ``dist``. Builds are reproducible: every input is pinned by hash in ``requirements-packages.lock`` or
``installer/packages/*-runtime.lock``, and every file has the commit's timestamp.
"""

from __future__ import annotations

import argparse
import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))  # when run as a script, the repository root is not on the path

from installer import bootstrap  # noqa: E402

# System commands that each target needs, each with its Debian package.
WINDOWS_TOOLS = {"makensis": "nsis", "x86_64-w64-mingw32-gcc": "gcc-mingw-w64-x86-64-win32"}
DEB_TOOLS = {"dpkg-deb": "dpkg", "strip": "binutils"}
TOOLS_BY_TARGET = {
    "windows": WINDOWS_TOOLS,
    "deb": DEB_TOOLS,
    "wheel": {},
    "check": {**WINDOWS_TOOLS, **DEB_TOOLS, "wine": "wine", "debootstrap": "debootstrap", "Xvfb": "xvfb"},
}


def ensure_build_tools(target: str) -> None:
    """Install the programs that a target needs, or explain how."""
    tools = [
        bootstrap.SystemDependency(name, package, required=True) for name, package in TOOLS_BY_TARGET[target].items()
    ]
    missing = [tool for tool in tools if shutil.which(tool.name) is None]
    if missing and not bootstrap.can_install_packages():
        names = ", ".join(tool.name for tool in missing)
        raise bootstrap.SetupError(f"This system lacks {names}. Do this once: {bootstrap.install_advice(missing)}")
    if missing:
        bootstrap.apt_install([tool.package for tool in missing])


def main(arguments: list[str] | None = None) -> int:
    """Build one target, reporting any failure in one sentence."""
    parser = argparse.ArgumentParser(description="Build what users install.")
    parser.add_argument("target", choices=tuple(TOOLS_BY_TARGET))
    target = parser.parse_args(arguments).target
    try:
        version_error = bootstrap.python_version_error((sys.version_info[0], sys.version_info[1]))
        if version_error is not None:
            raise bootstrap.SetupError(version_error)
        bootstrap.ensure_system_dependencies(testing=False)
        ensure_build_tools(target)
        bootstrap.sync_venv(bootstrap.RUNTIME_LOCK)
        python = str(bootstrap.venv_program("python"))
        environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen", "PYTHONPATH": str(ROOT)}
        return subprocess.call([python, "-m", "installer.packages", target], cwd=ROOT, env=environment)
    except (bootstrap.SetupError, OSError) as fault:
        print(f"build: {fault}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main())
