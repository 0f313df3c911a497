"""Multi-line input for postal addresses."""

from __future__ import annotations

from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft
from wizard.ui.text.parsers import REFUSALS, refusal
from wizard.ui.widgets.fields.form import Editor, Field

_HEIGHT = 76
"""Three lines [px]."""


def address_editor() -> Editor:
    """Create a text editor sized for a postal address."""
    made = Editor()
    made.setFixedHeight(_HEIGHT)
    return made


class AddressField(Field):
    """A multi-line form field. Rejected input stays in the editor, with an error message."""

    def __init__(self, session: Session, path: str, name: Text, empty: str = "") -> None:
        super().__init__(session, path, name)
        self.edit = address_editor()
        self.edit.setPlaceholderText(empty)
        self.edit.textChanged.connect(self._on_edited)
        self.build(self.edit)

    def refresh(self) -> None:
        """Show the draft if there is one, otherwise the project's value."""
        draft = self.session.drafts.get(self.path)
        text = self.value() if draft is None else draft.text
        if self.edit.toPlainText() != text:
            self.edit.replace(text)
        self.say(draft.message if draft else "")

    def _on_edited(self) -> None:
        text = self.edit.toPlainText()
        try:
            project = self.changed(text)
        except REFUSALS as error:
            self.session.keep_draft(self.path, Draft(text, refusal(error), self.name))
        else:
            self.session.drop_draft(self.path)
            self.session.change(project, self.name, self.path)
        self.refresh()
