"""The design standards side by side, the smallest relaxation that makes a design fit, and price sensitivity."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QMargins, Qt, Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.drawings.charts import PriceSwing, format_price_change, swing_scene
from wizard.documents.drawings.scene import Scene, TextMeasurer
from wizard.documents.formatting import Formatter
from wizard.flow.results.changes import signed_nodes, signed_number, signed_size
from wizard.model.assessment import Assessment, Verdict
from wizard.model.exploration import DesignSummary, Difference, Exploration, Relaxation
from wizard.model.pools import with_pool_name
from wizard.model.standard import (
    DEFAULT_STANDARD,
    DESIGN_STANDARDS,
    STANDARD_LABELS,
    STANDARD_SUMMARIES,
    DesignStandard,
)
from wizard.model.text import Text
from wizard.ui.state.explorer import TYPICAL_TRIAL_COUNT
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, clear_layout, create_button, create_label, create_separator, set_style_property
from wizard.ui.widgets.busy import DeferredProgressBar
from wizard.ui.widgets.fields.standard import RuleWaivers
from wizard.ui.widgets.glossary import GLOSSARY_BUTTON_SIZE, GlossaryButton
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MAX_SENSITIVITY_BARS = 8
_MIN_CARDS_HEIGHT = 300
"""Height of the three variant cards with a typical amount of text."""


class VariantCard(Card):
    """Key figures of one design, with its gains and losses relative to the recommended design."""

    def __init__(self) -> None:
        super().__init__()
        self.heading = create_label("", "heading", wrap=True)
        self.header.addWidget(self.heading, 1)
        self.body.addLayout(self.header)
        self._margins = self.body.contentsMargins()
        # Same height with or without a glossary button, so that adjacent prices line up.
        self.header.addStrut(GLOSSARY_BUTTON_SIZE)
        self.change = create_label("", "change")
        self.change.setObjectName("change")
        self.header.addWidget(self.change)
        self.glossary_button = GlossaryButton()
        self.header.addWidget(self.glossary_button)
        self.title = create_label("", "label", wrap=True)
        self.price = create_label("", "price")
        self.figures = create_label("", "quiet", wrap=True)
        self.notes_label = create_label("", "caption", wrap=True)
        for widget in (self.title, self.price, self.figures, self.notes_label):
            self.add(widget)
        self.body.addStretch(1)
        self.select_button = create_button(tr("Select"), hint=tr("Use this design standard; you can undo this"))
        self.body.addWidget(self.select_button, 0, Qt.AlignmentFlag.AlignLeft)
        self.standard: DesignStandard | None = None
        """The standard that the button selects, if it is not the project's."""

    def set_role(self, kind: str, heading: str, *, chosen: bool = False) -> None:
        """Set which design the card shows, and whether that is the recommended one."""
        self.standard = None
        self.setObjectName(f"variant-{kind}")
        self.heading.setText(heading)
        set_style_property(self, "chosen", chosen)
        self.setFrameStyle(self.frameStyle())  # A frame does not measure its border again when it is restyled.
        # Its frame is one pixel thicker; compensate so that the text lines up with the adjacent cards.
        self.body.setContentsMargins(self._margins - QMargins(1, 1, 1, 1) if chosen else self._margins)
        self.select_button.setObjectName(f"take-{kind}")
        self.select_button.setAccessibleName(tr("Select: {name}", name=heading))

    def show_pending(self) -> None:
        """Show a placeholder while the variant is being computed."""
        for widget in (self.price, self.figures, self.change, self.notes_label):
            widget.setText("")
        self.title.setText(tr("Calculating …"))
        self.select_button.hide()
        self._update_accessible_name(self.title.text())

    def show_figures(
        self,
        figures: DesignSummary,
        notes: list[str],
        formatter: Formatter,
        difference: Difference | None = None,
    ) -> None:
        """Show a design and its difference from the recommended one."""
        self.glossary_button.set_texts(figures.label)
        self.select_button.setVisible(self.standard is not None)
        name = localise(figures.label)
        self.title.setText(
            tr("{topology}, 1 node", topology=name)
            if figures.nodes == 1
            else tr("{topology}, {n:node|nodes}", topology=name, n=figures.nodes)
        )
        self.price.setText(formatter.money(figures.total_net))
        parts = [
            (
                tr("{n:core|cores}", n=figures.cores),
                difference and difference.cores and localise(signed_number(difference.cores)),
            ),
            (
                tr("{size:size} memory", size=figures.memory_bytes),
                difference and difference.memory_bytes and localise(signed_size(difference.memory_bytes)),
            ),
            *_storage_parts(figures, difference),
        ]
        lines = [f"{text} ({change})" if change else text for text, change in parts]
        if difference is not None and difference.nodes:
            lines.insert(0, localise(signed_nodes(difference.nodes)))
        self.figures.setText("\n".join(lines))
        self.notes_label.setText("\n".join(notes))
        self.change.setText("" if difference is None else format_price_change(difference.total_net, formatter))
        self._update_accessible_name(self.title.text(), self.price.text(), self.change.text(), *lines, *notes)

    def _update_accessible_name(self, *parts: str) -> None:
        self.setAccessibleName(f"{self.heading.text()}: {'. '.join(part.removesuffix('.') for part in parts if part)}")


def _storage_parts(figures: DesignSummary, difference: Difference | None) -> list[tuple[str, str]]:
    """Return the usable capacity of each pool and its change; a pool that the variant lacks has a size of zero."""
    changes = {pool.medium: pool.usable_bytes for pool in difference.stated_pools} if difference else {}
    pools = figures.pools if difference and difference.pools else figures.stated_pools
    sizes = dict.fromkeys(changes, 0) | {pool.medium: pool.usable_bytes for pool in pools}
    return [
        (
            localise(with_pool_name(medium, Text("{size:size} usable", size=size))),
            localise(signed_size(changes[medium])) if changes.get(medium) else "",
        )
        for medium, size in sizes.items()
    ]


class VariantsPanel(QWidget):
    """The design within each standard, the cost of its rules and the progress of the search."""

    standard_chosen = Signal(str)

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._explorer = session.explorer
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(10)
        self._cards = ResponsiveColumns(3, gaps=(12, 12), fill=True)
        self.cards = [VariantCard() for _ in DESIGN_STANDARDS]
        for card, standard in zip(self.cards, DESIGN_STANDARDS, strict=True):
            card.set_role(standard, localise(STANDARD_LABELS[standard]))
            self._cards.add(card)
            card.select_button.clicked.connect(self._on_select)
        column.addWidget(self._cards)
        column.addWidget(self._build_progress_row())
        self.waivers = RuleWaivers(session)
        column.addWidget(self.waivers)
        self.relaxation = Notice()
        column.addWidget(self.relaxation)

    def _build_progress_row(self) -> QWidget:
        self.progress_box = QWidget()
        row = QHBoxLayout(self.progress_box)
        row.setContentsMargins(0, 0, 0, 0)
        self.progress_label = create_label("", "caption")
        self.progress = DeferredProgressBar(tr("Evaluating alternatives"))
        self.stop_button = create_button(tr("Cancel"), "link", name="explore-stop")
        self.stop_button.clicked.connect(self._explorer.cancel)
        # Keep the row's height while the button is hidden.
        size_policy = self.stop_button.sizePolicy()
        size_policy.setRetainSizeWhenHidden(True)
        self.stop_button.setSizePolicy(size_policy)
        self.restart_button = create_button(tr("Evaluate alternatives"), "link", name="explore-again")
        self.restart_button.clicked.connect(self._explorer.restart)
        row.addWidget(self.progress_label)
        row.addWidget(self.progress, 1)
        row.addWidget(self.stop_button)
        row.addWidget(self.restart_button)
        return self.progress_box

    def show_progress(self) -> None:
        """Show the progress of the search, or that it was cancelled."""
        explorer = self._explorer
        running = explorer.running
        self.progress_box.setVisible(running or explorer.is_cancelled or explorer.trial_count > 0)
        for widget in (self.progress, self.stop_button):
            widget.setVisible(running)
        self.restart_button.setVisible(not running and explorer.is_cancelled)
        self.progress_label.setText(
            tr("Evaluating alternatives: {n}", n=explorer.trial_count)
            if running
            else tr("Alternatives were not evaluated.")
            if explorer.is_cancelled
            else tr("Alternatives evaluated: {n}", n=explorer.trial_count)
        )
        self.progress.setMaximum(max(TYPICAL_TRIAL_COUNT, explorer.trial_count))
        self.progress.setValue(explorer.trial_count)

    def show_assessment(self, assessment: Assessment, recommended: DesignSummary | None, formatter: Formatter) -> None:
        """Show the recommended design beside those of the other standards."""
        exploration = assessment.exploration
        self._cards.setMinimumHeight(_MIN_CARDS_HEIGHT if recommended is not None else 0)
        for card, standard in zip(self.cards, _standards_by_card(assessment), strict=True):
            if standard is None:
                _show_recommended(card, assessment, recommended, formatter)
            else:
                self._show_standard(card, standard, assessment, formatter)
        self._cards.arrange_widgets()
        costs = exploration.rule_costs if exploration else ()
        prices = {cost.rule: format_price_change(cost.cost_net, formatter) for cost in costs if cost.cost_net}
        self.waivers.show_costs(prices if exploration else None)
        self.waivers.setVisible(recommended is not None and assessment.standard not in (None, "economy"))
        needs_relaxation = assessment.best is None or assessment.best.verdict is Verdict.OVER_BUDGET
        self._show_relaxation(exploration.relaxation if exploration else None, formatter)
        if exploration is None and needs_relaxation and not self._explorer.is_cancelled:
            self.relaxation.set_message(
                "warning", tr("Smallest change that makes a design possible"), tr("Calculating …")
            )
            self.relaxation.show()

    def _show_standard(
        self, card: VariantCard, standard: DesignStandard, assessment: Assessment, formatter: Formatter
    ) -> None:
        exploration = assessment.exploration
        card.set_role(standard, localise(STANDARD_LABELS[standard]))
        option = (
            next((item for item in exploration.standards if item.standard == standard), None) if exploration else None
        )
        # Reserve space for pending cards so that the layout does not shift when they arrive.
        is_pending = exploration is None and assessment.best is not None and not self._explorer.is_cancelled
        card.setVisible(option is not None or (is_pending and bool(assessment.demand.guests)))
        if option is None:
            card.show_pending()
            return
        card.standard = None if standard == assessment.standard else standard
        notes = [localise(STANDARD_SUMMARIES[standard])]
        if option.missing_net is not None:
            notes.append(tr("The budget is exceeded by {amount}.", amount=formatter.money(option.missing_net)))
        card.show_figures(option.figures, notes, formatter, option.difference)

    def _on_select(self) -> None:
        card = next(card for card in self.cards if card.select_button is self.sender())
        self.standard_chosen.emit(card.standard)

    def _show_relaxation(self, relaxation: Relaxation | None, formatter: Formatter) -> None:
        self.relaxation.setVisible(relaxation is not None and relaxation.figures is not None)
        if relaxation is not None and relaxation.figures is not None:
            price = formatter.money(relaxation.figures.total_net)
            text = tr("{text}: this makes a design possible, at {price}.", text=localise(relaxation.text), price=price)
            consequences = "\n".join(localise(text) for text in relaxation.consequences)
            terms = (relaxation.text, *relaxation.consequences)
            self.relaxation.set_message(
                "warning", tr("Smallest change that makes a design possible"), text, consequences, terms
            )


def _is_relaxed(assessment: Assessment) -> bool:
    return assessment.budget_relaxation is not None and bool(assessment.budget_relaxation.rules)


def _standards_by_card(assessment: Assessment) -> Sequence[DesignStandard | None]:
    """Return the standard of each card, with None for the recommendation; a relaxed one stands beside its standard."""
    own = assessment.standard or DEFAULT_STANDARD
    if _is_relaxed(assessment) or assessment.standard is None:
        return "economy", None, own
    return [None if standard == own else standard for standard in DESIGN_STANDARDS]


def _show_recommended(
    card: VariantCard, assessment: Assessment, recommended: DesignSummary | None, formatter: Formatter
) -> None:
    standard = None if _is_relaxed(assessment) or not assessment.demand.guests else assessment.standard
    card.set_role("recommended", localise(STANDARD_LABELS[standard]) if standard else tr("Recommended"), chosen=True)
    card.setVisible(recommended is not None)
    if recommended is None:
        return
    notes = [localise(STANDARD_SUMMARIES[standard])] if standard else []
    if _is_relaxed(assessment):
        notes.append(tr("Relaxed for the budget."))
    if assessment.exploration is not None and assessment.exploration.lasts_until is not None:
        notes.append(tr("Sufficient until {day}.", day=i18n.format_date(assessment.exploration.lasts_until)))
    card.show_figures(recommended, notes, formatter)


class PriceSensitivityCard(Card):
    """A tornado chart of the inputs that affect the price, and the cost of each requirement."""

    def __init__(self) -> None:
        super().__init__(tr("Price drivers"))
        self.hint = create_label("", "caption", wrap=True)
        self.chart = SceneWidget(tr("Bars on either side of the recommended price"))
        self.relaxations_heading = create_label(tr("Relaxing one requirement"), "label")
        self._grid = QGridLayout()
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(6)
        self._grid.setColumnStretch(0, 1)
        self._separator = create_separator()
        for widget in (self.hint, self.chart, self._separator, self.relaxations_heading):
            self.add(widget)
        self.body.addLayout(self._grid)

    def show_exploration(self, exploration: Exploration, formatter: Formatter) -> None:
        """Show the inputs with the largest price effect, and the effect of relaxing each requirement."""
        swings = [
            PriceSwing(localise(sensitivity.title), sensitivity.less_net, sensitivity.more_net)
            for sensitivity in exploration.moving[:_MAX_SENSITIVITY_BARS]
        ]
        for widget in (self.hint, self.chart, self._separator):
            widget.setVisible(bool(swings))
        self.setVisible(bool(swings or exploration.relaxations))

        def build_scene(measure: TextMeasurer, width: float) -> Scene:
            return swing_scene(swings, formatter, measure, width)

        self.hint.setText(
            tr("How the price changes when an input is {share:percent} lower or higher.", share=exploration.share)
        )
        self.chart.show_scene(build_scene)
        description = "; ".join(f"{swing.name}: {_describe_swing(swing, formatter)}" for swing in swings)
        self.chart.setAccessibleDescription(description)
        clear_layout(self._grid)
        self.relaxations_heading.setVisible(bool(exploration.relaxations))
        for row, relaxation in enumerate(exploration.relaxations):
            consequences = "\n".join([localise(relaxation.text), *(localise(text) for text in relaxation.consequences)])
            change = _format_price_effect(relaxation, formatter)
            self._grid.addWidget(create_label(consequences, "small", wrap=True), row, 0)
            right = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop
            self._grid.addWidget(create_label(change, "small"), row, 1, right)


def _format_price_effect(relaxation: Relaxation, formatter: Formatter) -> str:
    """Format a relaxation's price change, or the new price if no design was possible before."""
    if relaxation.figures is None:
        return tr("no design")
    if relaxation.difference_net is None:
        return formatter.money(relaxation.figures.total_net)
    return format_price_change(relaxation.difference_net, formatter)


def _describe_swing(swing: PriceSwing, formatter: Formatter) -> str:
    ends = (
        tr("no design") if change is None else format_price_change(change, formatter)
        for change in (swing.less, swing.more)
    )
    return ", ".join(ends)
