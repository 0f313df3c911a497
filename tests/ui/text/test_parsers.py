"""Parsing and formatting of user input in both languages."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from fractions import Fraction

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH, Language
from wizard.model.values.units import GIB
from wizard.persistence.languages import language
from wizard.ui.text.parsers import (
    GUEST_SIZE_CODEC,
    DateCodec,
    DecimalCodec,
    FieldCodec,
    MoneyCodec,
    NumberCodec,
    SizeCodec,
    TextCodec,
    UpperCaseCodec,
    format_exact_number,
)

GERMAN = language("de")
AMBIGUOUS = "could mean"
"""Part of the error message for input with two possible meanings."""
TB = 10**12

WHOLE = NumberCodec(whole=True)
NUMBER = NumberCodec()
SHARE = NumberCodec("%")
MONEY = MoneyCodec()
ARRAY = SizeCodec()


@pytest.mark.slow
@pytest.mark.parametrize("words", [ENGLISH, GERMAN], ids=["en", "de"])
@pytest.mark.parametrize(
    ("entry", "text", "value"),
    [
        # thousands in amounts and counts, with any separator
        (MONEY, "30.000", 30_000),
        (MONEY, "30,000", 30_000),
        (MONEY, "1.200", 1_200),
        (MONEY, "30k", 30_000),
        (MONEY, "1,5k", 1_500),
        (MONEY, "30 Tsd.", 30_000),
        (MONEY, "150 TEUR", 150_000),
        (MONEY, "1,2 Mio. €", 1_200_000),
        (MONEY, "1'200.50", Decimal("1200.50")),
        (MONEY, "1’200,50", Decimal("1200.50")),
        (MONEY, "30.5", Decimal("30.50")),
        (MONEY, "1 200,50", Decimal("1200.50")),
        (MONEY, "1\u2009200.50", Decimal("1200.50")),
        (MONEY, "€ 12,-", 12),
        (MONEY, "1\u202f200\u00a0€", 1_200),
        (MONEY, "1.200,-", 1_200),
        (MONEY, "1.234.567,89", Decimal("1234567.89")),
        (MONEY, "0.125", "decimal places"),
        (MONEY, "1e5", "not a number"),
        (MONEY, "12,34.5", "not a number"),
        (WHOLE, "30.000", 30_000),
        (WHOLE, "1,000", 1_000),
        (WHOLE, "14", 14),
        (WHOLE, "2k", 2_000),
        (WHOLE, "14.0", 14),
        (WHOLE, "1.5", "whole"),
        (WHOLE, "1 5", "not a number"),
        (NumberCodec("IOPS", whole=True), "10.000 IOPS", 10_000),
        (NumberCodec("vCPU", whole=True), "8 vCPU", 8),
        (NumberCodec("years", whole=True), "5 Jahre", 5),
        (NumberCodec("years", whole=True), "3 years", 3),
        # decimals, with either separator
        (NUMBER, "1,5", Fraction(3, 2)),
        (NUMBER, "1.5", Fraction(3, 2)),
        (NUMBER, "0,125", Fraction(1, 8)),
        (NUMBER, "1.234,5", Fraction(2469, 2)),
        (NUMBER, "1,234.5", Fraction(2469, 2)),
        (NUMBER, "-3", -3),
        (NUMBER, "1.234", AMBIGUOUS),
        (NUMBER, "1,234", AMBIGUOUS),
        (NUMBER, "1.2340", Fraction(617, 500)),
        (NUMBER, "1234", 1234),
        (SHARE, "10%", 10),
        (SHARE, "2,5 %", Fraction(5, 2)),
        (SHARE, "33.333", Fraction(33_333, 1000)),
        (NumberCodec("min"), "2 h", 120),
        (NumberCodec("min"), "15 Minuten", 15),
        (NumberCodec("min"), "1 Tag", 1440),
        (NumberCodec("h"), "90 min", Fraction(3, 2)),
        (NumberCodec("min"), "1.440", AMBIGUOUS),
        (NumberCodec("Gbit/s"), "10 GbE", 10),
        (NumberCodec("Mbit/s"), "1 Gbit/s", 1000),
        (DecimalCodec(), "0,2945", Decimal("0.2945")),
        (DecimalCodec(), "0.2945", Decimal("0.2945")),
        (DecimalCodec(), "1.125", Decimal("1.125")),
        (DecimalCodec(large=True), "17.234", AMBIGUOUS),
        (DecimalCodec(large=True), "0,93451234", Decimal("0.93451234")),
        # guest memory and disk sizes are binary, regardless of the unit's spelling
        (GUEST_SIZE_CODEC, "16", 16 * GIB),
        (GUEST_SIZE_CODEC, "16GB", 16 * GIB),
        (GUEST_SIZE_CODEC, "64G", 64 * GIB),
        (GUEST_SIZE_CODEC, "16 GiB", 16 * GIB),
        (GUEST_SIZE_CODEC, "65536 MB", 64 * GIB),
        (GUEST_SIZE_CODEC, "512 MByte", GIB // 2),
        (GUEST_SIZE_CODEC, "1,5 TB", 1536 * GIB),
        (GUEST_SIZE_CODEC, "1.5 TB", 1536 * GIB),
        (GUEST_SIZE_CODEC, "2.000 GB", 2000 * GIB),
        (GUEST_SIZE_CODEC, "2,000 GB", 2000 * GIB),
        (GUEST_SIZE_CODEC, "1.024", 1024 * GIB),
        (GUEST_SIZE_CODEC, "1 To", 1024 * GIB),
        (GUEST_SIZE_CODEC, "1.234 TB", AMBIGUOUS),
        (GUEST_SIZE_CODEC, "30k", "not a valid size"),
        (GUEST_SIZE_CODEC, "16 apples", "not a valid size"),
        # arrays and drives are sold in decimal units, and the unit is required
        (ARRAY, "40 TB", 40 * TB),
        (ARRAY, "3,84 TB", 3_840_000_000_000),
        (ARRAY, "40 TiB", 40 * 1024 * GIB),
        (ARRAY, "40T", 40 * TB),
        (ARRAY, "2.000 GB", 2 * TB),
        (ARRAY, "40", "not a valid size"),
        (ARRAY, "GiB", "not a valid size"),
    ],
)
def test_common_notations_parse_in_both_languages(entry: FieldCodec, text: str, value: object, words: Language) -> None:
    if isinstance(value, str):
        with pytest.raises(InputFault, match=value):
            entry.parse(text, words)
    else:
        assert entry.parse(text, words) == value


def test_ambiguity_error_gives_both_values_in_parseable_form() -> None:
    with pytest.raises(InputFault, match=r"“1.234” could mean 1234 or 1,2340: enter one of them"):
        NUMBER.parse("1.234", GERMAN)
    with pytest.raises(InputFault, match=r"“1.500 TB” could mean 1500 TB or 1.5 TB"):
        ARRAY.parse("1.500 TB", ENGLISH)
    with pytest.raises(InputFault, match="could mean 2026-04-03 or 2026-03-04"):
        DateCodec().parse("3/4/2026", ENGLISH)


@pytest.mark.parametrize("text", ["a", "1..2", "1e5", "٣", "1.5.2", "0x10", "∞", "9" * 5000])
def test_invalid_numbers_are_rejected(text: str) -> None:
    with pytest.raises(InputFault):
        NUMBER.parse(text, ENGLISH)


@pytest.mark.parametrize(
    "entry", [NumberCodec("ms"), NumberCodec(whole=True), MoneyCodec(), SizeCodec(), UpperCaseCodec()]
)
@pytest.mark.parametrize("text", ["", "  ", "?", "unknown", "–"])
def test_unknown_is_none_and_never_zero(entry: NumberCodec, text: str) -> None:
    assert entry.parse(text, ENGLISH) is None
    assert entry.to_text(None, ENGLISH) == ""


def test_codes_and_text_are_parsed() -> None:
    assert UpperCaseCodec().parse("at ", ENGLISH) == "AT"
    assert TextCodec(optional=True).parse(" ", ENGLISH) is None


@pytest.mark.slow
@given(st.integers(min_value=1, max_value=2**62), st.sampled_from([ENGLISH, GERMAN]))
@example(1_234 * 10**9, ENGLISH)
@example(10**12, GERMAN)
def test_sizes_round_trip_exactly(size: int, words: Language) -> None:
    for codec in (ARRAY, GUEST_SIZE_CODEC):
        assert codec.parse(codec.to_text(size, words), words) == size


@pytest.mark.slow
@given(st.decimals(min_value=-(10**6), max_value=10**6, places=8), st.sampled_from([ENGLISH, GERMAN]))
@example(Decimal("1.234"), ENGLISH)
def test_numbers_round_trip_exactly(number: Decimal, words: Language) -> None:
    for codec in (NUMBER, SHARE, DecimalCodec(), DecimalCodec(large=True)):
        assert codec.parse(format_exact_number(number, words), words) == number


@given(st.decimals(min_value=0, max_value=10**9, places=2), st.sampled_from([ENGLISH, GERMAN]))
def test_money_round_trips_exactly(amount: Decimal, words: Language) -> None:
    assert MoneyCodec().parse(MoneyCodec().to_text(amount, words), words) == amount


def test_sizes_are_formatted_in_readable_units() -> None:
    to_text = SizeCodec().to_text
    assert GUEST_SIZE_CODEC.to_text(GUEST_SIZE_CODEC.parse("16GB", ENGLISH), GERMAN) == "16 GiB"
    assert to_text(16 * GIB, ENGLISH) == "16 GiB"
    assert to_text(1536 * GIB, GERMAN) == "1,5 TiB"
    assert to_text(3_840_000_000_000, ENGLISH) == "3.84 TB"
    assert to_text(1, ENGLISH) == "1 B"


@pytest.mark.parametrize(
    "text",
    [
        "2026-12-31",
        "31.12.2026",
        "31.12.26",
        "31/12/2026",
        "12/31/2026",
        " 2026-12-31 ",
        "31. Dezember 2026",
        "Dec 31, 2026",
    ],
)
def test_dates_parse_in_common_formats(text: str) -> None:
    assert DateCodec().parse(text, ENGLISH) == date(2026, 12, 31)


@pytest.mark.parametrize("text", ["soon", "2026-13-01", "31.02.2026", "1" * 10_000])
def test_invalid_dates_are_rejected(text: str) -> None:
    with pytest.raises(InputFault, match="is not a valid date"):
        DateCodec().parse(text, ENGLISH)


def test_excessive_amount_is_rejected() -> None:
    with pytest.raises(InputFault, match="too large"):
        MoneyCodec().parse("9" * 40, ENGLISH)
