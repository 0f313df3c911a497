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

from installer.bootstrap import SetupError, print_status, run_logged
from installer.packages import contents, deb

_FILES: Final = Path(__file__).parent / "files"
_EXAMPLE: Final = contents.ROOT / "templates" / "examples" / "small-company-ha.json"
_DATE_OPTION: Final = ("--on", "2026-11-22")
DEBIAN_SUITES: Final = ("bookworm", "trixie")
"""The suite names of Debian 12 and 13."""
_DESKTOP_PACKAGES: Final = ("desktop-file-utils", "shared-mime-info", "libglib2.0-bin")
"""Packages that every desktop has for associating files with programs."""
_VIEWER_DESKTOP_ENTRY: Final = (
    "[Desktop Entry]\nType=Application\nName=Viewer\nExec=true %f\nMimeType=application/pdf;\n"
)
_RUNTIME_PROBE: Final = (
    "import PySide6.QtWidgets, _decimal, _hashlib, bz2, compression.zstd, ctypes, lzma, pyexpat, ssl, zlib, zoneinfo;"
    "import pyhanko.sign.signers;"
    "zoneinfo.ZoneInfo('Europe/Berlin')"
)
"""Loads what an ordinary offer does not. Qt comes first, because it may load the system's copy of a bundled library."""
_TIMEOUT_SECONDS: Final = 120
"""Timeout for opening a project, and for the Windows uninstaller, which runs on after it returns."""


def sizing_fingerprint(command: Sequence[str], project: str, environment: dict[str, str]) -> str:
    """Size a project with ``command`` and return the fingerprint that it prints."""
    result = subprocess.run(
        [*command, "size", project, *_DATE_OPTION], env=environment, capture_output=True, check=False
    )
    match = re.search(rb"^Fingerprint: (\w{64})", result.stdout, re.MULTILINE)
    if match is None:
        raise SetupError(f"{command[-1]} sized nothing: {result.stderr.decode(errors='replace')[-500:]}")
    return match[1].decode()


def expected_fingerprint() -> str:
    """Return the example's fingerprint as computed by this checkout."""
    return sizing_fingerprint([sys.executable, "-m", "wizard"], str(_EXAMPLE), dict(os.environ))


def require(condition: object, failure: str) -> None:
    """Raise a set-up error describing ``failure`` unless ``condition`` holds."""
    if not condition:
        raise SetupError(f"The packages were tried, and {failure}.")


def wait_until_opened(settings: Path, project: str) -> bool:
    """Wait for a project to appear in the recent files; return whether it did in time."""
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        if settings.is_file() and project in settings.read_text(encoding="utf-8"):
            return True
        time.sleep(1)
    return False


def snapshot_files(*folders: Path) -> dict[Path, bytes]:
    """Return the content of every file in the given folders."""
    return {path: path.read_bytes() for folder in folders for path in folder.rglob("*") if path.is_file()}


@contextmanager
def virtual_display() -> Iterator[str]:
    """Yield the name of a private Xvfb display; Qt loads its real platform plugin only with a display."""
    command = ["Xvfb", "-displayfd", "1", "-noreset", "-nolisten", "tcp", "-screen", "0", "1500x960x24"]
    with subprocess.Popen(command, stdout=PIPE, stderr=DEVNULL, text=True) as server:
        try:
            number = server.stdout.readline().strip() if server.stdout else ""
            require(number, "Xvfb gave them no screen")
            yield f":{number}"
        finally:
            server.terminate()


class Wine:
    """A fresh, private Wine prefix."""

    def __init__(self, display: str) -> None:
        self.home = contents.WORK_DIR / "wine"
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
                run_logged("Compiling what Wine lacks", compiler)

    def run(self, *command: str) -> int:
        """Run a program under Wine and return its exit status."""
        # Wine programs cannot start with the null device as a standard stream, so they get pipes.
        result = subprocess.run(["wine", *command], env=self.environment, input=b"", capture_output=True, check=False)
        if result.returncode != 0:
            print_status(result.stderr.decode(errors="replace")[-500:])
        return result.returncode

    def double_click(self, project: Path, settings: Path) -> bool:
        """Open a project with the program registered for its extension; return whether it opened.

        Reads the user's registry directly, because Wine's shell only honours machine-wide associations.
        """
        prog_id = self._read_registry_default(project.suffix)
        program, _, rest = (
            self._read_registry_default(rf"{prog_id}\shell\open\command").removeprefix('"').partition('"')
        )
        command = ["wine", program, rest.replace('"', "").strip().replace("%1", f"Z:{project}")]
        with subprocess.Popen(command, env=self.environment, stdin=PIPE, stdout=PIPE, stderr=PIPE):
            was_opened = wait_until_opened(settings, project.name)
            self.run("taskkill", "/F", "/IM", program.rpartition("\\")[2])
        return was_opened

    def _read_registry_default(self, key: str) -> str:
        query = ["wine", "reg", "query", rf"HKCU\Software\Classes\{key}", "/ve"]
        result = subprocess.run(query, env=self.environment, input=b"", capture_output=True, check=False)
        match = re.search(r"REG_SZ\s+(.+?)\s*$", result.stdout.decode(errors="replace"), re.MULTILINE)
        return "" if match is None else match[1]

    def wait(self) -> None:
        """Wait until all Wine processes have ended."""
        subprocess.run(["wineserver", "--wait"], env=self.environment, check=False)

    def destroy(self) -> None:
        """Kill the remaining Wine processes and delete the prefix."""
        subprocess.run(["wineserver", "--kill"], env=self.environment, check=False)
        self.wait()
        shutil.rmtree(self.home)

    def user_files(self) -> set[str]:
        """Return the paths in the user profiles, except temporary files."""
        users = self.home / "drive_c" / "users"
        return {str(path.relative_to(users)) for path in users.rglob("*") if "Temp" not in path.parts}


def verify_windows_packages(setup: Path, portable: Path, display: str) -> None:
    """Under Wine, install, use, reinstall and uninstall the setup; then test the portable archive."""
    wine = Wine(display)
    try:
        _verify_setup(wine, setup)
        _verify_portable(wine, portable)
    finally:
        wine.destroy()


def _verify_setup(wine: Wine, setup: Path) -> None:
    before = wine.user_files()
    require(wine.run(str(setup), "/S") == 0, "the setup did not install")
    (folder,) = (wine.home / "drive_c/users").glob("*/AppData/Local/Programs/Rackwright")
    program = str(folder / "program" / "rackwright.com")
    require(any(name.endswith("Programs/Rackwright.lnk") for name in wine.user_files()), "it is not in the start menu")
    verify_runtime(["wine", str(folder / "program" / "python.exe")], folder / "program" / "lib", wine.environment)
    print_status("installed under Wine")
    fingerprint = sizing_fingerprint(["wine", program], f"Z:{_EXAMPLE}", wine.environment)
    require(fingerprint == expected_fingerprint(), "Windows sizes another way than Linux")
    out = folder.parents[3] / "Angebot für Müller"
    out.mkdir()
    require(wine.run(program, "quote", f"Z:{_EXAMPLE}", "--out", f"Z:{out}", *_DATE_OPTION) == 0, "it made no offer")
    inventory = out / "RVTools.xlsx"
    _write_inventory(inventory)
    project = out / "Mühle.rackwright"
    require(wine.run(program, "import", f"Z:{inventory}", "--out", f"Z:{project}") == 0, "it read no workbook")
    written = {path.suffix for path in out.rglob("*")}
    require({".pdf", ".xlsx", ".rackwright"} <= written, f"the offer has only {written}")
    verify_slides(["wine", program], f"Z:{_EXAMPLE}", out, f"Z:{out}", wine.environment)
    verify_pdf_reader(["wine", program], out, f"Z:{out}", wine.environment)
    print_status("the offer is there, and the sizing is that of Linux")
    settings = folder.parents[1] / "rackwright"
    require(wine.double_click(project, settings / "settings.json"), "a double click on a project did not open it")
    print_status("a double click opened a project")
    snapshot = snapshot_files(out, settings)
    require(wine.run(str(setup), "/S") == 0, "the setup did not install over an older version")
    require(snapshot_files(out, settings) == snapshot, "an upgrade touched the user's files")
    require(wine.run(str(folder / "uninstall.exe"), "/S") == 0, "it could not be removed")
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    while folder.exists() and time.monotonic() < deadline:
        time.sleep(1)
    wine.wait()
    require(snapshot_files(out, settings) == snapshot, "removing it touched the user's files")
    shutil.rmtree(out)
    shutil.rmtree(settings)
    leftovers = wine.user_files() - before
    require(not leftovers, f"removing it left {sorted(leftovers)[:5]}")
    registry = (wine.home / "user.reg").read_text(encoding="utf-8", errors="replace")
    require("ackwright" not in registry, "removing it left keys in the registry")
    print_status("removed, and nothing is left")


def _verify_portable(wine: Wine, archive: Path) -> None:
    stick = wine.home / "drive_c" / "Stick für unterwegs"
    shutil.unpack_archive(archive, stick)
    fingerprint = sizing_fingerprint(
        ["wine", str(stick / "Rackwright" / "rackwright.com")], f"Z:{_EXAMPLE}", wine.environment
    )
    require(fingerprint == expected_fingerprint(), "the portable program sizes another way than Linux")
    print_status("the portable program runs where it is unpacked")


def _write_inventory(path: Path) -> None:
    from openpyxl import Workbook

    book = Workbook()
    sheet = book.create_sheet("vInfo")
    sheet.append(["VM", "Powerstate", "CPUs", "Memory", "Total disk capacity MiB"])
    sheet.append(["mill", "poweredOn", 2, 4096, 40960])
    book.save(path)


def verify_runtime(python: Sequence[str], library: Path, environment: dict[str, str]) -> None:
    """Check that a newly installed program is compiled, and that its Python finds its libraries and time zones."""
    require(list(library.glob("wizard/__pycache__/app.*.pyc")), "nothing was compiled, so starting is slow")
    command = [*python, "-c", _RUNTIME_PROBE]
    result = subprocess.run(command, env=environment, input=b"", capture_output=True, check=False)
    require(result.returncode == 0, f"its Python is incomplete: {result.stderr.decode(errors='replace')[-500:]}")


def verify_slides(
    command: Sequence[str], project: str, folder: Path, seen_as: str, environment: dict[str, str]
) -> None:
    """Check that the program writes slides, whose library reads files of its own."""
    arguments = ["quote", project, "--document", "slides", "--out", seen_as, *_DATE_OPTION]
    result = subprocess.run([*command, *arguments], env=environment, input=b"", capture_output=True, check=False)
    require(list(folder.glob("*.pptx")), f"it made no slides: {result.stderr.decode(errors='replace')[-500:]}")


def verify_pdf_reader(command: Sequence[str], folder: Path, seen_as: str, environment: dict[str, str]) -> None:
    """Check that the program's child process reads a PDF; the program knows ``folder`` by the name ``seen_as``."""
    from reportlab.platypus import SimpleDocTemplate, Table

    rows = [
        ["Description", "Qty", "Unit price"],
        ["Example server", "1", "9,000.00"],
        ["AMD EPYC 9124", "1", ""],
        ["32GB DDR5 RDIMM", "4", ""],
    ]
    SimpleDocTemplate(str(folder / "supplier.pdf")).build([Table(rows)])
    arguments = ["prices", f"{seen_as}/supplier.pdf", "--out", f"{seen_as}/unused.json"]
    result = subprocess.run([*command, *arguments], env=environment, input=b"", capture_output=True, check=False)
    # The command refuses a server's quote, and names the server that it has read.
    require(b"Example server" in result.stderr, f"it read no PDF: {result.stderr.decode(errors='replace')[-500:]}")


def verify_debian_package(package: Path, suite: str, display: str) -> None:
    """Install the package in a fresh Debian, use it, and remove it."""
    root = contents.WORK_DIR / suite
    shutil.rmtree(root, ignore_errors=True)
    root.parent.mkdir(parents=True, exist_ok=True)
    run_logged(
        f"Making a fresh Debian {suite}", ["debootstrap", "--variant=minbase", suite, str(root), _debian_mirror()]
    )
    for path in (package, _EXAMPLE):
        shutil.copy(path, root / "srv")
    chroot = ["chroot", str(root)]
    environment = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "DEBIAN_FRONTEND": "noninteractive"}
    # The linker finds the bundled libraries from the interpreter's folder, which it reads in /proc. A chroot has none.
    environment["LD_ORIGIN_PATH"] = str(Path("/", deb.INTERPRETER).parent)
    apt = ["env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "install", "--yes", "--no-install-recommends"]
    run_logged(f"Installing in Debian {suite}", [*chroot, *apt, f"/srv/{package.name}", *_DESKTOP_PACKAGES])
    require(not (root / "usr/bin/python3").exists(), "installing it brought Debian's Python")
    verify_runtime([*chroot, f"/{deb.INTERPRETER}"], root / deb.SITE_PACKAGES, environment)
    fingerprint = sizing_fingerprint([*chroot, "rackwright"], f"/srv/{_EXAMPLE.name}", environment)
    require(fingerprint == expected_fingerprint(), f"Debian {suite} sizes another way than this checkout")
    quote = [*chroot, "rackwright", "quote", f"/srv/{_EXAMPLE.name}", "--out", "/srv/offer", *_DATE_OPTION]
    require(
        subprocess.run(quote, env=environment, capture_output=True, check=False).returncode == 0, "it made no offer"
    )
    require({path.suffix for path in (root / "srv/offer").iterdir()} == {".pdf", ".xlsx"}, "the offer is not whole")
    verify_slides([*chroot, "rackwright"], f"/srv/{_EXAMPLE.name}", root / "srv", "/srv", environment)
    verify_pdf_reader([*chroot, "rackwright"], root / "srv", "/srv", environment)
    _verify_file_associations(root, {**environment, "DISPLAY": display})
    run_logged(f"Removing from Debian {suite}", [*chroot, "dpkg", "--purge", "rackwright"])
    leftovers = [str(path) for path in (root / "usr").rglob("*rackwright*")]
    require(not leftovers, f"removing it left {leftovers[:5]}")
    print_status(f"Debian {suite}: installed, sized as here, removed, and nothing is left")
    shutil.rmtree(root)


def _verify_file_associations(root: Path, environment: dict[str, str]) -> None:
    """Check that a project opens on double click, and that "Open with" lists the program for a PDF."""
    chroot = ["chroot", str(root)]
    entries = root / "usr/share/applications"
    desktop_files = [f"/{path.relative_to(root)}" for path in entries.glob("*rackwright*")]
    run_logged("Judging the desktop entries", [*chroot, "desktop-file-validate", *desktop_files])
    (entries / "viewer.desktop").write_text(_VIEWER_DESKTOP_ENTRY, encoding="utf-8")
    subprocess.run([*chroot, "update-desktop-database"], env=environment, check=True)
    handlers = subprocess.run(
        [*chroot, "gio", "mime", "application/pdf"], env=environment, capture_output=True, check=True
    )
    first, *others = re.findall(r"[\w-]+\.desktop", handlers.stdout.decode())
    require(first == "viewer.desktop", "PDFs open with the program instead of their reader")
    require("zz-rackwright-offer.desktop" in others, '"Open with" does not offer the program for a PDF')
    shutil.copyfile(_EXAMPLE, root / "srv/Mühle.rackwright")
    user_environment = {**environment, "RACKWRIGHT_CONFIG": "/srv/settings", "HOME": "/srv"}
    # The program keeps running after this returns, so give it no pipe that would be waited on.
    subprocess.run(
        [*chroot, "gio", "open", "/srv/Mühle.rackwright"],
        env=user_environment,
        stdout=DEVNULL,
        stderr=DEVNULL,
        check=True,
    )
    try:
        was_opened = wait_until_opened(root / "srv/settings/settings.json", "Mühle.rackwright")
        require(was_opened, "a double click on a project did not open it")
    finally:
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):  # the process may already have exited
                if (process / "root").readlink() == root:
                    os.kill(int(process.name), signal.SIGTERM)


def _debian_mirror() -> str:
    """Return the Debian mirror that this machine uses."""
    command = ["apt-get", "indextargets", "--format", "$(SITE)", "Created-By: Packages", "Component: main"]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout.split()[0]
