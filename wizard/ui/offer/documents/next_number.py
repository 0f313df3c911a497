"""The running number that a draft will probably get. It is read in the background, since it may be on a share."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from PySide6.QtCore import QObject, Signal

from wizard.model.sales.offer import Offer
from wizard.offer.offer_number import number_stem
from wizard.persistence.home import PROJECT_FOLDER_SETTING
from wizard.persistence.offer_numbers import find_register, next_number
from wizard.ui.runtime.worker import ShareReader, WorkResult
from wizard.ui.state.session import Session


class NextNumber(QObject):
    """Reads again for another project, folder, prefix or year."""

    changed = Signal()

    def __init__(self, session: Session, parent: QObject) -> None:
        super().__init__(parent)
        self._session = session
        self._asked: tuple[Path | None, str] | None = None
        self._number = ""
        self._reader = ShareReader((OSError,), self)
        self._reader.result_ready.connect(self._on_read)
        session.replaced.connect(self._forget)
        session.offer_files.folder_chosen.connect(self._on_folder_chosen)

    def of(self, offer: Offer) -> str:
        """Return the number as far as it is known; empty if the offer will keep the one that it has."""
        session = self._session
        if session.project.offer.number or session.project.revisions:
            return ""
        asked = (session.path, number_stem(offer.particulars, offer.date))
        if asked != self._asked:
            self._asked = asked
            self._number = ""
            offers_folder = session.services.preferences.get(PROJECT_FOLDER_SETTING)
            if session.path is not None:
                self._reader.submit(partial(_read_number, session.path.parent, asked[1]))
            elif offers_folder:
                self._reader.submit(partial(_read_number, Path(offers_folder), asked[1]))
        return self._number

    def _forget(self) -> None:
        self._reader.cancel()
        self._asked = None

    def _on_folder_chosen(self) -> None:
        self._forget()
        self.changed.emit()

    def _on_read(self, result: WorkResult) -> None:
        self._number = result.value or ""
        self.changed.emit()


def _read_number(folder: Path, stem: str) -> str:
    register = find_register(folder)
    return "" if register is None else next_number(register, stem)
