"""Sensitive inventory data appears neither in the import result nor in the project created from it."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tests.support.inventory import books
from tests.support.inventory.imported_projects import draft_project
from wizard.cli import main
from wizard.inventory.importing import read_inventory
from wizard.persistence.projects import write_project

KEY = "AAAAA-BBBBB-CCCCC-DDDDD-EEEEE"
SERIAL = "CZJ1234567"
PASSWORD = "Passw0rd!"
NOTE = "call Erika"
ADDRESS = "192.0.2.17"
NAME = "sql01.muster.example"
MAC = "00:50:56:aa:bb:cc"
SECRETS = (KEY, SERIAL, PASSWORD, NOTE, ADDRESS, "muster.example", MAC)

VINFO = [
    *books.VINFO_HEADER,
    "Annotation",
    "DNS Name",
    "Primary IP Address",
    "VI SDK Server",
    "VI SDK UUID",
    "VM UUID",
    "Host",
]
RVTOOLS: dict[str, Any] = {
    "vInfo": [
        VINFO,
        [*books.guest_row("sql01"), f"root / {PASSWORD}", NAME, ADDRESS, ADDRESS, SERIAL, SERIAL, ADDRESS],
    ],
    "vHost": [
        ["Host", "# CPU", "# Cores", "# Memory", "Assigned License(s)", "Serial number", "DNS Servers", "Domain"],
        [ADDRESS, 2, 32, 262144, KEY, SERIAL, ADDRESS, "muster.example"],
        [f"esx1.{NAME}", 2, 32, 262144, KEY, SERIAL, ADDRESS, "muster.example"],
    ],
    "vSnapshot": [["VM", "Name", "Description", "Size MiB (total)"], ["sql01", NOTE, PASSWORD, 100]],
    "vUSB": [["VM", "Device Node", "Connected", "Annotation"], ["sql01", SERIAL, True, PASSWORD]],
    "vLicense": [["Name", "Key", "Total"], ["vSphere 8", KEY, 64]],
    "vNetwork": [["VM", "Mac Address", "IP Address"], ["sql01", MAC, ADDRESS]],
}
LIVE_OPTICS: dict[str, Any] = {
    "Details": [["Project", NOTE], ["Duration", "7 days"]],
    "ESX Hosts": [["Host Name", "CPU Sockets", "CPU Cores", "Memory (KiB)"], [ADDRESS, 2, 32, 268435456]],
    "ESX Licenses": [["Host", "License Key"], [ADDRESS, KEY]],
    "VMs": [
        [
            "VM Name",
            "MOB ID",
            "Virtual CPU",
            "Provisioned Memory (MiB)",
            "Virtual Disk Size (MiB)",
            "Guest IP1",
            "Host",
        ],
        ["sql01", "vm-1", 4, 8192, 102400, ADDRESS, ADDRESS],
    ],
}
VM_LIST: dict[str, Any] = {
    "Server": [
        ["Name", "vCPU", "RAM (GB)", "Disk (GB)", "IP", "Notiz", "Host"],
        ["sql01", 4, 8, 100, ADDRESS, f"{NOTE} {PASSWORD}", ADDRESS],
    ]
}


@pytest.mark.slow
@pytest.mark.parametrize("sheets", [RVTOOLS, LIVE_OPTICS, VM_LIST], ids=["rvtools", "live-optics", "list"])
def test_nothing_secret_is_kept(tmp_path: Path, capsys: pytest.CaptureFixture[str], sheets: dict[str, Any]) -> None:
    path = books.write_workbook(tmp_path / "export.xlsx", sheets)
    inventory = read_inventory([path])
    (guest,) = inventory.guests
    assert guest.name == "sql01"
    write_project(draft_project(inventory), tmp_path / "project.json")
    assert main(["import", str(path), "--json"]) == 0
    outputs = {
        "guests": "".join(guest.model_dump_json() for guest in inventory.guests),
        "inventory": inventory.model_dump_json(),
        "project": (tmp_path / "project.json").read_text(encoding="utf-8"),
        "printed": capsys.readouterr().out,
    }
    assert [
        (output_name, secret) for output_name, text in outputs.items() for secret in SECRETS if secret in text
    ] == []
