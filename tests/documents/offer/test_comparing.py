"""What a buyer finds who reads closely, with another offer beside this one."""

from dataclasses import replace

import pytest

from tests.documents.offer.test_reading import PATHS
from tests.documents.test_examples import DAY, assessed
from wizard.documents import fonts
from wizard.documents.blocks import Figure, Paragraph
from wizard.documents.drawings.scene import Label, Rect
from wizard.documents.drawings.topology_graph import build_topology_graph
from wizard.documents.offer.cabling import cabling_chapter
from wizard.documents.offer.comparison import comparison_chapter
from wizard.documents.offer.design import design_chapters, machine_blocks
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.source import DocumentSource
from wizard.flow.offers import make_offer
from wizard.model.loads import Load, resource_loads
from wizard.persistence.languages import language


def source_of(name: str, code: str = "en") -> DocumentSource:
    return offer_source(make_offer(*assessed(PATHS[name]), on=DAY), language(code))


def answers(source: DocumentSource) -> str:
    return " ".join(one.text for one in comparison_chapter(source) if isinstance(one, Paragraph))


def test_the_answers_have_the_figures_of_the_design() -> None:
    source = source_of("two-sites")
    said, backup = answers(source), source.offer.design.backup
    assert "You are buying 192 cores" in said, "tie-breaker and backup servers run no VMs"
    assert "that leaves 156 for the VMs, which need 75. With 2 servers down, 78 cores remain." in said
    assert "96.2 % of the cores" in said
    assert backup is not None
    assert f"{source.formatter.minutes(backup.restore_all_minutes)} for all VMs" in said
    assert "The memory slots are full" in said


def test_a_single_server_is_promised_no_reserve_for_its_failure() -> None:
    assert "failure" not in answers(source_of("branch-shop"))


def test_a_reserve_that_is_not_for_all_vms_says_so() -> None:
    assert "It covers only" in answers(source_of("small-company-ha"))
    assert "It covers only" not in answers(source_of("two-sites"))


def test_an_extension_answers_what_it_knows() -> None:
    said = answers(source_of("server-check"))
    assert "of the memory" in said
    assert "You are buying" not in said


@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("name", ["two-sites", "fleet"])
def test_devices_have_whole_names_that_no_port_touches(name: str, code: str) -> None:
    source = source_of(name, code)
    blocks = [*design_chapters(source), *cabling_chapter(source)]
    assert "sw-" not in repr(blocks)
    shapes = next(one for one in blocks if isinstance(one, Figure)).scene.shapes
    ports = [one for one in shapes if isinstance(one, Rect) and one.width == one.height < 3]
    names = [one for one in shapes if isinstance(one, Label) and one.weight == "semibold"]
    assert ports
    assert "Switch 2" in [one.text for one in names]
    for one in names:
        assert "…" not in one.text
        wide = fonts.measure_label(one.text, one.size, one.weight)
        left = one.x - (wide / 2 if one.anchor == "middle" else 0)
        above = [port for port in ports if left - port.width < port.x < left + wide]
        assert not [port for port in above if one.y - one.size - port.height < port.y < one.y + 2], one.text


def test_a_storage_system_is_a_device_where_it_is_bought() -> None:
    for name, units, drives in (("fleet", 2, 13), ("san-reuse", None, 0)):
        source = source_of(name)
        devices = build_topology_graph(source.offer.design, source.formatter).sites[0].devices
        assert [(one.units, one.drives) for one in devices if "array" in one.keys] == [(units, drives)]
        assert ("Storage system: " in repr(list(machine_blocks(source)))) == bool(drives)


def test_only_headquarters_lacks_a_copy_elsewhere() -> None:
    (found,) = (one for one in source_of("fleet").offer.design.findings if one.rule == "backup.offsite_copies")
    assert str(found.text).startswith("Headquarters: ")


def test_the_swiss_have_their_marks_in_the_names_of_parts() -> None:
    name = "SAS SSD 1.92TB for a storage system"
    assert "1.92 TB" in language("de", "CH").translate(name)
    assert "1,92 TB" in language("de", "AT").translate(name)
    said = " ".join(language("de", "CH").messages.values())
    assert "7’200 U/min" in said
    assert "Ceph 19.2.3" in said


def test_where_few_vms_have_ha_everyday_operation_is_what_runs_out() -> None:
    design = source_of("two-sites").offer.design
    assert resource_loads(design)["cores"] == Load(75, 78, after_failure=True)
    few = replace(design, compute=replace(design.compute, cores_needed_after_failure=5))
    assert resource_loads(few)["cores"] == Load(75, 156)


def test_a_shop_needs_no_faster_ports_than_it_has() -> None:
    said = [str(one.text) for one in source_of("branch-shop").offer.findings]
    assert "These ports must be free in the existing network: 4 × 1 Gbit/s RJ45." in said
