"""Validate PDF/A and PDF/UA with veraPDF."""

from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path
from typing import Any

import pytest

from tests.support.heavy_tools import need_verapdf

_JVM_OPTIONS = ("-Xmx512m", "-Djava.awt.headless=true", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
"""With so few files, full JIT compilation costs more time than it saves."""
PdfValidator = Callable[..., list[str]]


@pytest.fixture(scope="module")
def faults() -> Iterator[PdfValidator]:
    """Return a function that lists the rules a file violates, parsing it once for all given standards."""
    # Java shortens the stack of each thread that touches it, so a later test of deep recursion would crash here.
    with ProcessPoolExecutor(1, get_context("spawn"), _start_java, (need_verapdf(),)) as java:
        yield lambda path, *standards: java.submit(_validate, path, *standards).result()


def _start_java(classpath: list[str]) -> None:
    import jpype

    jpype.startJVM(*_JVM_OPTIONS, classpath=classpath)
    jpype.JClass("java.util.logging.LogManager").getLogManager().reset()
    jpype.JClass("org.verapdf.gf.foundry.VeraGreenfieldFoundryProvider").initialise()


def _validate(path: Path, *standards: str) -> list[str]:
    import jpype

    builder: Any = jpype.JClass("org.verapdf.pdfa.validation.validators.ValidatorConfigBuilder")
    foundry: Any = jpype.JClass("org.verapdf.pdfa.Foundries").defaultInstance()
    flavour_class = jpype.JClass("org.verapdf.pdfa.flavours.PDFAFlavour")
    flavours = jpype.JClass("java.util.ArrayList")([flavour_class.byFlavourId(standard) for standard in standards])
    parser = foundry.createParser(jpype.JClass("java.io.FileInputStream")(str(path)), flavours[0])
    parser.setFlavours(flavours)
    config = builder.defaultBuilder().recordPasses(False).maxFails(-1).showErrorMessages(True).build()
    results = foundry.createValidator(config, flavours).validateAll(parser)
    parser.close()
    assert [str(result.getPDFAFlavour().getId()) for result in results] == list(standards)
    failed = {
        str(assertion.getMessage())
        for result in results
        for assertion in result.getTestAssertions()
        if str(assertion.getStatus()).upper() == "FAILED"
    }
    assert all(bool(result.isCompliant()) for result in results) == (not failed)
    return sorted(failed)[:5]
