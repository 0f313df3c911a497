"""Step 2: what runs today, what of it moves and how it is sized, and the equipment that stays."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QApplication, QSizePolicy, QVBoxLayout, QWidget

from wizard.choices.current_setup.array_outlook import clusters_to_decide
from wizard.choices.current_setup.overview import describe_export_time, has_imported_estate, has_imported_hosts
from wizard.choices.current_setup.prices import TodayPrices, today_prices
from wizard.choices.current_setup.subscriptions import SUBSCRIPTIONS_PATH, asks_for_subscriptions
from wizard.documents.drawings.equipment import export_file_scene
from wizard.flow.steps import StepId, StepProblem
from wizard.model.imported.vm_proposals import open_proposal_count
from wizard.model.inputs.stored_inventory import StoredInventory
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import Text
from wizard.ui.current_setup.bases import SizingBases
from wizard.ui.current_setup.controls import GAP
from wizard.ui.current_setup.equipment import EquipmentCard
from wizard.ui.current_setup.estate import EstateCard
from wizard.ui.current_setup.moves import MovesCard
from wizard.ui.current_setup.rare_equipment import RareEquipment
from wizard.ui.current_setup.subscriptions import SubscriptionsCard
from wizard.ui.current_setup.switches import ExistingSwitches
from wizard.ui.current_setup.ways import HardwareWays
from wizard.ui.inventory.drop_hint import DropHint
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.base import (
    create_button,
    is_explicitly_hidden,
)
from wizard.ui.widgets.responsive_columns import ResponsiveColumns
from wizard.ui.widgets.scroll import scroll_into_view
from wizard.ui.widgets.tab_order import set_visual_tab_order

_LEAD: Final = Text(
    "Enter the customer’s equipment to compare reusing it with buying new. If there is none, click Next."
)
_LEAD_WITH_QUESTIONS: Final = Text(
    "Answer {n:open question|open questions} on the imported VMs. Then enter any equipment that could be reused."
)
_RENEWAL_LEAD: Final = Text("This offer only renews subscriptions. Your other entries are saved, but not used.")
_MIN_CARD_WIDTH: Final = 330


class TodayPage(Page):
    """Shows the estate at once; the verdict and the prices follow."""

    import_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(session, Text("What is in place today?"))
        self._had_imported_hosts: bool | None = None
        self.column.setSpacing(GAP)
        margins = self.column.contentsMargins()
        margins.setBottom(GAP)
        self.column.setContentsMargins(margins)
        self.pricer = BackgroundPricer(session, self._prices, TodayPrices(), self)
        self.pricer.priced.connect(self._show_prices)
        session.assessed.connect(self._show_result)
        self._doubts = create_button("", "link", name="import-doubts")
        self._doubts.clicked.connect(partial(self.step_requested.emit, StepId.WORKLOAD))
        self._import_link = create_button(tr("Import a VM list …"), "link", name="import-today")
        self._import_link.clicked.connect(self.import_requested)
        for button in (self._doubts, self._import_link):
            self.title_row.addWidget(button)

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the imported estate or the rows of equipment, then the decisions about them."""
        session = self.session
        self.estate = EstateCard(session)
        self.register_refreshable(self.estate)
        yield self.estate
        self.equipment = EquipmentCard(session)
        for rows in self.equipment.lists:
            rows.rearranged.connect(self._update_tab_order)
        self.switches = ExistingSwitches(session)
        self.equipment.add(self.switches)
        yield self.equipment
        self.subscriptions = SubscriptionsCard(session)
        self.subscriptions.rows.rearranged.connect(self._update_tab_order)
        self.dim_while_outdated(self.subscriptions.sentence)
        yield self.subscriptions
        self.ways = HardwareWays(session)
        self.ways.cluster_selected.connect(self._on_cluster_selected)
        self.ways.rows.rearranged.connect(self._update_tab_order)
        self.dim_while_outdated(self.ways.sentence)
        self.dim_while_outdated(self.ways.result)
        self.register_refreshable(self.ways)
        yield self.ways
        yield self._create_drop_area()
        yield self._create_vm_cards()
        self.more = RareEquipment(session)
        self.more.toggled.connect(self._fold_subscriptions)
        self.more.toggled.connect(self._refresh_equipment)
        self.register_refreshable(self.more)
        yield self.more

    @property
    def initial_focus(self) -> QWidget | None:
        """The first subscription, if the offer only renews."""
        if not self.session.project.existing.renewal_only:
            return None
        return self.subscriptions.rows.rows[0].record.fields["product"]

    def _create_drop_area(self) -> QWidget:
        self.drop_area = DropHint(
            tr("Or drop an RVTools or Proxmox VE export here"),
            tr("VMs, servers and storage are filled in for you. The file stays on this computer."),
            export_file_scene(),
        )
        self.drop_area.setObjectName("today-drop")
        self.drop_area.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        return self.drop_area

    def _create_vm_cards(self) -> QWidget:
        """Create the two decisions about the VMs side by side, and below both what they unfold."""
        self.bases = SizingBases(self.session)
        self.moves = MovesCard(self.session)
        self._vm_columns = ResponsiveColumns(2, _MIN_CARD_WIDTH, gaps=(GAP, GAP), fill=True, weights=(1, 2))
        for card in (self.bases, self.moves):
            self.register_refreshable(card)
            self._vm_columns.add(card)
        self._vm_cards = QWidget()
        column = QVBoxLayout(self._vm_cards)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        for widget in (self._vm_columns, self.moves.vms, self.bases.settings):
            column.addWidget(widget)
        for details in (self.moves.vms, self.bases.settings.content):
            details.setContentsMargins(0, GAP, 0, 0)
        for row in self.moves.rows.values():
            row.count.toggled.connect(self._reveal_vms)
        return self._vm_cards

    def _reveal_vms(self) -> None:
        if self.moves.vms.isVisible():
            scroll_into_view(self.moves.vms, self.moves)

    def refresh_in_steps(self) -> WorkSteps:
        """Show the project, and the results that are known for it."""
        doubts = (self.session.project.inventory or StoredInventory()).points_to_check
        self._doubts.setText(tr("Import: {n:point|points} to check", n=doubts))
        self._doubts.setAccessibleName(self._doubts.text())
        self._doubts.setVisible(bool(doubts))
        project = self.session.project
        is_imported = has_imported_estate(project)
        lead = describe_export_time(project) if is_imported else _LEAD
        if not is_imported and (questions := open_proposal_count(project)):
            lead = _LEAD_WITH_QUESTIONS.filled(n=questions)
        is_renewal_only = project.existing.renewal_only
        self.set_lead(localise(_RENEWAL_LEAD if is_renewal_only else lead))
        self._fold_equipment()
        self._fold_subscriptions()
        for card in (self.estate, self.equipment, self.ways, self._vm_cards, self.more):
            card.setEnabled(not is_renewal_only)
        self._refresh_equipment()
        yield from super().refresh_in_steps()
        self.drop_area.setVisible(is_explicitly_hidden(self.ways) and project.inventory is None and not is_imported)
        self._vm_cards.setVisible(not all(map(is_explicitly_hidden, (self.bases, self.moves))))
        self._vm_columns.arrange_widgets()
        self._update_tab_order()
        self._show_prices()
        self._show_result()

    def _is_equipment_folded(self) -> bool:
        return bool(self._had_imported_hosts) and not self.more.is_open

    def _refresh_equipment(self) -> None:
        """Leave out the rows while they are folded away: building them would delay the cards."""
        if not self._is_equipment_folded():
            self.equipment.refresh()
        if self.more.is_open or not self.more.isAncestorOf(self.subscriptions):
            self.subscriptions.refresh()

    def _fold_subscriptions(self) -> None:
        """Put the card under More, unless the customer uses Proxmox. It does not move while the user types in it."""
        project = self.session.project
        card = self.subscriptions
        is_wanted = asks_for_subscriptions(project)
        if is_wanted != self.more.isAncestorOf(card):
            return
        focused = QApplication.focusWidget()
        has_focus = focused is not None and card.isVisible() and card.isAncestorOf(focused)
        if has_focus and not project.existing.renewal_only:
            return
        if is_wanted:
            self.column.insertWidget(self.column.indexOf(self.ways), card)
        else:
            self.more.body.addWidget(card)
        card.show()
        if has_focus:
            card.only.setFocus()

    def _update_tab_order(self) -> None:
        set_visual_tab_order(self)

    def _fold_equipment(self) -> None:
        """Fold the rows when an import has filled them, and show them when they are the only way to enter hosts."""
        is_imported = has_imported_hosts(self.session.project)
        if is_imported == self._had_imported_hosts:
            return
        self._had_imported_hosts = is_imported
        self.column.removeWidget(self._vm_cards)
        if is_imported:
            self.more.body.insertWidget(0, self.equipment)
        else:
            self.column.insertWidget(self.column.indexOf(self.estate) + 1, self.equipment)
        # Questions about the imported VMs come before an empty form.
        self.column.insertWidget(self.column.indexOf(self.more if is_imported else self.equipment), self._vm_cards)
        self.equipment.show()
        # The switches end the first card, which must not be the folded one.
        (self.estate if is_imported else self.equipment).add(self.switches)
        self.equipment.last_separator.setVisible(not is_imported)
        self.switches.show()

    def show_problems(self, problems: Sequence[StepProblem]) -> bool:
        """Lead to an unfinished row first, or to the details that hold invalid input."""
        if self.is_built and any(problem.field.startswith(SUBSCRIPTIONS_PATH) for problem in problems):
            self.subscriptions.refresh()
            if self.subscriptions.rows.show_problem():
                return True
        concerns_equipment = any(problem.field.startswith("existing") for problem in problems)
        if problems and self.is_built and (concerns_equipment or not self._is_equipment_folded()):
            self.equipment.refresh()
            if any(rows.show_problem() for rows in self.equipment.lists):
                return True
        return super().show_problems(problems)

    def _show_result(self) -> None:
        if self.is_built:
            self.ways.show_verdict()
            self.subscriptions.show_result()
            self.more.witness.refresh()
            self.refresh_dimmers()
            self.pricer.update()

    def _show_prices(self) -> None:
        if not self.is_built:
            return
        prices = self.pricer.prices if self.pricer.is_current else TodayPrices()
        self.ways.show_prices(prices)
        self.bases.show_prices(prices)
        self.moves.rules.show_price(prices.rules)
        self.switches.show_prices(prices)

    def _prices(self, pricer: ChangePricer) -> Iterator[TodayPrices]:
        project = pricer.project
        if project.existing.renewal_only:
            return iter((TodayPrices(),))
        clusters = clusters_to_decide(project)
        shown = self.ways.cluster if self.is_built else None
        cluster = next(iter(clusters), None)
        if shown:
            cluster = next((candidate for candidate in clusters if candidate.place == shown.place), cluster)
        return today_prices(project, pricer.size, pricer.on, current_language(), cluster)

    def _on_cluster_selected(self) -> None:
        self.pricer.discard()
        self._show_prices()
        self._show_result()
