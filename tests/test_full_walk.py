"""The cases of a thinned sweep that an ordinary run keeps."""

from collections import Counter
from itertools import product
from unittest.mock import Mock

import pytest

from tests.support.full_walk import covering_cases, ordinary_cases


def test_covering_cases_have_every_value_about_equally_often():
    combinations = product(range(6), ("en", "de"), ("bill", "offer", "annex"))
    cases = [Mock(callspec=Mock(params=dict(enumerate(values)))) for values in combinations]
    uses = Counter(value for case in covering_cases(cases) for value in case.callspec.params.values())
    assert uses == dict.fromkeys(range(6), 1) | {"en": 3, "de": 3, "bill": 2, "offer": 2, "annex": 2}


@pytest.mark.parametrize(
    ("options", "kept"),
    [({"first": 2}, "ab"), ({"every": 2}, "ace"), ({"only": ("d", "b")}, "bd"), ({"only": ("x",)}, "abcde")],
)
def test_the_markers_options_select_the_cases(options, kept):
    cases = [Mock(callspec=Mock(id=name)) for name in "abcde"]
    assert [case.callspec.id for case in ordinary_cases(cases, **options)] == list(kept)
