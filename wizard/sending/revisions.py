"""Freeze an offer as a revision."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.requirements.usage_sizing import leaves_shrinking_open
from wizard.flow.drill import offer_with_drill_results
from wizard.model.inputs.offer_terms import SentPosition
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import (
    without_revisions,
)
from wizard.model.results.promised_figures import promised_figures
from wizard.model.sales.offer import Offer
from wizard.model.stored.sent_result import result_of
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.offer.checks.send_checks import group_remarks_by_reason
from wizard.offer.currency import at_prices_of, with_entered_currency
from wizard.offer.items.schedule_options import with_current_options
from wizard.offer.items.sent_prices import sent_terms
from wizard.offer.offer_number import with_final_number
from wizard.offer.revision_labels import is_last_sent_offer
from wizard.offer.scope.service_scope import check_text_language
from wizard.offer.scope.services import with_current_services
from wizard.persistence import languages
from wizard.project.renewals import with_renewals_decided
from wizard.project.trade_offs import with_shown_trade_offs


def check_sendable(project: Project, offer: Offer) -> None:
    """Raise InputFault if a blocker prevents sending, or the offer is unchanged since it was last sent."""
    if is_last_sent_offer(project, offer):
        raise InputFault(
            Text(
                "revisions: nothing has changed since the last one was sent; start the next one with the same hardware "
                "at today’s prices (--reprice), or size again (--size-again)"
            )
        )
    if not offer.sendable:
        blockers = group_remarks_by_reason(remark for remark in offer.remarks if remark.level == "blocker")
        raise InputFault(*(Text("offer: {reason}", reason=text) for text in blockers))


def freeze_revision(project: Project, offer: Offer, language: Language) -> Project:
    """Return the project with this offer frozen as a revision; only one in the internal view keeps its costing.

    Raises
    ------
    InputFault
        See :func:`check_sendable`.
    """
    check_sendable(project, offer)
    if foreign_texts := tuple(check_text_language(offer, language.code)):
        raise InputFault(*(Text("offer: {reason}", reason=text) for text in foreign_texts))
    number = project.offer.number or offer.number
    currency = offer.assessment.catalogue_currency or offer.currency
    project = with_entered_currency(at_prices_of(project, offer.assessment), currency)
    project = with_renewals_decided(with_shown_trade_offs(project, offer.assessment), offer.date)
    project = with_current_options(with_current_services(project, offer.sized.configuration), offer)
    project = with_final_number(project, number)
    revision = Revision(
        label=offer.revision,
        date=offer.date,
        number=number,
        mode=offer.mode,
        topology=offer.topology,
        currency=offer.currency,
        years=offer.years,
        once_net=offer.once_net,
        per_year_net=offer.per_year_net,
        total_net=offer.total_net,
        valid_until=offer.valid_until,
        fingerprint=offer.assessment.fingerprint,
        particulars=offer.particulars,
        asked=without_revisions(project),
        positions=tuple(_sent_positions(offer, language)),
        configuration=offer.sized.configuration,
        unedited_configuration=offer.sized.unedited,
        promised=promised_figures(offer.sized),
        has_mail_gateway_vms=bool(project.mail_gateways) and not project.own_mail_gateway_hosts,
        encrypts_backups=offer.sized.encrypts_backups,
        spares_databases=leaves_shrinking_open(project.workload),
        ups=tuple(location.ups.units for location in offer.sized.locations if location.ups),
        result=result_of(offer_with_drill_results(offer), [languages.language(code) for code in languages.LANGUAGES]),
        indicative=offer.assessment.catalogue_indicative,
        standard=offer.assessment.standard,
    )
    return project.model_copy(update={"revisions": (*project.revisions, revision), "next_revision": None})


def _sent_positions(offer: Offer, language: Language) -> Iterator[SentPosition]:
    for line in offer.lines:
        if not line.dropped:
            yield SentPosition(
                number=line.position,
                key=line.key,
                kind=line.kind,
                text=line.text.render(language),
                quantity=line.quantity,
                unit=line.unit,
                per=line.per,
                unit_net=line.unit_net,
                net=line.net,
                counted=line.counted,
                terms=sent_terms(line),
                location=line.location,
            )
