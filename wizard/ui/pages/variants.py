"""Design variants side by side, the smallest relaxation that makes a design fit, and price sensitivity."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QMargins, Qt, Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.drawings.charts import Swing, change_words, swing_scene
from wizard.documents.drawings.scene import Measure, Scene
from wizard.documents.words import Voice
from wizard.flow.results.changes import nodes, number, size
from wizard.model.assessment import Assessment, Verdict
from wizard.model.exploration import Difference, Exploration, Figures, Relaxation, Variant
from wizard.model.names import TOPOLOGIES
from wizard.model.text import Text
from wizard.ui.state.exploring import USUAL, Explorer
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Card, button, clear, label, rule, set_property
from wizard.ui.widgets.busy import Progress
from wizard.ui.widgets.columns import Columns
from wizard.ui.widgets.graphics.drawing import Drawing
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.terms import SIDE, TermButton

_MOST_SWINGS = 8
_ROOM = 326
"""Height of the three variant cards with a typical amount of text."""


class VariantCard(Card):
    """Key figures of one design, with its gains and losses relative to the recommended design."""

    def __init__(self, kind: str, heading: str, *, chosen: bool = False) -> None:
        super().__init__(heading)
        self.setObjectName(f"variant-{kind}")
        set_property(self, "chosen", chosen)
        if chosen:
            # Its frame is one pixel thicker; compensate so that the text lines up with the adjacent cards.
            self.body.setContentsMargins(self.body.contentsMargins() - QMargins(1, 1, 1, 1))
        # Same height with or without a glossary button, so that adjacent prices line up.
        self.head.addStrut(SIDE)
        self.change = label("", "change")
        self.change.setObjectName("change")
        self.head.addWidget(self.change)
        self.about = TermButton()
        self.head.addWidget(self.about)
        self.title = label("", "label", wrap=True)
        self.price = label("", "price")
        self.figures = label("", "quiet", wrap=True)
        self.words = label("", "caption", wrap=True)
        for part in (self.title, self.price, self.figures, self.words):
            self.add(part)
        self.body.addStretch(1)
        hint = tr("Use this design; you can undo this")
        self.take = button(tr("Select"), name=f"take-{kind}", hint=hint)
        self.take.setAccessibleName(tr("Select: {name}", name=heading))
        self.body.addWidget(self.take, 0, Qt.AlignmentFlag.AlignLeft)
        self._chosen, self._heading = chosen, heading
        self.take.setVisible(not chosen)

    def show_awaited(self) -> None:
        """Show a placeholder while the variant is being computed."""
        for part in (self.price, self.figures, self.change, self.words):
            part.setText("")
        self.title.setText(tr("Calculating …"))
        self.take.hide()
        self._name(self.title.text())

    def show_figures(
        self, found: Figures, words: list[str], voice: Voice, away: Difference | None = None, said: Sequence[Text] = ()
    ) -> None:
        """Show a design and its difference from the recommended one; ``glossary_texts`` are searched for terms."""
        self.about.tell(TOPOLOGIES[found.topology], *said)
        self.take.setVisible(not self._chosen)
        name = shown(TOPOLOGIES[found.topology])
        self.title.setText(
            tr("{topology}, 1 node", topology=name)
            if found.nodes == 1
            else tr("{topology}, {n:node|nodes}", topology=name, n=found.nodes)
        )
        self.price.setText(voice.money(found.total_net))
        parts = [
            (tr("{n:core|cores}", n=found.cores), away and away.cores and shown(number(away.cores))),
            (
                tr("{size:size} memory", size=found.memory_bytes),
                away and away.memory_bytes and shown(size(away.memory_bytes)),
            ),
            (
                tr("{size:size} usable", size=found.usable_bytes),
                away and away.usable_bytes and shown(size(away.usable_bytes)),
            ),
        ]
        lines = [f"{text} ({change})" if change else text for text, change in parts]
        if away is not None and away.nodes:
            lines.insert(0, shown(nodes(away.nodes)))
        self.figures.setText("\n".join(lines))
        self.words.setText("\n".join(words))
        self.change.setText("" if away is None else change_words(away.total_net, voice))
        self._name(self.title.text(), self.price.text(), self.change.text(), *lines, *words)

    def _name(self, *parts: str) -> None:
        self.setAccessibleName(f"{self._heading}: {'. '.join(part.removesuffix('.') for part in parts if part)}")


class Variants(QWidget):
    """The economy, recommended and growth variants side by side, with the progress of the search."""

    taken = Signal(object)

    def __init__(self, explorer: Explorer) -> None:
        super().__init__()
        self._explorer = explorer
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(10)
        self._cards = Columns(3, gaps=(12, 12), fill=True)
        self.economy = VariantCard("economy", tr("Economy"))
        self.own = VariantCard("recommended", tr("Recommended"), chosen=True)
        self.growth = VariantCard("growth", tr("Growth"))
        self._shown: dict[VariantCard, Variant] = {}
        for card in (self.economy, self.own, self.growth):
            self._cards.add(card)
            card.take.clicked.connect(self._on_take)
        column.addWidget(self._cards)
        column.addWidget(self._progress_row())
        self.relaxation = Notice()
        column.addWidget(self.relaxation)

    def _progress_row(self) -> QWidget:
        self.progress_box = QWidget()
        row = QHBoxLayout(self.progress_box)
        row.setContentsMargins(0, 0, 0, 0)
        self.progress_words = label("", "caption")
        self.progress = Progress(tr("Evaluating alternatives"))
        self.stop_button = button(tr("Cancel"), "link", name="explore-stop")
        self.stop_button.clicked.connect(self._explorer.cancel)
        # Keep the row's height while the button is hidden.
        kept = self.stop_button.sizePolicy()
        kept.setRetainSizeWhenHidden(True)
        self.stop_button.setSizePolicy(kept)
        self.again_button = button(tr("Evaluate alternatives"), "link", name="explore-again")
        self.again_button.clicked.connect(self._explorer.again)
        row.addWidget(self.progress_words)
        row.addWidget(self.progress, 1)
        row.addWidget(self.stop_button)
        row.addWidget(self.again_button)
        return self.progress_box

    def show_progress(self) -> None:
        """Show the progress of the search, or that it was cancelled."""
        explorer = self._explorer
        running = explorer.running
        self.progress_box.setVisible(running or explorer.given_up or explorer.tried > 0)
        for part in (self.progress, self.stop_button):
            part.setVisible(running)
        self.again_button.setVisible(not running and explorer.given_up)
        self.progress_words.setText(
            tr("Evaluating alternatives: {n}", n=explorer.tried)
            if running
            else tr("Alternatives were not evaluated.")
            if explorer.given_up
            else tr("Alternatives evaluated: {n}", n=explorer.tried)
        )
        self.progress.setMaximum(max(USUAL, explorer.tried))
        self.progress.setValue(explorer.tried)

    def show_assessment(self, assessment: Assessment, own: Figures | None, voice: Voice) -> None:
        """Show the recommended design and its variants."""
        found = assessment.exploration
        # Reserve space for pending variants so that the layout does not shift when they arrive.
        awaited = found is None and own is not None and not self._explorer.given_up
        self._cards.setMinimumHeight(_ROOM if own is not None else 0)
        self.own.setVisible(own is not None)
        if own is not None:
            words = [shown(assessment.best.ranking)] if assessment.best else []
            if found is not None and found.lasts_until is not None:
                words.append(tr("Sufficient until {day}.", day=i18n.day(found.lasts_until)))
            self.own.show_figures(own, words, voice)
        for card, kind in ((self.economy, "economy"), (self.growth, "growth")):
            variant = next((one for one in found.variants if one.kind == kind), None) if found else None
            card.setVisible(variant is not None or awaited)
            if awaited:
                card.show_awaited()
            if variant is not None:
                self._shown[card] = variant
                said = (*variant.given_up, *variant.gained)
                card.show_figures(variant.figures, _words(variant), voice, variant.difference, said)
        self._cards.arrange()
        short = assessment.best is None or assessment.best.verdict is Verdict.OVER_BUDGET
        self._show_relaxation(found.relaxation if found else None, voice)
        if found is None and short and not self._explorer.given_up:
            self.relaxation.tell("warning", tr("Smallest change that makes a design possible"), tr("Calculating …"))
            self.relaxation.show()

    def _on_take(self) -> None:
        card = next((card for card in self._shown if card.take is self.sender()), None)
        if card is not None:
            self.taken.emit(self._shown[card])

    def _show_relaxation(self, one: Relaxation | None, voice: Voice) -> None:
        self.relaxation.setVisible(one is not None and one.figures is not None)
        if one is not None and one.figures is not None:
            price = voice.money(one.figures.total_net)
            text = tr("{text}: this makes a design possible, at {price}.", text=shown(one.text), price=price)
            lost = "\n".join(shown(text) for text in one.consequences)
            terms = (one.text, *one.consequences)
            self.relaxation.tell("warning", tr("Smallest change that makes a design possible"), text, lost, terms)


def _words(variant: Variant) -> list[str]:
    words = [tr("Trade-off: {text}", text=shown(text)) for text in variant.given_up]
    words += [tr("Benefit: {text}", text=shown(text)) for text in variant.gained]
    if variant.lasts_until is not None:
        words.append(tr("Sufficient until {day}.", day=i18n.day(variant.lasts_until)))
    return words


class Levers(Card):
    """A tornado chart of the inputs that affect the price, and the cost of each requirement."""

    def __init__(self) -> None:
        super().__init__(tr("Price drivers"))
        self.hint = label("", "caption", wrap=True)
        self.picture = Drawing(tr("Bars on either side of the recommended price"))
        self.relaxed_head = label(tr("Relaxing one requirement"), "label")
        self._grid = QGridLayout()
        self._grid.setHorizontalSpacing(16)
        self._grid.setVerticalSpacing(6)
        self._grid.setColumnStretch(0, 1)
        self._line = rule()
        for part in (self.hint, self.picture, self._line, self.relaxed_head):
            self.add(part)
        self.body.addLayout(self._grid)

    def show_exploration(self, found: Exploration, voice: Voice) -> None:
        """Show the inputs with the largest price effect, and the effect of relaxing each requirement."""
        swings = [Swing(shown(one.title), one.less_net, one.more_net) for one in found.moving[:_MOST_SWINGS]]
        for part in (self.hint, self.picture, self._line):
            part.setVisible(bool(swings))
        self.setVisible(bool(swings or found.relaxations))

        def picture(measure: Measure, width: float) -> Scene:
            return swing_scene(swings, voice, measure, width)

        self.hint.setText(
            tr("How the price changes when an input is {share:percent} lower or higher.", share=found.share)
        )
        self.picture.show_scene(picture)
        said = "; ".join(f"{one.name}: {_said(one, voice)}" for one in swings)
        self.picture.setAccessibleDescription(said)
        clear(self._grid)
        self.relaxed_head.setVisible(bool(found.relaxations))
        for row, one in enumerate(found.relaxations):
            worse = "\n".join([shown(one.text), *(shown(text) for text in one.consequences)])
            change = _changed(one, voice)
            self._grid.addWidget(label(worse, "small", wrap=True), row, 0)
            right = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop
            self._grid.addWidget(label(change, "small"), row, 1, right)


def _changed(one: Relaxation, voice: Voice) -> str:
    """Format a relaxation's price change, or the new price if no design was possible before."""
    if one.figures is None:
        return tr("no design")
    if one.difference_net is None:
        return voice.money(one.figures.total_net)
    return change_words(one.difference_net, voice)


def _said(one: Swing, voice: Voice) -> str:
    ends = (tr("no design") if each is None else change_words(each, voice) for each in (one.less, one.more))
    return ", ".join(ends)
