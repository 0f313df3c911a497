"""Regression tests for confusing wording and figures in generated offers."""

import re
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.documents import sample
from tests.support.documents.example_documents import PATHS, document_texts, example_document
from tests.support.documents.reading import workbook_cells
from tests.support.examples import assess_example
from tests.support.paths import DEALS
from wizard.documents.blocks import (
    Derivation,
    Document,
    FactList,
    Figure,
    Heading,
    KeyFigures,
    Row,
    Table,
)
from wizard.documents.drawings.scene import Label
from wizard.documents.offer.document import offer_document, offer_source
from wizard.documents.offer.technical.cabling import cabling_chapter
from wizard.documents.offer.technical.design import rack_chapter
from wizard.documents.pdf.rows import LayoutRow, RowsFlowable
from wizard.documents.wording.formatting import COUNT_UNITS, Formatter
from wizard.documents.workbook.document import workbook
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.results.loads import resource_loads
from wizard.model.sales.offer import OfferChange
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.languages import language
from wizard.persistence.rulebook import bundled_rulebook

GERMAN = language("de")


def rows_under(document: Document, anchor: str) -> list[Row]:
    """Return the rows of the first table after a heading."""
    start = next(n for n, block in enumerate(document.blocks) if getattr(block, "anchor", None) == anchor)
    table = next(block for block in document.blocks[start:] if isinstance(block, Table))
    return list(table.rows)


@pytest.mark.parametrize(
    ("minutes", "words"),
    [
        (0, "0 min"),
        (4, "4 min"),
        (Fraction(1, 3), "20 s"),
        (Fraction(14349, 1000), "14 min 21 s"),
        (119, "119 min"),
        (170, "2 h 50 min"),
        (1440, "24 h"),
        (2303, "38 h 23 min"),
        (5040, "3.5 days"),
    ],
)
def test_duration_is_formatted_in_natural_units(minutes: int | Fraction, words: str) -> None:
    assert Formatter(ENGLISH, "EUR").minutes(minutes).replace("\u00a0", " ") == words


@pytest.mark.slow
def test_count_of_one_uses_the_singular() -> None:
    plurals = {text.render().split("|")[1] for text in COUNT_UNITS.values()}
    one_with_plural = re.compile(
        rf"(?<!of )(?<![\d.,×/] )(?<![\d.,])\b1[ \u00a0]({'|'.join(map(re.escape, plurals))})\b"
    )
    for name in PATHS:
        assert [text for text in document_texts(example_document(name)) if one_with_plural.search(text)] == [], name


@pytest.mark.slow
def test_calculation_units_are_translated_into_german() -> None:
    units = "nodes?|cores|votes|minutes|hours|days|copies|kinds|ports|watts|gbps|iops|backups"
    english = re.compile(rf"\d[ \u00a0]({units})\b")
    for name in PATHS:
        results = [block.result for block in example_document(name, "de").blocks if isinstance(block, Derivation)]
        assert [text for text in results if english.search(text)] == [], name


def test_single_node_offer_omits_quorum_and_failover() -> None:
    document = example_document("branch-shop")
    labels = [fact.label for block in document.blocks if isinstance(block, FactList) for fact in block.facts]
    figures = [figure for block in document.blocks if isinstance(block, KeyFigures) for figure in block.figures]
    assert not any("vote" in label.lower() or "QDevice" in label for label in labels)
    assert not any("after a failure" in figure.label or figure.note.startswith("0 ") for figure in figures)
    growth = next(text for text in document_texts(document) if text.startswith("Line chart by year"))
    assert "0 % today" not in growth
    assert not any("planned failure" in text for text in document_texts(document))


def test_sites_of_a_fleet_add_up_to_its_price() -> None:
    rows = rows_under(example_document("fleet"), "fleet")
    *sites, total = [row.cells[-1] for row in rows]
    assert sum(sites, Decimal(0)) == total  # type: ignore[arg-type]


def test_budget_overrun_is_shown_beside_the_price() -> None:
    offer = sample.offer()
    assessment = replace(offer.assessment, budget_net=offer.total_net)
    over_budget = replace(offer, assessment=assessment, total_net=offer.total_net + 1, as_sized=False)
    texts = document_texts(offer_document(over_budget, ENGLISH))
    assert any("1.00\u00a0EUR over the budget of" in text for text in texts)
    assert any(
        text.startswith("Topologies are compared on the net price of machines and subscriptions") for text in texts
    )


def test_changes_reconcile_the_previous_and_current_totals() -> None:
    changes = (
        OfferChange(Text("growth per year from 10 to 20"), Text("nodes +1"), Decimal("23410.00")),
        OfferChange(Text("overall discount"), Text("hardware unchanged"), Decimal("-410.00")),
    )
    offer = replace(sample.offer(), revision="B", changes_since="A", changes=changes)
    rows = rows_under(offer_document(offer, ENGLISH), "changes")
    amounts = [str(row.cells[-1]).replace(",", "").replace("−", "-") for row in rows]
    assert amounts[1:3] == ["+23410.00", "-410.00"]
    assert sum(map(Decimal, amounts[:-1])) == Decimal(amounts[-1]) == offer.total_net
    assert rows[1].cells[0] == "Growth per year from 10 to 20"


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
def test_catalogue_label_appears_only_in_the_internal_view(code: str) -> None:
    project, assessment = assess_example(PATHS["vmware-replacement"])
    label = language(code).translate(assessment.catalogue_label)
    document = offer_document(make_offer(project, assessment, on=DAY), language(code))
    assert not any(label in text for text in document_texts(document))
    internal = offer_document(make_offer(project, assessment, on=DAY, view="internal"), language(code))
    assert any(label in text for text in document_texts(internal))


@pytest.mark.slow
def test_offer_lists_exclusions_and_customer_prerequisites() -> None:
    texts = document_texts(example_document("vmware-replacement"))
    assert any("migration of your VMs" in text for text in texts)
    project, assessment = assess_example(DEALS / "vmware-replacement.json")
    custom_positions = [
        OwnPosition(id="service.installation", text="Installation", quantity=Decimal(1), unit_net=Decimal("900.00"))
    ]
    project = project.model_copy(
        update={"offer": project.offer.model_copy(update={"positions": tuple(custom_positions)})}
    )
    with_work = document_texts(offer_document(make_offer(project, assessment, on=DAY), ENGLISH))
    assert "The migration of your VMs" in with_work
    assert "Installation" in with_work
    ports = next(text for text in with_work if re.match(r"\d+\s×\s\d+\sGbit/s.*for management", text))
    design = assessment.best.design  # type: ignore[union-attr]
    lan = [run for run in design.cabling if "lan" in (run.start.device, run.end.device)]
    servers = sum(nodes.count for nodes in design.nodes if nodes.role != "qdevice")
    switches = sum(devices.count for devices in design.locations[0].devices if devices.kind == "switch")
    assert sum(int(number) for number in re.findall(r"(\d+)\s×", ports)) == len(lan) + servers + switches
    assert f"(including {servers + switches} for management," in ports


@pytest.mark.slow
def test_parts_and_sources_are_translated_into_german() -> None:
    english = re.compile(
        r"\b(ours|no vendor source|Planning value|1 socket|1 year|class of|cartridge|slots|backup server, )"
    )
    for name in PATHS:
        assert [text for text in document_texts(example_document(name, "de")) if english.search(text)] == [], name


def test_a_self_assessment_promises_nothing() -> None:
    project, assessment = assess_example(PATHS["branch-shop"])
    self_assessed = project.model_copy(update={"offer": project.offer.model_copy(update={"self_assessment": True})})
    document = offer_document(make_offer(self_assessed, assessment, on=DAY), ENGLISH, edition="self-assessment")
    assert [text for text in document_texts(document) if "promises" in text and "program" not in text] == []


def test_last_page_has_no_widow_row() -> None:
    rows = [LayoutRow((), space_above=20, space_below=0) for _ in range(11)]
    first, rest = RowsFlowable(rows, 100).split(100, 205)
    assert (len(first.rows), len(rest.rows)) == (8, 3)  # type: ignore[attr-defined]


def test_fleet_load_is_that_of_the_busiest_site() -> None:
    design = assess_example(PATHS["fleet"])[1].best.design  # type: ignore[union-attr]
    assert design is not None
    loads = resource_loads(design)
    for key, load in loads.items():
        shares = [
            Fraction(site_load.needed, site_load.there)
            for site_load in (resource_loads(site.design)[key] for site in design.per_site)
        ]
        assert Fraction(load.needed, load.there) == max(shares)
    keys = {calculation.key for calculation in design.calculations}
    assert {figure.key for load in loads.values() for figure in (load.needed, load.there)} <= keys  # type: ignore[attr-defined]


def test_fleet_failover_capacity_counts_only_sites_with_a_reserve() -> None:
    design = assess_example(PATHS["fleet"])[1].best.design  # type: ignore[union-attr]
    assert design is not None
    sites = [site.design.compute for site in design.per_site]
    with_reserve = [site for site in sites if site.cores_needed_after_failure]
    assert 0 < len(with_reserve) < len(sites)
    assert design.compute.cores_after_failure == sum(site.cores_after_failure for site in with_reserve)
    assert design.compute.memory_after_failure_bytes == sum(site.memory_after_failure_bytes for site in with_reserve)
    assert any(
        f"Clusters with a failover reserve: {len(with_reserve)} of {len(sites)}." in text
        for text in document_texts(example_document("fleet"))
    )


def test_identical_sites_are_described_once() -> None:
    document = example_document("fleet")
    headings = [block.text for block in document.blocks if isinstance(block, Heading)]
    # capacity, raw to usable, ports, network, recovery, calculations, cabling
    assert sum("Branch 1, Branch 2 and 4 more" in text for text in headings) == 7
    listed = [text for text in document_texts(document) if text.startswith("Identical in each of these clusters")]
    assert len(listed) == 4
    assert all("Branch 6" in text for text in listed)
    anchors = {block.anchor for block in document.blocks if isinstance(block, Derivation)}
    links = [row.links for row in rows_under(document, "fleet")[:-1]]
    assert {link for row in links for link in row if link} <= anchors


def test_requested_topology_is_not_called_the_cheapest() -> None:
    project, assessment = assess_example(PATHS["vmware-replacement"])
    other = next(
        topology.id
        for topology in assessment.topologies
        if topology.design and topology.id is not assessment.recommended
    )
    texts = document_texts(offer_document(make_offer(project, assessment, topology=other, on=DAY), ENGLISH))
    first = next(text for text in texts if "Chosen on request; our recommendation is: " in text)
    assert "Costs" not in first
    assert not [text for text in texts if text.startswith("The cheapest") and text != str(assessment.choice)]
    assert "cheapest" not in first


@pytest.mark.slow
def test_names_of_adjacent_machines_are_not_truncated() -> None:
    project, _ = assess_example(DEALS / "san-reuse.json")
    project = with_answer(project, "preferences.nodes_per_site", 5)
    source = offer_source(make_offer(project, bundled_sizer().size(project, DAY), on=DAY), ENGLISH)
    figure = next(block for block in cabling_chapter(source) if isinstance(block, Figure))
    names = {shape.text for shape in figure.scene.shapes if isinstance(shape, Label)}
    assert {"Node 1", "Node 5", "Backup server", "Storage system"} <= names


def test_identical_fleet_racks_are_drawn_once() -> None:
    project, _ = assess_example(DEALS / "fleet.json")
    project = with_answer(project, "preferences.ups", True)  # The branches' servers are towers.
    offer = make_offer(project, bundled_sizer().size(project, DAY, depth="offered"), on=DAY)
    (figure,) = (block for block in rack_chapter(offer_source(offer, ENGLISH)) if isinstance(block, Figure))
    assert "Branch 1, Branch 2 and 4 more, from the bottom up: 1 × UPS" in figure.alternative
    assert figure.alternative.count("from the bottom up") == 2


@pytest.mark.parametrize("chapter", ["network", "recovery"])
def test_fleet_describes_each_site_type_separately(chapter: str) -> None:
    """Facts about headquarters are not applied to the branches; each site type has its own heading."""
    document = example_document("fleet")
    titles = [
        block.text for block in document.blocks if isinstance(block, Heading) and block.anchor.startswith(f"{chapter}-")
    ]
    assert [title.partition("\u2002")[2] for title in titles] == ["Headquarters", "Branch 1, Branch 2 and 4 more"]
    branches_index = next(
        n for n, block in enumerate(document.blocks) if getattr(block, "anchor", "") == f"{chapter}-2"
    )
    after = document.blocks[branches_index + 1 :]
    texts = document_texts(
        replace(document, blocks=after[: next(n for n, block in enumerate(after) if isinstance(block, Heading))])
    )
    assert not any(text == "Corosync" or "QDevice" in text or text == "Replication" for text in texts)
    assert any("Branch 6" in text for text in texts)


@pytest.mark.slow
def test_workload_common_to_all_branches_is_listed_once() -> None:
    project, assessment = assess_example(PATHS["fleet"])
    rows = rows_under(example_document("fleet"), "workload")
    names = [row.cells[0] for row in rows]
    assert len(set(names)) == len(names)
    assert rows[-1].cells[-1] == "at each of 6 sites: Branch 1, Branch 2 and 4 more"
    guest_counts = [int(row.cells[1]) * (6 if "at each of 6" in str(row.cells[-1]) else 1) for row in rows]  # type: ignore[arg-type]
    assert sum(guest_counts) == assessment.demand.guests
    # Two identical groups at the same site are not merged.
    till = next(group for group in project.workload.groups if group.site == "Branch 1")
    twice = project.workload.model_copy(update={"groups": (till, till)})
    offer = make_offer(project.model_copy(update={"workload": twice}), assessment, on=DAY)
    assert [row.cells[-1] for row in rows_under(offer_document(offer, ENGLISH), "workload")] == ["Branch 1"] * 2


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
def test_exclusion_reasons_cite_each_source_once(code: str) -> None:
    rulebook = bundled_rulebook()
    for name in PATHS.keys() - {"server-check"}:
        for row in rows_under(example_document(name, code), "topologies"):
            reason = str(row.cells[-1])
            repeated = [
                origin
                for origin in {language(code).translate(rulebook[id].source) for id in rulebook}
                if reason.count(f"({origin})") > 1
            ]
            assert repeated == [], (name, row.cells[0])


@pytest.mark.slow
def test_single_node_figures_do_not_mention_a_planned_failure() -> None:
    for name, planned in (("branch-shop", False), ("vmware-replacement", True)):
        titles = [block.title for block in example_document(name).blocks if isinstance(block, Derivation)]
        assert any("after the planned failure" in title for title in titles) == planned
        assert any("no failover reserve" in title for title in titles) != planned
        offer = make_offer(*assess_example(PATHS[name]), on=DAY)
        sheets = workbook_cells(workbook(offer, ENGLISH, edition="complete")).values()
        values = [str(value) for sheet in sheets for value in sheet.values()]
        assert any("after the planned failure" in value.lower() for value in values) == planned
