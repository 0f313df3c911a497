"""Quick tests of the installable packages; ``installer/build.py check`` builds and tests them in full."""

import configparser
import os
import shutil
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from xml.etree import ElementTree

import pytest

from installer.bootstrap import SetupError
from installer.packages import contents, deb, windows, windows_runtime
from tests.support.heavy_tools import need_tool
from wizard.ui.files.dialogs import PROJECT_SUFFIX

ROOT = Path(__file__).resolve().parents[2]
INVENTORY = "VM,Powerstate,CPUs,Memory,Total disk capacity MiB\nmill,poweredOn,2,4096,40960\n"


@pytest.fixture(scope="module", autouse=True)
def _small(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Build outside the checkout and without third-party files, which are downloaded and pinned by hash."""
    folder = tmp_path_factory.mktemp("packages")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(contents, "WORK_DIR", folder / "work")
        patch.setattr(contents, "DIST_DIR", folder / "dist")
        patch.setattr(contents, "fetch_wheels", lambda *_: [])
        patch.setattr(windows, "runtime_files", lambda: iter(()))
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
    assert (tmp_path / interpreter).readlink() == Path("/usr/bin/python3")
    assert (share / "icons/hicolor/scalable/apps" / f"{desktop['Icon']}.svg").is_file()
    namespace = "{http://www.freedesktop.org/standards/shared-mime-info}"
    (mime_type,) = ElementTree.parse(share / "mime/packages/rackwright.xml").iter(f"{namespace}mime-type")
    assert mime_type.attrib["type"] in desktop["MimeType"].split(";")
    assert [glob.attrib["pattern"] for glob in mime_type.iter(f"{namespace}glob")] == [f"*{PROJECT_SUFFIX}"]
    for minor in (11, 12, 13):
        library = tmp_path / "usr/lib/rackwright/lib" / f"python3.{minor}" / "site-packages"
        assert (library / "wizard" / "cli" / "__init__.py").is_file()


@pytest.mark.slow
@pytest.mark.usefixtures("_little")
def test_the_setup_is_packed_without_a_warning_and_the_same_each_time() -> None:
    need_tool("makensis")
    first = [sha256(path.read_bytes()).hexdigest() for path in windows.build_packages()]
    shutil.rmtree(contents.WORK_DIR)
    assert [sha256(path.read_bytes()).hexdigest() for path in windows.build_packages()] == first


def test_wheels_for_several_pythons_merge_unless_files_conflict(tmp_path: Path) -> None:
    wheels = []
    for python, source in (("311", "same"), ("313", "same"), ("314", "other")):
        wheels.append(tmp_path / f"part-1-cp{python}.whl")
        with zipfile.ZipFile(wheels[-1], "w") as archive:
            archive.writestr("part/__init__.py", source)
            archive.writestr(f"part/native.cpython-{python}.so", python)
            archive.writestr("part-1.data/purelib/beside.py", "")
            archive.writestr("part-1.data/scripts/part", "")
            archive.writestr("part-1.dist-info/RECORD", python)
    contents.unpack_wheels(wheels[:2], tmp_path / "lib")
    files = {path.relative_to(tmp_path / "lib").as_posix() for path in (tmp_path / "lib").rglob("*") if path.is_file()}
    native = {"part/native.cpython-311.so", "part/native.cpython-313.so"}
    assert files == {"part/__init__.py", "beside.py", *native}
    with pytest.raises(ValueError, match=r"part/__init__\.py of part-1-cp314\.whl differs"):
        contents.unpack_wheels(wheels[2:], tmp_path / "lib")


@pytest.mark.parametrize(
    ("member", "target"),
    [
        ("python313.dll", "python313.dll"),
        ("DLLs/_decimal.pyd", "_decimal.pyd"),
        ("Library/bin/libmpdec-4.dll", "libmpdec-4.dll"),
        ("Lib/html/parser.py", "stdlib/html/parser.py"),
        ("info/licenses/LICENSE", "licenses/python/LICENSE"),
        ("Lib/test/test_os.py", None),
        ("python.exe", None),
    ],
)
def test_the_windows_runtime_is_laid_out_beside_the_program(member, target):
    assert windows_runtime.target_path("python", member) == target


def test_a_runtime_package_with_another_hash_is_refused(tmp_path, monkeypatch):
    def download(cache, _digests):
        cache.mkdir(parents=True)
        (cache / "python-3-0.conda").write_bytes(b"changed")

    (tmp_path / "runtime.lock").write_text(f"{sha256(b'original').hexdigest()}  python-3-0.conda", encoding="utf-8")
    monkeypatch.setattr(windows_runtime, "LOCK", tmp_path / "runtime.lock")
    monkeypatch.setattr(windows_runtime, "_download_packages", download)
    with pytest.raises(SetupError, match="does not have the hash"):
        list(windows_runtime.runtime_files())
