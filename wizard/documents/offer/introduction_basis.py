"""The facts that a seller's own introduction was written for. Projects store them, so they must stay comparable."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import Any, Final, get_args

from wizard.documents.offer.key_facts import key_facts
from wizard.documents.offer.opening import describe_contract_end
from wizard.documents.offer.proposal import describe_proposal
from wizard.model.inputs.part_requirements import digest_of
from wizard.model.results.deal_facts import Service, design_facts
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.text import Text

_BACKUP_KINDS: Final = ("no-backup", "own-backup", "slow-link")


def introduction_basis(offer: Offer, text: str) -> dict[str, str]:
    """Return the facts that a seller's introduction rests on. They do not depend on how we word them."""
    design = offer.design
    existing = offer.project.existing
    solution = [
        _figures(describe_proposal(offer)),
        [cluster.topology for cluster in design.configuration.clusters],
        [bool(design.retained_nodes), existing.hypervisor],
        _figures(describe_contract_end(offer)),
    ]
    basis = {"count": str(offer.assessment.demand.guests), "solution": digest_of(solution)}
    sold = offer_facts(offer).services
    basis["services"] = ", ".join(f"service.{service}" for service in get_args(Service) if service in sold)
    by_subject: dict[str, list[Any]] = {}
    facts = key_facts(offer) if design.has_nodes else []
    has_failover = bool(design_facts(design).failovers)
    for fact in facts:
        if has_failover and fact.kind in _BACKUP_KINDS:  # Stored introductions lack these beside a failover.
            continue
        if fact.subject == "vms":  # Stored introductions count the containers as VMs.
            fact = fact._replace(value=Text("{n}", n=offer.assessment.demand.guests))
        # They also lack the name of the site in the capacity's label.
        label = () if fact.subject == "capacity" else (fact.label,)
        by_subject.setdefault(fact.subject, []).append([fact.kind, _figures((*label, fact.value, *fact.details))])
    basis |= {subject: digest_of(figures) for subject, figures in by_subject.items()}
    if any(character.isdigit() for character in text):
        basis["total"] = f"{offer.total_net:.2f} {offer.currency}"
    return basis


def _figures(texts: Iterable[Text]) -> list[str]:
    """Return the numbers, names and dates in some texts, in an order that their wording does not decide."""
    figures = []
    for text in texts:
        for _, value in text.values:
            if isinstance(value, Text):
                figures += _figures([value])
            else:
                figures.append(f"{value:%Y-%m}" if isinstance(value, date) else str(value))
    return sorted(figures)
