"""A linked requirement follows the design, and an answer sheet carries the answers as text."""

import io
from dataclasses import replace

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.tender.bids import PROJECT, SIZER
from tests.support.tender.links import link_to
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.offers import make_offer
from wizard.model.inputs.tender import Amount, Answer, ManualEntry, Requirement
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.persistence.projects import read_project, write_project
from wizard.tender.answering.answers import apply_bidder_answers, change_bidder_answer
from wizard.tender.answering.figure_links import figure_name
from wizard.tender.buyer_files.csv_writer import fill_csv
from wizard.tender.service import TenderService

PROOFS = collect_proofs(make_offer(PROJECT, SIZER.size(PROJECT, DAY, depth="design"), on=DAY))
MEMORY = next(proof for proof in PROOFS if proof.subject == "memory")
ROW = Requirement(2, "1", "Frobnicated memory of at least 128 GB in each host", "exclusion")
LINKED = change_bidder_answer(PROJECT, ROW, link=link_to(MEMORY, "at least", 128 * GIB), comment="Plenty")


def answer(proofs, project=LINKED, requirement=ROW):
    return apply_bidder_answers([Answer(requirement, None)], project, proofs)[0]


def test_a_met_link_cites_the_figure_and_survives_saving(tmp_path):
    write_project(LINKED, tmp_path / "bid.rackwright")
    met = answer(PROOFS, read_project(tmp_path / "bid.rackwright"))
    assert (met.status, met.value, met.proofs, str(met.comment)) == ("fulfilled", MEMORY.value, (MEMORY,), "Plenty")


@pytest.mark.parametrize(
    "proofs",
    [
        [replace(MEMORY, amount=Amount("bytes", 128 * GIB - 1))],
        [replace(MEMORY, kinds=frozenset())],
        [proof for proof in PROOFS if proof != MEMORY],
        [],
    ],
    ids=["smaller", "attribute lost", "figure gone", "design with blockers"],
)
def test_a_link_that_no_longer_holds_is_not_met_even_if_the_list_says_yes(proofs):
    written = ManualEntry({"answer": "yes"}, frozenset(), "fulfilled", open=False)
    missed = answer(proofs, requirement=replace(ROW, written=written))
    assert (missed.status, missed.blocks, missed.kept) == ("not", True, frozenset())
    assert "Plenty" not in str(missed.comment)


def test_a_link_and_a_manual_status_replace_each_other():
    manual = change_bidder_answer(LINKED, ROW, status="partly")
    assert (manual.tender[0].link, answer(PROOFS, manual).status) == (None, "partly")
    assert change_bidder_answer(manual, ROW, link=LINKED.tender[0].link).tender == LINKED.tender


def test_every_figure_has_its_own_name_and_can_be_linked():
    assert len({str(figure_name(proof)) for proof in PROOFS}) == len({(one.label, one.value) for one in PROOFS})
    for proof in PROOFS:
        value = proof.amount and (int(proof.amount.number) + (proof.bound == "at most"))
        link = link_to(proof, "at most" if proof.bound == "at most" else "at least", value)
        (linked,) = answer(PROOFS, change_bidder_answer(PROJECT, ROW, link=link)).proofs
        assert (linked.label, linked.value) == (proof.label, proof.value)


@pytest.mark.slow
def test_pasted_text_gets_an_answer_sheet_whose_link_follows_the_design():
    service = TenderService(SIZER.size)
    opened = service.open_text("Mandatory requirements\n1. At least 3 servers\n2. =1+1 <b> & 😀\n3. Many guests\n")
    _, odd, many = opened.requirement_list.requirements
    guests = next(proof for proof in PROOFS if proof.subject == "guests")
    project = change_bidder_answer(PROJECT, many, link=link_to(guests, "at least", guests.amount.number))
    project = change_bidder_answer(project, odd, comment="=HYPERLINK(A1)", value="007")
    draft = service.draft_answers(project, opened.requirement_list, DAY)
    assert service.refresh_answers(project, draft)[2].status == "fulfilled"
    workload = project.workload.model_copy(update={"groups": project.workload.groups[1:]})
    smaller = project.model_copy(update={"workload": workload})
    assert [entry.status for entry in service.refresh_answers(smaller, draft)] == [None] * 3
    bundle = service.build_bundle(smaller, opened, DAY, ENGLISH)
    sheet = openpyxl.load_workbook(io.BytesIO(bundle.files[-1].content)).active
    heading, first, second, third = sheet.iter_rows(min_row=5, values_only=True)
    assert heading[0] == "Mandatory requirements"
    assert first[:3] == ("1", "At least 3 servers", "fulfilled")
    assert ".pdf, p. " in first[5]
    assert [text for text in second if text] == ["2", "=1+1 <b> & 😀", "007", "=HYPERLINK(A1)"]
    assert third[2] == "not fulfilled"
    assert {cell.data_type for row in sheet for cell in row if cell.value} == {"s"}
    assert "Exclusion criterion 3: not met" in " ".join(map(str, bundle.blockers))


def test_an_answer_in_a_csv_file_is_no_formula():
    assert fill_csv(b"a;;", ";", {(1, 1): "=1+1", (1, 2): "-"}).content == b"a;'=1+1;-"
