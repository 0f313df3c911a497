"""What a column says of a design beside the offered one: its nodes, its load, a failure, and its drawback."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.choices.alternatives.budget_range import RECOMMENDED, recommended_title
from wizard.choices.alternatives.designs import Alternative
from wizard.choices.alternatives.topology_prices import describe_trade_offs_of_topology
from wizard.choices.results.comparison_rows import comparison_rows
from wizard.choices.results.decision_rows import DecisionRow, Line, decision_rows, full_resources
from wizard.choices.results.design_limits import describe_limits
from wizard.engine.search.recommendation import describe_drawback
from wizard.flow.outcome import budget_shortfall, offered_trade_offs
from wizard.model.inputs.standard import DEFAULT_STANDARD, STANDARD_LABELS
from wizard.model.labels.names import join_texts
from wizard.model.results.side_changes import describe_side_changes
from wizard.model.sales.offer import Offer
from wizard.model.sales.option_comparison import ComparisonCell, ComparisonRow
from wizard.model.values.text import Text


def column_title(design: Alternative) -> Text:
    """Return the name of a design, which is the same on Budget and under Alternatives."""
    assessment = design.change.assessment
    if design.origin == "recommended" and assessment is not None:
        is_recommended = assessment.standard == DEFAULT_STANDARD and design.name == RECOMMENDED
        text = Text("{name}, recommended") if is_recommended else Text("{name}, without trade-offs")
        return text.filled(name=STANDARD_LABELS[assessment.standard or DEFAULT_STANDARD])
    is_standard = design.compared is not None and design.compared.standard is not None
    if is_standard and assessment is not None and offered_trade_offs(assessment):
        return Text("{name}, with trade-offs", name=design.name)
    is_default = design.compared is not None and design.compared.standard == DEFAULT_STANDARD
    if is_default and describe_caveat(design) is None and recommended_title(design.change.design) == RECOMMENDED:
        return Text("{name}, recommended", name=design.name)
    return design.name


def describe_caveat(design: Alternative) -> Text | None:
    """Return, in a word or two, why a design is no answer to the requirements."""
    if design.offer is None or design.problem is not None:
        return Text("does not fit")
    if design.offer.sized.missed_requirements:
        return Text("closest match")
    assessment = design.change.assessment
    if assessment is not None and budget_shortfall(assessment) is not None:
        return Text("over budget")
    return None


def summary_rows(columns: Sequence[Alternative]) -> list[DecisionRow]:
    """Return the rows that are always shown. The first column is the offered design."""
    offers = [column.offer for column in columns]
    # The offer's own design is the customer's, which says nothing of the budget.
    designs = [None if column.offer is None else column.change.design or column.offer.sized for column in columns]
    # The reference stays the same when another column is selected, and so do the marks.
    ranked = sorted(zip(designs, columns, strict=True), key=lambda pair: _rank_as_reference(pair[1]))
    reference = next((design for design, _ in ranked if design is not None), None)
    first_offer = next(filter(None, offers), None)
    rows = []
    if reference is not None and first_offer is not None:
        rows = decision_rows(designs, reference, first_offer.assessment)
    drawbacks = [list_drawbacks(column, offers[0]) for column in columns]
    if any(drawbacks):
        cells = tuple((Line(join_texts(texts, " ")),) if texts else () for texts in drawbacks)
        rows.append(DecisionRow(Text("Drawback"), cells))
    return rows


def _rank_as_reference(column: Alternative) -> int:
    if column.origin == "recommended":
        return 0
    is_standard = column.compared is not None and column.compared.standard == DEFAULT_STANDARD
    return 1 if is_standard else 2


def detail_rows(columns: Sequence[Alternative]) -> list[ComparisonRow]:
    """Return the rows of the documents' comparison, after all that each design gains and loses."""
    # The summary has the drawbacks already.
    rows = [row for row in comparison_rows([column.offer for column in columns]) if row.key != "drawback"]
    changes = [_describe_changes(column, columns[0].offer) for column in columns]
    if any(changes):
        cells = tuple(ComparisonCell(text, differs=False) for text in changes)
        rows.insert(0, ComparisonRow("changes", Text("What changes"), cells))
    return rows


def _describe_changes(column: Alternative, offered: Offer | None) -> Text | None:
    if column.change.details is not None or column.offer is None or offered is None:
        return column.change.details
    texts = list(describe_trade_offs_of_topology(column.offer.sized, offered.sized))
    return join_texts(texts, " ") if texts else None


def list_drawbacks(column: Alternative, offered: Offer | None) -> list[Text]:
    """Return what speaks against a design: its own limits, and then what it loses beside the offered one."""
    if column.problem is not None:
        return [column.problem]
    assert column.offer is not None
    # The offer's own assessment is the customer's, which says nothing of the budget.
    assessment = column.change.assessment or column.offer.assessment
    design = assessment.chosen or column.offer.sized
    texts = [*design.missed_requirements, *describe_limits(column.offer), describe_drawback(design)]
    if "cores" in full_resources(design):
        texts.append(Text("No cores are left for further VMs."))
    if offered is not None:
        texts.append(describe_side_changes(offered.sized, design, shows_topology=True))
        texts.append(column.change.effect_on_hand_changes)
    if not any(texts) and (column.change.difference_net or 0) > 0:
        texts.append(Text("The higher price."))
    return list(dict.fromkeys(filter(None, texts)))
