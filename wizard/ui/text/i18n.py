"""The interface language: ``tr("…")`` translates an English string into it.

The English string is the key of its translation in ``resources/locale``, so it must be a literal.
"""

from __future__ import annotations

from datetime import date
from html import escape

from PySide6.QtCore import QCoreApplication, QLibraryInfo, QTranslator
from PySide6.QtGui import QKeySequence

from wizard.model.text import ENGLISH, Language, Text

_current = [ENGLISH]
_of_qt: dict[str, QTranslator] = {}


def use(language: Language) -> None:
    """Set the interface language."""
    _current[0] = language
    _teach_qt(language.code)


def _teach_qt(code: str) -> None:
    """Translate Qt's own strings too: key names and standard dialogs."""
    app = QCoreApplication.instance()
    if app is None or code in _of_qt:
        return
    while _of_qt:
        app.removeTranslator(_of_qt.popitem()[1])
    made = QTranslator(app)
    if code != ENGLISH.code and made.load(
        f"qtbase_{code}", QLibraryInfo.path(QLibraryInfo.LibraryPath.TranslationsPath)
    ):
        _of_qt[code] = made
        app.installTranslator(made)


def current() -> Language:
    """Return the interface language."""
    return _current[0]


def tr(template: str, /, **values: object) -> str:
    """Translate and format a template in the interface language."""
    return Text.of(template, **values).render(_current[0])


def shown(text: Text | None) -> str:
    """Render a ``Text`` in the interface language; None gives an empty string."""
    return "" if text is None else text.render(_current[0])


def tip(text: str) -> str:
    """Escape text for a tooltip, where Qt would interpret markup in user-supplied names."""
    return f"<qt>{escape(text)}</qt>".replace("\n", "<br>") if "<" in text else text


def keys(*names: str | QKeySequence) -> str:
    """Format key sequences with the key names of the interface language, such as “Strg+S”."""
    native = QKeySequence.SequenceFormat.NativeText
    return ", ".join(QKeySequence(name).toString(native) for name in names)


def day(value: date) -> str:
    """Format a date in the interface language."""
    return _current[0].day(value)
