"""Time and peak memory of ``prices`` for a distributor's whole range, of which a tenth are server parts."""

import os
import random

from tests.benchmarks.commands import needs_peak_memory, run_command
from tests.flow.prices.test_recognition import LABELLED

ROWS = int(os.environ.get("RACKWRIGHT_ROWS", "500000"))
_OTHERS = ("Toner {n} schwarz 9.000 Seiten", "Monitor 27 Zoll WQHD Modell {n}", "Notebook 14 {n} 16GB DDR5 512GB SSD")


@needs_peak_memory
def test_a_long_price_list(tmp_path, monkeypatch):
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "config"))
    rng, path = random.Random(1), tmp_path / "list.csv"
    with path.open("w", encoding="utf-8") as file:
        file.write("artnr;herstnr;artname;hersteller;hek;menge\n")
        for n in range(ROWS):
            text = f"{rng.choice(LABELLED)[0]} {n:x}" if n % 10 == 0 else rng.choice(_OTHERS).format(n=n)
            file.write(f"{7_000_000 + n};EX{n}-A;{text};Example;{rng.randint(50, 900)},{n % 100:02};{n % 300}\n")
    seconds, memory = run_command("prices", path, "--accept", "--out", tmp_path / "catalogue.json")
    print(f"\n{ROWS} rows: {seconds:.0f} s, {memory:.0f} MB")
