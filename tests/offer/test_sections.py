"""The bill in sections and server blocks, and item numbers that survive sending."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER, project_with
from tests.support.offers.sent_examples import LATER, RELEASES, sizer_with_dollar_rate
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project
from wizard.model.results.line_keys import base_key
from wizard.model.sales.bill_sections import bill_sections, own_headings, spanning_headings
from wizard.model.sales.selling_price import with_renamed_location
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.projects import read_project
from wizard.sending.revisions import freeze_revision

BOOT = "nodes/boot-m2-480gb"


def offer_for(project, on=DAY, view="customer", sizer=SIZER):
    return make_offer(project, sizer.size(project, on, depth="offered"), on=on, size=sizer.size, view=view)


def sent(project):
    return freeze_revision(project, offer_for(project, view="internal"), ENGLISH)


def outline(project):
    return [(one.number, one.location or one.heading) for one in bill_sections(offer_for(project))]


def numbers(offer):
    return {line.key: line.position for line in offer.lines}


def with_two_node_types(*features):
    """Return a project in which one node of the first room has another module, and otherwise the same parts."""
    project = project_with("topology pin", *features)
    configuration = SIZER.size(project, DAY, depth="offered").chosen.configuration
    cluster, *other_clusters = configuration.clusters
    first, *others = cluster.groups
    more = (first.memory[0].changed(count=first.memory[0].count + 1),)
    groups = (first.changed(count=first.count - 1), first.changed(count=1, memory=more), *others)
    changed = configuration.changed(clusters=(cluster.changed(groups=groups), *other_clusters))
    return project.model_copy(update={"configuration": changed})


def boot_lines(project):
    return {line.key.removeprefix(BOOT): line for line in offer_for(project).lines if BOOT in base_key(line.key)}


def test_one_location_has_a_section_for_each_heading_without_gaps():
    project = position_edits.add_position(project_with("pin"), "Course", group="training")
    headings = [group.key for group in offer_for(project).groups]
    assert (headings[0], headings[-1]) == ("nodes", "training")
    assert outline(project) == [(f"{number:02}", heading) for number, heading in enumerate(headings, start=1)]


def test_several_locations_have_a_section_each_before_the_other_headings():
    project = position_edits.add_position(project_with("branch"), "Installation")
    assert outline(project) == [("01", "Works"), ("02", "Shop"), ("03", "services")]
    offer = offer_for(project)
    assert {line.position for line in offer.design.bill} == {line.position for line in offer.lines if not line.own}


def test_identical_branches_are_one_block_with_the_quantity_of_one_server():
    block = bill_sections(offer_for(project_with("branches")))[1].blocks[0]
    assert (block.server.count, block.lines[0].quantity, block.lines[0].per_server) == (3, 3, 1)
    assert block.net_per_server * 3 == sum(line.net for line in block.lines)


def test_parts_for_existing_servers_name_them():
    blocks = [block for one in bill_sections(offer_for(project_with("running short"))) for block in one.blocks]
    assert str(blocks[0].server.title) == "For the existing 4 × Old host"


def test_an_accessory_joins_its_server_but_a_spare_does_not_raise_its_price():
    project = position_edits.change_terms(project_with("pin"), mode="tender")
    before = bill_sections(offer_for(project))[0].blocks[0]
    project = position_edits.add_accessory(project, before.lines[0], "rails", ENGLISH)
    project = position_edits.change_position(project, offer_for(project).lines[1], unit_net=Decimal(70))
    project = position_edits.change_edit(project, BOOT, spares=Decimal(before.server.count))
    after = bill_sections(offer_for(project))[0].blocks[0]
    assert len(after.lines) == len(before.lines) + 2
    assert after.net_per_server == before.net_per_server + 70 - 100, "the rails replace their estimate"


def test_a_heading_discount_is_in_its_section_unless_the_heading_spans_locations():
    for feature, spanning in (("pin", []), ("branch", ["nodes"])):
        offer = offer_for(position_edits.change_group(project_with(feature), "nodes", discount_percent=Decimal(10)))
        sections = bill_sections(offer)
        outside = [group for group in spanning_headings(sections, offer) if group.discounts]
        assert [group.key for group in outside] == spanning
        inside = [group for section in sections for group in own_headings(section, offer) if group.discounts]
        discounts = sum(group.discounts[0].once_net for group in inside + outside)
        counted = [line for section in sections for line in section.lines if line.counted]
        assert sum(line.net for line in counted if line.per == "once") - discounts == offer.once_net


@pytest.mark.parametrize(("features", "place"), [((), ""), (("branch",), "Works")])
def test_a_part_of_two_server_types_is_in_both_blocks_and_stored_edits_apply(features, place):
    project = with_two_node_types(*features)
    first = f"@{place}#1"
    second = f"@{place}#2"
    lines = boot_lines(project)
    whole = f"{BOOT}@{place}".removesuffix("@")
    assert (lines[first].per_server, lines[second].per_server, lines[second].quantity) == (2, 2, 2)
    assert lines[first].server != lines[second].server
    total = lines[first].quantity + 2
    edited = position_edits.change_edit(project, whole, unit_net=Decimal(99), quantity=total + 3)
    after = {key: (line.quantity, line.unit_net) for key, line in boot_lines(edited).items() if key != "@Shop"}
    assert after == {first: (total - 2, 99), f"{first}#spares": (3, 99), second: (2, 99)}
    fewer = boot_lines(position_edits.change_edit(project, whole, quantity=total // 2))
    assert (fewer[first].per_server, fewer[second].per_server) == (1, 1)


@pytest.mark.parametrize(("features", "place"), [((), ""), (("branch",), "Works")])
def test_a_price_is_edited_for_all_server_types_and_a_quantity_for_one(features, place):
    project = with_two_node_types(*features)
    first = f"@{place}#1"
    second = f"@{place}#2"
    project = position_edits.change_position(
        project, boot_lines(project)[second], unit_net=Decimal(99), quantity=Decimal(1)
    )
    lines = boot_lines(project)
    assert {line.unit_net for line in lines.values()} == {99}
    assert (lines[first].per_server, lines[second].per_server) == (2, 1)
    assert position_edits.edit_to_reset(project, lines[second]) == BOOT + second


def test_the_edit_of_a_server_type_follows_a_renamed_location():
    terms = position_edits.change_edit(project_with("branch"), f"{BOOT}@Works#2#spares", note="kept").offer
    assert [edit.key for edit in with_renamed_location(terms, "Works", "Mill").edits] == [f"{BOOT}@Mill#2#spares"]


def test_a_heading_that_is_added_after_sending_gets_the_next_section():
    project = sent(position_edits.add_position(project_with("pin"), "Course", group="training", unit_net=Decimal(1)))
    before = numbers(offer_for(project))
    later = position_edits.add_position(project, "Installation")
    assert before.items() < numbers(offer_for(later)).items()
    assert [title for _, title in outline(later)][-2:] == ["training", "services"]


def test_a_site_that_is_added_after_sending_keeps_the_sections_of_the_headings():
    project = sent(project_with("pin"))
    later = Project.model_validate(dict(project_with("pin", "branch")) | {"revisions": project.revisions})
    offer = offer_for(later)
    before = numbers(offer_for(project))
    assert numbers(offer)[f"{BOOT}@Works"] == before[BOOT]
    assert [block.location for block in bill_sections(offer)[0].blocks if block.server] == ["Works", "Shop"]


def test_a_site_that_is_removed_after_sending_stays_as_a_section_of_removed_items():
    project = sent(project_with("branch"))
    later = Project.model_validate(dict(project_with()) | {"revisions": project.revisions})
    offer = offer_for(later)
    assert numbers(offer)[BOOT] == numbers(offer_for(project))[f"{BOOT}@Works"]
    assert {line.dropped for line in bill_sections(offer)[1].lines} == {True}
    assert len({line.position for line in offer.lines}) == len(offer.lines)


@pytest.mark.slow
@pytest.mark.thinned(every=3)
@pytest.mark.parametrize("path", sorted(RELEASES.glob("*/sent*.rackwright")), ids=lambda p: f"{p.parent.name}-{p.stem}")
def test_a_revision_of_an_earlier_release_and_its_successor_keep_the_sent_numbers(path):
    project = read_project(path)
    revision = project.revisions[-1]
    as_sent = offer_for(project, LATER)
    expected = {one.number: one.key for one in revision.positions}
    assert {line.position: line.key for line in as_sent.lines if not line.dropped} == expected
    assert as_sent.total_net == revision.total_net
    successor = offer_for(with_next_revision(project, "same-hardware"), LATER, sizer=sizer_with_dollar_rate())
    if revision.result:  # these revisions have locations and estimates
        # A standby cluster's witness now stands at the standby site, and so in another section.
        staying = {number: key for number, key in expected.items() if not key.startswith("quorum/")}
        assert staying.items() <= {line.position: line.key for line in successor.lines}.items()
        return
    assert expected.items() <= {line.position: base_key(line.key) for line in successor.lines}.items()
    assert not any(line.is_estimate for line in successor.lines)
    for offer in (as_sent, successor):
        assert all(section.heading for section in bill_sections(offer))
