"""Quick tests of the installable packages; ``installer/build.py check`` builds and tests them in full."""

import configparser
import json
import os
import shutil
import subprocess
import sys
import tomllib
import zipfile
from collections.abc import Iterator
from dataclasses import replace
from hashlib import sha256
from pathlib import Path
from xml.etree import ElementTree

import pytest

from installer import bootstrap, build
from installer.bootstrap import PYTHON, SetupError
from installer.packages import contents, deb, runtime, windows
from tests.support.heavy_tools import need_tool
from wizard.ui.files.dialogs import PROJECT_SUFFIX

ROOT = Path(__file__).resolve().parents[2]
INVENTORY = "VM,Powerstate,CPUs,Memory,Total disk capacity MiB\nmill,poweredOn,2,4096,40960\n"


def _unpack_stand_in(_runtime: runtime.Runtime, destination: Path, installed_at: str) -> None:
    """Stand in for the Linux runtime with a script that starts the Python of these tests."""
    interpreter = destination / Path("/", deb.INTERPRETER).relative_to(installed_at)
    interpreter.parent.mkdir(parents=True)
    interpreter.write_text(f'#!/bin/sh\nexec "{sys.executable}" "$@"\n', encoding="utf-8")
    interpreter.chmod(0o755)


@pytest.fixture(scope="module", autouse=True)
def _small(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Build outside the checkout and without third-party files, which are downloaded and pinned by hash."""
    folder = tmp_path_factory.mktemp("packages")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(contents, "WORK_DIR", folder / "work")
        patch.setattr(contents, "DIST_DIR", folder / "dist")
        patch.setattr(contents, "fetch_wheels", lambda *_: [])
        patch.setattr(windows, "unpack_runtime", lambda *_: None)
        patch.setattr(deb, "unpack_runtime", _unpack_stand_in)
        patch.setattr(deb, "_strip_debug_symbols", lambda root: None)
        patch.setattr(windows, "_compile_launchers", lambda program: (program / "rackwright.exe").write_bytes(b"MZ"))
        patch.setenv("SOURCE_DATE_EPOCH", str(contents.commit_timestamp()))
        yield


@pytest.fixture(scope="module")
def wheel() -> Path:
    return contents.build_wheel()


@pytest.fixture
def _little(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Package a single module instead of the program, which is slow to compress."""
    stub_wheel = tmp_path / "little.whl"
    with zipfile.ZipFile(stub_wheel, "w") as archive:
        archive.writestr("wizard/cli/__init__.py", "")
    monkeypatch.setattr(contents, "build_wheel", lambda: stub_wheel)


@pytest.mark.slow
def test_wheel_is_reproducible_and_complete(wheel: Path) -> None:
    before = sha256(wheel.read_bytes()).hexdigest()
    assert sha256(contents.build_wheel().read_bytes()).hexdigest() == before
    with zipfile.ZipFile(wheel) as archive:
        packed = set(archive.namelist())
    command = ["git", "ls-files", "wizard", "resources", "templates"]
    tracked = subprocess.run(command, cwd=ROOT, capture_output=True, encoding="utf-8", check=True).stdout.splitlines()
    expected = {name if name.startswith("wizard/") else f"wizard/{name}" for name in tracked}
    assert len(expected) > 400
    assert expected <= packed


@pytest.mark.slow
def test_program_runs_from_the_unpacked_wheel(wheel: Path, tmp_path: Path) -> None:
    contents.unpack_wheels([wheel], tmp_path / "lib")
    (tmp_path / "RVTools_tabvInfo.csv").write_text(INVENTORY, encoding="utf-8")
    environment = {**os.environ, "PYTHONPATH": str(tmp_path / "lib"), "RACKWRIGHT_CONFIG": str(tmp_path / "config")}
    # The importers are discovered at run time; no module imports them by name.
    for arguments in (
        ["import", "RVTools_tabvInfo.csv", "--out", "mill.rackwright"],
        ["examples", "--out", "examples"],
    ):
        command = [sys.executable, "-P", "-m", "wizard", *arguments]
        subprocess.run(command, cwd=tmp_path, env=environment, check=True, capture_output=True)
    assert (tmp_path / "mill.rackwright").is_file()
    assert (tmp_path / "examples" / "fleet.rackwright").is_file()


@pytest.mark.slow
@pytest.mark.usefixtures("_little")
def test_the_deb_ties_projects_to_the_program(tmp_path: Path) -> None:
    need_tool("dpkg-deb")
    package = deb.build_package()
    before = sha256(package.read_bytes()).hexdigest()
    assert sha256(deb.build_package().read_bytes()).hexdigest() == before
    subprocess.run(["dpkg-deb", "--extract", str(package), str(tmp_path)], check=True)
    share = tmp_path / "usr" / "share"
    entry = configparser.RawConfigParser()
    entry.read(share / "applications" / "rackwright.desktop", encoding="utf-8")
    desktop = entry["Desktop Entry"]
    command = tmp_path / "usr" / "bin" / desktop["Exec"].split()[0]
    assert os.access(command, os.X_OK)
    interpreter = command.read_text(encoding="utf-8").split()[0].removeprefix("#!/")
    assert os.access(tmp_path / interpreter, os.X_OK)
    assert (share / "icons/hicolor/scalable/apps" / f"{desktop['Icon']}.svg").is_file()
    namespace = "{http://www.freedesktop.org/standards/shared-mime-info}"
    (mime_type,) = ElementTree.parse(share / "mime/packages/rackwright.xml").iter(f"{namespace}mime-type")
    assert mime_type.attrib["type"] in desktop["MimeType"].split(";")
    assert [glob.attrib["pattern"] for glob in mime_type.iter(f"{namespace}glob")] == [f"*{PROJECT_SUFFIX}"]


@pytest.mark.slow
@pytest.mark.posix
@pytest.mark.usefixtures("_little")
def test_the_deb_has_compiled_modules_and_needs_no_system_python() -> None:
    root = deb.stage_files()
    assert "python" not in (root / "DEBIAN/control").read_text(encoding="utf-8")
    (compiled,) = (root / deb.SITE_PACKAGES).glob("wizard/cli/__pycache__/*.pyc")
    assert f"/{deb.SITE_PACKAGES}/wizard/cli/__init__.py".encode() in compiled.read_bytes()
    assert bytes(root) not in compiled.read_bytes()
    module_path = (root / f"{deb.INTERPRETER}._pth").read_text(encoding="utf-8").splitlines()
    assert ((root / deb.INTERPRETER).parent / module_path[-1]).samefile(root / deb.SITE_PACKAGES)


@pytest.mark.slow
@pytest.mark.usefixtures("_little")
def test_the_setup_is_packed_without_a_warning_and_the_same_each_time() -> None:
    need_tool("makensis")
    first = [sha256(path.read_bytes()).hexdigest() for path in windows.build_packages()]
    shutil.rmtree(contents.WORK_DIR)
    assert [sha256(path.read_bytes()).hexdigest() for path in windows.build_packages()] == first


def test_the_build_refuses_another_python_before_it_installs_anything(monkeypatch, capsys):
    monkeypatch.setattr(bootstrap, "PYTHON", (3, 99))
    monkeypatch.setattr(bootstrap, "ensure_system_dependencies", lambda **_: pytest.fail("the build has started"))
    assert build.main(["wheel"]) == 1
    assert capsys.readouterr().err == f"build: {bootstrap.python_version_error(sys.version_info[:2])}\n"


def test_only_the_modules_of_a_wheel_are_unpacked(tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "part.whl", "w") as archive:
        archive.writestr("part/__init__.py", "")
        archive.writestr("part-1.data/purelib/beside.py", "")
        archive.writestr("part-1.data/scripts/part", "")
        archive.writestr("part-1.dist-info/RECORD", "")
    contents.unpack_wheels([tmp_path / "part.whl"], tmp_path / "lib")
    files = {path.relative_to(tmp_path / "lib").as_posix() for path in (tmp_path / "lib").rglob("*") if path.is_file()}
    assert files == {"part/__init__.py", "beside.py"}


@pytest.mark.parametrize(
    ("member", "target"),
    [
        ("python314.dll", "python314.dll"),
        ("DLLs/_decimal.pyd", "_decimal.pyd"),
        ("Library/bin/libmpdec-4.dll", "libmpdec-4.dll"),
        ("Lib/html/parser.py", "stdlib/html/parser.py"),
        ("info/licenses/LICENSE", "licenses/python/LICENSE"),
        ("Lib/test/test_os.py", None),
        ("python.exe", "python.exe"),
        ("pythonw.exe", None),
    ],
)
def test_the_windows_runtime_is_laid_out_beside_the_program(member, target):
    assert runtime.WINDOWS.target_path("python", member) == target


@pytest.mark.parametrize(
    ("member", "is_included"),
    [
        ("bin/python3.15", True),
        ("lib/python3.15/html/parser.py", True),
        ("lib/python3.15/lib-dynload/_decimal.cpython-315-x86_64-linux-gnu.so", True),
        ("lib/libz.so.1", True),
        ("lib/libbz2.so.1.0", True),
        ("lib/libz.so.1.3.2", False),
        ("bin/openssl", False),
        ("lib/python3.15/test/test_os.py", False),
        ("lib/python3.15/lib-dynload/_tkinter.cpython-315-x86_64-linux-gnu.so", False),
    ],
)
def test_the_linux_runtime_keeps_its_folders(member, is_included):
    assert runtime.LINUX.target_path("python", member) == (member if is_included else None)


def test_the_runtimes_have_the_python_versions_that_the_source_is_checked_for():
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["tool"]
    assert runtime.LINUX.python_version() == "{}.{}".format(*PYTHON)
    assert runtime.WINDOWS.python_version() == settings["mypy"]["python_version"]
    assert f"py{runtime.WINDOWS.python_version().replace('.', '')}" == settings["ruff"]["target-version"]


@pytest.mark.parametrize(
    ("mode", "before", "after"),
    [
        ("text", b"'/build/long/a:/build/long/b'", b"'/usr/a:/usr/b'"),
        ("binary", b"/build/long/ssl\0next\0", b"/usr/ssl" + bytes(8) + b"next\0"),
        ("binary", b"/build/long:/build/long\0next\0", b"/usr:/usr" + bytes(15) + b"next\0"),
    ],
)
def test_the_build_prefix_is_replaced_without_moving_binary_code(tmp_path, mode, before, after):
    entries = [{"_path": "other"}, {"_path": "file", "file_mode": mode, "prefix_placeholder": "/build/long"}]
    (tmp_path / "info").mkdir()
    (tmp_path / "info/paths.json").write_text(json.dumps({"paths": entries}), encoding="utf-8")
    (tmp_path / "file").write_bytes(before)
    runtime.replace_build_prefix(tmp_path, "/usr")
    assert (tmp_path / "file").read_bytes() == after


def test_a_runtime_package_with_another_hash_is_refused(tmp_path, monkeypatch):
    def download(_runtime, cache):
        cache.mkdir(parents=True)
        (cache / "python-3-0.conda").write_bytes(b"changed")

    (tmp_path / "runtime.lock").write_text(f"{sha256(b'original').hexdigest()}  python-3-0.conda", encoding="utf-8")
    monkeypatch.setattr(runtime, "_download_packages", download)
    with pytest.raises(SetupError, match="does not have the hash"):
        runtime._fetch_packages(replace(runtime.LINUX, lock=tmp_path / "runtime.lock"))
