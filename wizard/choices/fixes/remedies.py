"""Price a remedy as the difference between the offers with and without it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial

from wizard.choices.availability.failure_levels import LEVEL_TITLES, achieved_failure_level
from wizard.choices.configurator.keeping import pricer_of, replaceable_servers
from wizard.choices.fixes.equal_hardware import changes_hardware, distinct_remedies, with_shared_effects
from wizard.choices.fixes.remedy_sites import with_sites_named
from wizard.choices.fixes.remedy_table import REMEDY_RULES, RemedyRule
from wizard.choices.fixes.upgrades import (
    added_switches_title,
    describe_faster_rebuild,
    describe_new_nodes,
    describe_other_nodes,
    further_node_title,
    with_switches_named,
)
from wizard.choices.purchases import Purchase, keeps_nodes, replaces_hardware
from wizard.choices.results.fact_changes import describe_worse_facts
from wizard.choices.sites.branches import describe_branch_hardware
from wizard.engine.hardware_changes.additions import with_requested_backup
from wizard.flow.offers import make_offer
from wizard.flow.outcome import main_site_design
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.design_parts import DesignPart
from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS, OPTIONAL_TERMS, OfferMode
from wizard.model.inputs.project import Customer, Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.labels.names import join_texts
from wizard.model.labels.part_kinds import part_noun
from wizard.model.parts.topology import Topology
from wizard.model.results.backup import ProviderLine, describe_long_transfer
from wizard.model.results.backup_facts import backup_links
from wizard.model.results.change_pricing import ChangePricer, PricedChange, SizeFunction
from wizard.model.results.design import Design
from wizard.model.results.line_keys import base_key, shares_by_base
from wizard.model.results.pools import lowers_storage
from wizard.model.sales.offer import EXTENSION_SOLUTION, Offer, Solution, default_solution
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.sales.remedy import Remedy, RemedyKey
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.faults import InputFault
from wizard.model.values.judgement import Level
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.progress import progress_stage
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_exact
from wizard.offer.items.position_edits import change_terms
from wizard.offer.items.remedy_options import (
    RemedyTrial,
    added_lines,
    option_basis,
    remedy_option_lines,
    without_remedy_option,
)
from wizard.offer.revision_labels import with_next_revision
from wizard.project.stored_hardware import offered_hardware, release_parts

_UPGRADES_OF_NODES = ("healing", "switches", "cards", "ceph-ports")
_SIMPLE_ADDITIONS = ("backup", "offsite", "offline", "ups")
_MAY_BUY_THE_SAME: tuple[tuple[RemedyKey, ...], ...] = (
    ("cards", "switches", "network", "ceph-ports", "restore"),
    ("memory", "healing"),
)
"""The remedies that may all come down to the same cards and switches, or to one further node."""
_VENDOR_FIELDS = (
    "vendor",
    "contact",
    "address",
    "tax_number",
    "delivery",
    "payment",
    "number_prefix",
    "service_terms",
    *OPTIONAL_TERMS,
)
_LAST_TRIALS = EqualityCache[tuple[object, ...], tuple[RemedyTrial, ...]](maxsize=1)
"""The preview asks again after each field that is typed."""


def with_remedies(offer: Offer, full_project: Project, size: SizeFunction, *, lists_all: bool = False) -> Offer:
    """Add the remedies that an offer lists, in either view; ``full_project`` is the vendor's project.

    A budgetary quote lists the simple additions and the seller's optional items. A binding offer has no guessed price,
    so it lists only those items. A bid lists nothing. ``lists_all`` asks for every remedy, as in a self-assessment.
    """
    if offer.mode == "tender":
        return offer
    is_budgetary = offer.mode == "indication"
    if is_budgetary and (lists_all or offer.self_assessment):
        trials = _cached_trials(offer, full_project, size, REMEDY_RULES)
        listed = [trial for trial in trials if not _is_only_an_answer(trial)]
    else:
        rules = [rule for rule in REMEDY_RULES if _may_be_listed(rule, offer)]
        trials = _cached_trials(offer, full_project, size, rules) if rules else ()
        listed = [trial for trial in trials if trial.remedy.positions or (is_budgetary and _is_simple_addition(trial))]
    return replace(offer, remedies=tuple(distinct_remedies(listed)))


def _may_be_listed(rule: RemedyRule, offer: Offer) -> bool:
    """Return whether a remedy is worth pricing for an offer."""
    if remedy_option_lines(offer, rule.key):
        return True
    # An optional item also states the effects of the remedies that turn out to buy the same hardware.
    for keys in _MAY_BUY_THE_SAME:
        if rule.key in keys and any(remedy_option_lines(offer, key) for key in keys):
            return True
    if offer.mode != "indication":
        return False
    if rule.key == "failover":
        return _has_nodes_for_restart(offer.sized)
    return rule.key in _SIMPLE_ADDITIONS


def _has_nodes_for_restart(design: Design) -> bool:
    """Return whether every cluster that runs VMs has a second node."""
    return all(cluster.design.node_count > 1 for cluster in design.clusters if cluster.role != "standby")


def _is_simple_addition(trial: RemedyTrial) -> bool:
    """Return whether an offer lists a remedy although the seller has not chosen it."""
    remedy = trial.remedy
    if remedy.key == "failover":
        return not changes_hardware(trial)
    if remedy.key not in _SIMPLE_ADDITIONS or _is_only_an_answer(trial):
        return False
    return not (remedy.is_alternative or replaces_hardware(trial.before.sized, trial.after.sized))


def _cached_trials(
    offer: Offer, project: Project, size: SizeFunction, rules: Iterable[RemedyRule]
) -> tuple[RemedyTrial, ...]:
    inputs = _without_parties(project), offer.topology, size, offer.date, tuple(rules)
    # ``size`` reads the branding's warranty, which can change while the window is open.
    return _LAST_TRIALS.get_or_compute((offer.particulars.warranty, *inputs), partial(find_remedies, *inputs))


def _without_parties(project: Project) -> Project:
    """Return a draft without its title, names and addresses, on which no price depends."""
    customer = Customer(language=project.customer.language, country=project.customer.country)
    terms = project.offer.model_copy(update={name: getattr(EMPTY_PARTICULARS, name) for name in _VENDOR_FIELDS})
    anonymous = project.model_copy(update={"title": "", "customer": customer, "offer": terms})
    # A name can be all that distinguishes a sent revision from the next draft, which has today's prices.
    if is_unchanged_since_sent(project) or is_unchanged_since_sent(anonymous):
        return project
    return anonymous


def _is_only_an_answer(trial: RemedyTrial) -> bool:
    """Return whether a remedy uses drives or a second server that are already offered, so there is nothing to order."""
    remedy = trial.remedy
    is_unchanged = not (remedy.once_net or remedy.per_year_net or added_lines(trial.before, trial.after))
    completes_copy = remedy.key == "offsite" and trial.before.sized.syncs_standby_only
    return (remedy.key in ("flash", "disk") or completes_copy) and is_unchanged and not remedy.positions


def find_remedies(
    project: Project, solution: Solution, size: SizeFunction, on: date, rules: Iterable[RemedyRule] = REMEDY_RULES
) -> tuple[RemedyTrial, ...]:
    """Return the cheapest remedy for each warning that a purchase can resolve.

    Raises
    ------
    InputFault
        If the solution itself cannot be offered.
    """
    if is_unchanged_since_sent(project):  # an extra would be part of the next revision
        project = with_next_revision(project, "same-hardware")
    assessment = size(project, on, depth="design")
    topology = None if solution in (EXTENSION_SOLUTION, default_solution(assessment)) else Topology(solution)
    if topology is not None:
        assessment = size(project, on)
    offer = make_offer(project, assessment, on=on, view="internal", topology=topology)
    if offer.at_cost:
        return ()
    if topology is not None:
        project = with_answers(project, {"preferences.topology": topology, "existing.keep_nodes": None})
    trials: list[RemedyTrial] = []
    rules = [rule for rule in rules if rule.applies_to(offer.design)]
    for number, rule in enumerate(rules):
        is_ordered = any(line.counted for line in remedy_option_lines(offer, rule.key))
        if is_ordered:
            continue
        pricer = pricer_of(without_remedy_option(project, rule.key), assessment, size, offer.date)
        with progress_stage(number, number + 1, total=len(rules)):
            best = _best_trial(rule, offer, pricer)
        if best is not None and not _repeats_further_node(best, trials) and not _saves_nothing(best):
            trials.append(best)
    return tuple(with_shared_effects(trials))


def _best_trial(rule: RemedyRule, offer: Offer, pricer: ChangePricer) -> RemedyTrial | None:
    """Return the best purchase for a rule. Fixed servers to which nothing can be added are sized again for it."""
    trials = list(_try_remedy(rule, offer, pricer))
    if not trials and (parts := _replaceable_parts(pricer.project, offer.sized)):
        released = replace(pricer, project=release_parts(pricer.project, parts))
        for trial in _try_remedy(rule, offer, released):
            trials.append(replace(trial, change=replace(trial.change, basis=pricer)))
    return min(trials, key=_trial_sort_key, default=None)


def _replaceable_parts(project: Project, design: Design) -> list[DesignPart]:
    """Return the fixed servers that a search may replace. Those without switches must be free to get some."""
    hardware = offered_hardware(design)
    servers = list(replaceable_servers(project, hardware))
    unswitched = {cluster.key for cluster in hardware.clusters if not cluster.switch_sets}
    return [*servers, *(DesignPart("switches", part.cluster) for part in servers if part.cluster in unswitched)]


def _saves_nothing(trial: RemedyTrial) -> bool:
    """Return whether a remedy moves VMs from flash to hard disks without lowering the price."""
    remedy = trial.remedy
    is_saving = remedy.key == "disk" and all(finding.level is Level.ADVICE for finding in remedy.mends)
    if not is_saving or remedy.positions:
        return False
    return trial.after.total_net >= trial.before.total_net


def _repeats_further_node(trial: RemedyTrial, earlier: Iterable[RemedyTrial]) -> bool:
    """Return whether the best design with switches is the one with a further node, which is already offered."""
    with_node = (other.after.sized.bill for other in earlier if other.remedy.key == "healing")
    return trial.remedy.key == "switches" and trial.after.sized.bill in with_node


def _trial_sort_key(trial: RemedyTrial) -> tuple[bool, bool, Decimal]:
    """Sort by price. The kind that was taken as an option comes first; then, if binding, those with firm prices."""
    taken = option_basis(trial.before.project, trial.remedy.key)
    is_other_kind = taken is not None and taken.purchase != trial.change.key
    prefers_firm = trial.before.mode != "indication" and (taken is None or taken.firm)
    return is_other_kind, prefers_firm and trial.remedy.estimated, trial.after.total_net


def _try_remedy(remedy_rule: RemedyRule, offer: Offer, pricer: ChangePricer) -> Iterator[RemedyTrial]:
    findings = offer.sized.findings if remedy_option_lines(offer, remedy_rule.key) else offer.findings
    relevant = [finding for finding in findings if remedy_rule.is_for(finding)]
    # Other findings may vanish with other hardware, but the remedy's price is not the price of resolving them.
    causes = [cause for finding in relevant for cause in finding.causes if cause.rule in remedy_rule.rules]
    target = next((cause for rule in remedy_rule.rules for cause in causes if cause.rule == rule), None)
    if target is None:
        return
    # A new copy would also add the one that a fixed backup lacks, which has a fix of its own.
    is_incomplete = offer.sized.backup is not None and any(finding.omits_request for finding in offer.sized.findings)
    taken = option_basis(offer.project, remedy_rule.key)
    stored = [purchase for purchase in remedy_rule.withdrawn if taken is not None and taken.purchase == purchase.key]
    for purchase in stored or remedy_rule.purchases:
        change = purchase.change(pricer, offer.sized)
        if change is None or (is_incomplete and purchase.addition is with_requested_backup):
            continue
        priced = pricer.price(change)
        after = _offer_of(priced, offer.mode, offer.date)
        if after is None or not _is_comparable(offer, after) or _undercuts_own_parts(offer, after):
            continue
        remaining = {
            (cause.rule, cause.level, cause.role) for finding in after.sized.findings for cause in finding.causes
        }
        resolved = {cause for cause in causes if (cause.rule, cause.level, cause.role) not in remaining}
        if target in resolved:
            mends = tuple(finding for finding in relevant if not resolved.isdisjoint(finding.causes))
            remedy = replace(_build_remedy(remedy_rule.key, purchase, offer, after), mends=mends)
            remedy = with_sites_named(remedy, offer.sized, after.sized)
            priced = replace(priced, title=remedy.title, details=remedy.effect, mends=mends)
            is_firm = partial(_is_firm, priced, offer, after)
            yield RemedyTrial(_at_option_price(remedy, offer), offer, after, priced, is_firm, purchase.effect)


def _offer_of(change: PricedChange, mode: OfferMode, on: date) -> Offer | None:
    if change.assessment is None or change.design is None:
        return None
    try:
        return make_offer(change_terms(change.project, mode=mode), change.assessment, on=on, view="internal")
    except InputFault:
        return None


def _is_firm(change: PricedChange, before: Offer, after: Offer) -> bool:
    """Return whether a binding offer could sell what a remedy adds, at the same price."""
    added = added_lines(before, after)
    if any(line.is_estimate for line in added):
        return False
    binding = _offer_of(change, "binding", after.date) if after.mode == "indication" else after
    blocked = {remark.key for remark in binding.remarks if remark.level == "blocker"} if binding else set()
    return binding is not None and not any(line.key in blocked for line in added)


def _undercuts_own_parts(before: Offer, after: Offer) -> bool:
    """Return whether a remedy is cheaper because an example price takes the place of one of the vendor's."""
    own_parts = {line.part for line in before.lines if line.goods and not before.has_example_price(line)}
    replaces_own = not own_parts <= {line.part for line in after.lines if line.counted}
    adds_example = any(after.has_example_price(line) for line in added_lines(before, after))
    return replaces_own and adds_example and after.total_net < before.total_net


def _is_comparable(before: Offer, after: Offer) -> bool:
    """Return whether the price difference covers everything the sizing adds and reveals no purchase price."""
    if after.at_cost or before.design.keeps_servers != after.design.keeps_servers:
        return False
    if _keys_on_request(after) - _keys_on_request(before):
        return False
    old = _sized_quantities(before)
    new = _sized_quantities(after)
    counted = {base_key(line.key) for line in after.lines if line.counted and not line.on_request}
    auto_sized = counted - {base_key(edit.key) for edit in after.project.offer.edits if edit.quantity is not None}
    return all(key in auto_sized for key, quantity in new.items() if quantity > old.get(key, 0))


def _keys_on_request(offer: Offer) -> set[str]:
    return {base_key(line.key) for line in offer.lines if line.on_request}


def _sized_quantities(offer: Offer) -> dict[str, int]:
    """Return the quantity of each sized line at all locations together, by its base key."""
    quantities = {}
    for key, shares in shares_by_base(offer.sized.bill).items():
        quantities[key] = sum(line.quantity for line in shares.values())
    return quantities


def _name_remedy(key: RemedyKey, purchase: Purchase, before: Offer, after: Offer) -> Text:
    """Return the title of a purchase, which says what it adds to this design."""
    if purchase.key == "takeover":
        if (before.sized.node_count, after.sized.node_count) == (1, 2):
            return Text("A second server")
        return LEVEL_TITLES[achieved_failure_level(after.sized)]
    if _completes_offsite_copy(purchase, before):
        return Text("Off-site copy of all VMs")
    if key == "backup" and offer_facts(after).backup.has_second_server:
        return Text("Backup, with a copy on a second server")
    if key == "healing":
        return further_node_title(before.sized, after.sized)
    if key == "switches":
        return added_switches_title(before.sized, after.sized)
    if key == "cards":
        return with_switches_named(purchase.title, before.sized, after.sized)
    return purchase.title


def _completes_offsite_copy(purchase: Purchase, before: Offer) -> bool:
    return purchase.key == "offsite-server" and before.sized.syncs_standby_only


def _build_remedy(key: RemedyKey, purchase: Purchase, before: Offer, after: Offer) -> Remedy:
    effect = _describe_effect(key, purchase.effect, after)
    if _completes_offsite_copy(purchase, before):
        effect = Text("The backup server at the standby site also receives the other VMs.")
    elif key == "ceph-ports":
        effect = describe_faster_rebuild(before.sized, after.sized)
    is_alternative = not _only_adds(before, after)
    if is_alternative and key in _UPGRADES_OF_NODES:
        effect = join_texts((effect, describe_other_nodes(after.sized)), " ")
    elif key == "healing" and (new_nodes := describe_new_nodes(after.sized)) is not None:
        effect = join_texts((effect, new_nodes), " ")
    elif key not in _UPGRADES_OF_NODES and (is_alternative or replaces_hardware(before.sized, after.sized)):
        effect = join_texts((effect, *_describe_side_effects(before.sized, after.sized)), " ")
    if worse := describe_worse_facts(offer_facts(before), offer_facts(after)):
        effect = join_texts((effect, *worse), " ")
    return Remedy(
        key=key,
        title=_name_remedy(key, purchase, before, after),
        is_alternative=is_alternative,
        effect=effect,
        mends=(),
        once_net=after.once_net - before.once_net,
        per_year_net=after.per_year_net - before.per_year_net,
        parts=_describe_part_changes(before, after),
        estimated=any(
            line.price_stale or line.price_estimated or line.price_indicative for line in added_lines(before, after)
        ),
    )


def _only_adds(before: Offer, after: Offer) -> bool:
    """Return whether an offer keeps the nodes of another, with no less storage and at no lower total."""
    if after.total_net < before.total_net or not keeps_nodes(before.sized, after.sized):
        return False
    return not lowers_storage(before.sized.storage, after.sized.storage)


def _describe_side_effects(before: Design, after: Design) -> Iterator[Text]:
    """Yield that an alternative replaces hardware, and the risks that come with it."""
    if after.node_count != before.node_count:
        yield Text(
            "You get {n:node|nodes} instead of {before}.",
            n=after.node_count,
            before=before.node_count,
        )
    if not keeps_nodes(before, after):
        yield _describe_replaced_nodes(before, after)
    else:
        remaining = after.configuration.parts()
        replaced = [part_noun(part) for part in before.configuration.parts().values() if part.id not in remaining]
        if nouns := dict.fromkeys(filter(None, replaced)):
            yield Text("The nodes stay; other models replace these items: {parts}.", parts=join_texts(nouns))
    known = {cause.key for finding in before.findings for cause in finding.causes}
    for finding in after.findings:
        is_risk = finding.level is Level.WARNING
        if is_risk and not finding.seller_only and known.isdisjoint(cause.key for cause in finding.causes):
            yield finding.text


def _describe_replaced_nodes(before: Design, after: Design) -> Text:
    """Describe the new nodes of the main cluster, or else those of the sites that change."""
    if not keeps_nodes(main_site_design(before), main_site_design(after)):
        return describe_other_nodes(after)
    earlier = {cluster.key: cluster.design for cluster in before.clusters}
    changed = [
        cluster
        for cluster in after.clusters
        if cluster.key in earlier and not keeps_nodes(earlier[cluster.key], cluster.design)
    ]
    texts = [describe_branch_hardware(after, [cluster.site or "" for cluster in changed if cluster.role == "branch"])]
    for cluster in changed:
        if cluster.role != "branch":
            texts.append(Text("{site}: {reason}", site=cluster.name, reason=describe_other_nodes(cluster.design)))
    if not any(texts):
        return Text("The nodes of the main cluster stay as they are.")
    return join_texts(filter(None, texts), " ")


def _with_offsite_link(effect: Text, design: Design) -> Text:
    """Add what the customer provides for an off-site copy, and how long its transfer takes."""
    link = next(iter(backup_links(design)), None)
    if link is None:
        return effect
    text = Text("{effect} You provide a location for a second backup server and a link of {mbps} Mbit/s.")
    if isinstance(link, ProviderLine) or design.has_provider_copy:
        text = Text("{effect} A provider stores the copy; you need a link of {mbps} Mbit/s.")
    sentences = (text.filled(effect=effect, mbps=link.mbps_needed), describe_long_transfer(link))
    return join_texts(filter(None, sentences), " ")


def _describe_effect(key: RemedyKey, effect: Text, after: Offer) -> Text:
    """Describe a remedy's effect and any caveat."""
    backup = after.sized.backup
    if key == "offsite" and after.design.recovery.site_rto_minutes is not None:
        effect = Text("Your backups also survive a fire or theft.")
    if key == "offsite" and not after.sized.has_backup_without_vms:  # The bandwidth depends on the VMs.
        return _with_offsite_link(effect, after.sized)
    if key == "restore" and backup is not None:
        text = Text("{effect} A full restore then takes about {time:minutes}.")
        return text.filled(effect=effect, time=backup.restore_all_minutes)
    if key == "failover" and (lost := after.design.recovery.rpo_minutes):
        return Text("{effect} Up to {n:minute|minutes} of work may be lost.", effect=effect, n=ceil_exact(lost))
    return effect


def _describe_part_changes(before: Offer, after: Offer) -> Text:
    """List the items that are added and removed, the dearest first."""
    change: defaultdict[Text, Decimal] = defaultdict(Decimal)
    prices: dict[Text, Decimal] = {}
    in_days = set()
    for sign, offer in ((1, after), (-1, before)):
        for line in offer.lines:
            if line.counted and line.quoted:
                number = line.article.number
                name = Text("{text} ({number})", text=line.text, number=number) if number else line.text
                change[name] += sign * line.quantity
                prices[name] = line.unit_net
                if line.unit == "day":
                    in_days.add(name)

    def describe(part: Text) -> Text:
        text = Text("{part}, {n:day|days}") if part in in_days else Text("{n:number} × {part}")
        return text.filled(n=abs(change[part]), part=part)

    sentences = []
    for sign, text in ((1, Text("Added: {parts}.")), (-1, Text("No longer needed: {parts}."))):
        names = [part for part, n in change.items() if sign * n > 0]
        names.sort(key=lambda part: -abs(change[part]) * prices[part])
        if names:
            sentences.append(text.filled(parts=join_texts(map(describe, names), "; ")))
    return join_texts(sentences, " ") if sentences else Text("No additional parts are required.")


def _at_option_price(remedy: Remedy, offer: Offer) -> Remedy:
    """Return the remedy at the price of its option, if it has one; the vendor may have changed that price."""
    lines = [line for line in remedy_option_lines(offer, remedy.key) if line.kind == "optional"]
    if not lines:
        return remedy
    net = {line.per: line.difference_net or ZERO for line in lines}
    return replace(
        remedy,
        once_net=net.get("once", ZERO),
        per_year_net=to_cents(net.get("year", ZERO) / offer.years),
        positions=tuple(line.position for line in lines),
    )
