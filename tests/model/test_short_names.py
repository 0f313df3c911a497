"""Sentences call a supplier's product by its short name, and parts lists by its full text."""

from functools import cache

import pytest

from tests.support.deals import SIZER, deal_of
from tests.support.prices.makers import sizer_for
from tests.support.prices.returned_requests import SupplierFile
from wizard.model.labels.bare_servers import as_complete_server
from wizard.model.labels.names import listed_part_name, short_name, short_part_name
from wizard.prices.reading.server_quote import open_quote
from wizard.prices.reading.used_stock import with_used_mark
from wizard.prices.requests.returned_request import read_answer
from wizard.sending.changes.revision_changes import with_changes_since_revision

SERVER = 'Dell PowerEdge R7615 2U, 1x SP5, 12x DDR5, 16x 2,5" NVMe, 2x 1100W, ReadyRails'
BARE_SERVER = f"{SERVER}, ohne CPU/RAM"


@pytest.mark.parametrize(
    ("text", "name"),
    [
        (BARE_SERVER, "Dell PowerEdge R7615"),
        ("Server, 2U, Lenovo ThinkSystem SR650 V3,2x LGA4677", "Server, 2U, Lenovo ThinkSystem SR650 V3"),
        ("Exempla 1U server, one EPYC 8004/8005, PERC H755", "Exempla 1U server"),
        ("Lenovo ThinkSystem SR250 V3 1U, Xeon E-2436 6C, 32GB", "Lenovo ThinkSystem SR250 V3"),
        ("Aruba Instant On 1930 24G 4SFP+ Switch 24x 1GbE", "Aruba Instant On 1930"),
        ("Intel Xeon Gold 5512U 28C/56T 2,1GHz", "Intel Xeon Gold 5512U"),
        ('Kioxia CD8-R 1,92TB U.2 NVMe 2,5" mixed used', "Kioxia CD8-R 1,92TB"),
        ("Samsung SSD PM9A3, U.2, 3.84TB", "Samsung SSD PM9A3 3.84TB"),
        ("Samsung 64GB DDR5-5600 RDIMM, 2Rx4, CL46", "Samsung 64GB DDR5-5600 RDIMM"),
        ("10Gtek 10Gb SFP+ DAC 3 m", "10Gtek 10Gb SFP+ DAC 3 m"),
        ("", ""),
    ],
)
def test_a_short_name_has_the_manufacturer_the_model_and_the_size(text, name):
    assert short_name(text) == name


@pytest.mark.parametrize("mark", ["Refurbished", "gebraucht", "pre-owned", "Grade B", "RMA (tested)", "Demo"])
def test_a_short_name_keeps_the_mark_of_used_stock(mark):
    name = short_name(with_used_mark(BARE_SERVER, mark))
    assert name == with_used_mark("Dell PowerEdge R7615", mark)
    assert short_name(name) == name


def test_the_names_of_the_bundled_catalogue_stay_whole():
    for part in SIZER.catalogue.parts.values():
        assert (short_part_name(part), listed_part_name(part)) == (part.name, part.name)


@pytest.mark.parametrize(
    ("words", "remaining"),
    [
        (", ohne CPU/RAM, 3J NBD", ", 3J NBD"),
        (" (w/o CPU, memory and hard drives)", ""),
        (", no CPU, no RAM, 2x PSU", ", 2x PSU"),
        (", ohne CPU, RAM, Schienen", ", ohne Schienen"),
        (" without CPU cooler", " without CPU cooler"),
    ],
)
def test_a_complete_server_still_says_what_else_it_lacks(words, remaining):
    assert as_complete_server(f"R760 2U{words}") == f"R760 2U{remaining}"


@cache
def own_sizer():
    return sizer_for([("Dell", "210-EX", BARE_SERVER, 3990)])


def own_deal():
    (server,) = (server for server in own_sizer().catalogue.platforms if server.number == "210-EX")
    return deal_of(30, sizer=own_sizer(), preferences__platform=server.id)


@pytest.mark.slow
def test_page_1_has_the_short_name_and_the_bill_the_full_text():
    deal = own_deal()
    line = deal.line("nodes", "chassis")
    nodes = deal.design.nodes[0]
    assert {str(line.text), str(line.server.name), nodes.platform_text} == {SERVER}
    assert {deal.offer.node_models[0].name, nodes.platform_name, str(line.article.shorten(line.text))} == {
        "Dell PowerEdge R7615"
    }


@pytest.mark.slow
def test_the_changes_of_a_second_revision_have_the_short_name():
    deal = own_deal().send().plus("nodes_per_site")
    changes = with_changes_since_revision(deal.offer, deal.project).revision_changes
    (nodes,) = (row for row in changes.details if str(row.label) == "Nodes")
    assert "Dell PowerEdge R7615" in repr(nodes)
    assert "ReadyRails" not in repr(changes)


@pytest.mark.slow
def test_a_request_that_still_says_without_cpu_is_matched(tmp_path):
    deal = own_deal()
    path = SupplierFile(deal.offer, tmp_path).write()
    content = path.read_text(encoding="utf-8")
    assert "ReadyRails" in content
    path.write_text(content.replace("ReadyRails", "ReadyRails, ohne CPU/RAM"), encoding="utf-8")
    assert not read_answer(deal.project, deal.offer, open_quote(path)).match.unmatched
