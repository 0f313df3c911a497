"""Graphics cards: the worked examples, refusals, stored hardware, and what drill, handover and documents say."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER
from tests.support.handover.migration import plan_for
from tests.support.prices.configured_servers import with_quoted_nodes
from tests.support.prices.server_quotes import CONTENTS, quote
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import WHOLE_PROJECT
from wizard.documents.offer.document import offer_document
from wizard.documents.proofs.collect import collect_proofs
from wizard.engine.hardware_changes.fixes import find_fixes
from wizard.engine.pipeline.inputs import evaluation_context
from wizard.flow.drill import build_drill
from wizard.flow.offers import make_offer
from wizard.handover.documents.folder import handover_text_files
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.prices.parts.described_parts import sketch_part
from wizard.prices.parts.part_sketches import sketch_of
from wizard.prices.quotes.configured_server import ConfiguredServer, sketch_chassis, sketch_content
from wizard.project.desktops import DESKTOP_LABELS, desktop_group
from wizard.sending.revisions import freeze_revision

THREE_NODES = {"platform": "sr655-v3", "topology": "hci-ceph", "max_nodes_per_site": 3}
SERVERS = {"name": "Servers", "count": 40, "vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}


def vms(count, gpu, **fields):
    return {**SERVERS, "name": "Desktops", "count": count, "gpu": gpu, **fields}


OFFICE = vms(50, {"memory": "2 GiB"})
CAD = vms(12, {"memory": "8 GiB"}, vcpus=8, memory="32 GiB", disk="250 GiB")
INFERENCE = vms(1, {"cards": 1}, name="Inference", vcpus=16, memory="64 GiB", disk="500 GiB", ha=False)


def project_of(*groups, pins=THREE_NODES, workload=None, **fields):
    data = {"format": "rackwright-project/1", "workload": {"groups": groups, **(workload or {})}, "preferences": pins}
    return Project.model_validate(data | {"customer": {"name": "Example"}, "offer": {"vendor": "Example"}} | fields)


def design_of(*groups, **fields):
    return SIZER.size(project_of(*groups, **fields), DAY, depth="offered").chosen


def gpu_lines(design):
    return [(line.part, line.quantity, line.net, line.per) for line in design.bill if "gpu" in line.part]


def texts(records):
    return " ".join(record.text.render(ENGLISH) for record in records)


def with_nodes(configuration, **fields):
    cluster = configuration.clusters[0]
    return configuration.changed(clusters=(cluster.changed(groups=(cluster.groups[0].changed(**fields),)),))


@pytest.mark.parametrize(
    ("groups", "lines", "watts", "after_failure"),
    [
        ([OFFICE], [("gpu-a16", 3, 10_500, "once"), ("nvidia-vgpu-vpc", 50, 2_250, "year")], 750, 64),
        ([CAD], [("gpu-l4", 6, 16_800, "once"), ("nvidia-vgpu-vws", 12, 2_700, "year")], 432, 12),
        ([INFERENCE, SERVERS], [("gpu-l4", 1, 2_800, "once")], 72, 0),
        ([INFERENCE | {"ha": True}, SERVERS], [("gpu-l4", 3, 8_400, "once")], 216, 2),
    ],
)
def test_worked_examples(groups, lines, watts, after_failure):
    design = design_of(*groups)
    assert not design.blockers
    assert design.configuration.clusters[0].nodes == 3
    assert gpu_lines(design) == lines
    assert (design.gpu.maximum_watts, design.gpu.uses[0].available_after_failure) == (watts, after_failure)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("groups", "pins", "words"),
    [
        ([vms(1, {"memory": "128 GiB"})], {}, ["128 GiB", "96 GiB", "several whole cards"]),
        ([vms(1, {"cards": 1}, kind="container")], {}, ["containers", "Desktops"]),
        ([vms(1, {"cards": 11})], {}, ["11 × L4", "at most 10"]),
        ([OFFICE], {"platform": "as-1115cs"}, ["no allowed server is known to take one"]),
        ([CAD], {"gpu": "gpu-a16"}, ["specifies A16", "8 GiB"]),
    ],
)
def test_a_request_that_nothing_meets_is_refused_with_its_figures(groups, pins, words):
    assessment = SIZER.size(project_of(*groups, pins=pins), DAY)
    assert assessment.recommended is None
    assert assessment.chosen is None or assessment.chosen.blockers
    reasons = texts(next(one for one in assessment.topologies if one.id == "hci-ceph").reasons)
    assert all(word in reasons for word in words), reasons


def test_cards_add_their_watts_and_a_pin_chooses_the_model():
    design = design_of(CAD, pins=THREE_NODES | {"gpu": "gpu-l40s"})
    plain = design_of(CAD)
    assert gpu_lines(design)[0] == ("gpu-l40s", 3, 23_100, "once")
    inputs = [{one.key: one.inputs.get("parts") for one in each.calculations} for each in (design, plain)]
    assert inputs[0]["power.maximum_watts"] - inputs[1]["power.maximum_watts"] == 3 * 350 - 432
    assert inputs[0]["power.typical_watts"] - inputs[1]["power.typical_watts"] == (3 * 350 - 432) / 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("groups", "project_pin", "site_pin", "is_reported"),
    [
        ([], "gpu-l4", None, True),
        ([CAD], "gpu-l4", None, False),
        ([CAD], None, "gpu-l4", True),
        ([], None, None, False),
    ],
)
def test_a_fleet_reports_a_pinned_card_that_no_vm_needs(groups, project_pin, site_pin, is_reported):
    design = design_of(
        *(guests | {"site": "A"} for guests in (SERVERS, *groups)),
        SERVERS | {"name": "Tills", "count": 2, "site": "B"},
        pins={"topology": "fleet", "gpu": project_pin},
        sites=[{"name": "A", "role": "data"}, {"name": "B", "role": "data", "preferences": {"gpu": site_pin}}],
    )
    assert texts(design.findings).count("no VM asks for a GPU") == is_reported


def test_each_profile_has_its_own_gpus_and_a_share_never_spans_two():
    assert design_of(vms(40, {"memory": "3 GiB"})).gpu.uses[0].available_after_failure == 40
    gpu = design_of(vms(2, {"memory": "2 GiB"}), vms(2, {"memory": "7 GiB"})).gpu
    assert (gpu.part, gpu.cards_per_node, [use.memory_bytes // GIB for use in gpu.uses]) == ("gpu-l4", 2, [8, 2])


def test_growth_adds_vms_but_no_licences_and_ends_the_runway():
    design = design_of(CAD, workload={"growth_percent_per_year": 10, "years": 1})
    assert (design.gpu.uses[0].guests, gpu_lines(design)[1][1]) == (14, 12)
    assert next(runway for runway in design.runway if runway.resource == "gpu").until is not None


@pytest.mark.parametrize("shrink", [None, True])
def test_vms_with_a_gpu_keep_their_allocated_memory(shrink):
    measured = {"measured": {"memory": "4 GiB"}}
    project = project_of(CAD | measured, workload={"size_by": "measured", "shrink_memory": shrink})
    assert SIZER.size(project, DAY).demand.memory_bytes == 12 * 32 * GIB


def test_hardware_without_cards_stores_no_limits():
    assert "gpu" not in design_of(SERVERS).configuration.model_dump_json()
    assert "gpu_limits" in design_of(CAD).configuration.model_dump_json()


@pytest.mark.parametrize(
    ("count", "words"), [(0, "have no graphics cards"), (1, "needs 2 × L4, 24 GB, but has 1"), (9, "9 × L4")]
)
def test_too_few_or_too_many_stored_cards_are_blockers(count, words):
    hardware = design_of(CAD).configuration
    cards = tuple(one.changed(count=count) for one in hardware.clusters[0].gpus if count)
    assert words in texts(design_of(CAD, configuration=with_nodes(hardware, gpus=cards)).blockers)


def test_a_fix_adds_the_missing_cards():
    hardware = with_nodes(design_of(CAD).configuration, gpus=())
    context = evaluation_context(project_of(CAD), SIZER.catalogue, SIZER.rulebook, DAY)
    fix = next(find_fixes(hardware, None, context))
    assert fix.title.render(ENGLISH) == "Graphics cards: NVIDIA L4, 24 GB"
    assert not design_of(CAD, configuration=fix.configuration).blockers


def test_the_row_changes_the_model_and_its_number():
    editor = HardwareEditor(project_of(CAD), None, WHOLE_PROJECT, SIZER, DAY)
    design = SIZER.size(editor.set("gpu", "gpu-l40s").project, DAY, depth="offered").chosen
    assert gpu_lines(design)[0][:2] == ("gpu-l40s", 3)
    for card in ("gpu-a16", "gpu-rtx-pro-6000"):
        with pytest.raises(InputFault):
            editor.set("gpu", card)


def test_delivered_servers_with_a_known_limit_get_cards():
    delivered = design_of(CAD | {"gpu": None}).configuration
    design = design_of(CAD, existing={"configuration": delivered, "keep_nodes": True})
    assert (design.retained_nodes, design.blockers) == (3, ())
    assert gpu_lines(design)[0][:2] == ("gpu-l4", 6)


@pytest.mark.slow
def test_the_cards_in_a_makers_quote_are_not_bought_again():
    rows = (*CONTENTS, (2, "ThinkSystem NVIDIA L4 24GB PCIe Gen4 Passive GPU"))
    server_quote = quote(count=3, contents=rows)
    parts = {row.text: sketch_content(row.text, server_quote.name, SIZER.catalogue) for row in server_quote.contents}
    server = ConfiguredServer(server_quote, sketch_chassis(server_quote, parts, SIZER.catalogue), parts)
    design = SIZER.size(with_quoted_nodes(project_of(CAD, pins={}), server, SIZER, DAY), DAY, depth="offered").chosen
    assert (design.blockers, design.gpu.cards) == ((), 6)
    assert [line[0] for line in gpu_lines(design)] == ["nvidia-vgpu-vws"]


@pytest.mark.parametrize(
    ("text", "size"),
    [("PNY NVIDIA L40S 48GB GDDR6 PCIe", 48), ("NVIDIA A16 64 GB GPU", 16), ("NVIDIA L40S GPU power cable kit", None)],
)
def test_a_description_names_a_card_by_model_and_memory(text, size):
    draft = sketch_part(text, SIZER.catalogue)
    assert (draft and draft.values["size"] // GIB) == size


@pytest.mark.parametrize(("group", "part"), [("gpus", "gpu-a16"), ("platforms", "sr630-v4")])
def test_cards_and_limits_pass_through_the_part_form(group, part):
    draft = sketch_of(SIZER.catalogue.parts[part], group)
    assert not draft.errors()
    assert draft.build(part).model_dump() == SIZER.catalogue.parts[part].model_dump(exclude={"price"})


@pytest.mark.slow
def test_the_drill_restarts_only_as_many_vms_as_have_a_gpu():
    project = project_of(CAD | {"memory": "4 GiB"}, INFERENCE)
    drill = build_drill(project, SIZER.size(project, DAY, depth="offered").chosen)
    assert (drill.simulate([]).state, drill.simulate(["node-1"]).down_names) == ("runs", ("Inference",))
    project = project_of(
        CAD | {"memory": "4 GiB"},
        availability={"node_failures": 1},
        pins=THREE_NODES | {"topology": "cluster-shared", "max_nodes_per_site": 5, "nodes_per_site": 5},
    )
    drill = build_drill(project, SIZER.size(project, DAY, depth="offered").chosen)
    assert (drill.simulate(["node-1"]).guests.down, drill.simulate(["node-4", "node-5"]).guests.down) == (0, 3)


@pytest.mark.slow
def test_a_sent_offer_keeps_its_cards_and_hands_them_over():
    project = project_of(CAD, INFERENCE)
    offer = make_offer(project, SIZER.size(project, DAY), on=DAY)
    sent = Project.model_validate_json(
        freeze_revision(project, replace(offer, sendable=True), ENGLISH).model_dump_json()
    )
    assert SIZER.size(sent, DAY, depth="offered").chosen.gpu == offer.design.gpu
    runbook = handover_text_files(plan_for(sent), ENGLISH)["runbook.md"]
    for words in ("--id gpu-8g --mdev 1", "--id gpu-card", "--hostpci0 mapping=gpu-card", "--max_relocate 2"):
        assert words in runbook
    assert "ha-auto-rebalance=1" not in runbook
    assert "live-migration-capable" in runbook


@pytest.mark.slow
def test_offer_and_bid_promise_no_live_migration():
    project = project_of(CAD, SERVERS)
    offer = make_offer(project, SIZER.size(project, DAY), on=DAY)
    document = repr(offer_document(offer, ENGLISH).blocks)
    assert all(
        words in document for words in ("this is experimental", "manufacturer’s configurator", "no connection broker")
    )
    assert "move" not in {proof.subject for proof in collect_proofs(offer) if proof.chapter == "failure"}
    assert offer.design.traffic.evacuation_bytes == design_of(SERVERS).traffic.evacuation_bytes


@pytest.mark.slow
def test_a_binding_offer_asks_for_the_price_of_a_card():
    def firm(price):
        return price.model_copy(update={"indicative": False, "confidence": "A", "valid_until": DAY})

    priced = SIZER.catalogue.with_each_price(firm)
    examples = SIZER.catalogue.with_each_price(lambda price: price.model_copy(update={"indicative": True}))
    project = project_of(CAD, pins={}, offer={"mode": "binding"})
    catalogue = priced.replaced({"gpus": examples.gpus}, indicative=False)
    offer = make_offer(project, replace(SIZER, catalogue=catalogue).size(project, DAY), on=DAY)
    assert not offer.sendable
    assert any("NVIDIA L4" in remark.text.render(ENGLISH) for remark in offer.remarks)
    own = priced.parts["gpu-l40s"].at(Decimal(9000))
    catalogue = catalogue.replaced({"gpus": (examples.parts["gpu-l4"], own)})
    sizer = replace(SIZER, catalogue=catalogue)
    assert sizer.size(project, DAY, depth="offered").chosen.gpu.part == "gpu-l4", "the own card costs far more"
    only_own = with_answers(project, {"preferences.only_own_parts": True})
    assert sizer.size(only_own, DAY, depth="offered").chosen.gpu.part == "gpu-l40s"


def test_desktop_presets_are_ordinary_groups():
    groups = {name: desktop_group(name, ENGLISH) for name in DESKTOP_LABELS}
    assert [group.gpu and group.gpu.memory // GIB for group in groups.values()] == [None, None, 2, 4, 8]
    assert (groups["cad"].vcpus, groups["cad"].memory) == (8, 32 * GIB)
