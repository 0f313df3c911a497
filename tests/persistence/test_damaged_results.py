"""A stored result that was damaged or edited is reported, and the project still opens."""

import base64
import json
import lzma
import tracemalloc
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.stored.sent_result import describe_damaged_result, result_of, stored_offer
from wizard.model.values.units import MB
from wizard.persistence.projects import read_project

PROJECT = read_project(Path(__file__).parents[1] / "data/releases/318c5045/sent.rackwright")
SENT = PROJECT.revisions[0]
CONTENT = lzma.decompress(base64.b64decode(SENT.result))


def with_result(result):
    return PROJECT.model_copy(update={"revisions": (SENT.model_copy(update={"result": result}),)})


def with_content(content):
    return with_result(base64.b64encode(lzma.compress(content, preset=0)).decode())


DAMAGE = {
    "many lists": (b"[" + b"[]," * 900_000 + b"0]", "too large"),
    "many objects": (b"[" + b"{}," * 500_000 + b"0]", "damaged"),
    "long text": (b'["' + b"a" * 4 * MB + b'"]', "too large"),
    "huge fraction": (b'["1e99999999",["Fraction",1]]', "damaged"),
    "huge decimal": (CONTENT.replace(b'"1200.00"', b'"1E+99999999"'), "damaged"),
    "nested JSON": (b"[" * 100_000, "damaged"),
    "nested values": (json.dumps([0] + [["tuple", 1]] * 5000).encode(), "too large"),
    "doubled values": (json.dumps([0] + [["tuple", 1, 1]] * 60).encode(), "too large"),
    "exchanged fields": (CONTENT.replace(b"assessment topology sized", b"sized topology assessment"), "damaged"),
    "missing value": (CONTENT.replace(b"{name:part}", b"{other:part}"), "damaged"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", DAMAGE)
def test_damage_is_named_with_little_memory(name):
    content, cause = DAMAGE[name]
    project = with_content(content)
    tracemalloc.start()
    message = describe_damaged_result(project)
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert cause in str(message)
    assert stored_offer(project) is None
    assert peak < 30 * MB


def test_an_intact_result_has_no_message():
    assert describe_damaged_result(with_content(CONTENT)) is None


def test_an_edited_total_is_replaced_by_the_one_that_was_sent():
    project = with_result(result_of(replace(stored_offer(PROJECT), total_net=Decimal(1000)), ()))
    offer = make_offer(project, bundled_sizer().size(project, SENT.date, depth="offered"), on=SENT.date)
    assert offer.total_net == SENT.total_net
    assert any("does not match the amounts" in str(remark.text) for remark in offer.remarks)
