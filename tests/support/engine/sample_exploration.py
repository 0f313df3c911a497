"""An exploration with invented figures."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from fractions import Fraction

from wizard.model.parts.topology import Topology
from wizard.model.results.exploration import (
    DesignSummary,
    Difference,
    Exploration,
    PricedAnswer,
    PricedQuestion,
    Variant,
)
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, TIB

D = Decimal


def design_summary(net: str) -> DesignSummary:
    return DesignSummary(Topology.HCI_CEPH, 4, 128, 2 * TIB, 30 * TIB, D(net), Fraction(1, 10))


EXPLORATION = Exploration(
    recommended=design_summary("1000.00"),
    lasts_until=date(2030, 11, 22),
    variants=(
        Variant(
            kind="standard",
            title=Text("Economy"),
            given_up=(Text("One node less."),),
            figures=design_summary("900.00"),
            difference=Difference(-1, -32, -512 * GIB, 0, D(-100)),
            missing_net=None,
            lasts_until=None,
        ),
        Variant(
            kind="standard",
            title=Text("Performance"),
            given_up=(),
            figures=design_summary("1250.00"),
            difference=None,
            missing_net=D(50),
            lasts_until=date(2032, 11, 22),
        ),
    ),
    assumptions=(
        PricedQuestion(
            Text("How busy are the VMs?"),
            (PricedAnswer("a", Text("Idle (same price)"), D(0)), PricedAnswer("b", Text("Busy (+70 EUR)"), D(70))),
        ),
    ),
)
