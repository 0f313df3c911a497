"""PDF signing: an independent tool validates the signature, and a changed byte invalidates it."""

import subprocess
from pathlib import Path

import pytest

from tests.support.documents import sample
from tests.support.documents.certificates import (
    PASSPHRASE,
    certificate,  # noqa: F401 - a fixture
)
from tests.support.documents.once import pdf
from tests.support.documents.verapdf import PdfValidator, faults  # noqa: F401 - a fixture
from tests.support.heavy_tools import need_tool
from wizard.documents.pdf.attachment import Attachment, embedded_project
from wizard.documents.signing import SigningCertificate, sign_pdf
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH

_ATTACHMENT = Attachment("project.rackwright.json", "The project", b'{"format": "x"}')


def run_pdfsig(content: bytes, path: Path) -> str:
    path.write_bytes(content)
    result = subprocess.run(
        [need_tool("pdfsig"), str(path)], check=False, capture_output=True, encoding="utf-8", timeout=60
    )
    return result.stdout


@pytest.mark.slow
def test_pdfsig_validates_the_signature(certificate: SigningCertificate, tmp_path: Path) -> None:  # noqa: F811
    content = sign_pdf(pdf(sample.offer(), ENGLISH, _ATTACHMENT, edition="complete"), certificate)
    report = run_pdfsig(content, tmp_path / "signed.pdf")
    assert "Signature is Valid" in report
    assert "Total document signed" in report
    assert "ETSI.CAdES.detached" in report
    # The embedded project can still be opened.
    assert embedded_project(content) == _ATTACHMENT.content


@pytest.mark.slow
def test_changed_byte_invalidates_the_signature(certificate: SigningCertificate, tmp_path: Path) -> None:  # noqa: F811
    content = sign_pdf(pdf(sample.offer(), ENGLISH, edition="complete"), certificate)
    offset = content.index(b"/Producer") if b"/Producer" in content else len(content) // 3
    broken = content[:offset] + bytes([content[offset] ^ 1]) + content[offset + 1 :]
    assert "Signature is Valid" not in run_pdfsig(broken, tmp_path / "broken.pdf")


@pytest.mark.slow
def test_signed_pdf_still_conforms(certificate: SigningCertificate, tmp_path: Path, faults: PdfValidator) -> None:  # noqa: F811
    path = tmp_path / "signed.pdf"
    path.write_bytes(sign_pdf(pdf(sample.offer(), ENGLISH, _ATTACHMENT, edition="complete"), certificate))
    assert faults(path, "3a") == []
    assert faults(path, "ua1") == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "phrase"),
    [(None, "wrong"), (b"no certificate", PASSPHRASE), (b"", PASSPHRASE)],
    ids=["phrase", "file", "empty"],
)
def test_unreadable_certificate_is_reported(
    certificate: SigningCertificate,  # noqa: F811
    content: bytes | None,
    phrase: str,
) -> None:
    bad = SigningCertificate("own.p12", certificate.content if content is None else content, phrase)
    with pytest.raises(FileFault, match="cannot be opened"):
        sign_pdf(pdf(sample.offer(), ENGLISH, edition="complete"), bad)
