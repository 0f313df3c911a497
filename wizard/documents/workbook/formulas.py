"""Translates a calculation's formula into a spreadsheet formula."""

from __future__ import annotations

import ast
from collections.abc import Mapping

_OPERATORS: dict[type[ast.AST], str] = {ast.Add: "+", ast.Sub: "-", ast.Mult: "*", ast.Div: "/", ast.Pow: "^"}
_FUNCTIONS: dict[str, str] = {
    "ceil": "-INT(-ROUND({},6))",  # INT rounds down, so negating twice rounds up.
    "floor": "INT(ROUND({},6))",
    "round": "INT(ROUND({}+0.5,6))",
    "min": "MIN({})",
    "max": "MAX({})",
    "sum": "SUM({})",
    "ln": "LN({})",
}
"""Spreadsheets keep about fifteen digits, so values are rounded to six places before truncation."""


def cell_formula(formula: str, cells: Mapping[str, str]) -> str:
    """Return the formula in cell references, without a leading ``=``.

    Parameters
    ----------
    formula
        The calculation's formula.
    cells
        The cell or range for each name in the formula.

    Raises
    ------
    KeyError
        If the formula uses a name, function or operator that has no translation.

    Examples
    --------
    >>> cell_formula("ceil(vcpus / ratio)", {"vcpus": "B4", "ratio": "B5"})
    '-INT(-ROUND((B4/B5),6))'
    """
    return _translate_node(ast.parse(formula, mode="eval").body, cells)


def _translate_node(node: ast.expr, cells: Mapping[str, str]) -> str:
    match node:
        case ast.Name(id=name):
            return cells[name]
        case ast.Constant(value=int() as number):
            return str(number)
        case ast.BinOp(left=left, op=ast.FloorDiv(), right=right):
            return f"INT(ROUND({_translate_node(left, cells)}/{_translate_node(right, cells)},6))"
        case ast.BinOp(left=left, op=op, right=right):
            return f"({_translate_node(left, cells)}{_OPERATORS[type(op)]}{_translate_node(right, cells)})"
        case ast.UnaryOp(op=ast.USub(), operand=operand):
            return f"(-{_translate_node(operand, cells)})"
        case ast.Call(func=ast.Name(id=name), args=arguments):
            template = _FUNCTIONS[name]
            translated = [_translate_node(argument, cells) for argument in arguments]
            return template.format(",".join(translated))
    raise KeyError(ast.unparse(node))
