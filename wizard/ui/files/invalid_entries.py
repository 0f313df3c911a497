"""Ask before files are written while the window shows entries that they would not contain."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from wizard.ui.files.dialogs import Dialogs
from wizard.ui.state.session import Session
from wizard.ui.state.step_status import invalid_entries
from wizard.ui.text.i18n import localise, tr


def confirm_invalid_entries(session: Session, dialogs: Dialogs, parent: QWidget) -> bool:
    """Return whether files may be written: every entry is valid, or the user does without the invalid ones."""
    entries = invalid_entries(session)
    if not entries:
        return True
    title = tr("{n:entry is|entries are} invalid.", n=len(entries))
    effect = tr("The files would leave out this input, so the sizing or the price may be wrong.")
    return dialogs.confirm(parent, title, [effect, "", *map(localise, entries)], tr("Export anyway"))
