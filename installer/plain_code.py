"""The lint step for statements that hold more than one idea. Ruff has no rule for these patterns.

Usage: ``python installer/plain_code.py [FILE_OR_FOLDER ...]``; without arguments, it checks all source.
"""

from __future__ import annotations

import ast
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent
SOURCE_FOLDERS = (ROOT / "wizard", ROOT / "installer")

CONDITIONAL_LOOP = "a loop over a conditional expression: test the condition first"
UNPACKED_GENERATOR = "a generator unpacked into names: assign each name"
NESTED_CONDITION = "a nested conditional expression: use if statements"
TIMES_CONDITION = "a value times a condition: use if"
VAGUE_LOOP_NAME = "a loop variable that does not name its element"

_VAGUE_NAMES = frozenset({"one", "own", "each"})
_SEQUENCE_LITERALS = (ast.List, ast.Tuple, ast.JoinedStr)
_BOOLEAN_CALLS = frozenset({"bool", "any", "all", "isinstance"})
_BOOLEAN_PREFIXES = ("is_", "has_")


class Problem(NamedTuple):
    """A pattern at a line of a file."""

    line: int
    message: str


def find_problems(source: str) -> list[Problem]:
    """Return the dense statements of a module, by line."""
    problems: set[Problem] = set()
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.For | ast.comprehension):
            problems.update(_loop_problems(node))
        elif isinstance(node, ast.Assign) and _unpacks_generator(node):
            problems.add(Problem(node.lineno, UNPACKED_GENERATOR))
        elif isinstance(node, ast.IfExp) and _contains_condition(node):
            problems.add(Problem(node.lineno, NESTED_CONDITION))
        elif isinstance(node, ast.BinOp) and _multiplies_by_condition(node):
            problems.add(Problem(node.lineno, TIMES_CONDITION))
    return sorted(problems)


def _loop_problems(loop: ast.For | ast.comprehension) -> Iterator[Problem]:
    if isinstance(loop.iter, ast.IfExp):
        yield Problem(loop.iter.lineno, CONDITIONAL_LOOP)
    for target in ast.walk(loop.target):
        if isinstance(target, ast.Name) and target.id in _VAGUE_NAMES:
            yield Problem(target.lineno, VAGUE_LOOP_NAME)


def _unpacks_generator(assignment: ast.Assign) -> bool:
    has_several_names = any(isinstance(target, ast.Tuple | ast.List) for target in assignment.targets)
    return has_several_names and isinstance(assignment.value, ast.GeneratorExp | ast.ListComp)


def _contains_condition(expression: ast.IfExp) -> bool:
    return any(isinstance(part, ast.IfExp) and part is not expression for part in ast.walk(expression))


def _multiplies_by_condition(product: ast.BinOp) -> bool:
    if not isinstance(product.op, ast.Mult):
        return False
    # With a number, "a or b" is a default; with a sequence, it is a condition.
    if _is_sequence(product.left) and isinstance(product.right, ast.BoolOp):
        return True
    return _is_condition(product.left) or _is_condition(product.right)


def _is_sequence(node: ast.expr) -> bool:
    if isinstance(node, ast.Constant):
        return isinstance(node.value, str)
    return isinstance(node, _SEQUENCE_LITERALS)


def _is_condition(node: ast.expr) -> bool:
    """Judge by form and name alone, since types are not known here."""
    if isinstance(node, ast.Compare):
        return True
    if isinstance(node, ast.UnaryOp):
        return isinstance(node.op, ast.Not)
    if isinstance(node, ast.Call):
        return _last_name(node.func) in _BOOLEAN_CALLS or _is_condition(node.func)
    return _last_name(node).lstrip("_").startswith(_BOOLEAN_PREFIXES)


def _last_name(node: ast.expr) -> str:
    if isinstance(node, ast.Attribute):
        return node.attr
    return node.id if isinstance(node, ast.Name) else ""


def _python_files(paths: Sequence[Path]) -> Iterator[Path]:
    for path in paths:
        if path.is_dir():
            yield from sorted(path.rglob("*.py"))
        else:
            yield path


def main(arguments: Sequence[str]) -> int:
    """Print every problem, and return 1 if there is any."""
    paths = [Path(argument) for argument in arguments]
    status = 0
    for path in _python_files(paths or SOURCE_FOLDERS):
        for problem in find_problems(path.read_text(encoding="utf-8")):
            print(f"{path}:{problem.line}: {problem.message}")
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
