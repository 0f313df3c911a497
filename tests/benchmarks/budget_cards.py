"""Print as JSON the CPU seconds until the cards of the Budget step, once a deal's own price is shown.

The lowest total and the peak memory follow. This script also runs with the code of the baseline, so it imports only
what that has too.
"""

import json
import resource
import sys
from pathlib import Path
from time import process_time

from tests.support.deals import Deal, deal_of
from wizard.persistence.projects import read_project
from wizard.ui.budget.answer import answer_budget


def main(path):
    list(answer_budget(deal_of(3).pricer))  # Another deal pays for the imports and for sorting the catalogue.
    deal = Deal(read_project(path))
    seconds = {}
    started = process_time()
    for answer in answer_budget(deal.pricer):
        if answer.cards:
            seconds.setdefault("First card", process_time() - started)
        if any(card is not None and card.change.key == "cheapest" for card in answer.places):
            seconds.setdefault("Minimum", process_time() - started)
        if any(card.closes_gap for card in answer.cards):
            seconds.setdefault("Card that meets the budget", process_time() - started)
    seconds["Last card"] = process_time() - started
    minimum = int(answer.totals.cheapest_net)
    deal.buttons()
    deal.answer({"customer.name": "Another Ltd"})
    started = process_time()
    list(answer_budget(deal.pricer))
    seconds["Again, after typing a name"] = process_time() - started
    mebibytes = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
    print(json.dumps({"seconds": seconds, "minimum": minimum, "MiB": mebibytes}))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
