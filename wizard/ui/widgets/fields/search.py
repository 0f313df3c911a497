"""A form field for long option lists, with search as you type."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCompleter, QWidget

from wizard.flow.offers import usual_country, vat_countries
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.countries import countries
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import NamedEntry
from wizard.ui.theme import dress
from wizard.ui.widgets.base import Combo, set_property, there
from wizard.ui.widgets.fields.form import Line, LineField


class SearchCombo(Combo):
    """An editable combo box with a popup of the names that contain the typed text."""

    def __init__(self, edit: Line, groups: Sequence[Mapping[str, str]]) -> None:
        super().__init__()
        self.setEditable(True)
        self.setInsertPolicy(Combo.InsertPolicy.NoInsert)
        self.setLineEdit(edit)
        for group in groups:
            if self.count() and group:
                self.insertSeparator(self.count())
            for code, name in group.items():
                self.addItem(name, code)
        # Qt's completer would open on every key press. This one is opened explicitly when a search runs.
        self.setCompleter(None)  # type: ignore[arg-type]  # the published types leave no way to have none
        self.found = QCompleter(self.model(), self)
        self.found.setWidget(self)
        self.found.setCaseSensitivity(Qt.CaseSensitivity.CaseInsensitive)
        self.found.setFilterMode(Qt.MatchFlag.MatchContains)
        popup = there(self.found.popup())
        popup.setObjectName("found")
        # A popup is a top-level window, so the style sheet of the field's parents does not apply to it.
        dress(popup)
        self.found.activated.connect(self._on_found)
        self.setCurrentIndex(-1)

    def search(self, text: str) -> bool:
        """Show the names that contain ``text`` and return whether there are any."""
        self.found.setCompletionPrefix(text)
        self.found.complete()
        return self.found.completionCount() > 0

    def _on_found(self, name: str) -> None:
        index = self.findText(name, Qt.MatchFlag.MatchExactly)
        self.setCurrentIndex(index)
        self.activated.emit(index)

    def show_text(self, text: str) -> None:
        """Display ``text`` and select the matching item, so that the list opens at it."""
        self.setCurrentIndex(self.findText(text, Qt.MatchFlag.MatchExactly) if text else -1)
        if self.currentText() != text:
            self.setEditText(text)


class SearchField(LineField):
    """A searchable field that displays a name and stores the corresponding code in the project."""

    entry: NamedEntry

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        groups: Sequence[Mapping[str, str]],
        *,
        letters: int,
        hint: Text | None = None,
        empty: str = "",
    ) -> None:
        self._groups, self._length, self._searching = groups, 0, False
        names = {code: words for group in groups for code, words in group.items()}
        super().__init__(session, path, name, NamedEntry(names, letters), hint=hint, empty=empty)

    def control(self) -> QWidget:
        """Create the combo box that contains the line edit."""
        self.combo = SearchCombo(self.edit, self._groups)
        self.edit.setAccessibleName(shown(self.name))
        self.combo.activated.connect(self._on_activated)
        return self.combo

    def _set_text(self, text: str) -> None:
        if self.edit.text() != text:
            self.combo.show_text(text)

    def _on_edited(self, text: str) -> None:
        longer, self._length = len(text) > self._length, len(text)
        self._searching = False
        super()._on_edited(text)
        if self.path not in self.session.drafts:
            there(self.combo.found.popup()).hide()
            if longer:
                self._complete(text)

    def _keep(self, text: str, message: str) -> None:
        # Input that still matches some names is incomplete, not wrong.
        self._searching = self.combo.search(text)
        super()._keep(text, message)

    def _complete(self, text: str) -> None:
        """Append the rest of the matched name as a selection, so that the next keystroke replaces it."""
        name = self.entry.write(self.value(), i18n.current())
        if name.casefold().startswith(text.casefold()):
            self.edit.setText(name)
            self.edit.setSelection(len(name), len(text) - len(name))

    def _mark(self, message: str) -> None:
        said = "" if self._searching else message
        set_property(self.combo, "invalid", bool(said))
        self.say(said)

    def _on_left(self) -> None:
        self._searching = False
        code = self.entry.code(self.edit.text())
        if self.path in self.session.drafts and code in self.entry.names:
            self._accept(code)
        super()._on_left()
        draft = self.session.drafts.get(self.path)
        self._mark(draft.message if draft else "")

    def _on_activated(self, index: int) -> None:
        value = self.combo.itemData(index)
        self.session.drop_draft(self.path)
        self.choose(value)
        self._mark("")


def country_field(session: Session, hint: Text) -> SearchField:
    """Create the customer's country field; countries with a known VAT rate are listed first."""
    known, others = countries(vat_countries())
    usual = tr("default: {answer}", answer=known[usual_country()])
    return SearchField(session, "customer.country", Text("Country"), (known, others), letters=2, hint=hint, empty=usual)
