"""The top bar: menus, project title, undo and redo, save and export, mode and language."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, cast

from PySide6.QtCore import QEvent, QObject, Qt, QTimer, Signal
from PySide6.QtGui import QAction, QActionGroup, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QHBoxLayout, QMenu, QSizePolicy, QToolButton, QWidget

from wizard.ui.runtime.guarding import guarded
from wizard.ui.shell.actions import Actions
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tip, tr
from wizard.ui.theme import Mode
from wizard.ui.widgets.base import label
from wizard.ui.widgets.results.figure import Cut

if TYPE_CHECKING:
    from wizard.ui.state.services import Outset
    from wizard.ui.state.session import Session

_ROOMY, _NARROW = 1340, 1150
"""Window widths below which the product name and the Tools button give way to the project title.

They remain available in the window title and the File menu.
"""


class TopBar(QWidget):
    """Product name, menus and project title on the left; frequent actions on the right."""

    recent_chosen = Signal(object)
    language_chosen = Signal(str)
    mode_chosen = Signal(object)

    def __init__(self, outset: Outset, actions: Actions, mode: Mode) -> None:
        super().__init__()
        self._outset, self._actions = outset, actions
        self._menus: list[QToolButton] = []
        self.setObjectName("topbar")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        row = QHBoxLayout(self)
        row.setContentsMargins(24, 10, 16, 10)
        row.setSpacing(6)
        self.title = label("", "quiet", made=Cut())
        self.title.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self.title.setMinimumWidth(0)
        self._product = label("Rackwright", "product")
        self._product.setIndent(0)
        row.addWidget(self._product)
        self.file_button = self._menu_button(tr("File"), tr("File"), self._file_menu())
        self.mode_button = self._menu_button(tr("View"), tr("Colour scheme"), self._mode_menu(mode))
        self.tools_button = self._menu_button(tr("Tools"), tr("Tools"), self._tools_menu())
        self.help_button = self._menu_button("?", tr("Help"), self._help_menu())
        for made in (self.file_button, self.mode_button, self.tools_button, self.help_button):
            row.addWidget(made)
        actions["menu"].triggered.connect(self.file_button.showMenu)
        row.addSpacing(4)
        row.addWidget(self.title, 1)
        row.addStretch()
        self._steps_back = [self._button(actions[name], "flat") for name in ("undo", "redo")]
        for made in self._steps_back:
            made.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonIconOnly)
            row.addWidget(made)
        to_file = [self._button(actions["save"], ""), self._button(actions["export"], "primary")]
        for made in to_file:
            row.addWidget(made)
        # Permanent buttons come last, so that they do not move when the others appear or disappear.
        self._plain = self._button(actions["plain"], "flat")
        self.language_button = self._menu_button(i18n.current().code.upper(), tr("Language"), self._language_menu())
        for made in (self._plain, self.language_button):
            row.addWidget(made)
        self._of_project = [*self._steps_back, *to_file]
        self.show_project(shown=True)

    def attach(self, session: Session) -> None:
        """Connect the project title to a session."""
        self._session = session
        session.state_changed.connect(self.refresh)
        session.project_changed.connect(self.refresh)
        self.refresh()

    def show_project(self, *, shown: bool) -> None:
        """Show or hide the controls that need an open project."""
        for made in (*self._of_project, self.title):
            made.setVisible(shown)
        # Hide Export in plain mode: a self-assessment must not look like an offer.
        self._of_project[-1].setVisible(shown and not self._actions.plain)
        self._share()

    def refresh(self) -> None:
        """Update the project title."""
        project, path = self._session.project, self._session.path
        parts = [project.title or tr("New project"), project.customer.name, path.name if path else ""]
        words = " · ".join(" ".join(part.split()) for part in parts if part.strip())
        self.title.setText(words + (tr(" (modified)") if self._session.dirty else ""))
        self.title.setToolTip(tip("\n".join([self.title.text(), *([str(path)] if path else [])])))

    def _button(self, action: QAction, role: str) -> QToolButton:
        made = QToolButton()
        made.setDefaultAction(action)
        made.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        made.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextOnly)
        made.setAccessibleName(action.text())
        made.setObjectName(f"do-{action.text()}")
        if role:
            made.setProperty("role", role)
        return made

    def _menu_button(self, text: str, name: str, menu: QMenu) -> QToolButton:
        made = QToolButton()
        made.setText(text)
        made.setToolTip(name)
        # Voice control users speak the visible label.
        made.setAccessibleName(text if text.isalpha() else name)
        if text.isalpha():
            made.setShortcut(f"Alt+{text[0]}")
        made.setProperty("role", "flat")
        made.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        made.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        menu.setParent(made, menu.windowFlags())
        made.setMenu(menu)
        menu.installEventFilter(self)
        self._menus.append(made)
        return made

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Switch between menus with the arrow keys, like a menu bar."""
        if isinstance(watched, QMenu) and isinstance(event, QKeyEvent) and event.type() is QEvent.Type.KeyPress:
            at = cast("QAction | None", watched.activeAction())
            step = {Qt.Key.Key_Left: -1, Qt.Key.Key_Right: 1}.get(Qt.Key(event.key()), 0)
            if step and not (step > 0 and at is not None and at.menu() is not None):
                seen = [one for one in self._menus if one.isVisible()]
                beside = seen[([one.menu() for one in seen].index(watched) + step) % len(seen)]
                watched.close()
                QTimer.singleShot(0, beside, beside.showMenu)
                return True
        return super().eventFilter(watched, event)

    def _file_menu(self) -> QMenu:
        menu = QMenu(self)
        actions = self._actions
        menu.addActions([actions["new"], actions["open"]])
        self._recent = menu.addMenu(tr("Open recent"))
        self._recent.aboutToShow.connect(self.fill_recent)
        menu.addSeparator()
        menu.addActions([actions["save"], actions["save_as"], actions["nameless"]])
        menu.addActions([actions["copy_new"], actions["copy_variant"]])
        menu.addSeparator()
        menu.addActions([actions["import"], actions["export"], actions["print"]])
        menu.addSeparator()
        self._tools = self._tools_menu()
        menu.addMenu(self._tools)
        menu.addSeparator()
        menu.addAction(actions["quit"])
        self.fill_recent()
        return menu

    def _tools_menu(self) -> QMenu:
        menu = QMenu(tr("Tools"), self)
        menu.addActions([self._actions[name] for name in ("drill", "prices", "branding", "tender", "handover")])
        return menu

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Refit the bar to the new width."""
        super().resizeEvent(event)
        self._share()

    def _share(self) -> None:
        """Hide secondary controls to leave room for the project title."""
        self._product.setVisible(self.width() >= _ROOMY or self.title.isHidden())
        self.tools_button.setVisible(self.width() >= _NARROW)
        # Wide enough for either of its labels.
        words, measure = self._plain.text(), self._plain.fontMetrics().horizontalAdvance
        room = self._plain.sizeHint().width() - measure(words)
        self._plain.setMinimumWidth(room + max(measure(tr("Expert mode")), measure(tr("Guided mode"))))

    def _help_menu(self) -> QMenu:
        menu = QMenu(self)
        menu.addActions([self._actions["help"], self._actions["keys"], self._actions["about"]])
        return menu

    def fill_recent(self) -> None:
        """List the recent projects that still exist."""
        self._recent.clear()
        paths = [path for path in self._outset.recent.paths() if path.is_file()]
        for path in paths:
            action = self._recent.addAction(path.name.replace("&", "&&"))
            action.setToolTip(tip(str(path)))
            action.setData(str(path))
            action.triggered.connect(self._on_recent)
        self._recent.setEnabled(bool(paths))

    def _language_menu(self) -> QMenu:
        menu, group = QMenu(self), QActionGroup(self)
        for code, name in self._outset.languages.items():
            self._choice(menu, group, name, code, checked=code == i18n.current().code)
        group.triggered.connect(self._on_language)
        return menu

    def _mode_menu(self, mode: Mode) -> QMenu:
        menu, group = QMenu(self), QActionGroup(self)
        names = {Mode.SYSTEM: tr("Same as system"), Mode.LIGHT: tr("Light"), Mode.DARK: tr("Dark")}
        for known, name in names.items():
            self._choice(menu, group, name, known.value, checked=known is mode)
        group.triggered.connect(self._on_mode)
        menu.addSeparator()
        menu.addActions([self._actions["find"], self._actions["fullscreen"]])
        return menu

    def _choice(self, menu: QMenu, group: QActionGroup, name: str, value: str, *, checked: bool) -> None:
        action = menu.addAction(name)
        action.setCheckable(True)
        action.setChecked(checked)
        action.setData(value)
        group.addAction(action)

    def _on_recent(self) -> None:
        sender = self.sender()
        if isinstance(sender, QAction):
            self.recent_chosen.emit(Path(sender.data()))

    def _on_language(self, action: QAction) -> None:
        self.language_chosen.emit(action.data())

    def _on_mode(self, action: QAction) -> None:
        self.mode_chosen.emit(Mode(action.data()))
