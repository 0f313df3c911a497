"""The published bill schemas match the models, and exported bills satisfy them."""

import csv
import io
import json
from decimal import Decimal
from pathlib import Path
from typing import Any

import jsonschema
import pytest
from hypothesis import given

from tests.support.documents.bill_schema import SCHEMA_FOLDER, bill_validator, load_published_schema
from tests.support.documents.bills import offer_from_bill, offer_terms, sized_lines
from tests.support.documents.totals import FEW_EXAMPLES, offer_with_all_kinds
from wizard.cli.schemas import publish_schema, schema_file_name, schema_text
from wizard.documents.data_files.bill_files import bill_csv, bill_json
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.results.bill import BillLine
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language


@pytest.mark.parametrize("name", ["bill", "bill-csv"])
def test_published_schema_is_up_to_date(name: str, tmp_path: Path) -> None:
    text = (SCHEMA_FOLDER / schema_file_name(name)).read_text(encoding="utf-8")
    assert text == schema_text(name), "rackwright schema bill bill-csv --out resources/schemas"
    assert publish_schema(name, tmp_path / "new").read_text(encoding="utf-8") == text


@pytest.mark.parametrize("code", ["en", "de"])
def test_a_bill_of_all_kinds_satisfies_the_schema(code: str) -> None:
    data = json.loads(bill_json(offer_with_all_kinds(), language(code)))
    assert [error.message for error in bill_validator().iter_errors(data)] == []
    assert data["$schema"] == load_published_schema("bill")["$id"]
    assert data["format"] == "rackwright-bill/1"


@pytest.mark.slow
@FEW_EXAMPLES
@given(lines=sized_lines(), said=offer_terms())
def test_random_bills_satisfy_the_schema(lines: tuple[BillLine, ...], said: OfferTerms) -> None:
    data = json.loads(bill_json(offer_from_bill(lines, said), ENGLISH))
    assert [error.message for error in bill_validator().iter_errors(data)] == []


def test_schema_declares_every_exported_field() -> None:
    """The bill is still valid when additional properties are forbidden."""

    def forbid_extra_properties(part: Any) -> Any:
        if isinstance(part, dict):
            closed = {"additionalProperties": False} if "properties" in part else {}
            return {**{key: forbid_extra_properties(value) for key, value in part.items()}, **closed}
        return [forbid_extra_properties(item) for item in part] if isinstance(part, list) else part

    data = json.loads(bill_json(offer_with_all_kinds(), ENGLISH))
    jsonschema.Draft202012Validator(forbid_extra_properties(load_published_schema("bill"))).validate(data)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "value"),
    [
        (("total_net",), 12.5),
        (("total_net",), "12.5"),
        (("currency",), "euro"),
        (("format",), "rackwright-bill/2"),
        (("groups", 0, "positions", 0, "kind"), "unheard-of"),
        (("groups", 0, "positions", 0, "net"), None),
        (("date",), "22.11.2026"),
    ],
)
def test_invalid_bill_is_rejected(path: tuple[str | int, ...], value: object) -> None:
    data = json.loads(bill_json(offer_with_all_kinds(), ENGLISH))
    parent: Any = data
    for step in path[:-1]:
        parent = parent[step]
    parent[path[-1]] = value
    assert not bill_validator().is_valid(data)
    del parent[path[-1]]
    assert not bill_validator().is_valid(data), "every field is there, always"


@pytest.mark.parametrize("code", ["en", "de"])
def test_csv_has_the_published_columns(code: str) -> None:
    schema = load_published_schema("bill-csv")
    dialect = schema["dialects"][code]
    text = bill_csv(offer_with_all_kinds(), language(code)).decode(schema["encoding"])
    assert text.endswith(dialect["lineTerminator"])
    headers, *rows = csv.reader(io.StringIO(text, newline=""), delimiter=dialect["delimiter"])
    assert headers == [field["title"][code] for field in schema["fields"]]
    for row in rows:
        for field, cell in zip(schema["fields"], row, strict=True):
            if cell in schema["missingValues"]:
                assert not field["constraints"]["required"], field["name"]
            elif field["type"] == "number":
                Decimal(cell.replace(dialect["decimalChar"], "."))
            if cell and "enum" in field["constraints"]:
                assert cell in field["constraints"]["enum"]
