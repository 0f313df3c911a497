"""One VM list, saved in different ways."""

from __future__ import annotations

from pathlib import Path

LIST_VARIANTS = {
    "subtotals of a spreadsheet": (
        "Name;CPU;RAM (GB);Disk (GB)\na1;2;8;100\nb1;4;16;200\nBerlin Ergebnis;6;24;300\nGesamtergebnis;6;24;300\n"
    ),
    "a sum with a reserve": (
        "Name;CPU;RAM (GB);Disk (GB)\na1;2;8;100\nb1;4;16;200\nSumme;6;24;300\nSumme inkl. 50 % Reserve;9;36;450\n"
    ),
    "none of a kind": ("Name;Anzahl;CPU;RAM (GB);Disk (GB)\na1;1;2;8;100\nb1;1;4;16;200\nc1;0;8;64;900\n"),
    "counts with words": "Name;Anzahl;CPU;RAM (GB);Disk (GB)\na1;2x;2;8;100\nb1;1 Stk.;2;8;100\n",
    "a row for each disk": "Name;CPU;RAM (GB);Disk (GB)\na1;2;8;100\nb1;4;16;80\n;;;120\n",
    "words around sizes": ("Name;CPU;RAM (GB);Disk (GB)\na1;2 Kerne;8;ca. 100\nb1;2x2;16 GB RAM;200 GB SSD\n"),
    "remarks at sizes": "Name;CPU;RAM (GB);Disk (GB)\na1;2;8 (dynamisch);100*\nb1;4;16;~200\n",
    "disks in lines of a cell": 'Name;CPU;RAM (GB);Disk (GB)\na1;2;8;100\nb1;4;16;"100\n100"\n',
    "a second table in another order": (
        "Name;CPU;RAM (GB);Disk (GB)\na1;2;8;100\n\nName;RAM (GB);CPU;Disk (GB)\nb1;16;4;200\n"
    ),
    "a second table in another unit": (
        "Name;CPU;RAM (GB);Disk (GB)\na1;2;8;100\n\nServer;CPU;RAM (MB);Disk (GB)\nb1;4;16384;200\n"
    ),
    "a column for each VM": "Name;a1;b1\nCPU;2;4\nRAM (GB);8;16\nDisk (GB);100;200\n",
    "flash and hard disks": "Name;CPU;RAM (GB);SSD (GB);HDD (GB)\na1;2;8;100;0\nb1;4;16;50;150\n",
    "system and data": "Name;CPU;RAM (GB);OS Disk (GB);Data Disk (GB)\na1;2;8;100;0\nb1;4;16;50;150\n",
    "drive letters": "Name;CPU;RAM (GB);C: (GB);D: (GB)\na1;2;8;100;\nb1;4;16;50;150\n",
    "a second disk": "Name;CPU;RAM (GB);Disk (GB);Disk 2 (GB)\na1;2;8;100;\nb1;4;16;50;150\n",
    "bars": "Name|CPU|RAM (GB)|Disk (GB)\na1|2|8|100\nb1|4|16|200\n",
    "all in one column": '"Name,CPU,RAM (GB),Disk (GB)"\n"a1,2,8,100"\n"b1,4,16,200"\n',
    "commas in the title": (
        "Serverliste, Stand 1.12., Frau Muster\nName;CPU;RAM (GB);Disk (GB)\na1;2;8;100\nb1;4;16;200\n"
    ),
    "drawn by a terminal": (
        "┌──┬──┐\n"
        "│ name │ cpus │ memory │ disk │\n"
        "╞══╪══╡\n"
        "│ a1 │ 2 │ 8.00 GiB │ 100.00 GiB │\n"
        "├──┼──┤\n"
        "│ b1 │ 4 │ 16.00 GiB │ 200.00 GiB │\n"
        "└──┴──┘\n"
    ),
    "from a chat": "```csv\nName;CPU;RAM (GB);Disk (GB)\na1;2;8;100\nb1;4;16;200\n```\n",
}
"""Each has 6 vCPUs, 24 GiB of memory and 300 GiB of disks."""


def write_list(folder: Path, text: str) -> Path:
    path = folder / "list.txt"
    path.write_text(text, encoding="utf-8")
    return path
