"""The first tab of the offer: its items and totals."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.documents.words import Voice
from wizard.model.names import BILL_GROUPS, SHORT_KINDS
from wizard.model.offer import BillGroup, Offer
from wizard.model.text import Text
from wizard.ui.offering.positions import Positions
from wizard.ui.offering.tab import Shown, Tab
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, label
from wizard.ui.widgets.tables.sums import Sum, Sums

_APART: Final = 32


def _sums(offer: Offer, voice: Voice) -> Iterator[Sum]:
    """Yield the total lines shown below the bill."""
    for number, one in enumerate(offer.discounts):
        less = one.once_net + offer.years * one.per_year_net
        words = tr("Overall discount of {percent:number} %, full term", percent=one.percent)
        yield Sum(f"discount-{number}", words, voice.money(-less))
    yield Sum("0", tr("One-off, net"), voice.money(offer.once_net))
    yield Sum("1", tr("Per year, net"), voice.money(offer.per_year_net))
    yield Sum("2", _over(offer.years), voice.money(offer.total_net), chief=True)
    if len(offer.vat_lines) > 1:
        for number, rate in enumerate(offer.vat_lines):
            words = tr("VAT {percent:number} % on {net}", percent=rate.percent, net=voice.money(rate.net))
            yield Sum(f"rate-{number}", words, voice.money(rate.vat))
    yield Sum("3", _vat(offer), voice.money(offer.vat.vat))
    yield Sum("4", tr("Total, gross"), voice.money(offer.vat.gross))
    if offer.optional_once_net or offer.optional_per_year_net:
        yield Sum("options", tr("With all options, net"), voice.money(offer.with_options_net))


def _vat(offer: Offer) -> str:
    vat = offer.vat
    if offer.reverse_charge:
        return tr("VAT: reverse charge")
    if vat.percent is None:
        return tr("VAT ({country})", country=vat.country)
    return tr("VAT {percent:number} % ({country})", percent=vat.percent, country=vat.country)


def _over(years: int) -> str:
    return tr("Over {n:year|years}, net", n=years)


def _group(group: BillGroup, voice: Voice) -> Sum:
    sums = [voice.money(group.once_net)] if group.once_net or not group.per_year_net else []
    if group.per_year_net:
        sums.append(tr("{net} per year", net=voice.money(group.per_year_net)))
    if group.beside is not None:
        sums = [voice.name(SHORT_KINDS, group.beside)]
    name = group.title or voice.name(BILL_GROUPS, group.key)
    return Sum(group.key, f"{group.number} {name}", " + ".join(sums))


class BillTab(Tab):
    """The offer's items and totals, with notes on how reliable the prices are."""

    title = Text("Bill of materials")

    def cards(self) -> Iterator[QWidget]:
        """Yield the card with the items and totals."""
        card = Card(
            tr("Bill of materials"),
            tr("Edit text, quantity, price and discount directly in the table; the sizing does not change."),
        )
        # Repeat the total at the top, so that it is visible while prices are edited during a call.
        self.chief_name, self.chief = label("", "quiet"), label("", "figure")
        self.chief.setObjectName("offer-chief")
        for part in (self.chief_name, self.chief):
            card.head.addWidget(part)
        self.bill = Positions(self.session)
        self.groups, self.totals = Sums("offer-group", left=True), Sums("offer-total")
        sums = QHBoxLayout()
        sums.setSpacing(_APART)
        for beside in (self.groups, self.totals):
            sums.addWidget(beside, 1, Qt.AlignmentFlag.AlignTop)
        self.remarks = label("", "caption", wrap=True)
        card.add(self.bill)
        card.body.addLayout(sums)
        card.add(self.remarks)
        yield card

    def show_offer(self, shown: Shown) -> None:
        """Show the items and totals."""
        offer, voice = shown.offer, shown.voice
        self.bill.show_offer(offer, voice)
        self.chief_name.setText(_over(offer.years))
        self.chief.setText(voice.money(offer.total_net))
        self.groups.show_sums(_group(group, voice) for group in offer.groups)
        self.totals.show_sums(_sums(offer, voice))
        remarks = [tr("The bundled prices are indicative.")] if offer.assessment.catalogue_indicative else []
        if offer.lacking is not None:
            remarks.insert(0, voice.say(offer.lacking))
        if offer.project.offer.package_price:
            remarks.append(tr("The customer’s files show a package price instead of these prices."))
        if offer.stale:
            remarks.append(tr("At least one price has expired."))
        if offer.estimated:
            remarks.append(tr("At least one price is estimated."))
        self.remarks.setText(" ".join(remarks))
        self.remarks.setVisible(bool(remarks))
