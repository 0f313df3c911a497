"""Fill in the questionnaire as a customer would."""

import openpyxl

from tests.support.days import DAY
from wizard.cli.inventory import import_form
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language
from wizard.self_assessment.questionnaire.blank import write_questionnaire

AMBIGUOUS_LIST = [["Name", "vCPU", "RAM (GB)", "Disk (GB)"], ["db", 2, 8, 100], ["db", 2, 8, 900], ["web", 2, 4, 40]]
"""It cannot be imported before someone says whether “db” is two VMs, or one with two disks."""


def with_sheets(**sheets):
    """Return an edit that adds sheets with these rows."""

    def edit(book):
        for name, rows in sheets.items():
            sheet = book.create_sheet(name)
            for row in rows:
                sheet.append(row)

    return edit


def fill_questionnaire(path, answers, vms=(), code="en", edit=None):
    """Write a returned form. ``answers`` has each field by ID, and ``edit`` may change the workbook further."""
    write_questionnaire(path, language(code), None, "EUR")
    book = openpyxl.load_workbook(path)
    questions, vm_list, choices = book.worksheets
    labels = {(question.value, key.value): label.value for question, key, label in choices.iter_rows(min_row=2)}
    for cell in questions["G"]:
        if cell.value in answers:
            answer = answers[cell.value]
            field = questions.cell(
                cell.row, 3 if cell.value == "remarks" else 5, labels.get((cell.value, answer), answer)
            )
            if isinstance(answer, str):
                field.data_type = "s"
    for number, row in enumerate(vms, 5):
        for column, value in enumerate(row, 1):
            vm_list.cell(number, column, value)
    if edit is not None:
        edit(book)
    book.save(path)
    return path


def returned_project(path):
    return import_form(path, DAY, ENGLISH)
