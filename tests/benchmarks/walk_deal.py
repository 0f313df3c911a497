"""Price the choices of all steps, type the customer's name, and return. Print CPU seconds and peak memory as JSON.

This script also runs with the code of the baseline, so it imports only what that has too.
"""

import json
import resource
import sys
from time import process_time

from tests.support.days import DAY
from tests.support.deals import own_price_sizer
from tests.support.engine.large_catalogues import enlarge_catalogue
from wizard.choices.budget.budget_answer import answer_budget
from wizard.choices.design.design_prices import further_prices
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.results.change_pricing import ChangePricer
from wizard.persistence.projects import read_project
from wizard.process import infrequent_gc
from wizard.ui.pages.availability import _price_choices


def sizer_with(own_parts):
    if not own_parts:
        return bundled_sizer()
    own = own_price_sizer(1)
    return Sizer(enlarge_catalogue(own.catalogue, own_parts // len(own.catalogue.parts) + 1), own.rulebook)


def main(path, own_parts):
    sizer = sizer_with(own_parts)

    def pricer_of(project):
        return ChangePricer(project, sizer.size(project, DAY, depth="offered"), sizer.size, DAY)

    def seconds_of(prices):
        started = process_time()
        list(prices)
        return process_time() - started

    project = read_project(path)
    tight_budget = int(pricer_of(project).assessment.offer_total_net * 88 / 100)
    pricer = pricer_of(with_answers(project, {"budget.net": tight_budget}))
    seconds = {
        "Availability": seconds_of(_price_choices(pricer)),
        "Budget": seconds_of(answer_budget(pricer)),
        "Overview": seconds_of(further_prices(pricer, lambda: sizer)),
    }
    named = pricer_of(with_answers(pricer.project, {"customer.name": "Example Ltd"}))
    seconds["Availability after a name"] = seconds_of(_price_choices(named))
    print(json.dumps({"seconds": seconds, "MiB": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024}))


if __name__ == "__main__":
    with infrequent_gc():
        main(sys.argv[1], int(sys.argv[2]))
