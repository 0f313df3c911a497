"""An invented partner's project, price list and supplier's quote."""

import csv

from tests.support.features import project_data
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.offer.items.position_edits import change_terms
from wizard.prices.reading.server_quote import open_quote, read_quote_table

OWN_PARTS = (
    ("X-1", "Barebone X1 1U, single SP5, 12x DDR5, 12x 2.5in NVMe, 2x 1000W redundant", 3000),
    ("X-2", "Barebone X2 2U, single SP5, 12x DDR5, 12x 3.5in SATA/SAS, 2x 2.5in NVMe, 2x 1200W redundant", 3300),
    ("P-16", "EPYC 9124 16C/32T 3.0GHz 200W SP5 tray", 700),
    ("P-32", "EPYC 9354P 32C/64T 3.25GHz 280W SP5 tray", 2000),
    ("P-64", "EPYC 9554P 64C/128T 3.1GHz 360W SP5 tray", 3400),
    ("R-32", "32GB DDR5-5600 ECC RDIMM", 700),
    ("R-64", "64GB DDR5-5600 ECC RDIMM", 1500),
    ("S-1", "PM9A3 960GB U.2 NVMe SSD", 600),
    ("S-4", "PM9A3 3.84TB U.2 NVMe SSD", 2300),
    ("S-13", "7450 MAX 12.8TB U.3 NVMe SSD", 7000),
    ("S-B", "7450 PRO 480GB M.2 NVMe SSD", 200),
    ("H-18", "18TB SAS 3.5in 7.2k Enterprise HDD", 450),
    ("N-25", "BCM57414 2x 25GbE SFP28 PCIe network card", 240),
    ("N-10", "X710-T2L 2x 10GBASE-T RJ45 OCP 3.0 network card", 260),
    ("N-1", "I350-T4 4x 1GbE RJ45 PCIe network card", 130),
    ("K-1", "HBA 9500-16i", 470),
    ("W-25", "Switch, 48x 25G SFP28, 8x 100G QSFP28, 2 PSU", 5200),
    ("L-25", "DAC cable SFP28 25G 2 m", 29),
    ("L-1", "Patch cable Cat6A S/FTP 2 m", 4),
)
SLOTS = {number: {"pcie_slots": 3} for number in ("X-1", "X-2")}
_ACCESSORIES = ("Dual hot-plug power supply 1100W", "Power cord C13 to C14", "Sliding rails", "Heatsink", "iDRAC9")
_COMMON = (
    (1, "BOSS-N1 controller card with 2 M.2 480GB (RAID 1)"),
    (1, "Dual Port 10/25GbE SFP28, OCP NIC 3.0"),
    (1, "Motherboard with Dual Port 1Gb On-Board LOM"),
    *((1, text) for text in _ACCESSORIES),
    (1, "Next Business Day Onsite support, 60 Months"),
)
_NODE = (
    (1, '2.5" Chassis with up to 10 NVMe Drives, 1U'),
    (1, "AMD EPYC 9454P 2.75GHz, 48C/96T (290W)"),
    (12, "64GB RDIMM, 5600MT/s, Dual Rank"),
    (5, "3.84TB NVMe Read Intensive Drive U2"),
    (1, "Dual Port 10/25GbE SFP28 Adapter, PCIe"),
    *_COMMON,
)
_BACKUP = (
    (1, '3.5" Chassis with up to 12 SAS/SATA Drives, 2U'),
    (1, "Intel Xeon Silver 4514Y 2G, 16C/32T (150W)"),
    (4, "32GB RDIMM, 5600MT/s, Dual Rank"),
    (1, "HBA355i Adapter"),
    (6, "12TB Hard Drive SAS 7.2K 3.5in"),
    (2, "960GB SSD SATA Mixed Use 2.5in"),
    *_COMMON,
)
WHOLE_QUOTE = (
    ("Exempla N1 Server", 3, 30000, _NODE),
    ("Exempla B2 Server", 1, 10000, _BACKUP),
    ("Exempla switch, 24x 25GbE SFP28, 4x 100GbE QSFP28, 2x PSU", 2, 5000, ()),
    ("DAC cable SFP28 25GbE, 3 m", 22, 40, ()),
)


def partner_project(**terms):
    """Return sixty VMs with a backup, and the names and terms that a binding offer needs."""
    project = Project.model_validate(project_data([], 60))
    project = with_answers(project, {"customer.name": "Example Customer", "customer.language": "en"})
    return change_terms(project, vendor="Example Systems Ltd", warranty="5 years, next business day", **terms)


def _write(path, rows):
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)
    return path


def write_own_parts(path, parts=OWN_PARTS):
    return _write(
        path, [("Manufacturer", "MPN", "Description", "Purchase price"), *(("Exempla", *row) for row in parts)]
    )


def read_quote(path):
    """Read a quote with the proposed sheet and columns."""
    return read_quote_table(open_quote(path))


def write_whole_quote(path, blocks=WHOLE_QUOTE):
    rows = [("Part number", "Description", "Quantity", "Unit price", "Currency")]
    for number, (name, count, price, contents) in enumerate(blocks):
        rows.append((f"Q{number}", name, count, price, "EUR"))
        rows += ((f"Q{number}-{n}", text, count * each, "", "") for n, (each, text) in enumerate(contents))
    return _write(path, rows)
