"""The interface language: ``tr("…")`` translates an English string into it.

The English string is the key of its translation in ``resources/locale``, so it must be a literal.
"""

from __future__ import annotations

from datetime import date
from html import escape

from PySide6.QtCore import QCoreApplication, QLibraryInfo, QTranslator
from PySide6.QtGui import QKeySequence

from wizard.model.values.text import ENGLISH, Language, Text

_current = [ENGLISH]
_qt_translators: dict[str, QTranslator] = {}


def set_language(language: Language) -> None:
    """Set the interface language."""
    _current[0] = language
    _install_qt_translator(language.code)


def _install_qt_translator(code: str) -> None:
    """Translate Qt's own strings too: key names and standard dialogs."""
    app = QCoreApplication.instance()
    if app is None or code in _qt_translators:
        return
    while _qt_translators:
        app.removeTranslator(_qt_translators.popitem()[1])
    translator = QTranslator(app)
    if code != ENGLISH.code and translator.load(
        f"qtbase_{code}", QLibraryInfo.path(QLibraryInfo.LibraryPath.TranslationsPath)
    ):
        _qt_translators[code] = translator
        app.installTranslator(translator)


def current_language() -> Language:
    """Return the interface language."""
    return _current[0]


def tr(template: str, /, **values: object) -> str:
    """Translate and format a template in the interface language."""
    return Text.of(template, **values).render(_current[0])


def localise(text: Text | None) -> str:
    """Render a ``Text`` in the interface language; None gives an empty string."""
    return "" if text is None else text.render(_current[0])


def escape_tooltip(text: str) -> str:
    """Escape text for a tooltip, where Qt would interpret markup in user-supplied names."""
    return wrap_tooltip(text) if "<" in text else text


def wrap_tooltip(text: str) -> str:
    """Return a long text as a tooltip. Qt wraps the lines of a tooltip only if it is rich text."""
    return f"<qt>{escape(text)}</qt>".replace("\n", "<br>")


def format_shortcuts(*names: str | QKeySequence) -> str:
    """Format key sequences with the key names of the interface language, such as “Strg+S”."""
    native = QKeySequence.SequenceFormat.NativeText
    return ", ".join(QKeySequence(name).toString(native) for name in names)


def format_date(value: date) -> str:
    """Format a date in the interface language."""
    return _current[0].day(value)
