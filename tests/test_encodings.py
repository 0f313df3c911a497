"""Text is read and written in a named encoding, since the default is not UTF-8 on Windows."""

import ast
import re

import pytest

from tests.support.paths import ROOT

TEXT_MODE = re.compile(r"[rwax]t?\+?")


def lacks_encoding(call):
    name = getattr(call.func, "attr", None)
    keywords = {keyword.arg: keyword.value for keyword in call.keywords}
    if "encoding" in keywords:
        return False
    if name == "read_text":
        return not call.args
    if name == "write_text":
        return len(call.args) == 1
    if name == "open":
        mode = getattr(call.args[0], "value", None) if call.args else "r"
        return isinstance(mode, str) and bool(TEXT_MODE.fullmatch(mode)) and bool(call.args or "newline" in keywords)
    return name in ("run", "Popen", "check_output") and "text" in keywords


def calls_without_encoding(source):
    return [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call) and lacks_encoding(node)]


def test_only_text_needs_an_encoding():
    assert len(calls_without_encoding("a.read_text(); a.open('w'); subprocess.run(a, text=True)")) == 3
    assert not calls_without_encoding("a.read_text('ascii'); a.open('wb'); dialog.open()")


@pytest.mark.slow
def test_every_test_names_its_encodings():
    paths = (ROOT / "tests").rglob("*.py")
    assert [(path.name, call.lineno) for path in paths for call in calls_without_encoding(path.read_bytes())] == []
