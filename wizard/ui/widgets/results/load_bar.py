"""A bar that shows how much of a resource is in use."""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from wizard.model.results.assessment import Assessment
from wizard.model.results.loads import Load
from wizard.model.values.scales import round_down, round_up_demand
from wizard.model.values.text import Language
from wizard.model.values.units import GIB
from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import tr

_BAR_HEIGHT = 9
_MARK_HEIGHT = 15


class LoadBar(QWidget):
    """The share of a resource in use today and at the end of the planning period, with a mark at its limit."""

    def __init__(self, *, marks_limit: bool = True) -> None:
        super().__init__()
        self._marks_limit = marks_limit
        self.setFixedHeight(_MARK_HEIGHT)
        self.shares = (Fraction(0), Fraction(0), Fraction(1))
        """Today's share, the planned one and the limit."""

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the bar."""
        painter = QPainter(self)
        draw_load_bar(painter, QRectF(self.rect()), self.shares, marks_limit=self._marks_limit)
        painter.end()


def draw_load_bar(
    painter: QPainter, rect: QRectF, shares: tuple[Fraction, Fraction, Fraction], *, marks_limit: bool
) -> None:
    """Draw today's share and the planned one: amber above the limit, red above the capacity."""
    today, planned, limit = shares
    width = rect.width() - 2
    top = rect.center().y() - _BAR_HEIGHT / 2
    painter.save()
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    painter.setPen(Qt.PenStyle.NoPen)
    role = "accent"
    if planned > 1:
        role = "red"
    elif planned > limit:
        role = "amber"
    colour = theme.colour(role)
    track = (1, theme.colour("copies"), 1.0)
    for share, brush, opacity in (track, (planned, colour, 0.4), (today, colour, 1.0)):
        painter.setOpacity(opacity)
        painter.setBrush(brush)
        painter.drawRoundedRect(QRectF(rect.left(), top, width * float(min(share, 1)), _BAR_HEIGHT), 4, 4)
    if marks_limit:
        painter.setBrush(theme.colour("ink"))
        painter.drawRect(QRectF(rect.left() + width * float(limit), rect.top(), 2, rect.height()))
    painter.restore()


def format_load(load: Load, key: str, language: Language) -> str:
    """Return the load of a resource as in “292 of 442 GiB”."""
    format_value = load_unit(key, language)
    needed = load.needed
    if key == "memory":  # as in the sizing table
        needed = int(round_up_demand(Fraction(load.needed, GIB), Fraction(load.there, GIB), 0)) * GIB
    available = format_value(load.there)
    unit = available.lstrip("0123456789.,’'")
    return tr("{needed} of {available}", needed=format_value(needed).removesuffix(unit), available=available)


def load_unit(key: str, language: Language) -> Callable[[int], str]:
    """Return the format of a resource's figures. Memory is in GiB, as in the sizing; a tenth of a TiB is too coarse."""
    if key == "cores":
        return language.number
    if key == "memory":
        return lambda size: f"{language.number(round_down(Fraction(size, GIB), 0))} GiB"
    return language.capacity


def fill_limit(key: str, assessment: Assessment) -> Fraction:
    """Return the share of a resource above which its bar is amber."""
    limits = {"cores": assessment.max_core_fill, "memory": assessment.max_memory_fill, "gpu": Fraction(1)}
    return limits.get(key, assessment.max_storage_fill)
