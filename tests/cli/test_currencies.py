"""From empty settings to a sent offer in pounds."""

import json
from pathlib import Path

import pytest
from openpyxl import load_workbook
from pypdfium2 import PdfDocument

from tests.support.days import DAY
from tests.support.features import project_data
from tests.support.prices.makers import mixed_rows, write_list
from wizard import cli
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.values.exchange import MissingRateFault
from wizard.offer.items.position_edits import add_position, change_terms
from wizard.persistence.catalogues import read_catalogue
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.settings import FOLDER_VARIABLE


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path / "settings"))
    monkeypatch.chdir(tmp_path)
    return lambda line: cli.main([*line.split(), "--on", DAY.isoformat()])


@pytest.mark.slow
def test_a_sent_offer_states_its_rate_and_keeps_it(run, capsys):
    write_list(Path("list.csv"), mixed_rows(), "GBP")
    project = Project.model_validate(project_data((), guests=6))
    project = change_terms(project, mode="binding", warranty="3 years, next day")
    project = add_position(project, "Delivery", unit_net=100)
    # The list has no hard disks, so the backup server would be an example.
    write_project(with_answer(project, "preferences.only_own_parts", True), Path("p.json"))
    assert run("prices list.csv --out own.json --use --markup 25 --accept --confirm-subscriptions") == 0
    assert run("quote p.json --out offer --send") == 2
    assert "rackwright prices --rate EUR=RATE" in capsys.readouterr().err
    catalogue = read_catalogue(Path("own.json"))
    included = " ".join(f"--set {part.id}.includes=all" for part in (*catalogue.platforms, *catalogue.switches))
    assert run(f"prices --rate EUR=0.8725 --rate-date 2026-11-20 {included}") == 0
    assert run("quote p.json --out offer --send") == 2
    assert "add --accept own-parts" in " ".join(capsys.readouterr().err.split())
    assert run("quote p.json --out offer --send --accept own-parts") == 0
    sentence = "converted at 1 EUR = 0.8725 GBP, the rate of 20 November 2026"
    pages = PdfDocument(next(Path("offer").glob("*.pdf")))
    assert sentence in " ".join(" ".join(page.get_textpage().get_text_range() for page in pages).split())
    sheets = load_workbook(next(Path("offer").glob("*.xlsx")))
    assert any(sentence in str(cell) for sheet in sheets for row in sheet.values for cell in row)
    assert run("prices --rate EUR=0.95") == 0
    capsys.readouterr()
    assert run("size p.json --json") == 0
    assert json.loads(capsys.readouterr().out)["exchange_rates"][0]["rate"] == "0.8725"
    changed = change_terms(read_project(Path("p.json")), valid_days=10)
    with pytest.raises(MissingRateFault, match=r"1 GBP = … EUR\) is needed for the amounts entered"):
        bundled_sizer().size(changed, DAY)


@pytest.mark.parametrize(
    "arguments", ["", "--rate USD=0.9", "--out o.json --rate USD=0,9", "--out o.json --rate USD=0.9 --markup 5"]
)
def test_arguments_that_cannot_apply_are_refused(run, arguments):
    assert run(f"prices {arguments}") == 2
    assert not Path("o.json").exists()
