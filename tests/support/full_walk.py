"""Select the cases of a long sweep for an ordinary run. ``RACKWRIGHT_FULL_WALK=1`` runs them all."""

import os
from collections import Counter, defaultdict

from tests.support.property_runs import EXAMPLES_OVERRIDE

IS_FULL_WALK = bool(os.environ.get("RACKWRIGHT_FULL_WALK"))


def covering_cases(cases):
    """Return few cases in which each parameter takes each of its values, about equally often."""
    values = {case: [(name, repr(value)) for name, value in case.callspec.params.items()] for case in cases}
    uses = Counter()

    def rank(case):
        counts = [uses[value] for value in values[case]]
        return -counts.count(0), sum(counts)

    chosen = []
    while True:
        best = min(cases, key=rank)
        if all(uses[value] for value in values[best]):
            return chosen
        chosen.append(best)
        uses.update(values[best])


def ordinary_cases(cases, *, first=None, every=None, only=None):
    """Return the cases of one sweep that an ordinary run keeps. The options are those of the marker."""
    if first is not None:
        return cases[:first]
    if every is not None:
        return cases[::every]
    if only is not None:
        named = [case for case in cases if case.callspec.id in only]
        # If the command line has selected only other cases, those run.
        return named or cases
    return covering_cases(cases)


def cases_for_full_walk_only(items):
    """Return the cases that an ordinary run leaves out of the tests that are marked ``thinned``."""
    if IS_FULL_WALK or EXAMPLES_OVERRIDE is not None:
        return set()
    sweeps = defaultdict(list)
    for item in items:
        if item.get_closest_marker("thinned"):
            sweeps[item.nodeid.partition("[")[0]].append(item)
    left_out = set()
    for cases in sweeps.values():
        kept = ordinary_cases(cases, **cases[0].get_closest_marker("thinned").kwargs)
        left_out |= set(cases) - set(kept)
    return left_out
