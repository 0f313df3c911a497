"""Which rows of a price list are a Microsoft licence or a UPS, and what the import makes of them."""

import pytest

from tests.support.days import DAY
from tests.support.prices.partner_files import write_own_parts
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, write_catalogue
from wizard.prices.parts.ups_products import nearest_ups
from wizard.prices.price_lists import selection
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.price_lists.report import price_report_lines
from wizard.prices.reading.licences_and_ups import describe_licence, describe_ups

DATACENTER = ("DC-16", "Windows Server 2025 Datacenter 16 Core ROK", 4590)
UPS = ("SRT5K", "APC Smart-UPS SRT 5000VA RM 230V", 3690)


def imported(tmp_path, *rows, catalogue=None, accept=True):
    path = write_own_parts(tmp_path / "list.csv", rows)
    return import_price_list(path, catalogue or bundled_catalogue(), DAY, (), PriceMapping(supplier="A"), accept=accept)


@pytest.mark.parametrize(
    ("text", "edition", "cores"),
    [
        ("Windows Server 2025 Datacenter 16 Core ROK", "windows_datacenter", 16),
        ("HPE Microsoft Windows Server 2022 (16-Core) Standard ROK EU SW", "windows_standard", 16),
        ("Hewlett Packard Enterprise Windows Server 2025 Standard 16 Kerne", "windows_standard", 16),
        ("Windows Svr Datacntr 2022 64Bit German 1pk DSP OEI DVD 24 Core", "windows_datacenter", 24),
        ("MS Win Server 2025 Std. 16-Kern OEM deutsch, ohne CALs", "windows_standard", 16),
        ("Lenovo Windows Server 2025 Datacenter ROK (16C) - MultiLang", "windows_datacenter", 16),
        ("Dell WS2025 Standard 16 Core ROK für PowerEdge", "windows_standard", 16),
        ("CSP Windows Server 2025 Datacenter - 2 Core, perpetual", "windows_datacenter", 2),
        ("WinSvrSTDCore 2022 SNGL OLP 16Lic NL CoreLic", "windows_standard", 16),
        ("SQL Server 2022 Standard Core - 2 Core License Pack", "sql_standard", 2),
        ("Microsoft SQL Server 2022 Enterprise, 2 Kerne, Kauflizenz", "sql_enterprise", 2),
    ],
)
def test_a_licence_states_its_edition_and_cores(text, edition, cores):
    assert describe_licence(text) == (edition, cores)


@pytest.mark.parametrize(
    "text",
    [
        "Windows Server 2025 Datacenter ROK",
        "Windows Server 2025 16 Core",
        "Windows Server 2025 Standard/Datacenter 16 Core",
        "Windows Server 2025 Standard 16/24 Core",
        "Windows Server 2025 Standard 2x 16 Core",
        "Windows Server 2025 Datacenter 2 Core Zusatzlizenz",
        "Windows Server 2025 Datacenter Additional License (16 core)",
        "Windows Svr Std 2022 English 1pk DSP OEI 4 Core NoMedia/NoKey (APOS) AddLic",
        "Windows Server 2025 Standard 16 Core + 5 User CALs",
        "Windows Server 2025 Standard 16 Core Academic",
        "Windows Server 2025 Standard 16 Kerne, Forschung & Lehre",
        "Windows Server 2025 Standard - 8 Core License Pack 1 Year",
        "SQL Server 2022 Enterprise 2 Core, Abonnement, monatlich",
        "SQL Server Standard Core 2 Lic, License + Software Assurance",
        "Windows Server 2025 Essentials 10 Core ROK",
        "Windows Server 2008 Enterprise 8 Core",
        "SQL Server 2022 Standard on Windows Server 2022, 16 Core",
        "PowerEdge T160, Xeon E-2434 4 Core, 16GB, Windows Server 2022 Standard",
        "Backup Agent for Windows Server Standard, 16 Cores",
    ],
)
def test_any_other_licence_is_an_ordinary_row(text):
    assert describe_licence(text) is None


@pytest.mark.parametrize(
    ("text", "va", "watts", "example"),
    [
        ("APC Smart-UPS SRT 5000VA RM 230V", 5000, None, "ups-9px-6000"),
        ("APC Smart-UPS 3000VA LCD RM 2U 230V with Network Card", 3000, None, "ups-smt3000"),
        ("APC SMT1500RMI2UC 1.500 VA / 1.000 Watt", 1500, 1000, "ups-smt1500"),
        ("Eaton 9PX 3000i RT2U Netpack - USV - 3000 Watt - 3000 VA", 3000, 3000, "ups-9px-3000"),
        ("Online-USV 2,2 kVA / 1,98 kW inkl. Batterien", 2200, 1980, "ups-9px-3000"),
        ("Vertiv GXT5 UPS 10kVA/10kW, 10,000 VA", 10000, 10000, "ups-online-10000"),
    ],
)
def test_a_ups_is_a_product_of_the_nearest_example(text, va, watts, example):
    described = describe_ups(text)
    assert (described.va, described.watts, nearest_ups(text, bundled_catalogue()).id) == (va, watts, example)


@pytest.mark.parametrize(
    "text",
    [
        "APC Back-UPS 950VA",
        "Eaton 93PM UPS 80 kVA",
        "APC Smart-UPS SRT 192V 5kVA and 6kVA RM Battery Pack",
        "Eaton 9PX EBM 180V 6kVA",
        "Batterieerweiterung für USV 3000 VA",
        "Netzwerkkarte für Smart-UPS 3000VA",
        "APC UPS Network Management Card 3, up to 10 kVA",
        "APC Smart-UPS 3000VA Garantieverlängerung 3 Jahre",
        "Online-USV 6 kVA ohne Batterien",
        "Smart-UPS 2200/3000VA",
        "Trenntransformator 3000 VA",
    ],
)
def test_any_other_row_with_a_rating_is_no_ups(text):
    assert nearest_ups(text, bundled_catalogue()) is None


def test_the_report_says_what_each_row_is_taken_for(tmp_path):
    report = imported(tmp_path, DATACENTER, UPS, accept=False).report
    lines = "\n".join(price_report_lines(report, ENGLISH))
    assert "taken for “16 cores of Windows Server Datacenter”" in lines
    assert "taken for “UPS, 5,000 VA and 4,500 W”" in lines


def test_both_are_stored_and_priced_again_by_the_next_list(tmp_path):
    write_catalogue(imported(tmp_path, DATACENTER, UPS).catalogue, tmp_path / "own.json")
    rows = [(number, text, 4000) for number, text, _ in (DATACENTER, UPS)]
    catalogue = imported(tmp_path, *rows, catalogue=read_catalogue(tmp_path / "own.json"), accept=False).catalogue
    (licence,) = catalogue.licences
    assert (licence.edition, licence.cores, licence.price.net) == ("windows_datacenter", 16, 4000)
    ups = catalogue.ups[-1]
    assert (ups.class_id, ups.va, ups.watts, ups.price.net) == ("ups-9px-6000", 5000, 4500, 4000)
    assert {"watts", "half_load_minutes", "full_load_minutes"} <= set(ups.assumed)
    assert catalogue.parts["ups-9px-6000"].va == 6000


def test_a_ups_that_is_listed_under_the_id_of_an_example_keeps_its_rating(tmp_path):
    ups = imported(tmp_path, ("ups-9px-6000", *UPS[1:])).catalogue.parts["ups-9px-6000"]
    assert (ups.va, ups.watts) == (5000, 4500)


def test_a_licence_is_ticked_only_if_its_edition_has_no_other(tmp_path):
    other = ("DC-24", "Windows Server 2025 Datacenter 24 Core ROK", 6800)
    standard = ("ST-16", "Windows Server 2025 Standard 16 Core ROK", 790)
    assert [part.number for part in imported(tmp_path, DATACENTER, other, standard).catalogue.licences] == ["ST-16"]
    first = imported(tmp_path, DATACENTER).catalogue
    assert imported(tmp_path, other, catalogue=first).catalogue.licences == first.licences


def test_both_are_found_beyond_the_unmatched_rows_of_a_long_list(tmp_path, monkeypatch):
    monkeypatch.setattr(selection, "MAX_UNMATCHED_ROWS", 0)
    assert imported(tmp_path, DATACENTER, UPS).report.taken == 2
