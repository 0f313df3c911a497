"""Each warning has a key of its own. The source is scanned, because no set of projects raises every warning."""

import ast
import json
import re
from collections import defaultdict
from importlib import import_module
from pathlib import Path

import pytest

WORDINGS = {
    "network.ceph_gbps_minimum/site-link-too-slow": 2,
    "cluster.room_routes": 4,  # for two sites, a ring or rooms, and with a witness
    "default.reserve_percent/shared-lvm": 2,  # for existing and for new storage
    "choice.parts_checked/rated-differently": 2,  # with and without promised figures
    "default.node_failures/one-node": 2,  # with and without a backup
    "lvm.external.fill_limit/exceeded": 2,  # with and without a reserve
    "backup.link_share": 2,  # with and without a hint
    "existing.reinstallation/capacity": 2,  # the shortfall is appended
    "backup.offsite_copies/vms-left-out": 2,  # with and without the bandwidth for all VMs
    "tape.window_hours": 2,  # with and without a hint
    "backup.offsite_copies/no-provider": 2,  # missing from the catalogue, or from a fixed backup
    "tape.fill/not-included": 2,  # likewise
    "removable.filesystems": 2,  # likewise
    "network.uplinks_per_switch/assumed-connector": 2,  # everywhere, or only where no connector can be entered
    "network.uplinks_per_switch/copper-module": 2,  # copper modules, or QSA adapters
    "network.uplinks_per_switch/copper-module-{target}": 2,  # likewise
    "network.production_links/one-card": 2,  # with and without Corosync on that card
    "network.uplinks_per_switch/other-connector": 2,  # of the switches, or of the storage
    "network.uplinks_per_switch/slower-network": 2,  # with and without the copper modules for 1 Gbit/s switches
}
"""The number of sentences of the warnings that have several. A different warning needs another key instead."""
_LEVEL_FIRST = ("finding", "build_finding", "Finding")
_KEY_POSITIONS = {"seller_warning": 0, "omission": 0, "_build_warning": 1, "advice": 1}


def _key_and_text(node):
    """Return these two expressions if the node can build a warning."""
    if isinstance(node, ast.Tuple) and len(node.elts) == 3 and ast.unparse(node.elts[0]) == "Level.WARNING":
        return node.elts[1:]
    name = ast.unparse(node.func).rpartition(".")[2] if isinstance(node, ast.Call) else ""
    if name in _LEVEL_FIRST and ast.unparse(node.args[0]) not in ("Level.ADVICE", "Level.BLOCKER"):
        return node.args[1:3]
    return node.args[_KEY_POSITIONS[name] :][:2] if name in _KEY_POSITIONS else None


def _values(node, known):
    """Yield a key, or the template of a text. A value that is only known at run time is ``{its expression}``."""
    match node:
        case ast.Constant(value=str(value)):
            yield value
        case ast.JoinedStr(values=parts):
            yield "".join(next(_values(part, known)) for part in parts)
        case ast.Name(id=name) if name in known:
            yield from known[name]
        case ast.IfExp(body=body, orelse=other):
            yield from (*_values(body, known), *_values(other, known))
        case (
            ast.FormattedValue(value=inner)
            | ast.Call(func=ast.Name(id="Text"), args=[inner])
            | ast.Call(func=ast.Attribute(attr="filled", value=inner))
        ):
            yield from _values(inner, known)
        case _:
            yield f"{{{ast.unparse(node)}}}"


def _assigned(target, value, known):
    if isinstance(target, ast.Tuple) and isinstance(value, ast.Tuple):
        pairs = zip(target.elts, value.elts, strict=False)
        return {name: values for pair in pairs for name, values in _assigned(*pair, known).items()}
    return {target.id: tuple(_values(value, known))} if isinstance(target, ast.Name) else {}


def _follow(body, paths, found):
    """Follow each path through some statements, note its warnings, and return the variables at its end."""
    for statement in body:
        if isinstance(statement, ast.If | ast.For | ast.While | ast.With):
            branches = (statement.body, getattr(statement, "orelse", ()))
            ends = (known for branch in branches for known in _follow(branch, paths, found))
            paths = list({repr(known): known for known in ends}.values())
            continue
        for key, text in filter(None, map(_key_and_text, ast.walk(statement))):
            for known in paths:
                for name in _values(key, known):
                    found[name].update(_values(text, known))
        if isinstance(statement, ast.Assign):
            paths = [known | _assigned(statement.targets[0], statement.value, known) for known in paths]
    return paths


def sentences_by_key(modules):
    """Return the sentences of each warning in some modules, which are pairs of source and global variables."""
    found = defaultdict(set)
    for source, variables in modules:
        constants = {name: (value,) for name, value in variables.items() if name.isupper() and isinstance(value, str)}
        for function in ast.walk(ast.parse(source)):
            if isinstance(function, ast.FunctionDef) and any(map(_key_and_text, ast.walk(function))):
                _follow(function.body, [constants], found)
    # The builders only pass on a key that is found where they are called.
    return {key: sentences for key, sentences in found.items() if key != "{key}" or sentences != {"{text}"}}


@pytest.fixture(scope="module")
def warnings():
    paths = (path for path in Path("wizard/engine").rglob("*.py") if path.name != "context.py")
    texts = ((".".join(path.with_suffix("").parts), path.read_text(encoding="utf-8")) for path in paths)
    builds_findings = re.compile("|".join((*_LEVEL_FIRST, *_KEY_POSITIONS, "WARNING"))).search
    return sentences_by_key((source, vars(import_module(name))) for name, source in texts if builds_findings(source))


@pytest.mark.slow
def test_no_two_warnings_share_a_key(warnings):
    shared = {key: sentences for key, sentences in warnings.items() if len(sentences) != WORDINGS.get(key, 1)}
    assert not shared, "name the new warning: “rule/name”"


@pytest.mark.slow
def test_a_key_is_written_where_its_warning_is_built(warnings):
    assert not [key for key in warnings if re.fullmatch(r"\{.*\}", key)]
    assert not [key for key in warnings if re.search(r"\{[^}]*(text|template)", key, re.IGNORECASE)]


@pytest.mark.slow
def test_the_keys_that_projects_store_still_exist(warnings):
    table = json.loads(Path("resources/earlier_keys.json").read_bytes())["warnings"]
    built = re.compile("|".join(re.sub(r"\\\{.*?\\\}", "[^/]+", re.escape(key)) for key in warnings))
    retired = {
        "licence.assurance_share",  # licence prices in another currency are converted
        "ceph.capacity.spare_hosts",  # its key is that of the rule, and it gets its role later
        "choice.parts_checked/cooling",  # part of the note on estimated server data, like the next
        "choice.parts_checked/slots",
        "cluster.latency_supported_ms/unknown",  # part of the prerequisite for the links, like the next
        "network.ceph_gbps_minimum/site-link-unknown",
    }
    assert {key for keys in table.values() for key in keys if not built.fullmatch(key)} == retired


@pytest.mark.parametrize(
    "second",
    [
        'yield context.seller_warning(RULE, Text("Too loud"))',
        'yield context.finding(Level.WARNING if loud else Level.ADVICE, "rule", Text("Too loud"))',
        'if loud: text = Text("Too loud")',
    ],
)
def test_the_scan_finds_a_second_warning(second):
    lines = ("def check():", 'text = Text("Too hot")', second, 'yield context.finding(Level.WARNING, "rule", text)')
    assert sentences_by_key([("\n    ".join(lines), {"RULE": "rule"})]) == {"rule": {"Too hot", "Too loud"}}
