"""From a distributor's price list to a binding offer in which every line has an orderable part number."""

import json
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.offers.secrets import extract_all_texts
from tests.support.prices.purchases import with_orderable_parts
from wizard.cli import main
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.parts.article import is_valid_ean
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.order_checks import check_orderability
from wizard.offer.items import position_edits
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.projects import project_text, read_project
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.catalogue.part_edits import copy_part, edit_part
from wizard.prices.price_lists.price_list_import import import_price_list

CATALOGUE = bundled_catalogue()
LIST_HEADER = "Beispiel Distribution, KW 47\n\nArt.-Nr.;Hersteller;Herstellernr.;EAN;Bezeichnung;Listenpreis EUR\n"


def binding_example(name="branch-shop"):
    return position_edits.change_terms(
        read_project(Path(f"tests/data/deals/{name}.json")), mode="binding", vendor="Haus"
    )


def build_offer_for(project, catalogue=CATALOGUE):
    return make_offer(project, Sizer(catalogue, bundled_rulebook()).size(project, DAY, depth="offered"), on=DAY)


def valid_ean(number):
    return next(code for digit in range(10) if is_valid_ean(code := f"20{number:010}{digit}"))


def import_rows(tmp_path, rows, catalogue=CATALOGUE, **mapping_fields):
    (tmp_path / "list.csv").write_text(LIST_HEADER + rows, encoding="utf-8")
    return import_price_list(
        tmp_path / "list.csv", catalogue, DAY, mapping=PriceMapping(supplier="list", **mapping_fields)
    )[:2]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["branch-shop", "server-check"])
def test_every_line_of_a_binding_offer_can_be_ordered_by_its_number(name, tmp_path, capsys):
    list_path, catalogue_path, project, out = (
        tmp_path / filename for filename in ("list.csv", "own.json", "project.json", "out")
    )
    parts = dict(enumerate(CATALOGUE.parts.values(), start=100))
    rows = (f"BD{n};Exempla;EX-{n};{valid_ean(n)};Model {n};{part.price.net}\n" for n, part in parts.items())
    list_path.write_text(LIST_HEADER + "".join(rows), encoding="cp1252")
    project.write_text(project_text(binding_example(name)), encoding="utf-8")
    prices_args = ["prices", str(list_path), f"--out={catalogue_path}", f"--on={DAY}"]
    quote_args = [
        "quote",
        str(project),
        f"--catalogue={catalogue_path}",
        f"--out={out}",
        f"--on={DAY}",
        "--language=en",
        "--send",
    ]
    assert main([*prices_args, *(f"--alias=BD{n}={part.id}" for n, part in parts.items())]) == 0
    if any(line.article.machine for line in build_offer_for(binding_example(name)).lines):
        assert main(quote_args) == 2
        assert "the warranty and its response time are missing" in capsys.readouterr().err
    machine_settings = ("includes=all", "warranty=ProSupport-5y-NBD")
    assert (
        main(
            [
                *prices_args,
                f"--catalogue={catalogue_path}",
                *(
                    f"--set={part.id}.{setting}"
                    for part in parts.values()
                    if part.needs
                    for setting in machine_settings
                ),
            ]
        )
        == 0
    )
    assert main([*quote_args, "--formats=pdf,xlsx,csv,json"]) == 0

    bill = json.loads(next(out.glob("*.json")).read_bytes())
    lines = [line for group in bill["groups"] if group["key"] != "kept" for line in group["positions"]]
    files = {path.suffix: " ".join(extract_all_texts(path.name, path.read_bytes())) for path in out.iterdir()}
    assert lines
    assert len(files) == 4
    for line in lines:
        n = int(line["manufacturer_number"].removeprefix("EX-"))
        assert (line["part"], line["ean"], tuple(line["includes"])) == (parts[n].id, valid_ean(n), parts[n].needs)
        assert "class" not in line["text"]
        for kind, text in files.items():
            expected = (
                f"EX-{n}",
                valid_ean(n),
                line["warranty"] or "",
                "business day" * (line["response"] == "1 business day"),
            )
            assert [fragment for fragment in expected if fragment not in text] == [], kind
            assert f", BD{n}" not in text, "the supplier is the vendor's secret"


def test_part_numbers_are_never_invented(tmp_path):
    assert not any(part.number or part.ean or part.includes for part in CATALOGUE.parts.values())
    catalogue, report = import_rows(tmp_path, "1;;am5-1u;4,05E+12;Server;1000\nepyc-4245p;;n/a;0;CPU;200\n")
    assert report.taken == 2
    assert not any(part.number or part.ean or part.sold_as for part in catalogue.parts.values())
    assert "4,05E+12" in str(report.notes[-1])
    with_copy, copy_id = copy_part(with_orderable_parts(CATALOGUE), "am5-1u", DAY, ENGLISH)
    assert not with_copy.parts[copy_id].number


def test_part_with_a_number_but_a_generic_name_stays_generic(tmp_path):
    catalogue, _ = import_rows(tmp_path, f"1;;EX-1;;{CATALOGUE.parts['am5-1u'].name};1000\n")
    assert catalogue.parts["am5-1u"].number == "EX-1"
    assert catalogue.parts["am5-1u"].article.of_class


def test_assigned_product_is_kept_until_another_is_assigned(tmp_path):
    rows = f"1;Exempla;EX-1;{valid_ean(1)};One;1000\n2;Exempla;EX-2;;Exempla Two;2000\n"
    catalogue, _ = import_rows(tmp_path, rows, aliases={"EX-1": "am5-1u"})
    catalogue = edit_part(catalogue, "am5-1u", "warranty", "5 years", DAY, ENGLISH)
    part = import_rows(tmp_path, f"77;;;{valid_ean(1)};ONE SRV;1100\n", catalogue)[0].parts["am5-1u"]
    assert (part.full_name, part.number, part.warranty, part.price.net) == ("Exempla One", "EX-1", "5 years", 1100)
    part = import_rows(tmp_path, rows, catalogue, aliases={"EX-1": "am5-1u", "2": "am5-1u"})[0].parts["am5-1u"]
    assert (part.full_name, part.number, part.ean, part.warranty) == ("Exempla Two", "EX-2", "", "")


def test_naming_a_product_leaves_its_price_indicative():
    assert edit_part(CATALOGUE, "am5-1u", "sold_as", "One", DAY, ENGLISH).parts["am5-1u"].price.indicative


def test_a_server_can_be_made_orderable_by_editing_the_offer():
    def server_blockers(project, mode="binding"):
        remarks = check_orderability(replace(build_offer_for(project), mode=mode))
        keys = (server.key, f"{server.key}#spares")
        return [str(remark.text) for remark in remarks if remark.key in keys and remark.level == "blocker"]

    project = binding_example()
    server = build_offer_for(project).lines[0]
    assert [len(server_blockers(project, mode)) for mode in ("indication", "tender", "binding")] == [0, 1, 2]
    project = position_edits.change_position(project, server, text="Exempla One", number="EX-1", support="next day")
    for accessory in server.article.lacks:
        assert len(server_blockers(project)) == 1
        project = position_edits.add_accessory(project, server, accessory, ENGLISH)
    assert server_blockers(project) == []
    assert "power supplies" in server_blockers(position_edits.change_position(project, server, quantity=Decimal(2)))[0]
