"""The manual's search finds a subject by the trade's words."""

from functools import cache

import pytest

from wizard.assets import AssetKind, asset_folder
from wizard.ui.help.guide import GUIDE_PAGES, LONG_TABLES
from wizard.ui.help.guide_query import query_subjects
from wizard.ui.help.guide_search import GuideSection, search_sections, split_sections
from wizard.ui.text.glossary import terms_in_templates

PAGES = [page for page in GUIDE_PAGES if page not in ("keys", *LONG_TABLES)]


@cache
def manual(code):
    sections = []
    for page in PAGES:
        paths = (asset_folder(AssetKind.MANUAL) / folder / f"{page}.md" for folder in (code, ""))
        sections += split_sections(page, next(path for path in paths if path.exists()).read_text(encoding="utf-8"))
    return sections


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("code", "query", "heading"),
    [
        ("en", "NIC", "Network ports"),
        ("de", "Netzwerkkarten", "Netzwerkports"),
        ("en", "ups", "UPS"),
        ("en", "HA", "Choose the availability"),
        ("en", "DR", "Standby site"),
        ("en", "disaster recovery", "Add a second site"),
        ("en", "BOM", "Bill of materials"),
        ("en", "SAN", "Storage systems"),
        ("en", "RAM", "Cores and memory"),
        ("en", "CPUs", "Cores and memory"),
        ("en", "TCO", "Business case"),
        ("en", "how to add a discount", "Give a discount"),
        ("en", "Windows license", "Cores to license"),
        ("en", "VAT", "How do I change the tax or the currency?"),
        ("en", "add node", "How do I add or remove a node?"),
        ("en", "how many nodes do I need", "How many nodes do I need?"),
        ("de", "Angebot erstellen", "Angebot"),
        ("de", "Speicherplatz", "Von der Roh- zur Nutzkapazität"),
        ("en", "RPO", "Enter the RPO, RTO and tolerated failures"),
        ("en", "N+1", "Enter the RPO, RTO and tolerated failures"),
        ("en", "migration effort", "Add services"),
        ("de", "Lizenz", "Microsoft licences"),
        ("en", "overcommit", "Cores and memory"),
        ("en", "oversubscription", "Cores and memory"),
        ("de", "Überbuchung", "Cores and memory"),
        ("en", "update Rackwright", "Update Rackwright"),
        ("en", "export to Word", "Save a document"),
        ("de", "Tagessatz ändern", "Dienstleistungen ergänzen"),
        ("en", "change the day rate", "Add services"),
        ("de", "Rabatt ändern", "Einen Rabatt geben"),
        ("de", "MwSt", "Wie ändere ich die Steuer oder die Währung?"),
    ],
)
def test_the_right_section_is_among_the_first_three(code, query, heading):
    assert heading in [section.heading for section in search_sections(manual(code), query)[:3]]


@pytest.mark.parametrize(
    ("query", "found", "not_found"),
    [
        ("UPS", "Two UPSs", "The backups"),
        ("ha", "With HA", "It has"),
        ("nic", "A network card", "Technical"),
        ("replica", "Three replicas", "ZFS replication"),
        ("Aufbewahrungsfrist", "Die Aufbewahrung", "Die Frist"),
        ("core", "All cores", "Corosync"),
        ("offsite", "An off-site server", "On site"),
        ("Angebot", "Das Richtpreisangebot", "Das Gebot"),
    ],
)
def test_a_word_is_found_in_its_forms_but_not_inside_others(query, found, not_found):
    sections = [GuideSection(page, "Title", body) for page, body in (("right", found), ("wrong", not_found))]
    assert [section.page for section in search_sections(sections, query)] == ["right"]


def test_words_side_by_side_count_more_than_scattered_ones():
    bodies = {
        "apart": "The VMs stay off until they are powered.",
        "together": "Some are left as powered-off VMs there.",
    }
    sections = [GuideSection(page, "Title", body) for page, body in bodies.items()]
    assert [section.page for section in search_sections(sections, "powered off VMs")] == ["together", "apart"]


def test_punctuation_and_fillers_find_nothing():
    assert [search_sections(manual("en"), query) for query in ("", "(*", "how do I")] == [(), (), ()]


def test_a_synonym_is_marked_in_the_text_but_gets_no_button_beside_a_label():
    (subject,) = query_subjects("BOM")
    assert subject.first_mention("Save the bill of materials.") == "bill of materials"
    assert terms_in_templates("Memory") == ()
