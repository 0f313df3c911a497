"""Price schedules of fictitious buyers, and a bid to fill them with. The forms are model-written."""

import io

import openpyxl
from openpyxl.styles import Protection

from tests.support.days import DAY
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.tender.bid.answered_list import fill_requirement_list
from wizard.tender.reading.read import file_sheets
from wizard.tender.schedule.pricing import price_schedule
from wizard.tender.schedule.reader import read_schedule
from wizard.tender.schedule.writer import schedule_numbers

SIZER = bundled_sizer()
PROJECT = Project.model_validate(
    {
        "format": "rackwright-project/1",
        "workload": {"groups": []},
        "preferences": {
            "standard": "standard",
            "topology": "hci-ceph",
            "nodes_per_site": 3,
            "memory_per_node": "384 GiB",
            "drive_kind": "nvme",
            "new_switches": True,
            "ups": True,
        },
        "backup": {"wanted": True, "min_capacity": "40 TB"},
        "budget": {"subscription_years": 5},
        "offer": {
            "positions": [
                {
                    "id": "setup",
                    "text": "Installation and commissioning",
                    "unit": "day",
                    "quantity": 4,
                    "unit_net": 1200,
                },
                {"id": "freight", "text": "Freight", "group": "other", "unit": "lump", "quantity": 1, "unit_net": 280},
            ]
        },
    }
)
HEADER = ["Pos.", "Leistung", "Menge", "Einheit", "Einzelpreis netto", "Gesamtpreis netto"]
TOWN_POSITIONS = [
    ["1.1", "Virtualisierungsserver, einschließlich Garantie", 3, "Stück"],
    ["1.2", "Switch, einschließlich Kabeln", 2, "Stück"],
    ["1.3", "Backup-Server", 1, "Stück"],
    ["1.4", "USV", 1, "Stück"],
    ["2.1", "Subskription Virtualisierung", 60, "Monat"],
    ["2.2", "Subskription Datensicherung", 60, "Monat"],
    ["3.1", "Installation und Inbetriebnahme", 1, "pauschal"],
    ["3.2", "Schulung", 2, "Tag"],
]


def write_form(path, sheets, *, unlocked="", hidden_rows=(), formats=None):
    """Write rows by sheet name. ``{r}`` in a formula is its row. ``unlocked`` columns protect the others.

    ``formats`` has the number formats of the first sheet, by cell.
    """
    book = openpyxl.Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for number, row in enumerate(rows, 1):
            for column, value in enumerate(row, 1):
                sheet.cell(number, column, value.replace("{r}", str(number)) if isinstance(value, str) else value)
            for letter in unlocked:
                sheet[f"{letter}{number}"].protection = Protection(locked=False)
        sheet.protection.sheet = bool(unlocked)
    for number in hidden_rows:
        book.worksheets[0].row_dimensions[number].hidden = True
    for address, code in (formats or {}).items():
        book.worksheets[0][address].number_format = code
    book.save(path)
    return path


def town_rows(positions=TOWN_POSITIONS, formula="=ROUND(C{r}*E{r},2)"):
    """Return a form with a net total, tax and two options. Its positions start in row 4."""
    total = 4 + len(positions)
    return [
        ["Preisblatt der Stadt Beispielstadt"],
        ["Bieter:"],
        HEADER,
        *([*position, None, formula] for position in positions),
        [None, "Angebotssumme netto", None, None, None, f"=SUM(F4:F{total - 1})"],
        [None, "zzgl. 19 % USt.", None, None, None, f"=ROUND(F{total}*19%,2)"],
        [None, "Angebotssumme brutto", None, None, None, f"=F{total}+F{total + 1}"],
        ["4", "Bedarfspositionen (nicht in der Angebotssumme)"],
        ["4.1", "Weiterer Server wie Pos. 1.1", 1, "Stück", None, formula],
        ["4.2", "Technikerstunde", 20, "Stunde", None, formula],
    ]


def write_town_form(path, positions=TOWN_POSITIONS):
    return write_form(path, {"Preisblatt": town_rows(positions)}, unlocked="E")


def write_example_form(folder, language):
    """Write the form that the manual shows, for the six nodes of its tender."""
    if language == "de":
        positions = [
            ["1.1", "Virtualisierungsserver", 6, "Stück"],
            *TOWN_POSITIONS[1:3],
            *TOWN_POSITIONS[4:6],
            TOWN_POSITIONS[7],
        ]
        positions = [[*row[:2], 36, row[3]] if row[3] == "Monat" else row for row in positions]
        return write_town_form(folder / "Preisblatt.xlsx", positions)
    positions = [
        ["1.1", "Virtualisation host", 6, "each"],
        ["1.2", "Switch, including cables", 2, "each"],
        ["1.3", "Backup server", 1, "each"],
        ["2.1", "Hypervisor subscription", 36, "months"],
        ["2.2", "Backup subscription", 36, "months"],
        ["3.1", "Training", 2, "days"],
    ]
    rows = [["Item", "Description", "Qty", "Unit", "Unit price", "Total"], *positions, [None, "Total, net"]]
    return write_form(folder / "prices.xlsx", {"Prices": rows})


def read_form(path, columns=None):
    return read_schedule(path, file_sheets(path), columns or {})


def offer_of(project):
    bid = change_terms(project, mode="tender")
    return make_offer(bid, SIZER.size(bid, DAY, depth="offered"), on=DAY)


def priced(form, project=PROJECT):
    return price_schedule(form, offer_of(project), project.tender_schedule)


def row_named(schedule, name):
    return next(row for row in schedule.rows if row.position.name == name)


def block_named(schedule, key):
    return next(block for block in schedule.blocks if block.key == key)


def filled_content(schedule):
    return fill_requirement_list(schedule.form.path, None, (), ENGLISH, schedule_numbers(schedule)).content


def stored_values(content):
    """Return a workbook as a preview shows it: with the stored results of its formulas."""
    return openpyxl.load_workbook(io.BytesIO(content), data_only=True)
