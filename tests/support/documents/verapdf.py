"""Validate PDF/A and PDF/UA with veraPDF."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from tests.support.heavy_tools import need_verapdf

_JVM_OPTIONS = ("-Xmx512m", "-Djava.awt.headless=true", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
"""With so few files, full JIT compilation costs more time than it saves."""
PdfValidator = Callable[..., list[str]]
_JAVA_THREAD = ThreadPoolExecutor(max_workers=1)
"""Java shortens the stack of each thread that calls it. A later test of deep recursion would crash on such a thread."""


@pytest.fixture(scope="module")
def faults() -> PdfValidator:
    """Return a function that lists the rules a file violates, parsing it once for all given standards."""
    validate = _JAVA_THREAD.submit(_start_validator, need_verapdf()).result()
    return lambda *arguments: _JAVA_THREAD.submit(validate, *arguments).result()


def _start_validator(classpath: list[str]) -> PdfValidator:
    import jpype

    if not jpype.isJVMStarted():
        jpype.startJVM(*_JVM_OPTIONS, classpath=classpath)
        # Otherwise Java would wait for this thread when Python exits.
        jpype.JClass("java.lang.Thread").detach()
        jpype.JClass("java.lang.Thread").attachAsDaemon()
        jpype.JClass("java.util.logging.LogManager").getLogManager().reset()
    jpype.JClass("org.verapdf.gf.foundry.VeraGreenfieldFoundryProvider").initialise()
    builder: Any = jpype.JClass("org.verapdf.pdfa.validation.validators.ValidatorConfigBuilder")
    foundry: Any = jpype.JClass("org.verapdf.pdfa.Foundries").defaultInstance()

    def validate(path: Path, *standards: str) -> list[str]:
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

    return validate
