"""A project, its prices and a buyer’s workbook."""

from datetime import date
from functools import cache
from pathlib import Path

import xlsxwriter

from tests.support.days import DAY
from tests.support.prices.purchases import with_orderable_parts
from wizard.flow.sizing import bundled_sizer
from wizard.persistence.projects import read_project
from wizard.sending.preparing import build_full_offer

SIZER = bundled_sizer()
PROJECT = read_project(Path("tests/data/deals/vmware-replacement.json"))
ROWS = (
    ("1.1", "A", "Mindestens 3 Server für die Virtualisierung"),
    ("1.2", "A", "Der Ausfall eines Servers muss ohne Datenverlust überstanden werden (N+1)."),
    ("1.3", "B", "Mindestens 512 GB Arbeitsspeicher pro Server"),
    ("1.4", "B", "Nutzbare Kapazität mindestens 999.999 TB"),
    ("1.5", "A", "Der Bieter ist nach ISO 27001 zertifiziert <&> 🚀"),
    ("1.6", "B", "Leistungsaufnahme höchstens 100 kW"),
    ("1.7", "I", "Bitte beachten Sie die Anlagen"),
)


@cache
def full_offer():
    return build_full_offer(PROJECT, SIZER.size(PROJECT, DAY, depth="offered"), SIZER.size, on=DAY)


def write_buyer_workbook(path):
    """Write a typical buyer's list: title rows, protection, yellow cells, drop-downs, formula, name and chart."""
    with xlsxwriter.Workbook(path) as book:
        book.add_worksheet("Deckblatt").write(0, 0, "Vergabe 4711")
        sheet = book.add_worksheet("Anforderungen & mehr")
        unlocked = book.add_format({"locked": False, "bg_color": "#FFFF99", "border": 1})
        wrap = book.add_format({"text_wrap": True})
        sheet.write(0, 0, "Leistungsverzeichnis, nicht verändern!")
        headers = ["Nr.", "A/B", "Anforderung", "Gewicht", "Erfüllt?", "Erläuterung", "Nachweis", "Zähler"]
        sheet.write_row(3, 0, headers)
        for row, (number, category, text) in enumerate(ROWS, start=4):
            sheet.write_row(row, 0, [number, category, text], wrap)
            sheet.write(row, 3, 5)
            for column in (4, 5, 6):
                sheet.write_blank(row, column, None, unlocked)
            sheet.write_formula(row, 7, f'=IF(E{row + 1}="ja",D{row + 1},0)', None, 0)
        sheet.write_blank(8, 5, None, book.add_format({"locked": True}))  # the cell for 1.5 is locked by mistake
        sheet.data_validation(4, 4, 10, 4, {"validate": "list", "source": ["ja", "nein", "teilweise"]})
        sheet.conditional_format(4, 4, 10, 4, {"type": "cell", "criteria": "==", "value": '"nein"', "format": unlocked})
        sheet.protect("secret")
        book.define_name("Punkte", "='Anforderungen & mehr'!$H$5:$H$11")
        chart = book.add_chart({"type": "column"})
        chart.add_series({"values": "='Anforderungen & mehr'!$D$5:$D$11"})
        book.get_worksheet_by_name("Deckblatt").insert_chart("B3", chart)
    return path


@cache
def sizer_with_firm_prices():
    """Return a sizer with firm prices; the bundled prices are indicative and cannot be binding."""
    from wizard.flow.sizing import Sizer
    from wizard.persistence.catalogues import bundled_catalogue
    from wizard.persistence.rulebook import bundled_rulebook
    from wizard.prices.price_lists.price_list_import import with_prices

    catalogue = bundled_catalogue()
    firm = {
        id: part.price.model_copy(update={"confidence": "A", "valid_until": date(2027, 12, 31)})
        for id, part in catalogue.parts.items()
    }
    return Sizer(with_prices(with_orderable_parts(catalogue), firm, "Preisliste"), bundled_rulebook())
