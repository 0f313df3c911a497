"""A sent revision keeps its hardware, prices and figures under any later catalogue, rulebook or date."""

import random
import re
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.engine.handful import catalogue_without_onboard_ports
from tests.support.engine.projects import make_context
from tests.support.offers.sent_examples import (
    EXAMPLES,
    LATER,
    RELEASES,
    SIZER,
    dearer_memory,
    handover_of,
    offer_of,
    sent_project,
    without_parts,
)
from wizard.documents.offer.document import offer_document
from wizard.engine.revisions.positions import configuration_from_positions
from wizard.flow.quoting import Paper, file_content
from wizard.flow.sizing import Sizer
from wizard.handover.sold_design import find_sold_offer
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.money import to_cents
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_position, change_terms, reset_position
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.projects import project_text, read_project
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision


def changed_prices(seed):
    draw = random.Random(seed)
    lists = {
        name: tuple(part.at(to_cents(part.price.net * draw.randint(90, 110) / 100)) for part in parts)
        for name, parts in SIZER.catalogue.groups.items()
    }
    return replace(SIZER, catalogue=SIZER.catalogue.replaced(lists))


def as_older_release(project):
    """Return a project whose revision has only what earlier releases stored."""
    (revision,) = project.revisions
    positions = tuple(position.model_copy(update={"terms": None}) for position in revision.positions)
    older = {"configuration": None, "promised": {}, "indicative": None, "positions": positions, "result": ""}
    return project.model_copy(update={"revisions": (revision.model_copy(update=older),)})


def without_result(project):
    """Return a project whose revision has only what release 0.2.0 stored."""
    return project.model_copy(update={"revisions": (project.revisions[0].model_copy(update={"result": ""}),)})


def positions_of(offer):
    return [(line.position, line.key, line.quantity, line.unit_net) for line in offer.lines if not line.dropped]


@pytest.mark.slow
@pytest.mark.thinned(every=3)
@pytest.mark.parametrize("name", EXAMPLES)
def test_price_changes_alter_neither_a_sent_revision_nor_its_handover(name):
    project = sent_project(name)
    before = offer_of(project)
    for sizer in (changed_prices(name), changed_prices(name[::-1])):
        after = offer_of(project, sizer)
        assert (after.revision, after.date, after.valid_until) == ("A", DAY, before.valid_until)
        assert (after.design.configuration, after.design.storage) == (
            before.design.configuration,
            before.design.storage,
        )
        assert after.design.price == before.design.price
        assert file_content(after, "csv", ENGLISH) == file_content(before, "csv", ENGLISH)
        assert handover_of(project, sizer) == handover_of(project, SIZER)


@pytest.mark.slow
@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("name", EXAMPLES)
def test_hardware_of_an_older_revision_is_rebuilt_from_its_positions(name):
    """Earlier releases had neither onboard ports nor items by location; ``tests/data/releases`` has their fleets."""
    project = sent_project(name, has_onboard_ports=False)
    (revision,) = project.revisions
    offer = offer_of(as_older_release(project), changed_prices(name))
    assert (offer.revision, offer.total_net) == ("A", revision.total_net)
    assert positions_of(offer) == positions_of(offer_of(project))
    if revision.topology not in ("fleet", "extension") and not any(item.location for item in revision.positions):
        rebuilt = configuration_from_positions(
            revision, make_context(revision.asked, catalogue_without_onboard_ports())
        )
        assert rebuilt.clusters[0].groups == revision.configuration.clusters[0].groups
        assert rebuilt.backup == revision.configuration.backup
        assert offer.design.blockers == ()
        storage = offer_of(project).design.storage
        if storage.existing:  # Those releases stated the customer's array at its fill limit.
            assert offer.design.storage.usable_bytes == storage.usable_bytes * 4 // 5
        else:
            assert offer.design.storage == storage


@pytest.mark.slow
@pytest.mark.parametrize("release", ["0f5372f", "76cffc3"])
def test_revision_sent_by_an_earlier_release_stays_as_it_was(release):
    project = read_project(RELEASES / release / "sent.rackwright")
    sent = project.revisions[-1]
    offer = find_sold_offer(project, changed_prices(1), LATER).offer
    assert (offer.revision, offer.date, offer.total_net) == (sent.label, sent.date, sent.total_net)
    assert positions_of(offer) == [(item.number, item.key, item.quantity, item.unit_net) for item in sent.positions]
    assert offer.design.topology == sent.topology


@pytest.mark.slow
def test_fleet_sent_by_an_earlier_release_is_rebuilt_with_its_hardware():
    project = read_project(RELEASES / "76cffc3" / "sent-fleet.rackwright")
    offer = find_sold_offer(project, SIZER, LATER).offer
    assert (offer.total_net, positions_of(offer)) == (project.revisions[0].total_net, sent_positions_of(project))
    assert [cluster.groups[0].count for cluster in offer.design.configuration.clusters] == [3, 1, 1, 1, 1, 1, 1]
    assert not offer.design.deviations
    assert "choice.parts_checked" not in {finding.rule for finding in offer.design.warnings}


@pytest.mark.slow
def test_extension_sent_by_an_earlier_release_gets_no_reinstallation_until_it_is_sized_again():
    def reinstallation_signs(offer):
        return [
            "existing.reinstallation" in {finding.rule for finding in offer.design.findings},
            "existing.hypervisor" in {assumption.key for assumption in offer.assessment.assumptions},
            any(line.group == "subscriptions" for line in offer.lines),
            "reinstalled" in str(offer_document(offer, ENGLISH, edition="offer").blocks),
        ]

    project = read_project(RELEASES / "76cffc3" / "sent-extension.rackwright")
    offer = offer_of(project)
    assert (offer.revision, str(offer.title)) == ("A", "Add 12 memory modules")
    assert (offer.total_net, positions_of(offer)) == (project.revisions[0].total_net, sent_positions_of(project))
    assert not any(reinstallation_signs(offer))
    assert offer.assessment.rules_changed == ()
    assert all(reinstallation_signs(offer_of(with_next_revision(project, "size-again"))))


def test_part_that_left_the_catalogue_stays_in_the_sent_offer_and_has_an_expired_price_in_the_next():
    project = sent_project("small-company-ha")
    cpu = project.revisions[0].configuration.clusters[0].groups[0].cpus.part.id
    assert positions_of(offer_of(project, without_parts(cpu))) == positions_of(offer_of(project))
    next_revision = with_next_revision(project, "same-hardware")
    repriced = offer_of(next_revision, without_parts(cpu))
    assert (repriced.revision, positions_of(repriced)) == ("B", sent_positions_of(project))
    expired = [{line.part for line in offer.lines if line.price_stale} for offer in (repriced, offer_of(next_revision))]
    assert expired[0] - expired[1] == {cpu}
    assert not any(line.on_request for line in repriced.lines)
    assert find_sold_offer(as_older_release(project), without_parts(cpu), LATER).offer.design.nodes[0].cpu == cpu


@pytest.mark.slow
def test_older_revision_that_cannot_be_rebuilt_keeps_its_positions_and_says_so():
    project = as_older_release(sent_project("small-company-ha"))
    cpu = offer_of(project).design.nodes[0].cpu
    project = Project.model_validate_json(project_text(project).replace(cpu, "discontinued"))
    offer = offer_of(project)
    assert (offer.revision, offer.total_net) == ("A", project.revisions[0].total_net)
    assert len(offer.lines) == len(project.revisions[0].positions)
    assert "cannot be rebuilt from its items" in str(offer.design.findings[0].text)
    assert file_content(offer, "pdf", ENGLISH, paper=Paper("complete")).startswith(b"%PDF")
    assert not re.search("servers are retained|existing backup|not include backup", str(offer_document(offer, ENGLISH)))
    with pytest.raises(InputFault, match="cannot be rebuilt"):
        find_sold_offer(project, SIZER, LATER)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["server-check", "small-company-ha"])
def test_sent_proposal_keeps_its_title_and_is_not_compared_at_later_prices(name):
    project = sent_project(name)
    assert offer_document(offer_of(project, changed_prices(1)), ENGLISH) == offer_document(offer_of(project), ENGLISH)
    offer = offer_of(without_result(project), changed_prices(1))
    assert offer.is_configured
    assert offer.title == offer_of(project).title
    assert not re.search("specified configuration|For comparison|Full replacement", str(offer_document(offer, ENGLISH)))


@pytest.mark.slow
def test_later_rules_do_not_change_the_promised_figures():
    project = without_result(sent_project("small-company-ha"))
    stricter = Sizer(SIZER.catalogue, SIZER.rulebook.with_changes({"zfs.fill_limit": 0.1, "lvm.fill_limit": 0.1}))
    before = offer_of(project).design
    after = offer_of(project, stricter).design
    assert (after.storage.usable_bytes, after.blockers) == (before.storage.usable_bytes, ())
    assert "rates the hardware differently" in str(after.findings[0].text)
    assert offer_of(with_next_revision(project, "same-hardware"), stricter).design.blockers


@pytest.mark.slow
def test_older_revision_is_handed_over_with_warnings_if_later_rules_reject_it():
    project = as_older_release(sent_project("small-company-ha", has_onboard_ports=False))
    stricter = Sizer(SIZER.catalogue, SIZER.rulebook.with_changes({"default.vcpus_per_core": 1}))
    design = offer_of(project, stricter).design
    assert "would not offer the hardware of revision A" in str(design.findings[0].text)
    assert not design.blockers
    assert "Short of" in handover_of(project, stricter)[1]["runbook.md"].decode()


@pytest.mark.slow
def test_next_revision_keeps_the_hardware_until_it_is_sized_again():
    project = sent_project("small-company-ha")
    sizer = dearer_memory(project)
    sent = project.revisions[0]

    def next_offer(changed):
        offer = build_full_offer(changed, sizer.size(changed, LATER, depth="offered"), sizer.size, on=LATER)
        assert offer.revision == "B"
        assert sum(change.net for change in offer.changes) == offer.total_net - sent.total_net
        return offer, {str(change.effect) for change in offer.changes}

    repriced, changes = next_offer(with_next_revision(project, "same-hardware"))
    assert (repriced.design.configuration, changes) == (sent.configuration, {"The same, at a new price"})
    assert next_offer(change_terms(project, discount_percent=Decimal(3)))[0].design.configuration == sent.configuration
    resized, changes = next_offer(with_next_revision(project, "size-again"))
    assert resized.total_net < repriced.total_net
    assert any("(before: " in effect for effect in changes)

    frozen = freeze_revision(with_next_revision(project, "size-again"), resized, ENGLISH)
    assert (frozen.next_revision, offer_of(frozen).revision, offer_of(frozen).total_net) == (
        None,
        "B",
        resized.total_net,
    )


def test_unchanged_offer_is_not_sent_twice_whatever_the_catalogue():
    project = sent_project("small-company-ha")
    with pytest.raises(InputFault, match=r"nothing has changed.*--reprice.*--size-again"):
        freeze_revision(project, offer_of(project, changed_prices(1)), ENGLISH)


def test_discounts_on_list_prices_stay_as_sent():
    project = sent_project("small-company-ha", discount_percent=Decimal(5))
    before = offer_of(project)
    after = offer_of(project, changed_prices(2))
    assert (after.total_net, after.vat, after.discounts) == (before.total_net, before.vat, before.discounts)


@pytest.mark.slow
def test_pinned_part_that_left_the_catalogue_does_not_strand_a_sent_offer():
    draft = change_terms(read_project(EXAMPLES["small-company-ha"]), vendor="Systemhaus Beispiel GmbH")
    draft = draft.model_copy(update={"preferences": draft.preferences.model_copy(update={"cpu": "epyc-8324p"})})
    project = freeze_revision(draft, offer_of(draft, on=DAY), ENGLISH)
    sizer = without_parts("epyc-8324p")
    assert positions_of(offer_of(project, sizer)) == positions_of(offer_of(project))
    with pytest.raises(InputFault, match=r"preferences\.cpu"):
        offer_of(with_next_revision(project, "size-again"), sizer)


def sent_with_edit(key_prefix, **changes):
    project = change_terms(read_project(EXAMPLES["small-company-ha"]), vendor="Systemhaus Beispiel GmbH")
    line = next(line for line in offer_of(project).lines if line.key.startswith(key_prefix))
    project = change_position(project, line, **changes)
    frozen = freeze_revision(project, offer_of(project, SIZER, DAY), ENGLISH)
    return Project.model_validate_json(project_text(frozen)), line


def sent_positions_of(project):
    return [(item.number, item.key, item.quantity, item.unit_net) for item in project.revisions[-1].positions]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key_prefix", "changes"),
    [("nodes/ram", {"quantity": Decimal(19)}), ("backup/", {"kind": "optional"}), ("backup/", {"removed": True})],
)
def test_edited_revision_stays_as_sent_and_its_edit_can_be_reset(key_prefix, changes):
    project, line = sent_with_edit(key_prefix, **changes)
    offer = offer_of(project, changed_prices(1))
    sent = project.revisions[0]
    assert (offer.revision, offer.total_net, positions_of(offer)) == ("A", sent.total_net, sent_positions_of(project))
    assert offer.design.configuration == sent.configuration
    restored = offer_of(reset_position(project, line.key), changed_prices(1))
    assert restored.design.configuration == sent_project("small-company-ha").revisions[0].configuration


@pytest.mark.slow
def test_surplus_that_an_earlier_release_sent_in_one_position_stays_there():
    project = as_older_release(sent_project("small-company-ha"))
    (sent,) = project.revisions
    line = next(line for line in offer_of(project).lines if line.key.startswith("nodes/ram"))
    more = {"quantity": line.quantity + 1, "net": line.net + line.unit_net}
    asked = change_position(sent.asked, line, quantity=line.quantity + 1)
    changes = {
        "asked": asked,
        "positions": tuple(item.model_copy(update=more) if item.key == line.key else item for item in sent.positions),
        "once_net": sent.once_net + line.unit_net,
        "total_net": sent.total_net + line.unit_net,
    }
    project = asked.model_copy(update={"revisions": (sent.model_copy(update=changes),)})
    offer = offer_of(project, changed_prices(1))
    assert (offer.revision, offer.total_net) == ("A", changes["total_net"])
    assert positions_of(offer) == sent_positions_of(project)
    assert f"{line.key}#spares" in {item.key for item in offer_of(with_next_revision(project, "same-hardware")).lines}


@pytest.mark.slow
def test_reduction_after_sending_applies_to_the_kept_hardware():
    project = sent_project("small-company-ha")
    before = offer_of(project)
    line = next(line for line in before.lines if line.key.startswith("nodes/ram"))
    offer = offer_of(
        change_position(project, line, quantity=Decimal(before.design.nodes[0].count)), dearer_memory(project)
    )
    assert (offer.revision, offer.sendable) == ("B", False)
    assert offer.design.nodes[0].memory_bytes == SIZER.catalogue.parts[line.part].size
