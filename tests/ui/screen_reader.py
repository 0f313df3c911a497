"""A person with a screen reader at the real window: finds controls by what is said of them, and hears what is told.

It runs on a session bus of its own, in the Python of the system, which has the interface of screen readers (AT-SPI),
and prints what it heard as JSON: ``dbus-run-session /usr/bin/python3 screen_reader.py PYTHON PROJECT``.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any, TypeVar

import gi

gi.require_version("Atspi", "2.0")
from gi.repository import Atspi, GLib  # noqa: E402

_EVENT, _DESCRIPTION = "object:announcement", "object:property-change:accessible-description"
_MOST_SECONDS = 120
_LOOK_MS = 50
_BUTTON = Atspi.Role.PUSH_BUTTON
_ALONE = {_BUTTON, Atspi.Role.LABEL, Atspi.Role.TEXT, Atspi.Role.COMBO_BOX}
"""Roles of parts in which nothing is looked for."""
_CELLS = {Atspi.Role.TABLE_CELL}
_ENTRIES = {Atspi.Role.MENU_ITEM, Atspi.Role.CHECK_MENU_ITEM, Atspi.Role.RADIO_MENU_ITEM}
_Found = TypeVar("_Found")
_started: list[subprocess.Popen[bytes]] = []


class Reader:
    """Hears as readers do that know the event, or as those that read what has the keyboard."""

    def __init__(self) -> None:
        self.heard: list[str] = []
        self._listener = Atspi.EventListener.new(self._on_event)
        self._listener.register(_EVENT)
        self.reached: list[Any] = []
        """Cells of tables and entries of menus that got the keyboard."""
        self._follower = Atspi.EventListener.new(self._on_focus)
        self._follower.register("object:state-changed:focused")
        self._names: list[str] = []
        self._watcher = Atspi.EventListener.new(lambda event: self._names.append(str(event.any_data)))
        self._watcher.register("object:property-change:accessible-name")

    def changed(self, figure: str) -> str:
        """Return the name of a figure as it was when it had grown: the difference is shown for some seconds only."""
        return until(lambda: [one for one in self._names if one.startswith(figure) and "+" in one], figure)[-1]

    def _on_focus(self, event: Any) -> None:
        if event.detail1 and event.source.get_role() in _CELLS | _ENTRIES:
            self.reached.append(event.source)

    def reach(self, roles: set[Any], *keys: str) -> Any:
        """Press keys, and return the cell or the entry that has the keyboard then."""
        self.reached.clear()
        press(*keys)
        return until(lambda: next((one for one in self.reached if one.get_role() in roles), None), f"after {keys}")

    def grow_old(self) -> None:
        """Know no events of today any more."""
        self._listener.deregister(_EVENT)
        self._listener.register(_DESCRIPTION)

    def _on_event(self, event: Any) -> None:
        if event.any_data and (event.type == _EVENT or has(event.source, Atspi.StateType.FOCUSED)):
            self.heard.append(event.any_data)

    def hear(self, words: str) -> str:
        """Wait for a sentence with these words."""
        return until(lambda: next((one for one in self.heard if words in one), None), f"heard {words!r}: {self.heard}")


def until(look: Callable[[], _Found | None], what: str) -> _Found:
    """Let events come in until something is there."""
    ends, loop = time.monotonic() + _MOST_SECONDS, GLib.MainContext.default()
    while time.monotonic() < ends:
        for program in _started:
            assert program.poll() is None, f"the program ended with {program.returncode} before {what}"
        try:
            found = look()
        except GLib.Error:  # it went while it was looked at
            found = None
        if found:
            return found
        # The next event, or at the latest this, ends the wait.
        GLib.timeout_add(_LOOK_MS, lambda: False)
        loop.iteration(True)
    raise TimeoutError(what)


def parts(of: Any) -> Iterator[Any]:
    """Yield everything in a program or a part of it; what is asked of each takes its time on a busy machine."""
    for number in range(of.get_child_count()):
        part = of.get_child_at_index(number)
        if part is not None:
            yield part
            if part.get_role() not in _ALONE:
                yield from parts(part)


def find(words: str, role: Any) -> Any:
    """Wait for a control on the screen by its role and the beginning of its name."""

    def look() -> Any:
        desktop = Atspi.get_desktop(0)
        desktop.clear_cache()
        for part in parts(desktop):
            if part.get_role() == role and part.get_name().startswith(words) and has(part, Atspi.StateType.SHOWING):
                return part
        return None

    return until(look, f"{role} {words!r}")


def has(control: Any, state: Any) -> bool:
    """Whether a control is in a state now."""
    return bool(control.get_state_set().contains(state))


def take_keyboard(control: Any) -> None:
    """Put the keyboard into a control until it stays there: a page that has just come takes it once."""

    def has_it() -> bool:
        control.clear_cache()
        return has(control, Atspi.StateType.FOCUSED) or not control.grab_focus()

    until(has_it, "the keyboard in a control")


def press(*keys: str) -> None:
    """Press keys one after the other."""
    subprocess.run(["xdotool", "key", *keys], check=True)


def walk_table(reader: Reader) -> list[list[str]]:
    """Come into the table of VMs, go to its next cells, leave it and come back: what is told of each cell."""
    first = find("Import inventory", _BUTTON)

    def has_come() -> bool:
        first.clear_cache()
        return has(first, Atspi.StateType.FOCUSED)

    # A page that has just come takes the keyboard: whatever had it before would lose it.
    until(has_come, "the keyboard on the page")
    press("Tab")
    cells = []
    for keys in (("Tab",), ("Right",), ("Down",), ("shift+Tab", "Tab")):
        cell = reader.reach(_CELLS, *keys)
        heads = Atspi.TableCell.get_column_header_cells(cell)
        cells.append([heads[0].get_name(), cell.get_name()])
    return cells


def tell_story(reader: Reader) -> dict[str, Any]:
    """Read a table, let two nodes fail instead of one, take it back, and save."""
    before = until(lambda: name if (name := find("Price over", _BUTTON).get_name()).endswith("EUR") else None, "price")
    # No window manager is there to hand the keyboard to the window.
    subprocess.run(
        ["xdotool", "search", "--onlyvisible", "--name", "^Rackwright$", "windowfocus", "--sync"], check=True
    )
    find("Step 2", _BUTTON).do_action(0)
    title = find("What needs to run?", Atspi.Role.HEADING).get_name()
    cells = walk_table(reader)
    menus = [reader.reach(_ENTRIES, *keys).get_name() for keys in (("F10", "Down"), ("Right", "Down"))]
    press("Escape")
    find("Step 4", _BUTTON).do_action(0)
    take_keyboard(find("Node failures", Atspi.Role.TEXT))
    press("ctrl+a", "2")
    more = reader.hear(" more")
    seen = [reader.changed(name) for name in ("Price over", "Nodes")]
    reader.grow_old()
    reader.heard.clear()
    find("Undo", _BUTTON).do_action(0)
    reader.hear(" nodes")
    # A sizing that takes long is said in a breath of its own.
    undone = " ".join(reader.heard)
    find("Save", _BUTTON).do_action(0)
    heard = {"before": before, "more": more, "seen": seen, "undone": undone, "saved": reader.hear("Saved")}
    return {**heard, "title": title, "cells": cells, "menus": menus}


def main(python: str, project: str) -> None:
    """Open a project on a screen of its own, and print what is heard."""
    with subprocess.Popen(
        ["Xvfb", "-displayfd", "1", "-screen", "0", "1600x1000x24", "-nolisten", "tcp"],
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        text=True,
    ) as screen:
        assert screen.stdout is not None
        os.environ["DISPLAY"] = f":{screen.stdout.readline().strip()}"
        here = {**os.environ, "QT_QPA_PLATFORM": "xcb", "QT_LINUX_ACCESSIBILITY_ALWAYS_ON": "1"}
        # By itself AT-SPI gives up on an answer after 0.8 s.
        Atspi.set_timeout(_MOST_SECONDS * 1000, _MOST_SECONDS * 1000)
        reader = Reader()
        with subprocess.Popen([python, "-m", "wizard", project], env=here, stdout=sys.stderr) as program:
            _started.append(program)
            try:
                print(json.dumps(tell_story(reader)))
            finally:
                program.kill()
                screen.kill()


if __name__ == "__main__":
    main(*sys.argv[1:])
