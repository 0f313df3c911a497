"""The comparison of options: its columns, its prices, and the documents that show it."""

import io
import json
from decimal import Decimal

import openpyxl
import pypdfium2
import pytest
from pydantic import ValidationError

from tests.support.days import DAY
from tests.support.offers.options import SIZER, example, with_option, with_three_options
from tests.support.offers.secrets import extract_all_texts, find_secrets, project_with_secrets, sizer_with_secrets
from wizard.choices.results.comparison import compare_options
from wizard.choices.results.options import remove_option, rename_option, select_design, select_option
from wizard.cli.option_comparison import comparison_lines
from wizard.flow.offers import make_offer
from wizard.flow.quoting import Paper, file_content
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.project import ComparedDesign, Project
from wizard.model.inputs.revisions import revision_with_same_hardware
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text, read_project, write_project
from wizard.prices.price_lists.price_list_import import with_prices
from wizard.project.answers import remove_sites, rename_site
from wizard.sending.copies import copy_for_new_customer
from wizard.sending.preparing import build_full_offer
from wizard.sending.pseudonyms import pseudonymise_project, restore_names
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
ECONOMY = ComparedDesign(standard="economy")


def compare(project, sizer=SIZER):
    return compare_options(project, sizer.size, DAY)


def titles(project):
    return [str(column.title) for column in compare(project).columns]


def cells(comparison, key):
    return next(row.cells for row in comparison.rows if row.key == key)


def full_offer(project, sizer=SIZER):
    return build_full_offer(project, sizer.size(project, DAY, depth="offered"), sizer.size, on=DAY)


def pdf_pages(offer, code="en"):
    content = file_content(offer, "pdf", language(code), paper=Paper("offer"))
    return [page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(content)]


def test_the_offered_design_comes_first_and_differences_are_marked():
    project = with_three_options()
    assert titles(project) == ["Standard", "Ceph", "More RAM", "Fast"]
    comparison = compare(select_option(project, project.options[1]))
    assert [str(column.title) for column in comparison.columns] == ["More RAM", "Ceph", "Fast"]
    assert [(str(cell.value), cell.differs) for cell in cells(comparison, "nodes")[:2]] == [("5", False)] * 2
    assert [cell.differs for cell in cells(comparison, "memory")[:2]] == [False, True]
    assert str(cells(comparison, "memory")[0].value) == "768 GiB"


def test_a_single_design_is_compared_with_an_automatic_one():
    project = with_option(example("vmware-replacement"), "Large", nodes_per_site=8)
    assert titles(select_option(project, project.options[0])) == ["Large", "Standard"]
    assert titles(example("vmware-replacement")) == ["Standard", "Economy"]


@pytest.mark.parametrize("terms", [{}, {"discount_percent": Decimal("7.5"), "markup_percent": Decimal(21)}])
def test_each_price_is_the_total_of_the_offer_after_selecting_the_column(terms):
    sizer = sizer_with_secrets() if terms else SIZER
    project = position_edits.add_position(with_three_options(), "Installation", unit_net=Decimal(1200))
    project = with_answer(
        position_edits.change_terms(project, **terms), "comparison", (ComparedDesign(option="Ceph"), ECONOMY)
    )
    ceph = select_option(project, project.options[0])
    line = make_offer(ceph, sizer.size(ceph, DAY, depth="offered"), on=DAY).lines[0]
    project = position_edits.change_position(project, line, unit_net=Decimal("999.99"))
    comparison = compare(project, sizer)
    totals = []
    for column in comparison.columns:
        selected = select_design(project, column.design)
        totals.append(make_offer(selected, sizer.size(selected, DAY, depth="offered"), on=DAY).total_net)
    assert [cell.value for cell in cells(comparison, "price")] == totals
    assert [cell.value for cell in cells(comparison, "difference")] == [None, *(net - totals[0] for net in totals[1:])]


def test_an_option_that_no_longer_fits_names_its_blocker():
    project = with_answer(with_three_options(), "workload.groups.0.count", 150)
    comparison = compare(project)
    assert str(cells(comparison, "checks")[1].value).startswith("does not fit")
    assert f"“Ceph” does not fit: {comparison.columns[1].evaluation.blockers[0].text}" in map(str, comparison.problems)


@pytest.mark.parametrize("name", ["fleet", "two-sites"])
def test_an_option_follows_a_renamed_site_and_keeps_a_removed_one(name):
    project = with_option(example(name), "Before", standard="economy")
    assert not compare(rename_site(project, 1, "Exampleton")).problems
    reduced = with_answer(remove_sites(project, {1}), "availability.survive_site_loss", None)
    offer = full_offer(reduced)
    option = offer.comparison.columns[1]
    assert option.problem is None
    assert option.evaluation.configuration.clusters == project.options[0].configuration.clusters
    assert any("Before" in page for page in pdf_pages(offer))
    assert file_content(offer, "xlsx", ENGLISH, paper=Paper("complete"))


def test_options_can_be_offered_when_the_fixed_hardware_has_lost_a_site():
    project = with_option(example("fleet"), "Before")
    selected = select_option(project, project.options[0])
    project = with_answer(remove_sites(selected, {1}), "comparison", (ECONOMY,))
    # Removing a site removes its cluster too; only a file edited by hand keeps it.
    assert [column.evaluation is not None for column in compare(project).columns] == [True, True]
    edited = project.model_copy(update={"configuration": selected.configuration})
    assert [column.evaluation is not None for column in compare(edited).columns] == [False, True]


def test_names_are_unique_and_the_choice_follows_them():
    project = with_answer(with_three_options(), "comparison", (ComparedDesign(option="Ceph"), ECONOMY))
    assert titles(rename_option(project, "Ceph", " Five  nodes")) == ["Standard", "Five nodes", "Economy"]
    assert remove_option(project, "Ceph").comparison == (ECONOMY,)
    for name in ("Fast", " "):
        with pytest.raises(InputFault):
            rename_option(project, "Ceph", name)
    with pytest.raises(ValidationError, match="same name"):
        with_answer(project, "options", project.options[:1] * 2)


def test_options_and_the_choice_are_saved_and_reopened(tmp_path):
    project = with_three_options()
    project = with_answer(select_option(project, project.options[0]), "comparison", (ECONOMY,))
    write_project(project, tmp_path / "project.json", None)
    reopened = read_project(tmp_path / "project.json")
    assert titles(reopened) == ["Ceph", "Economy"]
    assert compare(reopened).rows == compare(project).rows
    hidden = Project.model_validate(json.loads(project_text(with_answer(project, "comparison", ()))))
    assert full_offer(hidden).comparison is None


def test_options_are_not_requirements():
    draft = position_edits.change_terms(example(), vendor="Example IT Ltd")
    offer = full_offer(draft)
    sent = freeze_revision(draft, offer, ENGLISH)
    changed = with_answers(sent, {"options": with_three_options().options, "comparison": (ECONOMY,)})
    assert revision_with_same_hardware(changed) is not None
    assert SIZER.size(changed, DAY, depth="offered").fingerprint == offer.assessment.fingerprint
    assert cells(full_offer(changed).comparison, "price")[0].value == offer.total_net


@pytest.mark.parametrize("name", ["fleet", "two-sites", "server-check"])
def test_pseudonyms_replace_the_names_inside_options(name):
    project = with_option(example(name), "Wish of Example Ltd")
    project = with_answer(select_option(project, project.options[0]), "comparison", (ECONOMY,))
    copy, key = pseudonymise_project(project)
    names = ["Wish of Example Ltd", *(named.name for named in (*project.sites, *project.existing.servers))]
    assert [name for name in names if f'"{name}"' in project_text(copy)] == []
    assert titles(copy) == ["option-1", "Economy"]
    assert SIZER.size(copy, DAY, depth="offered").chosen.price == SIZER.size(project, DAY, depth="offered").chosen.price
    assert restore_names(copy, key).options == project.options


def test_a_copy_for_another_customer_has_neutral_option_names():
    project = with_answer(with_three_options(), "comparison", (ComparedDesign(option="Fast"),))
    assert titles(copy_for_new_customer(project, ENGLISH)) == ["Standard", "Option 3"]


def test_the_table_fits_one_page_and_only_offers_with_options_have_it():
    (page,) = [page for page in pdf_pages(full_offer(with_three_options()), "de") if "Lösungen im Vergleich" in page]
    assert "Preisdifferenz" in page
    assert full_offer(example()).comparison is None
    bid = full_offer(position_edits.change_terms(with_three_options(), mode="tender"))
    assert (
        "Designs compared"
        not in openpyxl.load_workbook(
            io.BytesIO(file_content(bid, "xlsx", ENGLISH, paper=Paper("complete")))
        ).sheetnames
    )
    assert "More RAM" not in "".join(pdf_pages(bid))


def test_customer_files_with_a_comparison_contain_no_purchase_price_or_budget():
    project = with_answers(project_with_secrets(), {"options": with_three_options().options, "budget.net": "31415"})
    offer = full_offer(project, sizer_with_secrets())
    assert len(offer.comparison.columns) == 4
    assert "budget" not in "".join(comparison_lines(project, sizer_with_secrets(), DAY, ENGLISH)).lower()
    for kind in ("pdf", "xlsx", "docx"):
        texts = extract_all_texts(kind, file_content(offer, kind, ENGLISH, paper=Paper("complete")))
        assert any("More RAM" in text for text in texts)
        assert find_secrets(texts) == set()


def test_a_column_with_a_part_at_its_purchase_price_has_no_total():
    project = with_three_options()
    offered = SIZER.size(project, DAY, depth="offered").chosen.configuration.parts()
    part = next(id for id in project.options[1].configuration.parts() if id not in offered)
    price = SIZER.catalogue.parts[part].price
    at_cost = price.model_copy(update={"purchase_net": price.net, "list_net": None, "at_cost": True})
    comparison = compare(project, Sizer(with_prices(SIZER.catalogue, {part: at_cost}, "List"), SIZER.rulebook))
    assert str(cells(comparison, "price")[2].value) == "on request"
    assert all(row.cells[2].value is None for row in comparison.rows if row.key == "difference")


def test_the_terminal_lists_what_differs():
    lines = list(comparison_lines(with_three_options(), SIZER, DAY, ENGLISH))
    assert {"  Standard (offered)", "  More RAM", "    Memory per node: 768\u00a0GiB"} <= set(lines)
    assert list(comparison_lines(example(), SIZER, DAY, ENGLISH)) == []


def test_licences_are_stated_unless_a_package_price_covers_them():
    project = with_answer(with_three_options(), "workload.groups.0.software", ("windows-server",))

    def licence_labels(changes):
        return [str(row.label) for row in compare(with_answers(project, changes)).rows if row.key == "licences"]

    assert licence_labels({"licences.in_offer": False}) == ["Licences, not included"]
    assert licence_labels({"licences.in_offer": True}) == ["Licences, included"]
    assert licence_labels({"licences.in_offer": True, "offer.package_price": True}) == []
