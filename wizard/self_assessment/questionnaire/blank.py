"""Write the blank questionnaire."""

from __future__ import annotations

from pathlib import Path

from wizard.documents.workbook.questionnaire import questionnaire_workbook
from wizard.model.inputs.brand import Brand
from wizard.model.values.text import Language
from wizard.persistence.reproducible import write_reproducible
from wizard.self_assessment.questionnaire.form import CUSTOMER_QUESTIONS, form_sections


def write_questionnaire(path: Path, language: Language, brand: Brand | None, currency: str) -> None:
    """Write the workbook. A file that is already there, such as a filled one, is kept under another name.

    Raises
    ------
    BrandError
        If the branding cannot be used.
    SaveFault
        If the file cannot be written.
    """
    content = questionnaire_workbook(CUSTOMER_QUESTIONS, form_sections(currency), language, brand, currency)
    write_reproducible({path: content}, None, replace_unedited=True)
