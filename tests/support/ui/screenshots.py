"""Render every page to PNG in each language, theme and size: ``python -m tests.support.ui.screenshots OUT``."""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
from itertools import chain
from pathlib import Path

from tests.support.ui.waiting import has_background_work

os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")

from PySide6.QtWidgets import QApplication

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import has_pending_steps, wait_for_pending_steps
from tests.support.ui.tool_scenes import show_tool_states
from tests.support.ui.waiting import wait_while
from tests.support.ui.window_scenes import show_overlays, show_step_views
from wizard.flow.steps import StepId, new_project, shown_steps
from wizard.model.inputs.project import Project
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project
from wizard.ui.pages.offer import OfferPage
from wizard.ui.pages.page import Page
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.services import Services
from wizard.ui.text import i18n
from wizard.ui.theme import Theme, ThemeMode, load_fonts


def _is_busy(window: MainWindow) -> bool:
    offer = window.view.pages.get(StepId.OFFER)
    documents = offer.documents if isinstance(offer, OfferPage) else None
    preview = documents is not None and documents.isVisible() and documents.preview.busy
    pricing = any(pricer.busy for pricer in window.findChildren(BackgroundPricer))
    session = window.session
    return session.busy or has_background_work(session) or preview or pricing or has_pending_steps(window)


def wait_for_assessment(app: QApplication, window: MainWindow, timeout_ms: int = 20_000) -> None:
    """Wait until the latest assessment is displayed."""
    for _ in range(5):
        app.processEvents()
    wait_while(lambda: _is_busy(window), timeout_ms)
    for _ in range(10):
        app.processEvents()


def render_screenshots(
    app: QApplication, theme: Theme, services: Services, project: Project, out: Path, args: argparse.Namespace
) -> None:
    for code in args.languages:
        i18n.set_language(language(code))
        for mode in (ThemeMode(name) for name in args.modes):
            theme.set_mode(mode)
            window = MainWindow(services, theme, fakes.Answers())
            window.session.set_plain(plain=False)
            window.session.open(project, None)
            window.show()
            for size in args.sizes:
                window.resize(*map(int, size.split("x")))
                _render_size(app, window, out, f"{code}-{mode}-{size}", args)
            dispose_window(window)
            app.processEvents()


def _render_size(app: QApplication, window: MainWindow, out: Path, name: str, args: argparse.Namespace) -> None:
    """Capture the start page, every step in both modes, every tool, and the popups and dialogs."""

    def capture(page: str) -> None:
        wait_for_assessment(app, window)
        window.grab().save(str(out / f"{page}-{name}.png"))

    if not args.steps:
        window.show_start()
        capture("start")
        window.show_project()
    for plain in (False,) if args.steps else (False, True):
        window.session.set_plain(plain=plain)
        wait_for_pending_steps(window)
        window.show_project()
        for number, step in enumerate(shown_steps(plain=plain)):
            if args.steps and str(number + 1) not in args.steps:
                continue
            size = window.size()
            window.view.go_to_position(number)
            wait_for_assessment(app, window)
            for view in show_step_views(window):
                page = window.view.stack.currentWidget()
                wait_for_assessment(app, window)
                if args.full and isinstance(page, Page):
                    window.resize(size.width(), max(size.height(), page.widget().sizeHint().height() + 140))
                capture("-".join([str(number + 1), step.id, *["plain"][:plain], *view.split()]))
                window.resize(size)
    window.session.set_plain(plain=False)
    wait_for_pending_steps(window)
    if not args.steps:
        for page, widget in chain(show_tool_states(window), show_overlays(window)):
            widget.grab().save(str(out / f"{page}-{name}.png"))


def dispose_window(window: MainWindow) -> None:
    window.session.open(window.session.project, None)
    window.session.shut_down()
    window.files.shut_down()
    window.close()
    window.deleteLater()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", type=Path)
    parser.add_argument("--real", action="store_true", help="with the engine instead of figures made by hand")
    parser.add_argument("--project", type=Path)
    parser.add_argument("--empty", action="store_true")
    parser.add_argument("--full", action="store_true", help="as high as the page")
    parser.add_argument("--sizes", nargs="+", default=["1366x768", "1440x900", "1920x1080"])
    parser.add_argument("--languages", nargs="+", default=["en", "de"])
    parser.add_argument("--modes", nargs="+", default=["light", "dark"])
    parser.add_argument("--steps", nargs="*", help="only these, in expert mode")
    parser.add_argument("--guide", action="store_true", help="the pictures of guide and README; OUT is not used")
    args = parser.parse_args()
    args.out.mkdir(parents=True, exist_ok=True)
    os.environ["RACKWRIGHT_CONFIG"] = tempfile.mkdtemp()
    app = QApplication(sys.argv[:1])
    load_fonts(app)
    theme = Theme(app, ThemeMode.LIGHT)
    if args.guide:
        from tests.support.ui import guide_files

        guide_files.render_pictures(app, theme)
        return 0
    services = fakes.services()
    if args.real:
        from wizard.app import build_services as real_services

        services = real_services()
    project = read_project(args.project) if args.project else new_project() if args.empty else sample.project()
    render_screenshots(app, theme, services, project, args.out, args)
    return 0


if __name__ == "__main__":
    sys.exit(main())
