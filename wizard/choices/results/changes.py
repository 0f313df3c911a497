"""Signed differences in the chosen design's figures after the answers changed."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction

from wizard.flow.outcome import budget_shortfall
from wizard.model.labels.names import VERDICT_LABELS, join_texts
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.design_names import design_label
from wizard.model.results.loads import Load, pool_loads, resource_loads
from wizard.model.sales.offer import blocker_notice
from wizard.model.values.judgement import Verdict
from wizard.model.values.money import ZERO, round_to_digits, round_to_whole
from wizard.model.values.scales import GIB, TB, round_down
from wizard.model.values.text import Text


def price_change(before: Assessment | None, after: Assessment | None) -> Text | None:
    """Return how the offer's total has changed, if both results have one in the same currency."""
    if before is None or after is None or before.currency != after.currency:
        return None
    if before.offer_total_net is None or after.offer_total_net is None:
        return None
    difference = after.offer_total_net - before.offer_total_net
    return signed_money(difference, after.currency) if difference else None


def announce_result(assessment: Assessment, total: Decimal, before: tuple[Assessment, Decimal] | None = None) -> Text:
    """Summarise the recommendation in one sentence for screen readers: price, nodes and changes.

    ``total`` is the offer total; ``before`` is the assessment to compare with, and its total.
    """
    design = assessment.chosen
    if design is None:
        return Text("No topology fits. {why}", why=assessment.recommendation)
    text = Text("{net:estimate} {currency}", net=total, currency=assessment.currency)
    earlier, earlier_total = before or (assessment, total)
    delta = Decimal(round_to_whole(total - earlier_total)) if earlier.currency == assessment.currency else ZERO
    if delta > 0:
        text = Text("{price}, {amount:number} more", price=text, amount=delta)
    elif delta:
        text = Text("{price}, {amount:number} less", price=text, amount=-delta)
    if design.has_nodes:
        text = Text("{price}; {n:node|nodes}", price=text, n=design.node_count)
    if design.topology is not None and earlier.chosen is not None and earlier.chosen.topology is not design.topology:
        text = Text("{result}; now {topology}", result=text, topology=design_label(design))
    if budget_shortfall(assessment) is not None:
        text = Text("{result}; {verdict}", result=text, verdict=VERDICT_LABELS[Verdict.OVER_BUDGET])
    if (notice := blocker_notice(design)) is not None:
        text = join_texts((text, notice), ". ")
    return text


def signed_money(amount: Decimal, currency: str) -> Text:
    """Format a signed amount in whole units, since differences are only displayed, never summed."""
    return Text("{amount:+estimate} {currency}", amount=amount, currency=currency)


def signed_number(amount: int) -> Text:
    return Text("{n:+number}", n=amount)


def rounded_difference(net: Decimal) -> Text:
    """Return what a choice adds to a self-assessment's total, as roughly as that is shown.

    >>> [str(rounded_difference(Decimal(net))) for net in (7_935, -11_640, 44)]
    ['+7,900', '−11,600', '+44']
    """
    digits = 3 if abs(net) >= 10_000 else 2
    return signed_number(int(round_to_digits(net, digits)))


def storage_figure_key(medium: str) -> str:
    """Return the key of the panel figure for a pool; the only pool of a design has no medium."""
    return f"storage-{medium}" if medium else "storage"


def describe_available(key: str, load: Load) -> Text:
    """Return what a figure has available, which is shown instead of its load if there are no VMs."""
    if key == "cores":
        return Text("{n:number}", n=load.there)
    if key == "memory":
        return Text("{n:number} GiB", n=load.there // GIB)
    return Text("{n:number} TB ({size:size})", n=round_down(Fraction(load.there, TB), 1), size=load.there)


def figure_loads(design: Design) -> dict[str, Load]:
    """Return the loads behind the panel's figures by key; for a fleet, each at the site where it is highest."""
    pools = {storage_figure_key(load.medium): load for load in pool_loads(design)}
    if design.is_fleet:
        loads = resource_loads(design)
        return {"cores": loads["cores"], "memory": loads["memory"], **pools}
    compute = design.compute
    if compute.failures_tolerated:
        cores = Load(compute.cores_needed_after_failure, compute.cores_after_failure, True)
        memory = Load(compute.memory_needed_after_failure_bytes, compute.memory_after_failure_bytes, True)
    else:
        cores = Load(compute.cores_needed, compute.cores_available)
        memory = Load(compute.memory_needed_bytes, compute.memory_available_bytes)
    return {"cores": cores, "memory": memory, **pools}
