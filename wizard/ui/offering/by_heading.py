"""Terms for individual sections of the offer, in a collapsible table below the offer-wide terms."""

from __future__ import annotations

from wizard.model.commercial import KEPT
from wizard.model.offer import View
from wizard.ui.models.headings import HeadingsModel
from wizard.ui.offering.tab import Shown
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.fold import Fold
from wizard.ui.widgets.tables.edited import EditedView, Refusals


class ByHeading(Fold):
    """The table of sections, with its rejected input listed below."""

    def __init__(self, session: Session, words: str, view: View, *, name: str) -> None:
        super().__init__(words, name=name)
        self._model = HeadingsModel(session, view)
        self.table = EditedView(session, tr("Offer sections"), self._model, stretch=0)
        self.body.addWidget(self.table)
        # Rejected input stays visible while the table is collapsed.
        self.column.addWidget(Refusals(session, self._model.path))

    def show_offer(self, shown: Shown) -> None:
        """Show the sections of an offer."""
        self._model.speak(shown.voice)
        self.table.show_records(tuple(group for group in shown.offer.groups if group.key != KEPT))
