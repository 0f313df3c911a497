"""One line on a terminal that shows that a long command is still working, and how far it has come."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from contextvars import ContextVar
from threading import Event, Lock, Thread
from time import monotonic
from typing import Any, Final, NamedTuple, TextIO, cast

_DELAY_SECONDS: Final = 2.0
"""An ordinary command has finished by then, so that its line would only flicker."""
_TICK_SECONDS: Final = 0.2


class _Stage(NamedTuple):
    label: str
    percent: int | None = None


class _ProgressLine:
    """The last line of the terminal. It gives way to everything else that the command prints."""

    def __init__(self, terminal: TextIO, label: str) -> None:
        self.stage = _Stage(label)
        self.finished = Event()
        self._terminal = terminal
        self._started = monotonic()
        self._lock = Lock()
        self._width = 0
        self._is_line_open = False

    def keep_showing(self) -> None:
        """Draw the line until the command has finished. This has a thread, because not all work reports progress."""
        pause = _DELAY_SECONDS
        while not self.finished.wait(pause):
            pause = _TICK_SECONDS
            with self._lock:
                if not self._is_line_open:
                    self._draw(self._describe_stage())
        with self._lock:
            self._erase()

    def write(self, stream: TextIO, text: str) -> int:
        """Write the command's own output in place of the line."""
        with self._lock:
            self._erase()
            if text:
                self._is_line_open = not text.endswith("\n")
            return stream.write(text)

    def _describe_stage(self) -> str:
        label, percent = self.stage
        if percent is None:
            return f"{label} {monotonic() - self._started:.0f} s"
        return f"{label} {percent} %"

    def _draw(self, line: str) -> None:
        self._terminal.write(f"\r{line.ljust(self._width)}")
        self._terminal.flush()
        self._width = max(self._width, len(line))

    def _erase(self) -> None:
        if self._width:
            self._terminal.write(f"\r{' ' * self._width}\r")
            self._terminal.flush()
            self._width = 0


class _SharedStream:
    """An output stream that shares its terminal with the progress line."""

    def __init__(self, stream: TextIO, line: _ProgressLine) -> None:
        self._stream = stream
        self._line = line

    def write(self, text: str) -> int:
        return self._line.write(self._stream, text)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._stream, name)


_current_line: ContextVar[_ProgressLine | None] = ContextVar("progress_line", default=None)


@contextmanager
def command_progress(label: str) -> Iterator[None]:
    """Show the progress of a whole command, if standard error is a terminal."""
    if not sys.stderr.isatty():
        yield
        return
    line = _ProgressLine(sys.stderr, label)
    output = cast("TextIO", _SharedStream(sys.stdout, line))
    errors = cast("TextIO", _SharedStream(sys.stderr, line))
    thread = Thread(target=line.keep_showing, name="progress line", daemon=True)
    token = _current_line.set(line)
    thread.start()
    try:
        with redirect_stdout(output), redirect_stderr(errors):
            yield
    finally:
        _current_line.reset(token)
        line.finished.set()
        thread.join()


@contextmanager
def terminal_progress(label: str) -> Iterator[None]:
    """Name the enclosed work in the command's progress line, with the percentage that it reports."""
    from wizard.model.values.faults import sanitise_line
    from wizard.model.values.progress import track_progress

    line = _current_line.get()
    if line is None:
        yield
        return
    outer = line.stage
    label = sanitise_line(label)
    line.stage = _Stage(label)

    def show(percent: int) -> None:
        # Work that goes on after its last reported step would otherwise seem to hang at 100 %.
        line.stage = _Stage(label, percent if percent < 100 else None)

    try:
        with track_progress(show):
            yield
    finally:
        line.stage = outer
