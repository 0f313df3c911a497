"""Build the Windows setup and portable archive: the program, its libraries and a Python in one folder."""

from __future__ import annotations

import io
import shutil
import zipfile
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

from installer.bootstrap import run_logged
from installer.packages import contents
from installer.packages.runtime import WINDOWS, WINDOWS_STANDARD_LIBRARY, unpack_runtime

PYTHON_VERSION: Final = WINDOWS.python_version()
_PYTHON_DLL: Final = f"python{PYTHON_VERSION.replace('.', '')}.dll"
_FILES: Final = Path(__file__).parent / "files"
_TOOLCHAIN_PREFIX: Final = "x86_64-w64-mingw32-"
_ICON_SIZES: Final = (16, 24, 32, 48, 64, 256)


def build_packages() -> list[Path]:
    """Build the setup and the portable archive and return their paths."""
    program = stage_files()
    version = contents.program_version()
    contents.DIST_DIR.mkdir(exist_ok=True)
    setup = contents.DIST_DIR / f"Rackwright-{version}-setup.exe"
    portable = contents.DIST_DIR / f"Rackwright-{version}-portable.zip"
    size = sum(path.stat().st_size for path in program.rglob("*") if path.is_file()) // 1024
    defines = {"VERSION": version, "SOURCE": program, "OUT": setup, "SIZE": size}
    options = [f"-D{name}={value}" for name, value in defines.items()]
    run_logged("Packing the setup", ["makensis", "-V2", "-WX", *options, str(_FILES / "rackwright.nsi")])
    _write_zip(program, portable)
    return [setup, portable]


def stage_files() -> Path:
    """Create and return a folder with the program as it will be installed."""
    program = contents.WORK_DIR / "windows"
    shutil.rmtree(program, ignore_errors=True)
    program.mkdir(parents=True)
    unpack_runtime(WINDOWS, program)
    library = program / "lib"
    contents.unpack_wheels(
        contents.fetch_wheels(contents.runtime_package_names(), contents.WINDOWS_PLATFORMS, PYTHON_VERSION), library
    )
    contents.unpack_wheels([contents.build_wheel()], library)
    (program / _PYTHON_DLL).with_suffix("._pth").write_text(f"{WINDOWS_STANDARD_LIBRARY}\n.\nlib\n", encoding="utf-8")
    shutil.copyfile(_FILES / "start.py", program / "start.py")
    (program / "rackwright.ico").write_bytes(_render_icon())
    _compile_launchers(program)
    contents.normalise_metadata(program)
    return program


def _render_icon() -> bytes:
    from PIL import Image
    from PySide6.QtCore import QBuffer, QIODevice
    from PySide6.QtGui import QImage, QPainter
    from PySide6.QtSvg import QSvgRenderer

    renderer = QSvgRenderer(str(contents.ROOT / "resources/icons/rackwright.svg"))
    pictures = []
    for size in _ICON_SIZES:
        image = QImage(size, size, QImage.Format.Format_ARGB32)
        image.fill(0)
        painter = QPainter(image)
        renderer.render(painter)
        painter.end()
        buffer = QBuffer()
        buffer.open(QIODevice.OpenModeFlag.WriteOnly)
        image.save(buffer, "PNG")  # type: ignore[call-overload]
        pictures.append(Image.open(io.BytesIO(bytes(buffer.data().data()))))
    target = io.BytesIO()
    *others, largest = pictures
    largest.save(target, "ICO", sizes=[(size, size) for size in _ICON_SIZES], append_images=others)
    return target.getvalue()


def _compile_launchers(program: Path) -> None:
    """Compile the launchers: ``.exe`` opens the window; ``.com`` is the one a terminal finds first."""
    version = contents.program_version()
    resource = contents.WORK_DIR / "starter.o"
    numbers = ",".join([*version.split("."), "0", "0", "0"][:4])
    options = [f"-DNUMBERS={numbers}", f'-DVERSION=\\"{version}\\"', f"--include-dir={program}"]
    run_logged(
        "Compiling the icon", [f"{_TOOLCHAIN_PREFIX}windres", *options, str(_FILES / "starter.rc"), str(resource)]
    )
    for extension, subsystem in (("exe", "windows"), ("com", "console")):
        out = ["-o", str(program / f"rackwright.{extension}")]
        link_options = [f"-Wl,--subsystem,{subsystem}", "-Wl,--no-insert-timestamp", "-municode", "-Os", "-s"]
        inputs = [str(_FILES / "starter.c"), str(resource), str(program / _PYTHON_DLL)]
        run_logged("Compiling the starter", [f"{_TOOLCHAIN_PREFIX}gcc", *link_options, *inputs, *out])


def _write_zip(program: Path, target: Path) -> None:
    timestamp = datetime.fromtimestamp(contents.commit_timestamp(), UTC).timetuple()[:6]
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as archive:
        for path in sorted(program.rglob("*")):
            if path.is_file():
                name = Path("Rackwright") / path.relative_to(program)
                archive.writestr(zipfile.ZipInfo(name.as_posix(), timestamp), path.read_bytes(), zipfile.ZIP_DEFLATED)
