"""Requirements as authorities and IT departments write them, checked against a design with fixed figures.

The design has 4 compute servers with 32 cores and 512 GiB each (6 machines in total). Guests have 128 cores and 1,984
GiB, or 96 cores and 1,488 GiB after a failure. It has 32.7 TiB usable on NVMe and 4 × 25 and 3 × 1 Gbit/s Ethernet per
server, and draws 2,100 W (3,400 W at most) in 14 rack units. Guests restart after 3 minutes without data loss. Daily
backups are kept for 14 days; restoring takes 42 minutes for the largest guest and 48 hours for all. Subscriptions run
for 3 years.
"""

from __future__ import annotations

from dataclasses import replace
from unicodedata import normalize

import pytest

from tests.support.documents import sample
from wizard.documents.proofs.collect import collect_proofs
from wizard.model.inputs.tender import Answer, Requirement
from wizard.model.results.bill import PortSet
from wizard.model.results.design import Design, Traffic
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.tender.answering.answers import propose_answer

TRAFFIC = Traffic(400 * GIB, "guests", 25, 8, Text("its copies are made again"))
PROOFS = collect_proofs(sample.offer(chosen=replace(sample.design(), traffic=TRAFFIC)))

FULFILLED_REQUIREMENTS = (
    ("Es sind mindestens 3 baugleiche Server anzubieten.", "4"),
    ("At least three identical servers shall be offered.", "4"),
    ("Insgesamt höchstens 6 Server.", "6"),
    ("Jeder Server verfügt über mindestens 32 physische Prozessorkerne.", "32"),
    ("Jeder Server verfügt über mindestens 32 Kerne und 512 GB Arbeitsspeicher.", "32, 512 GiB"),
    ("Das Gesamtsystem bietet mindestens 128 Prozessorkerne.", "128"),
    ("Mindestens 4 baugleiche Server mit je 32 Kernen und 512 GB RAM", "4, 32, 512 GiB"),
    ("Each node shall have at least 512 GB of memory.", "512 GiB"),
    ("Arbeitsspeicher je Server: mind. 0,5 TB", "512 GiB"),
    ("Nach dem Ausfall eines Servers stehen für virtuelle Maschinen noch mindestens 96 Kerne zur Verfügung.", "96"),
    ("After the failure of one node at least 1.4 TB of memory must be available for virtual machines.", "1.45 TiB"),
    ("Der nutzbare Speicherplatz beträgt mindestens 35 TB.", "32.7 TiB (35.9 TB)"),
    ("Usable capacity of at least 30 TiB on NVMe", "32.7 TiB (35.9 TB)"),
    ("Es sind ausschließlich SSDs einzusetzen.", "SSD, NVMe"),
    ("Jeder Server hat mindestens 2 Netzwerkanschlüsse mit je 25 Gbit/s.", "4 × 25 Gbit/s SFP28"),
    ("Each server has at least 4 x 25 GbE network ports", "4 × 25 Gbit/s SFP28"),
    ("4 × 25 GbE je Server", "4 × 25 Gbit/s SFP28"),
    ("Die Leistungsaufnahme des Gesamtsystems beträgt höchstens 3,4 kW.", "3,400 W"),
    ("The average power consumption must not exceed 2.2 kW.", "2,100 W"),
    ("Typische Leistungsaufnahme des Gesamtsystems in Watt", "2,100 W"),
    ("Abwärme höchstens 7.200 BTU/h", "7,170 BTU/h"),
    ("Platzbedarf im Rack: maximal 14 HE", "14 U"),
    ("Virtuelle Maschinen können im laufenden Betrieb auf einen anderen Server verschoben werden.", "8 min"),
    ("Live migration of virtual machines between hosts must be supported.", "8 min"),
    ("Der Ausfall eines beliebigen Servers muss ohne Datenverlust überstanden werden (N+1).", "1, 0 min"),
    ("Bei Ausfall eines Servers starten virtuelle Maschinen automatisch auf einem anderen Server neu.", None),
    ("Ausfall eines Servers: RTO höchstens 5 Minuten, RPO höchstens 1 Minute", "3 min, 0 min"),
    ("Each server shall have 1 processor with at least 32 cores.", "1, 32"),
    ("Der Arbeitsspeicher aller Server beträgt insgesamt mindestens 2 TB.", "2 TiB"),
    ("Die maximale Leistungsaufnahme darf 3.500 W nicht überschreiten.", "3,400 W"),
    ("Der Ausfall eines Servers darf nicht zu Datenverlust führen.", "1, 0 min"),
    ("No data loss after the failure of one node", "0 min"),
    ("Das Quorum bleibt auch beim Ausfall von zwei Servern erhalten.", None),
    (
        "Alle virtuellen Maschinen werden mindestens täglich gesichert; die Sicherungen werden 14 Tage aufbewahrt.",
        "daily, 14",
    ),
    ("Daily backups are kept for at least two weeks.", "14"),
    ("Monatssicherungen werden mindestens ein Jahr aufbewahrt.", None),
    ("Wiederherstellung einer virtuellen Maschine innerhalb von 45 Minuten", "42 min"),
    ("Rücksicherung aller virtuellen Maschinen binnen 48 Stunden", "48 h"),
    ("Proxmox-Subskriptionen für 3 Jahre", "3"),
    ("Anzahl der Prozessorkerne insgesamt", "128"),
)

OPEN_REQUIREMENTS = (
    # The design does not meet the required value.
    "Nach dem Ausfall eines Servers stehen mindestens 100 Prozessorkerne zur Verfügung.",
    "Nach dem Ausfall von zwei Servern stehen mindestens 50 Prozessorkerne zur Verfügung.",
    "At most 4 servers",
    "Es sind 6 Server anzubieten.",
    "Höchstens 5 Server einschließlich Sicherung",
    "Jeder Server hat mindestens 64 Kerne.",
    "Server mit mindestens 64 Kernen",
    "5 Server mit insgesamt 128 Kernen",
    "Alle Server haben mindestens 1 TB Arbeitsspeicher.",
    "Jeder Server hat zwei Prozessoren mit insgesamt 64 Kernen.",
    "Der nutzbare Speicherplatz beträgt mindestens 33 TiB.",
    "Mindestens 2 Anschlüsse je Server mit 100 Gbit/s",
    "Mindestens 5 Netzwerkanschlüsse je Server mit je 25 Gbit/s",
    "Leistungsaufnahme höchstens 3 kW",
    "Die Sicherungen werden 30 Tage aufbewahrt.",
    "Alle Sicherungen werden ein Jahr aufbewahrt.",
    "Rücksicherung binnen 45 Minuten",
    "Wiederherstellung des Systems in 72 Stunden",
    "Die Sicherungen müssen unveränderbar sein.",
    "Proxmox-Subskriptionen für mindestens 5 Jahre",
    # The requirement has another subject, or asks for more than the design specifies.
    "Techniker vor Ort innerhalb von 4 Stunden",
    "Backup server with at least 32 cores",
    "Zusätzlich mindestens 4 Server",
    "Die virtuellen Maschinen werden migriert.",
    "Migration aller virtuellen Maschinen ohne Unterbrechung",
    "Nach Ausfall eines Servers muss dieser innerhalb von 4 Stunden wieder verfügbar sein.",
    "Das vorhandene SAN darf nicht weiter verwendet werden.",
    "Virtuelle Maschinen mit mindestens 32 Kernen",
    "Der Ausfall von einem Server und einem Switch muss überstanden werden.",
    "Mindestens 512 GB Speicher",
    "Kein Datenverlust",
    "Die virtuellen Maschinen müssen innerhalb von 10 Minuten wieder verfügbar sein.",
    "USB-Anschlüsse: mindestens 2 je Server",
    "Bei Ausfall eines Servers ist ein Techniker innerhalb von 4 Stunden vor Ort.",
    "Nach dem Ausfall eines Servers laufen alle virtuellen Maschinen ohne Unterbrechung weiter.",
    "Ein defekter Server wird innerhalb eines Arbeitstages kostenlos ersetzt.",
    "Wiederherstellung einzelner Postfächer (Exchange) in 30 Minuten",
    "Restore of a virtual machine with 4 TB within 45 minutes",
    "Mindestens 2 Fibre-Channel-Anschlüsse je Server mit je 25 Gbit/s",
    "Mindestens 3 Server mit redundanten Netzteilen",
    "Jeder Server hat mindestens 512 GB Arbeitsspeicher mit Fehlerkorrektur (ECC).",
    "Sicherungen sind verschlüsselt und unveränderbar abzulegen.",
    "Es werden keine SSDs eingesetzt.",
    "Die Server haben nicht mindestens 32 Kerne.",
    "Mindestens 3 Server oder eine Cloud-Lösung",
    "Unterstützung von bis zu 4 TB Arbeitsspeicher je Server",
    "The servers support 32 cores per virtual machine.",
    "Datentransfer zum Speicher mit mindestens 10 GB/s",
    "Mindestens 1.500 Server",
    "Der Bieter beschäftigt mindestens 3 Techniker.",
    "Ein Pferd",
    "Laufwerke",
    "Quorum",
    "RAM",
    "",
    "=1+1 " * 2000,
)


def propose_for_text(text: str, *beside: str) -> Answer:
    """Return the proposed answer to a requirement."""
    return propose_answer(Requirement(1, "1", text, "exclusion", beside=beside), PROOFS)


@pytest.mark.parametrize(("text", "value"), FULFILLED_REQUIREMENTS)
def test_requirement_proved_by_the_design_is_fulfilled(text: str, value: str | None) -> None:
    answer = propose_for_text(text)
    assert answer.status == "fulfilled", answer.hint
    assert value is None or str(answer.value) == value


@pytest.mark.parametrize("area", ["Backup-Server", "Switches", "Firewall", "Arbeitsplätze"])
def test_requirement_under_a_heading_for_other_equipment_stays_open(area: str) -> None:
    assert propose_for_text("Mindestens 32 Kerne", "Server").status == "fulfilled"
    assert propose_for_text("Mindestens 32 Kerne", area).status is None


@pytest.mark.parametrize(
    ("text", "status"),
    [
        ("Jeder Server hat mindestens 2 Fibre-Channel-Anschlüsse mit je 32 Gbit/s.", "fulfilled"),
        ("Jeder Server hat mindestens 2 Fibre-Channel-Anschlüsse mit mindestens 64 Gbit/s.", None),
        ("Jeder Server hat mindestens 2 Netzwerkanschlüsse mit je 32 Gbit/s.", None),
    ],
)
def test_storage_ports_do_not_count_as_network_ports(text: str, status: str | None) -> None:
    design = sample.design()
    nodes = tuple(replace(node_set, ports=(*node_set.ports, PortSet("san", 2, 32, "FC"))) for node_set in design.nodes)
    proofs = collect_proofs(sample.offer(chosen=replace(design, nodes=nodes)))
    assert propose_answer(Requirement(1, "1", text, "exclusion"), proofs).status == status


def test_an_open_answer_names_the_nearest_figure() -> None:
    answer = propose_for_text("Nach dem Ausfall eines Servers stehen mindestens 100 Prozessorkerne zur Verfügung.")
    assert str(answer.hint) == "Cores for VMs after a server failure: 96"
    assert str(propose_for_text("Wiederherstellung des Systems in 72 Stunden").hint) == "Restore of all VMs: 48 h"
    assert str(propose_for_text("Server mit 32 Kernen und goldenen Griffen").hint).startswith(
        "Physical cores per server: 32"
    )


def test_decomposed_unicode_is_recognised() -> None:
    assert propose_for_text(normalize("NFD", "Leistungsaufnahme höchstens 99 kW")).status == "fulfilled"


@pytest.mark.parametrize("text", OPEN_REQUIREMENTS)
def test_unproved_requirement_stays_open(text: str) -> None:
    answer = propose_for_text(text)
    assert (answer.status, answer.value, answer.comment) == (None, None, None)


@pytest.mark.parametrize("design", [sample.stretch_design(), sample.fleet(), replace(sample.design(), nodes=())])
def test_proofs_are_unique_for_every_kind_of_design(design: Design) -> None:
    proofs = collect_proofs(sample.offer(chosen=design))
    assert len({(proof.subject, proof.label, proof.value) for proof in proofs}) == len(proofs)
