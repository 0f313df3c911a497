"""Print as JSON the CPU seconds until the cards of the Budget step, once a deal's own price is shown.

For a deal without a budget, print its lowest total instead.
"""

import json
import sys
from pathlib import Path
from time import process_time

from tests.support.deals import Deal, deal_of
from wizard.choices.alternatives.budget_range import find_range
from wizard.choices.budget.budget_answer import answer_budget
from wizard.persistence.projects import read_project


def main(path):
    list(answer_budget(deal_of(3).pricer))  # Another deal pays for the imports and for sorting the catalogue.
    deal = Deal(read_project(path))
    if deal.project.budget.net is None:
        print(int(find_range(deal.pricer).cheapest_net))
        return
    seconds = {}
    started = process_time()
    for answer in answer_budget(deal.pricer):
        if answer.cards:
            seconds.setdefault("First card", process_time() - started)
        if any(card.closes_gap for card in answer.cards):
            seconds.setdefault("Card that meets the budget", process_time() - started)
    seconds["Last card"] = process_time() - started
    deal.buttons()
    deal.answer({"customer.name": "Another Ltd"})
    started = process_time()
    list(answer_budget(deal.pricer))
    seconds["Again, after typing a name"] = process_time() - started
    print(json.dumps(seconds))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
