"""The hand-over tool: names and addresses, the installers' folder, and the as-built comparison."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QHBoxLayout, QStackedWidget, QVBoxLayout, QWidget

from wizard.documents.files import handover_folder_name
from wizard.flow.handover.as_built import write_protocol
from wizard.flow.handover.plan import plan_of, write_handover
from wizard.flow.handover.sold import Sold, sold
from wizard.model.faults import InputFault
from wizard.model.handover import Plan
from wizard.model.names import listed
from wizard.model.project import Project
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.services import fault_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.tools.as_built import AsBuilt
from wizard.ui.tools.handover_entries import REMARK, VALUE, EntriesModel
from wizard.ui.tools.tool import Tool
from wizard.ui.widgets.base import button, check, label
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.tables.edited import EditedView, Refusals

_MOST_FAULTS = 3


class HandoverTool(Tool):
    """Two pages about the sold design. Edited names and addresses are stored in the project."""

    guide_page = "handover"

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget) -> None:
        super().__init__(session, dialogs, parent, tr("Hand-over"))
        self._planning, self._writing = self.job(), self.job()
        self._sold: Sold | None = None
        self._sold_of: Project | None = None

    def build(self) -> Steps:
        """Build both pages and start planning the hand-over."""
        session = self.session
        self.basis = label("", "heading", wrap=True)
        self.add(self.basis)
        self.add(self._tabs())
        self.pages = QStackedWidget()
        self.pages.addWidget(self._names())
        yield
        self.built = AsBuilt(self)
        self.pages.addWidget(self.built)
        yield
        self.add(self.pages, 1)
        self.add(self._footer())
        yield
        self.on_keys(QKeySequence.StandardKey.Undo, session.undo)
        self.on_keys(QKeySequence.StandardKey.Redo, session.redo)
        session.project_changed.connect(self._plan)
        for signal in (session.state_changed, self.built.changed, self._writing.busy_changed):
            signal.connect(self._refresh)
        self._plan()

    @property
    def first(self) -> QWidget:
        """The table, starting with the address range from which all other addresses are proposed."""
        return self.close_button if self.model.plan is None else self.view

    def _tabs(self) -> QHBoxLayout:
        row = QHBoxLayout()
        self.tabs = [
            button(tr("Names and addresses"), "tab", name="tab-names"),
            button(tr("As-built versus as-sold"), "tab", name="tab-built"),
        ]
        for number, made in enumerate(self.tabs):
            made.setCheckable(True)
            made.toggled.connect(lambda _, number=number: self.show_page(number))
            row.addWidget(made)
        row.addStretch(1)
        return row

    def _names(self) -> QWidget:
        self.model = EntriesModel(self.session)
        self.view = EditedView(
            self.session, tr("Names and addresses"), self.model, stretch=VALUE, share=(REMARK,), whole=False
        )
        self.hint, self.faults = label("", "quiet", wrap=True), Notice()
        page = QWidget()
        column = QVBoxLayout(page)
        column.setContentsMargins(0, 0, 0, 0)
        for part in (self.hint, self.view, self.faults, Refusals(self.session, self.model.path)):
            column.addWidget(part, int(part is self.view))
        column.addStretch()
        return page

    def _footer(self) -> QHBoxLayout:
        self.status = label("", "caption", wrap=True)
        self.write_button = button(tr("Create handover folder …"), "primary", name="write-handover")
        self.protocol_button = button(tr("Create acceptance report …"), "primary", name="write-protocol")
        self.close_button = button(tr("Close"), name="close-handover")
        row = QHBoxLayout()
        row.addWidget(self.status, 1)
        for made, act in (
            (self.write_button, self._write_folder),
            (self.protocol_button, self._write_protocol),
            (self.close_button, self.reject),
        ):
            made.clicked.connect(act)
            row.addWidget(made)
        return row

    def show_page(self, number: int) -> None:
        """Show the names or the comparison."""
        self.pages.setCurrentIndex(number)
        self._refresh()

    def take(self, paths: list[Path]) -> None:
        """Add all dropped files to the as-built comparison."""
        if self.made and paths:
            self.show_page(1)
            self.built.take(paths)
        else:
            super().take(paths)

    # --- the plan ---------------------------------------------------------------------------------------------------

    def _plan(self) -> None:
        project, services = self.session.project, self.session.services
        # Undo can also change answers outside the hand-over, which invalidates the cached sold design.
        rest = project.model_copy(update={"handover": {}})
        known = self._sold if rest == self._sold_of else None

        def work() -> tuple[Sold | None, Plan | InputFault]:
            what = known
            try:
                what = what or sold(rest, services.sizer(), services.today())
                return what, plan_of(what.offer, project.handover, services.sizer())
            except InputFault as fault:
                return what, fault

        self.status.clear()
        self._planning.run("", tr("There is nothing to hand over."), work, partial(self._planned, rest), self.reject)

    def _planned(self, rest: Project, answer: tuple[Sold | None, Plan | InputFault]) -> None:
        what, plan = answer
        if what is not self._sold:
            sites = what.offer.design.per_site if what and what.offer.extension is None else ()
            self.built.begin([one.site for one in sites])
        self._sold, self._sold_of = what, rest
        self.basis.setText(tr("Basis: {basis}", basis=what.basis) if what else tr("There is nothing to hand over."))
        self.model.plan = plan if isinstance(plan, Plan) else None
        self.view.setVisible(isinstance(plan, Plan))
        if isinstance(plan, Plan):
            self._show_plan(plan)
        else:
            self.faults.hide()
            self.hint.setText("\n".join(fault_lines(plan, i18n.current())))
        self._refresh()
        if not self.made:
            self.ready()

    def _show_plan(self, plan: Plan) -> None:
        self.view.show_records(plan.entries)
        hint = tr(
            "All values are suggested from the first two rows. Overwrite any value; clear a cell to restore the "
            "suggestion."
        )
        if plan.unused:
            hint += " " + tr("Kept, but not part of this design: {n:change|changes}.", n=len(plan.unused))
        self.hint.setText(hint)
        lines = [f"{shown(one.group)}, {shown(one.label)}: {shown(one.fault)}" for one in plan.entries if one.fault]
        if len(lines) > _MOST_FAULTS:
            lines[_MOST_FAULTS:] = [tr("and {n} more", n=len(lines) - _MOST_FAULTS)]
        self.faults.tell("blocker", tr("Fix this before creating the folder"), "\n".join(lines))
        self.faults.setVisible(bool(lines))

    def _refresh(self) -> None:
        plan, page = self.model.plan, self.pages.currentIndex()
        refused = any(key.startswith(f"{self.model.path}.") for key in self.session.drafts)
        can = plan is not None and not plan.faults and not refused, self.built.protocol is not None
        for number, made in enumerate((self.write_button, self.protocol_button)):
            check(self.tabs[number], number == page)
            made.setVisible(number == page)
            made.setEnabled(can[number] and not self._writing.busy)

    # --- writing ----------------------------------------------------------------------------------------------------

    def _write_folder(self) -> None:
        folder = self.dialogs.folder(self, tr("Handover folder"))
        if folder is None or self._sold is None:
            return
        offer, project, services = self._sold.offer, self.session.project, self.session.services
        language = services.language(project.customer.language)
        folder /= handover_folder_name(offer, language)

        def work() -> tuple[Path, ...]:
            # Plan again: the displayed plan may not include the latest edit.
            plan = plan_of(offer, project.handover, services.sizer())
            return services.run(partial(write_handover, plan, folder, language))

        self._write(folder, work)
        self.session.keep_offer_number(offer.number)

    def _write_protocol(self) -> None:
        folder = self.dialogs.folder(self, tr("Acceptance report folder"))
        if folder is None or self.built.protocol is None:
            return
        services = self.session.services
        language = services.language(self.session.project.customer.language)
        work = partial(write_protocol, self.built.protocol, folder, language)
        self._write(folder, lambda: (services.run(work),))

    def _write(self, folder: Path, work: Callable[[], tuple[Path, ...]]) -> None:
        def written(paths: tuple[Path, ...]) -> None:
            names = listed([path.name for path in paths])
            self.status.setText(tr("Saved in {folder}: {names}", folder=str(folder), names=names))

        self.status.clear()
        self._writing.run(tr("Writing …"), tr("The files cannot be saved."), work, written)
