"""Seeded price forms for the bid of ``schedules.py``, each with what its cells mean."""

from dataclasses import dataclass, field

_SECTIONS = {
    "Hardware": [("Virtualisation host", 3), ("Switch, including cables", 2), ("Backup server", 1), ("UPS", 1)],
    "Software": [("Backup subscription, 5 years", 1)],
    "Services": [("Installation and commissioning", 1), ("Freight", 1)],
}
_TAXES = ("GST", "Levy", "Duty", "Moms")
_PLACES = ("above", "below", "instructions")
_SENTENCES = {
    "currency": ("All prices in CHF.", "Alle Preise sind in Schweizer Franken anzugeben.", "Currency: GBP"),
    "gross": ("All prices must include VAT.", "Die Preise verstehen sich inkl. MwSt.", "Bitte Bruttopreise angeben."),
    "term": ("The contract term is 4 years.", "Vertragslaufzeit: 48 Monate"),
    "warranty": ("All devices need a warranty of six years.", "Garantie: 72 Monate vor Ort"),
    "sign": ("All prices in Rs.", "Preise in Kč"),
    "nothing": ("All prices in EUR, excluding VAT.", "Alle Preise netto in Euro.", "Prices are valid for 2 years."),
}
_MARKS = {
    "currency": {"heading": "Unit price (CHF)", "label": "Grand total, net, in CHF", "format": "[$£-809]#,##0.00"},
    "sign": {"heading": "Unit price (RM)", "label": "Grand total, net (kr)", "format": '#,##0.00 "Kč"'},
    "nothing": {"heading": "Unit price (EUR)", "label": "Grand total, net (€)", "format": '#,##0.00 "€"'},
}
_UNITS = ("each", "Stück", "Set", "Satz", "System", "lump sum", "pauschal", "lot", "kit")
_LETTERS = "EFGH"


@dataclass
class GeneratedForm:
    """The unit prices are in column D of the sheet “Form”."""

    has_formulas: bool
    sheets: dict = field(default_factory=dict)
    hidden_rows: list = field(default_factory=list)
    quantities: dict = field(default_factory=dict)
    """By row."""
    options: list = field(default_factory=list)
    net_cells: dict = field(default_factory=dict)
    """The rows that each net amount or total adds, by its address."""
    other_cells: set = field(default_factory=set)
    """The empty cells of taxes and gross amounts."""
    is_plain: bool = True
    """Whether every net amount has only one reading."""
    formats: dict = field(default_factory=dict)
    statement: str = ""
    """The words or the number format that :func:`add_statement` has added."""


def generated_form(dice):  # noqa: C901 - one step for each feature of a form
    form = GeneratedForm(has_formulas=dice.random() < 0.5)
    tax = dice.choice(_TAXES)
    headings = dice.choice(
        (["Total"], ["Total", f"{tax} amount", f"Total with {tax}"], [f"{tax} amount", "Total", "Delivery amount"])
    )
    form.is_plain = form.has_formulas or headings[0] == "Total"
    net = _LETTERS[headings.index("Total")]
    others = [letter for letter in _LETTERS[: len(headings)] if letter != net]
    rows = [["Price schedule"], ["Item", "Description", "Qty", "Unit price", *headings]]

    def add_row(cells, added=(), formula=None):
        row = [*cells, *[None] * (4 + len(headings) - len(cells))]
        rows.append(row)
        if form.has_formulas:
            row[4 + headings.index("Total")] = formula
        if added:
            form.net_cells[f"{net}{len(rows)}"] = list(added)

    def add_position(number, text, quantity):
        row = len(rows) + 1
        add_row([number, text, quantity], [row], f"=C{row}*D{row}")
        form.quantities[row] = quantity
        form.other_cells.update(f"{letter}{row}" for letter in others)
        return row

    def add_total(label, added):
        add_row([None, label], added, "=" + "+".join(f"{net}{row}" for row in added))

    years = [(f"Hypervisor subscription, year {year}", 3) for year in range(1, 6)]
    subscriptions = dice.choice((years, [("Hypervisor subscription for five years", 3)]))
    has_sections = dice.random() < 0.6
    for number, (title, items) in enumerate(_SECTIONS.items(), 1):
        if has_sections:
            add_row([str(number), title])
        items = [*subscriptions, *items] if title == "Software" else items
        section = [add_position(f"{number}.{place}", *item) for place, item in enumerate(items, 1)]
        if dice.random() < 0.2:
            add_row([f"{number}.9", "Rack server, withdrawn", 3], formula=f"=C{len(rows) + 1}*D{len(rows) + 1}")
            form.hidden_rows.append(len(rows))
        if has_sections:
            add_total(dice.choice((f"Total {title.lower()}", f"Total section {number}")), section)
    add_total("Grand total, net", list(form.quantities))
    if dice.random() < 0.5:
        for label in (f"{tax} 18 %", "Total"):
            add_row([None, label])
            form.other_cells.add(f"{net}{len(rows)}")
    if dice.random() < 0.5:
        add_row([None, "Options"])
        form.options.append(add_position("9.1", "One further host", 1))
    form.sheets["Form"] = rows
    if dice.random() < 0.3:
        form.sheets["Summary"] = [["Ref", "Description", "Total price"], ["A", "Lot 1"], ["B", "Lot 2"]]
    return form


STATEMENTS = [
    *((kind, place) for kind in _SENTENCES for place in _PLACES),
    *((kind, place) for kind, marks in _MARKS.items() for place in marks),
]
"""What a form can state about its prices, and where."""


def add_statement(form, dice, kind, place):
    """Let a form state something about its prices. No row moves."""
    rows = form.sheets["Form"]
    form.statement = dice.choice(_SENTENCES[kind]) if place in _PLACES else _MARKS[kind][place]
    if place == "above":
        rows[0] = [form.statement]
    elif place == "below":
        rows += [[], [*[None] * dice.randrange(2), form.statement]]
    elif place == "instructions":
        form.sheets["Instructions"] = [["Instructions to bidders"], ["1", form.statement]]
    elif place == "heading":
        rows[1][3] = form.statement
    elif place == "label":
        next(row for row in rows if "Grand total, net" in row)[1] = form.statement
    else:
        form.formats = {f"D{row}": form.statement for row in form.quantities}


def add_units(form, dice, hosts):
    """Give each position a unit, in a last column, and ask for a number of hosts."""
    rows = form.sheets["Form"]
    rows[1].append("Unit")
    for number in form.quantities:
        row = rows[number - 1]
        row.append(dice.choice(_UNITS))
        if row[1] == "Virtualisation host":
            row[2] = form.quantities[number] = hosts
