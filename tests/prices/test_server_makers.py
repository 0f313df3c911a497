"""The manufacturer of a partner's own servers, and the designs of a project that chooses one."""

import pytest

from tests.support.days import DAY
from tests.support.features import project_data
from tests.support.prices.makers import NEUTRAL, OPTIONS, SERVERS, import_rows, machines_of, misfits, rows_of, sizer_for
from wizard.engine.part_search.pin_validation import server_makers
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.catalogue.part_edits import change_part, edit_part
from wizard.prices.parts.part_sketches import sketch_of

BUNDLED = bundled_catalogue()
CLASS = BUNDLED.parts["sp6-1u-10n"]
DESCRIPTION = "1U server, 1x EPYC 8004, 10x 2.5in"
SMALL_RANGE = [
    ("AMD EPYC 8124P 16C processor", 480),
    ("AMD EPYC 8324P 32C processor", 1390),
    *((f"{size}GB DDR5-5600 ECC RDIMM", 25 * size) for size in (16, 32, 64)),
    ("3.84TB NVMe U.3 read intensive SSD", 2000),
    ("480GB SATA 2.5in read intensive SSD", 300),
    ("12TB SATA 3.5in 7200 rpm enterprise HDD", 350),
]


def imported_class(maker, text=CLASS.name, catalogue=None):
    return import_rows([(maker, "S-1", text, 2800)], catalogue).catalogue


@pytest.mark.parametrize("text", [CLASS.name, DESCRIPTION])
@pytest.mark.parametrize(("cell", "maker"), [("DELL EMC", "Dell"), ("Example  Systems", "Example Systems")])
def test_a_server_of_a_class_gets_the_listed_manufacturer(text, cell, maker):
    catalogue = imported_class(cell, text)
    assert catalogue.parts[CLASS.id].makers == (maker,)
    assert maker in server_makers(catalogue)


@pytest.mark.parametrize("cell", ["", "-", "n/a", "k. A.", "Generic", "Dell/HPE"])
def test_a_placeholder_is_no_manufacturer(cell):
    assert imported_class(cell).parts[CLASS.id].makers == ()


def test_a_servers_height_is_no_manufacturer():
    server = imported_class("", DESCRIPTION).parts[CLASS.id]
    assert (server.sold_as, server.makers) == (DESCRIPTION, ())


@pytest.mark.parametrize(("cell", "makers"), [("", ()), ("Lenovo", ("Lenovo",))])
def test_the_examples_in_the_name_of_a_class_are_not_its_manufacturer(cell, makers):
    server = BUNDLED.parts["backup-2u-8lff"]
    assert imported_class(cell, server.name).parts[server.id].makers == makers


def test_a_later_list_adds_or_changes_the_manufacturer_and_one_without_it_leaves_it():
    catalogue = imported_class("", DESCRIPTION)
    for cell, maker in (("Dell", "Dell"), ("", "Dell"), ("Example Systems", "Example Systems")):
        catalogue = imported_class(cell, DESCRIPTION, catalogue)
        assert catalogue.parts[CLASS.id].makers == (maker,)


def test_a_manufacturer_entered_in_the_catalogue_replaces_the_listed_one():
    catalogue = imported_class("Example Systems")
    draft = sketch_of(catalogue.parts[CLASS.id], "platforms").with_values({"vendor": "Lenovo"})
    in_form = change_part(catalogue, CLASS.id, draft, DAY, ENGLISH)
    in_table = edit_part(catalogue, CLASS.id, "vendor", "Lenovo", DAY, ENGLISH)
    assert in_form.parts[CLASS.id].makers == in_table.parts[CLASS.id].makers == ("Lenovo",)


def test_a_list_of_the_catalogues_own_servers_changes_only_their_prices():
    rows = [(server.vendor, server.id, server.name, server.price.net) for server in BUNDLED.platforms]
    servers = import_rows(rows).catalogue.platforms
    assert all(server.price.is_own for server in servers)
    assert [server.specification for server in servers] == [server.specification for server in BUNDLED.platforms]


def test_a_local_builders_components_fit_every_server():
    catalogue = import_rows(rows_of("Example Systems", [(CLASS.name, 2800), *SMALL_RANGE])).catalogue
    assert not catalogue.restrictions


def sized(rows, maker, guests=30):
    """Return the nodes, the backup servers and the missing prices of a binding offer with one manufacturer."""
    answers = {"preferences.vendor": maker}
    project = with_answers(Project.model_validate(project_data((), guests)), answers)
    assessment = sizer_for(rows).size(change_terms(project, mode="binding"), DAY, depth="design")
    design = assessment.chosen
    assert not [finding for finding in design.findings if finding.level == "blocker"]
    assert not list(misfits(design.configuration))
    machines = machines_of(design.configuration)
    assert all(machine.chassis.part.makers == (maker,) for machine in machines)
    return machines[0], machines[-1], assessment.missing_prices.render(ENGLISH)


@pytest.mark.slow
def test_the_own_servers_of_the_chosen_manufacturer_come_first():
    rows = [("Dell", "S-1", CLASS.name, 9000), *rows_of("Acme", SMALL_RANGE)]
    nodes, _, _ = sized(rows, "Dell")
    assert nodes.chassis.part.number == "S-1"


@pytest.mark.slow
def test_the_manufacturers_example_server_fills_a_gap_and_lacks_a_price():
    only_for_nodes = BUNDLED.parts["r360"]
    rows = [("Dell", only_for_nodes.id, only_for_nodes.name, 2000), ("HPE", "H-1", CLASS.name, 2000)]
    nodes, backup, missing = sized(rows, "Dell", guests=3)
    assert nodes.chassis.part.id == only_for_nodes.id
    assert backup.chassis.part.name in missing
    assert only_for_nodes.name not in missing


@pytest.mark.slow
def test_processors_for_other_servers_do_not_limit_a_manufacturer_to_one_model():
    nodes, backup, missing = sized(rows_of("Acme", [(CLASS.name, 2800), *SMALL_RANGE]), "HPE")
    # The only HPE server for these processors has no bays for hard disks.
    assert "3.5in" in {bay.form for bay in backup.chassis.part.bays}
    assert nodes.chassis.part.name in missing


@pytest.mark.slow
def test_a_list_of_another_manufacturer_leaves_the_servers_as_they_are_without_it():
    with_dell = sized([*rows_of("Dell", [*SERVERS["Dell"], *OPTIONS]), *rows_of("Acme", NEUTRAL)], "HPE")
    without = sized(rows_of("Acme", NEUTRAL), "HPE")
    assert with_dell[:2] == without[:2]
