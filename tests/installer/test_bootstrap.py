"""Bootstrapping a checkout: problem detection, messages and idempotence."""

import importlib.util
import json
import os
import re
import subprocess
import sys
import tomllib
from pathlib import Path
from types import ModuleType

import pytest

ROOT = Path(__file__).resolve().parents[2]
LOCKS = ("requirements.lock", "requirements-dev.lock")


def load_bootstrap() -> ModuleType:
    """Load the script by path, because ``installer`` is not a package."""
    spec = importlib.util.spec_from_file_location("bootstrap_under_test", ROOT / "installer" / "bootstrap.py")
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


@pytest.fixture
def boot(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    """Return the bootstrap module, redirected to a small temporary checkout."""
    module = load_bootstrap()
    for name in (*LOCKS, "pyproject.toml"):
        (tmp_path / name).write_text(f"content of {name}\n", encoding="utf-8")
    venv = tmp_path / ".venv"
    monkeypatch.setattr(module, "ROOT", tmp_path)
    monkeypatch.setattr(module, "VENV", venv)
    monkeypatch.setattr(module, "STAMP", venv / "rackwright-setup.json")
    monkeypatch.setattr(module, "LOG", tmp_path / "build" / "bootstrap.log")
    return module


class CommandRecorder:
    """A fake ``run_logged`` that records commands, creates a runnable environment and can simulate failure."""

    def __init__(self, boot: ModuleType) -> None:
        self.boot = boot
        self.commands: list[str] = []
        self.fail_at = ""

    def __call__(self, what: str, command: list[str]) -> None:
        line = " ".join(command)
        self.commands.append(line)
        if self.fail_at and self.fail_at in line:
            raise self.boot.SetupError(f"{what} failed: out of luck")
        if "-m venv" in line:
            python = self.boot.venv_program("python")
            python.parent.mkdir(parents=True)
            if os.name == "nt":
                pytest.skip("a stand-in for python.exe cannot be written as a script")
            python.symlink_to(sys.executable)

    def count(self, part: str) -> int:
        return sum(part in line for line in self.commands)


@pytest.fixture
def ran(boot: ModuleType, monkeypatch: pytest.MonkeyPatch) -> CommandRecorder:
    recorder = CommandRecorder(boot)
    monkeypatch.setattr(boot, "run_logged", recorder)
    return recorder


@pytest.fixture
def as_user(boot: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    """Simulate a non-root user on Debian with apt."""
    monkeypatch.setattr(boot.os, "geteuid", lambda: 1000, raising=False)
    monkeypatch.setattr(boot.shutil, "which", lambda name, path=None: f"/usr/bin/{name}")
    monkeypatch.setattr(boot, "resolve_debian_names", lambda packages: packages)
    monkeypatch.delenv("CI", raising=False)


# --- the environment and its stamp


def test_first_run_installs_and_second_run_does_nothing(boot: ModuleType, ran: CommandRecorder) -> None:
    boot.sync_venv(boot.RUNTIME_LOCK)
    assert (ran.count("-m venv"), ran.count("--require-hashes"), ran.count("--editable")) == (1, 1, 1)
    ran.commands.clear()
    boot.sync_venv(boot.RUNTIME_LOCK)
    assert ran.commands == []


def test_development_environment_covers_runtime_but_not_vice_versa(boot: ModuleType, ran: CommandRecorder) -> None:
    boot.sync_venv(boot.RUNTIME_LOCK)
    boot.sync_venv(boot.DEV_LOCK)
    assert ran.count("--require-hashes") == 2
    assert ran.count("-m venv") == 1
    ran.commands.clear()
    boot.sync_venv(boot.RUNTIME_LOCK)
    boot.sync_venv(boot.DEV_LOCK)
    assert ran.commands == []


def test_changed_lock_installs_into_the_same_environment(boot: ModuleType, ran: CommandRecorder) -> None:
    boot.sync_venv(boot.RUNTIME_LOCK)
    (boot.ROOT / boot.RUNTIME_LOCK).write_text("something else\n", encoding="utf-8")
    boot.sync_venv(boot.RUNTIME_LOCK)
    assert (ran.count("-m venv"), ran.count("--require-hashes")) == (1, 2)


def test_changed_pyproject_installs_the_project_only(boot: ModuleType, ran: CommandRecorder) -> None:
    boot.sync_venv(boot.DEV_LOCK)
    (boot.ROOT / "pyproject.toml").write_text("another script\n", encoding="utf-8")
    boot.sync_venv(boot.RUNTIME_LOCK)
    boot.sync_venv(boot.DEV_LOCK)
    assert (ran.count("--require-hashes"), ran.count("--editable")) == (1, 2)


@pytest.mark.parametrize("killed_at", ["--require-hashes", "--editable"])
def test_half_finished_environment_is_recreated(boot: ModuleType, ran: CommandRecorder, killed_at: str) -> None:
    ran.fail_at = killed_at
    with pytest.raises(boot.SetupError):
        boot.sync_venv(boot.RUNTIME_LOCK)
    leftover = boot.VENV / "half-installed"
    leftover.touch()
    ran.fail_at = ""
    boot.sync_venv(boot.RUNTIME_LOCK)
    assert not leftover.exists()
    assert ran.count("-m venv") == 2


def test_interrupted_update_clears_the_stamp(boot: ModuleType, ran: CommandRecorder) -> None:
    boot.sync_venv(boot.RUNTIME_LOCK)
    ran.fail_at = boot.DEV_LOCK
    with pytest.raises(boot.SetupError):
        boot.sync_venv(boot.DEV_LOCK)
    assert boot.read_stamp() == {}


def test_environment_with_missing_python_is_recreated(boot: ModuleType, ran: CommandRecorder) -> None:
    boot.sync_venv(boot.RUNTIME_LOCK)
    boot.venv_program("python").unlink()
    boot.venv_program("python").symlink_to(boot.ROOT / "removed-by-an-upgrade")
    boot.sync_venv(boot.RUNTIME_LOCK)
    assert ran.count("-m venv") == 2


@pytest.mark.parametrize(("key", "value"), [("python", "3.10"), ("root", "/somewhere/else")])
def test_environment_of_another_python_or_folder_is_recreated(
    boot: ModuleType, ran: CommandRecorder, key: str, value: str
) -> None:
    boot.sync_venv(boot.RUNTIME_LOCK)
    boot.write_stamp({**boot.read_stamp(), key: value})
    boot.sync_venv(boot.RUNTIME_LOCK)
    assert ran.count("-m venv") == 2


@pytest.mark.parametrize("content", ["", "{", "[]", json.dumps({"python": 3})])
def test_unreadable_stamp_is_treated_as_missing(boot: ModuleType, ran: CommandRecorder, content: str) -> None:
    boot.sync_venv(boot.RUNTIME_LOCK)
    boot.STAMP.write_text(content, encoding="utf-8")
    boot.sync_venv(boot.RUNTIME_LOCK)
    assert ran.count("-m venv") == 2


def test_windows_line_endings_do_not_change_the_digest(boot: ModuleType) -> None:
    unix = boot.ROOT / "unix"
    windows = boot.ROOT / "windows"
    unix.write_bytes(b"a==1\nb==2\n")
    windows.write_bytes(b"a==1\r\nb==2\r\n")
    assert boot.text_digest(unix) == boot.text_digest(windows)


# --- the operating system


def test_missing_ensurepip_of_debian_names_its_package(
    boot: ModuleType, as_user: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(boot, "find_spec", lambda name: None if name == "ensurepip" else object())
    monkeypatch.setattr(boot.sys, "base_prefix", "/usr")
    monkeypatch.setattr(boot, "missing_libraries", lambda required: [])
    with pytest.raises(boot.SetupError, match=r"ensurepip.*sudo apt-get install .*python3-venv$"):
        boot.ensure_system_dependencies(testing=False)


def test_missing_ensurepip_of_non_debian_python_does_not_suggest_apt(
    boot: ModuleType, as_user: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(boot, "find_spec", lambda name: None)
    monkeypatch.setattr(boot.sys, "base_prefix", "/opt/python")
    monkeypatch.setattr(boot, "missing_libraries", lambda required: [])
    with pytest.raises(boot.SetupError, match="reinstall that Python") as caught:
        boot.ensure_system_dependencies(testing=False)
    assert "apt-get" not in str(caught.value)


def test_ordinary_user_gets_one_command_for_all_missing_libraries(
    boot: ModuleType, as_user: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        boot, "linker_cache_listing", lambda: "header\n\tlibGL.so.1 (libc6,x86-64) => /usr/lib/libGL.so.1\n"
    )
    monkeypatch.setenv("DISPLAY", ":0")
    with pytest.raises(boot.SetupError) as caught:
        boot.ensure_system_dependencies(testing=False)
    command = str(caught.value).rpartition(": ")[2]
    assert command.startswith("sudo apt-get install --yes --no-install-recommends libegl1 ")
    assert command.endswith("libxkbcommon-x11-0")
    assert "libgl1 " not in command


def test_missing_test_tools_are_named_and_skipped(
    boot: ModuleType, as_user: None, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(boot, "missing_libraries", lambda required: [])
    monkeypatch.setattr(boot.shutil, "which", lambda name, path=None: None if name == "localc" else f"/usr/bin/{name}")
    monkeypatch.setattr(boot.Path, "is_file", lambda self: self.suffix == ".jar")
    boot.ensure_system_dependencies(testing=True, with_tools=True)
    stdout = capsys.readouterr().out
    assert "LibreOffice Calc" in stdout
    assert "libreoffice-calc" in stdout
    assert "poppler" not in stdout


def test_the_quick_tests_install_no_tool(boot, as_user, monkeypatch):
    monkeypatch.setenv("CI", "true")
    monkeypatch.setattr(boot, "missing_libraries", lambda required: [])
    monkeypatch.setattr(boot, "missing_tools", lambda: [boot.SystemDependency("Java", "default-jre-headless", True)])
    monkeypatch.setattr(boot, "sync_venv", lambda lock: None)
    monkeypatch.setattr(boot, "check_commands", lambda slow: {"tests": [sys.executable, "-c", ""]})
    assert (boot.main(["test"]), boot.main(["test", "--slow"])) == (0, 1)


def test_in_ci_a_missing_test_tool_stops_the_run(
    boot: ModuleType, as_user: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CI", "true")
    monkeypatch.setattr(boot, "missing_libraries", lambda required: [])
    monkeypatch.setattr(
        boot, "missing_tools", lambda: [boot.SystemDependency("Java", "default-jre-headless", boot.in_ci())]
    )
    with pytest.raises(boot.SetupError, match="lacks Java"):
        boot.ensure_system_dependencies(testing=True, with_tools=True)


@pytest.mark.posix
def test_root_installs_missing_packages_and_rechecks(
    boot: ModuleType, ran: CommandRecorder, as_user: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(boot.os, "geteuid", lambda: 0)
    monkeypatch.setattr(
        boot,
        "missing_dependencies",
        lambda **stage: [] if ran.commands else [boot.SystemDependency("x", "libx1", True)],
    )
    boot.ensure_system_dependencies(testing=False)
    assert ran.count("apt-get install --yes --no-install-recommends libx1") == 1


@pytest.mark.posix
@pytest.mark.parametrize("ci", ["true", ""])
def test_ceph_is_installed_only_in_ci_and_without_its_services(boot, as_user, monkeypatch, tmp_path, ci):
    policy = tmp_path / "policy-rc.d"
    seen = {}
    monkeypatch.setenv("CI", ci)
    monkeypatch.setattr(boot, "SERVICE_POLICY", policy)
    monkeypatch.setattr(boot, "TEST_TOOLS", {"ShellCheck": ("missing-shellcheck", "shellcheck")})
    monkeypatch.setattr(boot, "CI_TOOLS", {"Ceph": ("missing-ceph", "ceph-mon")})
    monkeypatch.setattr(boot, "can_install_packages", lambda: True)
    monkeypatch.setattr(boot, "missing_dependencies", lambda **stage: [] if seen else boot.missing_tools())
    monkeypatch.setattr(boot.shutil, "which", lambda name, path=None: None)
    monkeypatch.setattr(boot, "apt_install", lambda packages: seen.update(dict.fromkeys(packages, policy.exists())))
    boot.ensure_system_dependencies(testing=True, with_tools=True)
    assert seen == ({"shellcheck": True, "ceph-mon": True} if ci else {"shellcheck": False})
    assert not policy.exists()


@pytest.mark.parametrize(("version", "word"), [((3, 14), "too old"), ((3, 15), None), ((3, 16), "too new")])
def test_unsupported_python_version_is_reported(boot: ModuleType, version: tuple[int, int], word: str | None) -> None:
    error = boot.python_version_error(version)
    assert (error is None) if word is None else (word in error)


def test_failure_is_one_sentence_without_a_traceback(
    boot: ModuleType, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(boot, "ensure_system_dependencies", lambda **stage: None)
    monkeypatch.setattr(boot.sys, "_base_executable", str(boot.ROOT / "no-python"))
    assert boot.main(["start"]) == 1
    stderr = capsys.readouterr().err
    assert stderr.startswith("bootstrap: Making the environment .venv failed: ")
    assert stderr.count("\n") == 1


@pytest.mark.parametrize(
    ("output", "word"),
    [
        ("Collecting x\nERROR: hashes differ\nnotice: a new pip\n", "ERROR: hashes differ"),
        ("Err:1 Temporary failure resolving\nE: Unable to locate package x\n", "the network could not be reached"),
        ("one\ntwo\n\n", "two"),
        ("", "it gave no reason"),
    ],
)
def test_failure_reason_is_extracted_from_the_output(boot: ModuleType, output: str, word: str) -> None:
    assert boot.failure_reason(output) == word


# --- start


@pytest.mark.parametrize("variable", ["DISPLAY", "WAYLAND_DISPLAY", None])
def test_start_opens_the_wizard_only_where_there_is_a_display(
    boot: ModuleType, monkeypatch: pytest.MonkeyPatch, variable: str | None
) -> None:
    calls: list[list[str]] = []

    def fake_call(command: list[str], **_: object) -> int:
        calls.append(command)
        if len(command) > 1:
            (Path(command[-1]) / "offer.pdf").touch()
            (Path(command[-1]) / "offer.xlsx").touch()
        return 0

    monkeypatch.setattr(boot.sys, "platform", "linux")
    for name in ("DISPLAY", "WAYLAND_DISPLAY"):
        monkeypatch.delenv(name, raising=False)
    if variable:
        monkeypatch.setenv(variable, ":7")
    monkeypatch.setattr(boot, "EXAMPLE_OUT", boot.ROOT / "build" / "example-quote")
    monkeypatch.setattr(boot, "ensure_system_dependencies", lambda **stage: None)
    monkeypatch.setattr(boot, "sync_venv", lambda lock: None)
    monkeypatch.setattr(boot.subprocess, "call", fake_call)
    assert boot.main(["start"]) == 0
    program = str(boot.venv_program("rackwright"))
    example = [str(boot.venv_program("python")), str(boot.ROOT / "installer/example_quote.py"), str(boot.EXAMPLE_OUT)]
    assert calls == ([[program]] if variable else [example])


@pytest.mark.parametrize(
    ("release", "machine", "is_refused"),
    [("14.7", "arm64", True), ("15.1", "x86_64", True), ("15.0", "arm64", False), ("", "x86_64", False)],
)
def test_a_mac_without_wheels_is_told_what_it_needs(boot, monkeypatch, capfd, release, machine, is_refused):
    monkeypatch.setattr(boot.platform, "mac_ver", lambda: (release, (), machine))
    monkeypatch.setattr(boot.platform, "machine", lambda: machine)
    monkeypatch.setitem(boot.COMMANDS, "start", (lambda: 0, ""))
    assert boot.main(["start"]) == int(is_refused)
    assert ("macOS 15 or later" in capfd.readouterr().err) == is_refused


def test_a_quote_without_a_workbook_is_a_failure(
    boot: ModuleType, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(boot, "EXAMPLE_OUT", tmp_path / "quote")
    monkeypatch.setattr(boot.subprocess, "call", lambda *_, **__: (tmp_path / "quote" / "offer.pdf").touch() or 0)
    with pytest.raises(boot.SetupError, match="no workbook"):
        boot.quote_example()


# --- test


def test_every_failing_check_is_named(
    boot: ModuleType, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    fails = [sys.executable, "-c", "raise SystemExit(1)"]
    passes = [sys.executable, "-c", ""]
    monkeypatch.setattr(boot, "ensure_system_dependencies", lambda **stage: None)
    monkeypatch.setattr(boot, "sync_venv", lambda lock: None)
    monkeypatch.setattr(boot, "check_commands", lambda slow: {"lint": fails, "types": passes, "tests": fails})
    assert boot.main(["test"]) == 1
    assert capfd.readouterr().err == "bootstrap: These checks failed: lint, tests.\n"


@pytest.mark.parametrize(("ci", "expected"), [("true", "offscreen 1"), ("", "offscreen None")])
def test_checks_run_offscreen_and_skip_nothing_in_ci(
    boot: ModuleType, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str], ci: str, expected: str
) -> None:
    code = "import os; print(os.environ['QT_QPA_PLATFORM'], os.environ.get('RACKWRIGHT_NO_SKIP'))"
    monkeypatch.setenv("CI", ci)
    monkeypatch.delenv("RACKWRIGHT_NO_SKIP", raising=False)
    monkeypatch.setattr(boot, "ensure_system_dependencies", lambda **stage: None)
    monkeypatch.setattr(boot, "sync_venv", lambda lock: None)
    monkeypatch.setattr(boot, "check_commands", lambda slow: {"show": [sys.executable, "-c", code]})
    assert boot.main(["test"]) == 0
    assert expected in capfd.readouterr().out.splitlines()


def test_benchmarks_are_excluded_from_the_checks(boot: ModuleType) -> None:
    """Timings depend on the machine, so benchmarks are a separate command and not part of the checks."""
    steps = boot.check_commands() | boot.check_commands(slow=True)
    assert not any("tests/benchmarks" in command for command in steps.values())
    assert "tests/benchmarks" in boot.benchmark_command()


@pytest.mark.slow
def test_plain_pytest_collects_no_benchmark() -> None:
    others = [f"--ignore={path}" for path in (ROOT / "tests").iterdir() if path.name != "benchmarks"]
    command = [sys.executable, "-m", "pytest", "--collect-only", "-p", "no:cacheprovider", *others]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, encoding="utf-8", check=False)
    assert result.returncode == pytest.ExitCode.NO_TESTS_COLLECTED, result.stdout


def test_benchmarks_can_be_compared_with_another_checkout(
    boot: ModuleType, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    commands = []
    monkeypatch.setattr(boot, "run_benchmarks", lambda against: commands.append(boot.benchmark_command(against)))
    monkeypatch.chdir(tmp_path)
    boot.main(["benchmark", "--against", "earlier"])
    assert f"--against={tmp_path.resolve() / 'earlier'}" in commands[0]
    with pytest.raises(SystemExit):
        boot.main(["test", "--against", "earlier"])


def test_steps_always_cache_bytecode(
    boot: ModuleType, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("PYTHONDONTWRITEBYTECODE", "1")
    assert boot.run_step("show", [sys.executable, "-c", "import sys; print(sys.dont_write_bytecode)"])
    assert capfd.readouterr().out.splitlines()[-1] == "False"


@pytest.mark.posix
@pytest.mark.parametrize(("failing", "status", "runs"), [("none", 0, 2), ("test", 1, 1), ("test --slow", 1, 2)])
def test_ci_runs_the_quick_and_the_slow_tests(tmp_path, failing, status, runs):
    calls = tmp_path / "calls"
    python = tmp_path / "python3"
    python.write_text(f'#!/bin/sh\nshift\necho "$*" >>"{calls}"\n[ "$*" != "{failing}" ]\n', encoding="utf-8")
    python.chmod(0o755)
    environment = {**os.environ, "PATH": f"{tmp_path}{os.pathsep}{os.environ['PATH']}"}
    assert subprocess.run([ROOT / ".ci" / "run"], env=environment, check=False).returncode == status
    assert calls.read_text(encoding="utf-8").splitlines() == ["test", "test --slow"][:runs]


def test_the_quick_and_the_slow_run_together_cover_every_test(boot):
    quick = boot.check_commands()["tests"]
    (waiting, slow) = boot.check_commands(slow=True).values()
    for path in boot.WAITING_TESTS:
        slow.remove(f"--ignore={path}")
        assert path in waiting
        assert (ROOT / path).is_file()
    assert quick == [*slow[:-1], f"not {slow[-1]}"]


def test_no_test_reads_files_outside_the_checkout() -> None:
    """Third-party public inventories are the only exception; their tests name any missing files."""
    for path in (ROOT / "tests").rglob("*.py"):
        parent_levels = [int(number) for number in re.findall(r"parents\[(\d+)\]", path.read_text(encoding="utf-8"))]
        outside = max(parent_levels, default=0) >= len(path.relative_to(ROOT).parts)
        assert outside == (path.name == "test_expected.py"), path


# --- committed files


@pytest.mark.parametrize("lock", [*LOCKS, "requirements-packages.lock"])
def test_every_locked_requirement_has_a_hash_and_no_url(lock: str) -> None:
    text = (ROOT / lock).read_text(encoding="utf-8")
    assert "://" not in text
    entries = re.findall(r"^\S.*(?:\n[ ].*)*", re.sub(r"(?m)^\s*#.*\n?", "", text), flags=re.MULTILINE)
    assert len(entries) > 15
    for entry in entries:
        assert re.match(r"[a-z0-9-]+==[\w.]+( ;| \\)", entry), entry
        assert "--hash=sha256:" in entry, entry


def test_development_lock_contains_the_runtime_lock() -> None:
    runtime, development = (
        set(re.findall(r"(?m)^[a-z0-9-]+==\S+", (ROOT / lock).read_text(encoding="utf-8"))) for lock in LOCKS
    )
    assert runtime < development
    assert any(pin.startswith("editables==") for pin in runtime)
    assert any(pin.startswith("hatchling==") for pin in runtime)


def test_supported_python_versions_match_pyproject(boot: ModuleType) -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    assert (ROOT / ".python-version").read_text(encoding="utf-8") == "{}.{}\n".format(*boot.PYTHON)
    after_newest = (boot.PYTHON[0], boot.PYTHON[1] + 1)
    assert project["requires-python"] == ">={}.{},<{}.{}".format(*boot.PYTHON, *after_newest)


def test_bundled_fonts_can_be_embedded_and_have_their_licence() -> None:
    fonts = sorted((ROOT / "resources" / "fonts").glob("*.ttf"))
    assert {font.name for font in fonts} >= {
        f"Inter-{weight}.ttf" for weight in ("Regular", "Medium", "SemiBold", "Bold")
    }
    for font in fonts:
        assert font.read_bytes()[:4] == b"\x00\x01\x00\x00", f"{font.name} is no TrueType font: PDF cannot embed it"
        assert font.with_name(f"{font.stem.partition('-')[0]}-LICENSE.txt").is_file()
