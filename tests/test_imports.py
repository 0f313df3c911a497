"""Rules about imports that import-linter cannot state."""

import ast
from graphlib import TopologicalSorter

import grimp
import pytest

from tests.support.paths import ROOT


@pytest.mark.slow
def test_no_modules_import_each_other_even_for_their_types():
    graph = grimp.build_graph("wizard", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    # A cycle raises an error that lists its modules.
    assert "wizard.engine.cluster.resolved" in list(TopologicalSorter(imports).static_order())


def imported_names(path):
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import | ast.ImportFrom):
            names = [getattr(node, "module", None) or "", *(alias.name for alias in node.names)]
            yield from ".".join(names).split(".")


@pytest.mark.slow
def test_shared_test_code_is_not_imported_from_tests_or_conftest_files():
    offenders = [
        (path.name, name)
        for path in (ROOT / "tests").rglob("*.py")
        for name in imported_names(path)
        if name.startswith("test_") or name == "conftest"
    ]
    assert offenders == []
