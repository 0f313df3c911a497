"""How selling prices follow from costs: markup or margin, and the minimum margin."""

from __future__ import annotations

from decimal import Decimal

from wizard.flow.project.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.ui.offer.remember import RememberMargin
from wizard.ui.offer.terms.section_terms import SectionTermsPanel
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.form import ValueAccessor
from wizard.ui.widgets.fields.project_fields import ProjectFields, create_line_field


def exclusive_pricing_accessor(name: str, other: str) -> ValueAccessor:
    """Return an accessor for the pricing field ``name`` that clears ``other`` when a value is set."""

    def set_value(project: Project, value: Decimal | None) -> Project:
        if value is not None:
            project = with_answer(project, f"offer.{other}", None)
        return with_answer(project, f"offer.{name}", value)

    return ValueAccessor(lambda project: getattr(project.offer, name), set_value)


class PricingCard(Card):
    """The pricing terms besides the footer's margin; visible only while costs are shown."""

    def __init__(self, session: Session) -> None:
        hint = tr(
            "Based on the purchase price, if it is known and no selling price is set. The customer does not see this."
        )
        super().__init__(tr("Pricing"), hint)
        self._session = session
        accessor = exclusive_pricing_accessor("markup_percent", "margin_percent")
        markup = create_line_field(session, "offer.markup_percent", accessor)
        paths = ("offer.usual_margin_percent", "offer.margin_floor_percent", "offer.margin_reason")
        self._fields = ProjectFields(session, markup, *paths)
        self.add(self._fields)
        self._remember = RememberMargin(session)
        self.add(self._remember)
        title = tr("By section: markup or margin")
        self.section_terms = SectionTermsPanel(session, title, "internal")
        self.add(self.section_terms)

    def refresh(self) -> None:
        """Show the project's values."""
        self.setVisible(self._session.shows_costs)
        self._fields.refresh()
        self._remember.refresh()
