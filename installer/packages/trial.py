"""Smoke-test the packages: install, create and compare an offer, uninstall, check for leftovers."""

from __future__ import annotations

import os
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from subprocess import DEVNULL, PIPE
from typing import Final

from installer.bootstrap import SetupError, logged, say
from installer.packages import contents

_FILES: Final = Path(__file__).parent / "files"
_EXAMPLE: Final = contents.ROOT / "templates" / "examples" / "small-company-ha.json"
_DAY: Final = ("--on", "2026-11-22")
DEBIAN: Final = ("bookworm", "trixie")
"""The suite names of Debian 12 and 13."""
_DESKTOP: Final = ("desktop-file-utils", "shared-mime-info", "libglib2.0-bin")
"""Packages that every desktop has for associating files with programs."""
_VIEWER: Final = "[Desktop Entry]\nType=Application\nName=Viewer\nExec=true %f\nMimeType=application/pdf;\n"
_PATIENCE_SECONDS: Final = 120
"""Timeout for opening a project, and for the Windows uninstaller, which runs on after it returns."""


def fingerprint(command: Sequence[str], project: str, environment: dict[str, str]) -> str:
    """Size a project with ``command`` and return the fingerprint that it prints."""
    done = subprocess.run([*command, "size", project, *_DAY], env=environment, capture_output=True, check=False)
    found = re.search(rb"^Fingerprint: (\w{64})", done.stdout, re.MULTILINE)
    if found is None:
        raise SetupError(f"{command[-1]} sized nothing: {done.stderr.decode(errors='replace')[-500:]}")
    return found[1].decode()


def expected() -> str:
    """Return the example's fingerprint as computed by this checkout."""
    return fingerprint([sys.executable, "-m", "wizard"], str(_EXAMPLE), dict(os.environ))


def demand(holds: object, what: str) -> None:
    """Raise a set-up error describing ``failure`` unless ``condition`` holds."""
    if not holds:
        raise SetupError(f"The packages were tried, and {what}.")


def opened(settings: Path, project: str) -> bool:
    """Wait for a project to appear in the recent files; return whether it did in time."""
    end = time.monotonic() + _PATIENCE_SECONDS
    while time.monotonic() < end:
        if settings.is_file() and project in settings.read_text(encoding="utf-8"):
            return True
        time.sleep(1)
    return False


def held(*folders: Path) -> dict[Path, bytes]:
    """Return the content of every file in the given folders."""
    return {path: path.read_bytes() for one in folders for path in one.rglob("*") if path.is_file()}


@contextmanager
def screen() -> Iterator[str]:
    """Yield the name of a private Xvfb display; Qt loads its real platform plugin only with a display."""
    command = ["Xvfb", "-displayfd", "1", "-noreset", "-nolisten", "tcp", "-screen", "0", "1500x960x24"]
    with subprocess.Popen(command, stdout=PIPE, stderr=DEVNULL, text=True) as server:
        try:
            number = server.stdout.readline().strip() if server.stdout else ""
            demand(number, "Xvfb gave them no screen")
            yield f":{number}"
        finally:
            server.terminate()


class Wine:
    """A fresh, private Wine prefix."""

    def __init__(self, display: str) -> None:
        self.home = contents.WORK / "wine"
        shutil.rmtree(self.home, ignore_errors=True)
        quiet = {"WINEDEBUG": "-all", "WINEDLLOVERRIDES": "mscoree,mshtml,winemenubuilder.exe=;mscms=n"}
        self.environment = {
            **os.environ,
            **quiet,
            "WINEPREFIX": str(self.home),
            "WINEARCH": "win64",
            "DISPLAY": display,
        }
        for name in ("WAYLAND_DISPLAY", "PYTHONPATH", "QT_QPA_PLATFORM", "RACKWRIGHT_CONFIG"):
            self.environment.pop(name, None)
        self.run("wineboot", "--init")
        self.wait()
        system = self.home / "drive_c/windows/system32"
        (system / "mscms.dll").unlink(missing_ok=True)
        for source in (_FILES / "wine").glob("*.c"):
            library = system / f"{source.stem}.dll"
            if not library.exists():
                compiler = ["x86_64-w64-mingw32-gcc", "-shared", "-o", str(library), str(source), "-ladvapi32"]
                logged("Compiling what Wine lacks", compiler)

    def run(self, *command: str) -> int:
        """Run a program under Wine and return its exit status."""
        # Wine programs cannot start with the null device as a standard stream, so they get pipes.
        done = subprocess.run(["wine", *command], env=self.environment, input=b"", capture_output=True, check=False)
        if done.returncode != 0:
            say(done.stderr.decode(errors="replace")[-500:])
        return done.returncode

    def double_click(self, project: Path, settings: Path) -> bool:
        """Open a project with the program registered for its extension; return whether it opened.

        Reads the user's registry directly, because Wine's shell only honours machine-wide associations.
        """
        kind = self._registered(project.suffix)
        program, _, rest = self._registered(rf"{kind}\shell\open\command").removeprefix('"').partition('"')
        words = ["wine", program, rest.replace('"', "").strip().replace("%1", f"Z:{project}")]
        with subprocess.Popen(words, env=self.environment, stdin=PIPE, stdout=PIPE, stderr=PIPE):
            there = opened(settings, project.name)
            self.run("taskkill", "/F", "/IM", program.rpartition("\\")[2])
        return there

    def _registered(self, key: str) -> str:
        query = ["wine", "reg", "query", rf"HKCU\Software\Classes\{key}", "/ve"]
        done = subprocess.run(query, env=self.environment, input=b"", capture_output=True, check=False)
        found = re.search(r"REG_SZ\s+(.+?)\s*$", done.stdout.decode(errors="replace"), re.MULTILINE)
        return "" if found is None else found[1]

    def wait(self) -> None:
        """Wait until all Wine processes have ended."""
        subprocess.run(["wineserver", "--wait"], env=self.environment, check=False)

    def end(self) -> None:
        """Kill the remaining Wine processes and delete the prefix."""
        subprocess.run(["wineserver", "--kill"], env=self.environment, check=False)
        self.wait()
        shutil.rmtree(self.home)

    def files(self) -> set[str]:
        """Return the paths in the user profiles, except temporary files."""
        users = self.home / "drive_c" / "users"
        return {str(path.relative_to(users)) for path in users.rglob("*") if "Temp" not in path.parts}


def windows(setup: Path, portable: Path, display: str) -> None:
    """Under Wine, install, use, reinstall and uninstall the setup; then test the portable archive."""
    wine = Wine(display)
    try:
        _use(wine, setup)
        _use_portable(wine, portable)
    finally:
        wine.end()


def _use(wine: Wine, setup: Path) -> None:
    before = wine.files()
    demand(wine.run(str(setup), "/S") == 0, "the setup did not install")
    (folder,) = (wine.home / "drive_c/users").glob("*/AppData/Local/Programs/Rackwright")
    program = str(folder / "program" / "rackwright.com")
    demand(any(name.endswith("Programs/Rackwright.lnk") for name in wine.files()), "it is not in the start menu")
    say("installed under Wine")
    sized = fingerprint(["wine", program], f"Z:{_EXAMPLE}", wine.environment)
    demand(sized == expected(), "Windows sizes another way than Linux")
    out = folder.parents[3] / "Angebot für Müller"
    out.mkdir()
    demand(wine.run(program, "quote", f"Z:{_EXAMPLE}", "--out", f"Z:{out}", *_DAY) == 0, "it made no offer")
    inventory = out / "RVTools.xlsx"
    _write_inventory(inventory)
    project = out / "Mühle.rackwright"
    demand(wine.run(program, "import", f"Z:{inventory}", "--out", f"Z:{project}") == 0, "it read no workbook")
    written = {path.suffix for path in out.rglob("*")}
    demand({".pdf", ".xlsx", ".rackwright"} <= written, f"the offer has only {written}")
    say("the offer is there, and the sizing is that of Linux")
    settings = folder.parents[1] / "rackwright"
    demand(wine.double_click(project, settings / "settings.json"), "a double click on a project did not open it")
    say("a double click opened a project")
    kept = held(out, settings)
    demand(wine.run(str(setup), "/S") == 0, "the setup did not install over an older version")
    demand(held(out, settings) == kept, "an upgrade touched the user's files")
    demand(wine.run(str(folder / "uninstall.exe"), "/S") == 0, "it could not be removed")
    end = time.monotonic() + _PATIENCE_SECONDS
    while folder.exists() and time.monotonic() < end:
        time.sleep(1)
    wine.wait()
    demand(held(out, settings) == kept, "removing it touched the user's files")
    shutil.rmtree(out)
    shutil.rmtree(settings)
    left = wine.files() - before
    demand(not left, f"removing it left {sorted(left)[:5]}")
    registry = (wine.home / "user.reg").read_text(encoding="utf-8", errors="replace")
    demand("ackwright" not in registry, "removing it left keys in the registry")
    say("removed, and nothing is left")


def _use_portable(wine: Wine, archive: Path) -> None:
    stick = wine.home / "drive_c" / "Stick für unterwegs"
    shutil.unpack_archive(archive, stick)
    sized = fingerprint(["wine", str(stick / "Rackwright" / "rackwright.com")], f"Z:{_EXAMPLE}", wine.environment)
    demand(sized == expected(), "the portable program sizes another way than Linux")
    say("the portable program runs where it is unpacked")


def _write_inventory(path: Path) -> None:
    from openpyxl import Workbook

    book = Workbook()
    sheet = book.create_sheet("vInfo")
    sheet.append(["VM", "Powerstate", "CPUs", "Memory", "Total disk capacity MiB"])
    sheet.append(["mill", "poweredOn", 2, 4096, 40960])
    book.save(path)


def debian(package: Path, suite: str, display: str) -> None:
    """Install the package in a fresh Debian, use it, and remove it."""
    root = contents.WORK / suite
    shutil.rmtree(root, ignore_errors=True)
    root.parent.mkdir(parents=True, exist_ok=True)
    logged(f"Making a fresh Debian {suite}", ["debootstrap", "--variant=minbase", suite, str(root), _archive()])
    for path in (package, _EXAMPLE):
        shutil.copy(path, root / "srv")
    inside = ["chroot", str(root)]
    plain = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "DEBIAN_FRONTEND": "noninteractive"}
    apt = ["env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "install", "--yes", "--no-install-recommends"]
    logged(f"Installing in Debian {suite}", [*inside, *apt, f"/srv/{package.name}", *_DESKTOP])
    compiled = (root / "usr/lib/rackwright/lib/python3/site-packages/wizard/__pycache__").glob("app.*.pyc")
    demand(list(compiled), "nothing was compiled, so each start is slow")
    sized = fingerprint([*inside, "rackwright"], f"/srv/{_EXAMPLE.name}", plain)
    demand(sized == expected(), f"Debian {suite} sizes another way than this checkout")
    quote = [*inside, "rackwright", "quote", f"/srv/{_EXAMPLE.name}", "--out", "/srv/offer", *_DAY]
    demand(subprocess.run(quote, env=plain, capture_output=True, check=False).returncode == 0, "it made no offer")
    demand({path.suffix for path in (root / "srv/offer").iterdir()} == {".pdf", ".xlsx"}, "the offer is not whole")
    _double_click(root, {**plain, "DISPLAY": display})
    logged(f"Removing from Debian {suite}", [*inside, "dpkg", "--purge", "rackwright"])
    left = [str(path) for path in (root / "usr").rglob("*rackwright*")]
    demand(not left, f"removing it left {left[:5]}")
    say(f"Debian {suite}: installed, sized as here, removed, and nothing is left")
    shutil.rmtree(root)


def _double_click(root: Path, plain: dict[str, str]) -> None:
    """Check that a project opens on double click, and that "Open with" lists the program for a PDF."""
    inside = ["chroot", str(root)]
    entries = root / "usr/share/applications"
    found = [f"/{path.relative_to(root)}" for path in entries.glob("*rackwright*")]
    logged("Judging the desktop entries", [*inside, "desktop-file-validate", *found])
    (entries / "viewer.desktop").write_text(_VIEWER, encoding="utf-8")
    subprocess.run([*inside, "update-desktop-database"], env=plain, check=True)
    offered = subprocess.run([*inside, "gio", "mime", "application/pdf"], env=plain, capture_output=True, check=True)
    first, *others = re.findall(r"[\w-]+\.desktop", offered.stdout.decode())
    demand(first == "viewer.desktop", "PDFs open with the program instead of their reader")
    demand("zz-rackwright-offer.desktop" in others, '"Open with" does not offer the program for a PDF')
    shutil.copyfile(_EXAMPLE, root / "srv/Mühle.rackwright")
    own = {**plain, "RACKWRIGHT_CONFIG": "/srv/settings", "HOME": "/srv"}
    # The program keeps running after this returns, so give it no pipe that would be waited on.
    subprocess.run(
        [*inside, "gio", "open", "/srv/Mühle.rackwright"], env=own, stdout=DEVNULL, stderr=DEVNULL, check=True
    )
    try:
        there = opened(root / "srv/settings/settings.json", "Mühle.rackwright")
        demand(there, "a double click on a project did not open it")
    finally:
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):  # the process may already have exited
                if (process / "root").readlink() == root:
                    os.kill(int(process.name), signal.SIGTERM)


def _archive() -> str:
    """Return the Debian mirror that this machine uses."""
    command = ["apt-get", "indextargets", "--format", "$(SITE)", "Created-By: Packages", "Component: main"]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout.split()[0]
