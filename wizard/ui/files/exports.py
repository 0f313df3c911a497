"""Export an offer as files, or send it, which freezes it as a revision."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from itertools import count
from pathlib import Path
from typing import TYPE_CHECKING, Final, Literal, TypeVar

from PySide6.QtCore import QObject, QTemporaryDir, Signal
from PySide6.QtWidgets import QWidget

from wizard.documents.files import file_name, plain_name
from wizard.flow.ordering import REPORT, Order
from wizard.flow.project.answers import changed
from wizard.flow.results.outcome import offered
from wizard.model.text import Text
from wizard.persistence.projects import project_version
from wizard.persistence.pseudonyms import write_key
from wizard.persistence.versions import set_aside
from wizard.ui.files.dialogs import PROJECT_SUFFIX, Dialogs
from wizard.ui.offering.send_dialog import Sending
from wizard.ui.runtime.worker import answer_to
from wizard.ui.state import step_status
from wizard.ui.state.services import fault_lines
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr

if TYPE_CHECKING:
    from wizard.model.offer import Offer, View
    from wizard.model.project import Project, Revision
    from wizard.ui.files.commands import Files
    from wizard.ui.state.session import Session

T = TypeVar("T")
Written = tuple[Path, ...]
Progress = Callable[[int], None]
_STEM: Final = 60
"""Maximum length of a generated project file name."""
Picked = Literal["certificate", "template", "columns"]
_KINDS: Final[dict[Picked, tuple[Text, str]]] = {
    "certificate": (Text("Certificate with private key (PKCS#12)"), "*.p12 *.pfx"),
    "template": (Text("Your Excel template"), "*.xlsx"),
    "columns": (Text("CSV for your ERP system"), "*.csv"),
}


class Exports(QObject):
    """Writes the documents selected in the session. Existing files stay until all new ones are complete."""

    exported = Signal(object)
    """Carries the written files, or None once they no longer match the project."""
    progress_changed = Signal(int)
    copy_saved = Signal(str)
    """Carries the instructions for a pseudonymised copy and its key file."""
    answers_saved = Signal(object)
    """Carries the path of the answers file for the partner, if it is not the project file."""

    def __init__(self, session: Session, dialogs: Dialogs, files: Files, window: QWidget) -> None:
        super().__init__(window)
        self._session, self._dialogs, self._files, self._window = session, dialogs, files, window
        self.written: Written | None = None
        self._printed: QTemporaryDir | None = None
        self._folder: Path | None = None
        """Folder of the most recent export."""
        files.began.connect(self._forget)
        session.project_changed.connect(self._on_changed)
        session.replaced.connect(self._on_replaced)

    def export(self) -> None:
        """Ask for a folder and write the offer there, or the self-assessment report in plain mode."""
        plain = self._session.plain
        title = tr("Report folder") if plain else tr("Output folder")
        if not self._can_offer() or (folder := self._dialogs.folder(self._window, title)) is None:
            return
        if plain:
            self._begin(folder, "customer", self._done, REPORT)
        else:
            self._begin(folder, self._session.view, self._done)

    def print_offer(self) -> None:
        """Write the selected PDF and open it in the system viewer for printing."""
        if not self._can_offer():
            return
        session, plain = self._session, self._session.plain
        order = replace(REPORT if plain else session.order, certificate=None)
        code = session.project.customer.language
        language = i18n.current() if plain else session.services.language(code)
        if self._printed is None:
            self._printed = QTemporaryDir()  # private to the user; deleted with the window
        folder = Path(self._printed.path())

        def write(offer: Offer, _: Progress) -> Path:
            path = folder / file_name(offer, "pdf", order.edition or "short", language)
            path.write_bytes(session.services.write_pdf(offer, language, order))
            return path

        self._write("customer" if plain else session.view, order, write, self._dialogs.show_file)

    def send(self) -> None:
        """Freeze the offer as a revision: confirm once, then write its files and the project."""
        from wizard.flow.export.revisions import send

        session = self._session
        if not self._can_offer() or session.busy or not self._files.settle():
            return
        if blocking := step_status.blocking(session):
            lines = tuple(shown(text) for text in blocking)
            self._dialogs.faults(self._window, tr("The offer cannot be sent yet."), lines)
            return
        try:
            offer = self._offer(session.project, "customer")
            language = session.services.language(session.project.customer.language)
            frozen = send(session.project, offer, language)
        except session.services.faults as fault:
            self._dialogs.faults(self._window, tr("The offer cannot be sent yet."), fault_lines(fault, i18n.current()))
            return
        folder = self._dialogs.send(self._window, self._question(offer, frozen))
        order = None if folder is None else self._with_passphrase()
        if folder is None or order is None:
            return
        path, base, send_order = self._project_file(folder), session.project, session.services.send_order
        known = session.version if path == session.path else ""

        def write(made: Offer, progress: Progress) -> tuple[Project, Written]:
            return send_order(frozen, made, path, folder, language, order, progress, known)

        self._write("customer", order, write, lambda sent: self._sent(path, base, *sent))

    def write_again(self, revision: Revision) -> None:
        """Write the files of a sent revision again, exactly as they were sent."""
        path, again = self._session.path, self._session.services.write_again
        title = tr("Output folder for revision {label}", label=revision.label)
        if path is not None and (folder := self._dialogs.folder(self._window, title)) is not None:
            title = tr("The files of revision {label} are not available.", label=revision.label)
            self._files.ask(title, tr("Writing …"), lambda: again(path, revision, folder), self._done, reading=False)

    def _question(self, offer: Offer, frozen: Project) -> Sending:
        """Return the content of the confirmation shown before an offer is frozen."""
        from wizard.flow.offer.remarks import by_reason

        sent, order = frozen.revisions[-1], self._session.order
        title = tr("Freeze revision {label} of offer {number}?", label=sent.label, number=sent.number)
        money = f"{i18n.current().money(sent.total_net)} {sent.currency}"
        lines = [
            tr(
                "{money} net over {years:year|years}, valid until {day}.",
                money=money,
                years=sent.years,
                day=i18n.day(sent.valid_until),
            ),
            *(shown(text) for text in by_reason(offer.remarks)),
        ]
        number = len(order.kinds) + (order.template is not None)

        def happens(folder: Path) -> list[str]:
            return [
                tr("{n:file|files} will be written to {folder}.", n=number, folder=str(folder)),
                tr(
                    "The project will be saved as {path}, with copies of the files next to it.",
                    path=str(self._project_file(folder)),
                ),
                tr("The offer’s content, number and date are then final. This cannot be undone."),
                tr("Nothing is emailed: you send the files to the customer yourself."),
                *([tr("You will be asked for the signing passphrase first.")] if order.certificate else []),
            ]

        path = self._session.path
        return Sending(title, lines, self._folder or (None if path is None else path.parent), happens)

    def _project_file(self, folder: Path) -> Path:
        """Return the project's path, or an unused one in ``folder`` if the project has none."""
        if self._session.path is not None:
            return self._session.path
        project = self._session.project
        stem = plain_name(f"{project.customer.name} {project.title}", _STEM) or tr("project")
        names = (f"{stem}{number or ''}{PROJECT_SUFFIX}" for number in count())
        return next(folder / name for name in names if not (folder / name).exists())

    def save_answers(self) -> None:
        """Save the answers for the partner; if the project has offer data, to a separate file without prices."""
        from wizard.flow.offer.customer_view import answers_alone

        session = self._session
        answers = answers_alone(session.project)
        if answers == session.project:
            self._files.save()
            return
        path = self._save_copy(tr("answers"), lambda path: session.services.write_project(answers, path, None))
        if path is not None:
            self.answers_saved.emit(path)

    def save_without_names(self) -> None:
        """Save a pseudonymised copy and, next to it, a key file that stays with the customer."""
        from wizard.flow.project.pseudonyms import pseudonymous

        copy, key = pseudonymous(self._session.project)

        def write(path: Path) -> None:
            self._session.services.write_project(copy, path, None)
            set_aside(_key_of(path))  # keep the key of an earlier copy
            write_key(key, _key_of(path))

        path = self._save_copy(tr("without names"), write)
        if path is not None:
            names = {"copy": path.name, "key": _key_of(path).name}
            self.copy_saved.emit(tr("Share {copy} and keep {key}: it maps the pseudonyms to the real names.", **names))

    def _save_copy(self, name: str, write: Callable[[Path], object]) -> Path | None:
        """Ask for a path other than the project's and write there; return None if nothing was written."""
        session = self._session
        path = self._dialogs.save_project(self._window, plain_name(name, _STEM))
        if path is None:
            return None
        path = path if path.suffix else path.with_name(path.name + PROJECT_SUFFIX)
        title = tr("{name} cannot be saved.", name=path.name)
        if session.path is not None and path.absolute() == session.path.absolute():
            self._dialogs.faults(self._window, title, (tr("It contains your project: choose another file."),))
            return None
        lines = [tr("The existing file will be kept next to it.")]
        if path.exists() and not self._dialogs.confirm(
            self._window, tr("{name} already exists.", name=path.name), lines, tr("Replace")
        ):
            return None

        def write_anew() -> None:
            set_aside(path)
            write(path)

        saved = answer_to(write_anew, session.services.faults)
        if saved.report is not None:
            self._dialogs.report(self._window, saved.report)
        elif saved.fault is not None:
            self._dialogs.faults(self._window, title, fault_lines(saved.fault, i18n.current(), title))
        else:
            return path
        return None

    def cancel(self) -> None:
        """Cancel the export before the next page, sheet or sizing."""
        self._files.stop_writing()

    def pick(self, what: Picked) -> None:
        """Ask for the certificate, template or column file that the export needs."""
        title, endings = _KINDS[what]
        path = self._dialogs.file(self._window, shown(title), endings)
        if path is not None:
            self._session.set_order(**{what: str(path) if what == "columns" else path})

    def show_folder(self, folder: Path) -> None:
        """Open a folder in the file manager."""
        self._dialogs.show_folder(folder)

    # --- writing ----------------------------------------------------------------------------------------------------

    def _can_offer(self) -> bool:
        session = self._session
        if offered(session.assessment) is None:
            if session.plain:
                title = tr("No report yet: a recommendation is needed first.")
                self._dialogs.faults(self._window, title, ())
                return False
            reason = session.why_not() or tr("No topology meets every requirement.")
            self._dialogs.faults(self._window, tr("An offer cannot be created yet."), (reason,))
            return False
        return True

    def _offer(self, project: Project, view: View) -> Offer:
        services = self._session.services
        assessment = self._session.assessment
        if assessment is None or self._session.assessed_project is not project:
            assessment = services.size(project, services.today())
        return services.make_offer(project, assessment, on=services.today(), view=view)

    def _begin(self, folder: Path, view: View, then: Callable[[Written], None], fixed: Order | None = None) -> None:
        order = self._with_passphrase() if fixed is None else fixed
        if order is None:
            return
        services, project = self._session.services, self._session.project
        # A report is in the user's language, an offer in the customer's.
        language = i18n.current() if fixed is REPORT else services.language(project.customer.language)

        def write(offer: Offer, progress: Progress) -> Written:
            return services.write_order(offer, folder, language, order, progress)

        self._write(view, order, write, then)

    def _write(
        self, view: View, order: Order, write: Callable[[Offer, Progress], T], then: Callable[[T], None]
    ) -> None:
        """Build the complete offer and pass it to ``write``, on the worker thread."""
        session = self._session
        services, project, today = session.services, session.project, session.services.today()
        known = session.assessment if session.assessed_project is project else None
        last = [-1]

        def progress(percent: int) -> None:
            if percent != last[0]:
                last[0] = percent
                self.progress_changed.emit(percent)

        def work() -> tuple[str, T]:
            assessment = known or services.size(project, today)
            if not order.explore:
                assessment = replace(assessment, exploration=None)
            elif assessment.exploration is None:
                assessment = services.explore(project, assessment)
            offer = services.make_offer(project, assessment, on=today, view=view)
            return offer.number, write(services.complete(offer, project), progress)

        def finish(result: tuple[str, T]) -> None:
            number, written = result
            # A self-assessment has no number: several partners may quote from the same file.
            if order.edition != "self-assessment":
                session.keep_offer_number(number)
            then(written)

        self._files.ask(tr("The files cannot be written."), tr("Writing …"), work, finish, reading=False)

    def _with_passphrase(self) -> Order | None:
        order = self._session.order
        if order.certificate is None or "pdf" not in order.kinds:
            return replace(order, certificate=None)
        phrase = self._dialogs.passphrase(self._window, order.certificate.name)
        return None if phrase is None else replace(order, passphrase=phrase)

    def _done(self, paths: Written) -> None:
        self._folder = paths[0].parent
        self.written = paths
        self.exported.emit(paths)

    def _sent(self, path: Path, base: Project, frozen: Project, paths: Written) -> None:
        from wizard.flow.offer.offer_number import with_number

        session, now = self._session, self._session.project
        session.freeze(frozen)
        session.mark_saved(path, project_version(frozen))
        session.services.recent.remember(path)
        if now != with_number(base, frozen.revisions[-1].number):
            # The project was edited while the files were written: those edits belong to the next revision.
            number = changed(now.offer, number=frozen.offer.number)
            later = now.model_copy(update={"offer": number, "revisions": frozen.revisions})
            session.change(later, Text("Changes made while the files were being written"))
        self._done(paths)

    def _on_replaced(self) -> None:
        # Do not propose the previous customer's folder for the next offer.
        self._folder = None

    def _on_changed(self) -> None:
        # Stop offering files that no longer match the project on screen.
        if self.written is not None:
            self._forget()

    def _forget(self) -> None:
        self.written = None
        self.exported.emit(None)


def _key_of(path: Path) -> Path:
    """Return the path of the key file for a pseudonymised copy."""
    return path.with_name(f"{path.stem}-{tr('names')}.json")
