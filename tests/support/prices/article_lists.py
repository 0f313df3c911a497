"""A distributor's list of articles that are no parts of a design. Numbers and prices are invented."""

import random
from decimal import Decimal

from tests.support.days import DAY
from wizard.model.parts.price_mapping import PriceMapping
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.price_lists.price_list_import import import_price_list

HEADINGS = "Art.-Nr.;Hersteller;Herst.-Art.-Nr.;Bezeichnung;Zustand;HEK;Bestand"
ARTICLES = (
    "4720001;Fortinet;FG-120G;FortiGate 120G firewall;Neu;2140,00;12",
    "4720002;Fortinet;FG-120G-UTP;FortiGate 120G Unified Threat Protection, 1 year;Neu;1490,00;12",
    "4720003;Fortinet;FG-120G;FortiGate 120G firewall;Demo;1590,00;1",
    "4720004;Veeam;VDP-FND-10;Veeam Data Platform Foundation, 10 instances;Neu;1080,00;12",
    "4720005;Rittal;CN-50;Cage nuts, pack of 50;Neu;19,90;12",
    "4720006;Rittal;VX-42;Rack 42U, price on request;Neu;;0",
)
MARKUP = PriceMapping(markup_percent=Decimal(15))


def filler_rows(count):
    """Yield office supplies, which compress about as badly as a real list."""
    rng = random.Random(1)
    things = ("Toner", "Monitor", "Headset", "Tastatur", "Drucker", "Scanner", "Tasche", "Webcam")
    words = ("schwarz", "silber", "kabellos", "USB-C", "Pro", "Business", "kompakt", "Duplex", "A4", "matt", "EU")
    for index in range(count):
        number = "".join(rng.choices("ABCDEFGHJKLMNPRSTUVWXZ0123456789", k=10))
        text = f"{rng.choice(things)} {rng.randint(100, 9999)} {' '.join(rng.sample(words, 6))}"
        yield f"{5_000_000 + index};Example;{number};{text};Neu;{rng.randint(5, 2500)},{index % 100:02};{index % 99}"


def write_list(folder, rows=ARTICLES, headings=HEADINGS, name="distributor.csv"):
    path = folder / name
    path.write_text("\n".join((headings, *rows)) + "\n", encoding="utf-8")
    return path


def catalogue_with(path, catalogue=None, mapping=MARKUP, on=DAY):
    """Return a catalogue after the import of a list; by default the bundled one."""
    return import_price_list(path, catalogue or bundled_catalogue(), on, mapping=mapping).catalogue
