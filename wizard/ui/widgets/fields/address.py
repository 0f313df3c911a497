"""Multi-line input for postal addresses."""

from __future__ import annotations

from wizard.model.labels.field_table import FIELDS
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text.i18n import localise
from wizard.ui.text.parsers import INPUT_ERRORS, describe_input_error
from wizard.ui.widgets.fields.form import FormField
from wizard.ui.widgets.text_edits import MultilineEdit

_EDITOR_HEIGHT = 76
"""Three lines [px]."""


def create_address_editor() -> MultilineEdit:
    """Create a text editor sized for a postal address."""
    editor = MultilineEdit()
    editor.setFixedHeight(_EDITOR_HEIGHT)
    return editor


class AddressField(FormField):
    """A multi-line form field. Rejected input stays in the editor, with an error message."""

    def __init__(self, session: Session, path: str) -> None:
        super().__init__(session, path, FIELDS[path].label)
        self.edit = create_address_editor()
        self.edit.setPlaceholderText(localise(FIELDS[path].empty))
        self.edit.textChanged.connect(self._on_edited)
        self.edit.editing_finished.connect(session.end_edit)
        self.build_layout(self.edit)

    def refresh(self) -> None:
        """Show the rejected input if there is one, otherwise the project's value."""
        rejected = self.session.rejected_inputs.get(self.path)
        text = self.value() if rejected is None else rejected.text
        if self.edit.toPlainText() != text:
            self.edit.set_text_silently(text)
        self.show_error(rejected.message if rejected else "")

    def _on_edited(self) -> None:
        text = self.edit.toPlainText()
        try:
            project = self.project_with_value(text)
        except INPUT_ERRORS as error:
            self.session.store_rejected(self.path, RejectedInput(text, describe_input_error(error), self.name))
        else:
            self.session.rejected_inputs.drop(self.path)
            self.session.apply_change(project, self.name, self.path)
        self.refresh()
