"""Modal dialogs: file and folder pickers, confirmations and error messages."""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum, auto
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QColor, QDesktopServices
from PySide6.QtWidgets import QColorDialog, QFileDialog, QInputDialog, QLineEdit, QMessageBox, QWidget

from wizard.persistence.log import write_log
from wizard.ui.help.bug_report import ReportDialog, report_text
from wizard.ui.offering.send_dialog import SendDialog, Sending
from wizard.ui.text.i18n import shown, tr
from wizard.ui.theme import dress

if TYPE_CHECKING:
    from wizard.flow.export.conflicts import OtherVersion

PROJECT_SUFFIX = ".rackwright"
"""File extension registered by the installers; older projects end in ``.json``."""
PDF_SUFFIX = ".pdf"


class Unsaved(Enum):
    """The user's choice about unsaved changes."""

    SAVE = auto()
    DISCARD = auto()
    CANCEL = auto()


class Counts(Enum):
    """The user's choice of which version to keep in a save conflict."""

    BOTH = auto()
    THEIRS = auto()
    MINE = auto()
    NEITHER = auto()


class Dialogs:
    """The application's modal dialogs. Tests override those that need a native dialog."""

    def open_project(self, parent: QWidget) -> Path | None:
        """Ask for a project file."""
        kinds = f"{tr('Projects')} (*{PROJECT_SUFFIX} *.json *.pdf);;{tr('All files')} (*)"
        name, _ = QFileDialog.getOpenFileName(parent, tr("Open project"), "", kinds)
        return Path(name) if name else None

    def save_project(self, parent: QWidget, proposal: str) -> Path | None:
        """Ask where to save a project."""
        kinds = f"{tr('Projects')} (*{PROJECT_SUFFIX} *.json)"
        # No overwrite prompt: an existing file is compared before it is replaced, which asks its own question.
        name, _ = QFileDialog.getSaveFileName(
            parent,
            tr("Save project"),
            proposal + PROJECT_SUFFIX,
            kinds,
            options=QFileDialog.Option.DontConfirmOverwrite,
        )
        return Path(name) if name else None

    def inventories(self, parent: QWidget) -> list[Path]:
        """Ask for the files of an inventory."""
        from wizard.flow.inventory.importing import inventory_endings

        endings = " ".join(f"*.{ending}" for ending in inventory_endings())
        kinds = f"{tr('Inventories')} ({endings});;{tr('All files')} (*)"
        names, _ = QFileDialog.getOpenFileNames(parent, tr("Import inventory"), "", kinds)
        return [Path(name) for name in names]

    def folder(self, parent: QWidget, title: str) -> Path | None:
        """Ask for a folder."""
        name = QFileDialog.getExistingDirectory(parent, title)
        return Path(name) if name else None

    def price_list(self, parent: QWidget) -> Path | None:
        """Ask for a supplier's price list."""
        kinds = f"{tr('Price lists')} (*.xlsx *.csv *.txt);;{tr('All files')} (*)"
        name, _ = QFileDialog.getOpenFileName(parent, tr("Choose a price list"), "", kinds)
        return Path(name) if name else None

    def catalogue(self, parent: QWidget) -> Path | None:
        """Ask for a catalogue."""
        name, _ = QFileDialog.getOpenFileName(parent, tr("Open catalogue"), "", f"{tr('Catalogues')} (*.json)")
        return Path(name) if name else None

    def save_catalogue(self, parent: QWidget, proposal: str) -> Path | None:
        """Ask where to save a catalogue."""
        kinds = f"{tr('Catalogues')} (*.json)"
        name, _ = QFileDialog.getSaveFileName(parent, tr("Save catalogue"), proposal, kinds)
        return Path(name) if name else None

    def file(self, parent: QWidget, title: str, endings: str) -> Path | None:
        """Ask for a file matching ``patterns``, such as ``*.p12``."""
        name, _ = QFileDialog.getOpenFileName(parent, title, "", f"{endings} ({endings});;{tr('All files')} (*)")
        return Path(name) if name else None

    def passphrase(self, parent: QWidget, name: str) -> str | None:
        """Ask for a certificate's passphrase, which is never stored."""
        box = QInputDialog(parent)
        dress(box)
        box.setWindowTitle(tr("Signature"))
        box.setLabelText(tr("Passphrase for {name}. It is not stored, so you will be asked each time.", name=name))
        box.setTextEchoMode(QLineEdit.EchoMode.Password)
        return box.textValue() if box.exec() else None

    def figure(self, parent: QWidget, lines: Sequence[str]) -> str | None:
        """Ask for a figure that an inventory does not state."""
        box = QInputDialog(parent)
        dress(box)
        box.setWindowTitle(tr("Import inventory"))
        box.setLabelText("\n".join(lines))
        return box.textValue() if box.exec() else None

    def confirm(self, parent: QWidget, title: str, lines: Sequence[str], action: str) -> bool:
        """Ask for confirmation of an irreversible action."""
        box = _box(parent)
        box.setIcon(QMessageBox.Icon.Question)
        box.setWindowTitle(title)
        box.setText(title)
        box.setInformativeText("\n".join(lines[:20]))
        yes = box.addButton(action, QMessageBox.ButtonRole.AcceptRole)
        no = box.addButton(tr("Cancel"), QMessageBox.ButtonRole.RejectRole)
        box.setDefaultButton(no)
        box.setEscapeButton(no)
        box.exec()
        return box.clickedButton() is yes

    def send(self, parent: QWidget, sending: Sending) -> Path | None:
        """Confirm freezing an offer; return the folder for its files, or None if cancelled."""
        title = tr("Output folder")
        box = SendDialog(sending, lambda above: self.folder(above, title), parent)
        return box.folder if box.exec() else None

    def colour(self, parent: QWidget, colour: str) -> str | None:
        """Ask for a colour; return it as hex, such as ``#0B6B63``."""
        chosen = QColorDialog.getColor(QColor(colour), parent, tr("Choose a colour"))
        return chosen.name().upper() if chosen.isValid() else None

    def unsaved(self, parent: QWidget, unreadable: Sequence[str] = (), words: str = "") -> Unsaved:
        """Ask how to handle unsaved changes; ``invalid_inputs`` are entries that cannot be saved."""
        box = _box(parent)
        box.setIcon(QMessageBox.Icon.Question)
        box.setWindowTitle(tr("Unsaved changes"))
        box.setText(words or tr("The project has unsaved changes."))
        if unreadable:
            lost = tr("These entries are not valid yet and cannot be saved. Choose “Cancel” to correct them:")
            box.setInformativeText("\n".join([lost, *unreadable[:5]]))
        save = box.addButton(tr("Save"), QMessageBox.ButtonRole.AcceptRole)
        discard = box.addButton(tr("Discard"), QMessageBox.ButtonRole.DestructiveRole)
        cancel = box.addButton(tr("Cancel"), QMessageBox.ButtonRole.RejectRole)
        box.setDefaultButton(save)
        box.setEscapeButton(cancel)
        box.exec()
        if box.clickedButton() is save:
            return Unsaved.SAVE
        return Unsaved.DISCARD if box.clickedButton() is discard else Unsaved.CANCEL

    def versions(self, parent: QWidget, other: OtherVersion, *, known: bool) -> Counts:
        """Ask which version to keep; ``is_open_file`` means it was opened here and then changed externally."""
        box = _box(parent)
        box.setIcon(QMessageBox.Icon.Question)
        name = other.path.name
        title = tr("{name} already exists.", name=name)
        if known:
            title = tr("{name} has been saved elsewhere since you opened it.", name=name)
        box.setWindowTitle(title)
        box.setText(title)
        lines = [shown(fact) for fact in other.facts]
        box.setInformativeText("\n".join([*lines, "", tr("Both versions are kept as files, whichever you choose.")]))
        choices = {box.addButton(tr("Keep both"), QMessageBox.ButtonRole.AcceptRole): Counts.BOTH}
        if other.project is not None:
            choices[box.addButton(tr("Use the other version"), QMessageBox.ButtonRole.AcceptRole)] = Counts.THEIRS
        choices[box.addButton(tr("Save mine"), QMessageBox.ButtonRole.AcceptRole)] = Counts.MINE
        cancel = box.addButton(tr("Cancel"), QMessageBox.ButtonRole.RejectRole)
        box.setDefaultButton(next(iter(choices)))
        box.setEscapeButton(cancel)
        box.exec()
        return next((choice for made, choice in choices.items() if made is box.clickedButton()), Counts.NEITHER)

    def about(self, parent: QWidget, lines: Sequence[str]) -> None:
        """Show the About box, with selectable text."""
        box = _box(parent)
        box.setWindowTitle(tr("About Rackwright"))
        box.setText("Rackwright")
        box.setInformativeText("\n".join(lines))
        box.setTextInteractionFlags(Qt.TextInteractionFlag.TextBrowserInteraction)
        box.exec()

    def faults(self, parent: QWidget, title: str, lines: tuple[str, ...]) -> None:
        """Show why an input was rejected, one line per error."""
        box = _box(parent)
        box.setIcon(QMessageBox.Icon.Warning)
        box.setWindowTitle(title)
        box.setText(title)
        box.setInformativeText("\n".join([tr("Nothing was changed."), *lines[:20]]))
        if len(lines) > 20:
            box.setDetailedText("\n".join(lines))
        box.exec()

    def report(self, parent: QWidget, details: str) -> None:
        """Log a bug and show its report."""
        write_log(report_text(details))
        ReportDialog(details, parent).exec()

    def show_file(self, path: Path) -> None:
        """Open a file in the system's default application."""
        QDesktopServices.openUrl(QUrl.fromLocalFile(str(path)))

    def show_folder(self, path: Path) -> None:
        """Open a folder in the file manager."""
        QDesktopServices.openUrl(QUrl.fromLocalFile(str(path)))


def _box(parent: QWidget) -> QMessageBox:
    box = QMessageBox(parent)
    dress(box)
    box.setTextFormat(Qt.TextFormat.PlainText)
    return box
