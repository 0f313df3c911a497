"""The designs beside the offered one: their order, their figures after Select, and what the documents print."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of, vm_groups
from tests.support.offers.decision_cells import read_column
from tests.support.offers.options import SIZER
from wizard.choices.alternatives.alternative_rows import describe_caveat, detail_rows, summary_rows
from wizard.choices.alternatives.designs import find_alternatives, with_shown_in_offer
from wizard.choices.results.comparison import compare_options, has_comparison, keep_offered
from wizard.choices.results.comparison_rows import comparison_rows
from wizard.choices.results.options import remove_option
from wizard.documents.drawings.scene import Rect
from wizard.documents.drawings.system.picture import small_picture
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.answers import with_answer
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


def pricer_for(project):
    return ChangePricer(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, DAY)


def alternatives(project, **options):
    return list(find_alternatives(pricer_for(project), SIZER, ENGLISH, **options))[-1]


def offered_column(project):
    return next(find_alternatives(pricer_for(project), SIZER, ENGLISH)).designs[0]


def figures(design):
    details = {row.key: str(row.cells[0].value) for row in detail_rows([design]) if row.key != "changes"}
    return details, {**read_column(summary_rows([design]), 0), "Drawback": None}


@pytest.fixture(scope="module")
def found():
    return alternatives(deal_of(30).project)


def test_economy_and_each_other_kind_of_storage_come_first_and_look_different(found):
    offered, economy, *others = found.columns(4)
    assert economy.key == "economy"
    pictures = {}
    for design in (offered, *others):
        sized = design.offer.sized
        picture = small_picture(sized, Formatter(ENGLISH, ""), lambda text, *_: 6 * len(text), 220, 30)
        boxes = [shape for shape in picture.scene.shapes if isinstance(shape, Rect)]
        node = next(box for box in boxes if box.stroke == "slate")
        pools = [box for box in boxes if box.fill == "accent"]
        pictures[sized.storage.kind] = (len(pools) > 1, pools[0].y > node.y + node.height)
    assert pictures == {"ceph-replicated": (False, False), "zfs": (True, False), "external": (False, True)}
    assert len({design.offer.sized.topology for design in found.designs}) + len(found.impossible) == 12
    assert len({str(design.name) for design in found.designs}) == len(found.designs)


def test_each_column_has_the_figures_that_selecting_or_printing_it_gives():
    deal = deal_of(30)
    deal.terms(discount_percent=Decimal(5))
    deal.plus("memory_per_node")
    unedited = deal.project
    deal.plus("memory_per_node")
    offered, *others = alternatives(deal.project, unedited=unedited).designs
    assert {design.origin for design in others} >= {"earlier", "standard", "topology"}
    for design in others:
        selected = design.change.project
        assert figures(offered_column(selected)) == figures(design)
        assert not has_comparison(selected)
        assert [kept.configuration for kept in selected.unnamed_designs] == [deal.project.configuration]
        if design.can_be_printed:
            ticked, _ = with_shown_in_offer(deal.project, (), design, ENGLISH)
            price = next(row for row in compare_options(ticked, SIZER.size, DAY).rows if row.key == "price")
            assert [cell.value for cell in price.cells] == [offered.offer.total_net, design.offer.total_net]


def test_full_cores_are_marked_as_a_drawback_of_economy():
    deal = deal_of(workload__groups=vm_groups((20, 4, 4, 40)), backup__wanted=False)
    columns = alternatives(deal.project).designs[:2]
    standard, economy = (read_column(summary_rows(columns), number) for number in range(2))
    assert economy["Highest utilisation"][0].replace("\xa0", " ").startswith("!Cores 100")
    assert "No cores are left" in economy["Drawback"][0]
    assert "No cores are left" not in str(standard)


def test_keeping_or_removing_an_option_prints_no_other(found):
    offered = found.designs[0]
    kept = keep_offered(offered.change.project, offered.offer.sized, (), ENGLISH)
    assert kept.options
    assert not has_comparison(kept)
    ticked, entry = with_shown_in_offer(kept, (), alternatives(kept, last=found).designs[2], ENGLISH)
    assert len(ticked.options) == 2
    assert not has_comparison(remove_option(ticked, entry.option))


def test_a_tick_sizes_nothing_again_and_survives_select(found):
    ticked, entry = with_shown_in_offer(found.designs[0].change.project, (), found.designs[1], ENGLISH)
    pricer = replace(pricer_for(ticked), size=lambda *_, **__: pytest.fail("sized again"))
    *_, again = find_alternatives(pricer, SIZER, ENGLISH, last=found)
    assert [design.key for design in again.designs] == [design.key for design in found.designs]
    assert {design.change.project.comparison for design in again.designs} == {(entry,)}


def test_a_column_says_what_the_budget_takes_away(found):
    offered = found.designs[0]
    reduced = offered_column(with_answer(offered.change.project, "budget.net", offered.offer.total_net - 1000))
    assert any(line.startswith("!") for lines in read_column(summary_rows([reduced]), 0).values() for line in lines)
    assert describe_caveat(reduced) is None


def test_too_few_drives_by_hand_change_no_other_topology(found):
    def totals(result):
        return {
            design.key: design.change.total_net
            for design in result.designs
            if design.origin == "topology" and design.key != "hci-ceph"
        }

    edited = alternatives(deal_of(30).editor().set("drives_per_node", 3).project)
    assert edited.designs[0].problem is not None
    assert totals(edited) == totals(found) != {}
    others = [design.change.project for design in edited.designs[1:]]
    assert [other.has_fixed_servers for other in others] == [bool(other.hand_changes) for other in others]
    assert [name for name, _ in edited.impossible] == [name for name, _ in found.impossible]
    assert not any("Data loss" in str(reasons) for _, reasons in edited.impossible)


def test_a_design_has_the_same_limits_beside_any_other_and_in_print(found):
    columns = found.columns(4)
    printed = {row.key: row.cells for row in comparison_rows([design.offer for design in columns])}
    for design, beside, cell in zip(columns, summary_rows(columns)[-1].cells, printed["drawback"], strict=True):
        assert beside == summary_rows([design])[-1].cells[0]
        assert str(beside[0].text).startswith(str(cell.value))
    assert str(printed["drawback"][0].value).startswith("No self-healing")
    assert not any(cell.differs and cell.value is None for cells in printed.values() for cell in cells)


def test_a_sent_revision_still_has_every_topology(found):
    sent = deal_of(30)
    sent.send()
    assert {design.key for design in alternatives(sent.project).designs} == {design.key for design in found.designs}
