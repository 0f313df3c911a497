"""The notice above all steps while there is a reason to give a draft other hardware than it showed."""

from __future__ import annotations

from PySide6.QtWidgets import QFrame, QHBoxLayout

from wizard.flow.drafts.continuation import KEEP_EARLIER, USE_NEW, HardwareQuestion
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.priced_choices import format_difference


class HardwareQuestionNotice(QFrame):
    """One sentence, the two answers, and a link to both designs."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setProperty("role", "notice")
        self.setProperty("level", "warning")
        self.label = create_label("", wrap=True)
        self.compare_link = create_button(tr("Compare both …"), "link", name="compare-earlier-design")
        self.compare_link.clicked.connect(self._compare)
        self.keep_button = create_button("", name="keep-earlier-design")
        self.keep_button.clicked.connect(lambda: self._answer(keeps_hardware=True))
        self.accept_button = create_button("", name="use-new-design")
        self.accept_button.clicked.connect(lambda: self._answer(keeps_hardware=False))
        row = QHBoxLayout(self)
        row.setContentsMargins(24, 6, 16, 6)
        row.setSpacing(8)
        row.addWidget(self.label, 1)
        for button in (self.compare_link, self.keep_button, self.accept_button):
            row.addWidget(button)
        apply_style_sheet(self)

    def show_question(self, question: HardwareQuestion) -> None:
        """Word the question for the current mode. It cannot be answered while the project is sized again."""
        is_plain = self._session.plain
        sentence = localise(question.describe(in_everyday_words=is_plain))
        if sentence != self.label.text():
            self.label.setText(sentence)
            self.setAccessibleName(sentence)
            announce(sentence)
        keep = tr("Keep the earlier servers") if is_plain else localise(KEEP_EARLIER)
        use_new = tr("Use the new ones") if is_plain else localise(USE_NEW)
        can_keep = question.keeping.total_net is not None
        # The difference stands on the button that changes the total.
        if question.shows_earlier:
            use_new = f"{use_new} · {format_difference(question.replacing)}"
        elif can_keep:
            keep = f"{keep} · {format_difference(question.keeping)}"
        self.keep_button.setText(keep)
        self.keep_button.setEnabled(can_keep)
        self.accept_button.setText(use_new)
        self.setEnabled(not self._session.busy)

    def _answer(self, *, keeps_hardware: bool) -> None:
        session = self._session
        if session.gate.catch_up():
            session.memory.answer(keeps_hardware=keeps_hardware)

    def _compare(self) -> None:
        from wizard.choices.alternatives.designs import compare_with_earlier
        from wizard.ui.configurator.earlier_design import EarlierDesignDialog

        if (question := self._session.memory.question) is not None:
            designs = compare_with_earlier(question.keeping)
            EarlierDesignDialog(tr("Both designs at today’s prices"), designs, self.window()).open()
