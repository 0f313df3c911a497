"""File dialogs start where they were last used, also after a restart."""

from pathlib import Path

from PySide6.QtWidgets import QFileDialog

from wizard.app import build_services
from wizard.ui.files.dialogs import Dialogs


def test_each_kind_of_file_keeps_its_folder_while_that_exists(tmp_path, monkeypatch):
    projects = tmp_path / "projects"
    prices = tmp_path / "prices"
    projects.mkdir()
    prices.mkdir()
    answers = [projects / "a.rackwright", prices / "list.csv", "", "", ""]
    starts = []

    def ask(parent, title, start, filters, **options):
        starts.append(start)
        return str(answers.pop(0)), ""

    monkeypatch.setattr(QFileDialog, "getOpenFileName", ask)
    monkeypatch.setattr(QFileDialog, "getSaveFileName", ask)
    dialogs = Dialogs(build_services().preferences)
    dialogs.ask_project_save_path(None, "a")
    dialogs.ask_price_list(None)
    dialogs.ask_project_save_path(None, "b")
    dialogs.ask_price_list(None)
    projects.rmdir()
    dialogs.ask_project_to_open(None)
    assert starts == [
        str(Path(Dialogs()._start_folder(), "a.rackwright")),
        str(projects),
        str(projects / "b.rackwright"),
        str(prices),
        str(prices),
    ]


def test_import_folder_and_item_columns_reach_the_settings_file():
    preferences = build_services().preferences
    preferences.set("import_folder", "lists")
    preferences.set("offer_columns", "all")
    assert (preferences.get("import_folder"), preferences.get("offer_columns")) == ("lists", "all")
