"""The ledger evaluates a figure from its formula and records it with its inputs."""

import pickle
from fractions import Fraction

from wizard.engine.calculation.ledger import Ledger
from wizard.model.values.text import Text


def test_a_figure_is_recorded_with_its_rules(rules):
    ledger = Ledger(rules)
    value = ledger.record_figure(
        "key", Text("Title"), "amount * limit", "bytes", {"amount": (100, "bytes")}, limit="zfs.fill_limit"
    )
    assert (value, value.unit, value.key) == (80, "bytes", "key")
    (calculation,) = ledger.calculations
    assert (calculation.key, calculation.result, calculation.rules) == ("key", 80, ("zfs.fill_limit",))
    assert calculation.inputs == {"amount": 100, "limit": Fraction(4, 5)}
    assert calculation.units == {"amount": "bytes", "limit": "share"}


def test_result_used_as_input_keeps_its_source_key(rules):
    ledger = Ledger(rules)
    votes = ledger.record_figure("votes", Text("Votes"), "nodes", "votes", {"nodes": (5, "votes")})
    half = ledger.record_figure(
        "half", Text("Half"), "votes / 2", "votes", {"votes": votes, "spare": (votes - 1, "votes")}
    )
    origins = {name: getattr(value, "key", None) for name, value in ledger.calculations[1].inputs.items()}
    assert origins == {"votes": "votes", "spare": None}, "what is worked out from it is another figure"
    assert ledger.calculations[1].units == {"votes": "votes", "spare": "votes"}
    same = ledger.record_figure("same", Text("The same"), "votes", "votes", {"votes": votes})
    assert (same, same.key) == (5, "same"), "what is given on is a figure of its own"
    for figure in (votes, half):
        restored = pickle.loads(pickle.dumps(figure))
        assert (restored, restored.unit, restored.key) == (figure, figure.unit, figure.key)
