"""A file holds only what its reader may see, whether the window, a command or a script has written it."""

from dataclasses import replace
from pathlib import Path

import pytest
from pydantic import BaseModel

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.documents.reading import pdf_text
from tests.support.private_values import (
    BUYER,
    COPY,
    CUSTOMER,
    EMBEDDED,
    INSTALLER,
    ORDER,
    PRIVATE_VALUES,
    REPORT,
    REQUIREMENT,
    SELLER,
    SUPPLIER,
    field_name,
    has_stored_stock,
    marked_project,
    marked_sizer,
    marks_in,
    marks_in_file,
    project_fields,
)
from tests.support.ui.fakes import Answers
from wizard import api, app
from wizard.documents.offer.editions import DOCUMENT_TITLES
from wizard.documents.pdf.attachment import embedded_project, has_project
from wizard.flow.export_options import kinds_of_document
from wizard.flow.quoting import write_files
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.projects import project_text
from wizard.persistence.settings import Settings, write_settings
from wizard.sending.status import with_revision_outcome

PUBLIC_FIELDS = Path(__file__).parents[1] / "data" / "public_fields.txt"
READERS = {"request": SUPPLIER, "self-assessment": REPORT}
MODES = ("indication", "tender")


def private_fields():
    return {field for private in PRIVATE_VALUES.values() for field in private.fields.split()}


def marked_fields(value):
    """Yield the fields below a record that hold a mark themselves."""
    if isinstance(value, BaseModel):
        for name, inner in value:
            below = set(marked_fields(inner))
            yield from below
            if not below and name != "result" and marks_in([str(inner)]):
                yield field_name(type(value), name)
    elif isinstance(value, tuple):
        for entry in value:
            yield from marked_fields(entry)


def reader_of(document, mode):
    return READERS.get(document, BUYER if mode == "tender" else CUSTOMER)


def assert_only_for(reader, paths):
    """Check the files of one reader, and return the private values in them."""
    paths = [Path(path) for path in paths]
    assert paths
    found = set()
    for path in paths:
        marks = marks_in_file(path)
        assert {name for name in marks if reader not in PRIVATE_VALUES[name].readers} == set(), (reader, path.name)
        found |= marks
        if path.suffix == ".pdf" and has_project(path.read_bytes()):
            assert reader not in (BUYER, SUPPLIER), path.name
            inside = marks_in([embedded_project(path.read_bytes()).decode()])
            travels_to = EMBEDDED if reader == CUSTOMER else reader
            assert {name for name in inside if travels_to not in PRIVATE_VALUES[name].readers} == set(), path.name
    return found


def files_in(folder):
    return [path for path in folder.rglob("*") if path.is_file()]


@pytest.fixture
def deal_file(tmp_path):
    """Select the marked catalogue, and return a function that saves the marked project."""
    write_catalogue(marked_sizer().catalogue, tmp_path / "catalogue.json")
    write_settings(Settings(catalogue=str(tmp_path / "catalogue.json")))

    def save(mode="indication"):
        api.write_project(change_terms(marked_project(), mode=mode), tmp_path / "deal.rackwright")
        return tmp_path / "deal.rackwright"

    return save


def test_every_field_has_a_row():
    public = set(PUBLIC_FIELDS.read_text(encoding="utf-8").split())
    assert project_fields() - private_fields() == public, "list a new field in PRIVATE_VALUES, or as a public one"
    assert private_fields() <= project_fields()


@pytest.mark.slow
def test_every_private_field_is_marked():
    price = next(iter(marked_sizer().catalogue.parts.values())).price
    assert private_fields() <= {*marked_fields(marked_project()), *marked_fields(price)}
    assert marks_in([project_text(marked_project())]) == PRIVATE_VALUES.keys()
    assert has_stored_stock([marked_sizer().catalogue.model_dump_json()])
    assert not has_stored_stock([project_text(marked_project())])


@pytest.mark.slow
@pytest.mark.parametrize("mode", MODES)
def test_the_window_writes_only_what_the_reader_may_see(open_window, deal_file, tmp_path, mode):
    answers = Answers()
    person = open_window(replace(app.build_services(), today=lambda: DAY), answers)
    person.session.open(api.read_project(deal_file(mode)), None)
    person.wait()
    for document in DOCUMENT_TITLES:
        answers.directory = tmp_path / document
        person.session.documents.choose(document)
        person.session.documents.change_selected_order(kinds=kinds_of_document(document))
        person.window.exports.export()
        person.wait()
        assert_only_for(reader_of(document, mode), files_in(answers.directory))
    assert answers.shown_faults == []


@pytest.mark.slow
@pytest.mark.parametrize("mode", MODES)
def test_quote_writes_only_what_the_reader_may_see(deal_file, tmp_path, mode):
    path = deal_file(mode)
    for document in (*DOCUMENT_TITLES, "complete"):
        flags = ["--no-prices"] if document == "request" else ["--document", document]
        if document in ("offer", "bill"):
            flags += ["--columns", "odoo"]
        formats = ",".join(kinds_of_document(document))
        run_command("quote", path, "--on", DAY, "--out", tmp_path / document, "--formats", formats, *flags)
        assert_only_for(reader_of(document, mode), files_in(tmp_path / document))
    assert ("VM name" in marks_in_file(next((tmp_path / "offer").glob("*.pdf")))) == (mode != "tender")


@pytest.mark.slow
def test_the_other_commands_write_only_what_the_reader_may_see(deal_file, tmp_path):
    path = deal_file()
    (tmp_path / "list.txt").write_text(f"- {REQUIREMENT}\n", encoding="utf-8")
    on = ("--on", DAY)
    commands = (
        (BUYER, "tender answer", "tender", "--requirements", tmp_path / "list.txt", "--draft", "--annex", *on),
        (SELLER, "cost", "quote", "--view", "internal", *on),
        (CUSTOMER, "VM name", "quote", "--send", *on),
        (CUSTOMER, "VM name", "quote", "--revision", "B", *on),
        (CUSTOMER, "VM name", "quote", "--document", "complete", *on),
        (INSTALLER, "host name", "handover", *on),
    )
    for number, (reader, expected, command, *flags) in enumerate(commands):
        run_command(command, path, "--out", tmp_path / str(number), *flags)
        assert expected in assert_only_for(reader, files_in(tmp_path / str(number)))
    api.write_project(with_revision_outcome(api.read_project(path), "B", "accepted"), tmp_path / "won.rackwright")
    run_command("quote", tmp_path / "won.rackwright", "--orders", "--out", tmp_path / "orders", "--formats", "xlsx,csv")
    assert assert_only_for(ORDER, files_in(tmp_path / "orders")) == {"cost", "supplier"}
    run_command("names", path, "--out", tmp_path / "copy.rackwright", "--key", tmp_path / "key.json")
    assert assert_only_for(COPY, [tmp_path / "copy.rackwright"]) == {"budget"}


@pytest.mark.slow
@pytest.mark.parametrize("mode", MODES)
def test_a_script_writes_only_what_the_reader_may_see(tmp_path, mode):
    project = change_terms(marked_project(), mode=mode)
    offer = api.make_offer(project, marked_sizer().size(project, DAY), on=DAY)
    for document in DOCUMENT_TITLES:
        paths = write_files(offer, tmp_path / document, ENGLISH, kinds_of_document(document), paper=api.Paper(document))
        assert_only_for(reader_of(document, mode), paths)
    pdf, workbook = api.write_quote(offer, tmp_path / "default", ENGLISH)
    assert_only_for(reader_of("offer", mode), [pdf, workbook])
    assert pdf_text(pdf.read_bytes()) == pdf_text(next((tmp_path / "offer").glob("*.pdf")).read_bytes())
