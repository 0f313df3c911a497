"""The tender tool: open the buyer's list, answer its requirements and write the bid to a folder."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from PySide6.QtCore import QTimer, Signal
from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QHBoxLayout, QStackedWidget, QVBoxLayout, QWidget

from wizard.flow.tender.answers import blocking
from wizard.flow.tender.service import Draft, OpenedList
from wizard.model.tender import Answer, RequirementField
from wizard.model.text import Text
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.tools.columns import ColumnsForm
from wizard.ui.tools.tender_answers import AnswersModel
from wizard.ui.tools.tender_checklist import Checklist
from wizard.ui.tools.tool import Tool
from wizard.ui.widgets.base import button, check, label
from wizard.ui.widgets.busy import Progress
from wizard.ui.widgets.fold import Fold
from wizard.ui.widgets.inventory.drop_hint import Invitation
from wizard.ui.widgets.inventory.read_columns import Meanings
from wizard.ui.widgets.tables.edited import EditedView, Refusals

if TYPE_CHECKING:
    from wizard.flow.tender.bundle import Bundle

_REQUIREMENT: Final = 2
_ANSWERS: Final = (5, 6)
"""The explanation and evidence columns, whose texts are as long as the requirement's."""
_FIELDS: Final[dict[RequirementField, Text]] = {
    "text": Text("Requirement"),
    "id": Text("Requirement number"),
    "class": Text("Class"),
    "weight": Text("Weight"),
    "answer": Text("Your answer"),
    "comment": Text("Your explanation"),
    "value": Text("Your value"),
    "evidence": Text("Your evidence"),
}
_QUIET_MS: Final = 900
_LISTS: Final = "*.xlsx *.csv *.txt"


class TenderTool(Tool):
    """Requirements page and checklist page for one list. The answers are stored in the project."""

    guide_page = "tender"
    progress_changed = Signal(int)

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget) -> None:
        super().__init__(session, dialogs, parent, tr("Tender"))
        self.opened: OpenedList | None = None
        self.draft: Draft | None = None
        self.bundle: Bundle | None = None
        self._reading, self._making, self._writing = self.job(), self.job(), self.job()
        self._quiet = QTimer(self, singleShot=True, interval=_QUIET_MS)
        self._quiet.timeout.connect(self._make)
        if session.requirements is not None and session.requirements.is_file():
            self.take([session.requirements])

    @property
    def waiting(self) -> bool:
        """Whether a rebuild of the documents is scheduled."""
        return self._quiet.isActive()

    # --- building ---------------------------------------------------------------------------------------------------

    def build(self) -> Steps:
        """Build the widgets; a list that was open before is reopened."""
        session = self.session
        self.add(self._head())
        self.add(self._columns())
        yield
        self.invitation = Invitation(
            tr("Drop the buyer’s list here, or open it."),
            tr("Answers are suggested from the project, with evidence, for you to correct and complete."),
        )
        self.add(self.invitation, 1)
        self.add(self._tabs())
        yield
        self.add(self._pages(), 1)
        yield
        self.add(self._progress_row())
        self.add(self._footer())
        yield
        for keys, act in ((QKeySequence.StandardKey.Undo, session.undo), (QKeySequence.StandardKey.Redo, session.redo)):
            self.on_keys(keys, act)
        session.project_changed.connect(self._on_project)
        self.progress_changed.connect(self.progress.setValue)
        yield from self._showing()
        yield
        self.ready()

    @property
    def first(self) -> QWidget:
        """The button that opens a list."""
        return self.open_button

    def _head(self) -> QHBoxLayout:
        words = QVBoxLayout()
        words.setSpacing(2)
        self.place, self.counts = label("", "heading", wrap=True), label("", "caption", wrap=True)
        self.place.setObjectName("tender-list")
        self.counts.setObjectName("tender-counts")
        words.addWidget(self.place)
        words.addWidget(self.counts)
        self.open_button = button(tr("Open buyer’s list …"), name="open-list")
        self.open_button.clicked.connect(self._on_open)
        row = QHBoxLayout()
        row.addLayout(words, 1)
        row.addWidget(self.open_button)
        return row

    def _columns(self) -> Fold:
        self.columns_fold = Fold(tr("Map columns"), name="tender-columns")
        self.form = ColumnsForm(Meanings(_FIELDS, figures=("weight",)))
        self.form.changed.connect(self._on_columns)
        self.columns_fold.body.addWidget(self.form)
        # Only the bidder can confirm that a list has no classes; every requirement is then an exclusion criterion.
        self.classless = QWidget()
        none = button(tr("None: all are exclusion criteria"), name="no-classes")
        none.clicked.connect(lambda: self.form.mean("", "class"))
        row = QHBoxLayout(self.classless)
        row.setContentsMargins(0, 0, 0, 0)
        words = tr("Which column shows whether a requirement is an exclusion criterion? Select “Class” above it.")
        row.addWidget(label(words, "label", wrap=True), 1)
        row.addWidget(none)
        self.columns_fold.body.addWidget(self.classless)
        return self.columns_fold

    def _tabs(self) -> QHBoxLayout:
        row = QHBoxLayout()
        self.tabs = []
        for number, (text, name) in enumerate(
            ((tr("Requirements"), "tab-requirements"), (tr("Checklist"), "tab-checklist"))
        ):
            made = button(text, "tab", name=name)
            made.setCheckable(True)
            made.toggled.connect(lambda _, number=number: self.show_page(number))
            row.addWidget(made)
            self.tabs.append(made)
        row.addStretch(1)
        return row

    def _pages(self) -> QStackedWidget:
        self.model = AnswersModel(self.session)
        self.view = EditedView(
            self.session, tr("Requirements and answers"), self.model, stretch=_REQUIREMENT, share=_ANSWERS, whole=False
        )
        self.view.setObjectName("requirements")
        self.view.selectionModel().currentChanged.connect(self._show_words)
        self.words = label("", "quiet", wrap=True)
        self.words.setObjectName("buyers-words")
        answers = QWidget()
        column = QVBoxLayout(answers)
        column.setContentsMargins(0, 0, 0, 0)
        for widget, stretch in ((self.view, 1), (self.words, 0), (Refusals(self.session, self.model.path), 0)):
            column.addWidget(widget, stretch)
        self.checklist = Checklist()
        self.pages = QStackedWidget()
        for page in (answers, self.checklist):
            self.pages.addWidget(page)
        return self.pages

    def _progress_row(self) -> QWidget:
        self.progress = Progress(tr("Bid progress"))
        self.progress.setObjectName("tender-progress")
        self.progress.hide()
        return self.progress

    def _footer(self) -> QHBoxLayout:
        self.status = label("", "caption", wrap=True)
        self.status.setObjectName("tender-status")
        self.draft_button = button(tr("Create draft …"), name="write-draft")
        self.draft_button.clicked.connect(partial(self.write, draft=True))
        self.write_button = button(tr("Create bid …"), "primary", name="write-bid")
        self.write_button.clicked.connect(partial(self.write, draft=False))
        self.close_button = button(tr("Close"), name="close-tender")
        self.close_button.clicked.connect(self.reject)
        row = QHBoxLayout()
        row.addWidget(self.status, 1)
        for made in (self.draft_button, self.write_button, self.close_button):
            row.addWidget(made)
        return row

    # --- the list ---------------------------------------------------------------------------------------------------

    def show_page(self, number: int) -> None:
        """Show the requirements or the checklist."""
        self.pages.setCurrentIndex(number)
        self._refresh()

    def read(self, path: Path) -> None:
        """Open a chosen or dropped requirement list."""
        desk = self.session.services.tender
        self._read(path.name, lambda: desk.open(path))

    def _on_open(self) -> None:
        path = self.dialogs.file(self, tr("Open buyer’s list"), _LISTS)
        if path is not None:
            self.read(path)

    def _on_columns(self, columns: dict[RequirementField, str]) -> None:
        if self.opened is not None:
            desk, path = self.session.services.tender, self.opened.path
            self._read(path.name, lambda: desk.open(path, columns), corrected=True)

    def _read(self, name: str, read: Any, *, corrected: bool = False) -> None:
        """Load a list and propose answers; if loading fails, the open list stays."""
        services, project = self.session.services, self.session.project
        on = services.today()

        def work() -> tuple[OpenedList, Draft | None]:
            opened = read()
            if opened.listed is None:
                return opened, None
            if corrected:
                services.tender.remember(opened)
            return opened, services.tender.draft(project, opened.listed, on)

        title = tr("{name} cannot be opened.", name=name)
        self._reading.run(tr("Reading …"), title, work, partial(self._show_list, corrected=corrected), self._refresh)

    def _show_list(self, answer: tuple[OpenedList, Draft | None], *, corrected: bool) -> None:
        self.opened, self.draft = answer
        self.bundle = None
        self.session.requirements = self.opened.path
        if not corrected:
            self.form.forget()
        self.form.show_table(self.opened.table, self.opened.columns)
        listed = self.opened.listed
        self.classless.setVisible(listed is not None and "class" not in self.opened.columns)
        if listed is None or any(one.klass == "unknown" for one in listed.requirements):
            self.columns_fold.button.setChecked(True)
        self._refresh()
        self._quiet.start()

    # --- answers ----------------------------------------------------------------------------------------------------

    def _answers(self) -> tuple[Answer, ...]:
        """Return the current answers, with the page references from the last built documents as evidence."""
        if self.opened is None or self.opened.listed is None or self.draft is None:
            return ()
        found = self.session.services.tender.again(self.session.project, self.draft)
        if self.bundle is None:
            return found
        proven = {one.requirement.row: one.evidence for one in self.bundle.answers}
        return tuple(
            one if one.evidence else replace(one, evidence=proven.get(one.requirement.row, "")) for one in found
        )

    def _on_project(self) -> None:
        if self.draft is not None:
            self._refresh()
            self._quiet.start()

    def _make(self) -> None:
        """Build the documents once typing pauses; they supply the evidence and the list of missing items."""
        opened, session = self.opened, self.session
        if opened is None or self.draft is None or self._writing.busy:
            return
        project, on = session.project, session.services.today()
        language = session.services.language(project.customer.language)

        def made(bundle: Bundle) -> None:
            self.bundle = bundle
            self._refresh()

        self._making.run(
            tr("Preparing page references and checklist …"),
            tr("The bid cannot be created."),
            lambda: session.services.tender.bundle(project, opened, on, language),
            made,
        )

    def _refresh(self) -> None:
        self.turns.run(self._showing())

    def _showing(self) -> Steps:
        """Update the list summary, the answers and the checklist, one per step."""
        answers = self._answers()
        blockers = tuple(blocking(answers))
        bundle = self.bundle if self.bundle and tuple(blocking(self.bundle.answers)) == blockers else None
        against = bundle.blockers if bundle is not None else blockers
        self._say_list(answers)
        for made in (self.draft_button, self.write_button):
            made.setEnabled(bool(answers) and not self._writing.busy)
        if against:
            self.write_button.setEnabled(False)
        self.tabs[1].setText(tr("Checklist ({n:blocker|blockers})", n=len(against)) if against else tr("Checklist"))
        for number, made in enumerate(self.tabs):
            check(made, number == self.pages.currentIndex())
        yield
        self.view.show_records(answers)
        self.view.setVisible(bool(answers))
        self._show_words()
        yield
        if self.pages.currentWidget() is self.checklist:
            yield from self.checklist.showing(bundle, blockers)

    def _say_list(self, answers: tuple[Answer, ...]) -> None:
        opened = self.opened
        self.invitation.setVisible(opened is None)
        for part in (self.columns_fold, self.pages, *self.tabs):
            part.setVisible(opened is not None)
        if opened is None:
            self.place.setText(tr("No list is open yet."))
            self.counts.setText(
                tr("Open or drop the buyer’s requirements list (workbook or CSV). It is never modified.")
            )
            return
        self.place.setText(opened.path.name)
        if opened.listed is None:
            self.counts.setText(tr("Select the requirements column and the answer column."))
            return
        more = ", ".join(other.sheet for other in opened.listed.others)
        open_ = sum(one.status is None and not one.own for one in answers)
        blocked = sum(one.blocks for one in answers)
        self.counts.setText(
            tr(
                "Sheet {sheet}. Requirements: {n}; unanswered: {open}; open exclusion criteria: {blocked}.",
                sheet=opened.listed.sheet or "1",
                n=len(answers),
                open=open_,
                blocked=blocked,
            )
            + (" " + tr("Not answered here: the requirements on {sheets}.", sheets=more) if more else "")
        )

    def _show_words(self) -> None:
        answer = self.view.current()
        self.words.setVisible(isinstance(answer, Answer))
        if isinstance(answer, Answer):
            words = " ".join(answer.requirement.full_text.split())[:1000]
            if answer.status is None and answer.hint is not None:
                words += "\n" + tr("The design provides: {hint}", hint=answer.hint)
            self.words.setText(words)

    # --- writing ----------------------------------------------------------------------------------------------------

    def write(self, *, draft: bool) -> None:
        """Write the bid, or a draft of it, into a folder."""
        opened, session = self.opened, self.session
        folder = self.dialogs.folder(self, tr("Bid folder")) if opened is not None else None
        if opened is None or folder is None:
            return
        self._quiet.stop()
        self._making.cancel()
        project, on = session.project, session.services.today()
        language = session.services.language(project.customer.language)
        progress = self.progress_changed.emit

        def work() -> tuple[Bundle, tuple[Path, ...]]:
            bundle = session.services.tender.bundle(project, opened, on, language, progress)
            progress(95)
            return bundle, session.services.tender.write(bundle, folder, language, draft=draft)

        self.progress.setValue(0)
        self.progress.show()
        title = tr("The bid cannot be saved.")
        self._writing.run(tr("Writing …"), title, work, self._written, self._not_written)
        self._refresh()

    def cancel(self) -> None:
        """Cancel running jobs; no further file is started."""
        super().cancel()
        if self.made:
            self.progress.hide()
            self.status.setText(tr("Cancelled."))
            self._refresh()

    def _not_written(self) -> None:
        self.progress.hide()
        self._refresh()

    def _written(self, answer: tuple[Bundle, tuple[Path, ...]]) -> None:
        bundle, paths = answer
        self.session.keep_offer_number(bundle.offer.number)
        self.bundle = bundle
        self.progress.hide()
        self._refresh()
        names = ", ".join(path.name for path in paths)
        self.status.setText(tr("Saved in {folder}: {names}", folder=str(paths[-1].parent), names=names))
