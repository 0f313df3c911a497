"""The row of designs above the configurator, with the buttons that keep and compare them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QPushButton, QSizePolicy, QWidget

from wizard.flow.configurator.prices import TabPrice, tab_price
from wizard.flow.configurator.tabs import DesignTab, design_tabs
from wizard.flow.results.options import keep_option, rename_option, selected_option, unused_option_name
from wizard.model.assessment import Assessment
from wizard.model.project import MAX_OPTIONS, Project
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.parsers import TextCodec
from wizard.ui.widgets.base import create_button, set_checked_silently
from wizard.ui.widgets.fields.form import LineField, ValueAccessor
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MAX_TITLE_LENGTH: Final = 22
_MAX_TABS_PER_ROW: Final = 6
_NAME_WIDTH: Final = 150


class _OptionNameField(LineField):
    is_compact = True


class DesignTabs(QWidget):
    """One button per design with its price. The checked one is offered."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._tabs: list[DesignTab] = []
        self._own_price = TabPrice(None)
        self._project_to_keep: Project | None = None
        session.assessed.connect(self._on_assessed)
        self.buttons: list[QPushButton] = []
        self._columns = ResponsiveColumns(_MAX_TABS_PER_ROW, gaps=(8, 6), fill=True)
        self.keep_button = create_button(tr("Keep as option"), name="keep-option")
        self.keep_button.clicked.connect(self._on_keep)
        accessor = ValueAccessor(self._option_name, self._with_option_name)
        self.name_field = _OptionNameField(
            session, "options", Text("Name of the option"), TextCodec(), accessor=accessor
        )
        self.name_field.setFixedWidth(_NAME_WIDTH)
        self.compare_button = create_button(tr("Compare"), name="compare")
        self.compare_button.clicked.connect(session.comparison_requested)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self._columns, 1)
        row.addSpacing(16)
        for widget in (self.keep_button, self.name_field, self.compare_button):
            row.addWidget(widget, 0, Qt.AlignmentFlag.AlignTop)

    def show_assessment(self, project: Project, assessment: Assessment) -> None:
        """Show the tabs of an assessed project; only the offered one has a price yet."""
        self._tabs, self._own_price = design_tabs(project, assessment), tab_price(project, assessment)
        while len(self.buttons) < len(self._tabs):
            self._add_button()
        for number, button in enumerate(self.buttons):
            button.setVisible(number < len(self._tabs))
        for button, tab in zip(self.buttons, self._tabs, strict=False):
            button.setObjectName(f"design-{tab.key}")
            button.setToolTip(escape_tooltip(localise(tab.hint or tab.title)))
            set_checked_silently(button, tab.is_offered)
        is_option = selected_option(project, assessment.chosen) is not None
        had_focus = self.keep_button.hasFocus()
        self.name_field.setVisible(is_option)
        self.name_field.refresh()
        if had_focus and is_option:
            self.name_field.setFocus(Qt.FocusReason.OtherFocusReason)
            self.name_field.edit.selectAll()
        self.keep_button.setVisible(not is_option)
        self.keep_button.setEnabled(assessment.chosen is not None and len(project.options) < MAX_OPTIONS)
        self.compare_button.setEnabled(assessment.chosen is not None)

    def _add_button(self) -> None:
        button = create_button("", "choice")
        button.setCheckable(True)
        button.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        button.toggled.connect(self._on_toggled)
        self.buttons.append(button)
        self._columns.add(button)

    def show_prices(self, prices: Mapping[str, TabPrice]) -> None:
        """Show the prices of the other tabs, as far as they are known."""
        for button, tab in zip(self.buttons, self._tabs, strict=False):
            price, title = self._own_price if tab.is_offered else prices.get(tab.key), localise(tab.title)
            short = title if len(title) <= _MAX_TITLE_LENGTH else f"{title[: _MAX_TITLE_LENGTH - 1]}…"
            button.setText(f"{short.replace('&', '&&')} · {_format_price(price)}")
            button.setAccessibleName(f"{title}, {_format_price(price)}")
        self._columns.arrange_widgets()

    def _on_toggled(self) -> None:
        button = self.sender()
        assert isinstance(button, QPushButton)
        tab = self._tabs[self.buttons.index(button)]
        set_checked_silently(button, tab.is_offered)
        if not tab.is_offered:
            self._session.apply_change(tab.select(self._session.project), tab.title)

    def _option_name(self, project: Project) -> str:
        assessment = self._session.assessment
        option = selected_option(project, assessment.chosen if assessment else None)
        return option.name if option else ""

    def _with_option_name(self, project: Project, name: str) -> Project:
        return rename_option(project, self._option_name(project), name)

    def _on_assessed(self) -> None:
        if self._project_to_keep is self._session.project:
            self._on_keep()
        self._project_to_keep = None

    def _on_keep(self) -> None:
        session = self._session
        # While the design is being sized, the click applies to the one that is about to appear.
        self._project_to_keep = None if session.project is session.assessed_project else session.project
        if self._project_to_keep is None and session.assessment and (design := session.assessment.chosen):
            name = unused_option_name(session.project, session.services.language(session.project.customer.language))
            session.apply_change(keep_option(session.project, design, name), Text("Keep as option"))


def _format_price(price: TabPrice | None) -> str:
    if price is None or price.total_net is None:
        return "…" if price is None else tr("no design")
    amount = tr("{n:number}", n=round(price.total_net))
    return amount if price.remark is None else f"{amount} ({localise(price.remark)})"
