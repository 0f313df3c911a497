"""The line below the picture that says which prices of a seller's design are still examples."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QPushButton, QVBoxLayout, QWidget

from wizard.choices.design.example_line import ExampleLine, example_lines
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.values.judgement import Level
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.priced_choices import apply_after_asking, format_difference
from wizard.ui.widgets.wrapping_row import WrappingRow


class ExamplePricesLine(QWidget):
    """It stays visible while its frame is hidden, so that its pricer notices when the page is shown."""

    changed = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._changes: dict[QPushButton, PricedChange] = {}
        self.pricer: BackgroundPricer[ExampleLine | None] = BackgroundPricer(session, self._price, None, self)
        self.pricer.priced.connect(self.refresh)
        self.server_label = create_label("", wrap=True)
        self.examples_label = create_label("", wrap=True)
        self.use_server_button = create_button(tr("Use it"), "link", name="use-own-server")
        self.request_button = create_button(tr("Request prices"), "link", name="request-prices")
        self.only_own_button = create_button("", "link", name="only-own-parts")
        self.examples_button = create_button("", "link", name="use-example-parts")
        self.request_button.clicked.connect(self._open_request)
        for button in (self.use_server_button, self.only_own_button, self.examples_button):
            button.clicked.connect(self._apply_change)
        self._widgets = (
            self.server_label,
            self.use_server_button,
            self.examples_label,
            self.request_button,
            self.only_own_button,
            self.examples_button,
        )
        self._row = WrappingRow(self._widgets, gaps=(10, 0))
        self.frame = QFrame()
        self.frame.setProperty("role", "notice")
        self.frame.setProperty("level", str(Level.ADVICE))
        inner = QVBoxLayout(self.frame)
        inner.setContentsMargins(14, 5, 8, 5)
        inner.addWidget(self._row)
        outer = QVBoxLayout(self)
        outer.setContentsMargins(0, 0, 0, 0)
        outer.addWidget(self.frame)
        outer.addStretch()  # Otherwise the hidden frame limits the size of the column that holds this widget.
        self.frame.hide()
        session.project_changed.connect(self.refresh)

    def _price(self, pricer: ChangePricer) -> Iterator[ExampleLine]:
        return example_lines(pricer, self._session.services.sizer())

    def refresh(self) -> None:
        """Show what is known. While a changed design is checked, the line keeps its place but no old figure."""
        self.pricer.update()
        line = self.pricer.prices
        if line is None and self._session.assessment is None:
            line = ExampleLine()
        if line is None:
            self.examples_label.setText(tr("Checking for example prices …"))
            self._row.show_only([self.examples_label])
            return
        self._row.show_only(list(self._show_line(line)))
        self.frame.setVisible(bool(line))
        self.changed.emit()

    def _show_line(self, line: ExampleLine) -> Iterator[QWidget]:
        """Fill the widgets that a line needs, and yield them."""
        self._changes = {}
        if line.server is not None:
            self.server_label.setText(localise(line.server.text))
            yield self.server_label
            if line.server.change is not None:
                yield self._offer_change(self.use_server_button, line.server.change)
        if line.examples is not None:
            self.examples_label.setText(localise(line.examples))
            yield self.examples_label
            yield self.request_button
        for button, change in ((self.only_own_button, line.only_own), (self.examples_button, line.with_examples)):
            if change is not None:
                button.setText(f"{localise(change.title)} · {format_difference(change)}")
                yield self._offer_change(button, change)

    def _offer_change(self, button: QPushButton, change: PricedChange) -> QPushButton:
        self._changes[button] = change
        description = " ".join(localise(text) for text in (change.details, change.describe_side_changes()) if text)
        button.setAccessibleName(f"{localise(change.title)} · {format_difference(change)}")
        button.setAccessibleDescription(description)
        button.setToolTip(escape_tooltip(description) if description else "")
        return button

    def _apply_change(self) -> None:
        change = next(change for button, change in self._changes.items() if button is self.sender())
        apply_after_asking(self._session, change)

    def _open_request(self) -> None:
        self._session.documents.choose("request")
        self._session.documents.order_changed.emit()
        self._session.navigation.documents_requested.emit()
