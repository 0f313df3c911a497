"""Details that a buyer checks when comparing this offer with another."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.examples import assess_example
from tests.support.paths import DEALS
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.cabling import cabling_chapter
from wizard.documents.offer.technical.design import design_chapters
from wizard.flow.offers import make_offer
from wizard.model.results.loads import Load, resource_loads
from wizard.persistence.languages import language


def example_source(name: str, code: str = "en") -> DocumentSource:
    return offer_source(make_offer(*assess_example(DEALS / f"{name}.json"), on=DAY), language(code))


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("name", ["two-sites", "fleet"])
def test_switches_are_never_named_by_their_catalogue_id(name: str, code: str) -> None:
    source = example_source(name, code)
    blocks = [*design_chapters(source), *cabling_chapter(source)]
    assert "sw-" not in repr(blocks)


@pytest.mark.slow
def test_only_headquarters_lacks_an_offsite_copy() -> None:
    (finding,) = (finding for finding in example_source("fleet").offer.design.findings if finding.combined)
    assert "lacks an off-site copy for Headquarters" in str(finding.text)


def test_part_names_use_swiss_number_separators() -> None:
    name = "SAS SSD 1.92TB for a storage system"
    assert "1.92 TB" in language("de", "CH").translate(name)
    assert "1,92 TB" in language("de", "AT").translate(name)
    messages = " ".join(language("de", "CH").messages.values())
    assert "7’200 U/min" in messages
    assert "Ceph 19.2.3" in messages


def test_normal_load_is_the_limit_when_few_vms_have_ha() -> None:
    design = example_source("two-sites").offer.design
    assert resource_loads(design)["cores"] == Load(75, 108, after_failure=True)
    few_ha_vms = replace(design, compute=replace(design.compute, cores_needed_after_failure=5))
    assert resource_loads(few_ha_vms)["cores"] == Load(75, 216)


def test_branch_shop_requires_only_gigabit_ports() -> None:
    messages = [str(finding.text) for finding in example_source("branch-shop").offer.findings]
    assert any("must be free in the existing network: 6 × 1 Gbit/s RJ45 (including 2 for" in text for text in messages)
