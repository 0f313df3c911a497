"""What a description states about a product and about the servers that it is for."""

import pytest

from wizard.prices.reading.part_descriptions import describe_part, may_be_server_part


@pytest.mark.parametrize(
    ("text", "column", "maker", "models"),
    [
        ("64GB DDR5 RDIMM", "Dell Technologies", "Dell", ()),
        ("64GB DDR5 RDIMM", "HP ENT", "HPE", ()),
        ("64GB DDR5 RDIMM", "Samsung", None, ()),
        ("Kingston 32GB DDR5 RDIMM for Dell R760", "Kingston", "Dell", ("R760",)),
        ("32GB DDR5 RDIMM compatible with Dell R760 and HPE DL380 Gen11", "", None, ()),
        ("Xeon 6520P for ThinkSystem SR630/SR650 V4", "", "Lenovo", ("SR630 V4", "SR650 V4")),
        ("ThinkSystem V3 1U 10x 2.5in backplane", "", "Lenovo", ("V3",)),
        ("ThinkSystem 1.92TB SATA SSD v2", "", "Lenovo", ()),
        ("DL3X5 Gen11 heat sink", "", "HPE", ("DL325 Gen11", "DL345 Gen11", "DL365 Gen11", "DL385 Gen11")),
        ("HPE MR416i-p Gen11 RAID controller", "", "HPE", ()),
        ("HPE 3.84TB NVMe Gen4 SSD", "", "HPE", ()),
        ("PowerEdge R7715 rack server", "", "Dell", ()),
    ],
)
def test_the_servers_that_an_option_is_for(text, column, maker, models):
    described = describe_part(text, column)
    assert (described.server_maker, described.server_models) == (maker, models)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("64GB DDR5-6400 RDIMM", {"mts": 6400}),
        ("64GB PC5-51200 RDIMM", {"mts": 6400}),
        ("32GB PC4-3200AA-R", {"mts": 3200, "generation": "DDR4"}),
        ("32GB PC4-21300 RDIMM", {"mts": 2666}),
        ("32GB RDIMM, 2666MT/s", {"mts": 2666, "generation": "DDR4", "inferred": set()}),
        ("2x 25GbE SFP28 adapter", {"slot": "pcie", "inferred": {"slot"}}),
        ("2x 25GbE SFP28 PCIe adapter", {"slot": "pcie", "inferred": set()}),
        ("2x 25GbE adapter, PCIe 4.0 x8, OCP 3.0", {"slot": "ocp"}),
        ("HPE MR408i-o RAID controller", {"slot": "ocp"}),
        ("960GB SATA RI SSD", {"form": "2.5in", "inferred": {"form"}}),
        ("DL380 Gen12 8SFF CTO server", {"kind": "server", "is_built_to_order": True}),
        ("Barebone 1U, 1x SP5, 2x 860W Titanium power supply", {"kind": "server", "accessory": None}),
    ],
)
def test_stated_attributes(text, expected):
    described = describe_part(text)
    assert {name: getattr(described, name) for name in expected} == expected


@pytest.mark.parametrize(
    ("text", "accessory", "expected"),
    [
        ("1000W Titanium power supply kit", "supplies", {"watts": 1000, "pieces": 1}),
        ("Dual, redundant (1+1) power supply, 1100W", "supplies", {"watts": 1100, "pieces": 2}),
        ("Power cord C13 to C14, 2 m", "cords", {}),
        ("Rail kit", "rails", {}),
        ("ReadyRails sliding rails with cable management arm", "rails", {}),
        ("DL380 Gen12 performance heat sink kit", "heat-sinks", {}),
        ("iLO Advanced licence with 3 years of support", "management", {"unsuitable": "service"}),
        ("8SFF U.3 drive cage kit", "drive-cage", {"bays": 8, "form": "2.5in", "interface": None}),
        ("4x 2.5in NVMe backplane", "drive-cage", {"bays": 4, "interface": "nvme"}),
        ("5 years Tech Care Essential for DL380 Gen12", "warranty", {"server_models": ("DL380 Gen12",)}),
    ],
)
def test_accessories_of_a_server(text, accessory, expected):
    described = describe_part(text)
    assert (described.kind, described.accessory, may_be_server_part(text)) == (None, accessory, True)
    assert described.unsuitable in ("accessory", "service")
    assert {name: getattr(described, name) for name in expected} == expected


@pytest.mark.parametrize(
    "text",
    [
        "Hot-swap power supply 550W for Aruba switch",
        "Dell power supply 65W",
        "850W Platinum power supply, modular",
        "Cable management arm for sliding rails",
        "Rail kit for UPS",
        "2.5in drive tray",
        "Backplane cable kit",
        "3 years ProSupport for OptiPlex",
        "Heat sink for M.2 SSD",
    ],
)
def test_other_accessories_are_not_those_of_a_server(text):
    assert describe_part(text).accessory is None
