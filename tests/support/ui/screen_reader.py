"""Drive the real window as a screen reader user: find controls by name and record announcements.

Runs on a private session bus in the system Python, which has the AT-SPI bindings, and prints the announcements as JSON:
``dbus-run-session /usr/bin/python3 screen_reader.py PYTHON PROJECT``.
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

_ANNOUNCEMENT_EVENT = "object:announcement"
_DESCRIPTION_EVENT = "object:property-change:accessible-description"
_TIMEOUT_SECONDS = 120
_POLL_MS = 50
_BUTTON = Atspi.Role.PUSH_BUTTON
_LEAF_ROLES = {_BUTTON, Atspi.Role.LABEL, Atspi.Role.TEXT, Atspi.Role.COMBO_BOX}
"""Roles whose children are not searched."""
_CELL_ROLES = {Atspi.Role.TABLE_CELL}
_MENU_ITEM_ROLES = {Atspi.Role.MENU_ITEM, Atspi.Role.CHECK_MENU_ITEM, Atspi.Role.RADIO_MENU_ITEM}
_Result = TypeVar("_Found")
_processes: list[subprocess.Popen[bytes]] = []


class ScreenReader:
    """Listens for announcement events or, like older readers, for the focused control's description."""

    def __init__(self) -> None:
        self.heard: list[str] = []
        self._listener = Atspi.EventListener.new(self._on_event)
        self._listener.register(_ANNOUNCEMENT_EVENT)
        self.reached: list[Any] = []
        """Table cells and menu items that received focus."""
        self._follower = Atspi.EventListener.new(self._on_focus)
        self._follower.register("object:state-changed:focused")
        self._names: list[str] = []
        self._watcher = Atspi.EventListener.new(lambda event: self._names.append(str(event.any_data)))
        self._watcher.register("object:property-change:accessible-name")

    def changed(self, figure: str) -> str:
        """Return a figure's accessible name just after an increase; the difference shows for only a few seconds."""
        return poll_until(lambda: [name for name in self._names if name.startswith(figure) and "+" in name], figure)[-1]

    def _on_focus(self, event: Any) -> None:
        if event.detail1 and event.source.get_role() in _CELL_ROLES | _MENU_ITEM_ROLES:
            self.reached.append(event.source)

    def reach(self, roles: set[Any], *keys: str) -> Any:
        """Press keys and return the cell or menu item that receives focus."""
        self.reached.clear()
        press_keys(*keys)
        return poll_until(
            lambda: next((node for node in self.reached if node.get_role() in roles), None), f"after {keys}"
        )

    def grow_old(self) -> None:
        """Switch to behaving like an older reader without announcement events."""
        self._listener.deregister(_ANNOUNCEMENT_EVENT)
        self._listener.register(_DESCRIPTION_EVENT)

    def _on_event(self, event: Any) -> None:
        if event.any_data and (event.type == _ANNOUNCEMENT_EVENT or has_state(event.source, Atspi.StateType.FOCUSED)):
            self.heard.append(event.any_data)

    def hear(self, words: str) -> str:
        """Wait for an announcement that contains the text."""
        return poll_until(
            lambda: next((message for message in self.heard if words in message), None),
            f"heard {words!r}: {self.heard}",
        )


def poll_until(probe: Callable[[], _Result | None], description: str) -> _Result:
    """Process events until ``probe`` returns a truthy value, and return that value."""
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    loop = GLib.MainContext.default()
    while time.monotonic() < deadline:
        for program in _processes:
            assert program.poll() is None, f"the program ended with {program.returncode} before {description}"
        try:
            result = probe()
        except GLib.Error:  # the control was destroyed during the query
            result = None
        if result:
            return result
        # Wake up on the next event, or after this timeout at the latest.
        GLib.timeout_add(_POLL_MS, lambda: False)
        loop.iteration(True)
    raise TimeoutError(description)


def descendants(parent: Any) -> Iterator[Any]:
    """Yield the descendants of an accessible object, except below leaf roles: queries are slow under load."""
    for number in range(parent.get_child_count()):
        child = parent.get_child_at_index(number)
        if child is not None:
            yield child
            if child.get_role() not in _LEAF_ROLES:
                yield from descendants(child)


def find_control(prefix: str, role: Any) -> Any:
    """Wait for a visible control with the given role and name prefix."""

    def search() -> Any:
        desktop = Atspi.get_desktop(0)
        desktop.clear_cache()
        for control in descendants(desktop):
            if (
                control.get_role() == role
                and control.get_name().startswith(prefix)
                and has_state(control, Atspi.StateType.SHOWING)
            ):
                return control
        return None

    return poll_until(search, f"{role} {prefix!r}")


def has_state(control: Any, state: Any) -> bool:
    return bool(control.get_state_set().contains(state))


def focus_control(control: Any) -> None:
    """Focus a control, retrying until the focus stays: a newly shown page takes the focus once."""

    def try_focus() -> bool:
        control.clear_cache()
        return has_state(control, Atspi.StateType.FOCUSED) or not control.grab_focus()

    poll_until(try_focus, "the keyboard in a control")


def press_keys(*keys: str) -> None:
    """Press keys in sequence."""
    subprocess.run(["xdotool", "key", *keys], check=True)


def walk_table(reader: ScreenReader) -> list[list[str]]:
    """Enter the VM table, move between cells, leave and return; return each cell's header and name."""
    # A newly shown page gives its table the focus, so wait for that before moving it.
    cells = [poll_until(lambda: reader.reached, "the keyboard in the table")[0]]
    cells += (reader.reach(_CELL_ROLES, *keys) for keys in (("Right",), ("Down",), ("shift+Tab", "Tab")))
    return [[Atspi.TableCell.get_column_header_cells(cell)[0].get_name(), cell.get_name()] for cell in cells]


def run_scenario(reader: ScreenReader) -> dict[str, Any]:
    """Read a table, raise node failures from one to two, undo, and save."""
    before = poll_until(
        lambda: name if (name := find_control("Price over", _BUTTON).get_name()).endswith("EUR") else None, "price"
    )
    # There is no window manager to focus the window.
    subprocess.run(
        ["xdotool", "search", "--onlyvisible", "--name", "^Rackwright$", "windowfocus", "--sync"], check=True
    )
    # Start elsewhere, so that the table is focused exactly once.
    find_control("Step 4", _BUTTON).do_action(0)
    find_control("What level of protection", Atspi.Role.HEADING)
    reader.reached.clear()
    find_control("Step 1", _BUTTON).do_action(0)
    title = find_control("What needs to run?", Atspi.Role.HEADING).get_name()
    cells = walk_table(reader)
    menus = [reader.reach(_MENU_ITEM_ROLES, *keys).get_name() for keys in (("F10", "Down"), ("Right", "Down"))]
    press_keys("Escape")
    find_control("Step 4", _BUTTON).do_action(0)
    find_control("What level of protection", Atspi.Role.HEADING)
    find_control("More", Atspi.Role.CHECK_BOX).do_action(0)
    focus_control(find_control("Node failures", Atspi.Role.TEXT))
    press_keys("ctrl+a", "2")
    increase = reader.hear(" more")
    seen = reader.changed("Price over")
    reader.grow_old()
    reader.heard.clear()
    find_control("Undo", _BUTTON).do_action(0)
    reader.hear(" nodes")
    # A slow sizing is announced separately.
    undone = " ".join(reader.heard).replace("Updating … ", "")
    find_control("Save", _BUTTON).do_action(0)
    heard = {"before": before, "more": increase, "seen": seen, "undone": undone, "saved": reader.hear("Saved")}
    return {**heard, "title": title, "cells": cells, "menus": menus}


def main(python: str, project: str) -> None:
    """Open a project on a private X display and print the announcements."""
    with subprocess.Popen(
        ["Xvfb", "-displayfd", "1", "-screen", "0", "1600x1000x24", "-nolisten", "tcp"],
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        encoding="utf-8",
    ) as screen:
        assert screen.stdout is not None
        os.environ["DISPLAY"] = f":{screen.stdout.readline().strip()}"
        environment = {**os.environ, "QT_QPA_PLATFORM": "xcb", "QT_LINUX_ACCESSIBILITY_ALWAYS_ON": "1"}
        # The default AT-SPI timeout is 0.8 s.
        Atspi.set_timeout(_TIMEOUT_SECONDS * 1000, _TIMEOUT_SECONDS * 1000)
        reader = ScreenReader()
        with subprocess.Popen([python, "-m", "wizard", project], env=environment, stdout=sys.stderr) as program:
            _processes.append(program)
            try:
                print(json.dumps(run_scenario(reader)))
            finally:
                program.kill()
                screen.kill()


if __name__ == "__main__":
    main(*sys.argv[1:])
