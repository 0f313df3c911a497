"""The window survives a share that refuses access, and never waits for one that hangs."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.shares import bound_by_permissions, hanging, refusing
from tests.support.ui.fakes import Answers
from tests.support.ui.waiting import return_to, wait_while
from wizard import app
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.brand import Brand
from wizard.model.values.text import Text
from wizard.persistence.brands import replace_brand
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.projects import write_project
from wizard.persistence.settings import update_settings
from wizard.prices.catalogue.service import CatalogueService
from wizard.sending.branding import BrandingService
from wizard.ui.branding.tool import BrandingTool
from wizard.ui.files.dialogs import Dialogs, UnsavedChoice
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.step_status import first_blocked_step

pytestmark = [pytest.mark.slow, pytest.mark.posix]


@pytest.fixture(autouse=True)
def _ordinary_user():
    with bound_by_permissions():
        yield


@pytest.fixture
def share(tmp_path):
    """Return a share with the selected catalogue and branding, and the newer of two recent projects."""
    folder = tmp_path / "share"
    CatalogueService().save_as(bundled_catalogue(), folder / "own.json")
    replace_brand(Brand(name="Imaginary Ltd", address="1 Example Street"), folder / "brand", None)
    BrandingService().activate_brand(folder / "brand")
    for path in (tmp_path / "local.rackwright", folder / "deal.rackwright"):
        write_project(deal_of(4, customer__name="Example Customer").project, path)
        update_settings(lambda settings, path=path: settings.with_recent(path))
    return folder


@pytest.fixture
def start(theme):
    """Return a function that starts the program as a user does."""
    windows = []

    def start_window():
        windows.append(MainWindow(app.build_services(), theme, Answers(leaving=UnsavedChoice.DISCARD), at_start=True))
        windows[0].show()
        assert wait_while(lambda: windows[0].start_page.desk is None)
        return windows[0]

    yield start_window
    assert windows[0].close()
    windows[0].deleteLater()


@pytest.fixture
def seller(open_window, share, tmp_path):
    """Return a seller who has opened the project on the share."""
    answers = Answers(directory=tmp_path / "out", saving=tmp_path / "mine.rackwright", leaving=UnsavedChoice.DISCARD)
    person = open_window(replace(app.build_services(), today=lambda: DAY), answers)
    person.window.files.load_project(share / "deal.rackwright")
    person.wait()
    return person


def states(window):
    return [summary.status for summary in window.session.offer_files.summaries]


def test_the_program_starts_and_names_what_refuses_access(start, share):
    with refusing(share):
        window = start()
        assert wait_while(lambda: states(window) != ["refused", "read"])
        assert wait_while(lambda: len(window.session.services.own_files.describe_problems()) < 2)
        window.files.load_project(share / "deal.rackwright")
        assert wait_while(lambda: window.files.busy)
    assert "Permission denied" in str(window.dialogs.shown_faults)
    assert window.dialogs.reports == []


def test_a_refused_catalogue_gives_no_prices_until_it_can_be_read(open_window, share):
    with refusing(share):
        person = open_window(replace(app.build_services(), today=lambda: DAY))
        person.session.open(deal_of(4).project, None)
        person.wait()
        words = person.words(person.window)
        assert (person.session.assessment, person.answers.reports) == (None, [])
        assert ("Your catalogue cannot be read" in words, "Permission denied" in words) == (True, True)
        assert first_blocked_step(person.session) is None
    return_to(person.window)
    person.wait()
    assert person.session.offer_total() > 0


def test_example_prices_end_when_a_missing_catalogue_turns_out_to_be_refused(open_window, share, tmp_path):
    away = share.rename(tmp_path / "away")
    person = open_window(replace(app.build_services(), today=lambda: DAY))
    person.session.open(deal_of(4).project, None)
    person.wait()
    assert person.session.assessment is not None
    with refusing(away.rename(share)):
        return_to(person.window)
        person.wait()
        assert person.session.assessment is None


@pytest.mark.parametrize("action", ["save", "finalise"])
def test_a_project_whose_folder_refuses_access_is_saved_elsewhere(seller, share, tmp_path, action):
    seller.session.apply_change(with_answers(seller.session.project, {"title": "Second"}), Text("Title"))
    seller.wait()
    with refusing(share):
        if action == "save":
            seller.window.files.save()
        else:
            seller.window.exports.send()
        seller.wait()
    assert "Permission denied" in str(seller.answers.shown_faults[0])
    assert (seller.session.path, seller.answers.reports) == (tmp_path / "mine.rackwright", [])


@pytest.mark.parametrize(("event", "cause"), [("refused", "Permission denied"), ("gone", "was not found")])
def test_an_unusable_output_folder_is_named_and_asked_for_again(seller, tmp_path, event, cause):
    chosen = seller.answers.directory = tmp_path / "chosen"
    seller.window.exports.choose_send_folder()
    if event == "refused":
        chosen.mkdir(mode=0)
    seller.answers.directory = tmp_path / "other"
    seller.window.exports.send()
    seller.wait()
    assert cause in str(seller.answers.shown_faults[0])
    assert list((tmp_path / "other").glob("*.pdf"))


def test_sample_files_for_a_refused_folder_give_a_notice(seller, share):
    seller.answers.directory = share / "samples"
    with refusing(share):
        assert not seller.window.files.save_sample_files()
    assert "Permission denied" in str(seller.answers.shown_faults)


@pytest.mark.parametrize("has_folder", [False, True])
def test_the_start_page_lists_the_other_projects_while_a_share_hangs(start, share, has_folder):
    update_settings(lambda settings: settings.model_copy(update={"project_folder": str(share) if has_folder else None}))
    with hanging(share) as touched:
        window = start()
        assert wait_while(lambda: states(window) != ([] if has_folder else ["read"]))
        assert window.start_page.desk.total.text() == "…"
        assert wait_while(lambda: window._preload_scheduler.busy or window.workbench._import_worker.busy)
        window.top_bar.fill_recent_menu()
        assert Dialogs(window.session.services.preferences)._start_folder() == Dialogs()._start_folder()
        window.session.set_language("de")
        assert wait_while(lambda: window._rebuild_scheduler.busy)
        window.session.set_language("en")
        assert wait_while(lambda: window._rebuild_scheduler.busy)
        assert window.close()
    assert touched == []


def test_returning_and_editing_do_not_wait_for_a_share(seller, share):
    tool = seller.open_tool(BrandingTool, "Ctrl+Shift+B")
    total = seller.session.offer_total()
    with hanging(share) as touched:
        return_to(tool, wait=False)
        tool.close()
        return_to(seller.window, wait=False)
        seller.session.apply_change(
            with_answers(seller.session.project, {"budget.subscription_years": 5}), Text("Years")
        )
        assert wait_while(lambda: seller.session.busy)
        assert seller.session.offer_total() != total
    assert touched == []
