"""Tables with easily confused columns, as written by accountants, schools and distributors."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.inventory.books import Rows, write_workbook
from tests.support.prices.price_lists import read_price_list
from tests.support.requirement_lists import read_requirements
from wizard.inventory.machine_lists import read_machine_list
from wizard.inventory.read_inventory import import_files
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB


def write_list(folder: Path, text: str, encoding: str = "utf-8") -> Path:
    path = folder / "list.txt"
    path.write_bytes(text.encode(encoding))
    return path


@pytest.mark.parametrize(
    ("text", "guests", "vcpus", "memory", "disk"),
    [
        # “Nombre” means “count” in French and “name” in Spanish.
        ("Nom;Nombre;Processeurs;Mémoire vive (Go);Disque (Go)\nweb;2;2;4;40\nbase;1;4;16;200\n", 3, 8, 24, 280),
        ("Nombre,CPU,Memoria RAM,Disco aprovisionado\nDC01,2,8 GB,100 GB\nSQL01,8,64 GB,1.5 TB\n", 2, 10, 72, 1636),
        # “Speicher” means memory or disk, whichever the other column does not cover.
        ("Rechner;Kerne;Speicher (GB);Festplatte (GB)\na;2;8;1.200\nb;4;32;2.400\n", 2, 6, 40, 3600),
        ("VM-Name;vCPU;RAM;Speicher\na;2;8 GB;100 GB\nb;4;16 GB;500 GB\n", 2, 6, 24, 600),
        # Distracting columns: used or free space, disk count, CPU model and an is-a-VM flag.
        ("Name;CPU %;Kerne;RAM belegt (GB);RAM (GB);Platte frei (GB);Platte (GB)\na;12;2;3;8;20;80\n", 1, 2, 8, 80),
        ("Name;CPU;RAM GB;Disk;Disk GB\na;2;8;1;100\nb;4;16;3;900\n", 2, 6, 24, 1000),
        ("Hostname;CPU;Kerne;RAM;HDD\na;Xeon Gold;2;8 GB;100 GB\nb;EPYC;4;16 GB;200 GB\n", 2, 6, 24, 300),
        ("Server;VM;CPU;RAM GB;Disk GB\ndc;ja;2;8;100\nsql;nein;8;64;500\nweb;ja;2;8;100\n", 3, 12, 80, 700),
        # Several disks of one machine.
        ("Server;CPUs;RAM (MB);Platte C (GB);Platte D (GB)\nfile;2;8192;60;940\napp;4;16384;100;\n", 2, 6, 24, 1100),
        ("Server;Kerne;RAM (GB);Laufwerke\na;2;8;C: 60 GB, D: 500 GB\nb;4;16;C: 100 GB\n", 2, 6, 24, 660),
        ("VM;Sockets;Cores per Socket;Memory (MB);Provisioned (MB)\na;2;4;8192;102400\n", 1, 8, 8, 100),
        ("VM;CPUs;Cores per CPU;Total cores;RAM GB;Disk GB\na;2;4;8;8;100\nb;1;2;2;4;40\n", 2, 10, 12, 140),
        ("name,cpus,memory_bytes,disk_bytes\na,2,8589934592,107374182400\n", 1, 2, 8, 100),
        # Department subtotals, and a Markdown table in an e-mail.
        ("Server;CPU;RAM GB;Disk GB\na;2;8;100\nb;2;8;900\nSumme IT;4;16;1000\nSumme;4;16;1000\n", 2, 4, 16, 1000),
        ("Hallo,\n\n| Name | vCPU | RAM |Disk|\n|---|---|---|---|\n| a | 2 | 4 GB | 40 GB |\n", 1, 2, 4, 40),
    ],
)
def test_vm_list_columns_are_disambiguated(
    tmp_path: Path, text: str, guests: int, vcpus: int, memory: int, disk: int
) -> None:
    totals = import_files([write_list(tmp_path, text)]).totals
    assert (totals.guests, totals.vcpus) == (guests, vcpus)
    assert (totals.memory_bytes, totals.provisioned_bytes) == (memory * GIB, disk * GIB)


@pytest.mark.parametrize(
    ("text", "part", "listed", "purchase"),
    [
        ("ReferenceNo;Price_B2B_Discounted;Price_B2C_exclVAT\ncpu;198,00;253,85\n", "cpu", "253.85", "198.00"),
        ("Artikelnummer;Artikelnummer 2;Preis (exkl. MWSt)\ncpu;9911;1'198.00\n", "cpu", None, "1198.00"),
        ("Hersteller-Nr.;Preis brutto;Preis netto\ncpu;235,62;198,00\n", "cpu", None, "198.00"),
        ("Bestellnummer;Listenpreis;EK netto;PE;ME\ncpu;25.385,00;19.800,00;100;Stk\n", "cpu", "253.85", "198.00"),
        (
            "Mfr Part No.,MSRP (USD),Dealer Cost (USD),Stock ETA\ncpu,253.85,198.00,1/20/2027\n",
            "cpu",
            "253.85",
            "198.00",
        ),
        (
            "Pos.;Artikelnummer;Menge;Einzelpreis;Gesamtpreis\n1;cpu;3;198,00;594,00\n;;;Summe;594,00\n",
            "cpu",
            None,
            "198.00",
        ),
        # A difference of 19 % in every row is VAT; one of 25 % is a discount of 20 %.
        ("Artikelnr.;UVP;HEK\ncpu;235,62;198,00\nb;119,00;100,00\nc;11,90;10,00\n", "cpu", None, "198.00"),
        ("Artikelnr.;UVP;HEK\ncpu;247,50;198,00\nb;125,00;100,00\nc;12,50;10,00\n", "cpu", "247.50", "198.00"),
    ],
)
def test_price_list_columns_are_disambiguated(
    tmp_path: Path, text: str, part: str, listed: str | None, purchase: str
) -> None:
    rows = read_price_list(write_list(tmp_path, text)).rows
    assert (rows[0].part, rows[0].purchase_net) == (part, Decimal(purchase))
    assert rows[0].list_net == (None if listed is None else Decimal(listed))
    assert all(row.part for row in rows)


@pytest.mark.parametrize(
    ("text", "classes"),
    [
        (
            "Nr;Eignungskriterium;EK/ZK;Angaben des Bieters\n1;Drei Referenzen.;EK;\n2;Konzept;ZK;\n",
            "exclusion evaluated",
        ),
        (
            "ID,Requirement,MoSCoW,Compliant (Y/N)\n1,A,Must have,\n2,B,Could have,\n3,C,Won't have,\n",
            "exclusion evaluated information",
        ),
        ("Nr.;Exigence;Obligatoire;Conformité\n1;Trois;oui;\n2;Deux;non;\n", "exclusion evaluated"),
        ("Ref;Criterion;Mandatory;Supplier response\n1;Three;Yes;\n2;Two;No;\n", "exclusion evaluated"),
        # A priority does not determine the class.
        ("Nr.;Beschreibung;Priorität;Erfüllungsgrad\n1;Drei;hoch;\n2;Zwei;niedrig;\n", "unknown unknown"),
        (
            "Anforderungen;;;Bieter;\nNr.;Text;Art;Erfüllt;Nicht erfüllt\n1;Drei;A;;\n2;Zwei;B;;\n",
            "exclusion evaluated",
        ),
    ],
)
def test_requirement_class_column_is_recognised(tmp_path: Path, text: str, classes: str) -> None:
    assert [
        requirement.klass for requirement in read_requirements(write_list(tmp_path, text)).requirements
    ] == classes.split()


def test_other_sheets_with_requirements_are_listed(tmp_path: Path) -> None:
    header = ["Nr", "Anforderung", "Art", "Antwort"]
    sheets: dict[str, Rows] = {
        "Deckblatt": [["Vergabe 4711"]],
        "Server": [header, [1, "Drei Server", "A", ""], [2, "Zwei Netzteile", "B", ""]],
        "Netz": [header, [1, "Zwei Switches", "A", ""]],
        "Server (Kopie)": [header, [1, "Drei Server", "A", ""]],
    }
    requirement_list = read_requirements(write_workbook(tmp_path / "list.xlsx", sheets))
    assert [sheet.sheet for sheet in requirement_list.sheets] == ["Server", "Netz", "Server (Kopie)"]


@pytest.mark.parametrize("headings", ["vSockets,vCPUs per socket", "vSockets,Cores per Socket", "Sockets,Width"])
@pytest.mark.parametrize("place", [0, -1], ids=["first question first", "last question first"])
def test_the_offered_answers_multiply_sockets_and_cores(tmp_path: Path, headings: str, place: int) -> None:
    path = write_list(tmp_path, f"Name,{headings},RAM GB,Disk GB\napp,2,4,16,100\ndb,4,2,64,500\nweb,1,2,4,50\n")
    machines = read_machine_list(path.name, lambda answers: import_files([path], ENGLISH, answers))
    while machines.open_questions:
        question = machines.open_questions[place]
        choice = next(choice for choice in question.choices if choice.field in ("sockets", "cores_per_socket"))
        machines = machines.reread(machines.choose_answer(question, choice))
    assert machines.inventory is not None
    assert machines.inventory.totals.vcpus == 18
