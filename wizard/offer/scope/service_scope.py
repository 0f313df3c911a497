"""What each service of an offer includes: its figures, its standard texts and the seller's own."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final

from wizard.model.inputs.offer_terms import SCOPE_PARTS, WORK_HEADINGS, OwnPosition, ScopePart
from wizard.model.inputs.seller_text import SellerText
from wizard.model.labels.names import SALES_UNIT_LABELS, join_texts
from wizard.model.results.deal_facts import DealFacts
from wizard.model.results.site_facts import Guests
from wizard.model.sales.offer import Offer, OfferLine, Remark
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.sales.work_scope import SCOPE_PART_LABELS, ScopeText, ServiceScope
from wizard.model.stored.sent_result import sent_result
from wizard.model.values.text import Text
from wizard.offer.scope.services import (
    count_guests,
    count_installed_equipment,
    has_identical_branches,
    migrated_groups,
)
from wizard.persistence import languages

_STANDARD_TEXTS: Final[Mapping[tuple[str, ScopePart], Text]] = {
    ("design", "we_do"): Text(
        "We agree the network, storage and backup settings and the schedule with you, and coordinate the work."
    ),
    ("design", "you_do"): Text(
        "You name a contact who can make decisions, and provide IP addresses, VLANs and access."
    ),
    ("installation", "we_do"): Text(
        "We mount, cable and configure the equipment in this offer, and install its Proxmox software."
    ),
    ("installation", "you_do"): Text(
        "You prepare what is listed under “What you provide”, and configure your existing network."
    ),
    ("migration", "we_do"): Text(
        "We migrate the VMs, install their drivers, and check that they start and reach the network. We do not change "
        "applications or migrate old backups."
    ),
    ("migration", "you_do"): Text(
        "You back up the VMs first, agree the downtime with us, and test your applications afterwards."
    ),
    ("acceptance", "we_do"): Text(
        "We run each test once and record the results. Throughput is measured, but not guaranteed."
    ),
    ("acceptance", "you_do"): Text("You attend the tests, and sign the record when they have passed."),
    ("training", "we_do"): Text(
        "We train your administrators on the new system, as one group. This is not a certified Proxmox course."
    ),
    ("training", "you_do"): Text("You provide the room. Participants need basic Linux knowledge."),
}
_EQUIPMENT_LABELS: Final = {
    "nodes": Text("{n:node|nodes}"),
    "ceph": Text("Ceph"),
    "arrays": Text("{n:storage system|storage systems}"),
    "switches": Text("{n:switch|switches}"),
    "witnesses": Text("{n:witness|witnesses}"),
    "backup_servers": Text("{n:backup server|backup servers}"),
    "tape_drives": Text("{n:tape drive|tape drives}"),
    "ups": Text("{n:UPS|UPS units}"),
    "standby": Text("the failover to the standby site"),
}
_COUNTED_SERVICES: Final = ("installation", "migration")
"""The services whose extent is a number of machines or VMs."""
_EFFORTS: Final = {"day": Text("{n:day|days}"), "hour": Text("{n:hour|hours}"), "month": Text("{n:month|months}")}


@dataclass(frozen=True)
class SoldService:
    """A custom item of an offer, with the facts that its two texts depend on."""

    offer: Offer
    line: OfferLine
    position: OwnPosition
    keys: tuple[str, ...]
    """The keys of the ``STANDARD_SERVICES`` that the item includes."""

    @property
    def key(self) -> str | None:
        """The key in ``STANDARD_SERVICES``, if the item is exactly one of them."""
        return self.keys[0] if len(self.keys) == 1 else None

    @cached_property
    def figures(self) -> Mapping[str, int]:
        """The machines or VMs that its days include."""
        return {name: count for key in self.keys for name, count in _figures(key, self.offer).items()}

    @property
    def _single_services(self) -> list[SoldService]:
        return [replace(self, keys=(key,)) for key in self.keys]

    @cached_property
    def facts(self) -> DealFacts:
        return offer_facts(self.offer)

    @property
    def is_listed(self) -> bool:
        """Whether the chapter has a row for it. Other items, such as freight, get one only with a text."""
        if self.keys or self.position.scope_texts:
            return True
        is_unmarked = self.position.marked_services is None
        return is_unmarked and self.line.group in WORK_HEADINGS and not self.position.is_generated

    @property
    def has_own_extent(self) -> bool:
        """Whether the seller's own words describe an installation or a migration, which may then cover only a part."""
        is_counted = any(key in _COUNTED_SERVICES for key in self.keys)
        return is_counted and self._scope_text("we_do").own is not None

    @property
    def basis(self) -> dict[str, str]:
        """The facts that an edited text is written for."""
        facts = {"quantity": f"{self.line.quantity.normalize():f}", "unit": self.line.unit}
        if not self.keys:  # Only its description says what a custom item contains.
            facts["item"] = self.position.text
        return facts | {name: str(count) for name, count in self.figures.items()}

    def written_now(self, text: str) -> SellerText:
        """Return a text of the seller's for the present facts."""
        return SellerText(text=text, language=self.offer.project.customer.language, written_for=self.basis)

    def standard_text(self, part: ScopePart) -> Text | None:
        """Return the partner's standard text, else ours."""
        if len(self.keys) > 1:
            texts = [text for service in self._single_services if (text := service.standard_text(part))]
            return join_texts(texts, " ") if texts else None
        for saved in self.offer.particulars.service_texts:
            if (saved.service, saved.part) == (self.key, part):
                return Text("{text}", text=saved.text)
        text = self._text_for_design(part) or _STANDARD_TEXTS.get((self.key or "", part))
        if (self.key, part) == ("installation", "we_do") and self.offer.has_other_goods:
            # The days count only the equipment of the design.
            return Text("{work} This excludes the items under “Other”.", work=text)
        return text

    def _text_for_design(self, part: ScopePart) -> Text | None:
        """Return the standard text for a design of which the usual one would promise too much, or say too little."""
        match self.key, part:
            case "design", "we_do" if not self.facts.backup.is_sold:
                return Text(
                    "We agree the network and storage settings and the schedule with you, and coordinate the work."
                )
            case "installation", _:
                return self._installation_text(part)
            case "migration", _:
                return _migration_text(self._migrated_guests(), part)
            case "acceptance", "we_do" if has_identical_branches(self.offer):
                return Text(
                    "We run each test once and record the results. Of identical branches, we test one as a sample. "
                    "Throughput is measured, but not guaranteed."
                )
        return None

    def _installation_text(self, part: ScopePart) -> Text | None:
        if self.facts.reused_servers and not self.figures:
            if part == "we_do":
                return Text("We fit the parts in this offer, and configure Proxmox VE for them.")
            return Text("You give us access and agree a maintenance window.")
        if part == "we_do" and self.facts.reinstalled_servers:
            return Text(
                "We install and configure the equipment in this offer, and reinstall {n} of your servers with "
                "Proxmox VE.",
                n=self.facts.reinstalled_servers,
            )
        if part == "you_do" and self.offer.design.uses_owned_storage and "nodes" in self.figures:
            return Text(
                "You prepare what is listed under “What you provide”, configure your existing network, and give the "
                "nodes access to your storage system."
            )
        return None

    def _migrated_guests(self) -> Guests:
        return count_guests(migrated_groups(self.offer))

    def describe_outdated(self, part: ScopePart) -> Text | None:
        """Return why the seller's text is no longer printed; None if there is none, or it still holds."""
        own: SellerText | None = getattr(self.position, part)
        language = self.offer.project.customer.language
        if own is None or own.is_current(language, self.basis):
            return None
        standard = self.standard_text(part)
        if standard is not None and standard.render(languages.language(language)) == own.text:
            return None  # The seller has saved it as the standard text, which holds for any offer.
        if own.language != language:
            return Text("The offer’s language has changed since you wrote this text.")
        return Text("The quantity or contents of this service have changed since you wrote this text.")

    def scope(self) -> ServiceScope:
        """Return the service as the chapter shows it."""
        line = self.line
        we_do = self._scope_text("we_do")
        you_do = self._scope_text("you_do")
        contents = None if self.has_own_extent else self.contents()
        return ServiceScope(line.position, line.text, _describe_effort(line), contents, we_do, you_do)

    def _scope_text(self, part: ScopePart) -> ScopeText:
        own = None if self.describe_outdated(part) else getattr(self.position, part)
        return ScopeText(self.standard_text(part), own)

    def contents(self) -> Text | None:
        """Return the machines, VMs or tests that the design has for this service."""
        if len(self.keys) > 1:
            contents = [text for service in self._single_services if (text := service.contents())]
            return join_texts(contents, "; ") if contents else None
        if self.key == "acceptance":
            return _name_tests(self.facts)
        if not self.figures:
            return None
        if self.key == "installation":
            labels = [
                label.filled(n=self.figures[name]) for name, label in _EQUIPMENT_LABELS.items() if name in self.figures
            ]
            if self.facts.sells_manager_setup:
                labels.append(Text("Datacenter Manager"))
            if sites := self.figures.get("sites"):
                return Text("{equipment}; {n:site|sites}", equipment=join_texts(labels), n=sites)
            return join_texts(labels)
        running = self._migrated_guests().describe()
        if powered_off := self.figures.get("disks_only"):
            return Text("{guests}, and the disks of {others} more", guests=running, others=powered_off)
        return running


def _name_tests(facts: DealFacts) -> Text:
    tests = [Text("function")]
    if facts.has_failover:
        tests.append(Text("failover"))
    if facts.backup.is_sold:
        tests.append(Text("restore"))
    return Text("{text:title}", text=join_texts([*tests, Text("throughput")]))


def _migration_text(guests: Guests, part: ScopePart) -> Text | None:
    """Return the text for a migration with containers, which need no drivers."""
    if not guests.containers:
        return None
    if part == "you_do":
        return Text("You back everything up first, agree the downtime with us, and test your applications afterwards.")
    if guests.vms:
        return Text(
            "We migrate the VMs and containers, install the VMs’ drivers, and check that all start and reach the "
            "network. We do not change applications or migrate old backups."
        )
    return Text(
        "We migrate the containers, and check that they start and reach the network. We do not change applications or "
        "migrate old backups."
    )


def sold_services(offer: Offer) -> list[SoldService]:
    """Return the custom items that the total includes, in the order of their numbers."""
    positions = {position.id: position for position in offer.project.offer.positions}
    services = []
    for line in offer.lines:
        position = positions.get(line.key)
        if position is not None and line.counted:
            services.append(SoldService(offer, line, position, position.marked_services or ()))
    return services


def services_with_own_extent(services: Sequence[SoldService]) -> tuple[str, ...]:
    """Return the keys of the services of which only the seller's own words say how much they cover."""
    described = {key for service in services if service.has_own_extent for key in service.keys}
    complete = {key for service in services if not service.has_own_extent for key in service.keys}
    return tuple(key for key in _COUNTED_SERVICES if key in described - complete)


def _figures(key: str, offer: Offer) -> dict[str, int]:
    counts = Counter[str]()
    if key == "installation":
        counts = count_installed_equipment(offer)
    elif key == "migration":
        for group in migrated_groups(offer):
            counts["disks_only" if group.disks_only else "vms"] += group.count
    return {name: count for name, count in counts.items() if count}


def _describe_effort(line: OfferLine) -> Text | None:
    if line.kind == "lump-sum" or line.unit == "lump":
        return None
    effort = Text("{n:number} {unit}", n=line.quantity, unit=SALES_UNIT_LABELS[line.unit])
    if line.unit == "piece":
        effort = Text("Quantity {n:number}", n=line.quantity)
    if line.unit in _EFFORTS:
        effort = _EFFORTS[line.unit].filled(n=line.quantity)
    return Text("{effort} per year", effort=effort) if line.per == "year" else effort


def check_text_language(offer: Offer, language: str) -> Iterator[Text]:
    """Yield a message for each of the seller's texts that the files lack, because they are in another language."""
    text = Text(
        "{item}: your text is in another language than these files, so they would show the standard text. "
        "Change the offer’s language, or discard your text."
    )
    if (offer.introduction or offer.revision_reason) and offer.project.customer.language != language:
        yield text.filled(item=Text("Texts"))
    if offer.work_scope is None:
        return
    for service in offer.work_scope.services:
        texts = (service.we_do.own, service.you_do.own)
        if any(wording is not None and wording.language != language for wording in texts):
            yield text.filled(item=service.title)


def check_service_texts(offer: Offer) -> Iterator[Remark]:
    """Yield a blocker for each text of a draft that the seller wrote for other days, contents or another language."""
    has_own_text = any(position.scope_texts for position in offer.project.offer.positions)
    if not has_own_text or offer.work_scope is None:
        return
    for service in sold_services(offer):
        for part in SCOPE_PARTS:
            if reason := service.describe_outdated(part):
                text = Text(
                    "{item}, “{part}”: {reason} Edit, confirm or discard it in the item’s Details under Prices.",
                    item=service.line.text,
                    part=SCOPE_PART_LABELS[part],
                    reason=reason,
                )
                yield Remark("blocker", text, service.line.key, kind="outdated-service-text")


def check_grown_services(offer: Offer) -> Iterator[Remark]:
    """Yield a note for each service that has more machines or VMs than in the last revision, for the same amount."""
    if not offer.draft or not offer.project.revisions:
        return
    revision = offer.project.revisions[-1]
    sent = sent_result(revision)
    if sent is None:
        return
    sent_lines = {line.key: line for line in sent.lines if line.counted}
    for service in sold_services(offer):
        sent_line = sent_lines.get(service.line.key)
        if sent_line is None or sent_line.net != service.line.net or _follows_estimate(service.position):
            continue
        now = replace(service, keys=tuple(key for key in service.keys if key in _COUNTED_SERVICES))
        before = replace(now, offer=sent, line=sent_line)
        if any(count > before.figures.get(name, 0) for name, count in now.figures.items()):
            text = Text(
                "{item}: the amount is the same as in revision {label}, but there is more to do. Then: {before}. "
                "Now: {now}. Check the item’s price and description.",
                item=service.line.text,
                label=revision.label,
                before=before.contents() or Text("None"),
                now=now.contents(),
            )
            yield Remark("note", text, service.line.key, kind="grown-service")


def _follows_estimate(position: OwnPosition) -> bool:
    """Return whether an item's days are estimated for the present design, even if they round to the same number."""
    return position.proposed is not None and position.quantity == position.proposed.quantity
