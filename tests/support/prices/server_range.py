"""A fictitious seller's list with one model of node and its options. It lacks a backup server, as many lists do."""

_ROWS = (
    ("Manufacturer", "Part number", "Description", "Purchase price"),
    ("HPE", "EX-DL325", "HPE ProLiant DL325 Gen11 1U, 1x SP5, 10x 2.5in NVMe, 2x 800W, without CPU/RAM", 3450),
    ("HPE", "EX-9124", "AMD EPYC 9124 16C/32T 3.0GHz 200W", 940),
    ("HPE", "EX-9254", "AMD EPYC 9254 24C/48T 2.9GHz 200W", 1720),
    ("HPE", "EX-9354P", "AMD EPYC 9354P 32C/64T 3.25GHz 280W", 2260),
    ("HPE", "EX-RAM32", "32GB RDIMM DDR5-4800 ECC", 655),
    ("HPE", "EX-RAM64", "64GB RDIMM DDR5-4800 ECC", 1280),
    ("HPE", "EX-NV192", "1.92TB NVMe U.3 Read Intensive 1DWPD", 730),
    ("HPE", "EX-NV384", "3.84TB NVMe U.3 Read Intensive 1DWPD", 1240),
    ("HPE", "EX-NV768", "7.68TB NVMe U.3 Read Intensive 1DWPD", 2290),
    ("HPE", "EX-BOOT", "NS204i-u boot device with 2x M.2 480GB RAID1", 610),
    ("HPE", "EX-NIC25", "Broadcom 57414 Dual Port 10/25GbE SFP28 PCIe", 325),
    ("HPE", "EX-DAC25", "DAC cable SFP28 25GbE 3m", 52),
)


def write_server_range(path):
    lines = [";".join(map(str, row)) for row in _ROWS]
    path.write_text("\n".join(lines), encoding="utf-8")
    return path
