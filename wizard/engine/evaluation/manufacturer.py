"""Name the new servers that are not from the chosen manufacturer, because they were quoted, priced or fixed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.part_search.pins import PIN_RULE
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.context import Context
from wizard.model.labels.names import abbreviate_names, join_texts, join_with_and
from wizard.model.parts.catalogue import ConfiguredPlatform
from wizard.model.parts.new_servers import NewServers, new_servers
from wizard.model.results.design import Design
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

OTHER_MANUFACTURER_KEY: Final = f"{PIN_RULE}/vendor"


def with_manufacturer_checked(design: Design, context: Context) -> Design:
    """Return a design with one warning that names all new servers of other manufacturers, if it has any."""
    answers = context.answers
    if not answers.has_pins(("vendor",)):
        return design
    others: dict[tuple[str, str], list[NewServers]] = {}
    for servers in new_servers(design.configuration):
        chosen = _chosen_manufacturer(servers, answers)
        if chosen is not None and not servers.model.is_made_by(chosen):
            others.setdefault((chosen, "/".join(servers.model.makers)), []).append(servers)
    findings = list(_check_quorum_host(design, context))
    if others:
        sentences = (_describe_others(servers, chosen, maker) for (chosen, maker), servers in others.items())
        findings.append(context.finding(Level.WARNING, OTHER_MANUFACTURER_KEY, join_texts(sentences, " ")))
    return replace(design, findings=sort_by_severity((*findings, *design.findings))) if findings else design


def _check_quorum_host(design: Design, context: Context) -> Iterator[Finding]:
    """Say that the QDevice's machine is no server of the manufacturer, since the bill calls it a witness server."""
    host = design.configuration.quorum_host
    maker = context.answers.pins.vendor
    if maker is not None and host is not None and not host.owned and host.part.generic:
        text = Text("The witness server only provides a vote. It is a small generic machine, not one from {maker}.")
        yield context.advice("limit", f"{PIN_RULE}/witness", text.filled(maker=maker))


def _chosen_manufacturer(servers: NewServers, answers: Answers) -> str | None:
    """Return the manufacturer that applies to some servers: that of their cluster or site, or else the project's."""
    cluster = servers.cluster
    if cluster is None:
        return answers.pins.vendor
    site_name = cluster.site or answers.main_site.name
    own = [site.preferences for site in answers.sites if site.name == site_name]
    if cluster.name is not None:
        further = (other for other in answers.further_clusters if other.name == cluster.name)
        own = [other.preferences for other in further if (other.site or site_name) == site_name]
    return next((pins.vendor for pins in own if pins.vendor), answers.pins.vendor)


def _describe_others(servers: Sequence[NewServers], chosen: str, maker: str) -> Text:
    count = sum(equal.quantity for equal in servers)
    if maker:
        text = Text("{servers} remain from {maker} instead of {chosen}.")
        if count == 1:
            text = Text("{servers} remains from {maker} instead of {chosen}.")
    else:
        text = Text("{servers} remain generic models instead of ones from {chosen}.")
        if count == 1:
            text = Text("{servers} remains a generic model instead of one from {chosen}.")
    names = Text("{name:title}", name=join_with_and(list(_names_of(servers))))
    return text.filled(servers=names, maker=maker, chosen=chosen)


def _names_of(servers: Sequence[NewServers]) -> Iterator[Text]:
    nodes = [equal for equal in servers if equal.role == "compute"]
    if nodes:
        yield _name_of_nodes(nodes)
    if any(equal.role == "tie-breaker" for equal in servers):
        yield Text("the witness server")
    backup_count = sum(equal.quantity for equal in servers if equal.role == "backup")
    if backup_count:
        yield Text("the backup server") if backup_count == 1 else Text("the backup servers")


def _name_of_nodes(nodes: Sequence[NewServers]) -> Text:
    is_single = sum(equal.quantity for equal in nodes) == 1
    if all(isinstance(equal.model, ConfiguredPlatform) for equal in nodes):
        name = Text("the quoted node") if is_single else Text("the quoted nodes")
    else:
        name = Text("the node") if is_single else Text("the nodes")
    places = list(dict.fromkeys(equal.cluster.key for equal in nodes if equal.cluster and equal.cluster.key))
    return Text("{role} ({cluster})", role=name, cluster=abbreviate_names(places)) if places else name
