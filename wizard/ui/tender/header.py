"""The head of the tender tool: the buyer, the design, the list and the total."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.documents.wording.formatting import truncate_line
from wizard.flow.outcome import offered_headline
from wizard.model.values.text import Text
from wizard.offer.editing.server_prices import has_example_prices
from wizard.ui.tender.shown_bid import ShownBid
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.results.price import example_prices_label, mark_old_prices


class BidHeader(QWidget):
    """Without a design, it has no price."""

    def __init__(self) -> None:
        super().__init__()
        self.missing_file = ""
        self.title = create_label("", "title", wrap=True)
        self.lead = create_label("", wrap=True)
        self.total = create_label("", "title")
        self._term = create_label("", "caption")
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setVerticalSpacing(2)
        grid.setColumnStretch(0, 1)
        for row, (left, right) in enumerate(((self.title, self.total), (self.lead, self._term))):
            grid.addWidget(left, row, 0)
            grid.addWidget(right, row, 1, Qt.AlignmentFlag.AlignRight)

    def show_bid(self, bid: ShownBid, buyer: str) -> None:
        self.title.setText(tr("Bid for {name}", name=truncate_line(buyer, 80)) if buyer.strip() else tr("Tender"))
        self.lead.setText(localise(self._describe_list(bid)))
        for label in (self.total, self._term):
            label.setVisible(bid.draft is not None)
        if bid.draft is not None:
            offer = bid.draft.offer
            total = f"{i18n.current_language().number(round(offer.total_net))} {offer.currency}"
            self.total.setText("…" if bid.is_outdated else total)
            terms = tr("net, {n:year|years}", n=offer.years)
            if has_example_prices(offer.assessment, offer.project.offer):
                terms = f"{terms}, {localise(example_prices_label(offer.price_age))}"
            mark_old_prices(self._term, offer.price_age)
            self._term.setText(terms)

    def _describe_list(self, bid: ShownBid) -> Text:
        if bid.opened is None and self.missing_file:
            return Text("The buyer’s list {name} is no longer there. Your answers are kept.", name=self.missing_file)
        if bid.opened is None:
            return Text("Workbook, CSV or Word; the file is never modified. From a PDF or a portal, paste the text.")
        if bid.opened.requirement_list is None:
            return Text("Select the requirements column and, if there is one, the answer column.")
        name = tr("Pasted text") if bid.opened.is_pasted else bid.opened.path.name
        listed = Text("{n:requirement|requirements} ({name})", n=len(bid.answers), name=name)
        positions = 0 if bid.opened.schedule is None else len(bid.opened.schedule.positions)
        if bid.opened.has_only_schedule:
            listed = Text("{n:position|positions} ({name})", n=positions, name=name)
        elif positions:
            names = name if bid.opened.schedule_path is None else f"{name}, {bid.opened.schedule_path.name}"
            listed = Text(
                "{n:requirement|requirements} and {m:position|positions} ({name})",
                n=len(bid.answers),
                m=positions,
                name=names,
            )
        design = None if bid.draft is None else offered_headline(bid.draft.offer.assessment)
        return listed if design is None else Text("{design}, for {requirements}", design=design, requirements=listed)
