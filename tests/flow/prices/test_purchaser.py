"""From a distributor's list to a binding offer of which every line can be ordered by its number."""

import json
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from tests.flow.offer.test_leaks import opened
from tests.purchases import real
from wizard.cli import main
from wizard.flow.offer import positions
from wizard.flow.offer.articles import check_orderability
from wizard.flow.offers import make_offer
from wizard.flow.prices.edits import copy_part, edit_part
from wizard.flow.prices.lists import import_price_list
from wizard.flow.sizing import Sizer
from wizard.model.article import is_valid_ean
from wizard.model.mappings import PriceMapping
from wizard.model.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.projects import project_text, read_project
from wizard.persistence.rulebook import bundled_rulebook

DAY = date(2026, 11, 22)
CATALOGUE = bundled_catalogue()
HEAD = "Beispiel Distribution, KW 47\n\nArt.-Nr.;Hersteller;Herstellernr.;EAN;Bezeichnung;Listenpreis EUR\n"


def binding(name="branch-shop"):
    return positions.change_terms(read_project(Path(f"templates/examples/{name}.json")), mode="binding", vendor="Haus")


def offer_of(project, catalogue=CATALOGUE):
    return make_offer(project, Sizer(catalogue, bundled_rulebook()).size(project, DAY), on=DAY)


def ean(number):
    return next(code for digit in range(10) if is_valid_ean(code := f"20{number:010}{digit}"))


def taken(tmp_path, rows, catalogue=CATALOGUE, **said):
    (tmp_path / "list.csv").write_text(HEAD + rows, encoding="utf-8")
    return import_price_list(tmp_path / "list.csv", catalogue, DAY, mapping=PriceMapping(**said))[:2]


@pytest.mark.parametrize("name", ["branch-shop", "server-check"])
def test_every_line_of_a_binding_offer_can_be_ordered_by_its_number(name, tmp_path, capsys):
    listing, own, project, out = (tmp_path / one for one in ("list.csv", "own.json", "project.json", "out"))
    parts = dict(enumerate(CATALOGUE.parts.values(), start=100))
    rows = (f"BD{n};Exempla;EX-{n};{ean(n)};Model {n};{part.price.net}\n" for n, part in parts.items())
    listing.write_text(HEAD + "".join(rows), encoding="cp1252")
    project.write_text(project_text(binding(name)), encoding="utf-8")
    prices = ["prices", str(listing), f"--out={own}", f"--on={DAY}"]
    quote = ["quote", str(project), f"--catalogue={own}", f"--out={out}", f"--on={DAY}", "--language=en", "--send"]
    assert main([*prices, *(f"--alias=BD{n}={part.id}" for n, part in parts.items())]) == 0
    if any(line.article.machine for line in offer_of(binding(name)).lines):
        assert main(quote) == 2
        assert "the warranty and its response time are missing" in capsys.readouterr().err
    whole = ("includes=all", "warranty=5y-NBD")
    assert main([*prices, *(f"--set={part.id}.{one}" for part in parts.values() if part.needs for one in whole)]) == 0
    assert main([*quote, "--formats=pdf,xlsx,csv,json"]) == 0

    bill = json.loads(next(out.glob("*.json")).read_bytes())
    lines = [line for group in bill["groups"] if group["key"] != "kept" for line in group["positions"]]
    files = {path.suffix: " ".join(opened(path.name, path.read_bytes())) for path in out.iterdir()}
    assert lines
    assert len(files) == 4
    for line in lines:
        n = int(line["manufacturer_number"].removeprefix("EX-"))
        assert (line["part"], line["ean"], tuple(line["includes"])) == (parts[n].id, ean(n), parts[n].needs)
        assert "class" not in line["text"]
        for kind, text in files.items():
            wanted = (
                f"EX-{n}",
                ean(n),
                line["warranty"] or "",
                "business day" * (line["response"] == "1 business day"),
            )
            assert [one for one in wanted if one not in text] == [], kind
            assert f", BD{n}" not in text, "the supplier is the vendor's secret"


def test_no_number_is_made_up(tmp_path):
    assert not any(part.number or part.ean or part.includes for part in CATALOGUE.parts.values())
    made, report = taken(tmp_path, "1;;am5-1u;4,05E+12;Server;10\nepyc-4245p;;n/a;0;CPU;10\n")
    assert report.taken == 2
    assert not any(part.number or part.ean or part.sold_as for part in made.parts.values())
    assert "4,05E+12" in str(report.notes[-1])
    with_copy, id = copy_part(real(CATALOGUE), "am5-1u", DAY, ENGLISH)
    assert not with_copy.parts[id].number


def test_a_number_beside_the_name_of_a_class_makes_no_product(tmp_path):
    made, _ = taken(tmp_path, f"1;;EX-1;;{CATALOGUE.parts['am5-1u'].name};10\n")
    assert made.parts["am5-1u"].number == "EX-1"
    assert made.parts["am5-1u"].article.of_class


def test_a_product_is_remembered_until_another_is_assigned(tmp_path):
    rows = f"1;Exempla;EX-1;{ean(1)};One;10\n2;Exempla;EX-2;;Exempla Two;20\n"
    made, _ = taken(tmp_path, rows, aliases={"EX-1": "am5-1u"})
    made = edit_part(made, "am5-1u", "warranty", "5 years", DAY, ENGLISH)
    part = taken(tmp_path, f"77;;;{ean(1)};ONE SRV;11\n", made)[0].parts["am5-1u"]
    assert (part.full_name, part.number, part.warranty, part.price.net) == ("Exempla One", "EX-1", "5 years", 11)
    part = taken(tmp_path, rows, made, aliases={"EX-1": "am5-1u", "2": "am5-1u"})[0].parts["am5-1u"]
    assert (part.full_name, part.number, part.ean, part.warranty) == ("Exempla Two", "EX-2", "", "")


def test_naming_a_product_leaves_its_price_indicative():
    assert edit_part(CATALOGUE, "am5-1u", "sold_as", "One", DAY, ENGLISH).parts["am5-1u"].price.indicative


def test_a_machine_is_made_whole_in_the_offer_alone():
    def against(project, mode="binding"):
        found = check_orderability(mode, offer_of(project).lines)
        return [str(one.text) for one in found if one.key == server.key and one.level == "blocker"]

    project = binding()
    server = offer_of(project).lines[0]
    assert [len(against(project, mode)) for mode in ("indication", "tender", "binding")] == [0, 1, 3]
    project = positions.change_position(project, server, text="Exempla One", number="EX-1", support="next day")
    for one in server.article.lacks:
        assert len(against(project)) == 1
        project = positions.add_accessory(project, server, one, ENGLISH)
    assert against(project) == []
    assert "power supplies" in against(positions.change_position(project, server, quantity=Decimal(2)))[0]
