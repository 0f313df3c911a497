"""The foot of the start page, which names the prices in use."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Final

from PySide6.QtWidgets import QFrame, QHBoxLayout

from wizard.ui.start.tasks import TASK_TITLES, ChooseTask, create_task_button
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_label, set_button_text, set_style_property

if TYPE_CHECKING:
    from wizard.ui.state.services import Services

_HEIGHT: Final = 46


class PriceFoot(QFrame):
    """Keeps its height while the catalogue has not been read."""

    def __init__(self, choose: ChooseTask) -> None:
        super().__init__()
        self.setObjectName("price-foot")
        self.setMinimumHeight(_HEIGHT)
        self.title = create_label("", "small-label")
        self.details = create_label("", "caption")
        self.details.setMinimumWidth(1)
        self._link = create_task_button("start-prices", choose)
        self._link.hide()
        row = QHBoxLayout(self)
        row.setContentsMargins(32, 0, 32, 0)
        row.setSpacing(10)
        for widget in (self.title, self.details, self._link):
            row.addWidget(widget)
        row.addStretch(1)

    def show_prices(self, services: Services) -> None:
        """Name the prices, unless that would wait for a share. A notice above the page reports an unreadable file."""
        from wizard.model.sales.prices_in_use import describe_catalogue_prices

        if services.own_files.has_selection and services.own_files.catalogue.last is None:
            return
        with suppress(*services.faults):
            sizer = services.sizer()
            fresh_months = sizer.rulebook.whole("estimate.example_price_months")
            prices = describe_catalogue_prices(sizer.catalogue, services.today(), fresh_months)
            self.title.setText(localise(prices.title))
            set_style_property(self.title, "level", "warning" if prices.are_old else "")
            self.details.setText(localise(prices.details))
            link = tr("Load a newer list …") if prices.are_own else localise(TASK_TITLES["start-prices"])
            set_button_text(self._link, link)
            self._link.show()
