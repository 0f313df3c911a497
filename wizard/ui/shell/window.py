"""The main window: top bar, start page and project view around one session.

The top bar and start page need no domain model and are shown first. Everything else is in the workbench, which is
imported step by step after the first paint, or immediately when a click, key or drop needs it.
"""

from __future__ import annotations

from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QApplication, QMainWindow
from shiboken6 import isValid

from wizard.flow.project.examples import Template, from_template
from wizard.persistence.home import recovery_folder
from wizard.ui import theme
from wizard.ui.pages.start import StartPage
from wizard.ui.runtime.guarding import guarded
from wizard.ui.runtime.scheduler import Steps, Turns, discard, set_stage
from wizard.ui.shell.actions import Actions
from wizard.ui.shell.content import Content
from wizard.ui.shell.topbar import TopBar
from wizard.ui.shell.window_behaviour import USUAL, WindowBehaviour
from wizard.ui.text import i18n
from wizard.ui.theme import Mode, Theme
from wizard.ui.widgets.busy import BusyBar
from wizard.ui.widgets.commit import commit_cell

if TYPE_CHECKING:
    from PySide6.QtGui import QCloseEvent, QDragEnterEvent, QDragLeaveEvent, QDropEvent, QPaintEvent, QShowEvent

    from wizard.flow.guided.steps import StepId
    from wizard.ui.files.autosave import Autosave
    from wizard.ui.files.commands import Files
    from wizard.ui.files.dialogs import Dialogs
    from wizard.ui.files.exports import Exports
    from wizard.ui.help.guide import Guide
    from wizard.ui.shell.project_view import ProjectView
    from wizard.ui.shell.workbench import Workbench
    from wizard.ui.state.services import Outset
    from wizard.ui.state.session import Session
    from wizard.ui.tools.toolbox import Tools
    from wizard.ui.widgets.inventory.drop import DropOverlay

_AHEAD: Final = (
    "pydantic",
    "wizard.model.money",
    "pydantic.fields",
    "wizard.model.input_model",
    "wizard.model.commercial",
    "wizard.model.project",
    "wizard.persistence.settings",
    "wizard.ui.state.session",
    "wizard.ui.files.commands",
    "wizard.ui.help.guide",
    "wizard.ui.shell.workbench",
)
"""The workbench's dependencies, split so that each import fits in one event-loop step."""


class Window(QMainWindow):
    """Shows the start page or the open project."""

    def __init__(
        self, outset: Outset, theme_: Theme, dialogs: Dialogs | None = None, *, at_start: bool = False
    ) -> None:
        super().__init__()
        self._outset, self._theme, self._dialogs = outset, theme_, dialogs
        self._bench: Workbench | None = None
        self.guide: Guide | None = None
        self.actions_ = Actions(self, plain=outset.choices.get("mode") == "plain")
        self.behaviour = WindowBehaviour(self, self.actions_, outset.choices)
        self.setWindowTitle("Rackwright")
        self.setWindowIcon(theme.icon("rackwright"))
        self.resize(*USUAL)
        self.setMinimumSize(880, 560)
        self.setAcceptDrops(True)
        self._words = ""
        self._turns, self._ahead = Turns(self), Turns(self)
        self._unread = at_start
        self.content = self._make(0)
        self.setCentralWidget(self.content)
        if at_start:
            self.show_start()
        else:
            self.content.front.setCurrentWidget(self.view)
        self._connect_actions()

    # --- building ----------------------------------------------------------------------------------------------------

    def _make(self, index: int) -> Content:
        """Create the translatable content of the window."""
        made = Content(self._outset, lambda: self.bench, self.actions_, self._theme.mode, index, self)
        made.busy.cancelled.connect(lambda: self.bench.cancel())
        made.top.language_chosen.connect(self._on_language_chosen)
        made.top.recent_chosen.connect(lambda path: self.files.open_path(path))
        made.top.mode_chosen.connect(self._on_mode_chosen)
        made.start_made.connect(self._connect_start)
        return made

    def _renew(self) -> Steps:
        """Build new content while the old stays visible and usable, then swap them."""
        old = self.content
        new = self._make(old.index)
        new.attach(self.session)
        set_stage(new, old.geometry())
        # Otherwise its labels would visibly change one by one.
        old.setUpdatesEnabled(False)
        try:
            yield
            # Wait for the mouse release: it must reach the button that was pressed.
            while QApplication.mouseButtons() or not new.stands_for(old):
                yield from new.follow(old)
                commit_cell()
        except BaseException:
            if isValid(old):
                old.setUpdatesEnabled(True)
            discard(new)
            raise
        yield from self._change_over(old, new)

    def _change_over(self, old: Content, new: Content) -> Steps:
        step = None if old.at_start else old.made_view().step
        self.takeCentralWidget()
        old.hide()
        self.content = new
        self._on_busy(self._words)
        self.setCentralWidget(new)
        new.setUpdatesEnabled(True)
        try:
            if step is None:
                self.show_start()
            else:
                self.show_steps(step)
                yield
                new.view.stack.take_over(old.view.stack)
            yield
            yield from old.let_go()
        finally:
            old.finish()
            discard(old)

    @property
    def top(self) -> TopBar:
        """The current top bar."""
        return self.content.top

    @property
    def busy(self) -> BusyBar:
        """The bar that shows background reading or writing."""
        return self.content.busy

    @property
    def view(self) -> ProjectView:
        """The project view, created on first access."""
        return self.content.view

    @property
    def start(self) -> StartPage:
        """The start page, created on first access."""
        return self.content.start

    @property
    def bench(self) -> Workbench:
        """The project's session and controllers, created on first access."""
        if self._bench is None:
            from wizard.ui.shell.workbench import Workbench

            self._bench = Workbench(
                self._outset.whole(), self._dialogs, window=self, navigation=self, actions=self.actions_
            )
            self._attach(self._bench)
        return self._bench

    @property
    def session(self) -> Session:
        """The session of the open project."""
        return self.bench.session

    @property
    def files(self) -> Files:
        """The commands of the file menu."""
        return self.bench.files

    @property
    def exports(self) -> Exports:
        """The controller that writes documents."""
        return self.bench.exports

    @property
    def autosave(self) -> Autosave:
        """The autosave of unsaved work."""
        return self.bench.autosave

    @property
    def tools(self) -> Tools:
        """The launcher of the tool dialogs."""
        return self.bench.tools

    @property
    def dialogs(self) -> Dialogs:
        """The modal dialogs."""
        return self.bench.dialogs

    @property
    def drop(self) -> DropOverlay:
        """The overlay shown while files are dragged over the window."""
        return self.bench.drop

    def _read_ahead(self) -> Steps:
        """Import the rest of the program while the start page is shown."""
        yield
        for name in _AHEAD:
            import_module(name)
            yield
        self.bench.read_pages()

    def _attach(self, bench: Workbench) -> None:
        self.actions_.attach(bench.session)
        self.content.attach(bench.session)
        bench.files.busy_changed.connect(self._on_busy)
        bench.files.opened.connect(self.show_steps)
        bench.session.language_changed.connect(self._on_language)
        bench.session.mode_changed.connect(self._on_language)
        bench.tools.catalogue_changed.connect(self._on_catalogue)
        # Rebuild to redraw the offer preview.
        bench.tools.brand_changed.connect(self._on_language)

    def _connect_start(self, page: StartPage) -> None:
        page.template_chosen.connect(self._on_template)
        page.assessment_chosen.connect(self._on_assessment)
        page.import_chosen.connect(lambda: self.files.import_inventory(anew=True))
        page.browse_chosen.connect(lambda: self.files.open())
        page.back_chosen.connect(self.show_steps)
        page.recent_chosen.connect(lambda path: self.files.open_path(path))
        page.recover_chosen.connect(lambda left: self.bench.recover(left))
        page.discard_chosen.connect(lambda left: self.bench.discard(left))
        page.folder_chosen.connect(lambda folder: self.dialogs.show_folder(folder))

    def _connect_actions(self) -> None:
        actions = self.actions_
        for name in ("new", "open", "save", "save_as", "nameless", "import", "export", "print", "undo", "redo"):
            # Connected first: a shortcut does not take the focus from a cell editor, so its input would be lost.
            actions[name].triggered.connect(commit_cell)
        actions["new"].triggered.connect(self.show_start)
        actions["open"].triggered.connect(lambda: self.files.open())
        actions["save"].triggered.connect(lambda: self.files.save())
        actions["save_as"].triggered.connect(lambda: self.files.save_as())
        actions["nameless"].triggered.connect(lambda: self.exports.save_without_names())
        actions["copy_new"].triggered.connect(lambda: self.files.copy(variant=False))
        actions["copy_variant"].triggered.connect(lambda: self.files.copy(variant=True))
        actions["import"].triggered.connect(lambda: self.files.import_inventory())
        actions["export"].triggered.connect(lambda: self.exports.export())
        actions["print"].triggered.connect(lambda: self.exports.print_offer())
        actions["find"].triggered.connect(lambda _=False: self.content.search())
        actions["undo"].triggered.connect(lambda: self.bench.undo())
        actions["redo"].triggered.connect(lambda: self.bench.redo())
        actions["back"].triggered.connect(lambda _=False: self.view.go_back())
        actions["next"].triggered.connect(lambda _=False: self.view.go_on())
        actions["quit"].triggered.connect(self.close)
        actions["help"].triggered.connect(self._on_help)
        actions["drill"].triggered.connect(lambda: self.tools.open_drill())
        actions["prices"].triggered.connect(lambda: self.tools.open_prices())
        actions["branding"].triggered.connect(lambda: self.tools.open_branding())
        actions["tender"].triggered.connect(lambda: self.tools.open_tender())
        actions["handover"].triggered.connect(lambda: self.tools.open_handover())
        actions["keys"].triggered.connect(lambda: self._show_guide("keys"))
        actions["about"].triggered.connect(lambda: self.bench.about())
        actions["plain"].triggered.connect(self._on_plain)
        for index, action in enumerate(actions.steps):
            action.triggered.connect(lambda _=False, index=index: self.view.go_to(index))

    # --- the start page ----------------------------------------------------------------------------------------------

    @property
    def at_start(self) -> bool:
        """Whether the start page is shown."""
        return self.content.at_start

    def show_start(self) -> None:
        """Show the start page; the project stays open behind it."""
        if self._bench is None and not any(recovery_folder().glob("*.json")):
            self.start.refresh((), can_go_back=False)
        else:
            # Show recoverable autosaves from the start: adding them later would move the tiles under the mouse.
            self.start.refresh(self.autosave.left(), self.autosave.unreadable, can_go_back=self.bench.begun)
        self.content.front.setCurrentWidget(self.start)
        self.top.show_project(shown=False)
        self.start.assessment_tile.setFocus(Qt.FocusReason.OtherFocusReason)

    def show_steps(self, step: StepId | None = None) -> None:
        """Show the project at ``step``, or at the step where it was left."""
        view = self.content.made_view()
        self.content.front.setCurrentWidget(view)
        self.top.show_project(shown=True)
        view.go_to_step(step or view.step)

    def _on_template(self, template: Template | None) -> None:
        self.session.set_plain(plain=False)
        self.files.new(from_template(template, i18n.current()) if template is not None else None)

    def _on_assessment(self) -> None:
        self.session.set_plain(plain=True)
        self.files.new()

    # --- drag and drop ----------------------------------------------------------------------------------------------

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Show the effect that dropping the files would have."""
        self.bench.announce(event)

    def dragLeaveEvent(self, event: QDragLeaveEvent) -> None:
        """Hide the overlay, unless the drag merely moved onto it."""
        self.drop.left()

    def dropEvent(self, event: QDropEvent) -> None:
        """Accept files dropped anywhere in the window."""
        self.drop.dropEvent(event)

    # --- events -----------------------------------------------------------------------------------------------------

    def open_path(self, path: Path) -> None:
        """Open a project given on the command line, unless a crash left an autosave of it to offer first."""
        name = str(path.absolute())
        if any(left.recovery.path == name for left in self.autosave.left()):
            self.show_start()
        else:
            self.files.read(path)

    def closeEvent(self, event: QCloseEvent) -> None:
        """Ask about unsaved changes, then stop all work."""
        commit_cell()
        if self._bench is not None and not self.files.may_leave():
            event.ignore()
            return
        self.behaviour.keep_place()
        for turns in self.findChildren(Turns):
            turns.stop()
        if self._bench is not None:
            self._bench.finish()
        self.content.finish()
        super().closeEvent(event)

    def _on_plain(self) -> None:
        # Deferred: the pressed button is deleted by the rebuild.
        QTimer.singleShot(0, self, lambda: self.session.set_plain(plain=not self.session.plain))

    def _on_busy(self, words: str) -> None:
        if words and not self._words:
            self.behaviour.hold_focus()
        elif self._words and not words:
            self.behaviour.give_back_focus()
        self._words = words
        self.busy.show_work(words, can_cancel=self.files.can_cancel)
        for name in ("open", "import", "export"):
            self.actions_[name].setEnabled(not words)

    def _on_help(self) -> None:
        self._show_guide("start" if self.at_start else "plain" if self.session.plain else self.view.step)

    def _show_guide(self, page: str) -> None:
        if self.guide is None:
            self.guide = self.bench.new_guide()
        self.guide.open_at(page)

    def _on_mode_chosen(self, mode: Mode) -> None:
        self._theme.choose(mode)
        self._outset.choices.set("theme", mode.value)

    def _on_language_chosen(self, code: str) -> None:
        # Deferred: the menu is deleted by the rebuild and must close first.
        QTimer.singleShot(0, self, lambda: self.session.set_language(code))

    def _on_catalogue(self) -> None:
        # The pin fields list catalogue parts, so they must be rebuilt.
        self._on_language()
        self.session.size_anew()

    def _on_language(self) -> None:
        self.actions_.retranslate()
        if self.guide is not None:
            self.guide.close()
            self.guide.deleteLater()
            self.guide = None
        self._turns.run(self._renew())

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        """Give the page the initial focus."""
        super().showEvent(event)
        if self.focusWidget() is None and not self.at_start:
            self.view.go_to(self.view.index)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        """Start importing the rest of the program once the start page is painted."""
        super().paintEvent(event)
        if self._unread:
            self._unread = False
            self._ahead.run(self._read_ahead())
