"""VeraPDF finds no fault against PDF/A-3a and PDF/UA-1, or PDF/A-2a where nothing is attached."""

import io
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pikepdf
import pytest

from tests.documents import sample
from tests.documents.offer import signed
from tests.documents.once import pdf
from tests.documents.test_examples import DAY, EXAMPLES, assessed
from tests.handover import designs
from tests.heavy_tools import need_verapdf
from wizard.flow.handover.plan import write_handover
from wizard.flow.offers import make_offer
from wizard.flow.quoting import project_attachment
from wizard.model.offer import Offer
from wizard.persistence.brands import read_brand
from wizard.persistence.languages import language

CODES = ("en", "de")
NAMES = ("scripts", "branch-shop", "san-reuse", "small-company-ha", "two-sites", "fleet")
_EVERY_SCRIPT = f"{sample.HOSTILE['emoji']} {sample.HOSTILE['hebrew']} {sample.HOSTILE['arabic']}"
_JVM = ("-Xmx512m", "-Djava.awt.headless=true", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
"""For so few files, compiling thoroughly takes longer than it saves."""
Judge = Callable[..., list[str]]


@pytest.fixture(scope="module")
def faults() -> Judge:
    """Return the rules of some standards that a file fails; it is looked through once for all of them."""
    import jpype

    if not jpype.isJVMStarted():
        jpype.startJVM(*_JVM, classpath=need_verapdf())
        jpype.JClass("java.util.logging.LogManager").getLogManager().reset()
    jpype.JClass("org.verapdf.gf.foundry.VeraGreenfieldFoundryProvider").initialise()
    builder: Any = jpype.JClass("org.verapdf.pdfa.validation.validators.ValidatorConfigBuilder")
    foundry: Any = jpype.JClass("org.verapdf.pdfa.Foundries").defaultInstance()

    def judge(path: Path, *standards: str) -> list[str]:
        kinds = jpype.JClass("org.verapdf.pdfa.flavours.PDFAFlavour")
        flavours = jpype.JClass("java.util.ArrayList")([kinds.byFlavourId(standard) for standard in standards])
        parser = foundry.createParser(jpype.JClass("java.io.FileInputStream")(str(path)), flavours[0])
        parser.setFlavours(flavours)
        config = builder.defaultBuilder().recordPasses(False).maxFails(-1).showErrorMessages(True).build()
        results = foundry.createValidator(config, flavours).validateAll(parser)
        parser.close()
        assert [str(each.getPDFAFlavour().getId()) for each in results] == list(standards)
        failed = {
            str(each.getMessage())
            for result in results
            for each in result.getTestAssertions()
            if str(each.getStatus()).upper() == "FAILED"
        }
        assert all(bool(result.isCompliant()) for result in results) == (not failed)
        return sorted(failed)[:5]

    return judge


def offered(name: str) -> Offer:
    if name == "scripts":
        return sample.offer(_EVERY_SCRIPT)
    return make_offer(*assessed(next(path for path in EXAMPLES if path.stem == name)), on=DAY)


@pytest.mark.parametrize("code", CODES)
@pytest.mark.parametrize("name", NAMES)
def test_it_can_be_archived_and_read_out(name: str, code: str, tmp_path: Path, faults: Judge) -> None:
    offer = offered(name)
    path = tmp_path / "offer.pdf"
    path.write_bytes(pdf(offer, language(code), project_attachment(offer, language(code))))
    assert faults(path, "3a", "ua1") == []


@pytest.mark.parametrize("code", CODES)
def test_a_tender_can_be_archived_and_read_out(code: str, tmp_path: Path, faults: Judge) -> None:
    path = tmp_path / "offer.pdf"
    path.write_bytes(pdf(sample.offer(_EVERY_SCRIPT), language(code)))
    assert faults(path, "2a", "ua1") == []


@pytest.mark.parametrize("crowded", [False, True])
def test_an_offer_to_sign_can_be_archived_and_read_out(crowded: bool, tmp_path: Path, faults: Judge) -> None:
    offer, speech, path = signed.crowded() if crowded else signed.binding(), language("de"), tmp_path / "offer.pdf"
    brand = signed.LETTERHEAD if crowded else read_brand(Path("templates/brand"))
    path.write_bytes(pdf(offer, speech, project_attachment(offer, speech), "short", brand))
    assert faults(path, "3a", "ua1") == []


def test_a_fault_would_be_found(tmp_path: Path, faults: Judge) -> None:
    path = tmp_path / "offer.pdf"
    with pikepdf.open(io.BytesIO(pdf(sample.offer(), language("en")))) as file:
        del file.Root.MarkInfo
        file.save(path)
    assert faults(path, "ua1") != []


def test_a_runbook_can_be_archived_and_read_out(tmp_path: Path, faults: Judge) -> None:
    assert faults(write_handover(designs.plan("disk"), tmp_path, language("de"))[0], "2a", "ua1") == []
