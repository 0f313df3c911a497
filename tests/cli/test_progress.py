"""A long command shows its progress on a terminal, and leaves nothing of it in the output."""

import io
import sys
from time import sleep

import pytest

from wizard.cli import progress
from wizard.cli.progress import command_progress, terminal_progress
from wizard.model.values.progress import report_progress


class Terminal(io.StringIO):
    def isatty(self):
        return True

    def wait_for(self, words):
        for _ in range(3000):
            if words in self.getvalue():
                return
            sleep(0.01)
        pytest.fail(f"“{words}” was never shown")

    def screen(self):
        """Return the lines as a user sees them, after each carriage return has gone back to the line's start."""
        lines = []
        for line in self.getvalue().split("\n"):
            shown = ""
            for part in line.split("\r"):
                shown = part + shown[len(part) :]
            lines.append(shown.rstrip())
        return lines


def use_stream(monkeypatch, stream):
    monkeypatch.setattr(progress, "_DELAY_SECONDS", 0)
    monkeypatch.setattr(progress, "_TICK_SECONDS", 0.01)
    monkeypatch.setattr(sys, "stdout", stream)
    monkeypatch.setattr(sys, "stderr", stream)
    return stream


def test_every_stage_is_shown_and_gives_way_to_the_output(monkeypatch):
    terminal = use_stream(monkeypatch, Terminal())
    with command_progress("Working …"):
        terminal.wait_for("Working …")
        print("a")
        with terminal_progress("Sizing the sites …"):
            report_progress(0.4)
            terminal.wait_for("Sizing the sites … 40 %")
        print("b", file=sys.stderr)
    assert terminal.screen() == ["a", "b", ""]


def test_a_pipe_gets_no_progress(monkeypatch):
    pipe = use_stream(monkeypatch, io.StringIO())
    with command_progress("Working …"), terminal_progress("Sizing the sites …"):
        report_progress(0.4)
        sleep(0.05)
    assert pipe.getvalue() == ""
