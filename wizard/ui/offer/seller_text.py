"""The editor of a text that the seller may write in place of a standard one."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtWidgets import QFrame, QHBoxLayout, QVBoxLayout

from wizard.model.inputs.seller_text import SellerText
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import INPUT_ERRORS, describe_input_error
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.fields.address import create_address_editor
from wizard.ui.widgets.fields.form import FormField, ValueAccessor


class SellerTextEditor(FormField):
    """It starts from the standard text. If the offer has changed since the edit, it asks whether that still holds."""

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        written_now: Callable[[str], SellerText],
        accessor: ValueAccessor | None = None,
    ) -> None:
        """``written_now`` returns a text with the offer's present facts. The field's value is such a text, or None."""
        super().__init__(session, path, name, accessor=accessor)
        self._written_now = written_now
        self._standard = ""
        self.edit = create_address_editor()
        self.edit.textChanged.connect(self._on_edited)
        self.edit.editing_finished.connect(self._on_finished)
        self.build_layout(self.edit)
        self.note = create_label("", wrap=True)
        self.confirm_button = create_button(tr("My text is still correct"), name=f"confirm-{path}")
        self.confirm_button.clicked.connect(self._confirm)
        self.discard_button = create_button(tr("Use the standard text"), name=f"discard-{path}")
        self.discard_button.clicked.connect(self._discard)
        buttons = self._buttons = QHBoxLayout()
        buttons.addWidget(self.confirm_button)
        buttons.addWidget(self.discard_button)
        buttons.addStretch(1)
        self._notice = QFrame()
        self._notice.setProperty("role", "notice")
        self._notice.setProperty("level", "warning")
        inside = QVBoxLayout(self._notice)
        inside.addWidget(self.note)
        inside.addLayout(buttons)
        self._notice.hide()
        self._column.insertWidget(self._column.count() - 1, self._notice)

    def stack_buttons(self) -> None:
        """Put the buttons below each other, for a narrow panel."""
        self._buttons.setDirection(QHBoxLayout.Direction.TopToBottom)

    def show_text(self, standard: str, outdated: str = "") -> None:
        """Take the standard text, and the sentence that says why the seller's text is outdated, if it is."""
        self._standard = standard
        self.edit.setPlaceholderText(standard)
        self.note.setText(outdated)
        self._notice.setVisible(bool(outdated))
        self.refresh()

    def refresh(self) -> None:
        """Show the rejected input, the seller's text or the standard one."""
        rejected = self.session.rejected_inputs.get(self.path)
        own: SellerText | None = self.value()
        text = self._standard if own is None else own.text
        if rejected is not None:
            text = rejected.text
        # A box that the user has just emptied stays empty until they leave it.
        is_being_replaced = own is None and self.edit.hasFocus() and not self.edit.toPlainText().strip()
        if self.edit.toPlainText() != text and not is_being_replaced:
            self.edit.set_text_silently(text)
        self.show_error(rejected.message if rejected else "")

    def _on_edited(self) -> None:
        text = self.edit.toPlainText()
        is_own = bool(text.strip()) and text != self._standard
        try:
            project = self.project_with_value(self._written_now(text) if is_own else None)
        except INPUT_ERRORS as error:
            self.session.store_rejected(self.path, RejectedInput(text, describe_input_error(error), self.name))
        else:
            self.session.rejected_inputs.drop(self.path)
            self.session.apply_change(project, self.name, self.path)
        self.refresh()

    def _on_finished(self) -> None:
        self.session.end_edit()
        self.refresh()

    def _confirm(self) -> None:
        self.edit.setFocus()
        self.apply_value(self._written_now(self.value().text))

    def _discard(self) -> None:
        self.session.rejected_inputs.drop(self.path)
        self.apply_value(None)
        self.refresh()
        self.edit.setFocus()
