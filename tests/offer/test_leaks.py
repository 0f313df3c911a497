"""No customer file contains a purchase price, margin or supplier anywhere in its bytes.

Every file is unpacked: PDF streams are decompressed, text is extracted and attachments are opened; every workbook part
is read, including properties, defined names and hidden sheets. The vendor's files serve as a positive control.
"""

import base64
import lzma
from pathlib import Path

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.offers.secrets import (
    CATALOGUE_COST,
    MARKUP,
    PURCHASE,
    SECRETS,
    D,
    amount_spellings,
    extract_all_texts,
    find_secrets,
    project_with_secrets,
    send,
    sizer_with_secrets,
)
from tests.support.prices.configured_servers import recognise, with_quoted_nodes
from tests.support.prices.distributor_list import SERVER_PARTS, write_distributor_list
from tests.support.prices.server_quotes import quote
from tests.support.tender.schedules import HEADER, write_form
from wizard import cli
from wizard.flow.export_options import FILE_KINDS, REQUEST_KINDS, SLIDE_KINDS, Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import Paper, order_contents, write_files
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.sales.bill_sections import bill_sections
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.customer_view import requirements_only
from wizard.offer.items import position_edits
from wizard.offer.scope.service_scope import sold_services
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text, read_project, write_project
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.catalogue.part_edits import confirm_subscription_prices
from wizard.prices.price_lists.price_list_import import import_price_list, with_prices
from wizard.sending.copies import copy_for_new_customer
from wizard.sending.preparing import build_full_offer, complete_offer
from wizard.sending.pseudonyms import pseudonymise_project
from wizard.sending.revisions import freeze_revision
from wizard.tender.bid.bid_files import build_bid_bundle
from wizard.tender.schedule.use import ScheduleSource

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("code", ["en", "de"])
def test_customer_files_contain_no_vendor_secrets(tmp_path, code):
    sizer = sizer_with_secrets()
    project = project_with_secrets()
    offer = build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY, view="customer")
    for path in write_files(offer, tmp_path, language(code), FILE_KINDS, paper=Paper("complete")):
        leaked = find_secrets(extract_all_texts(path.name, path.read_bytes()))
        assert leaked == set(), path.name


@pytest.mark.parametrize(
    ("edition", "kinds"),
    [("bill", FILE_KINDS), ("request", REQUEST_KINDS), ("annex", ("pdf",)), ("slides", SLIDE_KINDS)],
)
def test_the_other_documents_contain_no_vendor_secrets(edition, kinds):
    sizer = sizer_with_secrets()
    project = project_with_secrets()
    view = "internal" if edition == "request" else "customer"  # A request has no price in either view.
    offer = build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY, view=view)
    for name, content in order_contents(offer, ENGLISH, Order(kinds=kinds, edition=edition)).items():
        assert find_secrets(extract_all_texts(name, content)) == set(), name


def test_scope_of_work_has_no_vendor_secrets():
    """A seller's text stores the facts of its item, which has a purchase price and a supplier."""
    sizer = sizer_with_secrets()
    project = project_with_secrets()
    assessment = sizer.size(project, DAY)
    (service,) = sold_services(make_offer(project, assessment, on=DAY, view="internal"))
    project = position_edits.change_position(project, service.line, we_do=service.written_now("We rack it."))
    offer = make_offer(project, assessment, on=DAY)
    for name, content in order_contents(offer, ENGLISH, Order(("pdf", "docx", "xlsx"), "offer")).items():
        texts = extract_all_texts(name, content)
        assert any(("sized for" if name.endswith(".xlsx") else "We rack it.") in text for text in texts), name
        assert find_secrets(texts) == set(), name


def test_server_blocks_and_order_list_show_selling_prices_only(tmp_path):
    """A price per server or a sum over a part would hide a purchase price from the search for it."""
    sizer = sizer_with_secrets()
    project = project_with_secrets()
    offer = make_offer(project, sizer.size(project, DAY), on=DAY)
    (path,) = write_files(offer, tmp_path, ENGLISH, ("xlsx",), paper=Paper("complete"))
    book = openpyxl.load_workbook(path, data_only=True)
    prices = [block.net_per_server for section in bill_sections(offer) for block in section.blocks if block.server]
    titles = [row for row in book["Bill"].iter_rows(min_row=4, values_only=True) if row[4] and not row[0]]
    assert [row[8] for row in titles] == list(map(float, prices)) != []
    assert list(book["Order list"].values)[-1][7:9] == (float(offer.once_net), float(offer.per_year_net))
    costs = {float(cost * count) for cost in (PURCHASE, CATALOGUE_COST) for count in range(1, 200)}
    assert not costs & {value for name in ("Bill", "Order list") for row in book[name].values for value in row}


@pytest.fixture(scope="module")
def sent(tmp_path_factory):
    """Return the project after two revisions, and the files of both."""
    folder = tmp_path_factory.mktemp("sent")
    sizer = sizer_with_secrets()
    project, first = send(project_with_secrets(), sizer, folder)
    project, second = send(position_edits.change_terms(project, discount_percent=D(2)), sizer, folder, code="de")
    return project, first | second


def files_with_results(project, contents):
    """Return the files that contain a stored result, whether or not its field is named."""
    marks = ['"result"', *(revision.result[100:160] for revision in project.revisions)]
    texts = {name: extract_all_texts(name, content) for name, content in contents.items()}
    return {name for name in contents if any(mark in text for mark in marks for text in texts[name])}


def assert_safe_for_the_customer(project, contents):
    assert contents
    assert files_with_results(project, contents) == set()
    leaks = {name: find_secrets(extract_all_texts(name, content)) for name, content in contents.items()}
    assert leaks == {name: set() for name in contents}


def test_stored_result_has_secrets_and_is_detected_in_the_vendors_project(sent):
    project, _ = sent
    for revision in project.revisions:
        unpacked = lzma.decompress(base64.b64decode(revision.result)).decode()
        assert find_secrets([unpacked]) >= {"611.83", "SecretDistributor"}
    assert files_with_results(project, {"project": project_text(project).encode()})


def test_sent_files_contain_no_result(sent):
    project, contents = sent
    for revision in ("RevA", "RevB"):
        assert {name.rpartition(".")[2] for name in contents if revision in name} >= set(FILE_KINDS)
    assert_safe_for_the_customer(project, contents)


@pytest.mark.parametrize("terms", [{}, {"package_price": True}, {"attach_vm_list": True}], ids=str)
def test_files_rendered_after_sending_contain_no_result(sent, terms):
    sizer = sizer_with_secrets()
    project = position_edits.change_terms(sent[0], **terms)
    offer = build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY)
    assert offer.draft == bool(terms)
    for edition, kinds in (("offer", FILE_KINDS), ("self-assessment", ("pdf",)), ("slides", SLIDE_KINDS)):
        order = Order(kinds, edition, plain=True, columns="")
        assert_safe_for_the_customer(project, order_contents(offer, ENGLISH, order))


def test_bid_and_handover_of_a_sent_project_contain_no_result(sent, tmp_path):
    project = sent[0]
    sizer = sizer_with_secrets()
    requirements = tmp_path / "list.txt"
    requirements.write_text("- At least 2 servers\n", encoding="utf-8")
    bundle = build_bid_bundle(project, requirements, sizer.size, DAY, ENGLISH)
    assert_safe_for_the_customer(project, {file.name: file.content for file in bundle.files})
    write_project(project, tmp_path / "p.rackwright")
    assert cli.main(["handover", str(tmp_path / "p.rackwright"), "--out", str(tmp_path / "handover")]) == 0
    paths = (path for path in (tmp_path / "handover").rglob("*") if path.is_file())
    assert_safe_for_the_customer(project, {str(path): path.read_bytes() for path in paths})


def test_copies_of_a_sent_project_contain_no_result(sent):
    project, _ = sent
    shared = {"pseudonymised": pseudonymise_project(project)[0], "answers": requirements_only(project)}
    assert_safe_for_the_customer(project, {name: project_text(copy).encode() for name, copy in shared.items()})
    # The vendor's own copy keeps the entered prices, but nothing of the previous customer's offer.
    copy = project_text(copy_for_new_customer(project, ENGLISH)).encode()
    assert files_with_results(project, {"copy": copy}) == set()


def test_project_with_a_sent_revision_leaks_no_secrets(tmp_path):
    sizer = sizer_with_secrets()
    project = position_edits.change_terms(
        send(project_with_secrets(), sizer, tmp_path, ("csv",))[0], discount_percent=D(1)
    )
    offer = build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY)
    assert offer.changes_since == "A"
    assert sum(change.net for change in offer.changes) == offer.total_net - project.revisions[0].total_net
    basic_offer = make_offer(project, sizer.size(project, DAY), on=DAY)
    completed = complete_offer(basic_offer, project, sizer.size)
    assert completed.changes == offer.changes
    assert completed.expansion == offer.expansion
    for path in write_files(offer, tmp_path, ENGLISH, FILE_KINDS, paper=Paper("complete")):
        assert find_secrets(extract_all_texts(path.name, path.read_bytes())) == set(), path.name


def with_doubled_memory_cost(sizer):
    """Return a sizer with the same catalogue, but twice the purchase price for memory modules."""
    prices = {
        part.id: part.price.model_copy(update={"purchase_net": part.price.purchase_net * 2})
        for part in sizer.catalogue.memory
    }
    return Sizer(with_prices(sizer.catalogue, prices, "Preise Winter"), bundled_rulebook())


@pytest.mark.parametrize("view", ["customer", "internal"])
def test_the_changes_show_new_prices_but_no_markup(view, tmp_path):
    sizer = sizer_with_secrets()
    project = project_with_secrets()
    project = position_edits.change_terms(project, markup_percent=D("20"))
    sent = make_offer(project, sizer.size(project, DAY), on=DAY, view="internal")
    project = position_edits.change_terms(freeze_revision(project, sent, ENGLISH), markup_percent=D("31.37"))
    later_sizer = with_doubled_memory_cost(sizer)
    assessment = later_sizer.size(project, DAY)
    offer = complete_offer(make_offer(project, assessment, on=DAY, view=view), project, later_sizer.size)
    causes = {str(change.cause): change.net for change in offer.changes}
    assert offer.changed_answers == ()
    assert sum(causes.values()) == offer.total_net - project.revisions[0].total_net
    if view == "customer":
        assert not any("markup" in cause.lower() or "31.37" in cause for cause in causes)
        for path in write_files(offer, tmp_path, ENGLISH, FILE_KINDS, paper=Paper("complete")):
            texts = extract_all_texts(path.name, path.read_bytes())
            assert find_secrets(texts) == set(), path.name
            assert not any("31.37" in text for text in texts), path.name


def test_secrets_are_detected_in_the_vendor_files(tmp_path):
    sizer = sizer_with_secrets()
    project = project_with_secrets()
    offer = build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY, view="internal")
    pdf, book = write_files(offer, tmp_path, ENGLISH, ("pdf", "xlsx"), paper=Paper("complete"))
    for path in (pdf, book):
        secrets = find_secrets(extract_all_texts(path.name, path.read_bytes()))
        assert secrets & {"7351.19", "7,351.19"}, path.name
        assert secrets & {"611.83"}, path.name
        assert "SecretDistributor" in secrets, path.name


def imported_sizer(folder, markup):
    """Return a sizer whose prices are a list's accepted proposals, with confirmed subscriptions."""
    path = write_distributor_list(folder / "GeheimList.csv")
    mapping = PriceMapping(markup_percent=markup)
    catalogue = import_price_list(path, bundled_catalogue(), DAY, mapping=mapping, accept=True).catalogue
    catalogue = confirm_subscription_prices(catalogue, DAY, ENGLISH)
    return Sizer(catalogue, bundled_rulebook())


def binding_project():
    project = read_project(Path("tests/data/deals/vmware-replacement.json"))
    return position_edits.change_terms(project, mode="binding", vendor="Haus & Co")


def test_binding_offer_from_accepted_proposals_leaks_no_purchase_price(tmp_path, monkeypatch):
    costs = amount_spellings(*(D(price.replace(",", ".")) for _, _, price in SERVER_PARTS if len(price) > 5))
    monkeypatch.setattr("tests.support.offers.secrets.SECRETS", {*SECRETS, *costs, "SUP77001", "SUP77006"})
    sizer = imported_sizer(tmp_path, MARKUP)
    project = with_answers(binding_project(), {"preferences.only_own_parts": True})
    offer = build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY, view="customer")
    assert not offer.indicative
    for path in write_files(offer, tmp_path, ENGLISH, FILE_KINDS, paper=Paper("complete")):
        assert find_secrets(extract_all_texts(path.name, path.read_bytes())) == set(), path.name
    internal = make_offer(project, sizer.size(project, DAY), on=DAY, view="internal")
    (book,) = write_files(internal, tmp_path, ENGLISH, ("xlsx",), paper=Paper("complete"))
    assert "1733.19" in find_secrets(extract_all_texts(book.name, book.read_bytes()))


def test_accepted_proposals_without_a_markup_give_no_customer_file(tmp_path):
    sizer = imported_sizer(tmp_path, None)
    project = binding_project()
    offer = make_offer(project, sizer.size(project, DAY), on=DAY)
    assert not offer.sendable
    with pytest.raises(InputFault):
        write_files(offer, tmp_path, ENGLISH, FILE_KINDS, paper=Paper("complete"))


@pytest.mark.parametrize("state", ["draft", "sent", "without markup"])
def test_cost_of_a_configured_server_stays_with_the_vendor(tmp_path, state):
    sizer = sizer_with_secrets()
    server = recognise(quote(unit_net=PURCHASE, markup_percent=MARKUP, source="GeheimList.xlsx"), sizer.catalogue)
    project = position_edits.change_terms(
        read_project(Path("tests/data/deals/small-company-ha.json")), vendor="Haus & Co"
    )
    project = with_quoted_nodes(project, server, sizer, DAY)
    if state == "sent":
        project, _ = send(project, sizer, tmp_path / "sent", ("csv",))
    elif state == "without markup":
        project = position_edits.change_edit(project, project.offer.edits[0].key, markup_percent=None)
    offer = build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY, view="customer")
    for path in write_files(offer, tmp_path, ENGLISH, FILE_KINDS, paper=Paper("complete")):
        texts = extract_all_texts(path.name, path.read_bytes())
        assert find_secrets(texts) == set(), path.name
        if path.suffix in (".pdf", ".xlsx", ".json"):
            assert any("1100W Titanium" in text for text in texts), path.name


def test_a_filled_price_schedule_contains_no_vendor_secrets(tmp_path):
    path = write_form(tmp_path / "form.xlsx", {"Form": [HEADER, ["1", "Gesamtleistung", 1, "pauschal"]]})
    schedule = ScheduleSource(unconfirmed="blocks")
    bundle = build_bid_bundle(project_with_secrets(), path, sizer_with_secrets().size, DAY, ENGLISH, schedule=schedule)
    assert bundle.schedule.filled.total == bundle.offer.total_net
    assert [find_secrets(extract_all_texts(file.name, file.content)) for file in bundle.files] == [set(), set()]


def test_bid_with_an_answer_sheet_contains_no_vendor_secrets(tmp_path):
    path = tmp_path / "list.txt"
    path.write_text("- At least 2 servers\n- At least 9 TB RAM per server\n- ISO 27001\n", encoding="utf-8")
    bundle = build_bid_bundle(project_with_secrets(), path, sizer_with_secrets().size, DAY, ENGLISH)
    texts = {file.name: extract_all_texts(file.name, file.content) for file in bundle.files}
    (sheet,) = (name for name in texts if "Answer" in name)
    assert any("ISO 27001" in text for text in texts[sheet])
    assert {name: find_secrets(content) for name, content in texts.items()} == {name: set() for name in texts}
