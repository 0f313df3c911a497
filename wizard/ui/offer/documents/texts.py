"""The row for the seller's own words: the introduction, and the reason for a revision."""

from __future__ import annotations

from PySide6.QtCore import Qt

from wizard.documents.offer.summary.proposal import standard_introduction
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.inputs.seller_text import SellerText
from wizard.model.labels.field_table import FIELDS
from wizard.model.sales.offer import Offer
from wizard.offer.seller_texts import (
    current_reason,
    describe_outdated_introduction,
    has_introduction,
    introduction_for,
    reason_for,
)
from wizard.ui.offer.documents.row import RowFields, RowState, SubjectRow
from wizard.ui.offer.seller_text import SellerTextEditor
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import TextCodec
from wizard.ui.widgets.base import set_style_property
from wizard.ui.widgets.fields.form import LineField, ValueAccessor

_INTRODUCTION = "offer.introduction"
_REASON = "offer.revision_reason"


class TextsRow(SubjectRow):
    """It opens when the introduction becomes outdated, and never by typing."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Texts"), "texts")
        self._offer: Offer | None = None
        self._was_outdated = False
        self.introduction = SellerTextEditor(session, _INTRODUCTION, FIELDS[_INTRODUCTION].label, self._written_now)
        self.reason = LineField(
            session,
            _REASON,
            FIELDS[_REASON].label,
            TextCodec(),
            placeholder=tr("For example: As you requested, we have added the warehouse system."),
            accessor=ValueAccessor(self._reason_of, self._with_reason),
        )
        self._fields = RowFields(session, self.introduction, self.reason)
        self.fold = self.add_fold("change-texts", self._fields)
        self.fold.toggled.connect(self._show_summary)

    def _written_now(self, text: str) -> SellerText:
        assert self._offer is not None
        return introduction_for(self._offer, text)

    def _reason_of(self, project: Project) -> str:
        reason = None if self._offer is None else current_reason(self._offer, project.offer.revision_reason)
        return "" if reason is None else reason.text

    def _with_reason(self, project: Project, text: str | None) -> Project:
        reason = reason_for(self._offer, text) if self._offer is not None and text and text.strip() else None
        return with_answer(project, _REASON, reason)

    def show_state(self, state: RowState) -> None:
        # The editor gives the reason beside its buttons.
        points = [point._replace(reasons=()) for point in state.points]
        super().show_state(state._replace(points=points))
        offer = self._offer = state.internal
        self.setVisible(state.is_offer and offer is not None and has_introduction(offer))
        if offer is None or self.isHidden():
            return
        language = self.session.services.language(offer.project.customer.language)
        outdated = describe_outdated_introduction(offer)
        standard = Formatter(language, offer.currency).render(standard_introduction(offer))
        self.introduction.show_text(standard, localise(outdated))
        self.reason.setVisible(offer.draft and bool(offer.project.revisions))
        self.reason.refresh()
        self._fields.close_gaps()
        set_style_property(self.summary, "level", "" if outdated is None else "warning")
        if outdated is not None and not self._was_outdated:
            self.open_unasked(self.fold)
        self._was_outdated = outdated is not None
        self._show_summary()

    def _show_summary(self) -> None:
        """Show the seller's words, unless the open editor has them."""
        offer = self._offer
        if self._was_outdated:
            self.show_summary(tr("Check your introduction"))
        elif offer is None or self.fold.is_open:
            self.summary.clear()  # It stays visible, as it keeps the link at the right edge.
        else:
            self.show_summary(offer.introduction or offer.revision_reason, tr("Standard texts"))

    def is_settled(self, state: RowState) -> bool:
        return state.offer is not None and bool(state.offer.introduction)

    def go_to_point(self) -> None:
        self.fold.button.setChecked(True)
        self.introduction.setFocus(Qt.FocusReason.TabFocusReason)
