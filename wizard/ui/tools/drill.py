"""The failure drill dialog. It covers the steps and the panel, because it is shown to the customer."""

from __future__ import annotations

from collections.abc import Iterable

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QButtonGroup, QHBoxLayout, QStackedWidget, QVBoxLayout, QWidget

from wizard.documents.blocks import cut
from wizard.documents.drill_words import MINUTES, TITLE
from wizard.documents.words import Voice
from wizard.flow.results.drill import Drill, drill_of, drilled
from wizard.flow.results.explaining import Explanation, step
from wizard.flow.scenarios.drill_remedies import remedies_for
from wizard.flow.scenarios.remedies import mendings
from wizard.model.assessment import Assessment
from wizard.model.calculation import Calculation
from wizard.model.failures import NO_DRILL, Failure
from wizard.model.faults import InputFault
from wizard.model.names import TOPOLOGIES, joined
from wizard.model.project import Project, Topology
from wizard.model.remedy import Remedy
from wizard.model.text import Text
from wizard.ui.drill.minutes import MinutesPage
from wizard.ui.drill.stage import Stage
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.tools.tool import Tool
from wizard.ui.widgets.base import button, label
from wizard.ui.widgets.results.why import WhyCard

_NAMES = 3_000
"""Maximum number of characters shown of a list of VM names."""


class DrillTool(Tool):
    """Simulates failures of one topology, by default the offered one."""

    guide_page = "drill"

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget, topology: Topology | None = None) -> None:
        super().__init__(session, dialogs, parent, tr("Failure drill"))
        self.setAcceptDrops(False)
        self._topology = topology
        self._voice = Voice(i18n.current(), session.services.currency())
        self._playing, self._judging, self._pricing = self.job(), self.job(), self.job()
        self._drill: Drill | None = None
        self._assessment: Assessment | None = None
        self._failed: tuple[str, ...] = ()
        self.failure: Failure | None = None
        self.minutes: MinutesPage | None = None

    def build(self) -> Steps:
        """Build the header and the failure view."""
        self.add(self._head())
        yield
        self.stage, self._pages, self._why = Stage(self._voice), QStackedWidget(), WhyCard(self)
        self._pages.addWidget(self.stage)
        self.add(self._pages, 1)
        self._tabs.idToggled.connect(self._on_tab)
        self.stage.board.switched.connect(self._on_switched)
        self.stage.matrix.chosen.connect(lambda row: self._fail(row.devices))
        self.stage.matrix.asked.connect(lambda: self._explain_failure(self.stage.matrix))
        self.stage.consequences.details.clicked.connect(lambda: self._explain_failure(self.stage.consequences.details))
        self.on_keys(QKeySequence.StandardKey.Undo, self.session.undo)
        self.on_keys(QKeySequence.StandardKey.Redo, self.session.redo)
        self.session.assessed.connect(self._play)
        yield
        if not self.session.busy:
            self._play()

    def _head(self) -> QHBoxLayout:
        row, words = QHBoxLayout(), QVBoxLayout()
        self._lead = label("", "lead", wrap=True)
        words.setSpacing(2)
        words.addWidget(label(shown(TITLE), "title"))
        words.addWidget(self._lead)
        row.addLayout(words, 1)
        self._tabs = QButtonGroup(self)
        for number, (name, text) in enumerate((("failures", tr("Failures")), ("downtime", shown(MINUTES)))):
            tab = button(text, "tab", name=f"tab-{name}")
            tab.setCheckable(True)
            tab.setChecked(not number)
            self._tabs.addButton(tab, number)
            row.addWidget(tab)
        self._repair, self._back = (
            button(tr("Repair all (Esc)"), name="repair"),
            button(tr("Close"), name="close-drill"),
        )
        self._repair.clicked.connect(lambda: self._fail(()))
        self._back.clicked.connect(self.reject)
        row.addSpacing(16)
        row.addWidget(self._repair)
        row.addWidget(self._back)
        return row

    @property
    def first(self) -> QWidget:
        """The device board, or the Close button if there is no drill."""
        return self._back if self._drill is None else self.stage.board

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Make Escape repair all devices; it closes the dialog only when none has failed."""
        if event.key() == Qt.Key.Key_Escape and (self._failed or event.isAutoRepeat()):
            self._fail(())
        else:
            super().keyPressEvent(event)

    def _on_tab(self) -> None:
        self._pages.setCurrentIndex(self._tabs.checkedId())
        self.stage.setVisible(self._drill is not None and not self._tabs.checkedId())

    # --- the design --------------------------------------------------------------------------------------------------

    def _play(self) -> None:
        project, assessment = self.session.assessed_project, self.session.assessment
        if project is None or assessment is None:
            self._refuse(self.session.why_not() or tr("No recommendation yet: enter VMs or import an inventory."))
            return
        topology = self._topology or assessment.recommended
        if assessment.extension is not None and self._topology is None:
            self._refuse(shown(NO_DRILL))
        elif topology is None or (design := assessment.judged(topology).design) is None:
            self._refuse(tr("There is no design to simulate failures on."))
        else:
            self._playing.run(
                "",
                self.windowTitle(),
                lambda: (drilled(project, assessment, topology), drill_of(project, design)),
                lambda found: self._show(project, topology, *found),
                self.reject,
            )

    def _refuse(self, why: str) -> None:
        """Show why there is no drill. The parameters stay visible, because one of them may be the cause."""
        self._end_jobs()
        self._drill, self._failed = None, ()
        self._lead.setText(why)
        self._back.setAccessibleDescription(why)
        if self.minutes is not None:
            self.minutes.say(tr("No result yet"), why)
        self._present()

    def _show(self, project: Project, topology: Topology, assessment: Assessment, drill: Drill) -> None:
        design = assessment.judged(topology).design
        assert design is not None
        self._drill, self._assessment = drill, assessment
        self._lead.setText(
            tr("{topology}. Click a device or a row, then the next device.", topology=TOPOLOGIES[topology])
        )
        self._back.setAccessibleDescription("")
        self.stage.show_design(design, drill.devices)
        if self.minutes is None:
            self.minutes = MinutesPage(self.session, drill.downtime)
            self.minutes.model.clicked.connect(self._explain_minutes)
            self._pages.addWidget(self.minutes)
        self.minutes.tell(drill.downtime)
        self._fail(key for key in self._failed if key in drill.devices)
        self._present()
        size, day = self.session.services.size, self.session.services.today()

        def priced() -> dict[Text, Remedy]:
            try:
                return remedies_for(drill.rows, mendings(project, topology, size, day))
            except InputFault:  # a design that cannot be offered yet can still be drilled
                return {}

        self._pricing.run("", self.windowTitle(), priced, self._show_remedies)

    def _present(self) -> None:
        for part in (*self._tabs.buttons(), self._repair):
            part.setVisible(self.minutes is not None)
        self._on_tab()
        if not self.made:
            self.ready()

    def _show_remedies(self, remedies: dict[Text, Remedy]) -> None:
        assert self._assessment is not None
        voice = Voice(i18n.current(), self._assessment.currency, coarse=self.session.plain)

        def words(one: Remedy) -> str:
            amounts = ((Text("{amount} one-off"), one.once_net), (Text("{amount} per year"), one.per_year_net))
            prices = [shown(text.filled(amount=voice.money(net))) for text, net in amounts if net]
            text = Text("{remedy}: {price}, net, estimated") if one.estimated else Text("{remedy}: {price}, net")
            return shown(text.filled(remedy=one.title, price=" + ".join(prices)) if prices else one.title)

        self.stage.matrix.show_remedies({title: words(one) for title, one in remedies.items()})

    # --- failures ----------------------------------------------------------------------------------------------------

    def _on_switched(self, key: str) -> None:
        self._fail([one for one in self._failed if one != key] if key in self._failed else [*self._failed, key])

    def _fail(self, keys: Iterable[str]) -> None:
        self._why.dismiss()
        self._failed = failed = tuple(keys)
        if (drill := self._drill) is not None:
            self._judging.run("", self.windowTitle(), lambda: drill.judge(failed), self._tell)

    def _tell(self, failure: Failure) -> None:
        self.failure = failure
        self.stage.tell(failure)

    def _explain_failure(self, beside: QWidget) -> None:
        failure, drill = self.failure, self._drill
        if failure is None or drill is None:
            return
        lists = [(Text("Out of service"), failure.down_names)]
        lists += [
            (Text("Restarted on {node}", node=drill.devices[one.device].title), one.taken_names)
            for one in failure.nodes
        ]
        named = (
            Text("{text}", text=f"{shown(title)}: {cut(', '.join(names), _NAMES)}") for title, names in lists if names
        )
        self._explain(failure.title, joined((failure.text, *named), "\n\n"), failure.calculations, beside)

    def _explain_minutes(self) -> None:
        if self._drill is not None and self.minutes is not None:
            self._explain(MINUTES, None, self._drill.downtime.calculations, self.minutes.model)

    def _explain(self, title: Text, words: Text | None, calculations: Iterable[Calculation], beside: QWidget) -> None:
        assert self._assessment is not None
        steps = tuple(step(one, self._assessment) for one in calculations)
        self._why.open_beside(beside)
        self._why.show_explanation(cut(shown(title), 140), Explanation(words, steps), self._voice)
