#!/usr/bin/env python3
"""Set up this checkout and use it, with nothing but Python.

    python3 installer/bootstrap.py start        opens the wizard; without a display, sizes the example project
    python3 installer/bootstrap.py test         runs lint, types and the quick tests; with --slow, the other tests
    python3 installer/bootstrap.py benchmark    measures speed; with --against CHECKOUT, compares only the sizing

The first run creates ``.venv`` from the locked requirements; later runs skip this if nothing changed. Every error is
reported in one sentence. The output of pip and apt goes to ``build/bootstrap.log``.

This file runs before anything is installed: it uses only the standard library, and must parse on an old Python in order
to report that it is too old (hence the annotations import).
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import platform
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from importlib.util import find_spec
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent
VENV = ROOT / ".venv"
STAMP = VENV / "rackwright-setup.json"
LOG = ROOT / "build" / "bootstrap.log"
EXAMPLE_OUT = ROOT / "build" / "example-quote"

RUNTIME_LOCK = "requirements.lock"
DEV_LOCK = "requirements-dev.lock"  # contains all of RUNTIME_LOCK
# as in pyproject.toml; a test compares them
PYTHON = (3, 15)
MIN_MACOS = 15  # the locked pikepdf has no wheel for an older one, or for Intel Macs

# System libraries that Qt's offscreen and xcb platforms load, each with its Debian package.
QT_LIBRARIES = {
    "libGL.so.1": "libgl1",
    "libEGL.so.1": "libegl1",
    "libxkbcommon.so.0": "libxkbcommon0",
    "libfontconfig.so.1": "libfontconfig1",
    "libdbus-1.so.3": "libdbus-1-3",
    "libglib-2.0.so.0": "libglib2.0-0",
    "libxcb-cursor.so.0": "libxcb-cursor0",
    "libxcb-icccm.so.4": "libxcb-icccm4",
    "libxcb-keysyms.so.1": "libxcb-keysyms1",
    "libxcb-shape.so.0": "libxcb-shape0",
    "libxcb-xkb.so.1": "libxcb-xkb1",
    "libxkbcommon-x11.so.0": "libxkbcommon-x11-0",
}
# Tools needed only by slow tests: the command or file to look for, and its Debian package.
TEST_TOOLS = {
    "LibreOffice Calc": ("localc", "libreoffice-calc"),
    "poppler": ("pdftotext", "poppler-utils"),
    "Java": ("java", "default-jre-headless"),
    "a Chinese font": ("/usr/share/fonts/truetype/wqy/wqy-microhei.ttc", "fonts-wqy-microhei"),
    "NSIS": ("makensis", "nsis"),
    "JAXB for veraPDF": ("/usr/share/java/jaxb-runtime.jar", "libjaxb-java"),
    "Xvfb": ("Xvfb", "xvfb"),
    "xdotool": ("xdotool", "xdotool"),
    "a session bus": ("dbus-run-session", "dbus"),
    "AT-SPI": ("/usr/libexec/at-spi-bus-launcher", "at-spi2-core"),
    "AT-SPI for Python": ("/usr/lib/python3/dist-packages/pyatspi/__init__.py", "python3-pyatspi"),
    "iproute2": ("/usr/sbin/ip", "iproute2"),
    "ShellCheck": ("shellcheck", "shellcheck"),
    "Ansible": ("ansible-playbook", "ansible-core"),
}
# Server programs, which are installed in CI only. The tests start them as child processes.
CI_TOOLS = {
    "the Ceph monitor": ("ceph-mon", "ceph-mon"),
    "the Ceph manager": ("ceph-mgr", "ceph-mgr"),
    "the Ceph OSD": ("ceph-osd", "ceph-osd"),
    "the RBD mirror daemon": ("rbd-mirror", "rbd-mirror"),
}
WAITING_TESTS = (
    "tests/handover/test_standby_ceph.py",
    "tests/handover/test_standby_script.py",
    "tests/handover/test_corosync.py",
)
MAX_TEST_PROCESSES = 8  # each takes about 1 GB
SERVICE_POLICY = Path("/usr/sbin/policy-rc.d")


class SetupError(Exception):
    """A set-up failure, with a one-sentence message for the user."""


class SystemDependency(NamedTuple):
    """A missing operating system dependency."""

    name: str
    package: str  # Debian package name; empty if no Debian package provides it
    required: bool  # if False, set-up continues and something is skipped


def print_status(text: str) -> None:
    """Print and flush a status line, so that it precedes the output of subsequent commands."""
    print(f"bootstrap: {text}", flush=True)


# --- the machine ------------------------------------------------------------------------------------------------------


def python_version_error(version: tuple[int, int]) -> str | None:
    """Return an error message if this Python version is unsupported, otherwise None."""
    actual = f"{version[0]}.{version[1]}"
    needed = f"{PYTHON[0]}.{PYTHON[1]}"
    if version < PYTHON:
        return f"Python {actual} is too old: Rackwright needs {needed}."
    if version > PYTHON:
        return f"Python {actual} is too new: the pinned Qt has no build for it; Rackwright needs {needed}."
    return None


def macos_error(release: str, machine: str) -> str | None:
    """Return an error message if the locked packages do not install on this Mac; ``release`` is empty elsewhere."""
    if not release or (machine == "arm64" and int(release.split(".")[0]) >= MIN_MACOS):
        return None
    return (
        f"Rackwright needs macOS {MIN_MACOS} or later and a Python for Apple silicon, because its PDF library has no "
        f"other build; this is macOS {release} on {machine}."
    )


def has_display() -> bool:
    """Return whether a window can be opened. Windows and macOS always have a desktop."""
    return not sys.platform.startswith("linux") or any(os.environ.get(n) for n in ("DISPLAY", "WAYLAND_DISPLAY"))


def in_ci() -> bool:
    """Return whether this is a CI run, in which nothing may be skipped."""
    return os.environ.get("CI", "").lower() == "true"


def can_install_packages() -> bool:
    """Return whether Debian packages can be installed without prompting."""
    return hasattr(os, "geteuid") and os.geteuid() == 0 and shutil.which("apt-get") is not None


def missing_venv() -> list[SystemDependency]:
    """Return the missing ``venv`` support, if any; Debian ships ``ensurepip`` separately in python3-venv."""
    if all(find_spec(module) for module in ("venv", "ensurepip")):
        return []
    package = "python3-venv" if sys.base_prefix == "/usr" else ""
    return [SystemDependency(f"venv and ensurepip of {sys.executable}", package, required=True)]


def linker_cache_listing() -> str | None:
    """Return the dynamic linker's library list, or None if this system has none."""
    # /sbin is not on the PATH of an ordinary Debian user.
    ldconfig = shutil.which("ldconfig", path=os.pathsep.join((os.environ.get("PATH", ""), "/usr/sbin", "/sbin")))
    if ldconfig is None or not sys.platform.startswith("linux"):
        return None
    return subprocess.run([ldconfig, "-p"], capture_output=True, text=True, check=False).stdout


def missing_libraries(*, required: bool) -> list[SystemDependency]:
    """Return the Qt libraries that the linker does not know."""
    listing = linker_cache_listing()
    if listing is None:
        return []
    known = {line.split()[0] for line in listing.splitlines() if line.startswith("\t")}
    return [SystemDependency(name, package, required) for name, package in QT_LIBRARIES.items() if name not in known]


def missing_tools() -> list[SystemDependency]:
    """Return the missing external programs that some tests need."""
    return [
        SystemDependency(name, package, required=in_ci())
        for name, (probe, package) in (TEST_TOOLS | CI_TOOLS if in_ci() else TEST_TOOLS).items()
        if shutil.which(probe) is None and not Path(probe).is_file()
    ]


def missing_dependencies(*, testing: bool, with_tools: bool = False) -> list[SystemDependency]:
    """Return all missing system dependencies for this command."""
    libraries = missing_libraries(required=testing or has_display())
    return missing_venv() + libraries + (missing_tools() if with_tools else [])


def resolve_debian_names(packages: list[str]) -> list[str]:
    """Adapt package names to this Debian release: since Debian 13, GLib is libglib2.0-0t64."""
    if "libglib2.0-0" not in packages or shutil.which("apt-cache") is None:
        return packages
    result = subprocess.run(["apt-cache", "show", "libglib2.0-0t64"], capture_output=True, check=False)
    has_t64 = result.returncode == 0 and bool(result.stdout)
    return [f"{package}t64" if has_t64 and package == "libglib2.0-0" else package for package in packages]


def apt_command(packages: list[str]) -> list[str]:
    """Return the command that installs Debian packages."""
    return ["apt-get", "install", "--yes", "--no-install-recommends", *resolve_debian_names(packages)]


@contextmanager
def services_not_started(packages: list[str]) -> Iterator[None]:
    """Keep Debian's installation scripts from starting the services of server programs, unless a policy exists."""
    has_servers = any(package in packages for _, package in CI_TOOLS.values())
    if not has_servers or SERVICE_POLICY.exists():
        yield
        return
    SERVICE_POLICY.write_text("#!/bin/sh\nexit 101\n", encoding="ascii")  # 101: forbidden by policy
    try:
        SERVICE_POLICY.chmod(0o755)
        yield
    finally:
        SERVICE_POLICY.unlink()


def apt_install(packages: list[str]) -> None:
    """Install Debian packages, waiting for a running apt and completing an interrupted one."""
    print_status(f"installing system packages: {' '.join(packages)}")
    os.environ["DEBIAN_FRONTEND"] = "noninteractive"
    with suppress(SetupError):  # the existing package lists may suffice
        run_logged("Refreshing the list of Debian packages", ["apt-get", "update"])
    command = [*apt_command(packages), "-o", "DPkg::Lock::Timeout=300"]
    try:
        run_logged("Installing system packages", command)
    except SetupError:
        run_logged("Finishing an interrupted installation", ["dpkg", "--configure", "-a"])
        run_logged("Installing system packages", command)


def install_advice(dependencies: list[SystemDependency]) -> str:
    """Return the command or advice that installs the missing dependencies."""
    if shutil.which("apt-get") and all(dependency.package for dependency in dependencies):
        sudo = [] if can_install_packages() else ["sudo"]
        return " ".join(sudo + apt_command([dependency.package for dependency in dependencies]))
    if not all(dependency.package for dependency in dependencies):
        return "reinstall that Python with venv and ensurepip, or use the python3 of the system"
    return "install them with the package manager of this system"


def ensure_system_dependencies(*, testing: bool, with_tools: bool = False) -> None:
    """Install missing system dependencies if permitted; otherwise explain how."""
    missing = missing_dependencies(testing=testing, with_tools=with_tools)
    packages = [dependency.package for dependency in missing if dependency.package]
    if packages and can_install_packages():
        try:
            with services_not_started(packages):
                apt_install(packages)
        except SetupError as fault:  # an optional dependency must not stop the set-up
            print_status(str(fault))
        missing = missing_dependencies(testing=testing, with_tools=with_tools)
    if not missing:
        return
    names = ", ".join(dependency.name for dependency in missing)
    if any(dependency.required for dependency in missing):
        raise SetupError(f"This system lacks {names}. Do this once, then try again: {install_advice(missing)}")
    print_status(f"not installed, so what needs them is skipped: {names}. To have them: {install_advice(missing)}")


# --- the environment --------------------------------------------------------------------------------------------------


def venv_program(name: str) -> Path:
    """Return the path of a program in the environment, whose layout differs on Windows."""
    return VENV / "Scripts" / f"{name}.exe" if os.name == "nt" else VENV / "bin" / name


def text_digest(path: Path) -> str:
    """Return the SHA-256 of a text file, ignoring line endings, which git may have changed."""
    return hashlib.sha256(path.read_bytes().replace(b"\r\n", b"\n")).hexdigest()


def expected_stamp(lock: str) -> dict[str, str]:
    """Return the stamp of an environment that is complete for this lock file."""
    locks = (RUNTIME_LOCK, DEV_LOCK) if lock == DEV_LOCK else (RUNTIME_LOCK,)
    location = {"python": "{}.{}".format(*sys.version_info), "root": str(ROOT)}
    return {**location, **{name: text_digest(ROOT / name) for name in (*locks, "pyproject.toml")}}


def read_stamp() -> dict[str, str]:
    """Return the stamp of the last completed set-up, or an empty one."""
    try:
        stamp = json.loads(STAMP.read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return {}
    return stamp if isinstance(stamp, dict) else {}


def write_stamp(stamp: dict[str, str]) -> None:
    """Record that the set-up is complete; always its last step."""
    draft = STAMP.with_suffix(".new")
    draft.write_text(json.dumps(stamp, indent=1), encoding="utf-8")
    draft.replace(STAMP)  # atomic: a kill leaves no half-written stamp


def venv_is_usable(lock_stamp: dict[str, str]) -> bool:
    """Return whether the environment was completed, matches this Python and folder, and runs."""
    stamp = read_stamp()
    if any(stamp.get(key) != lock_stamp[key] for key in ("python", "root")):
        return False
    try:
        command = [str(venv_program("python")), "-c", ""]
        return subprocess.run(command, capture_output=True, check=False, timeout=60).returncode == 0
    except (OSError, subprocess.TimeoutExpired):
        return False


def recreate_venv() -> None:
    """Create the environment from scratch; the remains of a killed run cannot be trusted."""
    if VENV.exists():
        print_status("the environment in .venv is unfinished or of another Python: making it afresh")
        shutil.rmtree(VENV)
    # When run inside a virtual environment, use its base interpreter.
    python = getattr(sys, "_base_executable", sys.executable)
    run_logged("Making the environment .venv", [python, "-m", "venv", str(VENV)])


def pip_install(description: str, *arguments: str) -> None:
    """Run the environment's ``pip install``, isolated from the user's Python settings."""
    options = ["--disable-pip-version-check", "--no-input"]
    run_logged(description, [str(venv_program("python")), "-I", "-m", "pip", "install", *options, *arguments])


def sync_venv(lock: str) -> None:
    """Bring the environment in line with the lock file; usually there is nothing to do."""
    expected = expected_stamp(lock)
    usable = venv_is_usable(expected)
    stamp = read_stamp() if usable else {}
    if expected.items() <= stamp.items():
        return
    if not usable:
        recreate_venv()
    STAMP.unlink(missing_ok=True)  # from here on the environment is unfinished
    if stamp.get(lock) != expected[lock]:
        print_status(f"installing the packages of {lock}; this takes about a minute")
        # Wheels only: building a source package would fetch build tools that no hash protects.
        pip_install(
            f"Installing the packages of {lock}", "--require-hashes", "--only-binary=:all:", "-r", str(ROOT / lock)
        )
    # hatchling and editables are in the lock, so nothing is fetched here.
    offline = ("--no-deps", "--no-build-isolation", "--no-index")
    pip_install("Installing Rackwright itself", *offline, "--editable", str(ROOT))
    write_stamp({**stamp, **expected})


def run_logged(description: str, command: list[str]) -> None:
    """Run a command with its output in the log; on failure, raise with its most relevant error line."""
    LOG.parent.mkdir(parents=True, exist_ok=True)
    with LOG.open("a", encoding="utf-8") as log:
        log.write(f"\n$ {' '.join(command)}\n")
        log.flush()
        start = log.tell()
        try:
            result = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=ROOT, check=False)
        except OSError as fault:
            raise SetupError(f"{description} failed: {fault}.") from fault
    if result.returncode != 0:
        output = LOG.read_bytes()[start:].decode(errors="replace")
        raise SetupError(f"{description} failed: {failure_reason(output)} (more in {LOG.relative_to(ROOT)})")


def failure_reason(output: str) -> str:
    """Return the line of a command's output that best explains its failure."""
    if any(sign in output.lower() for sign in ("connection broken", "could not resolve", "temporary failure")):
        return "the network could not be reached"
    lines = [line.strip() for line in output.splitlines() if line.strip()]
    errors = [line for line in lines if line.lower().startswith(("error", "e:"))]
    return (errors or lines or ["it gave no reason"])[-1]


# --- the commands -----------------------------------------------------------------------------------------------------


def start_application() -> int:
    """Open the wizard, or size the example if there is no display."""
    ensure_system_dependencies(testing=False)
    sync_venv(RUNTIME_LOCK)
    if has_display():
        return subprocess.call([str(venv_program("rackwright"))])
    return quote_example()


def quote_example() -> int:
    """Size an example in the user's language, and print its summary and the paths of its documents."""
    print_status("no display here, so the README's VM list is sized instead of opening the wizard")
    shutil.rmtree(EXAMPLE_OUT, ignore_errors=True)  # otherwise an older document would be listed as new
    EXAMPLE_OUT.mkdir(parents=True)
    status = subprocess.call(
        [str(venv_program("python")), str(ROOT / "installer" / "example_quote.py"), str(EXAMPLE_OUT)]
    )
    if status != 0:
        raise SetupError(f"Sizing the example project ended with status {status}.")
    for title, pattern in (("PDF", "*.pdf"), ("workbook", "*.xlsx")):
        written = sorted(EXAMPLE_OUT.rglob(pattern))
        if not written:
            raise SetupError(f"Sizing the example project wrote no {title} into {EXAMPLE_OUT}.")
        print_status(f"{title}: {', '.join(map(str, written))}")
    return 0


def check_commands(*, slow: bool = False) -> dict[str, list[str]]:
    """Return the checks by name, or only the slow tests; the last step runs in parallel with the others."""
    ruff = str(venv_program("ruff"))
    pytest = [str(venv_program("python")), "-m", "pytest"]
    # Each file stays in one process, where its tests share fixtures.
    pytest += [
        "--numprocesses=logical",
        f"--maxprocesses={MAX_TEST_PROCESSES}",
        "--durations=10",
        "--max-worker-restart=0",
        "--dist=loadfile",
        "--no-loadscope-reorder",
    ]
    if slow:
        # Tests that mostly wait for other programs get a process of their own, so that no core is idle.
        return {
            "tests with other programs": [*pytest[:3], "-p", "no:cacheprovider", *WAITING_TESTS, "-m", "slow"],
            "slow tests": [*pytest, *(f"--ignore={path}" for path in WAITING_TESTS), "-m", "slow"],
        }
    return {
        "lint": [ruff, "check", "."],
        "format": [ruff, "format", "--check", "."],
        "plain code": [str(venv_program("python")), "installer/plain_code.py"],
        "types": [str(venv_program("mypy")), "--strict"],
        "imports": [str(venv_program("lint-imports")), "--no-logo"],
        "tests": [*pytest, "-m", "not slow"],
    }


def benchmark_command(against: Path | None = None) -> list[str]:
    """Return the benchmark command, which should have the machine to itself.

    With ``against``, it runs only the benchmarks that compare the sizing with that checkout.
    """
    quick = ["--benchmark-max-time=0.3", "--benchmark-min-rounds=3", "--benchmark-columns=min,median,max"]
    comparison = [] if against is None else [f"--against={against.resolve()}", "-k", "against_the_baseline"]
    return [str(venv_program("python")), "-m", "pytest", "-s", *quick, "tests/benchmarks", *comparison]


def run_step(name: str, command: list[str], *, buffered: bool = False) -> bool:
    """Run a command of the environment without a display; return whether it succeeded.

    With ``buffered``, its output is printed only after it ends, because another command prints concurrently.
    """
    environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen"}
    # The tests start Python many times: without compiled modules each start takes seconds.
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    if in_ci():
        environment["RACKWRIGHT_NO_SKIP"] = "1"  # read by tests/support/heavy_tools.py
    title = f"{name}: {' '.join([Path(command[0]).name, *command[1:]])}"
    output = subprocess.PIPE if buffered else None
    if not buffered:
        print_status(title)
    result = subprocess.run(
        command,
        cwd=ROOT,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=output,
        stderr=subprocess.STDOUT if buffered else None,
        check=False,
    )
    if buffered:
        print_status(f"{title}\n{result.stdout.decode(errors='replace')}")
    return result.returncode == 0


def unpack_checkers() -> None:
    """Unpack the programs that check the handover files."""
    try:
        run_logged("Unpacking ifupdown2 and corosync", [sys.executable, str(ROOT / "installer" / "checkers.py")])
    except SetupError as fault:  # the tests that need them report it
        print_status(str(fault))


def run_tests(*, slow: bool = False) -> int:
    """Run the checks, continuing after failures, and list those that failed."""
    ensure_system_dependencies(testing=True, with_tools=slow)
    sync_venv(DEV_LOCK)
    if slow:
        unpack_checkers()
    *others, longest = check_commands(slow=slow).items()
    # Run the short checks in sequence alongside the tests: on its own, each would leave the other cores idle.
    executor = ThreadPoolExecutor(max_workers=1)
    try:
        futures = {name: executor.submit(run_step, name, command, buffered=True) for name, command in others}
        passed = {longest[0]: run_step(*longest)}
        passed = {name: future.result() for name, future in futures.items()} | passed
    finally:
        executor.shutdown(cancel_futures=True)
    failed = [name for name, ok in passed.items() if not ok]
    if failed:
        raise SetupError(f"These checks failed: {', '.join(failed)}.")
    print_status("all checks passed")
    return 0


def run_benchmarks(against: Path | None = None) -> int:
    """Run the benchmarks and print the results. There are no thresholds: a failure means a measurement failed."""
    ensure_system_dependencies(testing=True)
    sync_venv(DEV_LOCK)
    if not run_step("benchmarks", benchmark_command(against)):
        raise SetupError("Not everything could be measured.")
    return 0


COMMANDS: dict[str, tuple[Callable[[], int], str]] = {
    "start": (start_application, "open the wizard"),
    "test": (run_tests, "run lint, types and the quick tests"),
    "benchmark": (run_benchmarks, "measure speed"),
}


def main(arguments: list[str] | None = None) -> int:
    """Run one of the commands, reporting any failure in one sentence."""
    parser = argparse.ArgumentParser(description="Set up this checkout and use it.")
    help_text = "; ".join(f"{name}: {description}" for name, (_, description) in COMMANDS.items())
    parser.add_argument("command", choices=tuple(COMMANDS), help=help_text)
    parser.add_argument("--slow", action="store_true", help="with test: run the slow tests instead")
    parser.add_argument(
        "--against", type=Path, metavar="CHECKOUT", help="with benchmark: compare the sizing with another checkout"
    )
    options = parser.parse_args(arguments)
    if options.slow and options.command != "test":
        parser.error("--slow belongs to the command test")
    if options.against is not None and options.command != "benchmark":
        parser.error("--against belongs to the command benchmark")
    try:
        fault = python_version_error((sys.version_info[0], sys.version_info[1]))
        fault = fault or macos_error(platform.mac_ver()[0], platform.machine())
        if fault is not None:
            raise SetupError(fault)
        if options.against is not None:
            return run_benchmarks(options.against)
        return run_tests(slow=True) if options.slow else COMMANDS[options.command][0]()
    except (SetupError, OSError) as fault:
        print(f"bootstrap: {fault}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print("bootstrap: stopped", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main())
