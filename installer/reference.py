#!/usr/bin/env python3
"""Update the reference pages in ``docs`` from the argument parsers, the models, the rulebook and the glossary.

    python installer/reference.py

Only the sections between ``<!-- generated: NAME -->`` and ``<!-- end -->`` are replaced. The introductions and
examples around them are edited in the pages.
"""

from __future__ import annotations

import argparse
import json
import re
import tomllib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from pathlib import Path
from typing import Any

from installer.promised_names import name_sections
from wizard.cli import build_parser
from wizard.documents.offer.source_urls import source_url
from wizard.model.inputs.standard import DESIGN_STANDARDS
from wizard.model.parts.catalogue import Catalogue, Part
from wizard.model.values.json_schema import DescribedSchema
from wizard.model.values.text import Language
from wizard.persistence.languages import language
from wizard.persistence.projects import schema
from wizard.ui.text.glossary import GlossaryTerm, load_glossary

ROOT = Path(__file__).resolve().parent.parent
DOCS = ROOT / "docs"
Schema = Mapping[str, Any]

_SECTION = re.compile(r"<!-- generated: (\S+) -->\n.*?<!-- end -->", re.DOTALL)
_PROGRAM_RECORDS = (
    "HeldTradeOffs",
    "Configuration",
    "CopiedFigure",
    "CustomerAnswers",
    "DesignOption",
    "KeptFor",
    "RemedyPriceBasis",
    "Revision",
    "ScheduleChoices",
    "ServiceProposal",
    "StoredInventory",
    "UnnamedDesign",
)
"""Only the program writes these records of a project, so the page leaves them to the schema."""
_MIN_SHARED_FIELDS = 5
"""An object refers to another one's table instead of repeating at least this many fields."""
_SUBJECTS = {
    "Defaults": ("default",),
    "Design standards": ("standard", "budget"),
    "Compute": ("host", "measured", "placement", "windows"),
    "Cluster and fleet": ("cluster", "fleet"),
    "Ceph": ("ceph",),
    "ZFS and replication": ("zfs", "replication"),
    "Local storage": ("storage", "local", "raid", "lvm"),
    "External storage": ("external", "array"),
    "Network": ("network",),
    "Backup": ("backup", "offsite", "tape", "removable", "s3"),
    "Recovery and downtime": ("recovery", "downtime"),
    "Power": ("power",),
    "Part selection": ("choice", "expansion"),
    "Estimates in a budgetary quote": ("estimate",),
    "Sent revisions": ("revision",),
    "Existing servers": ("existing", "meeting"),
    "Migration and acceptance": ("moving", "built"),
    "Offline mirror and mail gateway": ("mirror", "mail"),
}
"""The headings of the rules page, each with the prefixes of its rule IDs."""


def render_pages() -> dict[Path, str]:
    """Return the up-to-date text of each page."""
    catalogue = Catalogue.model_json_schema(schema_generator=DescribedSchema)
    part = Part.model_json_schema(schema_generator=DescribedSchema)
    project = schema("project")
    layout = schema("layout")
    sections = {
        "commands.md": _command_sections(),
        "project-file.md": {
            "project": _project_tables(project["$defs"], catalogue["$defs"]),
            "layout": _object_tables(layout["$defs"], "CephLayout", "ZfsLayout"),
        },
        "catalogue.md": {
            "catalogue": _object_tables(
                {**catalogue["$defs"], "Catalogue": catalogue, "Part": part}, "Catalogue", "Part"
            )
        },
        "rules.md": {"rules": _rule_tables()},
        "exported-files.md": name_sections(),
        "glossary.md": {"terms": _glossary(language("en"))},
        "de/glossary.md": {"terms": _glossary(language("de"))},
    }
    return {DOCS / name: _fill_sections(DOCS / name, content) for name, content in sections.items()}


def _fill_sections(page: Path, sections: Mapping[str, str]) -> str:
    text = page.read_text(encoding="utf-8")
    if unmatched := sections.keys() ^ set(_SECTION.findall(text)):
        raise ValueError(f"{page.name}: add or remove the generated sections {', '.join(sorted(unmatched))}")
    return _SECTION.sub(lambda match: f"<!-- generated: {match[1]} -->\n\n{sections[match[1]]}\n\n<!-- end -->", text)


def _table(headings: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    lines = (headings, ["---"] * len(headings), *rows)
    return "\n".join("| " + " | ".join(cell.replace("|", "\\|") for cell in line) + " |" for line in lines)


def _glossary(locale: Language) -> str:
    terms = sorted(load_glossary(), key=lambda term: term.name(locale).casefold())
    return "\n\n".join(_glossary_entry(term, locale) for term in terms)


def _glossary_entry(term: GlossaryTerm, locale: Language) -> str:
    name = term.name(locale)
    synonyms = [synonym for synonym in term.synonyms[locale.code] if synonym not in name]
    others = f" · {', '.join(synonyms)}" if synonyms else ""
    return f"**{name}**{others}\\\n{term.definition(locale)}"


def _command_sections() -> dict[str, str]:
    """Return the overview and one section per command. argparse's own layout varies by version and terminal."""
    commands = next(action for action in build_parser()._actions if isinstance(action, argparse._SubParsersAction))
    overview = ((f"[`{command.dest}`](#{command.dest})", command.help or "") for command in commands._choices_actions)
    sections = {name: _command_section(name, parser) for name, parser in commands.choices.items()}
    return {"overview": _table(("Command", "Purpose"), overview), **sections}


def _command_section(name: str, parser: argparse.ArgumentParser) -> str:
    actions = [action for action in parser._actions if action.dest != "help"]
    shown = (action for action in actions if action.required or not action.option_strings)
    arguments = (_syntax(action) if action.required else f"[{_syntax(action)}]" for action in shown)
    usage = " ".join(("rackwright", name, *arguments, "[OPTIONS]"))
    rows = ((f"`{_syntax(action)}`", _argument_help(action, parser)) for action in actions)
    return f"`{usage}`\n\n{parser.description}\n\n{_table(('Argument', 'Description'), rows)}"


def _syntax(action: argparse.Action) -> str:
    value = str(action.metavar or "|".join(action.choices or ()) or action.dest.upper())
    values = []
    if action.nargs == "+":
        values.append(f"{value}…")
    elif action.nargs != 0:
        values.append(value)
    return " ".join((*action.option_strings, *values))


def _argument_help(action: argparse.Action, parser: argparse.ArgumentParser) -> str:
    notes = [action.help or ""]
    if isinstance(action, argparse._AppendAction) and "repeatable" not in (action.help or ""):
        notes.append("repeatable")
    for group in parser._mutually_exclusive_groups:
        if action in group._group_actions:
            notes += [f"not with {other.option_strings[0]}" for other in group._group_actions if other is not action]
    return re.sub(r"(?:prices )?--[a-z-]+", r"`\g<0>`", "; ".join(notes))


def _project_tables(definitions: Mapping[str, Schema], catalogue: Mapping[str, Schema]) -> str:
    """Return the tables of a project. The parts of a configuration link to the catalogue's page."""
    left_out = {*catalogue, *_PROGRAM_RECORDS}
    own = {name: definition for name, definition in definitions.items() if name not in left_out}
    tables = _object_tables(own, "Project")
    for name in _PROGRAM_RECORDS:
        tables = tables.replace(_link(name), f"`{name}` (see the schema)")
    for name in catalogue:
        tables = tables.replace(_link(name), _link(name).replace("(#", "(catalogue.md#"))
    return tables


def _object_tables(definitions: Mapping[str, Schema], *roots: str) -> str:
    """Return a table for each root, then for the objects that they refer to, depth first."""
    names = dict.fromkeys(roots)

    def visit(name: str) -> None:
        for target in re.findall(
            r'#/\$defs/(\w+)"', json.dumps(definitions[name].get("properties") or definitions[name].get("items"))
        ):
            if target in definitions and target not in names:
                names[target] = None
                visit(target)

    for root in roots:
        visit(root)
    listed = {name: definition for name, definition in definitions.items() if name in names}
    return "\n\n".join(_object_table(name, listed, is_root=name in roots) for name in names).replace("``", "`")


def _object_table(name: str, definitions: Mapping[str, Schema], *, is_root: bool) -> str:
    definition = definitions[name]
    blocks = [f"### {name}", " ".join(definition["description"].split())]
    if "enum" in definition:
        return "\n\n".join((*blocks, _type_name(definition)))
    if "items" in definition:
        return "\n\n".join((*blocks, f"A {_type_name(definition)}."))
    fields = definition["properties"]
    shared: Schema = {}
    if not is_root:
        for other, candidate in definitions.items():
            common = candidate.get("properties", {})
            is_large_enough = len(common) >= max(_MIN_SHARED_FIELDS, len(shared))
            if other != name and is_large_enough and common.items() <= fields.items():
                shared = common
                blocks[2:] = [f"Has all fields of {_link(other)}."]
    rows = [
        (f"`{key}`", _type_name(field), _field_description(field, required=key in definition.get("required", ())))
        for key, field in fields.items()
        if key not in shared
    ]
    return "\n\n".join((*blocks, _table(("Field", "Type", "Description"), rows)) if rows else blocks)


def _field_description(field: Schema, *, required: bool) -> str:
    if required:
        return f"**Required.** {field['description']}"
    default = field.get("default")
    if default in (None, "", []) or isinstance(default, dict):
        return str(field["description"])
    return f"{field['description']} Default: `{default if isinstance(default, str) else json.dumps(default)}`."


def _type_name(field: Schema) -> str:
    """Return a field's type in the terms of the page's conventions."""
    if "$ref" in field:
        return _link(field["$ref"].rpartition("/")[2])
    if options := field.get("anyOf") or field.get("oneOf"):
        names = [_type_name(option) for option in options if option.get("type") != "null"]
        return "size" if "size" in names else " or ".join(names)
    if "enum" in field or "const" in field:
        return ", ".join(f"`{value}`" for value in field.get("enum") or [field["const"]])
    if "prefixItems" in field:
        return f"[{', '.join(map(_type_name, field['prefixItems']))}]"
    if "items" in field:
        return f"list of {_type_name(field['items'])}"
    if "additionalProperties" in field:
        return f"object of {_type_name(field['additionalProperties'])}"
    by_example = {"16 GiB": "size", "1234.50": "money", "12.50": "decimal"}
    return by_example.get(field.get("examples", [""])[0]) or str(field.get("format", field["type"]))


def _link(name: str) -> str:
    return f"[{name}](#{name.lower()})"


def _rule_tables() -> str:
    """Return the rules by subject, with their values as written, which is also the form of an override."""
    text = (ROOT / "resources" / "rulebook.toml").read_text(encoding="utf-8")
    subjects = {prefix: subject for subject, prefixes in _SUBJECTS.items() for prefix in prefixes}
    rows: dict[str, list[tuple[str, ...]]] = {subject: [] for subject in _SUBJECTS}
    for rule in sorted(tomllib.loads(text, parse_float=Decimal)["rule"], key=lambda rule: rule["id"]):
        prefix = rule["id"].partition(".")[0]
        rows.setdefault(subjects.get(prefix, prefix.capitalize()), []).append(tuple(_rule_cells(rule)))
    headings = ("Rule", "Value", "Unit", "Kind", "Meaning", "Source")
    return "\n\n".join(f"## {subject}\n\n{_table(headings, rules)}" for subject, rules in rows.items())


def _rule_cells(rule: Schema) -> Iterator[str]:
    by_standard = (str(rule.get("standards", {}).get(name, "–")) for name in DESIGN_STANDARDS)
    yield from (
        f"`{rule['id']}`",
        str(rule.get("value", " / ".join(by_standard))),
        rule["unit"],
        rule["kind"],
        _escape(rule["text"]),
    )
    source = _escape(rule["source"])
    url = source_url(rule["source"])
    yield source if url is None else f"[{source}]({url})"


def _escape(text: str) -> str:
    return re.sub(r"[*<\[\]~]", r"\\\g<0>", text)


if __name__ == "__main__":
    for path, page_text in render_pages().items():
        path.write_text(page_text, encoding="utf-8", newline="\n")
        print(path.relative_to(ROOT))
