"""Sizing formulas, written once and used both by the search and in the explanations."""

from __future__ import annotations

import ast
from collections.abc import Callable, Mapping
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache
from typing import Any

from wizard.model.values.rulebook import Rulebook


@lru_cache(maxsize=1024)
def _ln(value: int | Fraction) -> Fraction:
    return Fraction((Decimal(value.numerator) / value.denominator).ln())


_PLAIN_OPERATORS = ast.Add | ast.Sub | ast.Mult | ast.FloorDiv
_ROUNDING_FUNCTIONS = ("ceil", "floor", "round")
_FUNCTIONS: dict[str, Callable[..., Any]] = {"min": min, "max": max, "sum": sum, "ln": _ln}
_RESERVED_NAMES = {*_ROUNDING_FUNCTIONS, *_FUNCTIONS, "Fraction"}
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
        name_nodes = [node for node in ast.walk(body) if isinstance(node, ast.Name) and node.id not in _RESERVED_NAMES]
        name_nodes.sort(key=lambda node: node.col_offset)  # ast.walk() does not follow the order of the text
        self.names = tuple(dict.fromkeys(node.id for node in name_nodes))
        # The text itself is never run, only the tree that _to_exact_ast() builds from the permitted constructs.
        parameters = [ast.arg(name) for name in self.names]
        signature = ast.arguments(posonlyargs=[], args=parameters, kwonlyargs=[], kw_defaults=[], defaults=[])
        function = ast.Expression(ast.Lambda(signature, _to_exact_ast(body)))
        code = compile(ast.fix_missing_locations(function), f"<{text}>", "eval")
        self.__call__ = eval(code, {"__builtins__": {}, "Fraction": Fraction, **_FUNCTIONS})

    def evaluate(self, inputs: Mapping[str, Any]) -> Any:
        """Return the exact value for a calculation's inputs, which may include money and unused names."""
        arguments = []
        for name in self.names:
            value = inputs[name]
            arguments.append(value if isinstance(value, int) else _to_exact_number(value))
        return self(*arguments)


class BoundFormula:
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
        self.formula = formula
        self.given = given or {}
        self.rules = rules

    def value(self, rules: Rulebook) -> Any:
        """Return the exact value under these rules."""
        return self.formula(**self.resolve_inputs(rules))

    def resolve_inputs(self, rules: Rulebook) -> dict[str, Any]:
        """Return all input values, with the rules looked up."""
        values = {name: value for name, (value, _) in self.given.items()}
        for name, rule in self.rules.items():
            values[name] = rules.number(rule)
        return values


@lru_cache(maxsize=4096)
def compile_formula(text: str) -> Formula:
    """Return the cached formula for a text that is built at run time or comes from elsewhere."""
    return Formula(text)


def _to_exact_ast(node: ast.expr) -> ast.expr:
    """Rewrite an expression to use exact division, and integer division for rounding."""
    match node:
        case ast.Name(id=name) if name not in _RESERVED_NAMES:
            return node
        case ast.Constant(value=int()):
            return node
        case ast.UnaryOp(op=ast.USub(), operand=operand):
            return _negate_ast(_to_exact_ast(operand))
        case ast.BinOp(left=left, op=ast.Div(), right=right):
            return _fraction_ast(left, right)
        case ast.BinOp(left=left, op=ast.Pow() as op, right=right):
            # An integer to a negative power would be a float.
            return ast.BinOp(_fraction_ast(left), op, _to_exact_ast(right))
        case ast.BinOp(left=left, op=op, right=right) if isinstance(op, _PLAIN_OPERATORS):
            return ast.BinOp(_to_exact_ast(left), op, _to_exact_ast(right))
        case ast.Call(func=ast.Name(id=name), args=[amount], keywords=[]) if name in _ROUNDING_FUNCTIONS:
            return _rounding_ast(name, amount)
        case ast.Call(func=ast.Name(id=name) as function, args=amounts, keywords=[]) if name in _FUNCTIONS:
            return ast.Call(function, [_to_exact_ast(amount) for amount in amounts], [])
    raise ValueError(f"a formula cannot contain {ast.unparse(node)}")


def _fraction_ast(*parts: ast.expr) -> ast.expr:
    return ast.Call(ast.Name("Fraction", ast.Load()), [_to_exact_ast(part) for part in parts], [])


def _rounding_ast(mode: str, amount: ast.expr) -> ast.expr:
    numerator, denominator = _split_ratio(amount)
    if mode == "ceil":
        # ceil(n / d) is -(-n // d).
        return _negate_ast(ast.BinOp(_negate_ast(numerator), ast.FloorDiv(), denominator))
    if mode == "round":
        # round(n / d) is (2n + d) // 2d, so a half is rounded up.
        doubled_numerator = _multiply_ast(ast.Constant(2), numerator)
        doubled_denominator = _multiply_ast(ast.Constant(2), denominator)
        dividend = ast.BinOp(doubled_numerator, ast.Add(), denominator)
        return ast.BinOp(dividend, ast.FloorDiv(), doubled_denominator)
    return ast.BinOp(numerator, ast.FloorDiv(), denominator)


def _split_ratio(amount: ast.expr) -> tuple[ast.expr, ast.expr]:
    """Split an expression into numerator and denominator; both are integers for inputs joined by * and /."""
    match amount:
        case ast.BinOp(left=left, op=ast.Mult() | ast.Div() as op, right=right):
            numerator, denominator = _split_ratio(left)
            right_numerator, right_denominator = _split_ratio(right)
            if isinstance(op, ast.Div):
                right_numerator, right_denominator = right_denominator, right_numerator
            return _multiply_ast(numerator, right_numerator), _multiply_ast(denominator, right_denominator)
        case ast.Name():
            name = _to_exact_ast(amount)
            return ast.Attribute(name, "numerator", ast.Load()), ast.Attribute(name, "denominator", ast.Load())
    return _to_exact_ast(amount), ast.Constant(1)


def _multiply_ast(left: ast.expr, right: ast.expr) -> ast.expr:
    """Multiply two expressions, leaving out a factor of 1."""
    match left, right:
        case (ast.Constant(value=1), product) | (product, ast.Constant(value=1)):
            return product
    return ast.BinOp(left, ast.Mult(), right)


def _negate_ast(amount: ast.expr) -> ast.expr:
    return ast.UnaryOp(ast.USub(), amount)


def _to_exact_number(value: Any) -> Any:
    if isinstance(value, int):
        return value
    if isinstance(value, Decimal):
        value = Fraction(value)
    if isinstance(value, Fraction) and value.denominator == 1:
        return value.numerator
    if isinstance(value, tuple | list):
        return [_to_exact_number(number) for number in value]
    return value
