"""A supplier is asked for all that the offer promises, and learns no host name."""

import json
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.examples import assess_example
from tests.support.offers.secrets import extract_all_texts
from wizard.flow.export_options import REQUEST_KINDS, Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow
PROJECTS = Path(__file__).parents[2] / "data" / "documents" / "projects"


def request_texts(project, folder):
    path = folder / "project.json"
    path.write_text(json.dumps(project), encoding="utf-8")
    offer = make_offer(*assess_example(path), on=DAY)
    for name, content in order_contents(offer, ENGLISH, Order(kinds=REQUEST_KINDS, edition="request")).items():
        text = " ".join(extract_all_texts(name, content))
        yield " ".join(text.split())


def test_every_file_asks_for_warranty_accessories_and_support_and_has_no_sizing(tmp_path):
    project = json.loads((PROJECTS / "array.json").read_bytes())
    project["offer"]["warranty"] = "5 years on site"
    for text in request_texts(project, tmp_path):
        for wanted in ("5 years on site", "power supplies", "Support contract for the storage system"):
            assert wanted in text
        assert "vCPU" not in text


@pytest.mark.parametrize(("name", "is_shown"), [("esx101.quellwerk.example", False), ("PowerEdge R740", True)])
def test_existing_servers_are_named_only_by_their_model(name, is_shown, tmp_path):
    project = json.loads((PROJECTS / "kept-servers.json").read_bytes())
    project["existing"]["servers"][0]["name"] = name
    for text in request_texts(project, tmp_path):
        assert "For the existing" in text
        assert (name in text) is is_shown
