"""Writing can be ended inside a file, at any moment and soon; the folder stays as it was."""

import threading
from datetime import date
from itertools import pairwise
from pathlib import Path

import pytest

from tests.counting import Work
from tests.documents import sample
from wizard.flow.offers import make_offer
from wizard.flow.ordering import FileKind
from wizard.flow.quoting import write_files
from wizard.flow.sizing import bundled_sizer
from wizard.model.offer import Offer
from wizard.model.text import ENGLISH
from wizard.persistence.projects import read_project

DAY = date(2026, 11, 22)
KINDS: tuple[FileKind, ...] = ("pdf", "xlsx", "csv")
WITHIN = 0.15
"""Share of all work that is done at most between two questions whether to go on."""


@pytest.fixture(scope="module")
def long_offer() -> Offer:
    """An offer of some fifty pages."""
    project = read_project(Path("templates/examples/fleet.json"))
    return make_offer(project, bundled_sizer().size(project, DAY), on=DAY)


class StoppedError(Exception):
    pass


def before(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()}


@pytest.fixture(scope="module")
def names(tmp_path_factory: pytest.TempPathFactory) -> list[str]:
    written = write_files(sample.offer(), tmp_path_factory.mktemp("sent"), ENGLISH, KINDS)
    return [path.name for path in written]


@pytest.mark.parametrize("at", [0, 3, 20, 44, 49, 55, 62, 64, 70, 80, 95])
def test_it_ends_where_it_is_told_to_and_leaves_the_folder_alone(names: list[str], tmp_path: Path, at: int) -> None:
    for name in names:
        (tmp_path / name).write_bytes(b"what was sent before")
    kept = before(tmp_path)

    def progress(percent: int) -> None:
        if percent >= at:
            raise StoppedError

    with pytest.raises(StoppedError):
        write_files(sample.offer(), tmp_path, ENGLISH, KINDS, progress)
    assert before(tmp_path) == kept


def test_it_is_asked_often_whether_to_go_on(tmp_path: Path) -> None:
    """The most work between two questions is the longest that anybody waits."""
    asked: list[tuple[int, int]] = []
    with Work() as work:
        write_files(
            sample.offer(), tmp_path, ENGLISH, ("pdf", "xlsx"), lambda percent: asked.append((work.lines, percent))
        )
    whole = asked[-1][0]
    assert max(later[0] - sooner[0] for sooner, later in pairwise(asked)) < WITHIN * whole
    percents = [percent for _, percent in asked]
    assert percents == sorted(percents)
    assert (percents[0], percents[-1]) == (0, 100)
    # It says what is done; packing, which is no work of Python's, is at the end of each file.
    assert max(abs(done / whole - percent / 100) for done, percent in asked) < 0.4


def test_somebody_else_can_end_it_while_pages_are_drawn(long_offer: Offer, tmp_path: Path) -> None:
    stop, drawing = threading.Event(), threading.Event()

    def progress(percent: int) -> None:
        if percent > 10:
            drawing.set()
        if stop.is_set():
            raise StoppedError

    def write() -> None:
        with pytest.raises(StoppedError):
            write_files(long_offer, tmp_path, ENGLISH, ("pdf",), progress)

    worker = threading.Thread(target=write)
    worker.start()
    assert drawing.wait(120)
    stop.set()
    worker.join(30)
    assert not worker.is_alive()
    assert list(tmp_path.iterdir()) == []
