"""A form field for long option lists, with search as you type."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCompleter, QWidget

from wizard.model.labels.field_table import FIELDS
from wizard.model.values.text import Text
from wizard.offer.defaults import usual_country, vat_countries
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.countries import country_names
from wizard.ui.text.i18n import localise
from wizard.ui.text.parsers import NamedCodeCodec
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import ComboBox, not_none, set_style_property
from wizard.ui.widgets.fields.form import LineField
from wizard.ui.widgets.text_edits import LineEdit


class SearchComboBox(ComboBox):
    """An editable combo box with a popup of the names that contain the typed text."""

    def __init__(self, edit: LineEdit, groups: Sequence[Mapping[str, str]]) -> None:
        super().__init__()
        self.setEditable(True)
        self.setInsertPolicy(ComboBox.InsertPolicy.NoInsert)
        self.setLineEdit(edit)
        for group in groups:
            if self.count() and group:
                self.insertSeparator(self.count())
            for code, name in group.items():
                self.addItem(name, code)
        # Qt's completer would open on every key press. This one is opened explicitly when a search runs.
        self.setCompleter(None)  # type: ignore[arg-type]  # the published types leave no way to have none
        self.search_completer = QCompleter(self.model(), self)
        self.search_completer.setWidget(self)
        self.search_completer.setCaseSensitivity(Qt.CaseSensitivity.CaseInsensitive)
        self.search_completer.setFilterMode(Qt.MatchFlag.MatchContains)
        popup = not_none(self.search_completer.popup())
        popup.setObjectName("found")
        # A popup is a top-level window, so the style sheet of the field's parents does not apply to it.
        apply_style_sheet(popup)
        self.search_completer.activated.connect(self._on_match_activated)
        self.setCurrentIndex(-1)

    def show_matches(self, text: str) -> bool:
        """Show the names that contain ``text`` and return whether there are any."""
        self.search_completer.setCompletionPrefix(text)
        self.search_completer.complete()
        return self.search_completer.completionCount() > 0

    def _on_match_activated(self, name: str) -> None:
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

    entry: NamedCodeCodec

    def __init__(
        self,
        session: Session,
        path: str,
        name: Text,
        groups: Sequence[Mapping[str, str]],
        *,
        letters: int,
        hint: Text | None = None,
        placeholder: str = "",
    ) -> None:
        self._groups = groups
        self._previous_length = 0
        self._searching = False
        names = {code: display_name for group in groups for code, display_name in group.items()}
        super().__init__(session, path, name, NamedCodeCodec(names, letters), hint=hint, placeholder=placeholder)

    def create_control(self) -> QWidget:
        """Create the combo box that contains the line edit."""
        self.combo = SearchComboBox(self.edit, self._groups)
        self.edit.setAccessibleName(localise(self.name))
        self.combo.activated.connect(self._on_activated)
        return self.combo

    def _set_text(self, text: str) -> None:
        if self.edit.text() != text:
            self.combo.show_text(text)

    def _on_edited(self, text: str) -> None:
        text_grew = len(text) > self._previous_length
        self._previous_length = len(text)
        self._searching = False
        super()._on_edited(text)
        if self.path not in self.session.rejected_inputs:
            not_none(self.combo.search_completer.popup()).hide()
            if text_grew:
                self._autocomplete(text)

    def _keep_rejected(self, text: str, message: str) -> None:
        # Input that still matches some names is incomplete, not wrong.
        self._searching = self.combo.show_matches(text)
        super()._keep_rejected(text, message)

    def _autocomplete(self, text: str) -> None:
        """Append the rest of the matched name as a selection, so that the next keystroke replaces it."""
        name = self.entry.to_text(self.value(), i18n.current_language())
        if name.casefold().startswith(text.casefold()):
            self.edit.setText(name)
            self.edit.setSelection(len(name), len(text) - len(name))

    def _show_validation(self, message: str) -> None:
        error = "" if self._searching else message
        set_style_property(self.combo, "invalid", bool(error))
        self.show_error(error)

    def _on_editing_finished(self) -> None:
        self._searching = False
        code = self.entry.as_code(self.edit.text())
        if self.path in self.session.rejected_inputs and code in self.entry.names:
            self._commit_value(code)
        super()._on_editing_finished()
        rejected = self.session.rejected_inputs.get(self.path)
        self._show_validation(rejected.message if rejected else "")

    def _on_activated(self, index: int) -> None:
        value = self.combo.itemData(index)
        self.session.rejected_inputs.drop(self.path)
        self.apply_value(value)
        self._show_validation("")


def create_country_field(session: Session) -> SearchField:
    """Create the customer's country field; countries with a known VAT rate are listed first."""
    with_vat_rate, others = country_names(vat_countries())
    placeholder = with_vat_rate[usual_country()]
    spec = FIELDS["customer.country"]
    groups = (with_vat_rate, others)
    return SearchField(session, spec.path, spec.label, groups, letters=2, hint=spec.hint, placeholder=placeholder)
