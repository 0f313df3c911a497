"""The first start without a display."""

from pathlib import Path

import pypdfium2
import pytest

from installer import example_quote
from wizard.persistence.languages import language


@pytest.mark.slow
@pytest.mark.parametrize(("locale", "code"), [("C.UTF-8", "en"), ("de_AT.UTF-8", "de"), ("fr_FR", "en")])
def test_summary_and_bill_are_in_the_language_of_the_terminal(locale, code, tmp_path, monkeypatch, capsys):
    for name in example_quote.LOCALE_VARIABLES:
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("LANG", locale)
    assert example_quote.main(tmp_path) == 0
    translate = language(code).translate
    assert translate("Capacity") in capsys.readouterr().out
    with pypdfium2.PdfDocument(next(tmp_path.glob("*.pdf"))) as document:
        first_page = document[0].get_textpage().get_text_range()
    assert translate("Bill of materials") in first_page
    assert translate("Not binding") in first_page


def test_the_list_is_that_of_the_readme():
    readme = Path("README.md").read_text(encoding="utf-8")
    assert example_quote.VM_LIST in readme
    assert example_quote.ANSWERS in readme
