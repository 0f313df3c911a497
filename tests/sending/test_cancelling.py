"""Writing files can be cancelled promptly at any point, even mid-file, and leaves the folder unchanged."""

import threading
from itertools import pairwise
from pathlib import Path

import pytest

from tests.support.counting import LineCounter
from tests.support.days import DAY
from tests.support.documents import sample
from wizard.flow.export_options import FileKind
from wizard.flow.offers import make_offer
from wizard.flow.quoting import Paper, write_files
from wizard.flow.sizing import bundled_sizer
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow


KINDS: tuple[FileKind, ...] = ("pdf", "xlsx", "csv")
MAX_WORK_SHARE = 0.15
"""Largest share of the total work allowed between two progress callbacks."""


@pytest.fixture(scope="module")
def long_offer() -> Offer:
    """Return an offer of about fifty pages."""
    project = read_project(Path("tests/data/deals/fleet.json"))
    return make_offer(project, bundled_sizer().size(project, DAY, depth="offered"), on=DAY)


class ExportCancelledError(Exception):
    pass


def folder_contents(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()}


@pytest.fixture(scope="module")
def names(tmp_path_factory: pytest.TempPathFactory) -> list[str]:
    paths = write_files(sample.offer(), tmp_path_factory.mktemp("sent"), ENGLISH, KINDS, paper=Paper("complete"))
    return [path.name for path in paths]


@pytest.mark.parametrize("at", [0, 3, 20, 44, 49, 55, 62, 64, 70, 80, 95])
def test_cancelling_at_any_percentage_leaves_the_folder_unchanged(names: list[str], tmp_path: Path, at: int) -> None:
    for name in names:
        (tmp_path / name).write_bytes(b"what was sent before")
    original = folder_contents(tmp_path)

    def on_progress(percent: int) -> None:
        if percent >= at:
            raise ExportCancelledError

    with pytest.raises(ExportCancelledError):
        write_files(sample.offer(), tmp_path, ENGLISH, KINDS, on_progress, paper=Paper("complete"))
    assert folder_contents(tmp_path) == original


def test_progress_callback_is_called_frequently(tmp_path: Path) -> None:
    """The longest gap between two callbacks is the worst-case delay of a cancellation."""
    samples: list[tuple[int, int]] = []
    with LineCounter() as work:
        write_files(
            sample.offer(),
            tmp_path,
            ENGLISH,
            ("pdf", "xlsx"),
            lambda percent: samples.append((work.lines, percent)),
            paper=Paper("complete"),
        )
    total_work = samples[-1][0]
    assert max(later[0] - earlier[0] for earlier, later in pairwise(samples)) < MAX_WORK_SHARE * total_work
    percents = [percent for _, percent in samples]
    assert percents == sorted(percents)
    assert (percents[0], percents[-1]) == (0, 100)
    # Progress tracks the work done; compression runs outside Python, at the end of each file.
    assert max(abs(done / total_work - percent / 100) for done, percent in samples) < 0.4


def test_another_thread_can_cancel_while_pages_are_drawn(long_offer: Offer, tmp_path: Path) -> None:
    stop = threading.Event()
    drawing = threading.Event()

    def on_progress(percent: int) -> None:
        if percent > 10:
            drawing.set()
        if stop.is_set():
            raise ExportCancelledError

    def write_pdf() -> None:
        with pytest.raises(ExportCancelledError):
            write_files(long_offer, tmp_path, ENGLISH, ("pdf",), on_progress, paper=Paper("complete"))

    worker = threading.Thread(target=write_pdf)
    worker.start()
    assert drawing.wait(120)
    stop.set()
    worker.join(30)
    assert not worker.is_alive()
    assert list(tmp_path.iterdir()) == []
