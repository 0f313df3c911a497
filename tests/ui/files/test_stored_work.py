"""No sequence of clicks, in one window or two, loses a catalogue, a branding or a finalised offer."""

from dataclasses import replace
from pathlib import Path
from threading import Event, Timer

import pytest

from tests.support.brands import write_brand
from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.documents.reading import pdf_text
from tests.support.ui.at_offer import finalise, open_documents
from tests.support.ui.fakes import Answers
from tests.support.ui.prices_tool import edit_part_cell, open_prices_tool
from tests.support.ui.waiting import return_to, wait_while
from wizard import app, cli
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.brand import Brand, BrandFile
from wizard.model.values.text import Text
from wizard.persistence.brands import read_brand
from wizard.persistence.catalogues import read_catalogue
from wizard.persistence.home import settings_path
from wizard.persistence.projects import read_project
from wizard.persistence.settings import read_settings
from wizard.prices.catalogue.service import CatalogueService
from wizard.sending.branding import BrandingService
from wizard.ui.branding.tool import BrandingTool
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.offer.catalogue_change import save_catalogue_change

pytestmark = pytest.mark.slow

TYPED = "ram-rdimm-64"
OTHER = "boot-m2-480gb"


@pytest.fixture
def seller(open_window, tmp_path):
    """Return a function that opens a window on a small deal, with the real services."""

    def open_deal(**services):
        answers = Answers(directory=tmp_path / "out", saving=tmp_path / "saved.json")
        person = open_window(replace(app.build_services(), today=lambda: DAY, **services), answers)
        person.session.open(deal_of(4, customer__name="Imaginary Ltd").project, None)
        person.wait()
        return person

    return open_deal


@pytest.fixture
def catalogue(tmp_path):
    path = tmp_path / "shared" / "own.json"
    path.parent.mkdir()
    assert cli.main(["prices", "--set", f"{OTHER}.net=432", "--out", str(path), "--use", "--on", str(DAY)]) == 0
    return path


@pytest.fixture
def alpha(tmp_path):
    BrandingService().activate_brand(write_branding(tmp_path / "alpha", "Alpha"))
    return tmp_path / "alpha"


def write_branding(folder, name):
    terms = BrandFile("terms.en.txt", f"Terms of {name}.".encode())
    write_brand(Brand(name=f"{name} Example Ltd", address=f"1 {name} Street", texts={("en", "terms"): terms}), folder)
    return folder


def set_price_elsewhere(net):
    assert cli.main(["prices", "--set", f"{OTHER}.net={net}", "--on", str(DAY)]) == 0


def price_in(path, part):
    return read_catalogue(path).parts[part].price.net


def offered_price(person):
    return next(line.unit_net for line in person.session.assessment.chosen.bill if line.part == OTHER)


def press(person, tool, button):
    person.click(button)
    person.settle(tool)


def type_price(person, tool):
    tool.parts.show_part(TYPED)
    edit_part_cell(person, tool, TYPED, "net", "777")


def type_company(person, tool):
    tool.appearance.company.setFocus()
    person.press("Ctrl+A")
    person.write("Typed")
    person.settle(tool)


def written_text(person):
    path = next(path for path in person.window.exports.written_files if path.suffix == ".pdf")
    return pdf_text(path.read_bytes())


# --- brandings -------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("start", ["open_button", "example_button"])
def test_another_branding_never_replaces_the_one_in_use(open_window, alpha, tmp_path, start):
    person = open_window(answers=Answers(directory=write_branding(tmp_path / "beta", "Beta")))
    tool = person.open_tool(BrandingTool, "Ctrl+Shift+B")
    press(person, tool, getattr(tool, start))
    type_company(person, tool)
    press(person, tool, tool.use_button)
    first_copy = Path(read_settings().brand)
    press(person, tool, getattr(tool, start))
    press(person, tool, tool.use_button)
    names = [read_brand(folder).name for folder in (alpha, tmp_path / "beta", first_copy)]
    assert names == ["Alpha Example Ltd", "Beta Example Ltd", "Typed"]
    assert Path(read_settings().brand).name == ("beta" if start == "open_button" else "brand1")


def test_an_unreadable_branding_is_not_replaced(open_window, alpha):
    (alpha / "texts" / "terms.en.txt").unlink()
    before = (alpha / "brand.toml").read_bytes()
    person = open_window()
    tool = person.open_tool(BrandingTool, "Ctrl+Shift+B")
    type_company(person, tool)
    press(person, tool, tool.use_button)
    assert (alpha / "brand.toml").read_bytes() == before


def test_after_a_conflict_the_branding_can_be_saved_beside_another(open_window, alpha, tmp_path):
    beta = write_branding(tmp_path / "beta", "Beta")
    person = open_window(answers=Answers(directory=beta))
    tool = person.open_tool(BrandingTool, "Ctrl+Shift+B")
    type_company(person, tool)
    (alpha / "texts" / "terms.en.txt").write_bytes(b"A colleague's terms.")
    return_to(tool)
    press(person, tool, tool.use_button)
    assert read_brand(alpha).words("en") == ("A colleague's terms.",)
    assert "has changed it" in str(person.answers.shown_faults)
    press(person, tool, tool.save_as_button)
    assert (read_brand(beta).name, read_brand(beta / "brand").name) == ("Beta Example Ltd", "Typed")


# --- catalogues ------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("event", ["changed", "away", "back", "selected", "unreadable"])
def test_a_catalogue_that_the_tool_has_not_read_stays_unchanged_and_selected(open_window, catalogue, tmp_path, event):
    away = tmp_path / "away"
    if event == "back":
        catalogue.parent.rename(away)
    elif event == "selected":
        CatalogueService().activate_catalogue(None)
    elif event == "unreadable":
        catalogue.write_bytes(catalogue.read_bytes().replace(b"{", b'{"newer_field": 1,', 1))
    person = open_window(answers=Answers(saving=tmp_path / "mine.json"))
    tool = open_prices_tool(person)
    type_price(person, tool)
    if event == "changed":
        set_price_elsewhere(876)
    elif event == "back":
        away.rename(catalogue.parent)
    elif event == "selected":
        CatalogueService().activate_catalogue(catalogue)
    before = catalogue.read_bytes()
    if event == "away":
        catalogue.parent.rename(away)
    return_to(tool)
    press(person, tool, tool.save_button)
    if event == "away":
        away.rename(catalogue.parent)
    assert (catalogue.read_bytes() == before, read_settings().catalogue) == (True, str(catalogue))
    assert person.answers.shown_faults[-1][0] == "The catalogue cannot be saved."
    press(person, tool, tool.save_as_button)
    assert price_in(tmp_path / "mine.json", TYPED) == 777


def test_a_tool_without_edits_reloads_and_then_saves_both_prices(open_window, catalogue):
    person = open_window()
    tool = open_prices_tool(person)
    set_price_elsewhere(876)
    return_to(tool)
    person.settle(tool)
    assert "reloaded" in tool.status.text()
    type_price(person, tool)
    press(person, tool, tool.save_button)
    assert (price_in(catalogue, OTHER), price_in(catalogue, TYPED)) == (876, 777)


def test_closing_a_tool_keeps_the_cell_that_is_being_edited(open_window, catalogue):
    person = open_window(answers=Answers(leaving=UnsavedChoice.SAVE))
    tool = open_prices_tool(person)
    tool.parts.show_part(TYPED)
    model = tool.parts.model
    tool.parts.view.setFocus()
    tool.parts.view.setCurrentIndex(model.index(model.row_of(TYPED), [spec.key for spec in model.columns].index("net")))
    person.write("777")
    tool.close()
    assert wait_while(lambda: person.window.tools.current is not None)
    assert price_in(catalogue, TYPED) == 777


def test_a_window_keeps_its_prices_while_the_catalogue_is_away(seller, catalogue, tmp_path):
    person = seller()
    catalogue.parent.rename(tmp_path / "away")
    assert "was not found" in save_catalogue_change(person.session, lambda read: read, Text("Prices"))
    return_to(person.window)
    person.wait()
    assert (read_settings().catalogue, offered_price(person)) == (str(catalogue), 432)
    assert "read earlier" in person.words(person.window)
    (tmp_path / "away").rename(catalogue.parent)
    return_to(person.window)
    assert "was not found" not in person.words(person.window)


def test_an_unreadable_catalogue_is_reported_on_every_step_until_it_is_repaired(seller, catalogue):
    content = catalogue.read_bytes()
    catalogue.write_bytes(content[:-9])
    person = seller()
    for step in StepId:
        person.go(step)
        assert "Your catalogue cannot be read" in person.words(person.window)
    assert (person.session.assessment, person.answers.reports) == (None, [])
    catalogue.write_bytes(content)
    return_to(person.window)
    person.wait()
    assert offered_price(person) == 432


# --- returning and finalising ----------------------------------------------------------------------------------------


def test_returning_reloads_prices_and_terms_and_says_so(seller, catalogue, alpha):
    person = seller()
    open_documents(person)
    set_price_elsewhere(876)
    write_branding(alpha, "Gamma")
    return_to(person.window)
    person.window.exports.send()  # The click that activates the window must not send what nobody has seen.
    person.wait()
    assert (offered_price(person), person.session.project.revisions) == (876, ())
    assert "reloaded" in person.window.view.status.text()
    finalise(person)
    assert ("Terms of Gamma" in written_text(person), "Alpha" in written_text(person)) == (True, False)


def test_a_missing_branding_and_damaged_settings_are_reported(seller, alpha, tmp_path):
    person = seller()
    alpha.rename(tmp_path / "away")
    return_to(person.window)
    assert "Your branding was not found" in person.words(person.window)
    settings_path().write_bytes(b"{,}")
    return_to(person.window)
    person.wait()
    assert "The example prices apply, without a branding" in person.words(person.window)


def test_finalising_uses_the_prices_and_terms_of_the_preview(seller, catalogue, alpha, tmp_path):
    person = seller()
    open_documents(person)
    total = person.session.offer_total()

    def ask_folder(*_):
        set_price_elsewhere(876)
        write_branding(alpha, "Gamma")
        return_to(person.window)
        return tmp_path

    person.answers.ask_folder = ask_folder
    texts = []
    person.window.exports.exported.connect(lambda paths: paths and texts.append(written_text(person)))
    finalise(person)
    assert person.session.project.revisions[0].total_net == total
    assert ("Terms of Alpha" in texts[0], "Gamma" in texts[0]) == (True, False)


@pytest.mark.parametrize("leave", ["new project", "close"])
def test_leaving_waits_until_the_offer_is_written(seller, alpha, tmp_path, leave):
    may_write = Event()

    def send_slowly(*arguments):
        may_write.wait()
        return app.build_services().send_order(*arguments)

    person = seller(send_order=send_slowly)
    person.answers.leaving = UnsavedChoice.DISCARD
    person.window.exports.send()
    Timer(0.2, may_write.set).start()
    if leave == "close":
        person.window.close()
        assert len(read_project(person.session.path).revisions) == 1
    else:
        person.window.files.create_project()
        person.wait()
        assert (person.session.path, person.session.project.revisions) == (None, ())
    assert list((tmp_path / "out").glob("*.pdf"))


def test_a_renamed_folder_is_asked_for_instead_of_created_again(seller, alpha, tmp_path):
    person = seller()
    person.window.exports.send()
    person.wait()
    renamed = (tmp_path / "out").rename(tmp_path / "renamed")
    person.answers.saving = renamed / "deal.rackwright"
    person.session.apply_change(with_answers(person.session.project, {"title": "Second"}), Text("Title"))
    person.wait()
    person.window.exports.send()
    person.wait()
    assert not (tmp_path / "out").exists()
    assert len(list(renamed.glob("sent-offers/*"))) == 2
