"""The step rail on the left: the current step, completed steps and missing answers."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QColor, QFont, QFontMetrics, QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QSizePolicy, QVBoxLayout, QWidget

from wizard.flow.outcome import estimate_price
from wizard.flow.steps import BUDGET_VERDICT, StepId, StepProblem, WizardStep, is_step_used, shown_steps, step_title
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state import step_status
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, format_shortcuts, localise, tr
from wizard.ui.widgets.base import create_label, draw_background
from wizard.ui.widgets.results.dimmer import UPDATING
from wizard.ui.widgets.results.price import format_amount

_WIDTH: Final = 240
_HEIGHT: Final = 52
_TITLE_HEIGHT = 18
_NOTE_HEIGHT = 16
_PADDING = 12
_BADGE_SIZE: Final = 22.0
_TEXT_X: Final = 50
_TEXT_END: Final = 4


class StepButton(QAbstractButton):
    """One step: a badge, its title, and a note with a key figure or a problem."""

    def __init__(self, number: int, step: WizardStep) -> None:
        super().__init__()
        self.number = number
        self.step = step
        self.current = False
        self.state = "open"
        self.note = ""
        self.title = ""
        self._last_state: tuple[object, ...] = ()
        self.setCheckable(False)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setObjectName(f"step-{step.id}")

    def show_state(self, state: str, note: str, reason: str, *, current: bool) -> None:
        """Show the step's state (done, open, question or wrong), as text as well as colour."""
        new_state = (self.number, self.title, state, note, reason, current)
        if new_state == self._last_state:
            return
        self._last_state = new_state
        self.state = state
        self.note = note
        self.current = current
        title = self.title
        state_text = {"done": tr("done"), "question": tr("open question"), "wrong": tr("needs attention"), "open": ""}[
            state
        ]
        parts = [
            tr("Step {n}: {title}", n=self.number, title=title),
            tr("current step") if current else "",
            state_text,
            note,
        ]
        self.setAccessibleName(", ".join(part for part in parts if part))
        self.setToolTip(
            escape_tooltip(
                "\n".join(filter(None, [f"{title} ({format_shortcuts(f'Ctrl+{self.number}')})", reason or note]))
            )
        )
        self.updateGeometry()
        self.update()

    def sizeHint(self) -> QSize:
        """Return the button's size, which grows for a two-line note."""
        width = _WIDTH - 16
        lines = self._note_lines(width)
        return QSize(width, max(_HEIGHT, _TITLE_HEIGHT + _NOTE_HEIGHT * len(lines) + _PADDING))

    def _note_lines(self, width: int) -> list[str]:
        return wrap_note(self.note, QFontMetrics(theme.font(12)), width - _TEXT_X - _TEXT_END)

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the step."""
        painter = QPainter(self)
        background = "hover" if self.underMouse() else None
        draw_background(painter, self, "accent-soft" if self.current else background)
        self._draw_badge(painter)
        self._draw_labels(painter)
        painter.end()

    def _draw_badge(self, painter: QPainter) -> None:
        dot = QRectF(14, (self.height() - _BADGE_SIZE) / 2, _BADGE_SIZE, _BADGE_SIZE)
        role = {"done": "accent", "question": "amber", "wrong": "red", "open": "line"}[self.state]
        filled = self.state == "done" or (self.current and self.state == "open")
        tint = theme.colour("accent" if filled else role)
        painter.setPen(QPen(tint, 1.6))
        painter.setBrush(tint if filled else theme.colour("paper"))
        painter.drawEllipse(dot)
        if self.state == "done" and not self.current:
            self._draw_tick(painter, dot)
            return
        sign = "!" if self.state in ("question", "wrong") else str(self.number)
        ink = tint
        if filled:
            ink = theme.colour("on-accent")
        elif role == "line":
            ink = theme.colour("quiet")
        painter.setFont(theme.font(12, QFont.Weight.DemiBold))
        painter.setPen(ink)
        painter.drawText(dot, Qt.AlignmentFlag.AlignCenter, sign)

    def _draw_tick(self, painter: QPainter, dot: QRectF) -> None:
        pen = QPen(theme.colour("on-accent"), 2)
        pen.setCapStyle(Qt.PenCapStyle.RoundCap)
        painter.setPen(pen)
        x = dot.x()
        y = dot.y()
        painter.drawPolyline([QPointF(x + 6.5, y + 11.5), QPointF(x + 9.7, y + 14.6), QPointF(x + 15.5, y + 7.8)])

    def _draw_labels(self, painter: QPainter) -> None:
        width = self.width() - _TEXT_X - _TEXT_END
        role = {"question": "amber", "wrong": "red"}.get(self.state, "quiet")
        small = theme.font(12)
        lines = self._note_lines(self.width())
        y = (self.height() - _TITLE_HEIGHT - _NOTE_HEIGHT * len(lines)) / 2
        weight = QFont.Weight.DemiBold if self.current else QFont.Weight.Medium
        area = QRectF(_TEXT_X, y, width, _TITLE_HEIGHT)
        _draw_elided_text(painter, self.title, area, theme.colour("ink"), theme.font(13, weight))
        for number, line in enumerate(lines):
            area = QRectF(_TEXT_X, y + _TITLE_HEIGHT + _NOTE_HEIGHT * number, width, _NOTE_HEIGHT)
            _draw_elided_text(painter, line, area, theme.colour(role), small)


def wrap_note(note: str, metrics: QFontMetrics, width: int) -> list[str]:
    """Wrap a note into at most two lines; the second may be elided when drawn."""
    if not note or metrics.horizontalAdvance(note) < width:
        return [note] if note else []
    words = note.split(" ")
    fits = sum(metrics.horizontalAdvance(" ".join(words[:n])) < width for n in range(1, len(words) + 1))
    return [line for line in (" ".join(words[:fits]), " ".join(words[fits:])) if line]


def _draw_elided_text(painter: QPainter, text: str, area: QRectF, ink: QColor, font: QFont) -> None:
    painter.setFont(font)
    painter.setPen(ink)
    elided = painter.fontMetrics().elidedText(text, Qt.TextElideMode.ElideRight, int(area.width()))
    painter.drawText(area, Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter, elided)


class StepRail(QWidget):
    """All steps. The arrow keys move between them; Enter or Space opens one."""

    step_chosen = Signal(int)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._current = 0
        self.setObjectName("rail")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setFixedWidth(_WIDTH)
        self.setAccessibleName(tr("Steps"))
        column = QVBoxLayout(self)
        column.setContentsMargins(8, 12, 8, 12)
        column.setSpacing(4)
        self.buttons = [StepButton(number, step) for number, step in enumerate(shown_steps(plain=session.plain), 1)]
        for button in self.buttons:
            button.clicked.connect(self._on_clicked)
            column.addWidget(button)
        column.addStretch(1)
        self.autosave_label = create_label("", "caption", wrap=True)
        self.autosave_label.setIndent(14)
        self.autosave_label.setObjectName("saved")
        column.addWidget(self.autosave_label)
        session.state_changed.connect(self.refresh)
        session.documents.order_changed.connect(self.refresh)
        session.result_outdated.connect(self.refresh)
        self.refresh()

    def show_autosave_status(self, message: str) -> None:
        """Show when the project was last autosaved."""
        self.autosave_label.setText(message)

    def show_current(self, index: int) -> None:
        """Mark the step that is shown."""
        self._current = index
        self.refresh()

    def refresh(self) -> None:
        """Show the state of every step."""
        session = self._session
        used = [button for button in self.buttons if is_step_used(session.project, button.step.id)]
        for index, button in enumerate(self.buttons):
            button.setVisible(button in used)
            if button not in used:
                continue
            button.number = used.index(button) + 1
            button.title = localise(step_title(session.project, button.step))
            problems = self._shown_problems(button.step)
            blocking = [problem for problem in problems if problem.blocking]
            state = self._state(button.step, problems)
            subtitle = localise(self._subtitle(button.step))
            note = localise((blocking or problems)[0].text) if problems else subtitle
            is_on_design = self.buttons[self._current].step.id is StepId.DESIGN
            if is_on_design and [problem.field for problem in problems] == [BUDGET_VERDICT]:
                note = subtitle  # That page states the excess beside its price.
            reason = "\n".join(localise(problem.text) for problem in problems)
            if session.sizing.is_outdated and self._has_result_in_note(button.step, problems):
                note = localise(UPDATING)
                reason = ""
            button.show_state(state, note, reason, current=index == self._current)

    def _has_result_in_note(self, step: WizardStep, problems: Sequence[StepProblem]) -> bool:
        """Return whether a step's note comes from the sizing; it is too faint already to be dimmed."""
        if problems:
            return _follow_from_sizing(step, problems)
        return step.id in (StepId.DESIGN, StepId.OFFER)

    def _is_untouched(self, step: WizardStep) -> bool:
        """Return whether the project is new, and so must not greet the user with an error."""
        session = self._session
        existing = session.project.existing
        has_input = bool(existing.held.rows) if existing.renewal_only else session.project.can_be_sized
        return not has_input and not session.rejected_inputs and session.navigation.visited <= {step.id}

    def _shown_problems(self, step: WizardStep) -> list[StepProblem]:
        if self._is_untouched(step):
            return []
        problems = step_status.step_problems(self._session, step)
        if step.id is StepId.OFFER and step.id not in self._session.navigation.visited:
            return [problem for problem in problems if problem.blocking]
        return problems

    def _state(self, step: WizardStep, problems: Sequence[StepProblem]) -> str:
        if any(problem.blocking for problem in problems):
            return "wrong"
        is_visited = step.id in self._session.navigation.visited
        # The design's problems follow from answers that the user has given already.
        if problems and (is_visited or _follow_from_sizing(step, problems)):
            return "question"
        return "done" if is_visited and not self._is_untouched(step) else "open"

    def _subtitle(self, step: WizardStep) -> Text | None:
        session = self._session
        if session.plain:
            return _plain_subtitle(session, step)
        if step.id is StepId.OFFER and session.assessment is not None:
            total = session.offer_total()
            return None if total is None else Text("{name}", name=format_amount(total, session.assessment))
        return step.subtitle(session.project, session.assessment)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Move the focus up and down."""
        move = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1}.get(Qt.Key(event.key()))
        buttons = [button for button in self.buttons if not button.isHidden()]
        focused = next((number for number, button in enumerate(buttons) if button.hasFocus()), None)
        if move is None or focused is None:
            super().keyPressEvent(event)
            return
        buttons[(focused + move) % len(buttons)].setFocus(Qt.FocusReason.TabFocusReason)

    def _on_clicked(self) -> None:
        sender = self.sender()
        if isinstance(sender, StepButton):
            self.step_chosen.emit(sender.number - 1)


def _follow_from_sizing(step: WizardStep, problems: Sequence[StepProblem]) -> bool:
    return step.id is StepId.DESIGN or problems[0].field == BUDGET_VERDICT


def _plain_subtitle(session: Session, step: WizardStep) -> Text | None:
    from wizard.documents.offer.phrases.plain_language import describe_sites
    from wizard.self_assessment.workload import summarise_workload

    if step.id is StepId.WORKLOAD:
        workload = summarise_workload(session.project)
        return None if workload is None else join_texts((workload, describe_sites(session.project)))
    estimate = None if session.assessment is None else estimate_price(session.assessment)
    return None if estimate is None else estimate.price
