"""The handover tool: names and addresses, migration waves, the installers' folder, and the as-built comparison."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QHBoxLayout, QStackedWidget, QVBoxLayout, QWidget

from wizard.documents.files import handover_folder_name
from wizard.handover.as_built import comparable_sites, write_acceptance_report
from wizard.handover.sold_design import SoldOffer, find_sold_offer
from wizard.handover.writing import write_handover
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.delivery.vm_changes import WorkloadChanges
from wizard.model.inputs.project import Project
from wizard.model.labels.names import abbreviate_names
from wizard.model.values.faults import InputFault
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.handover.as_built import AsBuiltPage
from wizard.ui.handover.entries import REMARK_COLUMN, VALUE_COLUMN, HandoverEntriesModel
from wizard.ui.handover.waves import WavesPage
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.amendments import store_offer_number
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.tools.tool import ToolDialog
from wizard.ui.widgets.base import create_button, create_label, set_checked_silently
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.scroll import ScrollPage
from wizard.ui.widgets.tables.editable_records import EditableRecordsView, RejectedInputNotice

NAMES_PAGE, WAVES_PAGE, AS_BUILT_PAGE, CHANGES_PAGE = range(4)
_MAX_ERRORS_SHOWN = 3


class HandoverTool(ToolDialog):
    """The pages about the sold design. Edited names, addresses and waves are stored in the project."""

    guide_page = "handover"

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget) -> None:
        super().__init__(session, dialogs, parent, tr("Handover"))
        self._plan_job = self.create_job()
        self._write_job = self.create_job()
        self._sold: SoldOffer | None = None
        self._sold_project: Project | None = None

    def build(self) -> WorkSteps:
        """Build the pages and start planning the handover."""
        session = self.session
        self.basis = create_label("", "heading", wrap=True)
        self.add_section(self.basis)
        self.sizes_notice = Notice()
        self.sizes_notice.hide()
        self.add_section(self.sizes_notice)
        self.changes_notice = Notice()
        self.add_section(self.changes_notice)
        self.add_section(self._build_tabs())
        self.pages = QStackedWidget()
        self.pages.addWidget(self._build_names_page())
        yield
        self.waves = WavesPage(session)
        self.pages.addWidget(self.waves)
        yield
        self.as_built = AsBuiltPage(self)
        self.pages.addWidget(self.as_built)
        self.pages.addWidget(self._build_changes_page())
        yield
        self.add_section(self.pages, 1)
        self.add_section(self._build_footer())
        yield
        self.add_shortcut(QKeySequence.StandardKey.Undo, session.undo)
        self.add_shortcut(QKeySequence.StandardKey.Redo, session.redo)
        session.project_changed.connect(self._start_planning)
        for signal in (session.state_changed, self.as_built.changed, self._write_job.busy_changed):
            signal.connect(self._refresh)
        self._start_planning()

    @property
    def initial_focus(self) -> QWidget:
        """The table, starting with the address range from which all other addresses are proposed."""
        return self.close_button if self.model.plan is None else self.view

    def _build_tabs(self) -> QHBoxLayout:
        row = QHBoxLayout()
        self.tabs = [
            create_button(tr("Names and addresses"), "tab", name="tab-names"),
            create_button(tr("Migration waves"), "tab", name="tab-waves"),
            create_button(tr("As-built versus as-sold"), "tab", name="tab-built"),
            create_button(tr("Changed VMs"), "tab", name="tab-changes"),
        ]
        for number, tab in enumerate(self.tabs):
            tab.setCheckable(True)
            tab.toggled.connect(lambda _, number=number: self.show_page(number))
            row.addWidget(tab)
        row.addStretch(1)
        return row

    def _build_names_page(self) -> QWidget:
        self.model = HandoverEntriesModel(self.session)
        self.view = EditableRecordsView(
            self.session,
            tr("Names and addresses"),
            self.model,
            stretch=VALUE_COLUMN,
            share=(REMARK_COLUMN,),
            full_height=False,
        )
        self.hint = create_label("", "quiet", wrap=True)
        self.error_notice = Notice()
        page = QWidget()
        column = QVBoxLayout(page)
        column.setContentsMargins(0, 0, 0, 0)
        for widget in (self.hint, self.view, self.error_notice, RejectedInputNotice(self.session, self.model.path)):
            column.addWidget(widget, int(widget is self.view))
        column.addStretch()
        return page

    def _build_changes_page(self) -> QWidget:
        self.changes = create_label("", wrap=True)
        self.changes.setAlignment(Qt.AlignmentFlag.AlignTop)
        page = ScrollPage()
        page.setWidget(self.changes)
        page.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        page.setAccessibleName(tr("Changed VMs"))
        self._show_changes(None)
        return page

    def _build_footer(self) -> QHBoxLayout:
        self.status = create_label("", "caption", wrap=True)
        self.write_button = create_button(tr("Create handover folder …"), "primary", name="write-handover")
        self.protocol_button = create_button(tr("Create acceptance report …"), "primary", name="write-protocol")
        self.close_button = create_button(tr("Close"), name="close-handover")
        row = QHBoxLayout()
        row.addWidget(self.status, 1)
        for widget, handler in (
            (self.write_button, self._write_folder),
            (self.protocol_button, self._write_protocol),
            (self.close_button, self.reject),
        ):
            widget.clicked.connect(handler)
            row.addWidget(widget)
        return row

    def show_page(self, number: int) -> None:
        """Show the names, the waves, the comparison or the changed VMs."""
        self.pages.setCurrentIndex(number)
        self._refresh()

    def handle_files(self, paths: list[Path]) -> None:
        """Add all dropped files to the as-built comparison."""
        if self.is_ready and paths:
            self.show_page(AS_BUILT_PAGE)
            self.as_built.add_files(paths)
        else:
            super().handle_files(paths)

    # --- the plan ---------------------------------------------------------------------------------------------------

    def _start_planning(self) -> None:
        project = self.session.project
        services = self.session.services
        # Undo can also change answers outside the handover, which invalidates the cached sold design.
        base_project = project.model_copy(update={"handover": {}})
        cached = self._sold if base_project == self._sold_project else None

        def build_plan() -> tuple[SoldOffer | None, HandoverPlan | InputFault]:
            sale = cached
            try:
                sale = sale or find_sold_offer(base_project, services.sizer(), services.today())
                return sale, sale.plan_handover(project.handover, services.sizer())
            except InputFault as fault:
                return sale, fault

        self.status.clear()
        self._plan_job.run(
            "", tr("There is nothing to hand over."), build_plan, partial(self._on_planned, base_project), self.reject
        )

    def _on_planned(self, base_project: Project, result: tuple[SoldOffer | None, HandoverPlan | InputFault]) -> None:
        sale, plan = result
        if sale is not self._sold:
            self.as_built.reset_sites(comparable_sites(sale.offer.design) if sale else ())
        self._sold = sale
        self._sold_project = base_project
        self.basis.setText(tr("Basis: {basis}", basis=sale.basis) if sale else tr("There is nothing to hand over."))
        self.sizes_notice.show_warning(tr("Memory"), localise(sale.seller_warning if sale else None))
        self.model.plan = plan if isinstance(plan, HandoverPlan) else None
        self.waves.show_plan(self.model.plan)
        self._show_changes(self.model.plan.changes if self.model.plan else None)
        self.view.setVisible(isinstance(plan, HandoverPlan))
        if isinstance(plan, HandoverPlan):
            self._show_plan(plan)
        else:
            self.error_notice.hide()
            self.hint.setText("\n".join(error_lines(plan, i18n.current_language())))
        self._refresh()
        if not self.is_ready:
            self.mark_ready()

    def _show_changes(self, changes: WorkloadChanges | None) -> None:
        for widget in (self.changes_notice, self.tabs[CHANGES_PAGE]):
            widget.setVisible(changes is not None)
        if changes is not None:
            level = "advice" if changes.fit == "fits" else "warning"
            self.changes_notice.set_message(level, localise(changes.verdict), localise(changes.summary))
            self.changes.setText("\n".join(map(localise, changes.details())))
        elif self.pages.currentIndex() == CHANGES_PAGE:
            self.pages.setCurrentIndex(NAMES_PAGE)

    def _show_plan(self, plan: HandoverPlan) -> None:
        self.view.show_records(plan.entries)
        hint = tr(
            "All values are suggested from the first two rows. Overwrite any value; clear a cell to restore the "
            "suggestion."
        )
        if plan.unused:
            hint += " " + tr("Kept, but not part of this design: {n:change|changes}.", n=len(plan.unused))
        self.hint.setText(hint)
        lines = [
            f"{localise(entry.group)}, {localise(entry.label)}: {localise(entry.fault)}"
            for entry in plan.all_entries
            if entry.fault
        ]
        if len(lines) > _MAX_ERRORS_SHOWN:
            lines[_MAX_ERRORS_SHOWN:] = [tr("and {n} more", n=len(lines) - _MAX_ERRORS_SHOWN)]
        self.error_notice.set_message("blocker", tr("Fix this before creating the folder"), "\n".join(lines))
        self.error_notice.setVisible(bool(lines))

    def _refresh(self) -> None:
        plan = self.model.plan
        page = self.pages.currentIndex()
        has_rejected_inputs = any(key.startswith(f"{self.model.path}.") for key in self.session.rejected_inputs)
        enabled = plan is not None and not plan.faults and not has_rejected_inputs, self.as_built.protocol is not None
        for number, tab in enumerate(self.tabs):
            set_checked_silently(tab, number == page)
        for button, is_enabled in zip((self.write_button, self.protocol_button), enabled, strict=True):
            button.setVisible((button is self.protocol_button) == (page == AS_BUILT_PAGE))
            button.setEnabled(is_enabled and not self._write_job.busy)

    # --- writing ----------------------------------------------------------------------------------------------------

    def _write_folder(self) -> None:
        folder = self.dialogs.ask_folder(self, tr("Handover folder"))
        if folder is None or self._sold is None:
            return
        sale = self._sold
        project = self.session.project
        services = self.session.services
        language = services.language(project.customer.language)
        offer = sale.offer
        folder /= handover_folder_name(offer, language)

        def write_files() -> tuple[Path, ...]:
            # Plan again: the displayed plan may not include the latest edit.
            plan = sale.plan_handover(project.handover, services.sizer())
            return services.run_task(partial(write_handover, plan, folder, language))

        self._write_in_background(folder, write_files)
        store_offer_number(self.session, offer.number)

    def _write_protocol(self) -> None:
        folder = self.dialogs.ask_folder(self, tr("Acceptance report folder"))
        if folder is None or self.as_built.protocol is None:
            return
        services = self.session.services
        language = services.language(self.session.project.customer.language)
        work = partial(write_acceptance_report, self.as_built.protocol, folder, language)
        self._write_in_background(folder, lambda: (services.run_task(work),))

    def _write_in_background(self, folder: Path, work: Callable[[], tuple[Path, ...]]) -> None:
        def on_written(paths: tuple[Path, ...]) -> None:
            names = abbreviate_names([path.name for path in paths])
            saved = tr("Saved in {folder}: {names}", folder=str(folder), names=names)
            self.status.setText(self.session.memory.with_open_question(saved))

        self.status.clear()
        self._write_job.run(tr("Writing …"), tr("The files cannot be saved."), work, on_written)
