"""Sizing formulas, written once and used both by the search and in the explanations."""

from __future__ import annotations

import ast
from collections.abc import Callable, Mapping
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache
from typing import Any

from wizard.model.rulebook import Rulebook


def _ln(value: int | Fraction) -> Fraction:
    return Fraction((Decimal(value.numerator) / value.denominator).ln())


_SIGNS = ast.Add | ast.Sub | ast.Mult | ast.FloorDiv
_ROUNDED = ("ceil", "floor", "round")
_FUNCTIONS: dict[str, Callable[..., Any]] = {"min": min, "max": max, "sum": sum, "ln": _ln}
_TAKEN = {*_ROUNDED, *_FUNCTIONS, "Fraction"}
"""Names that cannot be used for inputs."""


class Formula:
    """A formula that is compiled once and then evaluates as fast as a line of Python.

    It may use ``+ - * / // **``, ``min``, ``max``, ``sum``, ``round``, ``ceil`` and ``floor``. Division is exact;
    ``ln`` has 28 digits. Every other name is an input.

    Raises
    ------
    ValueError
        If the text contains anything else.

    Examples
    --------
    >>> cores = Formula("ceil(vcpus / ratio)")
    >>> cores(vcpus=441, ratio=4), cores.text, cores.names
    (111, 'ceil(vcpus / ratio)', ('vcpus', 'ratio'))
    """

    __slots__ = ("__call__", "names", "text")

    __call__: Callable[..., Any]
    """The compiled function, stored directly for speed; takes exact numbers or lists, returns an exact number."""

    def __init__(self, text: str) -> None:
        self.text = text
        body = ast.parse(text, mode="eval").body
        found = [node for node in ast.walk(body) if isinstance(node, ast.Name) and node.id not in _TAKEN]
        self.names = tuple(dict.fromkeys(node.id for node in sorted(found, key=lambda node: node.col_offset)))
        # The text itself is never run, only the tree that _to_exact_ast() builds from the permitted constructs.
        inputs = ast.arguments([], [ast.arg(name) for name in self.names], None, [], [], None, [])
        code = ast.fix_missing_locations(ast.Expression(ast.Lambda(inputs, _exactly(body))))
        self.__call__ = eval(
            compile(code, f"<{text}>", "eval"), {"__builtins__": {}, "Fraction": Fraction, **_FUNCTIONS}
        )

    def of(self, inputs: Mapping[str, Any]) -> Any:
        """Return the exact value for a calculation's inputs, which may include money and unused names."""
        return self(**{name: _number(inputs[name]) for name in self.names})


class Amount:
    """A formula bound to its inputs; the search evaluates it and the ledger records its derivation.

    Parameters
    ----------
    formula
        The formula.
    given
        Input values with their units, by their name in the formula.
    **rules
        Inputs that come from the rulebook: formula name to rule id.
    """

    __slots__ = ("formula", "given", "rules")

    def __init__(self, formula: Formula, given: Mapping[str, tuple[Any, str]] | None = None, /, **rules: str) -> None:
        self.formula, self.given, self.rules = formula, given or {}, rules

    def value(self, rules: Rulebook) -> Any:
        """Return the exact value under these rules."""
        return self.formula(**self.inputs(rules))

    def inputs(self, rules: Rulebook) -> dict[str, Any]:
        """Return all input values, with the rules looked up."""
        values = {name: value for name, (value, _) in self.given.items()}
        for name, rule in self.rules.items():
            values[name] = rules.number(rule)
        return values


@lru_cache(maxsize=4096)
def formula_of(text: str) -> Formula:
    """Return the cached formula for a text that is built at run time or comes from elsewhere."""
    return Formula(text)


def _exactly(node: ast.expr) -> ast.expr:
    """Rewrite an expression to use exact division, and integer division for rounding."""
    match node:
        case ast.Name(id=name) if name not in _TAKEN:
            return node
        case ast.Constant(value=int()):
            return node
        case ast.UnaryOp(op=ast.USub(), operand=operand):
            return _minus(_exactly(operand))
        case ast.BinOp(left=left, op=ast.Div(), right=right):
            return _fraction(left, right)
        case ast.BinOp(left=left, op=ast.Pow() as op, right=right):
            return ast.BinOp(_fraction(left), op, _exactly(right))
        case ast.BinOp(left=left, op=op, right=right) if isinstance(op, _SIGNS):
            return ast.BinOp(_exactly(left), op, _exactly(right))
        case ast.Call(func=ast.Name(id=name), args=[amount], keywords=[]) if name in _ROUNDED:
            return _rounded(name, amount)
        case ast.Call(func=ast.Name(id=name) as function, args=amounts, keywords=[]) if name in _FUNCTIONS:
            return ast.Call(function, [_exactly(amount) for amount in amounts], [])
    raise ValueError(f"a formula cannot contain {ast.unparse(node)}")


def _fraction(*parts: ast.expr) -> ast.expr:
    return ast.Call(ast.Name("Fraction", ast.Load()), [_exactly(part) for part in parts], [])


def _rounded(how: str, amount: ast.expr) -> ast.expr:
    over, under = _ratio(amount)
    if how == "ceil":
        return _minus(ast.BinOp(_minus(over), ast.FloorDiv(), under))
    if how == "round":
        twice = _times(ast.Constant(2), under)
        return ast.BinOp(ast.BinOp(_times(ast.Constant(2), over), ast.Add(), under), ast.FloorDiv(), twice)
    return ast.BinOp(over, ast.FloorDiv(), under)


def _ratio(amount: ast.expr) -> tuple[ast.expr, ast.expr]:
    """Split an expression into numerator and denominator; both are integers for inputs joined by * and /."""
    match amount:
        case ast.BinOp(left=left, op=ast.Mult() | ast.Div() as op, right=right):
            over, under = _ratio(left)
            more, less = _ratio(right) if isinstance(op, ast.Mult) else reversed(_ratio(right))
            return _times(over, more), _times(under, less)
        case ast.Name():
            name = _exactly(amount)
            return ast.Attribute(name, "numerator", ast.Load()), ast.Attribute(name, "denominator", ast.Load())
    return _exactly(amount), ast.Constant(1)


def _times(one: ast.expr, other: ast.expr) -> ast.expr:
    match one, other:
        case (ast.Constant(value=1), product) | (product, ast.Constant(value=1)):
            return product
    return ast.BinOp(one, ast.Mult(), other)


def _minus(amount: ast.expr) -> ast.expr:
    return ast.UnaryOp(ast.USub(), amount)


def _number(value: Any) -> Any:
    if isinstance(value, int):
        return value
    if isinstance(value, Decimal):
        value = Fraction(value)
    if isinstance(value, Fraction) and value.denominator == 1:
        return value.numerator
    return list(map(_number, value)) if isinstance(value, tuple | list) else value
