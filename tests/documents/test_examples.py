"""Figures, language and drawings in the documents of the example projects, as sized by the engine."""

from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.documents.once import pdf, workbook
from tests.support.documents.reading import pdf_text, workbook_cells
from tests.support.documents.scenes import assert_valid_layout
from tests.support.examples import EXAMPLES, assess_example
from wizard.documents import fonts
from wizard.documents.drawings.cables import cable_scene
from wizard.documents.drawings.rack import build_rack_elevations, rack_scene
from wizard.documents.wording.formatting import Formatter
from wizard.flow.offers import make_offer
from wizard.flow.quoting import project_attachment
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.persistence.languages import language


@pytest.mark.slow
@pytest.mark.thinned
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
@pytest.mark.parametrize("code", ["en", "de"])
def test_sums_of_an_example_are_in_both_documents(path: Path, code: str) -> None:
    project, assessment = assess_example(path)
    offer = make_offer(project, assessment, on=DAY)
    locale = language(code)
    text = pdf_text(pdf(offer, locale, project_attachment(offer, locale), edition="complete"))
    sums = [offer.once_net, offer.per_year_net, offer.total_net]
    if offer.states_tax:
        sums += (offer.vat.vat, offer.vat.gross)
    assert [amount for amount in sums if locale.money(amount) not in text] == []
    summary = next(iter(workbook_cells(workbook(offer, locale)).values())).values()
    assert [amount for amount in sums if float(amount) not in summary] == []


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_racks_and_cables_of_an_example_are_drawn_without_overlap(path: Path) -> None:
    formatter = Formatter(language("de"), "EUR")
    design = assess_example(path)[1].best.design  # type: ignore[union-attr]
    assert design is not None
    racks = build_rack_elevations(design, formatter)
    assert sum(rack.units for rack in racks) == design.power.rack_units
    assert_valid_layout(rack_scene(racks, formatter, fonts.measure_label))
    for runs in (design.cabling, *(site.design.cabling for site in design.per_site)):
        for site in {run.site for run in runs}:
            scene = cable_scene([run for run in runs if run.site == site], str, formatter, fonts.measure_label)
            if scene is not None:
                assert_valid_layout(scene)


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
def test_backup_chapter_covers_copy_rule_offsite_link_and_tape(code: str) -> None:
    example = next(path for path in EXAMPLES if path.stem == "small-company-ha")
    base_project = Project.model_validate_json(example.read_text(encoding="utf-8"))
    backup = {"offsite": "one-way", "offsite_mbps": 100, "tape": True, "removable": True, "s3": True, "domains": 2}
    project = Project.model_validate({**base_project.model_dump(mode="json"), "backup": backup, "mail_gateways": 2})
    offer = make_offer(project, bundled_sizer().size(project, DAY), on=DAY)
    text = " ".join(pdf_text(pdf(offer, language(code), edition="complete")).split())
    sheets = workbook_cells(workbook(offer, language(code), edition="complete"))
    sheet = sheets[{"en": "Backup", "de": "Datensicherung"}[code]].values()
    labels = {"en": ("Copies an attacker cannot delete", "Tape sets", "Initial copy over the specified")}
    labels["de"] = (
        "Für Angreifer nicht löschbare Kopien",
        "Bandsätze",
        "Erstkopie über die angegebene Verbindung",
    )
    assert [label for label in labels[code] if label not in text] == []
    assert [label for label in labels[code] if not any(str(cell).startswith(label) for cell in sheet)] == []
