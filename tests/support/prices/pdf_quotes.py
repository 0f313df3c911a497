"""Invented quotes as PDFs."""

import random

from reportlab.pdfgen.canvas import Canvas

PARTS = ((1, "AMD EPYC 9355P 32C 3.55GHz (280W)\nDDR5-6400"), (8, "64GB DDR5-5600 RDIMM"), (4, "3.84TB NVMe SSD"))
HEADINGS = ("Pos.", "Beschreibung", "Menge", "Preis je\nStück", "GP")
SERVER = ("1", "Rack server 1U", "3 Stk.", "20.000,00 €", "60.000,00 €")
PART_ROWS = tuple(("", text, str(3 * count), "", "") for count, text in PARTS)
_EDGES = (50, 80, 340, 420, 500)


def sum_row(label, amount):
    return ("", "", "", label, amount)


def write_pdf(path, pages, *, figures_at=0.0, beside=(), is_turned=False, **options):
    """Write a table per page. ``figures_at`` is 0 for figures beside a row's first line, and 1 for its last."""
    canvas = Canvas(str(path), pagesize=(800, 800), invariant=True, **options)
    for number, rows in enumerate(pages, start=1):
        if is_turned:
            canvas.translate(800, 0)
            canvas.rotate(90)
        canvas.setFont("Helvetica", 8)
        canvas.drawString(50, 780, "Angebot 4711 vom 04.01.2027, gültig bis 31.01.2027")
        canvas.drawString(80, 20, "Example Ltd, Seite")
        canvas.drawRightString(340, 20, str(number))
        for index, text in enumerate(beside):
            canvas.drawString(540, 726 - 14 * index, text)
        top = 750
        for row in rows:
            height = max(cell.count("\n") for cell in row)
            for column, cell in enumerate(row):
                draw = canvas.drawString if column < 2 else canvas.drawRightString
                offset = figures_at * (height - cell.count("\n"))
                for index, line in enumerate(cell.splitlines()):
                    draw(_EDGES[column], top - 10 * (index + offset), line)
            top -= 14 + 10 * height
        canvas.showPage()
    canvas.save()
    return path


def damaged(content, seed):
    """Return a file with a few changed digits, overwritten or missing bytes, or without its end."""
    rng = random.Random(seed)
    result = bytearray(content)
    start = rng.randrange(8, len(result))
    match seed % 4:
        case 0:
            digits = [index for index, byte in enumerate(result) if chr(byte) in "0123456789"]
            for index in rng.sample(digits, 8):
                result[index] = rng.choice(b"0123456789-")
        case 1:
            result[start : start + 20] = rng.randbytes(20)
        case 2:
            del result[start : start + 200]
        case 3:
            del result[start:]
    return bytes(result)
