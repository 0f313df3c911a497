"""The laws of prices, which hold in any order of clicks. Each yields the sequences of a walk that break it.

1. The same facts give the same total and cost in any order.
   Exceptions: Of two statements on one thing, the later holds. An amount is entered for the hardware and subscriptions
   of that moment. A budget counts the services of the moment when it is entered. A row's margin is what remains after
   its discount. A sent revision keeps its prices. Sent or priced hardware stays while it suffices for further VMs. A
   saved price is a selling price, which the usual margin on a later cost does not replace.
2. Confirming, saving prices and sending change the total only by what they show.
   Exceptions: A saved price replaces the example price of the same part in another server.
3. A row's cost, margin and price agree, and Design shows the same total as Prices.
   Exceptions: The row says that its cost is partly estimated or missing.
4. The cost is what the supplier asks, also for one more drive.
   Exceptions: Rows that are listed as not offered, with their amounts.
5. An entered cost, price, margin or discount stays.
   Exceptions: Price and margin replace each other. Amounts move with the parts, and an added part follows the margin
   until the new price is confirmed. A quote replaces them. Another server model ends them, with a remark.
6. A sale below cost has a remark, and the offer's margin raises no public price.
   Exceptions: Once a subscription's entered cost reaches its bundled or saved price, the margin applies, with a remark.
7. Prices change no hardware, and make a later design at most a tenth dearer.
   Exceptions: A quote or another manufacturer brings its servers. Parts from an imported price list come first.
8. A stored project reads back equal.
9. An offer ends no later than its supplier's prices, and a later file replaces their last day.
   Exceptions: The seller records a reason. A passed day blocks a binding offer instead, until the amount is entered
   again.
"""

import re
from decimal import Decimal
from itertools import combinations, product

from tests.support.prices.price_actions import ACTIONS, TYPED

_COSTS = {"cost", "drive cost", "request by part", "request by server"}
_HARDWARE = {"add drive", "add VMs", "quote", "manufacturer"}
_ANSWERS = {"keep estimate", "all included"}
_ROUNDING = 2
"""Each part's price is rounded to a cent."""
_CELLS = {"cost": "cost", "price": "price", "row margin": "margin", "row discount": "discount"}
_REPLACED_BY = {
    "cost": _COSTS | {"quote"},
    "price": {"row margin", "quote"},
    "row margin": {"price", "row discount", "quote"},
    "row discount": {"quote"},
}


def _may_depend_on_order(pair):
    # The later of two statements on the same thing holds.
    if any(pair <= rivals for rivals in (_COSTS, _ANSWERS, _HARDWARE, {"price", "row margin"})):
        return True
    # The margin's cell shows what is left after the row's discount, and a quote brings other servers.
    if pair <= {"row margin", "row discount", "quote"}:
        return True
    # A supplier prices the subscription level of that moment.
    if pair & {"node subscription", "backup subscription"} and pair & {"request by part", "request by server"}:
        return True
    # A sent revision keeps its prices, and a saved price is a selling price.
    if "raise subscriptions" in pair and pair & {"send", "save prices"}:
        return True
    # Sent hardware stays while it suffices for further VMs.
    if pair == {"add VMs", "send"}:
        return True
    # An amount, and what it includes, is stated for the hardware of that moment.
    return bool(pair & _HARDWARE and pair & {"price", "confirm servers", "save prices", *_COSTS, *_ANSWERS})


def _is_order_exception(before, path, after):
    pair = set(path[-2:])
    # Saving turns a cost with its margin into a selling price, which also applies to that part in other servers.
    if "save prices" in pair and _COSTS & set(path[:-2]):
        return bool(pair & {"request by part", "drive cost", "row margin"})
    # Another model ends a row's terms. The fifth law checks the remark.
    return after is not None and after.node.key != before.node.key and bool(pair & {"row margin", "row discount"})


def order_does_not_matter(walk):
    pairs = [pair for pair in combinations(ACTIONS, 2) if not _may_depend_on_order(set(pair))]
    for path, (first, second) in product(walk.seen, pairs):
        one = walk.follow(path, first, second)
        other = walk.follow(path, second, first)
        if _is_order_exception(walk.seen[path], (*path, first, second), one):
            continue
        if one and other and max(abs(one.total - other.total), abs(one.cost - other.cost)) > _ROUNDING:
            yield (*path, first, second), f"total {one.total} or {other.total}, cost {one.cost} or {other.cost}"


def _replaces_example_prices_elsewhere(step):
    if step.path[-1] != "save prices" or step.before.node.total != step.after.node.total:
        return False
    moved = [old for old, new in zip(step.before.rows, step.after.rows, strict=False) if old.total != new.total]
    return bool(moved) and all(row.is_example for row in moved)


def confirming_changes_only_what_it_shows(walk):
    for step in walk.steps.values():
        change = step.after.total - step.before.total
        if step.promise.change_of_total not in (None, change) and not _replaces_example_prices_elsewhere(step):
            yield step.path, f"shows {step.promise.change_of_total}, changes {change}"


def rows_compute(walk):
    for path, seen in walk.seen.items():
        for row in seen.rows:
            is_marked = "estimated" in row.cost_gap or "at least" in row.cost_gap
            if None not in (row.cost, row.margin) and row.total and not is_marked:
                margin = 100 - 100 * row.cost * row.quantity / row.total
                if abs(margin - row.margin) > Decimal("0.2"):
                    yield path, f"{row.key} shows {row.margin} %, but has {margin:.1f} %"
        if seen.total != seen.total_in_design:
            yield path, f"Prices shows {seen.total}, Design {seen.total_in_design}"


def cost_is_what_the_supplier_asks(walk):
    for path, before, after, promise, _ in walk.steps.values():
        if promise.cost not in (None, after.cost):
            yield path, f"asked {promise.cost}, cost {after.cost}"
        if promise.node_cost not in (None, after.node.cost):
            yield path, f"asked {promise.node_cost} for a node, cost {after.node.cost}"
        if path[-2:] == ("request by part", "add drive") and before.node.key == after.node.key:
            asked = walk.steps[path[:-1]].promise.part_costs.get(after.drive)
            if asked and (after.node.cost or 0) - (before.node.cost or 0) < asked:
                yield path, f"a drive of {asked} takes the cost from {before.node.cost} to {after.node.cost}"


def an_offer_ends_with_its_costs(walk):
    for path, before, after, promise, _ in walk.steps.values():
        if promise.last_day not in (None, after.valid_until):
            yield path, f"the prices end on {promise.last_day}, the offer on {after.valid_until}"
        if path[-1] == "request by part" and after.valid_until != walk.seen[()].valid_until:
            yield path, f"a file without a last day keeps {after.valid_until}"
        if path[-1] not in _COSTS | _HARDWARE and after.valid_until > before.valid_until:
            yield path, f"the offer's last day moves from {before.valid_until} to {after.valid_until}"


def _keeps_cell(step, name):
    path, before, after, *_ = step
    cell = _CELLS[name]
    old = getattr(before.node, cell)
    new = getattr(after.node, cell)
    if after.node.price is None or (cell == "margin" and "at least" in after.node.cost_gap):
        return True  # The row says that a part has no price or cost yet.
    if path[-1] == name:
        return new == TYPED[name]
    if old is None or _REPLACED_BY[name] & set(path[path.index(name) + 1 :]):
        return True
    if before.node.key != after.node.key:
        return re.search(f"Node[^.]*: the server model has changed, so [^.]*your {cell}", after.remarks) is not None
    # An amount moves with the parts, and the estimated cost of added parts follows the margin.
    follows_parts = path[-1] in _HARDWARE and cell in ("cost", "price")
    # So does the price of an added part that has a cost, until the seller confirms the server's new price.
    if path[-1] == "margin" and cell == "price" and "has changed since you priced it" in after.remarks:
        follows_parts = True
    if follows_parts or (cell == "cost" and "estimated" in after.node.cost_gap):
        return new is not None
    return new in (old, TYPED[name])


def entered_cells_stay(walk):
    for step in walk.steps.values():
        for name, cell in _CELLS.items():
            if name in step.path and not _keeps_cell(step, name):
                yield (
                    step.path,
                    f"the {cell} {getattr(step.before.node, cell)} becomes {getattr(step.after.node, cell)}",
                )


def no_price_is_silently_out_of_bounds(walk):
    for path, seen in walk.seen.items():
        if any(row.price > seen.public_prices[row.key] for row in seen.rows if row.key in seen.public_prices):
            yield path, "a subscription is sold above its public price"
        node = seen.node
        if node.cost and node.total < node.cost * node.quantity and "below" not in seen.remarks:
            yield path, f"cost {node.cost}, price {node.price}, and no remark"


def prices_do_not_steer_the_hardware(walk):
    for path, before, after, *_ in walk.steps.values():
        if path[-1] not in _HARDWARE:
            if before.hardware != after.hardware:
                yield path, "the hardware changes"
        elif "quote" not in path:
            unpriced = walk.follow((), *(name for name in path if name in _HARDWARE))
            if unpriced and after.hardware_value > unpriced.hardware_value * Decimal("1.1"):
                yield path, f"the hardware is worth {after.hardware_value} instead of {unpriced.hardware_value}"


def reopening_changes_nothing(walk):
    for path, seen in walk.seen.items():
        if not seen.reopens_equal:
            yield path, "the stored project differs"
        if seen.total_in_pdf_project not in (None, seen.total):
            yield path, f"the project in the customer's PDF gives {seen.total_in_pdf_project} instead of {seen.total}"


LAWS = (
    order_does_not_matter,
    confirming_changes_only_what_it_shows,
    rows_compute,
    cost_is_what_the_supplier_asks,
    an_offer_ends_with_its_costs,
    entered_cells_stay,
    no_price_is_silently_out_of_bounds,
    prices_do_not_steer_the_hardware,
    reopening_changes_nothing,
)
