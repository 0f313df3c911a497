"""Build the Windows setup and portable archive: the program, its libraries and a Python in one folder."""

from __future__ import annotations

import io
import shutil
import zipfile
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

from installer.bootstrap import logged
from installer.packages import contents
from installer.packages.windows_runtime import STANDARD_LIBRARY, runtime_files

PYTHON: Final = "3.13"
_DLL: Final = "python313.dll"
_FILES: Final = Path(__file__).parent / "files"
_COMPILER: Final = "x86_64-w64-mingw32-"
_ICON_SIZES: Final = (16, 24, 32, 48, 64, 256)


def built() -> list[Path]:
    """Build the setup and the portable archive and return their paths."""
    program, version = laid_out(), contents.version()
    contents.DIST.mkdir(exist_ok=True)
    setup, portable = (contents.DIST / f"Rackwright-{version}-{kind}" for kind in ("setup.exe", "portable.zip"))
    size = sum(path.stat().st_size for path in program.rglob("*") if path.is_file()) // 1024
    defined = {"VERSION": version, "SOURCE": program, "OUT": setup, "SIZE": size}
    options = [f"-D{name}={value}" for name, value in defined.items()]
    logged("Packing the setup", ["makensis", "-V2", "-WX", *options, str(_FILES / "rackwright.nsi")])
    _zip(program, portable)
    return [setup, portable]


def laid_out() -> Path:
    """Create and return a folder with the program as it will be installed."""
    program = contents.WORK / "windows"
    shutil.rmtree(program, ignore_errors=True)
    program.mkdir(parents=True)
    for name, content in runtime_files():
        (program / name).parent.mkdir(parents=True, exist_ok=True)
        (program / name).write_bytes(content)
    library = program / "lib"
    contents.unpack(contents.fetched(contents.program_packages(), contents.WINDOWS, PYTHON), library)
    contents.unpack([contents.built_wheel()], library)
    (program / _DLL).with_suffix("._pth").write_text(f"{STANDARD_LIBRARY}\n.\nlib\n", encoding="utf-8")
    shutil.copyfile(_FILES / "start.py", program / "start.py")
    (program / "rackwright.ico").write_bytes(_icon())
    _compile_starters(program)
    contents.settle(program)
    return program


def _icon() -> bytes:
    from PIL import Image
    from PySide6.QtCore import QBuffer, QIODevice
    from PySide6.QtGui import QImage, QPainter
    from PySide6.QtSvg import QSvgRenderer

    drawing = QSvgRenderer(str(contents.ROOT / "resources/icons/rackwright.svg"))
    pictures = []
    for size in _ICON_SIZES:
        image = QImage(size, size, QImage.Format.Format_ARGB32)
        image.fill(0)
        painter = QPainter(image)
        drawing.render(painter)
        painter.end()
        buffer = QBuffer()
        buffer.open(QIODevice.OpenModeFlag.WriteOnly)
        image.save(buffer, "PNG")  # type: ignore[call-overload]
        pictures.append(Image.open(io.BytesIO(bytes(buffer.data().data()))))
    target = io.BytesIO()
    *others, largest = pictures
    largest.save(target, "ICO", sizes=[(size, size) for size in _ICON_SIZES], append_images=others)
    return target.getvalue()


def _compile_starters(program: Path) -> None:
    """Compile the launchers: ``.exe`` opens the window; ``.com`` is the one a terminal finds first."""
    version = contents.version()
    resource = contents.WORK / "starter.o"
    numbers = ",".join([*version.split("."), "0", "0", "0"][:4])
    said = [f"-DNUMBERS={numbers}", f'-DVERSION=\\"{version}\\"', f"--include-dir={program}"]
    logged("Compiling the icon", [f"{_COMPILER}windres", *said, str(_FILES / "starter.rc"), str(resource)])
    for ending, kind in (("exe", "windows"), ("com", "console")):
        out = ["-o", str(program / f"rackwright.{ending}")]
        linked = [f"-Wl,--subsystem,{kind}", "-Wl,--no-insert-timestamp", "-municode", "-Os", "-s"]
        parts = [str(_FILES / "starter.c"), str(resource), str(program / _DLL)]
        logged("Compiling the starter", [f"{_COMPILER}gcc", *linked, *parts, *out])


def _zip(program: Path, target: Path) -> None:
    moment = datetime.fromtimestamp(contents.moment(), UTC).timetuple()[:6]
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as archive:
        for path in sorted(program.rglob("*")):
            if path.is_file():
                name = Path("Rackwright") / path.relative_to(program)
                archive.writestr(zipfile.ZipInfo(name.as_posix(), moment), path.read_bytes(), zipfile.ZIP_DEFLATED)
