"""The opening of an offer's first page: what we propose, the key facts and the picture."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any, Final

from wizard.documents.blocks import Block, KeyFigure, KeyFigures, Paragraph
from wizard.documents.formatting import MAX_SENTENCE_LENGTH, truncate_line
from wizard.documents.offer.changes import revision_blocks
from wizard.documents.offer.crowding import Crowding
from wizard.documents.offer.existing_servers import describe_decision
from wizard.documents.offer.key_facts import FACTS_PER_ROW, beside_picture, key_facts
from wizard.documents.offer.notices import blocker_notes, missed_requirement_notes
from wizard.documents.offer.opening import describe_contract_end, describe_system, describe_without_nodes
from wizard.documents.offer.picture import picture_blocks
from wizard.documents.offer.source import DocumentSource
from wizard.model.inputs.part_requirements import digest_of
from wizard.model.labels.names import HYPERVISOR_NAMES, join_texts, join_with_and
from wizard.model.results.current_clusters import current_clusters, plan_changes
from wizard.model.results.estate import project_estate
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text

_MAX_PARAGRAPHS: Final = 2
_SERVICE_KEYS: Final = ("service.installation", "service.migration", "service.training")


def proposal_blocks(source: DocumentSource, crowding: Crowding) -> Iterator[Block]:
    """Yield the notes on what the design misses, a revision's changes, the introduction, the facts and the picture."""
    offer = source.offer
    render = source.formatter.render
    yield from blocker_notes(source)
    yield from missed_requirement_notes(source)
    yield from revision_blocks(source, crowding)
    if goal := truncate_line(offer.project.offer.goal, MAX_SENTENCE_LENGTH):
        yield Paragraph(goal, "lead")
    own_words = offer.introduction.strip() if source.has_sellers_language else ""
    if own_words:
        yield from (Paragraph(line, "lead") for line in _paragraphs(own_words))
    elif introduction := render(standard_introduction(offer)):
        yield Paragraph(introduction, "lead", render(describe_system(offer.design)) if offer.design.has_nodes else "")
    shows_picture = Crowding.PICTURE_IN_SIZING not in crowding
    if offer.design.has_nodes:
        yield from _fact_blocks(source, shows_picture=shows_picture)
    elif own_words and (limits := " ".join(map(render, describe_without_nodes(offer)))):
        yield Paragraph(limits, "lead")  # Without key facts, the seller's words must not replace these.
    if shows_picture:
        yield from picture_blocks(source)


def _paragraphs(words: str) -> list[str]:
    """Keep the first line breaks, such as that after a salutation. More would push the total off the page."""
    lines = [" ".join(line.split()) for line in words.splitlines() if line.strip()]
    last = " ".join(lines[_MAX_PARAGRAPHS - 1 :])
    return [line for line in (*lines[: _MAX_PARAGRAPHS - 1], last) if line]


def _fact_blocks(source: DocumentSource, *, shows_picture: bool) -> Iterator[KeyFigures]:
    facts = key_facts(source.offer)
    shown = beside_picture(facts) if shows_picture else facts
    figures = []
    for fact in shown:
        label, value, note = map(source.format_sentence, (fact.label, fact.value, fact.note))
        is_sized = fact.subject in ("vms", "capacity", "existing")
        figures.append(KeyFigure(label, value, note, "glance" if is_sized else None))
    # A shorter row has wider columns, which suits the long sentences on existing servers.
    for start in range(0, len(figures), FACTS_PER_ROW):
        row = tuple(figures[start : start + FACTS_PER_ROW])
        yield KeyFigures(row, are_statements=True)


def standard_introduction(offer: Offer) -> Text:
    """Return what we propose, what that replaces, and which services are sold."""
    proposal = _describe_proposal(offer) if offer.design.has_nodes else describe_without_nodes(offer)
    return join_texts((*proposal, *_describe_services(offer), *describe_contract_end(offer)), " ")


def _describe_proposal(offer: Offer) -> Iterator[Text]:
    design = offer.design
    existing = offer.project.existing
    platform = HYPERVISOR_NAMES.get("proxmox" if existing.runs_proxmox else existing.hypervisor or "")
    hosts = project_estate(offer.project).hosts if existing.servers else 0
    if _only_extends(offer):
        text = Text("We propose to extend what you run today: {system}.")
    elif design.retained_nodes:
        text = Text("We propose {system}, for which we reuse existing servers.")
    elif hosts and platform:
        text = Text("We propose {system} to replace your {n:server|servers} running {platform}.")
        if hosts == 1:
            text = Text("We propose {system} to replace your server running {platform}.")
    elif hosts:
        text = Text("We propose {system} to replace your {n:server|servers}.")
        if hosts == 1:
            text = Text("We propose {system} to replace your server.")
    elif platform and offer.assessment.demand.guests:
        text = Text("We propose {system} to replace your {platform} environment.")
    else:
        text = Text("We propose {system}.")
    yield text.filled(system=describe_system(design), n=hosts, platform=platform or "")
    if standby := sum(nodes.count for nodes in design.standby_nodes):
        total = standby + sum(nodes.count for nodes in design.active_nodes)
        text = Text("{n:more server stands by|more servers stand by} at another site, which makes {total} in all.")
        yield text.filled(n=standby, total=total)


def _only_extends(offer: Offer) -> bool:
    """Return whether the offer adds parts to servers that already run Proxmox VE, and no node."""
    keeps_all = bool(offer.design.retained_nodes) and all(nodes.owned for nodes in offer.design.cluster_nodes)
    has_parts = any(line.counted and line.group == "nodes" for line in offer.lines)
    return keeps_all and has_parts and offer.project.existing.runs_proxmox


def _sold_services(offer: Offer) -> list[str]:
    sold = {line.key for line in offer.lines if line.counted}
    return [key for key in _SERVICE_KEYS if key in sold]


def _describe_services(offer: Offer) -> Iterator[Text]:
    phrases = {
        "service.installation": Text("fit the new parts") if _only_extends(offer) else Text("install the system"),
        "service.migration": Text("migrate your virtual machines (VMs)"),
        "service.training": Text("train your administrators"),
    }
    if sold := _sold_services(offer):
        yield Text("We will {services}.", services=join_with_and([phrases[key] for key in sold]))


def describe_replacement(offer: Offer) -> Iterator[Text]:
    """Yield why today's servers are replaced, and which clusters are merged. These open the chapter on the sizing."""
    design = offer.design
    if not design.has_nodes:
        return
    if not design.retained_nodes:
        yield from describe_decision(offer)
    if not design.blockers:
        yield from plan_changes(current_clusters(offer.project), design).describe()


def introduction_basis(offer: Offer, text: str) -> dict[str, str]:
    """Return the facts that a seller's introduction rests on. They do not depend on how we word them."""
    design = offer.design
    existing = offer.project.existing
    solution = [
        _figures(_describe_proposal(offer)) if design.has_nodes else _figures(describe_without_nodes(offer)),
        [cluster.topology for cluster in design.configuration.clusters],
        [bool(design.retained_nodes), existing.hypervisor],
        _figures(describe_contract_end(offer)),
    ]
    basis = {"count": str(offer.assessment.demand.guests), "solution": digest_of(solution)}
    basis["services"] = ", ".join(_sold_services(offer))
    by_subject: dict[str, list[Any]] = {}
    facts = key_facts(offer) if design.has_nodes else []
    for fact in facts:
        by_subject.setdefault(fact.subject, []).append([fact.kind, _figures((fact.label, fact.value, *fact.details))])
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
